package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.trace.AffectedFile;
import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The file that the pane shows for an element of a design. */
class AffectedFileTest {
	private static final FileRef START = new FileRef("", "");

	static Stream<String> examples() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("examples"))) {
			return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".cluster"))
					.map(name -> name.replace(".cluster", "")).sorted().toList().stream();
		}
	}

	/** Each element starts from the file of the one before, as in the pane. */
	@ParameterizedTest
	@MethodSource("examples")
	void itHasALineFromTheElementUnlessNoFileDoes(String example) {
		ParsedDesign design = TypedDesign.example(example).parsed;
		Plan plan = plan(design);
		TraceIndex trace = TraceIndex.of(design, plan);
		FileRef shown = START;
		for (Statement element : EcoreUtil2.getAllContentsOfType(design.root().orElseThrow(), Statement.class)) {
			Regions.Region region = Regions.of(element).orElseThrow();
			GeneratedLines made = trace.made(region.offset(), region.length());
			String what = design.text().substring(region.offset(), region.offset() + region.length());
			Optional<FileRef> best = AffectedFile.best(plan, made, shown);
			assertEquals(made.isEmpty(), best.isEmpty(), what);
			if (best.isPresent()) {
				shown = best.get();
				NativeFile file = plan.tree(shown.node()).orElseThrow().file(shown.path()).orElseThrow();
				assertFalse(made.lines(file).isEmpty(), what);
				assertEquals(best, AffectedFile.best(plan, made, shown), "a second look moves on from " + what);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({"an-clusterA, resource r1, /r1.res", "an-clusterA, partition 5, .sh", "postgresql, partition 1, .sh",
		"postgresql, service db, /cib.xml", "postgresql, start pgsql, /cib.xml", "postgresql, start ip, /cib.xml",
		"postgresql, id 1, /corosync.conf", "an-clusterA, id 1, /cluster.conf", "an-clusterA, psu , /cluster.conf",
		"postgresql, cluster ha-postgresql, /corosync.conf", "postgresql, pdu pdu1, /cib.xml"})
	void itIsTheElementsOwn(String example, String words, String end) {
		ParsedDesign design = TypedDesign.example(example).parsed;
		Plan plan = plan(design);
		GeneratedLines made = TraceIndex.of(design, plan).made(design.text().indexOf(words), 0);
		String path = AffectedFile.best(plan, made, START).orElseThrow().path();
		assertTrue(path.endsWith(end), path);
	}

	@Test
	void aPartOfANodeIsShownOnThatNode() {
		ParsedDesign design = TypedDesign.example("postgresql").parsed;
		Plan plan = plan(design);
		GeneratedLines made = TraceIndex.of(design, plan).made(design.text().indexOf("id 2"), 0);
		FileRef first = new FileRef(plan.trees().getFirst().name(), "");
		assertEquals(plan.trees().get(1).name(), AffectedFile.best(plan, made, first).orElseThrow().node());
	}

	private static Plan plan(ParsedDesign design) {
		return (Plan) new Planner().plan(Stacks.effective(design.root().orElseThrow()), design.findings());
	}
}
