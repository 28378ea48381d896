package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.lines.Editability;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.lines.LineTree;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Adds a line to every kind of generated file, changes it, and removes it. A new kind needs a row in the table. */
class EveryFileTest {
	private static final String TABLE = "testdata/added-lines.txt";

	private record Kind(Editability editability, String path, String above, String line) {
	}

	private record Sample(TypedDesign design, NativeFile file) {
	}

	@TestFactory
	Stream<DynamicTest> eachKindDoesWhatItsHintSays() {
		List<Kind> kinds = Designs.read(TABLE).lines().filter(LineTree::isSetting).map(row -> row.split(" +\\| "))
				.map(row -> new Kind(Editability.valueOf(row[0]), row[1], row[2], row[3].translateEscapes()))
				.toList();
		Map<Kind, Sample> samples = new HashMap<>();
		Set<String> unknown = new TreeSet<>();
		for (TypedDesign design : designs()) {
			assertFalse(design.parsed.hasErrors(), () -> design.text + design.parsed.findings());
			for (NativeFile file : design.first().files()) {
				kinds.stream().filter(kind -> kind.editability == Editability.of(file)
						&& file.path().text().matches(kind.path)).findFirst()
						.ifPresentOrElse(kind -> samples.putIfAbsent(kind, new Sample(design, file)),
								() -> unknown.add(Editability.of(file) + " " + file.path()));
			}
		}
		return Stream.concat(Stream.of(DynamicTest.dynamicTest(TABLE, () -> assertEquals(Set.of(), unknown))),
				kinds.stream().map(kind -> DynamicTest.dynamicTest(kind.path, () -> walk(kind, samples.get(kind)))));
	}

	/** The smallest first, since they are the fastest to edit. */
	private static List<TypedDesign> designs() {
		List<TypedDesign> designs = new ArrayList<>();
		for (StackName stack : StackName.withSystem()) {
			for (Template template : Template.values()) {
				if (template.isAvailable(Stacks.named(stack).catalog())
						&& (template != Template.GFS2 || Stacks.named(stack).hasLockManager())) {
					NewDesign design = new NewDesign(Map.of("stack", stack.toString(), "template", template.id(),
							"ntp", "192.168.10.2", "timezone", "Europe/Berlin"));
					designs.add(new TypedDesign(NewDesignReview.of(design, Designs.LANGUAGE, () -> false).design()));
				}
			}
		}
		designs.sort(Comparator.comparing(design -> design.text.length()));
		designs.add(new TypedDesign(Designs.tutorial().replace("192.139.81.1\n",
				"192.139.81.1\n        route 192.168.7.0/24 via 10.255.0.254\n")));
		designs.add(new TypedDesign(Designs.read("examples/gfs2.cluster")
				.replace("protect yes", "protect yes\n    dlm { option log_debug 1 }")));
		Stream.of(Designs.root().resolve("examples").toFile().list()).sorted().filter(name -> name.endsWith(".cluster"))
				.forEach(name -> designs.add(new TypedDesign(Designs.read("examples/" + name))));
		return designs;
	}

	private static void walk(Kind kind, Sample sample) {
		assertNotNull(sample, "no design generates " + kind.path);
		NativeFile file = sample.file;
		String typed = withLine(kind, file.content().text(), 7);
		if (kind.editability == Editability.VALUES) {
			assertEquals(List.of(), assertInstanceOf(Refused.class, sample.design.proposeInPane(file, typed)).offers());
			return;
		}
		TypedDesign added = sample.design.typingInPane(file, typed);
		expectOnAllNodes(kind, sample, added, 7);
		TypedDesign changed = added.typingInPane(file, added.file(file.path().text()).content().text().lines()
				.map(line -> file.content().text().contains(line) ? line : line.replace('7', '8'))
				.collect(Collectors.joining("\n", "", "\n")));
		expectOnAllNodes(kind, sample, changed, 8);
		TypedDesign removed = changed.typingInPane(file, file.content().text());
		assertEquals(Set.of(), removed.filesUnlike(sample.design), kind.path);
		if (kind.editability == Editability.LINES) {
			assertEquals(sample.design.text, removed.text, kind.path);
		}
	}

	private static void expectOnAllNodes(Kind kind, Sample sample, TypedDesign after, int number) {
		// A setting must be in the same section, where the design decides the order.
		Function<String, Object> compared = text -> kind.editability == Editability.LINES ? text
				: FileMeaning.of(sample.file, text).orElseThrow();
		assertEquals(versions(sample.design, sample.file).map(text -> withLine(kind, text, number))
				.map(compared).toList(), versions(after, sample.file).map(compared).toList(), kind.path);
	}

	private static Stream<String> versions(TypedDesign design, NativeFile file) {
		return design.trees().stream().map(tree -> tree.file(file.path().text()).orElseThrow().content().text());
	}

	private static String withLine(Kind kind, String text, int number) {
		Matcher above = Pattern.compile(kind.above + ".*\n").matcher(text);
		assertTrue(above.find(), () -> kind.above + " is not in " + text);
		return text.substring(0, above.end()) + kind.line.formatted(number) + "\n" + text.substring(above.end());
	}
}
