package org.clusterwright.prove;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Predicate;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.model.failure.Part;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticeState.Power;
import org.clusterwright.status.PacemakerView;

/** One practice cluster on which tests are carried out, one after the other, for as long as they leave it as they found it. For one thread. */
final class Bench implements AutoCloseable {
	private static final Duration QUERY = Duration.ofSeconds(30);
	private static final Duration SETTLE = Duration.ofSeconds(120);
	private static final long POLL_MILLIS = 1_500;
	/** Beyond the moment at which the nodes would have lost contact with each other. */
	private static final long MARGIN_MILLIS = 3_000;
	/** For an order that a BMC has accepted and not yet carried out. */
	private static final long AFTERMATH_MILLIS = 3_000;
	/** A cluster that looks idle with something wrong may be between two steps. */
	private static final long DOUBT_MILLIS = 8_000;
	/** How long to watch what follows once a test has failed. */
	private static final long SEQUEL_MILLIS = 20_000;
	private static final long PATIENCE_MILLIS = 120_000;

	private final Subject subject;
	private final PracticeCluster lab;
	private final StallWatch stalls;
	private final Map<String, Integer> logged = new LinkedHashMap<>();
	private Snapshot before;
	private Clients clients;
	private long prepared = System.currentTimeMillis();
	private long begun;
	private LongSummaryStatistics answers = new LongSummaryStatistics();

	/** Takes over the cluster, and ends it with {@link #close}. */
	Bench(Subject subject, PracticeCluster lab, StallWatch stalls) {
		this.subject = subject;
		this.lab = lab;
		this.stalls = stalls;
	}

	/** Starts what the design leaves to the administrator. False if the nodes are not a working cluster. */
	boolean start() throws IOException {
		// A fenced node that is back before its services have moved would make any failover look good.
		lab.holdBoot(true);
		Snapshot now = snapshot();
		if (!isWhole(now) || lab.troubles().stream().anyMatch(t -> now.resources().isEmpty() && t.contains("CIB"))) {
			return false;
		}
		List<String> disabled = now.services().stream().filter(r -> r.disabled() && subject.service(r.id()).isPresent()).map(PacemakerView.Resource::id).toList();
		for (String id : disabled) {
			command("crm_resource", "--resource", id, "--meta", "--set-parameter", "target-role", "--parameter-value", "Started");
		}
		if (!disabled.isEmpty() || !lab.troubles().isEmpty()) {
			lab.awaitSettled(SETTLE);
		}
		return true;
	}

	List<String> troubles() {
		return lab.troubles();
	}

	/**
	 * One recording; for an outage that is undone, the one up to the repair and then the whole.
	 *
	 * @param expected how long it should take, in milliseconds. This only sets how long to wait.
	 */
	List<Recording> run(Exercise exercise, long expected) throws IOException {
		prepare(exercise);
		Part[] parts = exercise.parts().toArray(Part[]::new);
		long quiet = Math.max(subject.timings().untilFencing(), expected) + MARGIN_MILLIS;
		Watch watch = new Watch(exercise, PATIENCE_MILLIS + 3 * Math.max(expected, subject.timings().untilFencing()));
		switch (exercise) {
			case Exercise.Death death -> {
				lab.fail(parts);
				return List.of(withClients(watch.until(this::hasLoss, 0)));
			}
			case Exercise.Split split -> {
				if (split.command().isPresent()) {
					run(split.node().name().value(), "sh", "-c", split.command().get());
				} else {
					lab.fail(parts);
				}
				return List.of(withClients(watch.until(this::hasLoss, AFTERMATH_MILLIS)));
			}
			case Exercise.Outage outage -> {
				lab.fail(parts);
				// Once a node is lost the test has failed, and unreachable fence devices would take minutes to give up.
				Recording broken = watch.until(r -> r.ended() - begun >= quiet, 0, r -> hasLoss(r) && r.ended() - begun >= quiet + SEQUEL_MILLIS);
				if (hasLoss(broken)) {
					return List.of(broken);
				}
				lab.heal(parts);
				// No client is asked before the repair, since the node that plays it may be the one that is cut off.
				return outage.undone() ? List.of(broken, withClients(watch.until(r -> r.ended() - broken.ended() >= quiet, 0))) : List.of(broken);
			}
			case Exercise.LoneStart lone -> {
				restart(List.of(lone.node().name().value()));
				return List.of(watch.until(r -> !r.after().running().isEmpty(), AFTERMATH_MILLIS));
			}
			case Exercise.ColdStart cold -> {
				restart(subject.nodes());
				return List.of(withClients(watch.until(r -> isWhole(r.after()) || !r.poweredOff().isEmpty(), 0)));
			}
			case Exercise.Move move -> {
				String id = subject.service(move.service()).id();
				move(id, move.to().name().value());
				Recording moved = withClients(watch.until(r -> true, 0));
				if (isWhole(moved.after())) {
					place(id, before.nodesOf(id).stream().findFirst().orElse(move.to().name().value()));
					command("crm_resource", "--clear", "--resource", id);
				}
				return List.of(moved);
			}
			case Exercise.ByHand hand -> throw new IllegalArgumentException("a practice cluster lacks " + hand.needs());
		}
	}

