package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.netplan.NetplanFile;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Netplan files become a design that generates the same configuration. */
class NetplanImportTest {
	private static final DesignImport IMPORT = new DesignImport(Designs.LANGUAGE);
	private static final String ANCHORS = Designs.read("testdata/netplan/anchors/01-netcfg.yaml");

	@TempDir
	Path directory;

	private static ImportedDesign read(String text) {
		return IMPORT.read(List.of(new FoundFile("a.yaml", "/a.yaml", Optional.empty(), text, true)), List.of());
	}

	private static ImportedDesign read(Path source) throws IOException {
		return IMPORT.read(ImportSources.read(source.toString()), List.of());
	}

	/** The file of each node, with its passwords. */
	private static List<String> generated(ImportedDesign design) {
		assertEquals(List.of(), design.findings().stream().filter(Finding::isError)
				.filter(finding -> finding.code() != Code.RESOURCES_NOT_IMPORTED).toList(), design.text());
		List<String> texts = new ArrayList<>();
		for (NativeFile file : new NetplanFile().compared(Designs.effective(design.text()))) {
			String text = file.content().text();
			for (Map.Entry<String, String> secret : design.secrets().entrySet()) {
				text = text.replace(Secrets.placeholder(secret.getKey()), file.syntax().escape(secret.getValue()));
			}
			texts.add(text);
		}
		return texts;
	}

	private static void assertHas(ImportedDesign design, String... statements) {
		String text = design.text().replaceAll("\\s+", " ");
		Stream.of(statements).forEach(statement -> assertTrue(text.contains(statement), statement + design.text()));
	}

