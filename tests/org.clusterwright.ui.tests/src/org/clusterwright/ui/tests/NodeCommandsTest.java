package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.rcp.OperatePerspective;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.cluster.ClusterView;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.remote.ui.terminal.TerminalsView;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.diagram.DiagramView;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.source.SourcePage;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.PlatformUI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for a node: which node they take, and that a crash goes through its job. */
class NodeCommandsTest {
	private static final String OPEN_TERMINAL = "org.clusterwright.remote.ui.openTerminal";
	private static final String FIRST = "an-node01";
	private static final String SECOND = "an-node02";

	@TempDir
	Path directory;

	@Test
	void aCommandTakesTheVisibleSelectionAndACrashIsGuarded() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			ReplayedNodes nodes = new ReplayedNodes(server, directory);
			nodes.add(FIRST, FIRST);
			nodes.add(SECOND, SECOND);
			DesignEditor editor = Workbench.open(Workbench.tutorial("selection"));
			StyledText text = editor.source().viewer().getTextWidget();
			editor.setActivePage(SourcePage.ID);
			text.setFocus();
			text.setCaretOffset(text.getText().indexOf("node " + FIRST) + "node a".length());
			Workbench.await(() -> selected().equals(List.of(FIRST)), "the cursor names no node");

			PlatformUI.getWorkbench().showPerspective(OperatePerspective.ID, Workbench.window());
			LiveCluster cluster = LiveClusters.of(editor).orElseThrow();
			cluster.connect();
			Workbench.page().showView(StatusView.ID);
			Workbench.await(() -> Workbench.find(Tree.class, "resources.tree").getItemCount() > 0, "nothing is listed");
			assertStatusDecides();
			assertOtherViewsCountWhileVisible();
			assertTheCrashIsRefused(cluster);
			Workbench.page().showView(TerminalsView.ID);
			Terminals.closeTabs();
			cluster.disconnect();
		}
	}

	private static List<String> selected() {
		return SelectedNodes.in(Workbench.page());
	}

	private static void assertOpens(String node) throws Exception {
		assertEquals(List.of(node), selected());
		Clicks.run(OPEN_TERMINAL);
		assertEquals(node + " SITE", Workbench.find(CTabFolder.class, "terminals.tabs").getSelection().getText());
	}

	private static void assertAsks() throws Exception {
		assertEquals(List.of(), selected());
		List<String> dialogs = Clicks.dialogs(Clicks.button("Cancel"));
		Clicks.run(OPEN_TERMINAL);
		assertEquals(List.of("Nodes of an-clusterA.cluster (SITE)"), dialogs);
	}

	/** The hidden editor's cursor is still in the first node. */
	private static void assertStatusDecides() throws Exception {
		Clicks.select("resources.tree", SECOND);
		assertOpens(SECOND);
		// The new terminal has the focus, and the selection is still in sight.
		assertOpens(SECOND);
		Workbench.page().showView(StatusView.ID);
		Clicks.select("resources.tree", "vm1");
		assertAsks();
		Clicks.select("resources.tree", SECOND);
		CTabFolder tabs = (CTabFolder) Workbench.find(Table.class, "status.table").getParent();
		tabs.setSelection(1);
		assertAsks();
		tabs.setSelection(0);
	}

	private static void assertOtherViewsCountWhileVisible() throws Exception {
		Workbench.page().showView(ClusterView.ID);
		Workbench.find(Table.class, "cluster.nodes").setSelection(0);
		assertEquals(List.of(FIRST), selected());
		Workbench.page().showView(StatusView.ID);
		assertEquals(List.of(SECOND), selected());
		Workbench.page().showView(DiagramView.ID);
		Pictures.choose("STORAGE");
		Workbench.await(() -> Pictures.look().isPresent(), "no diagram");
		Box node = Pictures.box(FIRST);
		Pictures.mouse(SWT.MouseDown, Pictures.pixel(node.x() + 4, node.y() + 4), 1);
		Pictures.mouse(SWT.MouseUp, Pictures.pixel(node.x() + 4, node.y() + 4), 1);
		assertEquals(List.of(FIRST), selected());
		// The logs cover the diagram, and the selection in Status is an older one.
		Workbench.page().showView(LogsView.ID);
		assertAsks();
	}

	/** The job's nodes are scripted, so none of its commands runs anywhere. */
	private static void assertTheCrashIsRefused(LiveCluster cluster) throws Exception {
		ScriptedNodes nodes = new ScriptedNodes();
		nodes.have(Workbench.tutorialText());
		nodes.more.put("cman", "Config Version: 1\nExpected votes: 2\nTotal votes: 2\nNode votes: 1\n"
				+ "Quorum: 2\nNode ID: 1\n");
		Changes.of(cluster).use(nodes);
		Clicks.dialogs(_ -> Workbench.look(Table.class, "test.plan").map(NodeCommandsTest::chooseHang)
				.orElse(false), Clicks.button("Start Recording"));
		Clicks.run("org.clusterwright.remote.ui.test");
		Workbench.await(() -> Workbench.look(StyledText.class, "action.details")
				.filter(details -> details.getText().contains("the cluster would lose quorum")).isPresent(),
				"the crash is not refused");
		assertFalse(Workbench.find(Button.class, "action.run").isEnabled());
		assertFalse(Workbench.find(Label.class, "test.text").isVisible());
		assertEquals(List.of(), nodes.scripts.stream().filter(script -> script.contains("sysrq")).toList());
		Workbench.find(Text.class, "action.name").getShell().close();
	}

	private static boolean chooseHang(Table plan) {
		List<Button> radios = Stream.of(plan.getParent().getChildren()).filter(Button.class::isInstance)
				.map(Button.class::cast).toList();
		for (int row = 0; !radios.getLast().isEnabled(); row++) {
			plan.select(row);
			plan.notifyListeners(SWT.Selection, new Event());
		}
		radios.getFirst().setSelection(false);
		radios.getLast().setSelection(true);
		return true;
	}
}
