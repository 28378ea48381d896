package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.ifupdown.InterfacesParser;
import org.clusterwright.formats.ini.IniParser;
import org.clusterwright.formats.keyfiles.Keyfiles;
import org.clusterwright.model.effective.Bonding;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The network, firewall and boot files of EL9 and Debian 12. */
class SystemFilesTest {
	private static final Pattern OURS = Pattern.compile("/etc/(?:NetworkManager|network|systemd|firewalld|nftables|nfs|host).*");
	private static final String DESIGN = Designs.read("testdata/system/input.cluster");

	@TempDir
	Path directory;

	private static String on(String stack, String design) {
		return design.replaceFirst("(?m)^ *stack \\w+$", "    stack " + stack);
	}

	/** By NODE/PATH. */
	private static TreeMap<String, String> files(String design) {
		TreeMap<String, String> files = new TreeMap<>();
		for (NodeTree tree : ((Plan) new Planner().plan(Designs.effective(design), List.of())).trees()) {
			tree.files().forEach(file -> {
				Golden.assertTraced(file.path().text(), file);
				files.put(tree.name() + file.path(), file.content().text());
			});
		}
		return files;
	}

	private static TreeMap<String, String> ours(String design) {
		TreeMap<String, String> files = files(design);
		files.keySet().removeIf(p -> !OURS.matcher(p).find());
		return files;
	}

	private void write(Map<String, String> files) throws IOException {
		for (Map.Entry<String, String> file : files.entrySet()) {
			Files.createDirectories(directory.resolve(file.getKey()).getParent());
			Files.writeString(directory.resolve(file.getKey()), file.getValue());
		}
	}

	/** ./test unpacks these packages instead of installing them. */
	private static String unpacked(String path) {
		return Tool.file(Designs.root().resolve(".build/oracles").resolve(path)).toString();
	}

	private String inOwnNetwork(String... command) {
		Assumptions.assumeTrue(Tool.run(directory, "unshare", "-n", "true").exit() == 0, "network namespaces are not allowed here");
		return Tool.run(directory, Stream.concat(Stream.of("unshare", "-n"), Stream.of(command)).toArray(String[]::new)).assertOk().output();
	}

	@ParameterizedTest
	@ValueSource(strings = { "el9", "debian12" })
	void theTutorialEqualsTheReference(String stack) throws IOException {
		Path reference = Tool.ownOracle("reference/" + stack);
		Map<String, String> generated = ours(on(stack, Designs.tutorial()));
		try (Stream<Path> all = Files.walk(reference)) {
			for (Path file : all.filter(f -> Files.isRegularFile(f) && OURS.matcher(reference.relativize(f).toString()).find()).toList()) {
				assertEquals(Files.readString(file), generated.remove(reference.relativize(file).toString()), file.toString());
			}
		}
		assertEquals(List.of(), generated.keySet().stream().filter(p -> !p.contains("/etc/host")).toList());
	}

	@ParameterizedTest
	@ValueSource(strings = { "el9", "debian12" })
	void everyKindOfDevice(String stack) {
		assertEquals(List.of(), Designs.LANGUAGE.validate(on(stack, DESIGN)).findings().stream().filter(Finding::isError).toList());
		TreeMap<String, String> files = files(on(stack, DESIGN));
		files.keySet().removeIf(p -> !p.startsWith("a/") || !OURS.matcher(p).find());
		EffectiveCluster cluster = Designs.effective(on(stack, DESIGN));
		files.put("units.txt", cluster.bootServices().of(cluster.nodes().getFirst()).stream().map(u -> u.name() + " " + u.on().value() + "\n").collect(Collectors.joining()));
		Golden.assertTree(Designs.root().resolve("testdata/system/" + stack), files);
	}

	@Test
	@StartsPrograms
	void networkManagerKeepsEveryLine() {
		Stream<String> profiles = ours(DESIGN).headMap("b").values().stream().filter(t -> t.startsWith("[connection]"));
		Stream<String> modes = Bonding.MODES.stream().map(mode -> Designs.cluster("stack el9\nbond b { mode " + mode + " }\nnode a { nic eno1 in b }"))
				.map(design -> new Keyfiles().generate(Designs.effective(design)).getLast().content().text());
		Stream.concat(profiles, modes).forEach(text -> {
			String kept = Tool.run(directory, Map.of(), text, unpacked("usr/bin/nmcli"), "--offline", "connection", "modify", "connection.autoconnect-retries", "-1").assertOk().output();
			// It omits defaults, and stp=true is the only one that we write.
			assertEquals(List.of(), text.lines().filter(l -> !l.equals("stp=true") && !kept.contains(l + "\n")).toList(), kept);
		});
	}

