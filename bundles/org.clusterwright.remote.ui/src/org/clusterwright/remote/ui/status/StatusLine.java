package org.clusterwright.remote.ui.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Judgement;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;

/** In one line: which cluster this is, how it is, and how old that is. */
final class StatusLine extends Composite {
	private static final int SECOND = 1000;
	/** Nodes say something every two seconds. */
	private static final int FRESH = 5;
	private static final int NARROW = 120;

	private final PlaceBadge badge;
	private final Label summary;
	private final Label age;
	private final Runnable tick = this::tick;
	private ClusterWatch watch;
	private boolean namesOutage;
	private Instant heard;

	StatusLine(Composite parent) {
		super(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(3).margins(6, 4).spacing(8, 0).applyTo(this);
		badge = new PlaceBadge(this);
		GridDataFactory.swtDefaults().applyTo(badge);
		summary = new Label(this, SWT.WRAP);
		summary.setData("org.clusterwright.id", "status.summary");
		summary.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DEFAULT_FONT));
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(NARROW, SWT.DEFAULT).applyTo(summary);
		age = new Label(this, SWT.NONE);
		age.setData("org.clusterwright.id", "status.age");
		GridDataFactory.fillDefaults().align(SWT.END, SWT.CENTER).applyTo(age);
	}

	/** For a place that has no headline of its own. */
	void nameOutages() {
		namesOutage = true;
	}

	void show(ClusterWatch next) {
		watch = next;
		ClusterStatus status = next.status();
		badge.show(next.cluster().place());
		String text = (status.design().name().isEmpty() ? next.cluster().name() : status.design().name()).replace("&", "&&") + ": " + status.summary()
				+ status.outage().or(() -> stopped(status)).or(status::doubt).filter(any -> namesOutage).map(line -> ". " + line.replace("&", "&&")).orElse("");
		if (!summary.getText().equals(text)) {
			summary.setText(text);
			// In a narrow view it needs more lines, and so does whatever holds it.
			summary.requestLayout();
		}
		tick();
	}

	/** What somebody has disabled does not count as down. */
	private static Optional<String> stopped(ClusterStatus status) {
		List<String> says = status.judgements().stream().filter(found -> found.concern() == Concern.STOPPED)
				.map(Judgement::says).toList();
		return says.stream().findFirst().map(first -> (says.size() == 1 ? first : says.size() + " services are stopped")
				+ "." + status.doubt().map(doubt -> " " + doubt).orElse(""));
	}

	/** The picture stays when nothing changes; its age is that of the last answer. */
	private void tick() {
		if (isDisposed() || watch == null) {
			return;
		}
		ClusterStatus status = watch.status();
		heard = status.heard().orElse(heard);
		long seconds = heard == null ? FRESH : Duration.between(heard, Instant.now()).toSeconds();
		String text = heard == null || !status.isWatched() ? "" : old(seconds);
		if (!age.getText().equals(text)) {
			age.setText(text);
			age.requestLayout();
		}
		if (status.isWatched()) {
			getDisplay().timerExec(SECOND * Math.clamp(FRESH + 1 - seconds, 1, FRESH), tick);
		}
	}

	private static String old(long seconds) {
		return seconds <= FRESH ? Messages.age_now : NLS.bind(Messages.age_old, seconds);
	}
}
