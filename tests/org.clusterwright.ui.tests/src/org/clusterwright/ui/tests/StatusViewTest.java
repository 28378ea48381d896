package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.rcp.ClusterPerspective;
import org.clusterwright.rcp.OperatePerspective;
import org.clusterwright.remote.ui.cluster.ClusterView;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.diagram.DiagramView;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.IPerspectiveDescriptor;
import org.eclipse.ui.PlatformUI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Status, picture and timeline while two hosts replay the failure of an EL6 node. */
class StatusViewTest {
	@TempDir
	Path directory;

	@AfterEach
	void leave() throws Exception {
		LiveClusters.all().forEach(LiveCluster::disconnect);
		Workbench.page().hideView(Workbench.page().findView(StatusView.ID));
		if (Workbench.page().findView(LogsView.ID) instanceof LogsView logs) {
			logs.closeAll();
			Workbench.page().hideView(logs);
		}
		IPerspectiveDescriptor operate = PlatformUI.getWorkbench().getPerspectiveRegistry().findPerspectiveWithId(OperatePerspective.ID);
		PlatformUI.getWorkbench().showPerspective(ClusterPerspective.ID, Workbench.window());
		Workbench.page().closePerspective(operate, false, false);
		Workbench.forgetDesign();
	}

	private static void screenshot(String name) {
		Idle.awaitPaint(Workbench.window().getShell());
		Workbench.picture(name);
	}

	private static String judged() {
		return OperateChecks.causes();
	}

	private static String headline() {
		return Workbench.find(StyledText.class, "status.failover").getText();
	}

