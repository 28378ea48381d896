package org.clusterwright.tests.clusterconf;

import static org.clusterwright.tests.clusterconf.Rules.fails;
import static org.clusterwright.tests.clusterconf.Rules.passes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fence calls that hit another node than theirs, whatever the agent and however the other is named. */
class FenceTargetTest {
	/** Two nodes and all that the design can know about them; in %s the fence devices and node a's calls. */
	private static final String RACK = """
			domain example.com
			fencing { post-join-delay 60s }
			network bcn 10.20.0.0/16 on nic eth0 cluster
			network sn 10.10.0.0/16 on nic eth1 replication
			switch sw1 address 10.20.3.1
			pdu pdu1 address 10.20.2.1 { outlets 8 }
			pdu pdu2 address 10.20.2.2
			host old-ilo 10.20.1.9 named ilo9
			%s
			node a short x { bmc 10.20.1.1  psu p1 on pdu1 outlet 1  nic eth0 mac 00:00:5E:00:53:01 via sw1 port gi1
				%s }
			node b short y { bmc 10.20.1.2  psu p1 on pdu1 outlet 2  nic eth0 mac 00:00:5E:00:53:02 via sw1 port gi2 }
			""";

	private static String rack(String device, String call) {
		return RACK.formatted("fence-device d agent " + device, "method m { call d " + call + " }");
	}

	@ParameterizedTest
	@ValueSource(strings = { "fence_ipmilan { ipaddr b.ipmi }", "fence_ipmilan { ipaddr B.IPMI. }", "fence_ipmilan { ipaddr 10.20.1.2 }", "fence_ilo3 { ipaddr 10.20.1.2 }", "fence_drac5 { ipaddr b.ipmi }",
			"fence_idrac { option \"ipaddr\" \"10.20.1.2\" }" })
	void addressOfTheOthersBmc(String device) {
		fails("fence-other-node", rack(device, "action reboot"));
		passes("fence-other-node", rack(device.replace("10.20.1.2", "10.20.1.1").replace("b.ipmi", "a.ipmi").replace("B.IPMI", "A.IPMI"), "action reboot"));
	}

	@Test
	void oneAddressForAllNodes() {
		fails("fence-other-node", RACK.formatted("fence-device d per node agent fence_ipmilan { ipaddr b.ipmi }", "method m { call d }"));
		passes("fence-other-node", RACK.formatted("fence-device d per node agent fence_ipmilan { }", "method m { call d }"));
		fails("fence-other-node", RACK.formatted("fence-device d agent fence_ipmilan { }", "method m { call d ipaddr b.ipmi }"));
	}

	@ParameterizedTest
	@CsvSource({ "fence_xvm { }, b", "fence_virsh { ipaddr 10.20.9.9 }, b.example.com", "fence_vmware_soap { ipaddr 10.20.9.9 }, B", "fence_virsh { ipaddr 10.20.9.9 }, y",
			"fence_ifmib { ipaddr sw1 }, gi2", "fence_ipmilan { ipaddr a.ipmi }, b" })
	void plugOfTheOther(String device, String plug) {
		fails("fence-other-node", rack(device, "port " + plug));
		passes("fence-other-node", rack(device, "port " + plug.replaceFirst("^[bB]", "a").replaceFirst("^y$", "x").replace("gi2", "gi1")));
	}

