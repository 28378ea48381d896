package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.ConstraintBoxes;
import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.TextPlaces;
import org.clusterwright.core.editing.constraints.ConstraintDraft;
import org.clusterwright.core.editing.constraints.ConstraintForm;
import org.clusterwright.core.editing.constraints.ConstraintForm.Input;
import org.clusterwright.core.editing.constraints.ConstraintKind;
import org.clusterwright.core.editing.constraints.ConstraintRow;
import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the constraint dialog offers takes effect in the CIB, and changes nothing else. */
class ConstraintEditsTest {
	private static final int EDITS = Sweep.size(5, 12);
	private static final String DESIGN = """
			cluster shop {
			    stack debian12
			    cib-style crm
			    node n1 id 1
			    node n2 id 2
			    primitive a Dummy
			    group g {
			        primitive b Dummy
			        primitive c Dummy { params fakr=1 }
			    }
			    %s // why
			}
			""";

	static Stream<Path> cibs() throws IOException {
		try (Stream<Path> files = Files.walk(Designs.root().resolve("testdata"), 3)) {
			return files.filter(file -> file.toString().matches(".*/(ordinary|cib-text)/[^/]*/cib.xml")).sorted()
					.toList().stream();
		}
	}

	private static EffectiveCluster effective(String text) {
		return Stacks.effective(Designs.LANGUAGE.parse(text).root().orElseThrow());
	}

	private static String edited(String text, Consumer<Cluster> change) {
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(text, change);
		return Replacement.apply(text,
				assertInstanceOf(EditResult.Edited.class, result, result::toString).replacements());
	}

	private static List<Input> inputs(EffectiveCluster cluster, ConstraintDraft draft) {
		return new ConstraintForm(cluster).lines(draft).stream().flatMap(line -> line.inputs().stream()).toList();
	}

	private static List<String> values(EffectiveCluster cluster, ConstraintDraft draft) {
		return inputs(cluster, draft).stream().map(input -> input.name() + "=" + input.value()).toList();
	}

	/** Each attribute of the CIB, in order, except for one constraint. */
	private static List<String> cib(EffectiveCluster cluster, String without) {
		ConfigElement root = CibTree.of(cluster);
		new CibView(root).section("constraints").removeIf(constraint -> constraint.id().equals(without));
		return root.all().flatMap(element -> element.attributes().keySet().stream().sorted()
				.map(name -> name + "=" + element.value(name).orElseThrow() + " in " + element.id())).toList();
	}

	private static <T> T any(Random random, List<T> all) {
		return all.get(random.nextInt(all.size()));
	}

	private static void choose(Random random, Input input) {
		input.part().set(input.name(),
				input.choices().isEmpty() ? "x" + random.nextInt(1000) : any(random, input.choices()));
	}

	@ParameterizedTest
	@MethodSource("cibs")
	void anEditTakesEffectAndChangesNothingElse(Path file) throws IOException {
		String text = new DesignImport(Designs.LANGUAGE).read(ImportSources.read(file.toString()), List.of()).text();
		boolean configured = text.contains("configure cib");
		Random random = new Random(file.getParent().getFileName().toString().hashCode());
		for (ConstraintKind kind : ConstraintKind.values()) {
			text = add(text, kind, random);
		}
		for (int i = 0; i < EDITS; i++) {
			text = change(text, random);
		}
		EffectiveCluster cluster = effective(text);
		ConstraintRow row = any(random, ConstraintRow.all(cluster));
		assertEquals(text, edited(text, row.draft()::apply));
		assertEquals(cib(cluster, row.id()), cib(effective(edited(text, row.draft()::delete)), ""));
		assertEquals(configured, text.contains("configure cib"), text);
	}

	private static String add(String text, ConstraintKind kind, Random random) {
		EffectiveCluster before = effective(text);
		ConstraintDraft draft = ConstraintDraft.create(before.design(), kind, "");
		if (kind == ConstraintKind.LOCATION && (random.nextBoolean() || before.nodes().isEmpty())) {
			draft.addRule();
		}
		IntStream.range(1, random.nextInt(4)).forEach(_ -> draft.addSet());
		for (int i = 0; i < 20 && new ConstraintForm(before).problem(draft).isPresent(); i++) {
			inputs(before, draft).stream().filter(input -> !input.name().matches("id|score-attribute"))
					.forEach(input -> choose(random, input));
		}
		assertEquals(Optional.empty(), new ConstraintForm(before).problem(draft));
		String result = edited(text, draft::apply);
		EffectiveCluster after = effective(result);
		List<String> old = ConstraintRow.all(before).stream().map(ConstraintRow::id).toList();
		ConstraintRow added = ConstraintRow.all(after).stream().filter(r -> !old.contains(r.id())).findFirst().get();
		assertEquals(draft.sentence(), added.draft().sentence());
		assertEquals(cib(before, ""), cib(after, added.id()));
		return result;
	}

