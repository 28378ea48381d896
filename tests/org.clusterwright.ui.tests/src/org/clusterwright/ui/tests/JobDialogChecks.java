package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.concurrent.CountDownLatch;

import org.clusterwright.apply.operate.Request;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.resources.Operator;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Text;

/** Jobs in the dialog of the Status view, which has to list the tutorial's cluster already. */
final class JobDialogChecks {
	private JobDialogChecks() {
	}

	static void assertFencingNeedsTheNameAndStopsAfterItsStep(LiveCluster cluster) throws Exception {
		ScriptedNodes nodes = new ScriptedNodes();
		nodes.have(Workbench.tutorialText());
		nodes.more.putAll(Map.of("cman", "Quorum: 1\n", "fence-domain", "victim count  0\nvictim now    0\n",
				"cman-nodes", "   2   M    332   2011-09-15 16:00:00  an-node02.alteeve.com\n"));
		CountDownLatch fenced = new CountDownLatch(1);
		nodes.react(script -> {
			if (script.contains("fence_node")) {
				fenced.await();
			}
			return 0;
		});
		Changes.of(cluster).use(nodes);
		Clicks.select("resources.tree", "an-node02");
		Clicks.press("resources.fence");
		await("an-node01# fence_node -v an-node02.alteeve.com");
		Text name = Workbench.find(Text.class, "action.name");
		name.setText("an-node02");
		assertFalse(Workbench.find(Button.class, "action.run").isEnabled());
		name.setText("an-clusterA");
		Clicks.press("action.run");
		await("Step 1 of 2");
		name.getShell().close();
		fenced.countDown();
		await("1 of 2 steps are done");
		name.getShell().close();
		assertTrue(name.isDisposed());
	}

	/** No updates can be collected for the tutorial's stack, which shows that the folder is read. */
	static void assertAnUpdateReadsItsFolder() throws Exception {
		assertTrue(Operator.in(Workbench.page()).orElseThrow().open(new Request(Request.Kind.UPDATE, "", ""), () -> { },
				() -> { }));
		Workbench.await(() -> Workbench.look(Text.class, "action.updates").isPresent(), "no dialog opens");
		Text folder = Workbench.find(Text.class, "action.updates");
		folder.setText(System.getProperty("java.io.tmpdir"));
		folder.notifyListeners(SWT.DefaultSelection, new Event());
		await("updates can be collected for the stack rhcs3");
		assertFalse(Workbench.find(Button.class, "action.run").isEnabled());
		folder.getShell().close();
	}

	private static String details() {
		return Workbench.look(StyledText.class, "action.details").map(StyledText::getText).orElse("");
	}

	private static void await(String passage) {
		Workbench.await(() -> details().contains(passage), JobDialogChecks::details);
	}
}