	@Test
	void scsiReservationOfTheOther() {
		fails("fence-other-node", rack("fence_scsi { }", "nodename b.example.com"));
		passes("fence-other-node", rack("fence_scsi { }", "nodename a.example.com"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "fence_apc at pdu1 { }", "fence_apc_snmp { ipaddr 10.20.2.1 }", "fence_eaton_snmp { ipaddr pdu1.example.com }", "fence_wti at pdu2 { ipaddr pdu1 }" })
	void outletOfTheOther(String device) {
		fails("outlet-of-other", rack(device, "port 2"));
		fails("outlet-of-other", rack(device, "port 02"));
		fails("outlet-of-other", rack(device, "port 5"));
		fails("outlet-beyond-count", rack(device, "port 9"));
		passes("outlet-of-other", rack(device, "port 1"));
		// Of units behind the PDU and of named outlets the design says nothing.
		passes("outlet-of-other", rack(device, "port 2:2"));
		passes("outlet-of-other", rack(device, "port 2 switch 2"));
		passes("outlet-of-other", rack(device, "port left-rack"));
	}

	/** Named outlets: a node's name is believed, and each PDU that feeds the node must be switched. */
	@Test
	void outletsByName() {
		for (String plug : List.of("b", "B", "y", "b.example.com")) {
			fails("fence-other-node", rack("fence_apc_snmp at pdu1 { }", "port " + plug));
		}
		passes("fence-other-node", rack("fence_apc_snmp at pdu1 { }", "port a"));
		fails("outlet-of-other", rack("fence_apc at pdu1 { }", "port 1:2"));
		passes("outlet-of-other", rack("fence_apc at pdu1 { }", "port 1:1"));
		String two = rack("fence_apc at pdu1 { }", "port a action off %s").replace("host old", "fence-device e agent fence_apc at pdu2 { }\nhost old").replace("outlet 1  nic", "outlet 1  psu p2 on pdu2 outlet 1  nic");
		fails("outlets-missed", two.formatted(""));
		passes("outlets-missed", two.formatted("call e port a action off"));
	}

	@Test
	void outletThatFeedsNothing() {
		fails("outlet-of-other", rack("fence_apc at pdu2 { }", "port 1"));
		passes("outlet-of-other", rack("fence_apc at pdu2 { }", "port 1").replace("psu p1 on pdu1 outlet 1", ""));
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.20.1.3", "old-ilo", "10.20.3.1", "sw1", "10.20.0.1", "a.sn", "pdu1", "c.ipmi", "b.snn.ipmi", "\"{short}.ipmi\"", "10.20.1", "010.20.1.1" })
	void addressThatIsNotItsBmc(String address) {
		fails("fence-address", rack("fence_ipmilan { ipaddr " + address + " }", "action reboot"));
	}

	/** Whatever the agent: neither a node nor a service is there when it is needed. */
	@ParameterizedTest
	@ValueSource(strings = { "fence_vmware_soap", "fence_bladecenter", "fence_virsh", "fence_ipmilan", "fence_apc" })
	void addressesOfTheClusterItself(String agent) {
		String service = "\nservice s { start ip 10.20.0.100/16 }";
		String port = agent.equals("fence_ipmilan") ? "" : "port 1";
		List.of("10.20.0.1", "10.20.0.2", "a.sn", "10.20.0.100").forEach(a -> fails("fence-address", rack(agent + " { ipaddr " + a + " }", port) + service));
		passes("fence-address", rack(agent + " { ipaddr " + (port.isEmpty() ? "a.ipmi" : "10.20.9.9") + " }", port) + service);
	}

	@Test
	void addressesThatAreFine() {
		passes("fence-address", rack("fence_ipmilan { ipaddr a.ipmi }", "action reboot"));
		passes("fence-address", rack("fence_ipmilan { ipaddr 10.20.1.9 }", "action reboot").replace("bmc 10.20.1.1", ""));
		passes("fence-address", rack("fence_ipmilan { ipaddr ilo9 }", "action reboot").replace("bmc 10.20.1.1", ""));
		passes("fence-address", rack("fence_virsh { ipaddr 10.20.9.9 }", "port a"));
		fails("fence-by-dns", rack("fence_ipmilan { ipaddr ilo-a.example.com }", "action reboot"));
		passes("fence-by-dns", rack("fence_ipmilan { ipaddr a.ipmi }", "action reboot"));
		passes("fence-by-dns", rack("fence_apc at pdu1 { }", "port 1"));
	}

