package org.clusterwright.remote.ui.console;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.terminal.TerminalsView;
import org.clusterwright.status.console.GuestScreen;
import org.clusterwright.status.console.GuestSearch;
import org.clusterwright.status.console.RunningGuest;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PlatformUI;

/** What can be opened of a guest. */
public enum GuestCommand {
	CONSOLE, SCREEN;

	public String label() {
		return this == CONSOLE ? Messages.console : Messages.screen;
	}

	/** Returns at once. {@code snapshot} must have a root. */
	public void open(IWorkbenchPage page, LiveCluster cluster, ClusterSnapshot snapshot, String name) {
		Job.create(NLS.bind(Messages.searching, name), monitor -> {
			try {
				List<String> nodes = cluster.nodes().stream().filter(LiveNode::isInDesign).map(LiveNode::name).toList();
				RunningGuest guest = new GuestSearch(Stacks.effective(snapshot.root().orElseThrow()), name)
						.find(nodes, node -> node(cluster, node).watch().connection());
				if (!monitor.isCanceled()) {
					open(page, node(cluster, guest.node()), guest);
				}
			} catch (IOException e) {
				report(page, e);
			}
		}).schedule();
	}

	private void open(IWorkbenchPage page, LiveNode node, RunningGuest guest) throws IOException {
		if (this == CONSOLE) {
			String command = guest.consoleCommand();
			inWindow(page, () -> TerminalsView.open(page, node, NLS.bind(Messages.tab, guest.name()), command));
			return;
		}
		GuestScreen screen = GuestScreen.of(guest, System.getenv());
		// A job would show as unfinished work for as long as the viewer is open.
		Thread.ofPlatform().daemon().name("screen of " + guest.name()).start(() -> {
			try {
				screen.show(node.shells().connection());
			} catch (IOException e) {
				report(page, e);
			}
		});
	}

	private static LiveNode node(LiveCluster cluster, String name) throws IOException {
		return cluster.node(name).orElseThrow(() -> new IOException(name + " is no longer in the design"));
	}

	private void report(IWorkbenchPage page, IOException failure) {
		String text = IoMessages.of(failure).lines().map(VisibleText::of).collect(Collectors.joining("\n"));
		inWindow(page, () -> MessageDialog.openError(page.getWorkbenchWindow().getShell(), label(),
				text.replace("&", "&&")));
	}

	/** Does nothing if the window was closed meanwhile. */
	private static void inWindow(IWorkbenchPage page, Runnable work) {
		Display display = PlatformUI.getWorkbench().getDisplay();
		if (!display.isDisposed()) {
			display.asyncExec(() -> {
				if (Stream.of(PlatformUI.getWorkbench().getWorkbenchWindows())
						.anyMatch(window -> window.getActivePage() == page)) {
					work.run();
				}
			});
		}
	}
}
