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
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.live.Place;
import org.clusterwright.core.write.SecretSource;
import org.clusterwright.tests.PlantedSecrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No key or password of a design or a node is in a plan, in drift or in the journal. */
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
				.forEach(file -> cluster.answer("node1", "file " + Design.target(file),
						file.content().text().replace(PlantedSecrets.MARK, PlantedSecrets.MARK + "old")));
		assertHidden(cluster);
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
