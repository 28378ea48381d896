package org.clusterwright.prove;

import static org.clusterwright.core.runbook.RunbookCluster.listed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.practice.Event;
import org.clusterwright.prove.Fault.Kind;
import org.clusterwright.prove.trial.FencingJudge;
import org.clusterwright.prove.trial.FencingJudge.Method;
import org.clusterwright.prove.trial.FencingJudge.Report;
import org.clusterwright.status.PacemakerView.Resource;

/** Decides whether a test passed. Who lost power is taken from the hardware, never from the cluster's own belief, and the prediction plays no part. */
public final class Judge {
	private static final String NO_DISK = ": its disk is not on ";

	private final Subject subject;
	private final Recording recording;
	private final Testimony log;
	private final List<Fault> faults = new ArrayList<>();

	private Judge(Subject subject, Recording recording) {
		this.subject = subject;
		this.recording = recording;
		log = new Testimony(recording.logs(), recording.begun(), subject::called);
	}

	/** Empty if the test passed; otherwise causes come before their consequences. */
	public static List<Fault> faults(Subject subject, Exercise exercise, Recording recording) {
		Judge judge = new Judge(subject, recording);
		synchronized (subject) {
			judge.judge(exercise);
		}
		return judge.faults.stream().distinct().sorted(Comparator.comparing(Fault::kind)).toList();
	}

	private void judge(Exercise exercise) {
		switch (exercise) {
			case Exercise.Death death -> death(death);
			case Exercise.Split split -> split(split);
			case Exercise.Outage outage -> outage();
			case Exercise.LoneStart lone -> loneStart(lone.node().name().value());
			case Exercise.ColdStart cold -> coldStart();
			case Exercise.Move move -> move(move);
			case Exercise.ByHand hand -> throw new IllegalArgumentException("there is no recording of a test that needs " + hand.needs());
		}
		ranTwice();
		if (!(exercise instanceof Exercise.LoneStart)) {
			servicesAreBack();
			for (ClientResult result : recording.clients()) {
				if (result.hasFailed()) {
					add(Kind.SERVICE_DOWN, result.sentence().replaceFirst("\\.$", ""), false);
				}
			}
			if (faults.isEmpty()) {
				unanswered();
			}
		}
	}

	private void death(Exercise.Death death) {
		String victim = death.victim().name().value();
		boolean unplugged = death.parts().getLast().kind() == Part.Kind.POWER;
		nobodyElseIsOff(List.of(victim));
		boolean off = unplugged ? outletsWereOff(death) : recording.poweredOff().contains(victim);
		String but = unplugged ? "the outlets that feed it were never all off" : "it never lost power";
		fencing(victim, death.method().map(Method::of), Optional.of(but).filter(b -> !off));
		if (death.method().isEmpty()) {
			neverRan(subject.movable(victim).stream().map(Subject.Service::id).toList());
		}
	}

	/** A node without power cannot show that it would have lost it, but its outlets can. */
	private boolean outletsWereOff(Exercise.Death death) {
		int feeding = Wiring.of(subject.cluster()).supplies(death.victim()).size();
		for (Event event : recording.journal()) {
			if (event.node().equals(death.victim().name().value())) {
				feeding += event.kind() == Event.Kind.OUTLET_ON ? 1 : event.kind() == Event.Kind.OUTLET_OFF ? -1 : 0;
			}
			if (feeding == 0) {
				return true;
			}
		}
		return false;
	}

	/** The same judge as Run Test's, which here also hears the hardware. */
	private void fencing(String node, Optional<Method> method, Optional<String> keptPower) {
		List<String> failed = log.devices(Testimony.DEVICE_FAILED, node);
		Report report = log.about(Testimony.FENCED, node).isEmpty() ? Report.NOT_FENCED : Report.FENCED;
		FencingJudge.judge(node, method, new FencingJudge.Evidence(false, report,
				log.devices(Testimony.DEVICE_WORKED, node), failed, keptPower)).ifPresent(ruling -> {
					switch (ruling.flaw()) {
						case NOT_FENCED -> add(Kind.NOT_FENCED, recording.powerCuts().stream().anyMatch(this::isMisfire)
								? node + " itself was never fenced" : ruling.text() + (failed.isEmpty() ? within() : ""), false);
						case WRONG_METHOD, UNPROVEN -> add(Kind.WRONG_METHOD,
								Character.toUpperCase(ruling.text().charAt(0)) + ruling.text().substring(1), false);
						case DISABLED, ONLY_REPORTED -> add(Kind.NOT_FENCED, ruling.text(), true);
					}
				});
	}

