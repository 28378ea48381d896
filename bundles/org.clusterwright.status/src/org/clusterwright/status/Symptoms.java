package org.clusterwright.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.why.BlockKind;
import org.clusterwright.model.why.Blocker;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.Symptom.Effect;

/** Turns the judgements and the obstacles to failover into symptoms, and asks "why" for those of services. */
final class Symptoms {
	private static final String UNEXPLAINED = "unexplained stop";
	/** For so long after a fencing, what has not started yet is put down to the lost node. */
	private static final Duration RECOVERY = Duration.ofMinutes(2);
	/** They say more about a node than that it is down. */
	private static final Set<Concern> TELLING = Set.of(Concern.FENCING_STUCK, Concern.TOO_OLD);
	private static final Set<Concern> IDLE = Set.of(Concern.RESOURCE_STOPPED, Concern.STOPPED, Concern.NO_PRIMARY,
			Concern.FENCE_STOPPED, Concern.RESOURCE_FAILED);
	/** An apply or a job sets these for a while. */
	private static final Set<BlockKind> OF_WORK = Set.of(BlockKind.STANDBY, BlockKind.MAINTENANCE,
			BlockKind.ALL_STOPPED, BlockKind.DISABLED, BlockKind.OFFLINE);
	private static final Map<FailoverObstacle, BlockKind> HOLDS = Map.of(FailoverObstacle.STANDBY, BlockKind.STANDBY,
			FailoverObstacle.NODE_MAINTENANCE, BlockKind.NODE_MAINTENANCE,
			FailoverObstacle.UNMANAGED, BlockKind.UNMANAGED);

	private final ClusterStatus status;
	private final Topics topics;
	private final Map<Blocker, Symptom> blockers = new LinkedHashMap<>();

	Symptoms(ClusterStatus status) {
		this.status = status;
		topics = new Topics(status);
	}

	List<Symptom> all(List<Judgement> others, Map<Judgement, List<String>> cures) {
		List<Symptom> judged = status.judgements().stream()
				.sorted(Comparator.comparing(found -> !TELLING.contains(found.concern()))).map(this::of).toList();
		List<Symptom> reasons = status.failover().reasons().stream().map(this::of).toList();
		status.monitor().ifPresent(live -> live.nodes().stream().filter(uname -> live.is(uname, "standby"))
				.map(uname -> new Blocker(BlockKind.STANDBY, "", status.design().called(uname), "", "", ""))
				.forEach(standby -> blockers.putIfAbsent(standby, of(standby, true))));
		Stream<Symptom> drift = others.stream().flatMap(other -> status.revised(List.of(other)).stream()
				.map(found -> new Symptom(alone(found), Effect.of(""), List.of(), List.of(cures
						.getOrDefault(other, List.of()).stream().map(status.design()::called)
						.collect(Collectors.joining(" "))), false)));
		return Stream
				.of(judged.stream(), blockers.values().stream(), reasons.stream(), drift, Stream.of(unexplained()))
				.flatMap(symptoms -> symptoms).toList();
	}

	/** During a move or a recovery, each resource that waits for its turn would otherwise be a problem of its own. */
	private Symptom unexplained() {
		return new Symptom(StatusCause.alone(Severity.WARNING, Concern.RESOURCE_STOPPED.id(), "",
				"Resources are stopped, and no cause was found",
				"The cluster may be about to start them, or waiting for another operation to end.",
				"If that lasts, look for the cause in the logs.",
				new ActionAdvice(status).readLogs("To read them, run")),
				Effect.of(""), List.of(UNEXPLAINED), status.fenceHistory().stream().filter(this::isRecent)
						.map(event -> "node " + event.target()).toList(), true);
	}

	private boolean isRecent(FenceEvent event) {
		return event.isPending() || FenceLoop.time(event)
				.anyMatch(time -> Duration.between(status.time(), time.toInstant()).abs().compareTo(RECOVERY) < 0);
	}

	private boolean mayBeWaiting(Judgement found) {
		return IDLE.contains(found.concern()) && found.concern() != Concern.RESOURCE_FAILED
				&& status.monitor().stream().flatMap(monitor -> monitor.failCounts().stream())
						.noneMatch(count -> count.resource().equals(found.name()))
				&& status.why(found.name(), Optional.empty()).isPresent();
	}

	private static StatusCause alone(Judgement found) {
		return StatusCause.alone(found.severity(), found.concern().id(), found.name(), found.says(), found.means(),
				found.look(), found.actions()).quotingNode(found.concern().quotesNode());
	}

