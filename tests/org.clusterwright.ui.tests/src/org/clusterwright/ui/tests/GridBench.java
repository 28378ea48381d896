package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.state.Design;
import org.clusterwright.remote.ui.resources.ResourceTree;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.ui.DesignServices;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Tree;
import org.junit.jupiter.api.Test;

/** The stalls of the grid of Status, with 16 nodes and 200 resources. Run by releng/bench/latency. */
class GridBench {
	private static final int NODES = 16;
	private static final int RESOURCES = 200;

	@Test
	void aLargeCluster() throws Exception {
		PlannedCluster design = PlannedCluster.of(Design.of(DesignServices.language()
				.validate(Workbench.tutorialText())).orElseThrow().cluster());
		Shell shell = new Shell(Workbench.window().getShell(), SWT.SHELL_TRIM);
		shell.setLayout(new GridLayout());
		ResourceTree grid = new ResourceTree(shell, () -> { });
		shell.setSize(900, 600);
		shell.open();
		Stalls.warmUp(2000);
		time("is first shown", grid, PlacedRow.of(list(NODES), design), true);
		List<PlacedRow> moved = PlacedRow.of(list(0), design);
		time("a node is emptied", grid, moved, true);
		time("the connection is lost", grid, moved, false);
		time("it is back", grid, moved, true);
		Workbench.picture("large-grid");
		assertEquals(NODES + 2, Workbench.all(Tree.class, shell).getFirst().getColumnCount());
		shell.dispose();
	}

	private static void time(String what, ResourceTree grid, List<PlacedRow> rows, boolean isCurrent) {
		try (Stalls stalls = new Stalls()) {
			Display.getCurrent().asyncExec(() -> grid.show(rows, isCurrent));
			stalls.rest(2000);
			Stalls.say("grid of 16 by 200, longest stall (goal 50): " + what, stalls.longestWorkMillis(), "ms");
		}
	}

	private static ResourceList list(int emptied) {
		List<ResourceList.Node> nodes = IntStream.range(0, NODES)
				.mapToObj(i -> new ResourceList.Node("node" + i, "node" + i, "online", false, false, false)).toList();
		List<ResourceList.Resource> resources = IntStream.range(0, RESOURCES)
				.mapToObj(i -> new ResourceList.Resource("app" + i, "app" + i, "ocf:heartbeat:Dummy",
						ResourceList.State.RUNNING, List.of("node" + (i % NODES == emptied ? 1 : i % NODES)),
						List.of(), List.of(), List.of(), List.of(), Map.of())).toList();
		return new ResourceList(true, true, false, true, nodes, resources, List.of());
	}
}
