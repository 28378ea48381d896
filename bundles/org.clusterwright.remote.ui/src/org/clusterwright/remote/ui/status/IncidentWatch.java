package org.clusterwright.remote.ui.status;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.logs.LogMoment;
import org.eclipse.core.runtime.ILog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;

/** Keeps the last incident of one connected cluster. It reads logs only after the status changes. For the UI thread. */
final class IncidentWatch {
	private static final int FIRST_MILLIS = 1000;
	private static final int PAUSE_MILLIS = 5000;
	/** The second one finds what was logged just after the status had shown it. */
	private static final int READS_PER_CHANGE = 2;

	private final Display display = Display.getCurrent();
	private final ClusterWatch watch;
	private final Supplier<Optional<Cluster>> design;
	private final Runnable changed;
	private List<?> signs = List.of();
	private RecentIncidents recent = RecentIncidents.NONE;
	private Optional<IncidentVerdict> last = Optional.empty();
	private int readsLeft;
	private boolean isBusy;
	private boolean hasEnded;

	IncidentWatch(ClusterWatch watch, Supplier<Optional<Cluster>> design, Runnable changed) {
		this.design = design;
		this.watch = watch;
		this.changed = changed;
	}

	void see(ClusterStatus status) {
		// Only of services do the words count: others have times and percentages that change all the while.
		List<?> next = List.of(answering(status), status.nodes().stream().map(status::health).toList(),
				status.fenceHistory(), status.services(), status.judgements().stream()
						.map(each -> each.thing() == Judgement.Thing.SERVICE ? each.says() : each.concern().name())
						.toList());
		if (!next.equals(signs)) {
			signs = next;
			readsLeft = READS_PER_CHANGE;
			if (!isBusy) {
				isBusy = true;
				display.timerExec(FIRST_MILLIS, this::read);
			}
		}
	}

	private static List<String> answering(ClusterStatus status) {
		return status.nodes().stream()
				.filter(node -> node.answers() && status.health(node) != ClusterStatus.Health.DOWN)
				.map(NodeState::name).toList();
	}

	private void read() {
		isBusy = !hasEnded && readsLeft > 0;
		if (isBusy) {
			readsLeft--;
			List<LiveNode> nodes = watch.cluster().nodes().stream().filter(LiveNode::isInDesign).toList();
			Optional<Cluster> root = design.get();
			CompletableFuture.supplyAsync(() -> RecentIncidents.read(nodes, answering(watch.status()), root,
					watch.status()),
					Thread.ofPlatform().daemon().name("reads recent logs")::start).exceptionally(bug -> {
						ILog.of(IncidentWatch.class).error("the recent logs were not judged", bug);
						return RecentIncidents.NONE;
					}).thenAcceptAsync(this::take, display);
		}
	}

	private void take(RecentIncidents next) {
		recent = next;
		// An incident stays if its lines are merely out of reach, but not if more lines have shown that it was none.
		Optional<IncidentVerdict> kept = last.filter(old -> !next.unread().isEmpty()
				|| next.since().orElse(Long.MAX_VALUE) > old.time());
		last = next.last().filter(now -> kept.isEmpty() || now.end() >= kept.get().time()).or(() -> kept);
		if (!hasEnded) {
			changed.run();
			display.timerExec(PAUSE_MILLIS, this::read);
		}
	}

	boolean isFenced(String node) {
		return recent.isFenced(node);
	}

	boolean hasIncident() {
		return last.isPresent();
	}

	String text() {
		String text = last.map(this::describe)
				.or(() -> recent.since().map(time -> NLS.bind(Messages.incident_none, LogMoment.text(time),
						LogMoment.text(recent.until()))))
				.orElse(Messages.incident_unknown);
		return recent.unread().isEmpty() ? text
				: text + " " + NLS.bind(Messages.incident_unread, String.join(", ", recent.unread()));
	}

	private String describe(IncidentVerdict verdict) {
		// Nobody knows what became of one that was still going on when its lines were last read.
		boolean isCurrent = verdict.isOver() || recent.diagnosis().verdicts().contains(verdict);
		long others = recent.diagnosis().stillWrong().size() - (isCurrent && !verdict.isOver() ? 1 : 0);
		return NLS.bind(Messages.incident_last, LogMoment.text(verdict.time()),
				(verdict.what() + " " + (isCurrent ? verdict.outcome() : "")).strip())
				+ (others > 0 ? " " + NLS.bind(Messages.incident_others, others) : "");
	}

	void end() {
		hasEnded = true;
	}
}
