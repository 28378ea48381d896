package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Importing the network and firewall files of EL9 and Debian 12. */
class SystemImportTest {
	private static final Pattern OURS = Pattern.compile("/etc/(?:NetworkManager|network|systemd|firewalld|nftables|nfs|hostname)");

	private static List<FoundFile> generated(String design) {
		return ((Plan) new Planner().plan(Designs.effective(design), List.of())).trees().stream().flatMap(tree -> tree.files().stream()
				.map(f -> new FoundFile(tree.name() + f.path(), f.path().text(), Optional.empty(), f.content().text(), false, tree.name() + "/", Optional.empty()))).toList();
	}

	/** Without the labels and the order of the networks, which not all files have. */
	private static Map<String, List<String>> values(List<FoundFile> files) {
		return files.stream().filter(f -> OURS.matcher(f.path()).lookingAt()).collect(Collectors.toMap(FoundFile::name,
				f -> f.text().lines().filter(l -> !l.startsWith("#") && !l.contains("<description>")).sorted().toList()));
	}

	@ParameterizedTest
	@CsvSource({ "el9,examples/an-clusterA.cluster", "debian12,examples/an-clusterA.cluster", "el9,testdata/system/input.cluster", "debian12,testdata/system/input.cluster" })
	void aGeneratedTreeComesBackAsPlainStatements(String stack, String path) {
		List<FoundFile> files = generated(Designs.read(path).replaceFirst("(?m)^ *stack \\w+$", "stack " + stack));
		String imported = new DesignImport(Designs.LANGUAGE).read(files, List.of()).text();
		assertFalse(Pattern.compile("leave-out|as-written|raw " + OURS).matcher(imported).find(), imported);
		Map<String, List<String>> again = values(generated(imported));
		assertEquals(values(files).keySet(), again.keySet(), imported);
		values(files).forEach((name, lines) -> assertEquals(lines, again.get(name), imported));
	}

	@ParameterizedTest
	@ValueSource(strings = { "el9", "debian12" })
	void aMachineSetUpByHandLosesNothing(String stack) throws IOException {
		ImportedDesign design = DesignImportTest.read(Designs.root().resolve("testdata/system/machines/" + stack));
		assertEquals(List.of(), design.notes().stream().filter(n -> n.kind() == ImportNote.Kind.LEFT_OUT).toList(), design.text());
		Stream.of("stack " + stack, "nic eno2 in bond0", " vlan ", "route 10.", "manage no").forEach(s -> assertTrue(design.text().contains(s), design.text()));
	}
}
