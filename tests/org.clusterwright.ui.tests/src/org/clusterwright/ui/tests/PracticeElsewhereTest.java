package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.remote.ui.terminal.TerminalsView;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.IViewPart;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Nothing from a practice cluster shows beside another design. */
class PracticeElsewhereTest {
	@TempDir
	Path directory;
	private NodeServer server;
	private ReplayedNodes nodes;
	private DesignEditor other;
	private DesignEditor own;
	private LiveCluster practice;
	private int losses;

	@BeforeEach
	void practice(TestInfo test) throws Exception {
		server = NodeServer.start(directory);
		nodes = new ReplayedNodes(server, directory);
		nodes.add("an-node01", "an-node01");
		nodes.add("an-node02", "an-node02");
		String name = test.getTestMethod().orElseThrow().getName();
		other = Workbench.open(Workbench.tutorial(name + "-other"));
		own = Workbench.open(Workbench.tutorial(name));
		Workbench.await(() -> !LiveClusters.of(own).orElseThrow().nodes().isEmpty(), "the design has no nodes");
		LiveClusters.show(Workbench.window(), LiveClusters.at(LiveClusters.of(own).orElseThrow(), Place.PRACTICE));
		Workbench.settle();
		practice = LiveClusters.of(own).orElseThrow();
		practice.use(new ClusterLogin(Place.PRACTICE, SshConfig.alone(server.config())));
	}

	@AfterEach
	void leave() throws Exception {
		LiveClusters.all().forEach(LiveCluster::disconnect);
		if (Workbench.page().findView(LogsView.ID) instanceof LogsView logs) {
			logs.closeAll();
		}
		for (String view : List.of(LogsView.ID, StatusView.ID, TerminalsView.ID)) {
			Workbench.page().hideView(Workbench.page().findView(view));
		}
		Workbench.closeEditors();
		Workbench.forgetDesign();
		server.close();
	}

	private static Optional<Link> notice() {
		return Workbench.look(Link.class, "logs.notice");
	}

	private void logTrouble() {
		String time = "16:%02d:06".formatted(10 + 5 * losses++);
		assertDoesNotThrow(() -> nodes.log("an-node02", time,
				"corosync[12347]:   [TOTEM ] A processor failed, forming new configuration."));
	}

	/** What a node logs in its first seconds counts as old. */
	private void awaitNotice() {
		for (int tries = 0; tries < 8 && notice().isEmpty(); tries++) {
			logTrouble();
			Workbench.holdsWithin(2500, () -> notice().isPresent());
		}
		assertTrue(notice().isPresent(), "no notice");
	}

	@Test
	void itsNewsAndLogsStayWithItsDesign() throws Exception {
		((LogsView) Workbench.page().showView(LogsView.ID)).follow(practice.nodes());
		IViewPart logs = Workbench.page().findView(LogsView.ID);
		Workbench.page().toggleZoom(Workbench.page().getReference(own));
		awaitNotice();
		assertEquals(1, Workbench.all(PlaceBadge.class, notice().orElseThrow().getParent()).size());
		Link count = Workbench.find(Link.class, "problems.count");
		Workbench.await(() -> count.getParent().getSize().x >= count.getLocation().x + count.getSize().x,
				"it hides the count");
		Workbench.page().activate(other);
		Workbench.await(() -> notice().isEmpty(), "the notice stays beside another design");
		logTrouble();
		assertFalse(Workbench.holdsWithin(1500, () -> notice().isPresent()), "news comes beside another design");
		Workbench.page().activate(own);
		awaitNotice();
		practice.disconnect();
		assertTrue(Workbench.holdsWithin(5000, () -> notice().isEmpty()), "the notice outlasts the cluster");

		Workbench.page().toggleZoom(Workbench.page().getReference(own));
		Workbench.page().activate(other);
		Workbench.page().activate(logs);
		Label found = Workbench.find(Label.class, "logs.found");
		Workbench.await(Workbench.find(Link.class, "logs.cover")::isVisible, "nothing says where the logs are");
		assertFalse(found.isVisible());
		Workbench.page().activate(own);
		Workbench.await(found::isVisible, "the logs do not come back");
	}

	@Test
	void itsStatusStaysWithItsDesign() throws Exception {
		Workbench.page().showView(StatusView.ID);
		practice.connect();
		StyledText headline = Workbench.find(StyledText.class, "status.headline");
		Workbench.await(() -> headline.isVisible() && !headline.getText().isEmpty(), "no status");
		Workbench.page().activate(other);
		Workbench.await(() -> !headline.isVisible(), "the status stays");
		assertFalse(Workbench.find(Control.class, "status.clusters").isVisible());
		other.setActivePage(PicturePage.ID);
		Workbench.await(() -> Pictures.look().isPresent(), "no diagram");
		assertEquals(List.of(), Workbench.all(PlaceBadge.class, Workbench.window().getShell()).stream()
				.filter(Control::isVisible).toList());
	}

	@Test
	void itsTerminalsWaitForItsDesign() throws Exception {
		TerminalsView.open(Workbench.page(), practice.nodes().getFirst(), "mine", "echo started $$; sleep 60");
		Workbench.await(() -> Terminals.shown().size() == 1, "no terminal");
		Terminals.focus(0);
		Terminals.shows("started");
		String before = Terminals.copied();
		Workbench.page().activate(other);
		Workbench.await(() -> Terminals.shown().isEmpty(), "the terminal stays beside another design");
		Workbench.page().activate(own);
		Workbench.await(() -> Terminals.shown().size() == 1, "the terminal does not come back");
		Workbench.page().showView(TerminalsView.ID);
		Terminals.focus(0);
		assertEquals(before.strip(), Terminals.copied().strip());
		Terminals.closeAll();
	}
}
