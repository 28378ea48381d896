package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.netplan.NetplanFile;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The netplan file of ubuntu2404: what it says, what netplan makes of it, and editing it in place. */
class NetplanTest {
	private static final String DESIGN = onUbuntu(Designs.read("testdata/system/input.cluster"));
	private static final String PATH = "/etc/netplan/90-site.yaml";

	@TempDir
	Path directory;

	private static String onUbuntu(String design) {
		return design.replaceFirst("(?m)^ *stack \\w+$", "").replaceFirst("(?m)^cluster .*\\{$", "$0 stack ubuntu2404");
	}

	private static List<NativeFile> files(String design) {
		return new NetplanFile().generate(Designs.effective(design));
	}

	private static String yaml(String design) {
		return files(design).getFirst().content().text();
	}

	@Test
	void everyKindOfDevice() {
		TreeMap<String, String> texts = new TreeMap<>();
		files(DESIGN).stream().filter(file -> file.node().orElseThrow().name().value().equals("a")).forEach(file -> {
			Golden.assertTraced(file.path().text(), file);
			texts.put("a" + file.path(), file.content().text());
		});
		Golden.assertTree(Designs.root().resolve("testdata/system/ubuntu2404"), texts);
		assertEquals(0600, files(DESIGN).getFirst().mode());
	}

	@Test
	@StartsPrograms
	void netplanAcceptsEveryExample() throws IOException {
		try (Stream<Path> examples = Files.list(Designs.root().resolve("examples"))) {
			for (Path example : examples.toList()) {
				String design = onUbuntu(Files.readString(example));
				List<NativeFile> files = new NetplanFile().compared(Designs.effective(design));
				assertEquals(design.contains("configured-by"), files.isEmpty(), example.toString());
				for (NativeFile file : files) {
					Path root = Files.createTempDirectory(directory, example.getFileName().toString());
					NetplanProgram.write(root, "90-a.yaml", file.content().text());
					assertEquals("", NetplanProgram.generate(root), example.toString());
				}
			}
		}
	}

	@Test
	@StartsPrograms
	void networkdKeepsFloatingAddressesAndFindsTheDropIns() throws IOException {
		NetplanProgram.write(directory, "90-a.yaml", yaml(DESIGN));
		assertEquals("", NetplanProgram.generate(directory));
		Path generated = directory.resolve("run/systemd/network");
		// Netplan 0.106 writes the older name of the setting.
		Pattern keeps = Pattern.compile("(?m)^(?:KeepConfiguration|CriticalConnection)=true$");
		assertTrue(keeps.matcher(Files.readString(generated.resolve("10-netplan-br30.network"))).find());
		assertFalse(keeps.matcher(Files.readString(generated.resolve("10-netplan-bond0.network"))).find());
		List<String> extended = files(DESIGN).stream().map(file -> file.path().text())
				.filter(path -> path.startsWith("/etc/systemd/")).map(path -> path.replaceAll(".*/(.*)\\.d/.*", "$1"))
				.distinct().filter(name -> Files.exists(generated.resolve(name))).toList();
		assertEquals(List.of("10-netplan-nic4.link", "10-netplan-br30.netdev"), extended);
	}

	@Test
	void anAddressInAConfigureBlockFloatsToo() {
		String design = DESIGN.replace("domain example.org",
				"configure cib { primitive extra { agent ocf:heartbeat:IPaddr2  params { ip 10.21.0.50 } } }");
		assertTrue(yaml(design).contains("- 10.21.0.1/24\n      critical: true\n"), yaml(design));
	}

	@Test
	void aNetworkThatCloudInitConfiguresKeepsItsFileAndItsFloatingAddresses() {
		String design = DESIGN.replace("gateway 192.0.2.254,", "configured-by cloud-init  gateway 192.0.2.254,");
		List<String> paths = files(design).stream().map(file -> file.path().text()).distinct().toList();
		assertEquals(List.of(PATH, "/etc/systemd/network/10-netplan-nic4.link.d/cluster-network.conf",
				"/etc/systemd/system/systemd-networkd.service.d/cluster-network.conf"), paths);
	}

