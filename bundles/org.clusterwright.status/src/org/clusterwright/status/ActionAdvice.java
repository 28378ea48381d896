package org.clusterwright.status;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.why.BlockKind;
import org.clusterwright.model.why.Blocker;
import org.clusterwright.status.readers.CrmMon;

/** Which action solves which problem, on the stack and in the state of one cluster. */
public final class ActionAdvice {
	/** Stands for an apply that sets up a node or its storage. */
	private static final String REFILL = "refill";
	/** What works with the managers that do not get every action. */
	private static final Map<String, Set<String>> OFFERED = Map.of("rgmanager", Set.of("move", "enable", "disable",
			"maintenance", "split-brain", "fence", "confirm-fenced"));
	/** Without quorum these are refused, or start nothing. */
	private static final Set<String> NEED_QUORUM = Set.of("fence", "confirm-fenced", "enable", "cleanup", "move");
	private static final int BOOT_MINUTES = 10;
	private static final String THEN = "Then run";
	private static final String LATER = "When the work is done, run";
	private static final String THAT = "To do that, run";
	private static final String TEST = "To see whether the fence devices answer, run";

	private final ClusterStatus status;
	/** Actions go by the design's stack, so none works on a cluster that runs the other. */
	private final boolean isOtherStack;

	public ActionAdvice(ClusterStatus status) {
		this.status = status;
		String running = status.pacemaker().isPresent() ? "Pacemaker" : "rgmanager";
		isOtherStack = status.knowsServices() && !running.equals(status.design().manager());
	}

	private boolean isOffered(String action) {
		return OFFERED.getOrDefault(status.design().manager(), Set.of(action)).contains(action);
	}

	/** @param words what stands for each placeholder in the concern's texts */
	public List<AdvisedAction> of(Concern concern, Map<String, String> words) {
		String node = words.get("node");
		String service = words.get("service");
		return switch (concern) {
			case NODE_DOWN -> mayComeBack(node) ? nodeDown(node) : both(nodeDown(node),
					refill("If it is beyond repair, put a blank machine of that name in its place, and run"));
			case NODE_SILENT -> hasQuorum() ? List.of() : regainQuorum();
			case NOT_INSTALLED -> refill("If it is a blank machine that replaces the node, run");
			case DISK_LOST -> refill("Once a blank disk is in its place, run");
			case NETWORK_DOWN -> leaveLostLink(node, words.get("link"));
			case BOND_DOWN -> leaveLostLink(node, words.get("bond"));
			case MIXED_VERSIONS -> upgrade();
			case OLD_VERSION -> apply("Or run");
			case SERVICE_MISSING -> apply("To add it, run");
			case NOT_MEMBER, NOT_RUNNING, TOO_OLD -> start(node);
			case NO_QUORUM -> hasQuorum() ? startAll() : regainQuorum();
			case FENCING -> hasQuorum() ? confirmFenced(node) : regainQuorum();
			case FENCING_STUCK -> stuckFencing(node);
			case FENCING_OFF, FENCING_PENDING -> operate(TEST, "check-fencing");
			case FENCING_FAILED -> both(operate(TEST, "check-fencing"),
					operate("Or, once it is a member, run", "cleanup", node));
			case FENCE_STOPPED -> fenceDevice(service);
			case SPLIT_BRAIN -> operate("To compare the copies and recover, run", "split-brain", words.get("replica"));
			case STANDALONE -> lastResort(operate("If it is there, run", "split-brain", words.get("replica")));
			case FAILED -> both(operate(THAT, "disable", service), operate(THEN, "enable", service));
			case RESOURCE_STOPPED -> both(status.monitor().stream().flatMap(monitor -> monitor.failCounts().stream())
					.anyMatch(count -> count.resource().equals(service)) || !words.getOrDefault("failure", "").isEmpty()
							? operate(THEN, "cleanup", service) : List.of(), clearIfBanned(service));
			case RESOURCE_FAILED, BARRED, FAIL_COUNT -> operate(THEN, "cleanup", service);
			case MAINTENANCE -> operate(THAT, "maintenance", "off");
			case BY_HAND, GUEST_OFF -> operate(THAT, "enable", service);
			case STOPPED -> both(mayBeDisabled(service)
					? operate("If it is disabled and is needed, run", "enable", service) : List.of(),
					clearIfBanned(service));
			case WRONG_NODE -> isMovable(service) ? operate("To move it, run", "move", service) : List.of();
			case AWAY -> isMovable(service) ? operate(THAT, "move", service, words.get("planned")) : List.of();
			case APPLY_SILENT, APPLY_UNFINISHED -> words.containsKey("rollback") && status.hasDesign()
					? command("To finish it, run", "rollback")
					: !upgrade().isEmpty() ? upgrade() : apply("To finish it, run");
			case JOB_SILENT, JOB_UNFINISHED -> resume(words.get("job").split(" "));
			default -> List.of();
		};
	}