	/** What a silent node runs is unknown: it may be running a service a second time. */
	private void unanswered() {
		for (Snapshot snapshot : List.of(recording.before(), recording.after())) {
			snapshot.running().stream().filter(n -> snapshot.view(n).isEmpty())
					.forEach(n -> add(Kind.NODE_LOST, "Pacemaker on " + n + " did not answer, so what runs there is unknown", false));
		}
	}

	private void split(Exercise.Split split) {
		String node = split.node().name().value();
		List<String> off = recording.poweredOff();
		List<String> nodes = subject.nodes();
		if (nodes.size() == 2 && race(nodes.getFirst(), nodes.getLast(), split.command().isPresent())) {
			return;
		}
		nobodyElseIsOff(off.stream().filter(n -> isRequested(n) && (n.equals(node) || nodes.size() == 2 && off.size() == 1)).toList());
		log.of(Testimony.FENCED).stream().map(Testimony.Line::node).filter(n -> !off.contains(n)).forEach(n -> fencing(n, Optional.empty(), Optional.of("it never lost power")));
		if (off.isEmpty() && log.of(Testimony.FENCED).isEmpty()) {
			fencing(node, Optional.empty(), Optional.empty());
		}
	}

	/** Two nodes that both try to fence the other at once. If the survivor could have been hit, it was only lucky. */
	private boolean race(String one, String other, boolean bothCanFence) {
		List<String> off = recording.poweredOff();
		if (off.isEmpty() || !aimed(one, other) || !aimed(other, one) || recording.powerCuts().stream().anyMatch(this::isMisfire)) {
			return false;
		}
		// The loser may die before it can log its delay.
		boolean delayed = !log.of(Testimony.DELAYED).isEmpty() || subject.mayDelayFencing();
		String advice = "Add a delay, such as 'delay 15s', to the first fence call of exactly one node";
		if (off.size() == 2) {
			add(Kind.RACE, one + " and " + other + " fenced each other, and both lost power" + (delayed ? " despite the delay. " : ". ") + advice, !delayed);
			return true;
		}
		if (bothCanFence && !delayed && log.of(Testimony.DEVICE_FAILED).isEmpty()) {
			add(Kind.RACE, one + " and " + other + " tried to fence each other at the same time, and only luck saved one of them. " + advice, true);
			return true;
		}
		return false;
	}

	private boolean aimed(String node, String target) {
		return log.says(node, Testimony.REQUESTED, target) || recording.powerCuts().stream().anyMatch(cut -> cut.by().equals(node) && cut.node().equals(target));
	}

	/** Whether the node that asked a device to switch off wanted to fence some other node than the one that went dark. */
	private boolean isMisfire(Event cut) {
		List<String> targets = targets(cut.by());
		return !targets.isEmpty() && !targets.contains(cut.node());
	}

	/** A node that requested no fencing itself runs the agent for the one that did. */
	private List<String> targets(String node) {
		List<Testimony.Line> requests = log.of(Testimony.REQUESTED);
		boolean delegate = requests.stream().noneMatch(l -> l.host().equals(node));
		return requests.stream().filter(l -> delegate ? !l.node().equals(node) : l.host().equals(node)).map(Testimony.Line::node).distinct().toList();
	}

	private void outage() {
		nobodyElseIsOff(List.of());
		List<String> lost = log.of(Testimony.LOST).stream().map(Testimony.Line::node).distinct().sorted().toList();
		if (!lost.isEmpty()) {
			add(Kind.NODE_LOST, lost.size() > 1 ? "The cluster split: " + listed(lost) + " lost contact with each other" : lost.getFirst() + " dropped out of the cluster", false);
		}
		lost.stream().filter(n -> isRequested(n) && log.about(Testimony.FENCED, n).isEmpty() && !recording.poweredOff().contains(n))
				.forEach(n -> fencing(n, Optional.empty(), Optional.empty()));
	}

	private void loneStart(String node) {
		List<String> targets = targets(node);
		if (!targets.isEmpty()) {
			add(Kind.DID_NOT_WAIT, node + " did not wait: it began to fence " + listed(targets), true);
		} else if (recording.after().view(node).filter(v -> v.elected()).isEmpty()) {
			add(Kind.NODE_LOST, "The cluster software did not start on " + node, false);
		} else if (recording.after().view(node).orElseThrow().quorate()) {
			add(Kind.DID_NOT_WAIT, node + " did not wait: it has quorum by itself", true);
		}
	}

	private void coldStart() {
		nobodyElseIsOff(List.of());
		if (recording.poweredOff().isEmpty() && !(recording.after().isAgreed() && recording.after().running().equals(subject.nodes()))) {
			add(Kind.NODE_LOST, "The nodes did not form a cluster again", false);
		}
		neverRan(recording.before().services().stream().map(Resource::id).toList());
	}