	private Symptom of(Judgement found) {
		List<String> causes = new ArrayList<>();
		if (IDLE.contains(found.concern())) {
			status.why(found.name(), Optional.empty()).filter(why -> !why.isInService() && why.doubt().isEmpty())
					.ifPresent(why -> causes.addAll(blame(why, _ -> true)));
		} else if (found.concern() == Concern.BARRED) {
			status.why(found.name(), found.node())
					.ifPresent(why -> causes.addAll(blame(why, BlockKind.FAILED::equals)));
		}
		boolean isUnexplained = causes.isEmpty() && mayBeWaiting(found);
		causes.addAll(topics.causes(found));
		if (isUnexplained) {
			causes.add(UNEXPLAINED);
		}
		String where = found.name() + found.node().map(node -> " on " + node).orElse("");
		return new Symptom(alone(found), switch (found.concern()) {
		case RESOURCE_STOPPED, STOPPED, LOST -> new Effect("Not running", VisibleText.of(found.name()));
		case OUTDATED, LOCKED_OUT -> new Effect("Out of date", VisibleText.of(where));
		case ALONE -> new Effect("Only one copy", VisibleText.of(where));
		case FENCING -> Effect.of(found.says() + ", and recovery waits for that");
		case BARRED, FAIL_COUNT -> Effect.of("");
		default -> Effect.of(found.says());
		}, topics.of(found), causes, false);
	}

	/** Adds the first cause, and the others that are no matter of configuration. Returns their topics. */
	private List<String> blame(Explanation why, Predicate<BlockKind> counts) {
		List<Blocker> causes = why.chains().stream().map(Explanation.Chain::cause)
				.filter(cause -> counts.test(cause.kind())).toList();
		return causes.stream().filter(cause -> cause == causes.getFirst() || !cause.action().isEmpty()
				|| cause.kind() == causes.getFirst().kind()).map(this::add).toList();
	}

	private String add(Blocker cause) {
		blockers.computeIfAbsent(cause, _ -> of(cause, false));
		return topics.of(cause);
	}

	private Symptom of(Blocker cause, boolean isLatent) {
		boolean isOfWork = OF_WORK.contains(cause.kind())
				&& status.judgements().stream().anyMatch(found -> found.concern().isAboutApply());
		String says = Pattern.compile("^(the|a|no) ").matcher(VisibleText.of(cause.withoutFinding()))
				.replaceFirst(word -> Character.toUpperCase(word.group().charAt(0)) + word.group().substring(1));
		boolean isJudged = topics.of(cause).matches("locked .*|node .*|quorum");
		return new Symptom(StatusCause.alone(Severity.WARNING, cause.kind().id(),
				cause.resource().isEmpty() ? cause.node() : cause.resource(), says,
				cause.finding().isEmpty() ? "" : cause.finding() + ".",
				isOfWork ? "The apply or job that has not ended may have done that. Do not undo it by hand."
						: cause.advice(), isOfWork ? List.of() : new ActionAdvice(status).of(cause))
				.quotingNode(!cause.finding().isEmpty()),
				Effect.of(isJudged ? "" : says + (cause.finding().isEmpty() ? "" : ". " + cause.finding())),
				List.of(topics.of(cause)), topics.causes(cause), isLatent);
	}

	private Symptom of(FailoverOutlook.Reason reason) {
		String resource = reason.words().getOrDefault("resource", "");
		Optional<String> node = Optional.ofNullable(reason.words().get("node"));
		List<String> causes = new ArrayList<>(switch (reason.obstacle()) {
		case STANDBY, NODE_MAINTENANCE, UNMANAGED ->
			List.of(add(new Blocker(HOLDS.get(reason.obstacle()), resource, node.orElse(""), "", "", "")));
		case BAN -> blame(resource, node, BlockKind.BAN, BlockKind.BAN_AFTER_FAILURE);
		case FAIL_COUNT -> blame(resource, node, BlockKind.FAILED);
		case CONSTRAINT -> blame(resource, node, BlockKind.ATTRIBUTE, BlockKind.LOCATION, BlockKind.DATE);
		case NO_PLACE -> blame(reason.words().get("services").split("[, ]")[0], node, BlockKind.FULL,
				BlockKind.FAILED, BlockKind.DISABLED, BlockKind.TICKET,
				BlockKind.PROMOTION_SCORE, BlockKind.UNHEALTHY, BlockKind.APART, BlockKind.NOT_ADMITTED);
		default -> List.<String>of();
		});
		causes.addAll(topics.causes(reason));
		String says = reason.says().replaceFirst("\\.$", "");
		return new Symptom(StatusCause.alone(Severity.WARNING, reason.obstacle().id(), node.orElse(resource), says, "",
				reason.look(), reason.actions()),
				Effect.of(reason.nodes().isEmpty() ? ""
						: says.replaceFirst(": .*", "")), List.of(), causes, false);
	}

	private List<String> blame(String resource, Optional<String> node, BlockKind... kinds) {
		return status.why(resource, node).map(why -> blame(why, List.of(kinds)::contains)).orElse(List.of());
	}
}
