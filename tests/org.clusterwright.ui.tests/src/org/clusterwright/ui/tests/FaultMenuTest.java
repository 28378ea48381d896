package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticeState;
import org.clusterwright.practice.PracticeState.Power;
import org.clusterwright.remote.ui.practice.FaultMenu;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.ui.DesignServices;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.action.MenuManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Break/Heal after an apply has removed the node spare, which goes on running outside the cluster. */
class FaultMenuTest {
	private static final String DESIGN = """
			cluster shop {
			    stack debian12
			    network lan 192.168.10.0/24 on nic eno1 cluster { addresses "192.168.10.1{id}" }
			    node one id 1 { nic eno1 }
			    node three id 3 { nic eno1 }
			}
			""";
	private static final Parts PARTS = Parts
			.of(Stacks.effective(DesignServices.language().parse(DESIGN).root().orElseThrow()));
	private static final PracticeState STATE = new PracticeState(
			new TreeMap<>(Map.of("one", Power.RUNNING, "spare", Power.RUNNING, "three", Power.RUNNING)), Set.of(),
			Map.of(), List.of());

	private static Practice practice;

	@BeforeAll
	static void createDesign() throws CoreException {
		practice = Practice.of(Workbench.design("faults", DESIGN));
	}

	@AfterAll
	static void deleteDesign() throws CoreException {
		// The job that looks for a running cluster needs the file.
		Idle.await();
		ResourcesPlugin.getWorkspace().getRoot().getProject("faults").delete(true, true, null);
	}

	private static List<String> entries(Optional<String> node) {
		return FaultMenu.items(practice, PARTS, STATE, node, node.stream().toList()).stream()
				.flatMap(FaultMenuTest::texts).toList();
	}

	private static Stream<String> texts(IContributionItem item) {
		return switch (item) {
			case MenuManager menu -> Stream.concat(Stream.of(menu.getMenuText()),
					Stream.of(menu.getItems()).flatMap(FaultMenuTest::texts));
			case ActionContributionItem entry -> Stream.of(entry.getAction().getText().replace("&", ""));
			default -> Stream.empty();
		};
	}

	@Test
	void onlyTheNodesOfTheDesignCanBeBroken() {
		List<String> entries = entries(Optional.empty());
		assertTrue(entries.containsAll(List.of("one", "Crash one", "three", "Crash three")), entries::toString);
		assertFalse(entries.toString().contains("spare"), entries::toString);
	}

	@Test
	void theRemovedNodeGetsTheMenuOfTheWholeCluster() {
		assertEquals(entries(Optional.empty()), entries(Optional.of("spare")));
		assertEquals(List.of("Crash three"),
				entries(Optional.of("three")).stream().filter(text -> text.startsWith("Crash")).toList());
	}
}
