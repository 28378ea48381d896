package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is raw text, unread or on IPv6 is neither absent nor faulty. */
class ClustersAsTheyAreTest {
	private static final String COROSYNC = """
			totem {
			version: 2
			cluster_name: mill
			}
			quorum {
			provider: corosync_votequorum
			two_node: 1
			}
			""";
	private static final String SCRIPT = """
			primitive off stonith:fence_apc_snmp params ip=10.1.0.9 pcmk_host_map="oak:1;fir:2" op monitor interval=60s
			primitive job ocf:pacemaker:Dummy op monitor interval=10s
			""";
	private static final String DRBD = """
			resource logs { device /dev/drbd0; disk /dev/vg/logs; meta-disk internal;
			on oak { node-id 0; address 10.1.0.1:7789; }
			on fir { node-id 1; address 10.1.0.2:7789; }
			%s }
			""";

	@TempDir
	Path folder;

	private void write(String path, String text) throws IOException {
		Files.createDirectories(folder.resolve(path).getParent());
		Files.writeString(folder.resolve(path), text);
	}

	private void cluster(String prefix) throws IOException {
		String node = "node {\nname: %s\nnodeid: %d\nring0_addr: " + prefix + "%<d\n}\n";
		write("corosync.conf", COROSYNC + "nodelist {\n" + node.formatted("oak", 1) + node.formatted("fir", 2) + "}\n");
		write("crm.txt", SCRIPT);
	}

	private String imported() throws IOException {
		List<FoundFile> found = new ArrayList<>();
		try (Stream<Path> sources = Files.list(folder)) {
			for (Path source : sources.sorted().toList()) {
				found.addAll(ImportSources.read(source.toString()));
			}
		}
		return new DesignImport(Designs.LANGUAGE).read(found, List.of()).text();
	}

	private static List<Code> codes(String design, Severity severity) {
		return Designs.LANGUAGE.validate(design).findings().stream().filter(one -> one.severity() == severity)
				.map(Finding::code).toList();
	}

	@ParameterizedTest
	@ValueSource(strings = {"", "iface eth1 inet static\naddress 10.2.0.%1$d/24\n"})
	void corosyncOnIpv6HasItsNetwork(String ipv4) throws IOException {
		cluster("fd00:5::");
		for (String node : List.of("oak", "fir")) {
			write(node + "/etc/hostname", node + "\n");
			write(node + "/etc/network/interfaces", ("auto eth0 eth1\niface eth0 inet static\naddress 10.1.0.%1$d/24\n"
					+ ipv4 + "iface eth1 inet6 static\naddress fd00:5::%1$d/64\n")
					.formatted(node.equals("oak") ? 1 : 2));
		}
		String design = imported();
		assertTrue(design.contains("fd00:5::/64 on nic eth1 cluster"), design);
		assertEquals(List.of(), codes(design, Severity.ERROR));
		assertFalse(codes(design.replace("manage no", ""), Severity.ERROR).isEmpty(), "our firewall would block it");
	}

	@Test
	void aDrbdHostNeedNotBeAMember() throws IOException {
		cluster("10.1.0.");
		write("logs.res", DRBD.formatted(
				"on attic { node-id 2; address 10.1.0.3:7789; } connection-mesh { hosts oak fir attic; }"));
		String design = imported();
		assertEquals(2, Designs.effective(design).nodes().size());
		assertEquals(List.of(), codes(design, Severity.ERROR));
	}

	@Test
	void anAddressThatRawTextHidesIsNamed() throws IOException {
		cluster("10.1.0.");
		write("logs.res", DRBD.replaceAll("address \\S+", "").formatted(
				"connection { host oak address 10.1.0.1:7789; host fir address 10.1.0.2:7789; net { ko-count 3; } }"));
		String design = imported();
		assertFalse(codes(design, Severity.WARNING).contains(Code.RAW_HIDES));
		assertTrue(codes(design.replace("address 10.1.0.2 ", "address 10.1.0.7 "), Severity.WARNING)
				.contains(Code.RAW_HIDES));
	}

	@Test
	void aScriptGetsTheNodesOfOtherFiles() throws IOException {
		write("corosync.conf", COROSYNC);
		write("crm.txt", SCRIPT.lines().toList().getLast() + "\n");
		write("logs.res", DRBD.formatted(""));
		assertEquals(2, CibTree.view(Designs.effective(imported())).section("nodes").size());
	}

	@Test
	void sbdsFileInAReportIsRead() throws IOException {
		cluster("10.1.0.");
		write("report/oak/sbd", "SBD_DEVICE=/dev/disk/by-id/wwn-0x5\nSBD_WATCHDOG_DEV=/dev/watchdog7\n");
		String design = imported();
		assertTrue(design.contains("/dev/watchdog7"), design);
	}