	@Test
	@StartsPrograms
	void firewalldAcceptsTheZones() throws IOException {
		write(ours(DESIGN));
		Files.copy(Path.of(unpacked("etc/firewalld/firewalld.conf")), directory.resolve("a/etc/firewalld/firewalld.conf"));
		assertEquals("", inOwnNetwork("env", "PYTHONPATH=" + unpacked("usr/lib/python3/dist-packages"), unpacked("usr/bin/firewall-offline-cmd"),
				"--system-config", "a/etc/firewalld", "--default-config", unpacked("usr/lib/firewalld"), "--check-config"));
	}

	@Test
	@StartsPrograms
	void theFirewallsAcceptRulesForClients() throws IOException {
		write(ours(Designs.read("examples/nfs.cluster").replace("clients 192.168.10.0/24", "clients 192.168.10.0/24, 10.20.0.7")));
		Files.copy(Path.of(unpacked("etc/firewalld/firewalld.conf")), directory.resolve("node1/etc/firewalld/firewalld.conf"));
		assertEquals("", inOwnNetwork("env", "PYTHONPATH=" + unpacked("usr/lib/python3/dist-packages"), unpacked("usr/bin/firewall-offline-cmd"),
				"--system-config", "node1/etc/firewalld", "--default-config", unpacked("usr/lib/firewalld"), "--check-config"));
		assertFalse(Files.readString(directory.resolve("node1/etc/firewalld/zones/cluster.xml")).contains("10.20.0.7"));
		write(ours(Designs.read("examples/qnetd.cluster")));
		inOwnNetwork(unpacked("usr/sbin/nft"), "-c", "-f", "node1/etc/nftables.conf");
	}

