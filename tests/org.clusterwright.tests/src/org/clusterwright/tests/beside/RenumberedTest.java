package org.clusterwright.tests.beside;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.output.compare.RenumberingWatch;
import org.clusterwright.core.output.compare.WrittenPlace;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.output.write.TreeExport;
import org.clusterwright.core.output.write.TreeRequest;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the text of an open design gives another number than the files written last, and the fix that takes the old one back. */
class RenumberedTest {
	private static final String BEFORE = Designs.tutorial().replace("an-node01 id 1", "an-node01").replace("an-node02 id 2", "an-node02");

	@TempDir
	Path top;
	private RenumberingWatch watch;

	@BeforeEach
	void write() throws IOException {
		TreeExport.write(plan(Designs.effective(BEFORE)), top.resolve("out"), TreeRequest.Edited.KEEP, SecretSource.NONE, new NullProgressMonitor());
		watch = new RenumberingWatch(() -> Optional.of(new WrittenPlace(top.resolve("out"), WrittenPlace.Shape.TREES)));
	}

	private static Plan plan(EffectiveCluster cluster) {
		return assertInstanceOf(Plan.class, new Planner().plan(cluster, List.of()));
	}

	private ParsedDesign told(String text) {
		ParsedDesign design = Designs.LANGUAGE.validate(text);
		EffectiveCluster effective = Designs.effective(text);
		return design.with(watch.findings(design, effective, plan(effective)));
	}

	private static List<Finding> renumbered(ParsedDesign design) {
		return design.findings().stream().filter(f -> f.code().id().equals("renumbered")).toList();
	}

	private static String written(ParsedDesign design, Finding finding) {
		return design.text().substring(finding.place().offset(), finding.place().offset() + finding.place().length());
	}

	/** Each fix by itself takes back all that it can. */
	private String fixed(ParsedDesign design, Finding finding) {
		QuickFix fix = QuickFixes.of(design, finding).getFirst();
		String text = Replacement.apply(design.text(), assertInstanceOf(EditResult.Edited.class, new QuickFixes(Designs.LANGUAGE).edit(design.text(), fix)).replacements());
		assertEquals(List.of(), renumbered(told(text)), () -> fix.title() + "\n" + text);
		return text;
	}

	@Test
	void nothingIsToldOfWhatWasWritten() {
		assertEquals(List.of(), renumbered(told(BEFORE)));
	}

	@Test
	void resourcesThatChangedPlacesGetTheirNumbersBackTogether() {
		ParsedDesign design = told(BEFORE.replaceFirst("(?m)^( +resource r0 .*\n)( +resource r1 .*\n)", "$2$1"));
		List<Finding> found = renumbered(design);
		assertEquals(List.of("r1", "r0"), found.stream().map(f -> written(design, f)).toList());
		assertTrue(found.get(1).message().startsWith("'r0' was /dev/drbd0, port 7789 when"), found.get(1).message());
		found.forEach(f -> fixed(design, f));
	}

	@Test
	void portsThatFollowAWrittenOneCanStayAsTheyWere() {
		ParsedDesign design = told(BEFORE.replace("GFS2 partition.\" on sda5", "GFS2 partition.\" on sda5 { port 7850 }"));
		List<Finding> found = renumbered(design);
		assertEquals(List.of("r0", "r1", "r2"), found.stream().map(f -> written(design, f)).toList());
		assertTrue(found.get(1).message().startsWith("'r1' was /dev/drbd1, port 7790 when"), found.get(1).message());
		fixed(design, found.get(1));
	}

	@Test
	void nodesThatChangedPlacesGetTheirIdsBack() {
		String first = BEFORE.substring(BEFORE.indexOf("    node an-node01"), BEFORE.indexOf("    node an-node02"));
		String second = BEFORE.substring(BEFORE.indexOf("    node an-node02"), BEFORE.indexOf("    disk sda"));
		ParsedDesign design = told(BEFORE.replace(first + second, second + first));
		assertEquals(List.of("an-node02", "an-node01"), renumbered(design).stream().map(f -> written(design, f)).toList());
		assertTrue(fixed(design, renumbered(design).getFirst()).contains("node an-node02 id 2"));
	}

	@Test
	void partitionsBehindASmallerOneCanStayWhereTheyWere() {
		ParsedDesign smaller = told(BEFORE.replace("logical 20GiB", "logical 10GiB"));
		assertEquals(List.of("6", "7"), renumbered(smaller).stream().map(f -> written(smaller, f)).toList());
		assertTrue(fixed(smaller, renumbered(smaller).getFirst()).contains("partition 6 logical 50% of rest at "));
		// What a larger one has taken cannot be had back.
		ParsedDesign larger = told(BEFORE.replace("logical 20GiB", "logical 30GiB"));
		assertEquals(2, renumbered(larger).size());
		assertEquals(List.of(), QuickFixes.of(larger, renumbered(larger).getFirst()));
	}
}
