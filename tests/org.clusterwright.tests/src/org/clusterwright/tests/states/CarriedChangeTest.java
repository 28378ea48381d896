package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

import org.clusterwright.apply.CarriedChange;
import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.states.ModelShells.Interruption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The history tells an exported change which way to go. The model's has two entries to begin with. */
@StartsPrograms
class CarriedChangeTest {
	@TempDir
	Path directory;
	private ModelCluster cluster;

	@BeforeEach
	void build() {
		cluster = Trial.build("two", new PacemakerTools(directory));
	}

	private ClusterChanges changes() {
		return new ClusterChanges(Designs.LANGUAGE, new ModelShells(cluster, Interruption.NONE, 0), Place.SITE,
				Optional.empty());
	}

	private CarriedChange change(String to) throws IOException {
		return new CarriedChange(changes(), cluster.layout.design(), cluster.layout.design(to));
	}

	private void give(String order, Interruption interruption) {
		new Operator(cluster, new Order(order), directory).give(new ModelShells(cluster, interruption,
				scripts -> interruption != Interruption.NONE && scripts.getLast().contains("install.sh --live")),
				() -> { });
	}

	private static void assertRefuses(String words, Executable work) {
		String message = assertThrows(Refusal.class, work).getMessage();
		assertTrue(message.contains(words), message);
	}

	@Test
	void aWayBackIsResumedAndThenStaysUndone() throws IOException {
		assertRefuses("nothing to go back from", () -> change("firewall").rollback());
		give("apply firewall", Interruption.NONE);
		assertEquals(OptionalInt.empty(), change("firewall").resumedRollback());
		assertEquals(2, change("firewall").rollback());

		give("rollback", Interruption.CANCEL);
		assertEquals(OptionalInt.of(2), change("firewall").resumedRollback());
		give("rollback", Interruption.NONE);
		assertRefuses("add --again", () -> change("firewall").resumedRollback());
		assertEquals(OptionalInt.empty(), change("nodes").resumedRollback());
	}

	@Test
	void noWayBackUndoesALaterChange() throws IOException {
		give("apply firewall", Interruption.NONE);
		give("apply nodes", Interruption.NONE);
		assertRefuses("not the last one", () -> change("firewall").rollback());
		assertTrue(change("firewall").findsOtherDesign());
		assertFalse(change("nodes").findsOtherDesign());
	}

	@Test
	void onlyAClusterWithoutAHistoryIsTakenToHaveTheEarlierDesign() throws IOException {
		Design earlier = cluster.layout.design("firewall");
		Design later = cluster.layout.design();
		ClusterChanges changes = changes();
		changes.carry(earlier, later);
		assertTrue(changes.survey(later, SecretSource.NONE, false).previous().orElseThrow()
				.isStoredAs(later.parsed().text()));
		cluster.nodes.forEach(node -> node.below(Machine.STATE + "/journal/").clear());
		assertTrue(changes.survey(later, SecretSource.NONE, false).previous().orElseThrow()
				.isStoredAs(earlier.parsed().text()));
	}
}