	@Test
	void rawFencingAndUnreadFilesAreNotChecked() throws IOException {
		String node = "<clusternode name='n%d' nodeid='%<d'><fence><method name='m' note='x'>"
				+ "<device name='apc' port='%<d'/></method></fence></clusternode>";
		write("cluster.conf", "<cluster name='mill' config_version='1'><cman two_node='1' expected_votes='1'/>"
				+ "<clusternodes>" + node.formatted(1) + node.formatted(2) + "</clusternodes><fencedevices>"
				+ "<fencedevice name='apc' agent='fence_apc_snmp' ipaddr='10.1.0.9'/></fencedevices>"
				+ "<rm><service name='s'><drbd name='d' resource='logs'/></service></rm></cluster>");
		String design = imported();
		assertEquals(List.of(), Designs.LANGUAGE.validate(design).findings().stream().filter(Finding::isError)
				.toList());
		assertEquals(3, Collections.frequency(codes(design, Severity.INFO), Code.NOT_CHECKED));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			guests     | username apc     | pcmk_off_action reboot $0                   | FENCE_OPTION_UNSAFE
			postgresql | clients 192\\S+  | clients fd00::/64                           | SERVICE_PORT_CLOSED
			""")
	void aMistakeIsWarnedOf(String example, String from, String to, Code code) {
		String design = Designs.read("examples/" + example + ".cluster");
		assertFalse(codes(design, Severity.WARNING).contains(code));
		assertTrue(codes(design.replaceAll(from, to), Severity.WARNING).contains(code));
	}

	@Test
	void sshThatShutsOutMigrationIsAnError() {
		String design = Designs.read("examples/guests.cluster");
		assertFalse(codes(design, Severity.ERROR).contains(Code.SSH_CLOSED));
		assertTrue(codes(design.replace("domain example", "firewall { ssh-clients 192.168.10.0/24 } domain example"),
				Severity.ERROR).contains(Code.SSH_CLOSED));
	}

	@ParameterizedTest
	@CsvSource({"pw, true", "db_pw, true", "dbpass, true", "adminpw, true", "pswd, true", "bypass, false"})
	void aShortNameOfAPasswordCounts(String name, boolean isPassword) throws IOException {
		cluster("10.1.0.");
		write("crm.txt", SCRIPT + "primitive app ocf:mill:app params " + name + "=hush7\n");
		assertEquals(isPassword, !imported().contains("hush7"));
		assertEquals(isPassword, !PasswordFinder.inFile("", "<nvpair name='" + name + "' value='hush7'/>").isEmpty());
	}

	@Test
	void filesThatNoFormatReadsAreSeen() throws IOException {
		write("oak/etc/motd", "Welcome\n");
		List<String> seen = new ArrayList<>();
		assertEquals(List.of(), ImportSources.read(folder.toString(), seen::add));
		assertEquals(List.of(folder + "/oak/etc/motd"), seen);
	}

	@Test
	void netplanIsReadOnAnySystem() throws IOException {
		cluster("10.1.0.");
		write("crm.txt", SCRIPT.replace("10.1.0.9", "pdu.ipmi"));
		for (String node : List.of("oak", "fir")) {
			write(node + "/etc/os-release", "ID=ubuntu\nVERSION_ID=20.04\nPRETTY_NAME=Ubuntu\n");
			write(node + "/etc/netplan/50-cloud-init.yaml", "network:\n  version: 2\n  ethernets:\n    ens3:\n"
					+ "      optional: true\n      addresses: [10.1.0." + (node.equals("oak") ? 1 : 2) + "/24]\n");
		}
		String design = imported();
		assertTrue(design.contains("stack other") && design.contains("10.1.0.0/24 on nic ens3 cluster"), design);
		assertEquals(List.of(), codes(design, Severity.ERROR));
		assertFalse(codes(design, Severity.WARNING).contains(Code.FENCE_BY_DNS), "no hosts file was read");
	}

	@Test
	void theOptionsOfARawConnectionCount() throws IOException {
		cluster("10.1.0.");
		write("logs.res", DRBD.formatted("connection { host oak; host fir; net { fencing resource-only; } }"));
		Replication drbd = Designs.effective(imported()).replication();
		assertEquals("resource-only", drbd.option(drbd.resources().getFirst(), "disk", "fencing").get().value());
	}

	@Test
	void fencingMayBeInTheCommonFile() throws IOException {
		cluster("10.1.0.");
		write("logs.res", DRBD.formatted(""));
		assertFalse(codes(imported(), Severity.WARNING).contains(Code.DRBD_UNFENCED));
		write("global_common.conf", "global { usage-count no; }\n");
		assertTrue(codes(imported(), Severity.WARNING).contains(Code.DRBD_UNFENCED));
	}
}