	/** Whether the next test would find it as the last one did. */
	boolean isAsBefore() throws IOException {
		return lab.failed().isEmpty() && isWhole(snapshot()) && lab.awaitSettled(QUERY) && snapshot().isLike(before);
	}

	/** A test of what happens to a node's services needs them there, also where the design leaves their place open. */
	private void prepare(Exercise exercise) throws IOException {
		prepared = System.currentTimeMillis();
		answers = new LongSummaryStatistics();
		List<Subject.Service> placed = switch (exercise) {
			case Exercise.Death death -> subject.movable(death.victim().name().value());
			case Exercise.Move move -> List.of(subject.service(move.service()));
			default -> List.of();
		};
		before = snapshot();
		for (Subject.Service service : placed) {
			List<String> nodes = before.nodesOf(service.id());
			if (!nodes.isEmpty() && !nodes.contains(service.possible().getFirst())) {
				place(service.id(), service.possible().getFirst());
				before = snapshot();
			}
		}
		clients = new Clients(subject, lab, before.running());
		begin();
	}

	private Recording withClients(Recording recording) throws IOException {
		List<ClientResult> results = clients.ask(recording.after());
		return recording.with(results, clients::isStillFaulty, stalls.longestSince(prepared));
	}

	private void begin() throws IOException {
		for (String node : subject.nodes()) {
			logged.put(node, (int) lab.log(node).lines().count());
		}
		begun = System.currentTimeMillis();
	}

	private void restart(List<String> nodes) throws IOException {
		for (String node : subject.nodes()) {
			lab.powerOff(node);
		}
		begin();
		for (String node : nodes) {
			lab.boot(node);
		}
	}

	private void place(String id, String node) throws IOException {
		move(id, node);
		lab.awaitSettled(SETTLE);
	}

	/** A refusal is not an error here: the service stays where it is, and that is judged. */
	private void move(String id, String node) throws IOException {
		lab.run(subject.nodes().getFirst(), QUERY, "crm_resource", "--move", "--resource", id, "--node", subject.uname(node));
	}

	private void command(String... words) throws IOException {
		run(subject.nodes().getFirst(), words);
	}

	private void run(String node, String... words) throws IOException {
		PracticeCluster.Result result = lab.run(node, QUERY, words);
		if (result.exit() != 0) {
			throw new PracticeException("\"" + String.join(" ", words) + "\" failed on " + node + ": " + result.output().strip());
		}
	}

	private boolean isWhole(Snapshot now) {
		return now.running().equals(subject.nodes()) && now.isAgreed();
	}