	private static String change(String text, Random random) {
		EffectiveCluster before = effective(text);
		int index = random.nextInt(ConstraintRow.all(before).size());
		ConstraintRow row = ConstraintRow.all(before).get(index);
		ConstraintDraft draft = row.draft();
		assertEquals(Optional.empty(), row.generator().or(() -> new ConstraintForm(before).problem(draft)));
		Input input = any(random, inputs(before, draft));
		choose(random, input);
		if (new ConstraintForm(before).problem(draft).isPresent()) {
			return change(text, random);
		}
		String result = edited(text, draft::apply);
		EffectiveCluster after = effective(result);
		ConstraintRow changed = ConstraintRow.all(after).get(index);
		assertEquals(values(before, draft), values(after, changed.draft()));
		assertEquals(cib(before, row.id()), cib(after, changed.id()));
		if (!input.name().matches("id|members|condition")) {
			List<String> lost = new ArrayList<>(cib(before, ""));
			lost.removeAll(cib(after, ""));
			assertTrue(lost.size() <= 1 && lost.stream().allMatch(old -> old.startsWith(input.name())), lost::toString);
		}
		return result;
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			order o: a then g | first-action | stop | order o: a:stop then g | stop a, then start g
			order o: (a b) then c | members | b a | order o: (b a) then c | (b, a), then c
			colocation o: a with g | score | -inf | colocation o: a with g score=-INFINITY | a must not run with g
			location o: a prefers n1 | score | -5 | location o: a avoids n1 score=5 | a avoids n1 (-5)
			location o: a avoids n1 | rsc | b | location o: b avoids n1 | b never runs on n1
			ticket o: a needs t | ticket | u | ticket o: a needs u | a needs the ticket u
			""")
	void theLineChangesInPlace(String line, String name, String value, String expected, String sentence) {
		ConstraintDraft draft = draft(line, name, value);
		assertEquals(sentence, draft.sentence());
		assertEquals(DESIGN.formatted(expected), edited(DESIGN.formatted(line), draft::apply));
	}

	@Test
	void aResourceHasItsOwnConstraintsAndThoseOfItsGroup() {
		EffectiveCluster cluster = effective(Designs.cluster("""
				stack debian12
				node n1 id 1
				group g { primitive a Dummy  primitive b Dummy }
				primitive c Dummy
				primitive d Dummy
				order set: (c d) then g
				colocation sibling: d with b
				location pattern: "/^c/" avoids n1
				"""));
		Map.of("a", "[set]", "g", "[set, sibling]", "c", "[set, pattern]").forEach((name, ids) -> assertEquals(ids,
				ConstraintRow.about(cluster, CibResourceEdits.find(cluster.design(), name).stream().toList()).stream()
						.map(ConstraintRow::id).toList().toString()));
	}

	private static ConstraintDraft draft(String line, String name, String value) {
		EffectiveCluster cluster = effective(DESIGN.formatted(line));
		ConstraintDraft draft = ConstraintRow.all(cluster).getFirst().draft();
		inputs(cluster, draft).stream().filter(input -> input.name().equals(name)).findFirst().orElseThrow().part()
				.set(name, value);
		return draft;
	}

	@ParameterizedTest
	@CsvSource({ "rsc, z, no resource", "id, g, taken", "score, much, whole number", "condition, x is 1, expected eq" })
	void aWrongValueIsNamed(String name, String value, String message) {
		String line = "location a rule \"defined x\" score=1";
		String problem = new ConstraintForm(effective(DESIGN.formatted(line))).problem(draft(line, name, value)).get();
		assertTrue(problem.contains(message), problem);
	}

	@Test
	void aConfigureBlockChangesOnlyForItsOwnConstraints() {
		String block = "configure cib { order o { first a  then g } }";
		String text = DESIGN.formatted(block);
		assertEquals(text.replace("then g", "then b"), edited(text, draft(block, "then", "b")::apply));
		assertFalse(edited(text, draft(block, "then", "g")::delete).contains("order"));
		assertTrue(add(text, ConstraintKind.ORDER, new Random(1)).contains(block));
	}

	@Test
	void aConstraintBesideGeneratedOnesIsOneLine() {
		String text = Designs.read("examples/nfs.cluster");
		List<ConstraintRow> rows = ConstraintRow.all(effective(text));
		assertTrue(rows.stream().map(row -> row.generator().orElseThrow()).toList().contains("service files"));
		assertFalse(add(text, ConstraintKind.ORDER, new Random(1)).contains("configure"));
	}

	@Test
	void theDiagramKnowsItsStatements() {
		ParsedDesign design = Designs.LANGUAGE.validate(DESIGN.formatted(
				"location l: a resource-discovery=exclusive rule \"tier eq front\" score=0\nticket t: g needs east"));
		EffectiveCluster cluster = Stacks.effective(design.root().orElseThrow());
		Scene scene = ConstraintScene.of(cluster, DiagramOptions.ALL);
		assertEquals(Map.of("only if tier = front", "l", "needs ticket east", "t"), scene.boxes().stream()
				.filter(Box::isTag).collect(Collectors.toMap(Box::text,
						box -> ConstraintBoxes.constraints(box, cluster).getFirst().id())));
		List<Box> boxes = new TextPlaces(scene, design.text()).at(design.text().indexOf("fakr"), scene.stops());
		assertEquals(List.of("c"), boxes.stream().map(box -> ConstraintBoxes.resource(box, cluster).get()).toList());
	}
}