	@ParameterizedTest
	@CsvSource({ "fence_ilo { ipaddr 10.20.1.7 }, ''", "fence_bladecenter { ipaddr 10.20.1.7 }, port 3", "fence_brocade { ipaddr 10.20.1.7 }, port 3", "fence_mpath { }, key 1", "fence_apc { ipaddr 10.20.1.7 }, port 3",
			"fence_xvm { }, port vm7" })
	void oneTargetForTwoNodes(String device, String parameters) {
		String two = "fence-device d agent " + device + "\nnode a { method m { call d " + parameters + " } }\nnode b { method m { call d " + parameters + " } }";
		fails("fence-target-twice", two);
		passes("fence-target-twice", two.replaceFirst("call d .*?}", "call d port 4 key 4 ipaddr 10.20.1.8 }"));
	}

	@Test
	void virtualBmcsShareAnAddress() {
		passes("fence-target-twice", "fence-device d agent fence_ipmilan { ipaddr 10.0.0.1 }\nnode a { method m { call d ipport 6231 } }\nnode b { method m { call d ipport 6232 } }");
	}

	/** Agents keep the last value, and fenced hands them the device's last. */
	@Test
	void deviceWins() {
		fails("fence-parameter-twice", rack("fence_apc at pdu1 { port 2 }", "port 1"));
		fails("fence-parameter-twice", rack("fence_ipmilan { action status }", "action reboot"));
		fails("fence-parameter-twice", rack("fence_ipmilan { option \"option\" \"off\" }", "action reboot"));
		passes("fence-parameter-twice", rack("fence_ipmilan { action reboot }", "action reboot delay 15s"));
	}

	@Test
	void whatLeavesTheNodeRunning() {
		for (String action : List.of("status", "monitor", "\"on\"")) {
			fails("no-power-off", rack("fence_ipmilan { ipaddr a.ipmi }", "action " + action));
			fails("no-power-off", rack("fence_ipmilan { ipaddr a.ipmi  action " + action + " }", ""));
			fails("no-power-off", rack("fence_ipmilan { ipaddr a.ipmi  option \"option\" " + action + " }", ""));
		}
		fails("no-power-off", rack("fence_dummy { }", "action off"));
		fails("no-power-off", rack("fence_kdump { }", ""));
		passes("no-power-off", rack("fence_kdump { }", "").replace("method m", "method power { call d2 }\nmethod m").replace("host old", "fence-device d2 agent fence_ipmilan { ipaddr a.ipmi }\nhost old"));
	}

	/** A BMC is dead while its node has no power, and starts slowly. */
	@Test
	void bmcIsCalledBeforeThePowerIsCut() {
		String both = rack("fence_apc at pdu1 { }", "port 1 action off call i").replace("host old", "fence-device i per node agent fence_ipmilan { }\nhost old");
		fails("bmc-without-power", both);
		fails("bmc-without-power", both.replace("call i", "call d port 1 action \"on\" call i"));
		passes("bmc-without-power", both.replace("{ call d", "{ call i call d").replace("off call i", "off"));
		passes("bmc-without-power", both.replace("psu p1 on pdu1 outlet 1", "psu p1 on pdu1 outlet 1 psu p2 on pdu2 outlet 1"));
	}

	@Test
	void bmcAlone() {
		String two = "fence-device i per node agent fence_ipmilan { }\nfence-device p agent fence_apc { ipaddr 10.0.0.1 }\n"
				+ "node a { bmc 10.20.1.1 method i { call i } %s }\nnode b { bmc 10.20.1.2 method i { call i } method p { call p port 2 } }";
		fails("fenced-by-bmc-alone", two.formatted(""));
		passes("fenced-by-bmc-alone", two.formatted("method p { call p port 1 }"));
	}

	@Test
	void storageFencing() {
		String scsi = "fence-device s agent fence_scsi { }\nnode a { method s { call s } %s }";
		fails("scsi-key-missing", scsi.formatted(""));
		passes("scsi-key-missing", scsi.formatted("unfence { call s action \"on\" }"));
		fails("unfence-action", scsi.formatted("unfence { call s }"));
		fails("unfence-action", scsi.formatted("unfence { call s action off }"));
		passes("unfence-action", scsi.formatted("unfence { call s action \"on\" }"));
		String san = "fence-device s agent fence_brocade { ipaddr 10.0.0.1 }\nnode a { method s { call s port 3 } %s }";
		fails("unfence-missing", san.formatted(""));
		passes("unfence-missing", san.formatted("unfence { call s port 3 action \"on\" }"));
		String drbd = "network sn 10.10.0.0/16 on nic eth1 replication\ndisk sdb size 1TB\ndrbd { resource r0 on sdb }\nnode b { }\n";
		fails("storage-fence-drbd", drbd + scsi.formatted(""));
		passes("storage-fence-drbd", scsi.formatted(""));
		passes("storage-fence-drbd", drbd + scsi.formatted("").replace("call s", "call s call i").replace("fence-device s", "fence-device i agent fence_ilo { }\nfence-device s"));
	}