	@Test
	void optionsAndRawTextMergeLikeLaterFiles() {
		String design = DESIGN.replace("mtu 9000", """
				mtu 9000  option dhcp6 yes  option nameservers.search a, b  option link-local none
				raw /etc/netplan at enp9s0 "{mtu: 1400, addresses: [10.98.0.1/24], macaddress: 'a\\"b: #'}"
				""");
		assertTrue(yaml(design).contains("""
				    enp9s0:
				      ignore-carrier: true
				      mtu: 1400
				      addresses:
				        - 10.21.0.1/24
				        - 10.98.0.1/24
				      dhcp6: true
				      nameservers:
				        search:
				          - a
				          - b
				      link-local: []
				      macaddress: "a\\"b: #"
				"""), yaml(design));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			mtu 9000           | option dns-search example.com                           | unsafe-option
			mtu 9000           | option parameters.mode balance-rr                       | unsafe-option
			mtu 9000           | option dhcp4 perhaps                                    | unsafe-option
			mtu 9000           | raw /etc/netplan at eth9 "mtu: 1"                       | network-setting-ignored
			mtu 9000           | raw /etc/netplan at enp9s0 "addresses: 10.0.0.1/8"      | raw-not-netplan
			mtu 9000           | raw /etc/netplan "wifis: {a: {b: \\"@SECRET(x)@\\"}}"   | secret-as-text
			mtu 9000           | raw /etc/network/interfaces "auto a"                    | raw-written-nowhere
			mtu 9000           | raw /etc/netplan "openvswitch: {other-config: {a: $b}}" | raw-run-by-root
			nic enp9s0~        | nic enp9s0 { ethtool "speed 100" }~                     | network-setting-ignored
			nic enp9s0~        | nic enp9s0 { netplan-id bond0 }~                        | device-name-twice
			updelay 200ms      | use-carrier no                                          | no-equivalent
			encap3+4           | vlan+srcmac                                             | no-equivalent
			domain example.org | netplan-file /etc/netplan/a.yml                         | bad-value
			""")
	void whatNetplanCannotHoldIsReported(String old, String instead, String code) {
		assertTrue(Designs.codes(DESIGN.replace(old.replace('~', '\n'), instead.replace('~', '\n'))).contains(code));
	}

	@Test
	void theDesignItselfHasNoneOfThoseProblems() {
		assertEquals(List.of(), Designs.codes(DESIGN).stream().filter(code -> code
				.matches("unsafe-option|.*-ignored|raw-.*|secret-as-text|device-name-twice|no-equivalent|bad-value"))
				.toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			192.0.2.1/      | 192.0.2.9/                                       | address lan 192.0.2.9
			2.254           | 2.250                                            | gateway 192.0.2.250, fe80::1
			192.0.2.253     | 192.0.2.252                                      | 198.51.100.0/24 via 192.0.2.252
			- 192.0.2.53~   | ''                                               | dns 2001:db8:30::53
			53:12           | 53:99                                            | 53:99 in bond1
			interval: 100   | interval: 50                                     | miimon 50ms
			y: bcn_link2    | y: bcn_link1                                     | primary-link 1
			delay: 4        | delay: 6                                         | delay 6s
			mtu: 9000       | mtu: 9000~      dhcp6: on                        | option dhcp6 true
			mtu: 9000       | mtu: 9000~      routes: [{to: 10.9.0.0/16, via: 10.21.0.9}] | route 10.9.0.0/16 via
			mtu: 9000       | mtu: 9000~      routing-policy: [{mark: 1, table: 2}]       | at enp9s0
			version: 2      | version: 2~  vrfs: {blue: {table: 3}}            | blue: table: 3
			table: 7        | table: 8                                         | # why routing-policy: - {table: 8
			""")
	void anEditedFileChangesTheDesign(String old, String instead, String statement) {
		String design = DESIGN.replace("10.22.0.0/24 vlan 7 on nic eth4", "10.22.0.0/24 vlan 7 on nic eth4 { raw "
				+ "/etc/netplan at nic4.7 '''\n# why\nrouting-policy:\n  - {table: 7, mark: 5}\n''' }");
		String edited = yaml(design).replaceFirst((instead.isEmpty() ? " +" : "") + old.replace('~', '\n'),
				instead.replace('~', '\n'));
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, design).propose("a", new NativePath(PATH), edited);
		String after = assertInstanceOf(NativeEdit.Proposal.class, edit instanceof NativeEdit.Refused refused
				&& !refused.offers().isEmpty() ? refused.offers().getFirst().proposal() : edit, edit::toString)
				.design();
		assertTrue(after.replaceAll("\\s+", " ").contains(statement), after);
		assertTrue(NetplanText.isSame(edited, yaml(after)), yaml(after));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "mtu: 9000|mut: 9000|no key", "'      mtu: 9000'|'\tmtu: 9000'|tab",
			"mtu: 9000|mtu: large|a number", "mtu: 9000|dhcp4: 9000|true or false" })
	void aWrongEditIsRefusedAtItsLine(String old, String instead, String reason) {
		String text = yaml(DESIGN);
		NativeEdit.Refused refused = assertInstanceOf(NativeEdit.Refused.class,
				new EditableDesign(Designs.LANGUAGE, DESIGN).propose("a", new NativePath(PATH),
						text.replace(old, instead)));
		assertTrue(refused.reason().contains(reason), refused.reason());
		assertEquals(text.lines().toList().indexOf("      mtu: 9000") + 1, refused.place().line());
	}

	@Test
	void applyRebootsForAnotherMeaningAndNotForAnotherStyle() {
		String before = "network:\n  vlans:\n    a:\n      id: 1\n      nameservers:\n        search: [b, c]\n";
		assertEquals(FileKind.NETWORK, FileKind.of(PATH));
		assertTrue(isCosmetic(before, "network: {version: 2, vlans: {a: {nameservers: {search: [b, c]}, id: '1'}}}"));
		assertFalse(isCosmetic(before, before.replace("b, c", "c, b")));
		assertFalse(isCosmetic(before, before.replace("        search", "      search")));
	}

	private static boolean isCosmetic(String before, String after) {
		return new FileChange("a", PATH, Optional.of(before), Optional.of(after), "", Set.of(), false, false)
				.isCosmetic();
	}
}