	@Test
	void aSecondLinkOverTheLanIsOnlyOpenToTheNodes() {
		String zone = ours(on("el9", Designs.read("examples/apache.cluster"))).get("node1/etc/firewalld/zones/ring1.xml");
		assertEquals(List.of("<source address=\"192.168.10.11\"/>", "<source address=\"192.168.10.12\"/>"), zone.lines().map(String::strip).filter(l -> l.contains("source")).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "apache|debian12|nftables|ip daddr 192.168.10.50|ip saddr 10.1.0.0/16 ip daddr 192.168.10.50|clients 10.1.0.0/16",
			"mariadb|el9|policies|</policy>|  <rule family=\"ipv4\"><source address=\"10.1.0.7\"/><destination address=\"192.168.10.50\"/><port port=\"3306\" protocol=\"tcp\"/><accept/></rule>~</policy>"
					+ "|clients 192.168.10.0/24, 10.1.0.7",
			"postgresql|debian12|nftables|saddr 192.168.10.0/24|saddr 10.1.0.0/16|clients 10.1.0.0/16" })
	void aSourceInAServicesRuleIsOneOfItsClients(String example, String stack, String name, String old, String instead, String expected) {
		String design = on(stack, Designs.read("examples/" + example + ".cluster"));
		Map.Entry<String, String> file = files(design).entrySet().stream().filter(f -> f.getKey().contains(name)).findFirst().orElseThrow();
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, design).propose("node1", new NativePath(file.getKey().substring("node1".length())),
				file.getValue().replace(old, instead.replace('~', '\n')));
		String after = (edit instanceof NativeEdit.Refused refused ? refused.offers().getFirst().proposal() : (NativeEdit.Proposal) edit).design();
		assertTrue(after.contains(expected + "\n"), after);
	}

	@Test
	@StartsPrograms
	void ifupdownAndNftAcceptTheirFiles() throws IOException {
		write(ours(on("debian12", DESIGN)));
		assertEquals("bond0 enp9s0 bond1 bond1.30 br30 bond1.40 br40 nic4 nic4.7 six_link1",
				inOwnNetwork(unpacked("sbin/ifquery"), "-i", "a/etc/network/interfaces.d/site", "--list").replaceFirst("^lo\n", "").strip().replace('\n', ' '));
		inOwnNetwork(unpacked("usr/sbin/nft"), "-c", "-f", "a/etc/nftables.conf");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = {
			"el9|mtu 9000|option ZONE public|no-equivalent", "el9|mtu 9000|option dns-search a|unsafe-option", "debian12|mtu 9000|option metric \"1;reboot\"|unsafe-option",
			"debian12|mtu 9000|option iface x|unsafe-option", "debian12|mtu 9000|option up reboot|run-by-root", "el9|mtu 9000|dns 2001:db8::53|network-setting-ignored",
			"el9|mtu 9000|raw /etc/sysconfig/network-scripts/ifcfg-bond0 \"A=b\"|raw-written-nowhere",
			"debian12|mtu 9000|raw /etc/network/interfaces at eth9 \"mtu 1\"|network-setting-ignored", "el9|speed 1000 duplex full|-K eth4 tso off|network-setting-ignored",
			"el9|mode 802.3ad|mode balance-xor|bond-option-conflict", "debian12|domain example.org|interfaces-file /etc/passwd|bad-interfaces-file" })
	void whatTheFilesCannotHoldIsReported(String stack, String old, String instead, String code) {
		assertFalse(Designs.codes(on(stack, DESIGN)).contains(code));
		assertTrue(Designs.codes(on(stack, DESIGN).replace(old, instead)).contains(code));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = {
			"el9|br30.nm|192.0.2.1/|192.0.2.9/|address lan 192.0.2.9", "el9|br30.nm|2.254|2.250|gateway 192.0.2.250, fe80::1", "el9|br30.nm|2.53;|2.53;192.0.2.54;|192.0.2.54",
			"el9|bond1.nm|miimon=100|miimon=50|miimon 50ms", "el9|bond0.nm|[bond]|[ethernet]~mtu=9000~~[bond]|replication { mtu 9000", "el9|eth2.nm|53:12|53:99|53:99 in bond1",
			"el9|bond0.nm|method=manual|may-fail=false~method=manual|option ipv4.may-fail false", "el9|bond0.nm|bcn_link2|bcn_link1|primary-link 1",
			"el9|policies|8443|9443|allow-tcp 9443", "el9|zones/cluster|</zone>|<service name=\"snmp\"/>~</zone>|raw /etc/firewalld/zones/cluster.xml",
			"debian12|interfaces|30::101/|30::9/|address lan 2001:db8:30::9", "debian12|interfaces|rate fast|rate slow|lacp-rate slow",
			"debian12|interfaces|mtu 9000|mtu 9000~\tup ip route add 10.9.0.0/16 via 10.21.0.9 dev enp9s0|route 10.9.0.0/16 via 10.21.0.9",
			"debian12|interfaces|mtu 9000|mtu 9000~\tup logger up|at enp9s0", "debian12|nic4.link|53:14|53:98|53:98",
			"debian12|nftables|8443 accept|8443 accept~\t\ttcp dport 25 accept|allow-tcp 8443, 25" })
	void anEditedFileChangesTheDesign(String stack, String name, String old, String instead, String statement) {
		String design = on(stack, DESIGN);
		Map.Entry<String, String> file = ours(design).entrySet().stream().filter(e -> e.getKey().contains(name)).findFirst().orElseThrow();
		String edited = file.getValue().replace(old, instead.replace('~', '\n'));
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, design).propose("a", new NativePath(file.getKey().substring(1)), edited);
		String after = assertInstanceOf(NativeEdit.Proposal.class, edit instanceof NativeEdit.Refused r && !r.offers().isEmpty() ? r.offers().getFirst().proposal() : edit,
				edit::toString).design();
		assertTrue(after.replaceAll("\\s+", " ").contains(statement), after);
		assertEquals(edited, ours(after).get(file.getKey()));
	}

	@Test
	void theReadersLoseNothing() {
		String text = "stray\r\n[a]\n k = v \n; c\n[\nauto a \\\n b\n# c \\\niface a inet static\n\tup x \\\r\n y\n\nmapping\n\\";
		for (int end = 0; end <= text.length(); end++) {
			String start = text.substring(0, end);
			assertEquals(start, new IniParser().print(new IniParser().read(start).tree()));
			assertEquals(start, new InterfacesParser().print(new InterfacesParser().read(start).tree()));
		}
	}
}
