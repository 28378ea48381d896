package org.clusterwright.remote.ui.resources;

import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.apply.desk.BoxRows;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.changes.ChangesView;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.console.GuestCommand;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.remote.ui.resources.FollowedResources.Reading;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.PlatformUI;

/** Opens what an operator can do with one cluster, for menus and buttons alike. For the UI thread. */
public record Operator(IWorkbenchPage page, OpenDesign design, LiveCluster cluster) {
	/** For the cluster that the views of a window show. */
	public static Optional<Operator> in(IWorkbenchPage page) {
		return ActiveDesign.in(page).flatMap(design -> of(page, design));
	}

	/** Empty for a design without a file. */
	public static Optional<Operator> of(IWorkbenchPage page, OpenDesign design) {
		return LiveClusters.of(design).map(cluster -> new Operator(page, design, cluster));
	}

	/** Keeps the menus current while no list is in sight. It reads only what a list has read before. */
	public static void refresh(OpenDesign design, LiveCluster cluster) {
		FollowedResources resources = FollowedResources.of(cluster);
		resources.reading().flatMap(_ -> snapshot(design)).ifPresent(resources::ask);
	}

	static Optional<ClusterSnapshot> snapshot(OpenDesign design) {
		return design.session().flatMap(ClusterSession::lastReadable).filter(snapshot -> snapshot.root().isPresent());
	}

	Optional<Reading> reading() {
		return FollowedResources.of(cluster).reading();
	}

	Shell shell() {
		return page.getWorkbenchWindow().getShell();
	}

	/** For any thread. */
	public Optional<Cure> cure(AdvisedAction advised) {
		return switch (advised.verb()) {
		case "apply" -> cure(Messages.planChanges, () -> changes().ifPresent(ChangesView::plan));
		case "rollback" -> cure(Messages.showHistory, () -> changes().ifPresent(ChangesView::showHistory));
		case "logs" -> cure(Messages.showLog.replace("&", ""), this::showLog);
		default -> Request.of(advised).map(request -> new Cure(advised.words().contains("--alone")
				? Messages.startAlone : ActionLabels.of(request).replace("&", ""),
				VisibleText.of(request.title()), () -> open(request)));
		};
	}

	private static Optional<Cure> cure(String label, Runnable open) {
		return Optional.of(new Cure(label, label, open));
	}

	void open(Request request) {
		open(request, () -> { }, () -> { });
	}

	/**
	 * Shows an action's plan, and runs it with the user's consent.
	 *
	 * @param started is called when the user has given that
	 * @param failed  is called if the action is then refused, or fails
	 * @return false if nothing is known of the cluster yet, so that nothing opens
	 */
	public boolean open(Request request, Runnable started, Runnable failed) {
		// Advice can come before the first list. The prediction asks the nodes anew in any case.
		Optional<ActionDialog> dialog = reading()
				.or(() -> FollowedStatus.known(cluster).map(status -> Reading.empty(status.design())))
				.flatMap(reading -> snapshot(design).map(snapshot -> new ActionDialog(shell(), Changes.of(cluster),
						snapshot.design().text(), reading, request, () -> refresh(design, cluster))));
		Optional<Path> folder = design.file().filter(file -> file.getLocation() != null)
				.map(file -> file.getLocation().toPath().getParent());
		dialog.ifPresent(made -> openLater(made.telling(started, failed).reportingTo(folder)));
		return dialog.isPresent();
	}

	/** Only Pacemaker can be asked why. */
	Optional<Runnable> why(PlacedRow row) {
		return row.resource().filter(_ -> reading().filter(last -> last.list().hasCib()).isPresent())
				.map(resource -> () -> openLater(new WhyDialog(shell(), design, resource.id(), this)));
	}

	/** A button that is pressed by its key takes the focus afterward, and would take it from the dialog. */
	private void openLater(Dialog dialog) {
		shell().getDisplay().asyncExec(dialog::open);
	}

	void open(GuestCommand command, PlacedRow guest) {
		snapshot(design).ifPresent(shown -> command.open(page, cluster, shown, guest.name().replaceFirst("^vm:", "")));
	}

	void showLog() {
		show(LogsView.ID).map(LogsView.class::cast).ifPresent(logs -> logs.follow(cluster.nodes()));
	}

	void showStatus() {
		show("org.clusterwright.remote.ui.status");
	}

	private Optional<ChangesView> changes() {
		return show(ChangesView.ID).map(ChangesView.class::cast);
	}

	private Optional<IViewPart> show(String view) {
		try {
			return Optional.of(page.showView(view));
		} catch (PartInitException e) {
			ILog.of(Operator.class).log(e.getStatus());
			return Optional.empty();
		}
	}

	/** Where the design has the resource of a row. */
	Optional<Place> place(PlacedRow row) {
		return snapshot(design).flatMap(shown -> shown.effective().flatMap(cluster -> BoxRows.element(row, cluster))
				.flatMap(element -> ElementsInText.place(element, shown.design().text())));
	}

	/** Operate has no room for an editor. */
	void showInDesign(Place place) {
		page.setPerspective(PlatformUI.getWorkbench().getPerspectiveRegistry()
				.findPerspectiveWithId("org.clusterwright.rcp.cluster"));
		design.showForm(place);
	}
}
