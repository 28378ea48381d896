package org.clusterwright.tests.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.core.imports.machines.Machine;
import org.clusterwright.core.imports.machines.MachineAnswers;
import org.clusterwright.core.imports.machines.MachineReader;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of machines of many kinds. In their lines, % stands for the machine's number. */
class MachineAnswersTest {
	private static final String SYSTEM = """
			name n%
			os ID=debian
			os VERSION_ID="12"
			dns 192.0.2.53
			disk sda 480103981056 512 system
			""";
	private static final String DISK = "disk sdb 1099511627776 512 blank\n";
	private static final String LAN = address("eno1", "192.0.2.%5/24")
			+ "route default via 192.0.2.1 dev eno1 onlink\n";
	private static final String USUAL = SYSTEM + DISK + LAN + nics(2);

	private NewDesignReview review;

	private static String nics(int count) {
		return IntStream.rangeClosed(1, count)
				.mapToObj(i -> "link eno" + i + " card 00:00:5e:00:53:%" + i + ",1500,,,\n")
				.collect(Collectors.joining());
	}

	private static String address(String device, String address) {
		return "address 2: " + device + "    inet " + address + " scope global " + device
				+ "\\       valid_lft forever preferred_lft forever\n";
	}

	private static List<Machine> machines(String... lines) {
		return IntStream.rangeClosed(1, lines.length)
				.mapToObj(i -> new Machine("host" + i, lines[i - 1].replace("%", String.valueOf(i)))).toList();
	}

	private void make(String answers, String... lines) {
		Map<String, String> given = new HashMap<>(Map.of("template", "nfs"));
		Stream.of(answers.split(" ")).filter(pair -> !pair.isEmpty()).map(pair -> pair.split("=", 2))
				.forEach(pair -> given.put(pair[0], pair[1]));
		MachineAnswers found = MachineAnswers.of(machines(lines), Map.of(), given);
		review = found.addTo(NewDesignReview.of(found.draft(), Designs.LANGUAGE, () -> false));
	}

	private String all() {
		return review.text() + review.remarks().stream()
				.map(remark -> remark.severity().label() + ": " + remark.message())
				.collect(Collectors.joining("\n"));
	}

	private void assertSound(String... parts) {
		assertFalse(review.hasErrors(), all());
		Stream.of(parts).forEach(part -> assertTrue(all().contains(part), part + " in " + all()));
	}

	private void assertRefused(String why) {
		assertTrue(review.hasErrors() && review.remarks().getFirst().message().contains(why), all());
	}

