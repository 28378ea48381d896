package org.clusterwright.remote.ui.status;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.apply.desk.RunningServices;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.whatif.BrokenParts;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.remote.ui.resources.FollowedStatus;
import org.clusterwright.remote.ui.resources.OperateMenu;
import org.clusterwright.remote.ui.resources.Operator;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.StatusSigns;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.diagram.LiveLayer;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;

/** Lays the running cluster over the pictures of its design while it is connected. */
final class PictureLayer implements LiveLayer {
	@Override
	public Runnable follow(OpenDesign design, Composite line, Consumer<LiveState> show) {
		StatusLine text = new StatusLine(line);
		text.nameOutages();
		GridDataFactory.fillDefaults().grab(true, false).applyTo(text);
		Overlay overlay = new Overlay(design, text, show);
		FollowedStatus status = new FollowedStatus(design, overlay::follow);
		return () -> {
			status.end();
			text.dispose();
			overlay.follow(null);
		};
	}

	@Override
	public List<IContributionItem> menu(Scene scene, Optional<Box> selected) {
		return Optional.ofNullable(PlatformUI.getWorkbench().getActiveWorkbenchWindow())
				.map(IWorkbenchWindow::getActivePage)
				.flatMap(page -> Operator.in(page)
						.or(() -> ActiveDesign.meant(page).flatMap(design -> Operator.of(page, design))))
				.map(operator -> OperateMenu.ofBox(operator, scene, selected)).orElse(List.of());
	}

	private static final class Overlay implements Runnable {
		private final OpenDesign design;
		private final StatusLine text;
		private final Consumer<LiveState> show;
		private ClusterWatch watch;
		private Optional<Practice> practice = Optional.empty();

		Overlay(OpenDesign design, StatusLine text, Consumer<LiveState> show) {
			this.design = design;
			this.text = text;
			this.show = show;
		}

		void follow(ClusterWatch next) {
			if (next != watch) {
				practice.ifPresent(p -> p.removeListener(this));
				Optional.ofNullable(watch).ifPresent(w -> Changes.of(w.cluster()).removeListener(this));
				watch = next;
				Optional.ofNullable(watch).ifPresent(w -> Changes.of(w.cluster()).addListener(this));
				practice = Optional.ofNullable(next).flatMap(w -> LiveClusters.practice(w.cluster()));
				practice.ifPresent(p -> p.addListener(this));
			}
			run();
		}

		@Override
		public void run() {
			if (text.isDisposed()) {
				return;
			}
			if (watch == null || !watch.status().isWatched() || watch.status().nodes().isEmpty()) {
				show.accept(null);
				return;
			}
			text.show(watch);
			Operator.refresh(design, watch.cluster());
			LiveState running = new RunningServices(new StatusSigns(watch.status()), watch.status(),
					design.session().flatMap(ClusterSession::lastReadable).flatMap(ClusterSnapshot::effective));
			LiveState reported = Changes.of(watch.cluster()).mark(running, design);
			show.accept(practice.flatMap(Practice::running).<LiveState>map(r -> new BrokenParts(reported, r.state().failed())).orElse(reported));
		}
	}
}
