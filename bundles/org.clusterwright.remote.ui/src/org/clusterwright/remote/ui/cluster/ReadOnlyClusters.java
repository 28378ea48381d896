package org.clusterwright.remote.ui.cluster;

import java.util.Optional;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.ui.IWorkbenchPage;

/** The read-only mark of the cluster that a window shows. For the UI thread. */
public final class ReadOnlyClusters {
	private ReadOnlyClusters() {
	}

	/** Empty until the design has been read. */
	public static Optional<ReadOnlyMark> mark(IWorkbenchPage page, LiveCluster cluster) {
		return ActiveDesign.meant(page).flatMap(OpenDesign::session).flatMap(ClusterSession::lastReadable)
				.flatMap(ClusterSnapshot::effective)
				.map(design -> new ReadOnlyMark(System.getenv(), design.name().value(), cluster.place()));
	}

	/** If the cluster is read-only, tells the user how to lift that. */
	public static boolean refuses(IWorkbenchPage page, LiveCluster cluster) {
		Optional<String> refusal = mark(page, cluster).flatMap(ReadOnlyMark::refusal);
		refusal.ifPresent(text -> MessageDialog.openInformation(page.getWorkbenchWindow().getShell(),
				Messages.readOnly_title, DesktopAdvice.text(text).replace("&", "&&")));
		return refusal.isPresent();
	}
}