	@Test
	@StartsPrograms
	void netplanGetsTheSameFromTheDesign() throws IOException {
		List<Path> roots = new ArrayList<>();
		for (String name : List.of("anchors", "cloud-init", "flow", "merged", "routes", "unmodeled")) {
			Path source = directory.resolve(name);
			try (Stream<Path> files = Files.list(Designs.root().resolve("testdata/netplan").resolve(name))) {
				for (Path file : files.toList()) {
					NetplanProgram.write(source, file.getFileName().toString(), Files.readString(file));
				}
			}
			ImportedDesign design = read(source);
			assertEquals(List.of(), design.notes().stream().filter(n -> n.kind() == ImportNote.Kind.LEFT_OUT).toList());
			NetplanProgram.write(directory.resolve(name + "-back"), "a.yaml", generated(design).getFirst());
			roots.addAll(List.of(source, directory.resolve(name + "-back")));
		}
		NetplanProgram.get(roots);
		for (int i = 0; i < roots.size(); i += 2) {
			String expected = Files.readString(roots.get(i).resolve("get.yaml"));
			String found = Files.readString(roots.get(i + 1).resolve("get.yaml"));
			assertTrue(NetplanText.isSame(expected, found), expected + found);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theServicesOfTheCibDecideAboutCritical(boolean isCritical) throws IOException {
		String source = Designs.read("examples/nfs.cluster").replaceFirst("stack \\w+", "stack ubuntu2404");
		List<String> expected = new ArrayList<>();
		for (NodeTree tree : ((Plan) new Planner().plan(Designs.effective(source), List.of())).trees()) {
			for (NativeFile file : tree.files()) {
				Path path = directory.resolve(tree.node().name().value() + file.path().text());
				String text = file.content().text().replaceAll(isCritical ? "^$" : " +critical: true\n", "");
				Files.createDirectories(path.getParent());
				Files.writeString(path, text);
				if (file.path().text().startsWith("/etc/netplan/")) {
					expected.add(text);
				}
			}
		}
		ImportedDesign design = read(directory);
		assertEquals(expected, generated(design));
		assertFalse(design.text().contains("option critical"), design.text());
		assertEquals(!isCritical, Designs.codes(design.text()).contains("floating-address-not-kept"));
		// The step scripts have unpaired braces.
		assertEquals(List.of(), design.notes().stream().filter(n -> n.kind() == ImportNote.Kind.TRUNCATED).toList());
	}

	@Test
	void devicesBecomeStatements() {
		assertHas(read(ANCHORS), "stack ubuntu2404", "10.20.0.0/24 vlan 20 on trunk", "vlan-device vlan20",
				"dns 10.20.0.2, 10.20.0.3", "vlan 30 on trunk bridge br-guests", "stp yes",
				"// To both switches. bond trunk", "updelay 1s", "nic eno2 in trunk link 2");
		assertHas(read(Designs.read("testdata/netplan/cloud-init/50-cloud-init.yaml")),
				"192.0.2.0/24, 2001:db8::/64 on nic eth0", "gateway 192.0.2.1, 2001:db8::1",
				"nic second mac 52:54:00:AB:CD:EF", "netplan-id id1", "option dhcp4 true");
		assertHas(read(Designs.read("testdata/netplan/routes/01-routes.yaml")),
				"route 10.6.0.0/16 via 10.5.0.6 gateway 10.5.0.1");
	}

	@Test
	void passwordsBecomeSecrets() {
		ImportedDesign design = read(Designs.read("testdata/netplan/unmodeled/20-other.yaml"));
		assertEquals(4, design.secrets().size());
		design.secrets().values().forEach(secret -> assertFalse(
				(design.text() + design.notes()).contains(secret.replaceAll(" .*", " ")), secret));
	}

	@Test
	void windowsLineEndsAndTabsBetweenWordsChangeNothing() throws IOException {
		Path file = Files.writeString(directory.resolve("a.yaml"),
				"\ufeff" + ANCHORS.replace(": ", ":\t").replace("\n", "\t\r\n"));
		assertEquals(generated(read(ANCHORS)), generated(read(file)));
	}

	@Test
	void theNodesOfAClusterShareTheirNetworks() throws IOException {
		for (String node : List.of("1", "2")) {
			NetplanProgram.write(directory.resolve("n" + node), "01-netcfg.yaml",
					ANCHORS.replace("1/24", node + "/24"));
		}
		ImportedDesign design = read(directory);
		assertHas(design, "node n1", "node n2", "option nameservers.search example.com");
		assertTrue(NetplanText.isSame(ANCHORS, generated(design).getFirst()), design.text());
		assertTrue(NetplanText.isSame(ANCHORS.replace("1/24", "2/24"), generated(design).getLast()), design.text());
	}

	@Test
	void nodesInDifferentSubnetsKeepTheirOwnGateways() throws IOException {
		String text = "network:\n  ethernets:\n"
				+ "    ens5: {addresses: [10.0.#.5/2#], routes: [{to: default, via: 10.0.#.1}]}\n";
		for (String node : List.of("4", "5")) {
			NetplanProgram.write(directory.resolve("n" + node), "a.yaml", text.replace("#", node));
		}
		ImportedDesign design = read(directory);
		assertHas(design, "routed-subnets 10.0.5.0/25", "gateway 10.0.4.1, 10.0.5.1");
		assertTrue(NetplanText.isSame(text.replace("#", "5"), generated(design).getLast()), design.text());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "'    eno2'|'\teno2'|a.yaml:8:1: this line is indented with a tab",
			"*port|*prot|a.yaml:8:11: no anchor", "eno2]|eno2|a.yaml:13:", "mtu: 9000|mtu: {{ mtu }}|a.yaml:7:" })
	void wrongYamlIsRefusedWithItsPlace(String old, String instead, String message) {
		String found = assertThrows(ImportRefused.class, () -> read(ANCHORS.replace(old, instead))).getMessage();
		assertTrue(found.startsWith(message), found);
	}

	@Test
	void aValueThatNetplanRejectsIsReportedWithItsLine() {
		String text = ANCHORS.replace("dhcp4: no", "dhcp4: never").replace("networkd", "Networkd")
				.replace("0.61/24", "0.61");
		assertEquals(List.of("3: renderer needs networkd or NetworkManager", "6: dhcp4 needs true or false",
				"23: addresses needs addresses of the form ADDRESS/PREFIX"),
				read(text).notes().stream().filter(note -> note.kind() == ImportNote.Kind.LEFT_OUT)
				.map(note -> note.place().line() + ": " + note.text()).toList());
	}

	@Test
	void aliasesAndNestingCannotExhaustTheMachine() {
		String aliases = IntStream.range(1, 40).mapToObj(i -> "  k%d: &a%d [*a%d, *a%3$d]\n".formatted(i, i, i - 1))
				.collect(Collectors.joining("", "network:\n  version: &a0 2\n", ""));
		assertTrue(assertThrows(ImportRefused.class, () -> read(aliases)).getMessage().contains("aliases expanded"));
		assertTrue(assertThrows(ImportRefused.class, () -> read("network:\n  version: " + "[".repeat(50_000)))
				.getMessage().contains("nested"));
	}
}