	private boolean hasLoss(Recording recording) {
		return recording.after().running().isEmpty() || !testimony(recording).of(Testimony.LOST).isEmpty();
	}

	private Testimony testimony(Recording recording) {
		return new Testimony(recording.logs(), recording.begun(), subject::called);
	}

	private Snapshot snapshot() throws IOException {
		Map<String, PacemakerView> views = new LinkedHashMap<>();
		for (String node : lab.state().nodes(Power.RUNNING)) {
			long asked = System.currentTimeMillis();
			PacemakerView.of(ask(node, "crm_mon", "--one-shot", "--inactive", "--output-as=xml").output(), subject::called).ifPresent(view -> views.put(node, view));
			answers.accept(System.currentTimeMillis() - asked);
		}
		List<String> running = lab.state().nodes(Power.RUNNING);
		views.keySet().retainAll(running);
		return new Snapshot(running, views);
	}

	/** A node may lose its power at any moment. */
	private PracticeCluster.Result ask(String node, String... words) throws IOException {
		try {
			return lab.run(node, QUERY, words);
		} catch (PracticeException e) {
			return new PracticeCluster.Result(1, "");
		}
	}

	/** The journal and the logs are read after the snapshot, so they explain everything in it. */
	private Recording recording() throws IOException {
		long ended = System.currentTimeMillis();
		Snapshot after = snapshot();
		Map<String, List<String>> logs = new LinkedHashMap<>();
		for (String node : subject.nodes()) {
			logs.put(node, lab.log(node).lines().skip(logged.get(node)).toList());
		}
		long stall = Math.max(answers.getMax(), stalls.longestSince(prepared));
		return new Recording(begun, ended, before, after, lab.journal().stream().filter(e -> e.millis() >= begun).toList(), logs, stall, Math.round(answers.getAverage()), List.of(), List.of());
	}

	@Override
	public void close() throws IOException {
		lab.close();
	}

	/** Watches the cluster until it has done all that it is going to do. */
	private final class Watch {
		private final Exercise exercise;
		private final long patience;

		Watch(Exercise exercise, long patience) {
			this.exercise = exercise;
			this.patience = patience;
		}

		/** Until it has {@code reacted} and has then been at rest for {@code millis}. */
		Recording until(Predicate<Recording> reacted, long millis) throws IOException {
			return until(reacted, millis, r -> false);
		}

		/** Or until there is {@code enough} to judge by. */
		Recording until(Predicate<Recording> reacted, long millis, Predicate<Recording> enough) throws IOException {
			long deadline = System.currentTimeMillis() + patience;
			long resting = Long.MAX_VALUE;
			while (true) {
				pause();
				Recording now = recording();
				resting = reacted.test(now) && isAtRest(now) ? Math.min(resting, now.ended()) : Long.MAX_VALUE;
				long rest = now.ended() - resting;
				if (now.ended() > deadline || enough.test(now) || rest >= DOUBT_MILLIS || rest >= millis && (now.after().running().isEmpty() || Judge.faults(subject, exercise, now).isEmpty())) {
					return now;
				}
			}
		}

		private boolean isAtRest(Recording now) throws IOException {
			Testimony log = testimony(now);
			String asked = null;
			for (String node : now.after().running()) {
				PacemakerView view = now.after().views().get(node);
				if (view == null || !view.elected()) {
					return false;
				}
				boolean stuck = !view.quorate() || view.unclean().stream().anyMatch(lost -> log.says(node, Testimony.FENCE_FAILED, lost));
				if (!stuck && !(view.unclean().isEmpty() && now.after().running().containsAll(view.online()))) {
					return false;
				}
				asked = stuck ? asked : node;
			}
			return asked == null || ask(asked, "crm_resource", "--wait", "--timeout=1").exit() == 0;
		}

		private void pause() throws InterruptedIOException {
			try {
				Thread.sleep(POLL_MILLIS);
			} catch (InterruptedException e) {
				throw new InterruptedIOException("cancelled");
			}
		}
	}
}