	/** What EL6's agents have no word for cannot be missing. */
	@Test
	void agentsOfEl6NeedWhatTheyKnow() {
		passes("missing-fence-parameter", "fence-device m agent fence_mpath { }\nnode a { method m { call m key 1 } }");
		fails("missing-fence-parameter", "fence-device m agent fence_mpath { }\nnode a { method m { call m } }");
		fails("missing-fence-parameter", "fence-device x agent fence_xvm { }\nnode a { method m { call x } }");
	}

	@Test
	void namesWithADotHaveTheBmcsNameOfTheHostsFile() {
		assertEquals("a.ipmi", Designs.effective(Designs.cluster("network n 10.0.0.0/8 on nic eth0 cluster\nfence-device i per node agent fence_ipmilan { }\nnode a.example.com { bmc 10.20.1.1 }")).fencing()
				.devices().get(0).parameters().get(0).value().value());
	}

	@Test
	void theMessageNamesBothNodesAndTheCure() {
		String text = Designs.cluster(RACK.formatted("fence-device mine agent fence_ipmilan { ipaddr 10.20.1.1 }\nfence-device theirs agent fence_ipmilan { ipaddr 10.20.1.2 }", "method m { call theirs }"));
		assertEquals(List.of("This call fences 'b' instead of 'a': 10.20.1.2 belongs to b; call mine"),
				Designs.LANGUAGE.validate(text).findings().stream().filter(f -> f.code().id().equals("fence-other-node") && f.severity() == Severity.ERROR).map(f -> f.message()).toList());
	}

	/** An agent that does not find the key reports success, and the node goes on writing. */
	@Test
	void reservationsStopTheNode() {
		String scsi = "fence-device s agent fence_scsi { %s }\nnode a { method s { call s %s } unfence { call s %s action \"on\" } }\nnode b { }\n";
		fails("scsi-key-differs", scsi.formatted("", "key 2", "key 3"));
		fails("scsi-key-differs", scsi.formatted("", "key 2", ""));
		passes("scsi-key-differs", scsi.formatted("", "key 0x0A", "key a"));
		passes("scsi-key-differs", scsi.formatted("", "", ""));
		passes("literal-password", scsi.formatted("", "key 2", "key 2"));
		String san = scsi.formatted("%s", "", "") + "volume-group v on %s { clustered %s }";
		fails("scsi-devices-missed", san.formatted("devices /dev/mapper/b", "/dev/mapper/a", "yes"));
		fails("scsi-devices-missed", san.formatted("devices \"/dev/mapper/b,/dev/mapper/c\"", "/dev/mapper/a", "no"));
		fails("scsi-devices-missed", san.formatted("option \"devices\" /dev/mapper/b", "/dev/mapper/a", "no"));
		fails("scsi-devices-missed", san.formatted("", "/dev/mapper/a", "no"));
		passes("scsi-devices-missed", san.formatted("", "/dev/mapper/a", "yes"));
		passes("scsi-devices-missed", san.formatted("devices \"/dev/mapper/b,/dev/mapper/a\"", "/dev/mapper/ap1", "no"));
		// One disk, by two kinds of names.
		passes("scsi-devices-missed", san.formatted("devices /dev/disk/by-id/scsi-36", "/dev/mapper/a", "no"));
	}

	@Test
	void delaysAreShort() {
		fails("fence-delay-long", Rules.PAIR.replace("delay 15s", "delay 2min"));
		passes("fence-delay-long", Rules.PAIR.replace("delay 15s", "delay 1min"));
	}
}
