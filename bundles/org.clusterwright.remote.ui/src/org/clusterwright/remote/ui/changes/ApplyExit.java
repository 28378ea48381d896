package org.clusterwright.remote.ui.changes;

import java.util.List;
import org.clusterwright.model.text.WordList;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.ui.DecisionDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchListener;

/** Asks before the workbench closes in the middle of an apply or a job. */
final class ApplyExit implements IWorkbenchListener {
	@Override
	public boolean preShutdown(IWorkbench workbench, boolean forced) {
		List<String> busy = Changes.all().stream().filter(Changes::isChangingCluster).map(Changes::cluster)
				.map(cluster -> Places.name(cluster.place()) + " " + cluster.name()).toList();
		return forced || busy.isEmpty() || DecisionDialog.confirms(workbench.getModalDialogShellProvider().getShell(),
				Messages.exitTitle, NLS.bind(Messages.exitAsk, WordList.of(busy)), Messages.exitAnyway);
	}

	@Override
	public void postShutdown(IWorkbench workbench) {
		// The lock and the journal on the nodes tell the next plan what has happened.
	}
}
