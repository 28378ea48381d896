package org.clusterwright.prove.trial;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.prove.trial.TestRun.Moment;
import org.clusterwright.prove.trial.TestRun.Verdict;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.Membership;
import org.clusterwright.status.NodeState;

/** Notes what happens to the cluster during a test, and judges the tests in which a node is hung: it must be lost and fenced, nobody else may suffer, and what it ran must run elsewhere. For any thread. */
public final class TestRecording {
	/** What is noted in other words, or says only how we are connected. */
	private static final Set<Concern> KNOWN = Set.of(Concern.NODE_DOWN, Concern.NODE_QUIET, Concern.NODE_HIDDEN, Concern.NODE_SILENT, Concern.NODE_LEFT, Concern.NODE_UNKNOWN, Concern.LOST);

	private static final String FENCED = " has been fenced";

	private final PlannedTest test;
	private final InstantSource clock;
	private final Instant begun;
	private final List<Moment> moments = new ArrayList<>();
	private final Set<String> said = new LinkedHashSet<>();
	/** What ran on the victim before, and may run elsewhere. */
	private final List<String> moving;
	private final List<String> reasons = new ArrayList<>();
	private final TestEvidence evidence;
	/** The last sign of life of the node that is hung; until then the beginning. */
	private Instant zero;
	private ClusterStatus last;
	private boolean lost;
	/** Only for knowing when the test is over: {@link #end} wants evidence. */
	private boolean fenced;
	private boolean noted;

	public TestRecording(PlannedTest test, ClusterStatus before, InstantSource clock) {
		this.test = test;
		this.clock = clock;
		this.begun = clock.instant();
		this.zero = begun;
		this.last = before;
		this.evidence = new TestEvidence(test, before);
		before.judgements().forEach(j -> said.add(j.says()));
		moving = before.services().stream().filter(s -> test.hangs().filter(s.nodes()::contains).isPresent() && s.planned().filter(p -> p.nodes().size() > 1
				&& p.cloned().isEmpty()).isPresent()).map(Placed::name).toList();
	}

	public PlannedTest test() {
		return test;
	}

	public Instant begun() {
		return begun;
	}

	public synchronized List<Moment> moments() {
		return List.copyOf(moments);
	}

	/** What the cluster is like now. */
	public synchronized void add(ClusterStatus now) {
		evidence.add(now);
		for (NodeState node : now.nodes()) {
			node(node, isSeen(last, node.name()), isSeen(now, node.name()));
		}
		for (Placed service : now.services()) {
			List<String> before = last.services().stream().filter(s -> s.name().equals(service.name())).findFirst().map(Placed::nodes).orElse(List.of());
			if (service.planned().isPresent() && service.isRunning() && !service.nodes().equals(before)) {
				note(service.name() + " runs on " + String.join(" and ", service.nodes()));
			}
		}
		boolean fencing = isFencing(now);
		for (Judgement judgement : now.judgements()) {
			if (isPassing(judgement, now)) {
				continue;
			}
			if (judgement.severity() != Severity.INFO && said.add(judgement.says()) && !KNOWN.contains(judgement.concern())) {
				note(judgement.says());
				blame(judgement);
			}
		}
		if (!noted && (isFencing(last) && !fencing && now.knowsServices() || test.hangs().filter(evidence::isInHistory).isPresent())) {
			fenced = true;
			noted = true;
			test.hangs().ifPresent(v -> note(v + FENCED));
		}
		last = now;
	}

	/** A fenced node that boots sees nobody at first. That does not make a survivor with quorum lost. */
	private Optional<Boolean> isSeen(ClusterStatus status, String name) {
		boolean survives = fenced && test.hangs().filter(name::equals).isEmpty() && status.nodes().stream().anyMatch(n -> n.name().equals(name)
				&& n.answers() && !status.isStale(n) && n.facts().membership().filter(Membership::quorate).isPresent());
		return survives ? Optional.of(true) : status.isSeen(name);
	}

	/** What every good test shows for a moment: the fenced node boots alone, and fence devices stop in order to move. */
	private boolean isPassing(Judgement judgement, ClusterStatus now) {
		return switch (judgement.concern()) {
			case PARTITION -> fenced;
			case NO_QUORUM -> fenced && judgement.node().equals(test.hangs());
			case FENCE_STOPPED -> now.nodes().stream().flatMap(n -> n.facts().pacemaker().stream()).flatMap(p -> p.troubles().stream())
					.noneMatch(t -> t.name().equals(judgement.name()) && !t.why().isEmpty());
			default -> false;
		};
	}

	private boolean isFencing(ClusterStatus status) {
		return status.judgements().stream().anyMatch(j -> j.concern() == Concern.FENCING && test.hangs().filter(j.name()::equals).isPresent());
	}