	@Test
	void theViewAndThePictureTellOfAFailureByThemselves() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			ReplayedNodes nodes = new ReplayedNodes(server, directory);
			nodes.add("an-node01", "an-node01");
			nodes.add("an-node02", "an-node02");
			DesignEditor editor = Workbench.open(Workbench.tutorial("status"));
			PlatformUI.getWorkbench().showPerspective(OperatePerspective.ID, Workbench.window());
			assertTrue(Workbench.until(() -> Workbench.find(Link.class, "status.empty").getText().endsWith("<a>Connect</a>")));
			Pictures.choose("STORAGE");
			Pictures.box("an-node02");
			Workbench.await(() -> !Pictures.canvas().getHorizontalBar().isEnabled(),
					"a node is cut off before connecting");
			OperateChecks.assertDiagramMenusAreShort();
			Workbench.find(Link.class, "status.empty").notifyListeners(SWT.Selection, new Event());
			assertTrue(Workbench.until(() -> judged().startsWith("No problem was found in the running cluster.")), StatusViewTest::judged);
			assertTrue(headline().contains("come back? Yes."), headline());
			assertEquals("vm1, vm2", Workbench.find(Table.class, "status.table").getItem(1).getText(1));
			assertResourcesAreListed(editor);
			Clicks.run("org.clusterwright.remote.ui.openLog");
			Workbench.await(Workbench.find(Control.class, "logs.lines")::isFocusControl, "keys do not reach the lines");
			server.stop("an-node02");
			nodes.replay("2-fencing");
			nodes.log("an-node01", "16:08:17", "corosync[12347]:   [TOTEM ] A processor failed, forming new configuration.");
			nodes.log("an-node01", "16:08:19", "fenced[12403]: fencing node an-node02.alteeve.com");
			assertTrue(Workbench.until(() -> judged().contains("an-node02 is being fenced")), StatusViewTest::judged);
			assertTrue(headline().endsWith("come back? No."), headline());
			Workbench.await(() -> Workbench.find(StyledText.class, "status.headline").getText().endsWith("are down"), "no outage");
			assertFalse(judged().contains("is it booting"), judged());
			OperateChecks.awaitCause("recovery waits for that");
			Workbench.page().showView(DiagramView.ID);
			assertTrue(Workbench.until(() -> Pictures.look().isPresent()));
			assertTrue(Pictures.tool("live").isEnabled(), "the picture shows it too");
			screenshot("status-fencing");
			Workbench.page().showView(LogsView.ID);
			nodes.replay("3-moved");
			nodes.log("an-node01", "16:08:33", "fenced[12403]: fence an-node02.alteeve.com success");
			nodes.log("an-node01", "16:08:36", "rgmanager[2280]: Service vm:vm3 started");
			StyledText story = Workbench.find(StyledText.class, "logs.story");
			assertTrue(Workbench.until(() -> story.getText().matches("(?s)The logs end.*\\nStill wrong\\nSep 15 16:08:17  an-node02 stopped answering and was fenced.*\\nan-node02 lost.*fencing took 14 s.*vm3 on an-node01.*")), story::getText);
			Table table = Workbench.find(Table.class, "status.table");
			assertTrue(Workbench.until(() -> table.getItem(1).getText(1).equals("vm1, vm2, vm3, vm4")), () -> table.getItem(1).getText(1));
			Workbench.page().showView(DiagramView.ID);
			assertTrue(Workbench.until(() -> !Pictures.canvas().getVerticalBar().isEnabled()), "the picture is cropped");
			Workbench.page().showView(LogsView.ID);
			Composite filter = Workbench.find(Control.class, "logs.filter").getParent();
			Control found = Workbench.find(Control.class, "logs.found");
			Workbench.await(() -> filter.getClientArea().equals(filter.getClientArea().union(found.getBounds())),
					"the count of lines is cut off");
			Workbench.await(() -> judged().contains("The cluster has fenced it."), "the fencing is not known");
			screenshot("status-moved");
			Workbench.page().showView(ClusterView.ID);
			assertColumnsComeBack(Workbench.find(Table.class, "cluster.nodes"));
		}
	}

	@Test
	void eachConnectedClusterHasARowAndAdviceIsAButton() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			ReplayedNodes nodes = new ReplayedNodes(server, directory);
			nodes.add("an-node01", "an-node01");
			nodes.add("an-node02", "an-node02");
			nodes.replay("4-back");
			Workbench.closeEditors();
			LiveClusters.all().forEach(LiveCluster::disconnect);
			DesignEditor idle = Workbench.open(Workbench.tutorial("row-a"));
			LiveCluster cluster = LiveClusters.of(Workbench.open(Workbench.tutorial("row-b"))).orElseThrow();
			PlatformUI.getWorkbench().showPerspective(OperatePerspective.ID, Workbench.window());
			cluster.connect();
			OperateChecks.assertTheButtonOpensTheMoveBack(cluster);
			screenshot("status-resync");

			Table rows = Workbench.find(Table.class, "status.clusters");
			assertFalse(rows.isVisible());
			Workbench.page().activate(idle);
			Workbench.page().setEditorAreaVisible(false);
			Workbench.await(Workbench.find(Link.class, "status.empty")::isVisible, "the other cluster is not shown");
			Workbench.await(() -> rows.isVisible() && rows.getItem(0).getText(2).equals("no"), "no answer");
			rows.setSelection(0);
			rows.notifyListeners(SWT.Selection, new Event());
			Workbench.await(Workbench.find(StyledText.class, "status.headline")::isVisible, "the row leads nowhere");
			assertEquals(cluster, ActiveDesign.meant(Workbench.page()).flatMap(LiveClusters::of).orElseThrow());
			assertFalse(LiveClusters.of(idle).orElseThrow().nodes().stream().anyMatch(LiveNode::isWanted));
			assertFalse(Workbench.page().isEditorAreaVisible());
			assertEquals(1, rows.getItemCount());
		}
	}

	private static void assertResourcesAreListed(DesignEditor editor) throws Exception {
		Tree tree = Workbench.find(Tree.class, "resources.tree");
		Workbench.await(() -> tree.getItemCount() > 0, "no resources are listed");
		assertTrue(tree.isVisible());
		TreeItem guest = Clicks.item("resources.tree", "vm3");
		assertEquals("an-node02", tree.getColumn(2).getText());
		Workbench.await(() -> tree.getColumn(2).getWidth() > 0 && Stream.of(tree.getColumns())
				.mapToInt(TreeColumn::getWidth).sum() <= tree.getSize().x, "a node is out of sight");
		assertEquals(List.of("", "\u2714 running"), List.of(guest.getText(1), guest.getText(2)));
		assertTrue(Workbench.look(Button.class, "resources.move").isEmpty());
		tree.setSelection(guest);
		tree.notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> Workbench.look(Button.class, "resources.move").isPresent(), "vm3 cannot be moved");
		JobDialogChecks.assertFencingNeedsTheNameAndStopsAfterItsStep(LiveClusters.of(editor).orElseThrow());
		JobDialogChecks.assertAnUpdateReadsItsFolder();
		Workbench.page().showView(ClusterView.ID);
		Workbench.page().showView(DiagramView.ID);
		OperateChecks.assertEachThingHasOneMenu();
	}

	private static void assertColumnsComeBack(Table nodes) {
		nodes.getParent().setSize(250, 150);
		assertTrue(Workbench.until(() -> nodes.getColumn(3).getWidth() == 0));
		Workbench.settle();
		nodes.getParent().setSize(1000, 150);
		assertTrue(Workbench.until(() -> nodes.getColumn(3).getWidth() > 0 && nodes.getColumn(1).getWidth() < 800));
	}
}
