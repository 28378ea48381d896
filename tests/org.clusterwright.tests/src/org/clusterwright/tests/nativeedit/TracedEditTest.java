package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Edits of scripts, patches and the other files that are led back to the design by their trace. */
class TracedEditTest {
	private static final String NODE = "an-node01";
	private static final String TUTORIAL = Designs.tutorial();

	/** The file whose path contains {@code name} and whose text contains {@code text}. */
	private static NativeFile file(String design, String name, String text) {
		Plan plan = (Plan) new Planner().plan(Stacks.effective(Designs.LANGUAGE.parse(design).root().orElseThrow()), List.of());
		return plan.tree(NODE).orElseThrow().files().stream().filter(f -> f.path().text().contains(name) && f.content().text().contains(text)).findFirst()
				.orElseThrow(() -> new AssertionError("no " + name + " with " + text));
	}

	/** The design after the edit, or after the first offer if the edit is not {@code exact}. Checks that it generates what was promised. */
	private static String edit(String design, String name, String old, String instead, boolean exact) {
		NativeFile file = file(design, name, old);
		String edited = file.content().text().replace(old, instead);
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, design).propose(NODE, file.path(), edited);
		List<NativeEdit.Offer> offers = edit instanceof NativeEdit.Refused refused ? refused.offers() : List.of();
		assertTrue(exact ? edit instanceof NativeEdit.Proposal : !offers.isEmpty(), () -> instead + ": " + edit);
		String after = (exact ? (NativeEdit.Proposal) edit : offers.getFirst().proposal()).design();
		assertEquals(exact ? edited : offers.getFirst().text(), file(after, file.path().text(), "").content().text());
		return after;
	}

	private static String proposed(String name, String old, String instead, String expected) {
		return containing(edit(TUTORIAL, name, old, instead, true), expected);
	}

	private static String offered(String name, String old, String instead, String expected) {
		return containing(edit(TUTORIAL, name, old, instead, false), expected);
	}

	private static String containing(String design, String expected) {
		assertTrue(design.contains(expected), () -> expected + " is not in " + design.lines().filter(l -> !TUTORIAL.contains(l + "\n")).toList());
		return design;
	}

	private static void refused(String name, String old, String instead, String reason) {
		NativeFile file = file(TUTORIAL, name, old);
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, TUTORIAL).propose(NODE, file.path(), file.content().text().replace(old, instead));
		containing(assertInstanceOf(NativeEdit.Refused.class, edit).reason(), reason);
	}

	@Test
	void writtenValuesChangeWhereTheyAreWritten() {
		proposed("vm1.sh", "--ram 2048", "--ram 4096", "00:01  memory 4GiB  cpus 2");
		proposed("vm1.sh", "el6.iso", "el6.10.iso", "install /shared/files/el6.10.iso");
		proposed("vm1.sh", "bridge=vbr2", "bridge=vbr0", "bridge vbr0 mac 52:54:00:00:00:01");
		proposed("steps", "-L 10g", "-L 12g", "lv_shared 12GiB");
		proposed("steps", "50%VG -n vm0001_1", "40%VG -n vm0001_1", "vm0001_1 40% of group");
		proposed("global_common", "20M", "30M", "rate 30MiB/s");
		proposed("persistent-net", "c7:ec:49", "c7:ec:50", "eth0 mac 00:e0:81:c7:ec:50");
		proposed("/etc/sysconfig/network", "alteeve.com", "example.org", "uname an-node01.example.org");
	}

	@Test
	void defaultsAreOverridden() {
		proposed("vm1.sh", "keymap=en-us", "keymap=de", "keymap de");
		proposed("vm1.xml", "offset='utc'", "offset='localtime'", "clock localtime");
		String design = proposed("vm1.sh", "\t--os-variant", "\t--cpu Nehalem \\\n\t--os-variant", "cpu-model Nehalem");
		assertEquals(TUTORIAL, edit(design, "vm1.sh", "\t--cpu Nehalem \\\n", "", true));
	}

	@Test
	void aValueThatAppearsTwiceIsOfferedWithItsConsequence() {
		offered("vm1.xml", "<memory>2097152", "<memory>4194304", "memory 4GiB");
	}

	@Test
	void refusalsSayWhy() {
		refused("vm1.sh", "--vcpus 2", "--vcpus 999", "1 to 160");
		refused("vm1.sh", "set -eu", "set -x", "No parameter of the design");
		refused("vm1.sh", "set -eu\n", "set -eu\nreboot\n", "Nothing in the design generates");
		refused("vm1.sh", "--name vm1", "--name web", "rename");
	}

	@Test
	void aWholeRawFileTakesAnyText() {
		String design = TUTORIAL.replace("    quorum two-node\n", "    quorum two-node\n    raw /etc/hosts at file '''\n10.0.0.1 a\n'''\n");
		containing(edit(design, "/etc/hosts", "10.0.0.1 a", "# b\n10.0.0.2 b", true), "'''\n# b\n10.0.0.2 b\n'''");
	}

	@Test
	void guestsGainAndLoseDevices() {
		String nic = "    <interface type='bridge'>\n      <mac address='52:54:00:00:00:09'/>\n      <source bridge='vbr0'/>\n      <model type='virtio'/>\n    </interface>\n";
		String design = proposed("vm1.xml", "    <serial ", nic + "    <serial ", "bridge vbr0 mac 52:54:00:00:00:09");
		assertEquals(TUTORIAL, edit(design, "vm1.xml", nic, "", true));
		String disk = """
				    <disk type='block' device='disk'>
				      <driver name='qemu' type='raw' cache='none' io='native'/>
				      <source dev='/dev/an1-vg0/data'/>
				      <target dev='vdb' bus='virtio'/>
				    </disk>
				""";
		String spare = TUTORIAL.replace("volume vm0002_1 rest", "volume data 1GiB\n        volume vm0002_1 rest");
		design = containing(edit(spare, "vm1.xml", "    <interface ", disk + "    <interface ", true), "volume vm0001_1  volume data");
		assertEquals(spare, edit(design, "vm1.xml", disk, "", true));
		offered("vm1.xml", "    <serial ", "    <watchdog model='i6300esb'/>\n    <serial ", "raw libvirt at devices");
		offered("vm1.xml", "<vcpu>", "<vcpu cpuset='1-3'>", "option vcpu/cpuset 1-3");
		refused("vm1.xml", "</devices>", "", "not well-formed");
	}

	@Test
	void firewallPortsAreOpenedAndClosed() {
		String design = offered("iptables", "\tprint ENDING", "\tprint \"-A INPUT -p tcp --dport 8443 -j ACCEPT\"\n\tprint ENDING", "allow-tcp 8443");
		containing(edit(design, "iptables", "8443", "8000:8010", true), "allow-tcp 8000-8010");
		String line = file(design, "iptables", "").content().text().lines().filter(l -> l.contains("8443")).findFirst().orElseThrow() + "\n";
		assertFalse(edit(design, "iptables", line, "", true).contains("8443"));
		String own = "\tprint \"-A INPUT -s 192.0.2.7 -j ACCEPT\"\n";
		assertEquals(TUTORIAL, edit(offered("iptables", "\tprint ENDING", own + "\tprint ENDING", "raw /etc/sysconfig/iptables"), "iptables", own, "", true));
	}

	@Test
	void routesAreAddedAndRemoved() {
		String one = TUTORIAL.replace("192.139.81.1\n", "192.139.81.1\n        route 192.168.7.0/24 via 10.255.0.254\n");
		String line = "192.168.6.0/24 via 10.255.0.253 dev vbr2\n";
		String two = containing(edit(one, "route-", "192.168.7.0", line + "192.168.7.0", true), "route 192.168.6.0/24 via 10.255.0.253");
		assertEquals(one, edit(two, "route-", line, "", true));
	}

	@Test
	void linesOfSimpleFiles() {
		offered("/etc/sysconfig/network", "NETWORKING=yes\n", "NETWORKING=yes\nNOZEROCONF=yes\n", "NOZEROCONF=yes");
		offered("sysctl", "BEGIN {\n", "BEGIN {\n\tset(\"vm.swappiness = 10\")\n", "raw /etc/sysctl.conf '''vm.swappiness = 10");
		offered("persistent-net", "\"eth5\"\n", "\"eth5\"\nSUBSYSTEM==\"net\", ATTR{address}==\"00:00:5e:00:53:99\", NAME=\"eth6\"\n", "nic eth6 mac 00:00:5e:00:53:99");
	}
}