	@ParameterizedTest
	@EnumSource(Template.class)
	void everyTemplateNeedsNoMacAddress(Template template) {
		String machine = SYSTEM + DISK + LAN + nics(6);
		make("template=" + template.id(), Stream.generate(() -> machine).limit(template == Template.DRBD_QUORUM ? 3 : 2)
				.toArray(String[]::new));
		assertSound("nic eno4 mac 00:00:5E:00:53:24 in bond1", "address lan 192.0.2.25");
		assertFalse(all().contains("missing"), all());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "1|nic eno1", "2|nic eno1,nic eno2", "3|nic eno1,nic eno2,nic eno3",
			"4|bond0,bond1", "5|bond0,bond1,nic eno5", "6|bond0,bond1,bond2", "8|bond0,bond1,bond2" })
	void theLayoutFitsTheNics(int count, String layout) {
		String machine = SYSTEM + DISK + LAN + nics(count);
		make("", machine, machine);
		assertSound(count == 8 ? "Not used on host2: eno7 and eno8" : "gateway 192.0.2.1");
		assertEquals(layout, review.text().lines().filter(line -> line.startsWith("    network "))
				.map(line -> line.replaceFirst(".*? on (bond.|nic \\w+).*", "$1")).collect(Collectors.joining(",")));
	}

	@Test
	void theUsersAnswersWinAndTheRestAdapts() {
		String machine = SYSTEM + DISK + "disk sdc 10737418240 512 signature:xfs\n" + LAN + nics(4);
		make("networks=3 nic.storage1.name=eno2 device=sdc node.1.name=x", machine, machine);
		assertSound("node x id 1", "node n2", "storage 10.10.0.0/24 on nic eno2",
				"nic eno3 mac 00:00:5E:00:53:23 in bond0",
				"disk sdc size 10GiB", "sdc has a signature (xfs)");
		make("net.lan.subnet=10.20.0.0/16 networks=1", machine, machine);
		assertSound("gateway 10.20.0.1", "changes their addresses", "nic eno1 mac 00:00:5E:00:53:11");
		make("networks=3", USUAL, USUAL);
		assertRefused("host1 has no NIC left for the storage network");
	}

	@Test
	void nicsWithOtherNamesOrNoLink() {
		make("", USUAL, USUAL.replace("eno1", "ens9").replace("eno2", "eno1"));
		assertSound("on nic lan1", "nic lan1 mac 00:00:5E:00:53:21", "nic cluster1 mac 00:00:5E:00:53:22");
		String machine = SYSTEM + DISK + LAN + nics(3).replace("%2,1500,,", "%2,1500,0,").replace("%3,1500,,",
				"%3,1500,1,10000") + "link idrac usb 00:00:5e:00:53:%9,1500,1,,\n";
		make("", machine, machine);
		assertSound("10.20.0.0/24 on nic eno3", "Not used on host1: eno2 (no link)", "speed 10000");
	}

	@Test
	void bondsBridgesAndVlansAreKept() {
		String machine = SYSTEM + DISK + nics(4).replace(":%2,", ":%1,") + """
				link bond0 bond 00:00:5e:00:53:%1,1500,1,2000,802.3ad 4
				lower bond0 eno1
				lower bond0 eno2
				permanent eno2 00:00:5e:00:53:%2
				link br0 bridge 00:00:5e:00:53:%1,1500,1,,
				lower br0 bond0
				link bond0.7 software 00:00:5e:00:53:%1,1400,1,,
				details 7: bond0.7@bond0: <UP> mtu 1400 \\    vlan protocol 802.1Q id 7 <REORDER_HDR> addrgenmode eui64
				""" + LAN.replace("eno1", "br0") + address("bond0.7", "10.10.0.%/24");
		make("template=guests", machine, machine);
		assertSound("on bond0 bridge br0", "cluster 10.10.0.0/24 vlan 7 on bond0", "mtu 1400",
				"bond bond0 { mode 802.3ad",
				"bond bond1 { mode active-backup", "nic eno2 mac 00:00:5E:00:53:22 in bond0", "storage 172.30.60.0/24");
	}

	@Test
	void dhcpIsLeftToVirtualMachinesOnly() {
		String leased = USUAL.replace("scope global", "scope global dynamic");
		make("", leased, leased);
		assertSound("come from DHCP");
		make("", leased + "virtual vmware", leased + "virtual vmware");
		assertSound("configured-by dhcp", "fence_vmware_rest", "10.20.0.0/24 on nic eno2");
	}

	@Test
	void onlyASubnetBetweenTheMachinesIsANetwork() {
		String nat = USUAL.replace("192.0.2.%5", "192.0.2.15");
		make("", nat, nat);
		assertRefused("no IPv4 subnet in common: host1 has 192.0.2.15/24 on eno1");
		make("", nat + address("eno2", "10.1.0.%/24"), nat + address("eno2", "10.1.0.%/24"));
		assertSound("lan 10.1.0.0/24 on nic eno2", "192.0.2.15/24 on eno1 (its default route)");
	}

	@Test
	void onlyABlankDiskIsProposed() {
		make("", USUAL, USUAL.replace("blank", "signature:drbd"));
		assertRefused("host2 has no blank disk of its own: sda holds the system; sdb has a signature (drbd)");
		make("", USUAL.replace("blank", "unreadable"), USUAL);
		assertRefused("sdb could not be read");
		make("template=haproxy", USUAL.replace(DISK, ""), USUAL);
		assertSound();
		make("", USUAL, USUAL.replace("sdb 1099511627776", "nvme0n1 1000204886016"));
		assertSound("disk sdb size 976762584KiB label gpt", "disk sdb size 1TiB", "host2 has nvme0n1");
	}

	@Test
	void aDiskThatAllSeeIsNotReplicated() {
		String machine = USUAL + "udev sdb ID_WWN=0x6001405a\nudev sdb ID_SERIAL=36001405a0000000000000000000000aa\n"
				+ "udev sdb DEVLINKS=/dev/disk/by-path/x /dev/disk/by-id/scsi-36001405a\n";
		make("", machine, machine);
		assertSound("wwid 36001405a0000000000000000000000aa", "size 1TiB");
		make("machines=virtual", machine, machine);
		assertSound("disk disk/by-id/scsi-36001405a size 1TiB");
		make("storage=drbd", machine, machine);
		assertRefused("sdb is shared");
	}

	@Test
	void theSystemDecidesTheStack() {
		String other = USUAL.replace("\"12\"", "13");
		make("", USUAL, other);
		assertRefused("host1 runs debian 12, host2 runs debian 13");
		make("stack=debian13", USUAL, other);
		assertSound("stack debian13", "host1 runs debian 12; install");
		make("", USUAL.replace("debian", "sles"));
		assertRefused("host1 runs sles 12, on which a new cluster cannot be built");
	}

	@Test
	void namesAndNumbersOfNodes() {
		String clone = USUAL.replace("name n%", "name debian");
		make("", clone, clone);
		assertSound("node host2 id 2", "host2 has no host name of its own");
		make("template=drbd-quorum", USUAL, USUAL);
		assertSound("node n3 id 3", "only 2 could be described");
		make("template=qnetd", USUAL, USUAL, USUAL);
		assertRefused("no room for host3");
	}

	@Test
	void aNodeOfAClusterIsRefused() {
		assertTrue(assertThrows(IOException.class,
				() -> MachineReader.check(machines(USUAL, USUAL + "member /etc/corosync/corosync.conf"))).getMessage()
				.startsWith("host2 is in a cluster already"));
	}
}
