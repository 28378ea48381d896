package org.clusterwright.tests.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;

import org.clusterwright.core.editing.start.MacTable;
import org.clusterwright.core.editing.start.NewDesign;
import org.junit.jupiter.api.Test;

class MacTableTest {

	@Test
	void everySpellingIsRead() {
		assertEquals(List.of("00:E0:81:C7:EC:49", "00:1B:21:9D:59:FC", "00:00:5E:00:53:20", "AA:BB:CC:DD:EE:01"), MacTable.addresses("00:e0:81:c7:ec:49, 00-1B-21-9D-59-FC; 0000.5e00.5320 aabbccddee01"));
	}

	@Test
	void theOutputOfIpLinkIsRead() {
		String text = """
				1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN
				    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00
				2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq state UP qlen 1000
				    link/ether 00:e0:81:c7:ec:49 brd ff:ff:ff:ff:ff:ff
				3: eth1: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN qlen 1000
				    link/ether 00:e0:81:c7:ec:48 brd ff:ff:ff:ff:ff:ff
				""";
		assertEquals(Map.of("nic.lan1.2.mac", "00:E0:81:C7:EC:49", "nic.lan2.2.mac", "00:E0:81:C7:EC:48"), paste("nic.cluster1.2.mac", text));
		assertEquals("eno1", paste("nic.lan1.1.mac", text.replace(": eth", ": eno")).get("nic.lan2.name"));
		assertEquals("00:00:5E:00:53:09", paste("nic.lan1.1.mac", text.strip() + " permaddr 00:00:5e:00:53:09").get("nic.lan2.1.mac"));
	}

	private static Map<String, String> paste(String field, String text) {
		return MacTable.paste(new NewDesign(Map.of()), field, text);
	}

	@Test
	void aSpreadsheetKeepsItsRows() {
		assertEquals(Map.of("nic.lan1.1.mac", "00:00:5E:00:53:01", "nic.lan2.1.mac", "00:00:5E:00:53:02", "nic.lan1.2.mac", "00:00:5E:00:53:11"),
				paste("nic.lan1.1.mac", "node1\t00:00:5e:00:53:01\t00:00:5e:00:53:02\nnode2\t00:00:5e:00:53:11\n"));
		assertEquals(Map.of("nic.storage2.1.mac", "00:00:5E:00:53:01", "nic.lan1.2.mac", "00:00:5E:00:53:02"), paste("nic.storage2.1.mac", "00:00:5e:00:53:01\n00:00:5e:00:53:02"));
	}

	@Test
	void whatIsNoAddressIsLeftOut() {
		assertEquals(List.of(), MacTable.addresses("fe80::2e0:81ff:fec7:ec49/64 10.20.0.1 eth0 1234567890 00:11:22:33:44 00:11:22:33:44:55:66:77"));
	}
}
