package org.clusterwright.remote.ui.status;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.remote.ui.cluster.ReadOnlyClusters;
import org.clusterwright.remote.ui.resources.FollowedStatus;
import org.clusterwright.remote.ui.resources.Operator;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.window.Window;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.HandlerUtil;

/** Starts a test of the test plan on the running cluster. */
public final class TestHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		Shell shell = HandlerUtil.getActiveShell(event);
		IWorkbenchPage page = HandlerUtil.getActiveWorkbenchWindowChecked(event).getActivePage();
		Optional<OpenDesign> design = ActiveDesign.meant(page);
		Optional<Path> file = design.flatMap(OpenDesign::file).filter(f -> f.getLocation() != null).map(f -> f.getLocation().toPath());
		Optional<ClusterWatch> watch = design.flatMap(FollowedStatus::watch).filter(w -> w.status().isWatched());
		if (watch.isEmpty() || file.isEmpty()) {
			MessageDialog.openInformation(shell, Messages.test_title, Messages.test_none);
			return null;
		}
		if (ReadOnlyClusters.refuses(page, watch.get().cluster())) {
			return null;
		}
		List<PlannedTest> plan = design.flatMap(OpenDesign::session).flatMap(ClusterSession::lastReadable).map(TestHandler::plan).orElse(List.of());
		if (plan.isEmpty()) {
			MessageDialog.openInformation(shell, Messages.test_title, Messages.test_noPlan);
			return null;
		}
		TestDialog dialog = new TestDialog(shell, watch.get(), plan);
		if (dialog.open() != Window.OK) {
			return null;
		}
		Runnable record = () -> {
			RunningTest.start(watch.get(), dialog.chosen(), plan, file.get());
			showTest(page);
		};
		if (dialog.hangs()) {
			new Operator(page, design.get(), watch.get().cluster()).open(
					new Request(Request.Kind.CRASH, "", dialog.chosen().hangs().orElseThrow()), record, () -> {
						RunningTest.on(watch.get()).ifPresent(RunningTest::discardUnlessLost);
						showTest(page);
					});
		} else {
			record.run();
		}
		return null;
	}

	private static void showTest(IWorkbenchPage page) {
		try {
			((StatusView) page.showView(StatusView.ID)).showTest();
		} catch (PartInitException e) {
			ILog.of(TestHandler.class).log(e.getStatus());
		}
	}

	private static List<PlannedTest> plan(ClusterSnapshot snapshot) {
		return snapshot.plan().flatMap(p -> snapshot.effective().map(e -> Manuals.tests(e, p))).orElse(List.of());
	}
}
