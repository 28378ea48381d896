package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.diagram.whatif.Cells;
import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.core.imports.SavedConfiguration;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.stack.pacemaker.StatedVersions;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** From the files of nodes to their faults, by way of the checks of names, addresses and IDs. */
class SavedConfigurationTest {
	private static final String CONF = "ash/etc/corosync/corosync.conf";
	private static final String CMAN = "ash/etc/cluster/cluster.conf";
	private static final String HOSTS = "ash/etc/hosts";
	private static final String NICS = "ash/etc/network/interfaces";
	private static final String NAMES = "10.1.0.1 ash\n10.1.0.2 elm\n";
	private static final String COROSYNC = """
			totem {;version: 2;cluster_name: wood;}
			nodelist {;node {;name: ash;nodeid: 1;ring0_addr: ash;};node {;name: elm;nodeid: 2;ring0_addr: elm;};}
			quorum {;provider: corosync_votequorum;two_node: 1;}
			""".replace(';', '\n');
	private static final String CIB = """
			node 1: ash
			node 2: elm
			primitive off stonith:fence_xvm params pcmk_host_list="ash elm"
			property cib-bootstrap-options: stonith-enabled=true
			""";

	private final Map<String, String> files = new HashMap<>(Map.of(CONF, COROSYNC, HOSTS, NAMES, "ash/etc/hostname",
			"ash\n", NICS, "auto ens3\niface ens3 inet static\n address 10.1.0.1/24\n"));

	@Test
	void aLoopbackLineMattersOnlyIfTheRingUsesTheName() {
		expect();
		for (String line : List.of("127.0.1.1 ash\n", "127.0.0.1 localhost ASH\n", "::1 localhost ash\n")) {
			files.put(HOSTS, line + NAMES);
			assertEquals(HOSTS, expect("ring-on-loopback").getFirst().file());
		}
		edit(CONF, "addr: ash", "addr: 10.1.0.1");
		expect();
	}

	@Test
	void aNameMayBeInDnsButMustNotDiffer() {
		files.put("elm/etc/hosts", "127.0.0.1 localhost\n");
		expect();
		files.put("elm/etc/hosts", NAMES.replace("0.1 ", "0.7 "));
		assertEquals("elm/etc/hosts", expect("ring-name-differs").getFirst().file());
	}

	@Test
	void anAddressIsMissedOnlyWhereAllAreKnown() {
		edit(CONF, "addr: ash", "addr: 10.2.0.1");
		expect("ring-on-no-nic");
		String first = files.remove(NICS);
		expect();
		for (String more : List.of("auto ens4\niface ens4 inet dhcp\n", " up ip addr add 10.2.0.1/24 dev ens3\n",
				"auto ens3:1\niface ens3:1 inet static\n address 10.2.0.1/24\n")) {
			files.put(NICS, first + more);
			expect();
		}
	}

	@Test
	void aBindnetaddrNeedsOnlyItsSubnet() {
		useCman();
		files.remove(CMAN);
		files.put(CONF, "totem {\nversion: 2\ninterface {\nringnumber: 0\nbindnetaddr: 10.1.0.0\n}\n}\n");
		files.put("crm.txt", CIB);
		expect();
		edit(CONF, "10.1.0.0", "10.2.0.0");
		expect("ring-on-no-nic");
	}

	@Test
	void anotherHostNameIsFineWhileTheAddressIsListed() {
		files.put("ash/etc/hostname", "oak\n");
		expect();
		becomeStranger();
		expect("host-is-no-node");
	}

	@Test
	void ipv6NeedsIds() {
		edit(CONF, "nodeid: 2\nring0_addr: elm", "ring0_addr: fd00::2");
		edit(CONF, "version: 2", "version: 2\ntransport: udpu");
		assertTrue(expect("corosync-refuses").getFirst().message().contains("IPv6"));
	}

	@Test
	void aRuleOfCorosync3NeedsThatVersion() {
		edit(CONF, "nodeid: 2\n", "");
		expect();
		files.put("ash/etc/os-release", "ID=debian\nVERSION_ID=\"12\"\n");
		expect("corosync-refuses");
	}

	@Test
	void aPluginMeansCorosync1() {
		files.put(CONF, "totem {;version: 2;interface {;bindnetaddr: 10.1.0.0;};};service {;name: pacemaker;ver: 1;};"
				.replace(';', '\n'));
		assertTrue(StatedVersions.of(read().cluster()).corosyncIsBefore("2"));
	}