	private void move(Exercise.Move move) {
		nobodyElseIsOff(List.of());
		Subject.Service service = subject.service(move.service());
		String to = move.to().name().value();
		if (!recording.after().nodesOf(service.id()).contains(to)) {
			add(Kind.NOT_MOVED, service.name() + " did not move to " + to + cause(service.id(), List.of(to)).orElse(""), false);
		} else if (move.live() && recording.events(Event.Kind.STARTED).stream().anyMatch(e -> e.subject().equals(service.id()))) {
			add(Kind.NOT_MOVED, service.name() + " was restarted on " + to + " instead of migrating", false);
		}
	}

	private void nobodyElseIsOff(List<String> meant) {
		for (Event cut : recording.powerCuts()) {
			if (isMisfire(cut)) {
				add(Kind.WRONG_NODE, "The wrong node was fenced: " + cut.by() + " aimed at " + listed(targets(cut.by())) + ", but " + cut.subject() + " powered off " + cut.node(), true);
			} else if (!isRequested(cut.node()) && !meant.contains(cut.node())) {
				// Not certain: a starved node may lose its last lines with its power.
				add(Kind.WRONG_NODE, "The wrong node was fenced: " + cut.subject() + " powered off " + cut.node() + ", which no node had requested", false);
			} else if (!meant.contains(cut.node())) {
				add(Kind.NODE_LOST, cut.node() + " was fenced, but should have stayed up", false);
			}
		}
	}

	private boolean isRequested(String node) {
		return !log.about(Testimony.REQUESTED, node).isEmpty();
	}

	private String within() {
		return " within " + Times.seconds(recording.ended() - recording.begun());
	}

	private void ranTwice() {
		List<Event> seen = recording.events(Event.Kind.RAN_TWICE);
		seen.forEach(e -> add(Kind.RAN_TWICE, e.text(), !recording.isSlow()));
		for (Resource service : recording.after().services()) {
			List<String> nodes = recording.after().nodesOf(service.id());
			if (nodes.size() > 1 && seen.stream().noneMatch(e -> service.members().contains(e.subject()))) {
				add(Kind.RAN_TWICE, subject.name(service.id()) + " runs on " + listed(nodes) + " at the same time", false);
			}
		}
	}

	/** What ran before must run again, unless the design lets it run only on nodes that are gone. */
	private void servicesAreBack() {
		List<String> left = recording.after().running();
		Map<String, List<String>> byCause = new LinkedHashMap<>();
		for (Resource resource : recording.before().resources()) {
			List<String> before = recording.before().nodesOf(resource.id());
			List<String> after = recording.after().nodesOf(resource.id());
			List<String> allowed = subject.service(resource.id()).map(Subject.Service::allowed).orElseGet(() -> subject.nodes().stream().filter(n -> !resource.banned().contains(n)).toList());
			List<String> candidates = left.stream().filter(resource.cloned() ? before::contains : allowed::contains).toList();
			boolean down = resource.cloned() ? !after.containsAll(candidates) : after.isEmpty() && (!candidates.isEmpty() || left.isEmpty());
			if (down && !before.isEmpty()) {
				byCause.computeIfAbsent(left.isEmpty() ? ": no node is left" : cause(resource.id(), candidates).orElse(""), c -> new ArrayList<>()).add(subject.name(resource.id()));
			}
		}
		byCause.forEach((cause, names) -> add(Kind.SERVICE_DOWN, listed(names) + " did not come back" + cause, cause.startsWith(NO_DISK)));
	}

	private void neverRan(List<String> ids) {
		for (String id : ids) {
			if (recording.before().nodesOf(id).isEmpty() && recording.after().nodesOf(id).isEmpty()) {
				add(Kind.SERVICE_DOWN, subject.name(id) + " did not start at all" + cause(id, subject.nodes()).orElse(""), false);
			}
		}
	}

	/** Why a resource runs on none of these nodes, as the end of a sentence. */
	private Optional<String> cause(String id, List<String> nodes) {
		List<String> members = recording.before().resources().stream().filter(r -> r.id().equals(id)).flatMap(r -> r.members().stream()).toList();
		return subject.service(id).filter(s -> !nodes.isEmpty() && nodes.stream().noneMatch(s.possible()::contains)).map(s -> NO_DISK + listed(nodes))
				.or(() -> recording.events(Event.Kind.REFUSED).stream().filter(e -> members.contains(e.subject())).findFirst().map(e -> NO_DISK + e.node()))
				.or(() -> log.of(Testimony.START_FAILED).stream().filter(l -> members.contains(l.word("service"))).findFirst().map(l -> ": " + l.word("service") + " failed to start on " + l.node()));
	}

	private void add(Kind kind, String text, boolean certain) {
		faults.add(new Fault(kind, text, certain));
	}
}
