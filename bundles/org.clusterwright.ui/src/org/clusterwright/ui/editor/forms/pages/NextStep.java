package org.clusterwright.ui.editor.forms.pages;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.editing.facts.MissingMacs;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.compare.ExportState;
import org.clusterwright.core.output.compare.WrittenPlace;
import org.clusterwright.core.output.compare.WrittenTree;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticeHost;
import org.clusterwright.ui.design.LastWritten;
import org.eclipse.core.resources.IFile;
import org.eclipse.osgi.util.NLS;

/**
 * What the Overview page's main button does.
 *
 * @param command with its parameters; unused if there is a problem to show
 */
record NextStep(String sentence, String label, String command, Optional<Finding> problem) {
	private static final String EXPORT = "org.clusterwright.ui.exportBundles";
	private static final String PLAN = "org.clusterwright.remote.ui.planChanges";
	private static final String RUNBOOK = "org.eclipse.ui.views.showView("
			+ "org.eclipse.ui.views.showView.viewId=org.clusterwright.remote.ui.runbook)";

	private NextStep(String sentence, String label, String command) {
		this(sentence, label, command, Optional.empty());
	}

	/** Reads the exported bundles, so it is not for the UI thread. */
	static NextStep of(ClusterSnapshot snapshot, Optional<IFile> file, BooleanSupplier canceled) {
		Optional<Finding> error = snapshot.findings().stream().filter(Finding::isError).findFirst();
		for (Finding finding : snapshot.findings()) {
			if (finding.code() == Code.NEVER_STARTS && finding.severity() != Severity.INFO
					&& snapshot.plan().isPresent()) {
				return new NextStep(NLS.bind(OverviewMessages.overview_nextNeverStarts, finding.args().getFirst()),
						OverviewMessages.overview_showProblem, EXPORT, Optional.of(finding));
			}
		}
		if (snapshot.plan().isEmpty() || error.isPresent()) {
			return new NextStep(OverviewMessages.overview_nextError, OverviewMessages.overview_showError, EXPORT,
					error);
		}
		EffectiveCluster cluster = Stacks.effective(snapshot.root().orElseThrow());
		if (!cluster.unmanaged().isEmpty() || cluster.networks().all().isEmpty()) {
			return new NextStep(OverviewMessages.overview_nextPlan, OverviewMessages.overview_plan, PLAN);
		}
		Optional<MissingMacs> macs = MissingMacs.in(snapshot.findings());
		if (macs.isPresent()) {
			return new NextStep(PracticeHost.whyImpossible().isPresent() ? macs.get().message() + "."
					: NLS.bind(OverviewMessages.overview_nextMacs, macs.get().message()),
					OverviewMessages.overview_enterMacs, EXPORT, macs.map(MissingMacs::first));
		}
		Path folder = file.flatMap(LastWritten::bundles).filter(Files::isDirectory).orElse(null);
		if (folder == null) {
			return new NextStep(PracticeHost.whyImpossible().isEmpty() ? OverviewMessages.overview_next
					: OverviewMessages.overview_nextWhatIf, OverviewMessages.overview_export, EXPORT);
		}
		if (file.flatMap(LastWritten::bundleFormat).equals(Optional.of(BundleFormat.RPM))) {
			// Packages are not looked into, so they may be out of date.
			return new NextStep(NLS.bind(OverviewMessages.overview_nextPackages, folder.getFileName()),
					OverviewMessages.overview_runbook, RUNBOOK);
		}
		boolean isCurrent = new WrittenTree(new WrittenPlace(folder, WrittenPlace.Shape.BUNDLES))
				.states(snapshot.plan().get(), canceled).files().values().stream().allMatch(ExportState.SAME::equals);
		Optional<String> uncollected = file.flatMap(LastWritten::uncollected);
		if (isCurrent && uncollected.isPresent()) {
			return new NextStep(NLS.bind(OverviewMessages.overview_nextUncollected, folder.getFileName(),
					uncollected.get()), OverviewMessages.overview_export, EXPORT);
		}
		return isCurrent
				? new NextStep(NLS.bind(OverviewMessages.overview_nextInstall, folder.getFileName()),
						OverviewMessages.overview_runbook, RUNBOOK)
				: new NextStep(NLS.bind(OverviewMessages.overview_nextAgain, folder.getFileName()),
						OverviewMessages.overview_export, EXPORT);
	}
}