	private void node(NodeState node, Optional<Boolean> before, Optional<Boolean> now) {
		String name = node.name();
		boolean victim = test.hangs().filter(name::equals).isPresent();
		if (now.isPresent() && !now.get() && before.orElse(true)) {
			if (victim && !lost) {
				countFrom(node.lastHeard().filter(h -> h.isAfter(begun)).orElseGet(clock::instant));
			}
			note(name + " is lost");
			lost |= victim;
			if (!victim && test.hangs().isPresent()) {
				reasons.add(name + " was lost too");
			}
		} else if (now.orElse(false) && !before.orElse(true)) {
			note(name + " is back in the cluster");
			// The fencer has nothing more to do for a node that is back.
			fenced |= victim && lost;
		}
	}

	/** What must not happen while one node is hung. */
	private void blame(Judgement judgement) {
		if (test.hangs().isPresent() && List.of(Concern.NO_QUORUM, Concern.PARTITION, Concern.SPLIT_BRAIN, Concern.TWICE, Concern.FAILED, Concern.RESOURCE_FAILED, Concern.FENCE_STOPPED).contains(judgement.concern())) {
			reasons.add(judgement.says());
		}
	}

	/** How long somebody took to hang the node after he began to record is of no interest. */
	private void countFrom(Instant loss) {
		long later = Duration.between(zero, loss).toSeconds();
		moments.replaceAll(m -> new Moment(m.seconds() - later, m.what()));
		zero = loss;
	}

	private void note(String what) {
		moments.add(new Moment(Duration.between(zero, clock.instant()).toSeconds(), what));
	}

	/** What the test still waits for; empty when all of it has happened. Absent where only a person can judge. */
	public synchronized Optional<List<String>> missing() {
		if (test.hangs().isEmpty()) {
			return Optional.empty();
		}
		List<String> missing = new ArrayList<>();
		if (!lost) {
			missing.add(test.hangs().get() + " was not lost");
		} else if (!fenced && !isRecovered()) {
			missing.add(test.hangs().get() + " was not fenced");
		}
		moving.stream().filter(m -> !runsElsewhere(m)).forEach(m -> missing.add(m + " did not start elsewhere"));
		return Optional.of(missing);
	}

	/** The fencing may have been too short to be seen. Whether there was one, the logs decide at the end. */
	private boolean isRecovered() {
		return !moving.isEmpty() && moving.stream().allMatch(this::runsElsewhere);
	}

	private boolean runsElsewhere(String service) {
		return last.services().stream().filter(s -> s.name().equals(service)).anyMatch(s -> s.isRunning() && test.hangs().filter(s.nodes()::contains).isEmpty());
	}

	/** Whether the node that the test hangs has been seen to leave the cluster. */
	public synchronized boolean hasLostNode() {
		return lost;
	}

	/** The test is about fencing, and fencing is disabled: hanging a node would only put data at risk. */
	public synchronized boolean isHopeless() {
		return evidence.isHopeless();
	}

	/** Everything that the plan wants has happened, and the node is back: there is nothing more to see. */
	public synchronized boolean isOver() {
		return missing().filter(List::isEmpty).isPresent() && test.hangs().flatMap(last::isSeen).orElse(false);
	}

	/**
	 * The test as it went.
	 *
	 * @param judged by a person, whose pass does not count against the evidence; absent where the recording is to judge
	 * @param log    what the nodes logged
	 */
	public synchronized TestRun end(Optional<Verdict> judged, String user, List<String> log) {
		List<String> why = new ArrayList<>(reasons);
		// A split that lasts is no boot: the node may never have lost power.
		last.judgements().stream().filter(j -> fenced && j.concern() == Concern.PARTITION && !why.contains(j.says())).forEach(j -> why.add(j.says()));
		TestEvidence.Objections objections = evidence.objections(log, begun);
		// What nobody could watch is unknown, not missing.
		if (evidence.isObserved() && !isHopeless()) {
			missing().ifPresent(why::addAll);
		}
		objections.failed().stream().filter(reason -> !why.contains(reason)).forEach(why::add);
		List<Moment> told = new ArrayList<>(moments);
		test.hangs().ifPresent(v -> {
			List<FenceTry> tries = FenceTry.on(v, log);
			String by = String.join(" and ", tries.stream().filter(FenceTry::worked).map(FenceTry::device).distinct().toList());
			told.replaceAll(m -> m.what().equals(v + FENCED) && !by.isEmpty() ? new Moment(m.seconds(), m.what() + " by " + by) : m);
			// A hung node still has power, so the first device must do it; that another one did is no proof of it.
			tries.stream().filter(t -> !t.worked()).map(FenceTry::device).distinct().forEach(d -> why.add(d + " failed to fence " + v + (by.isEmpty() || by.equals(d) ? "" : "; " + by + " did it")));
		});
		Verdict earned = !why.isEmpty() ? Verdict.FAILED : objections.unproven().isEmpty() ? Verdict.PASSED : Verdict.UNPROVEN;
		Verdict verdict = judged.map(said -> said == Verdict.PASSED ? earned : said)
				.orElse(missing().isEmpty() && !isHopeless() ? Verdict.STOPPED : earned);
		if (verdict == Verdict.UNPROVEN) {
			why.addAll(objections.unproven());
		}
		return new TestRun(test.number(), test.what(), test.aim(), last.isPractice() ? "PRACTICE" : "SITE", begun, user, verdict, verdict == Verdict.PASSED ? List.of() : why, told, log);
	}
}