	/** @param words what stands for each placeholder in the obstacle's texts */
	public List<AdvisedAction> of(FailoverObstacle obstacle, Map<String, String> words) {
		String node = words.get("node");
		String resource = words.get("resource");
		return switch (obstacle) {
			case NOT_RUNNING, NO_QUORUM -> startAll();
			case OFFLINE -> start(node);
			case LAST_NODE, QUORUM_AT_RISK -> status.nodes().stream()
					.filter(other -> status.health(other) != ClusterStatus.Health.MEMBER)
					.flatMap(other -> start(other.name()).stream()).distinct().toList();
			case NOT_FENCED_YET -> confirmFenced(node);
			case FENCING_OFF, FENCING_FAILED, FENCE_LEVELS_UNKNOWN -> operate(TEST, "check-fencing");
			case FENCE_DEVICE_DOWN -> fenceDevice(words.get("device"));
			case NO_FENCE_DEVICE -> apply("To apply it, run");
			case MAINTENANCE -> operate(THAT, "maintenance", "off");
			case NODE_MAINTENANCE -> operate(LATER, "maintenance", "off", node);
			case UNMANAGED, FROZEN -> operate(LATER, "maintenance", "off", resource);
			case BY_HAND, STORAGE_STOPPED -> operate(THAT, "enable", resource);
			case STANDBY -> operate(LATER, "unstandby", node);
			case BAN -> operate("To clear it, run", "clear", resource);
			case FAIL_COUNT -> operate(THEN, "cleanup", resource);
			default -> List.of();
		};
	}

	/** The action that cures it or, if only the agent's log can tell more, the command that reads that. */
	public List<AdvisedAction> of(Blocker cause) {
		return switch (cause.kind()) {
		case OFFLINE, SHUTDOWN_LOCK -> start(cause.node());
		case PROMOTION_SCORE -> readLogs("To read that log, run");
		default -> cause.action().isEmpty() ? List.of() : operate(THAT, cause.action().toArray(String[]::new));
		};
	}

	List<AdvisedAction> readLogs(String lead) {
		return command(lead, "logs", "--events");
	}

	private List<AdvisedAction> resume(String... job) {
		return switch (job[0]) {
			case "confirm-fenced" -> confirmFenced(job[job.length - 1]);
			case "fence" -> lastResort(operate("If the node still has to be fenced, run", job));
			default -> both(operate("To finish the job, add the options that it had, and run", job),
					job[0].equals("start") ? List.of() : operate("To give it up, run", "start"));
		};
	}

	private boolean isLastMember(String node) {
		return status.report().filter(report -> report.onlineNodes().equals(List.of(status.uname(node)))).isPresent();
	}

	private List<AdvisedAction> leaveLostLink(String node, String device) {
		return new LostLink(status, node, device).callsForStandby()
				? operate("To move its services away meanwhile, run", "standby", node) : List.of();
	}

	/** Another attempt comes first only if there is reason to think that it would work. */
	private List<AdvisedAction> stuckFencing(String node) {
		if (isLastMember(node)) {
			return confirmFenced(node);
		}
		List<AdvisedAction> again = operate("Once a device works, run", "fence", node);
		return new LostNodeDevices(status).areOutOfReach(node) ? both(confirmFenced(node), again)
				: both(again, confirmFenced(node));
	}

	private List<AdvisedAction> confirmFenced(String node) {
		if (isLastMember(node)) {
			return operate("No other node could fence it. Once what has failed to stop there is repaired, run",
					"cleanup", node);
		}
		List<FenceEvent> own = status.fenceHistory().stream().filter(event -> event.target().equals(node)).toList();
		if (own.stream().anyMatch(FenceEvent::isPending) && own.stream().noneMatch(one -> one.isOpenFailure(own))) {
			// The first attempt may still work.
			return List.of();
		}
		return lastResort(operate("If no device can fence " + VisibleText.of(node)
				+ ", cut its power first: confirming a node that still runs destroys data. Once it is off, run",
				"confirm-fenced", node));
	}

	/** One node can only be started into a cluster that runs. */
	private List<AdvisedAction> start(String node) {
		if (PacemakerJudge.newerThan(status, node).isPresent()) {
			return !upgrade().isEmpty() ? upgrade() : operate("To update it and let it join, run", "update", node);
		}
		return hasQuorum() ? operate("When the machine is ready to join, run", "start", node) : startAll();
	}