	@Test
	void cmanNeedsIdsAndRealAddresses() {
		useCman();
		expect();
		edit(CMAN, "nodeid='2'", "nodeid='1'");
		expect("duplicate-node-id");
		edit(CMAN, "nodeid='1'", "");
		expect("node-id-missing");
		useCman();
		files.put(HOSTS, "127.0.0.1 localhost ash\n" + NAMES);
		expect("ring-on-loopback");
		files.put(HOSTS, NAMES.replace("10.1", "10.2"));
		expect("ring-on-no-nic");
		becomeStranger();
		expect("host-is-no-node");
	}

	@Test
	void copiesMustAgreeInWhatMatters() {
		files.put("elm/corosync.conf", COROSYNC.replace("wood", "timber\ntoken: 9000\ntransport: knet"));
		expect();
		edit("elm/corosync.conf", "knet", "udpu");
		expect("corosync-copies-differ");
	}

	@Test
	void fencingAndQuorumAreJudged() {
		files.put("crm.txt", CIB.replace("ash elm", "ash ELM"));
		expect();
		edit("crm.txt", " ELM", "");
		expect("not-fenced");
		edit("crm.txt", "true", "false");
		edit(CONF, "two_node: 1", "");
		expect("two-node-lost", "fencing-off");
	}

	@Test
	void withoutTheCibAPredictionEndsAtTheMembership() {
		EffectiveCluster cluster = read().cluster();
		List<Cells> rows = Matrix.singles(cluster, () -> false).rows().stream().map(Matrix.Row::cells).toList();
		assertTrue(rows.contains(new Cells(Verdict.UNKNOWN, "kept", "?", "?", "?", "?")), rows::toString);
		assertTrue(rows.stream().noneMatch(row -> row.verdict() == Verdict.BLOCKED), rows::toString);
	}

	@Test
	void onlyCurrentConfigurationIsTaken() {
		files.forEach((name, text) -> assertTrue(SavedConfiguration.isOne("sos.tar.xz/" + name, text), name));
		assertTrue(SavedConfiguration.isOne("paste", "[root@ash ~]# crm configure show\n" + CIB));
		assertTrue(SavedConfiguration.isOne("saved", "<?xml version='1.0'?>\n<cib epoch='1'>"));
		for (String name : List.of(CONF + ".bak", CONF + ".example.udpu", "corosync.conf.20240101", "pe-input-3",
				"a/usr/share/doc/x/corosync.conf", "a/etc/corosync/try.conf", "README.md", "cib-12.raw")) {
			assertFalse(SavedConfiguration.isOne(name, COROSYNC), name);
		}
		assertFalse(SavedConfiguration.isOne("messages", "Jan  1 00:00:00 ash cib: <cib epoch='1'>\n" + COROSYNC));
		assertTrue(SavedConfiguration.read(Map.of("cib.xml", "\0"), Designs.LANGUAGE).isEmpty());
	}

	@Test
	void anInterfaceThatTheImportSkipsMayHaveTheAddress() {
		edit(CONF, "addr: ash", "addr: 10.2.0.1");
		files.put("ash/etc/os-release", "ID=debian\nVERSION_ID=\"12\"\n");
		expect("ring-on-no-nic");
		files.put("ash/etc/netplan/a.yaml", "network:\n  ethernets:\n    ens4:\n      addresses: [10.2.0.1/24]\n");
		expect();
	}

	private void useCman() {
		files.keySet().retainAll(List.of(HOSTS));
		String fence = "<fence><method name='m'><device name='x'/></method></fence></clusternode>";
		files.put(CMAN, "<cluster name='wood' config_version='1'><cman two_node='1' expected_votes='1'/><clusternodes>"
				+ "<clusternode name='ash' nodeid='1'>" + fence + "<clusternode name='elm' nodeid='2'>" + fence
				+ "</clusternodes><fencedevices><fencedevice name='x' agent='fence_xvm'/></fencedevices></cluster>\n");
		files.put("ash/etc/sysconfig/network-scripts/ifcfg-eth0",
				"DEVICE=eth0\nONBOOT=yes\nIPADDR=10.1.0.1\nNETMASK=255.255.255.0\n");
	}

	private void becomeStranger() {
		List.copyOf(files.keySet()).forEach(name -> files.put(name.replace("ash", "oak"), files.remove(name)));
		files.put("oak/etc/hostname", "oak\n");
		files.put("oak/etc/hosts", NAMES.replace("0.1 ", "0.7 "));
	}

	private void edit(String name, String from, String to) {
		files.put(name, files.get(name).replace(from, to));
	}

	private SavedConfiguration read() {
		return SavedConfiguration.read(files, Designs.LANGUAGE).orElseThrow();
	}

	private List<SavedConfiguration.Fault> expect(String... codes) {
		List<SavedConfiguration.Fault> faults = read().faults();
		assertEquals(List.of(codes), faults.stream().map(SavedConfiguration.Fault::code).toList(), files::toString);
		return faults;
	}
}
