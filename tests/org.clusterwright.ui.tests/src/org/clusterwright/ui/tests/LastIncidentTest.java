package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.design.ActiveDesign;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Status view's last incident, for a user who has only connected. */
class LastIncidentTest {
	private static final String CRASH = "Last incident, Sep 15 16:08:17: an-node02 stopped answering and was fenced.";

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
		Workbench.forgetDesign();
	}

	private ReplayedNodes nodes(NodeServer server) throws Exception {
		ReplayedNodes nodes = new ReplayedNodes(server, directory);
		nodes.add("an-node01", "an-node01");
		nodes.add("an-node02", "an-node02");
		return nodes;
	}

	private static LiveCluster connect(String project) throws Exception {
		Workbench.open(Workbench.tutorial(project));
		Workbench.page().showView(StatusView.ID);
		LiveCluster cluster = ActiveDesign.meant(Workbench.page()).flatMap(LiveClusters::of).orElseThrow();
		cluster.connect();
		return cluster;
	}

	private static void logCrash(ReplayedNodes nodes) throws Exception {
		nodes.log("an-node01", "16:08:17", "corosync[1]:   [TOTEM ] A processor failed, forming new configuration.");
		nodes.log("an-node01", "16:08:19", "fenced[2]: fencing node an-node02.alteeve.com");
		nodes.log("an-node01", "16:08:33", "fenced[2]: fence an-node02.alteeve.com success");
		nodes.log("an-node01", "16:08:36", "rgmanager[3]: Service vm:vm3 started");
	}

	private static Link expect(String part) {
		Link link = Workbench.find(Link.class, "status.incident");
		CTabFolder tabs = (CTabFolder) link.getParent().getParent();
		tabs.setSelection(tabs.getItemCount() - 1);
		assertTrue(Workbench.until(() -> link.isVisible() && link.getText().contains(part)), link::getText);
		return link;
	}

	private static void expect(String id, String part) {
		StyledText text = Workbench.find(StyledText.class, id);
		assertTrue(Workbench.until(() -> text.isVisible() && text.getText().contains(part)), text::getText);
	}

	@Test
	void aCrashIsToldAndLeadsToItsVerdict() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			ReplayedNodes nodes = nodes(server);
			connect("crash");
			expect("No incident was recognized in the logs from Sep 15 16:00:00 to Sep 15 16:00:00.");
			server.stop("an-node02");
			logCrash(nodes);
			nodes.replay("3-moved");
			expect("after 19 s");
			expect("Cannot read the log of an-node02");
			OperateChecks.awaitCause("The cluster has fenced it.");
			assertNull(Workbench.page().findView(LogsView.ID));
			expect(CRASH).notifyListeners(SWT.Selection, new Event());
			expect("logs.story", "an-node02 stopped answering and was fenced.");
		}
	}

	@Test
	void itStaysWhileAllIsWellOrLogsAreGoneButNotForAnotherPlace() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			ReplayedNodes nodes = nodes(server);
			logCrash(nodes);
			LiveCluster site = connect("recovered");
			OperateChecks.awaitCause("No problem was found");
			Link link = expect(CRASH);
			Files.writeString(directory.resolve("an-node01.messages"), "");
			nodes.replay("3-moved");
			expect("an-node01 (no log lines found)");
			expect(CRASH);
			LiveClusters.show(Workbench.window(), LiveClusters.at(site, Place.PRACTICE));
			Workbench.await(() -> !link.isVisible(), "the incident of the site is still shown");
			LiveClusters.show(Workbench.window(), site);
		}
	}
}
