package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.clusterwright.core.live.LiveCluster;
import org.clusterwright.rcp.ClusterPerspective;
import org.clusterwright.rcp.OperatePerspective;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.remote.ui.resources.ResourcesView;
import org.clusterwright.remote.ui.status.StatusView;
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
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.IPerspectiveDescriptor;
import org.eclipse.ui.IViewPart;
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
		return Workbench.look(StyledText.class, "status.judgements").map(StyledText::getText).orElse("");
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
			Workbench.find(Link.class, "status.empty").notifyListeners(SWT.Selection, new Event());
			assertTrue(Workbench.until(() -> judged().equals("No problem was found in the running cluster.")), StatusViewTest::judged);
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
			assertFalse(judged().contains("is it booting"), judged());
			assertTrue(judged().contains("an-node02 has not been fenced yet"), judged());
			assertTrue(Workbench.until(() -> Pictures.look().isPresent()));
			assertTrue(Pictures.tool("live").isEnabled(), "the picture shows it too");
			screenshot("status-fencing");
			nodes.replay("3-moved");
			nodes.log("an-node01", "16:08:33", "fenced[12403]: fence an-node02.alteeve.com success");
			nodes.log("an-node01", "16:08:36", "rgmanager[2280]: Service vm:vm3 started");
			StyledText story = Workbench.find(StyledText.class, "logs.story");
			assertTrue(Workbench.until(() -> story.getText().matches("(?s)At the end.*\\nStill wrong\\nSep 15 16:08:17  an-node02 stopped answering and was fenced.*\\nan-node02 lost.*fencing took 14 s.*vm3 on an-node01.*")), story::getText);
			Table table = Workbench.find(Table.class, "status.table");
			assertTrue(Workbench.until(() -> table.getItem(1).getText(1).equals("vm1, vm2, vm3, vm4")), () -> table.getItem(1).getText(1));
			assertTrue(Workbench.until(() -> !Pictures.canvas().getVerticalBar().isEnabled()), "the picture is cropped");
			Composite filter = Workbench.find(Control.class, "logs.filter").getParent();
			assertEquals(filter.getClientArea(), filter.getClientArea().union(Workbench.find(Control.class, "logs.found").getBounds()));
			Workbench.await(() -> judged().contains("The cluster has fenced it."), "the fencing is not known");
			screenshot("status-moved");
			assertColumnsComeBack(Workbench.find(Table.class, "cluster.nodes"));
		}
	}

	private static void assertResourcesAreListed(DesignEditor editor) throws Exception {
		IViewPart view = Workbench.page().showView(ResourcesView.ID);
		Tree tree = Workbench.find(Tree.class, "resources.tree");
		Workbench.await(() -> tree.getItemCount() > 0, "no resources are listed");
		TreeItem guest = Stream.of(tree.getItems()).filter(i -> i.getText().equals("vm3")).findFirst().orElseThrow();
		assertEquals("running on an-node02", guest.getText(1) + " on " + guest.getText(2));
		assertTrue(Workbench.look(Button.class, "resources.move").isEmpty());
		tree.setSelection(guest);
		tree.notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> Workbench.look(Button.class, "resources.move").isPresent(), "vm3 cannot be moved");
		JobDialogChecks.assertFencingNeedsTheNameAndStopsAfterItsStep(LiveClusters.of(editor).orElseThrow());
		Workbench.page().hideView(view);
		Workbench.page().showView(StatusView.ID);
	}

	private static void assertColumnsComeBack(Table nodes) {
		nodes.getParent().setSize(250, 150);
		assertTrue(Workbench.until(() -> nodes.getColumn(3).getWidth() == 0));
		Workbench.settle();
		nodes.getParent().setSize(1000, 150);
		assertTrue(Workbench.until(() -> nodes.getColumn(3).getWidth() > 0 && nodes.getColumn(1).getWidth() < 800));
	}
}