	/** Debian 13 has Pacemaker 3, whose feature sets begin at 3.20. */
	private List<AdvisedAction> upgrade() {
		return status.hasDesign() && !status.isPractice() && DebianUpgrade.endsAt(status.design().stack())
				&& status.nodes().stream().flatMap(node -> node.facts().failover().featureSet.stream())
						.anyMatch(own -> own.major() == 3 && own.minor() < 20)
								? command("To finish the upgrade to Debian 13, run", "apply", "--upgrade") : List.of();
	}

	private boolean hasQuorum() {
		return status.managers().stream()
				.anyMatch(manager -> manager.facts().membership().filter(Membership::quorate).isPresent());
	}

	private List<AdvisedAction> startAll() {
		return operate("When the machines are ready, run", "start");
	}

	/** A node that is being fenced, or has just been, usually boots and joins by itself. */
	private boolean mayComeBack(String node) {
		return status.fenceHistory().stream().filter(event -> event.target().equals(node)).anyMatch(event -> event
				.isPending() || event.hasSucceeded() && !event.isByHand() && FenceLoop.time(event)
						.anyMatch(time -> Duration.between(status.time(), time).abs().toMinutes() < BOOT_MINUTES));
	}

	/** A lost quorum and a fencing are told as effects of the missing node, so its advice has their cures. */
	private List<AdvisedAction> nodeDown(String node) {
		if (!hasQuorum()) {
			return regainQuorum();
		}
		return status.monitor().filter(monitor -> monitor.is(status.uname(node), "unclean")).isPresent()
				? both(operate(TEST, "check-fencing"), confirmFenced(node)) : start(node);
	}

	private List<AdvisedAction> regainQuorum() {
		return both(startAll(),
				lastResort(operate("Only if you know that the missing nodes are off, run", "start", "--alone")));
	}

	private List<AdvisedAction> fenceDevice(String id) {
		if (status.monitor().flatMap(monitor -> monitor.member(id)).filter(device -> !device.isMeantToRun())
				.isPresent()) {
			return operate("To enable it, run", "enable", id);
		}
		return both(both(operate(THEN, "cleanup", id), clearIfBanned(id)),
				operate("To see whether it answers, run", "check-fencing", id));
	}

	private boolean mayBeDisabled(String service) {
		return status.why(service, Optional.empty()).map(why -> why.chains().stream()
				.anyMatch(chain -> chain.cause().kind() == BlockKind.DISABLED))
				.orElseGet(() -> status.report().stream().allMatch(report -> report.resources().stream()
						.flatMap(top -> top.instances().stream()).anyMatch(CrmMon.Instance::isDisabled)));
	}

	private List<AdvisedAction> clearIfBanned(String name) {
		List<String> ids = Stream.concat(Stream.of(name), status.design().services().stream()
				.filter(service -> service.name().equals(name)).flatMap(service -> service.resources().stream()))
				.toList();
		return status.monitor().stream().flatMap(monitor -> monitor.bans().stream())
				.anyMatch(ban -> ban.id().startsWith("cli-") && ids.contains(ban.resource()))
						? operate("To end its ban, run", "clear", name) : List.of();
	}

	/** The cluster cannot move a guest that somebody else has started. */
	private boolean isMovable(String name) {
		return status.services().stream().anyMatch(placed -> placed.name().equals(name)
				&& placed.state().filter(state -> !state.nodes().isEmpty()).isPresent());
	}

	private List<AdvisedAction> refill(String lead) {
		return isOffered(REFILL) && status.design().managesStorage() ? lastResort(apply(lead)) : List.of();
	}

	private List<AdvisedAction> apply(String lead) {
		return status.hasDesign() ? command(lead, "apply") : List.of();
	}

	private List<AdvisedAction> operate(String lead, String... words) {
		if (!isOffered(words[0]) || NEED_QUORUM.contains(words[0]) && !hasQuorum()) {
			return List.of();
		}
		return command(lead, "operate", words);
	}

	private List<AdvisedAction> command(String lead, String verb, String... words) {
		String command = new AdvisedCommand(verb, status.hasDesign() ? AdvisedCommand.DESIGN : AdvisedCommand.ADDRESS,
				List.of(words)).forPractice(status.isPractice()).line();
		return isOtherStack ? List.of() : List.of(
				new AdvisedAction(command, lead + " \"" + command + "\".", lead, verb, List.of(words), false));
	}

	private static List<AdvisedAction> lastResort(List<AdvisedAction> actions) {
		return actions.stream().map(AdvisedAction::asLastResort).toList();
	}

	private static List<AdvisedAction> both(List<AdvisedAction> first, List<AdvisedAction> second) {
		return Stream.concat(first.stream(), second.stream()).toList();
	}
}
