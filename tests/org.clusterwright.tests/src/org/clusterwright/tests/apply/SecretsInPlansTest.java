package org.clusterwright.tests.apply;

import static org.clusterwright.tests.PlantedSecrets.assertNoneIn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.PlanJson;
import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.drift.Adoption;
import org.clusterwright.apply.review.Reviewer;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.DesignTrace;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.PlantedSecrets;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No key or password of a design or a node is in a plan, in drift or in the journal. */
@StartsPrograms
class SecretsInPlansTest {
	private static final Design PLANTED = SimulatedCluster.design(PlantedSecrets.design());

	@TempDir
	Path directory;

	private static void assertHidden(RecordedCluster cluster) throws IOException {
		Proposal proposal = cluster.planOrRefusal(PLANTED, SecretSource.NONE);
		String plan = PlanJson.of(proposal.plan()).toString();
		assertTrue(plan.contains("/etc/postfix/sasl_passwd"), plan);
		assertNoneIn("plan", plan);
		assertNoneIn("plan file", SavedPlan.of(proposal, Place.SITE, Optional.empty()).json());
		assertNoneIn("drift", cluster.changes.drift(PLANTED).toString());
	}

	@Test
	void newFilesAreNotShown() throws IOException {
		assertHidden(new RecordedCluster("built", directory));
	}

	@Test
	void olderVersionsOnTheNodesAreNotShown() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		PLANTED.files("node1").stream().filter(file -> file.content().text().contains(PlantedSecrets.MARK))
				.forEach(file -> cluster.answer("node1", "file " + file.pathOnNode(),
						file.content().text().replace(PlantedSecrets.MARK, PlantedSecrets.MARK + "old")));
		assertHidden(cluster);
	}

	/** Only the stored design has it, which is private, so that the check also runs when a plan file is applied. */
	@Test
	void noArgumentOfACheckCommandIsShown() {
		Design design = RecordedCluster.changed("start drbd files {",
				"check-command \"probe -k Zq7first Zq7second\" start drbd files {");
		DesignTrace trace = new DesignTrace(design);
		design.parsed().root().orElseThrow().eAllContents()
				.forEachRemaining(element -> assertNoneIn("a step", trace.of(element).toString()));
		String edited = design.parsed().text().replace("Zq7second\" start", "Zq7third\"  start");
		assertEquals(List.of("files: check-command changes"),
				Reviewer.changes(design, SimulatedCluster.design(edited)));
		String diff = new Adoption(edited, List.of(), List.of()).diff(Designs.LANGUAGE, design);
		assertTrue(diff.contains("check-command \"probe"), diff);
		assertNoneIn("adoption", diff);
	}

	@Test
	void aRollbackKeepsTheFilesPrivate() {
		assertNoneIn("journal", PLANTED.textWithoutPasswords());
		assertEquals(modes(PLANTED), modes(SimulatedCluster.design(PLANTED.textWithoutPasswords())));
	}

	private static List<String> modes(Design design) {
		return design.files("node1").stream().map(file -> "%s %o".formatted(file.path(), file.installedMode()))
				.toList();
	}

	@Test
	void aPlaceholderOnANodeNeedsItsValue() throws IOException {
		String path = "/etc/shop/shop.conf";
		Design design = RecordedCluster.changed("    silence {",
				"raw " + path + " at file '''requirepass @SECRET(shop)@''' silence {");
		RecordedCluster cluster = new RecordedCluster("built", directory);
		RecordedCluster.NODES.forEach(node -> cluster.answer(node, "file " + path, design.text(node, path)));
		assertEquals(List.of("shop"), cluster.planOrRefusal(design, SecretSource.NONE).plan().secrets());
	}
}
