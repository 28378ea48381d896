package org.clusterwright.ui.generate;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.Waiting;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.core.resources.IFile;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Shell;

/** An open design whose files can be written as they are shown now, or why they cannot. */
public sealed interface ReadyDesign {
	/** {@code snapshot} and {@code plan} are what is shown beside the design. */
	record Ready(IFile file, ClusterSnapshot snapshot, Plan plan) implements ReadyDesign {
	}

	/** {@code place} is what has to be mended, if anything has. */
	record NotReady(String reason, Optional<Place> place) implements ReadyDesign {
	}

	/** For a first build, which no error may reach. */
	static ReadyDesign of(OpenDesign design) {
		ReadyDesign ready = despiteDangers(design);
		return ready instanceof Ready shown && shown.snapshot().design().hasErrors() ? refusing(shown.snapshot()) : ready;
	}

	/** For work on a cluster that may have the design's dangers already. */
	static ReadyDesign despiteDangers(OpenDesign design) {
		Optional<ClusterSession> session = design.session();
		IFile file = design.file().orElse(null);
		if (file == null) {
			return new NotReady(Messages.generate_noProject, Optional.empty());
		}
		Optional<ClusterSnapshot> state = session.flatMap(s -> s.current().filter(s::isUpToDate));
		if (state.isEmpty()) {
			return new NotReady(Messages.generate_notChecked, Optional.empty());
		}
		Optional<Plan> plan = state.get().plan();
		if (plan.isPresent()) {
			return new Ready(file, state.get(), plan.get());
		}
		return refusing(state.get());
	}

	/** Names the first error, of which the snapshot must have one. */
	static NotReady refusing(ClusterSnapshot snapshot) {
		Finding error = snapshot.findings().stream().filter(Finding::isError).findFirst().orElseThrow();
		return new NotReady(NLS.bind(Messages.generate_errors, error.place().line(), error.message()), Optional.of(error.place()));
	}

	/** As {@link #of}; where it is not ready the user is told why, under this title, and led to the place. */
	static Optional<Ready> orSay(OpenDesign design, Shell shell, String title) {
		return orSay(design, shell, title, ReadyDesign::of);
	}

	static Optional<Ready> orSay(OpenDesign design, Shell shell, String title, Function<OpenDesign, ReadyDesign> judge) {
		if (!awaitCheck(design)) {
			return Optional.empty();
		}
		return switch (judge.apply(design)) {
			case Ready ready -> Optional.of(ready);
			case NotReady not -> {
				MessageDialog.open(not.place().isPresent() ? MessageDialog.ERROR : MessageDialog.INFORMATION, shell, title, not.reason(), SWT.NONE);
				not.place().ifPresent(design::reveal);
				yield Optional.empty();
			}
		};
	}

	/** Waits until the text, with what is typed in a form, has been checked; false if the user gave up. */
	static boolean awaitCheck(OpenDesign design) {
		if (design.edited().isPresent() && design.session().isEmpty()) {
			// The editor could not read the file, so no check is coming.
			return true;
		}
		design.edited().ifPresent(EditedDesign::commitTyping);
		design.session().ifPresent(ClusterSession::finishEdits);
		CompletableFuture<ClusterSnapshot> checked = new CompletableFuture<>();
		SnapshotFeed feed = SnapshotFeed.whenChecked(design, checked::complete);
		try {
			return checked.isDone() || Waiting.until(Messages.session_checking, checked).isPresent();
		} finally {
			feed.close();
		}
	}
}
