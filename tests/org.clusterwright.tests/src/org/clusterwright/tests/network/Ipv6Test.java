package org.clusterwright.tests.network;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.junit.jupiter.api.Test;

class Ipv6Test {
	private static final Sample DUAL = Sample.named("dual-stack");

	@Test
	void addressesMeanWhatTheyMeanToTheJdk() throws IOException {
		Random random = new Random(6);
		for (int i = 0; i < 2000; i++) {
			String text = random.ints(8, -0xFFFF, 0xFFFF).mapToObj(g -> Integer.toHexString(Math.max(0, g))).collect(Collectors.joining(":"));
			Address address = Address.parseAny(text);
			assertEquals(InetAddress.getByName("[" + text + "]"), InetAddress.getByName("[" + address + "]"));
			assertEquals(address, Address.parseAny(address.toString()));
		}
		assertEquals("2001:db8::1:0:0:1", Address.parseAny("2001:0DB8:0:0:1:0:0.0.0.1").toString());
		assertEquals("2001:db8:30:ff:ffff:ffff:ffff:ffff", Cidr.parseAny("2001:db8:30::/56").broadcast().toString());
		assertFalse(Cidr.parseAny("::/0").contains(Address.parse("10.0.0.1")));
		for (String bad : List.of(":::", "1::2::3", "1:2:3", "12345::", "1:2:3:4::5:6:7:8", "::g", ":1::", "::1.2.3")) {
			assertThrows(IllegalArgumentException.class, () -> Address.parseAny(bad), bad);
		}
	}

	@Test
	void filesHaveBothVersions() {
		assertHas(DUAL.file("ifcfg-br0"), "GATEWAY=\"192.168.30.254\"", "IPV6INIT=\"yes\"\nIPV6ADDR=\"2001:db8:30::101/64\"\nIPV6_DEFAULTGW=\"fe80::1\"\n");
		assertEquals("2001:db8:40::/48 via 2001:db8:30::fe dev br0\n", DUAL.file("route6-br0"));
		assertEquals(List.of(), DUAL.files("route-"));
		assertHas(DUAL.file("/etc/hosts"), "192.168.30.2\tn2.lan\n2001:db8:30::102\tn2.lan\n", "2001:db8:30::200 www\n");
		assertFalse(Sample.named("ipv6-only").file("ifcfg-eth1").matches("(?s).*\n(IPADDR|NETMASK|GATEWAY).*"));
	}

	/** A single address of the other version makes iptables-restore reject the whole file. */
	@Test
	void eachFirewallHasOnlyItsOwnAddresses() {
		assertHas(DUAL.file("ip6tables"), "-d 2001:db8:30::200 -p tcp -m tcp --dport 80 ");
		assertFalse(DUAL.file("ip6tables").matches("(?s).*(192\\.168|10\\.20).*"));
		assertFalse(DUAL.file("iptables").contains("2001:"));
	}

	@Test
	void editsLeaveTheOtherVersionAlone() {
		String own = DUAL.edited("ifcfg-br0", "::101/", "::11/");
		assertHas(own, "address lan 2001:db8:30::11\n");
		assertEquals(own.replace("::11\n", "::12\n"), Sample.of(own).edited("ifcfg-br0", "::11/", "::12/"));
		assertEquals(own, DUAL.edited("/etc/hosts", "::101", "::11"));
		assertHas(DUAL.edited("ifcfg-br0", "fe80::1", "fe80::2"), "gateway 192.168.30.254, fe80::2\n");
		assertHas(DUAL.edited("ifcfg-br0", "IPV6_DEFAULTGW=\"fe80::1\"\n", ""), "gateway 192.168.30.254\n");
		assertInstanceOf(NativeEdit.Refused.class, DUAL.edit("ifcfg-br0", t -> t.replace("::101/", "::102/")));
	}

	@Test
	void aTypedAddressOffersToMakeTheNetworkDualStack() {
		NativeEdit edit = Sample.of(Designs.tutorial()).edit("ifcfg-vbr2", t -> t + "IPV6INIT=\"yes\"\nIPV6ADDR=\"2001:db8::7/64\"\n");
		String design = assertInstanceOf(NativeEdit.Refused.class, edit).offers().get(0).proposal().design();
		assertHas(design, "10.255.0.0/16, 2001:db8::/64", "address ifn 2001:db8::7");
		assertFalse(design.contains("IPV6"), design);
	}
}
