package org.clusterwright.status;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.PracticeAgents;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.why.Explainer;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.status.NodeState.Contact;
import org.clusterwright.status.PlannedCluster.Node;
import org.clusterwright.status.PlannedCluster.Service;
import org.clusterwright.status.ServiceState.Phase;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.FailureCause;
import org.clusterwright.status.state.ShownState;

/** The whole cluster at a moment: what its nodes say, compared with each other and with the design. */
public final class ClusterStatus {
	/** How a node is, from all that is known. */
	public enum Health {
		/** A member of the cluster. */
		MEMBER,
		/** It runs without the cluster. */
		OUTSIDE,
		/** Its peers have lost it, and it does not answer. */
		DOWN,
		/** Nobody can say. */
		UNKNOWN
	}

	/**
	 * A service or guest.
	 *
	 * @param planned absent for what is not in the design
	 * @param state   as the cluster's manager has it; absent where that says nothing of it
	 * @param nodes   where it runs, by the design's names, also behind the manager's back
	 * @param lost    where it ran until that node went down; the manager says so until it has moved it
	 */
	public record Placed(String name, Optional<Service> planned, Optional<ServiceState> state, List<String> nodes, Optional<String> lost) {
		public Placed {
			nodes = List.copyOf(nodes);
		}

		public boolean isRunning() {
			return !nodes.isEmpty();
		}
	}

	/** Nodes say something every two seconds. */
	private static final Duration LATE = Duration.ofSeconds(4);
	private static final int MOST_NAMES = 6;
	private static final Duration STALE = Duration.ofSeconds(5);
	private static final Set<FailoverObstacle> UNREAD = Set.of(FailoverObstacle.NO_ANSWER, FailoverObstacle.NOT_READABLE, FailoverObstacle.PARTLY_KNOWN,
			FailoverObstacle.NOT_SIMULATED, FailoverObstacle.VOTES_UNKNOWN, FailoverObstacle.DRBD_UNKNOWN, FailoverObstacle.STRANGER);

	private final PlannedCluster design;
	private final List<NodeState> nodes;
	private final Instant time;
	private final boolean practice;
	private final boolean hasDesign;
	private final Optional<ClusterReadiness> readiness;
	private final Map<String, Set<String>> sight = new LinkedHashMap<>();
	private final Map<String, String> unames = new LinkedHashMap<>();
	private final List<Placed> services;
	private final Optional<ApplyState> apply;
	private final List<Judgement> judgements;
	private final FailoverOutlook failover;
	private final List<StatusCause> causes;
	private final Optional<OffsetDateTime> downSince;
	private final List<String> deadServices;
	private final List<RunDoubt> doubts;
	private final List<String> notKnownToRun;

	/** @param practice the cluster is one without real disks, so none are missed */
	public ClusterStatus(PlannedCluster design, List<NodeState> nodes, Instant time, boolean practice) {
		this(design, nodes, time, practice, true, Optional.empty());
	}

	/** For a cluster that was only read from its nodes, so that nothing can differ from a design. */
	public static ClusterStatus withoutDesign(PlannedCluster read, List<NodeState> nodes, Instant time) {
		return new ClusterStatus(read, nodes, time, false, false, Optional.empty());
	}

	/** With the nodes' answers on whether they could start the resources. */
	public static ClusterStatus of(PlannedCluster design, List<NodeState> nodes, Instant time, boolean practice,
			boolean hasDesign, ClusterReadiness readiness) {
		return new ClusterStatus(design, nodes, time, practice && hasDesign, hasDesign, Optional.of(readiness));
	}

	private ClusterStatus(PlannedCluster design, List<NodeState> nodes, Instant time, boolean practice, boolean hasDesign,
			Optional<ClusterReadiness> readiness) {
		this.readiness = readiness;
		this.hasDesign = hasDesign;
		this.design = design;
		this.nodes = List.copyOf(nodes);
		this.time = time;
		this.practice = practice;
		for (NodeState node : nodes) {
			if (node.answers()) {
				node.facts().membership().ifPresent(m -> sight.put(node.name(), members(m)));
			}
		}
		monitor().ifPresent(m -> m.nodes().forEach(uname -> unames.putIfAbsent(design.called(uname), uname)));
		this.services = new Placement(this).all();
		this.deadServices = Stream.concat(new ClientJudge(this).unserved().stream(), new ReadinessJudge(this).deadUnits().stream()
				.filter(dead -> !dead.isCloned()).map(ReadinessJudge.DeadUnit::top)).toList();
		Judgements found = new Judgements(new ActionAdvice(this)::of);
		new ClientJudge(this).judge(found);
		new NodeJudge(this, found).judge();
		new ReplicaJudge(this, found).judge();
		new BondJudge(this, found).judge();
		new NetworkJudge(this, found).judge();
		new PathJudge(this, found).judge();
		new ServiceJudge(this, found).judge();
		new PacemakerJudge(this, found).judge();
		new ReadinessJudge(this).judge(found);
		report().stream().filter(any -> practice).flatMap(report -> report.resources().stream()).flatMap(top -> top.instances().stream())
				.filter(one -> one.isFenceDevice() && !PracticeAgents.isSimulated(one.agent().substring("stonith:".length())))
				.forEach(device -> found.leaveUnchecked(device.id()));
		List<Judgement> all = hasDesign ? found.ordered() : NoDesign.judgements(found.ordered());
		FailoverOutlook judged = new FailoverJudge(this, all).outlook();
		FailoverOutlook outlook = hasDesign ? judged : NoDesign.outlook(judged);
		List<ApplyState> states = ApplyState.of(nodes);
		this.apply = states.stream().findFirst();
		Optional<ApplyJudge> judge = apply.map(state -> new ApplyJudge(this, state));
		this.judgements = judge.map(j -> j.judgements(all, states)).orElse(all);
		this.failover = judge.map(j -> j.outlook(outlook, judgements())).orElse(outlook);
		this.causes = StatusCause.of(new Symptoms(this).all(List.of(), Map.of()));
		List<OffsetDateTime> stops = down().stream().flatMap(id -> explainer().flatMap(cib -> cib.downSince(id)).stream()).toList();
		this.downSince = stops.stream().max(Comparator.naturalOrder()).filter(last -> stops.size() == down().size());
		this.doubts = List.copyOf(new RunDoubts(this, all).all());
		this.notKnownToRun = RunDoubts.unknown(this, doubts);
	}

	private Set<String> members(Membership membership) {
		Set<String> names = new HashSet<>();
		for (Membership.Member member : membership.members()) {
			if (member.present()) {
				// Corosync may know only an address.
				names.add(design.node(member.name()).or(() -> design.nodes().stream().filter(n -> n.id() == member.id() && !Character.isLetter(member.name().charAt(0))).findFirst()).map(Node::name).orElse(member.name()));
			}
		}
		return names;
	}

	public PlannedCluster design() {
		return design;
	}

	/** Those of the design, in its order. */
	public List<NodeState> nodes() {
		return nodes;
	}

	public Instant time() {
		return time;
	}

	/** False if {@link #design} is only what was read from the nodes. */
	public boolean hasDesign() {
		return hasDesign;
	}

	/** Whether the failover answer is unknown, or a part of the state is, because a node could not be read. */
	public boolean isPartlyUnread() {
		return nodes.stream().anyMatch(n -> n.answers() && n.facts().problems().values().stream().anyMatch(Answer::isDenied))
				|| failover.reply() == FailoverOutlook.Reply.UNKNOWN && failover.reasons().stream().anyMatch(r -> UNREAD.contains(r.obstacle()));
	}

	/** Whether no node has said anything about members or services. */
	public boolean isBlind() {
		return nodes.stream().noneMatch(
				node -> node.answers() && (node.facts().knows(Probe.MEMBERS) || node.facts().knows(Probe.SERVICES)));
	}

	public boolean isPractice() {
		return practice;
	}

	/** All that is worth knowing, the most urgent first. */
	public List<Judgement> judgements() {
		return judgements;
	}

	/** Judgements from elsewhere, without advice that would undo what an apply has begun. */
	public List<Judgement> revised(List<Judgement> others) {
		return apply.map(state -> new ApplyJudge(this, state).revised(others)).orElse(others);
	}

	/** Each cause once, with its effects, the most urgent first. */
	public List<StatusCause> causes() {
		return causes;
	}

	/** With judgements from elsewhere, and for those of holds the words of the action that ends each. */
	public List<StatusCause> causes(List<Judgement> others, Map<Judgement, List<String>> cures) {
		return others.isEmpty() ? causes : StatusCause.of(new Symptoms(this).all(others, cures));
	}

	/** Empty unless a node has shown crm_mon's report, and a controller is elected. */
	public Optional<CrmMon> report() {
		return monitor().filter(MonitorReport::isElected).map(known -> known.report);
	}

	/** In the same terms as a saved status, with the cluster's names for its resources. */
	public ShownState state() {
		return monitor().map(known -> known.state).orElseGet(() -> new Placement(this).ofRgmanager());
	}

	/** What is meant to run, and runs or is promoted nowhere, or whose unit is dead, or that answers no client. A part without quorum cannot know that. */
	public List<String> down() {
		return Stream.concat(state().down().stream(), deadServices.stream()).distinct().toList();
	}

	/** A sentence that names what is {@link #down}. */
	public Optional<String> outage() {
		return Optional.of(down()).filter(ids -> !ids.isEmpty()).map(ids -> "Down: " + VisibleText.of(String.join(", ", ids))
				+ downSince.map(DateTimeFormatter.ofPattern("', since at least' MMM d HH:mm:ss", Locale.US)::format).orElse("") + ".");
	}

	/** Wherever something is listed as running without evidence. */
	public List<RunDoubt> doubts() {
		return doubts;
	}

	/** The names of the services that are listed as running, and only where that is in doubt. */
	public List<String> notKnownToRun() {
		return notKnownToRun;
	}

	/** Sentences that name those, and say why. */
	public Optional<String> doubt() {
		return Optional.of(notKnownToRun).filter(names -> !names.isEmpty()).map(names -> VisibleText.of("Not known to run: "
				+ (names.size() > MOST_NAMES ? names.size() + " services" : String.join(", ", names)) + ". " + String.join(" ", doubts.stream().filter(doubt -> names.contains(doubt.service()))
						.map(RunDoubt::why).distinct().limit(2).toList())));
	}

	/** By the nodes' clocks, a time since which all of {@link #down} has been down. It may have begun earlier. */
	public Optional<OffsetDateTime> downSince() {
		return downSince;
	}

	/** Empty unless a node has shown Pacemaker's CIB. */
	public Optional<Explainer> explainer() {
		return managers().stream().filter(node -> node.hanging(Probe.FAILOVER, time).isEmpty())
				.flatMap(node -> node.facts().failover().explainer(design::called).stream()).findFirst();
	}

	/** For a service of the design or any resource. Of a service in several parts, the first that is down counts. */
	public Optional<Explanation> why(String name, Optional<String> node) {
		Stream<String> parts = design.services().stream().filter(service -> service.name().equals(name))
				.flatMap(service -> service.resources().stream());
		Stream<String> clone = Stream.ofNullable(design.clones().get(name));
		return explainer().flatMap(cib -> Stream.of(Stream.of(name), parts, clone).flatMap(ids -> ids).distinct()
				.flatMap(id -> cib.why(id, node).stream()).min(Comparator.comparing(Explanation::isInService)))
				.map(why -> why.with(cause -> FailureCause.of(readiness().on(cause.node()), cause.resource())));
	}

	/** Whether services would come back if a node died now. */
	public FailoverOutlook failover() {
		return failover;
	}

	/** As {@link #failover} answers, except that a cluster which is built of one node is not expected to fail over. */
	public FailoverOutlook.Reply expectedFailover() {
		return failover.reasons().stream().filter(reason -> nodes.size() > 1 || reason.obstacle() != FailoverObstacle.LAST_NODE)
				.map(FailoverOutlook.Reason::reply).findFirst().orElse(FailoverOutlook.Reply.YES);
	}

	/** Whether each node could start each resource, as of the last check. */
	public ClusterReadiness readiness() {
		return readiness.orElse(ClusterReadiness.NONE);
	}

	boolean asksReadiness() {
		return readiness.isPresent();
	}

	/** What Pacemaker's fencer remembers, with the design's names for the nodes. */
	public List<FenceEvent> fenceHistory() {
		return managers().stream().findFirst().flatMap(this::fenceHistory).orElse(List.of());
	}

	/** As one node has it; its times may differ a little from another's. Absent if its Pacemaker has not answered. */
	public Optional<List<FenceEvent>> fenceHistory(NodeState node) {
		return node.facts().failover().monitor.map(m -> m.fencings().stream().map(e -> e.named(design::called)).toList());
	}

	/** Whether a node has said what the cluster's manager knows. */
	public boolean knowsServices() {
		return !managers().isEmpty();
	}

	/** Those of the design in its order, then others. */
	public List<Placed> services() {
		return services;
	}

	public Optional<Severity> worst() {
		return judgements.stream().map(Judgement::severity).findFirst();
	}

	Optional<NodeState> node(String name) {
		return nodes.stream().filter(n -> n.name().equals(name)).findFirst();
	}

	/** Whom each member sees in the cluster, itself included. */
	Map<String, Set<String>> sight() {
		return sight;
	}

	/** Nodes that know of services, those with quorum first. One that is still joining has no controller, and lists all as stopped. */
	List<NodeState> managers() {
		return nodes.stream().filter(n -> n.answers() && n.facts().services().isPresent())
				.sorted(Comparator.comparing((NodeState n) -> n.facts().membership().filter(Membership::quorate).isEmpty())
						.thenComparing(n -> n.facts().failover().monitor.filter(MonitorReport::isElected).isEmpty())
						.thenComparing(n -> n.facts().failover().monitor.filter(m -> m.report.hasQuorum()).isEmpty())).toList();
	}

	/** Pacemaker, where it manages the cluster. */
	Optional<PacemakerState> pacemaker() {
		return managers().stream().findFirst().flatMap(n -> n.facts().pacemaker());
	}

	Optional<MonitorReport> monitor() {
		return managers().stream().findFirst().flatMap(n -> n.facts().failover().monitor);
	}

	/** Pacemaker's name for a node of the design. */
	String uname(String node) {
		return unames.getOrDefault(node, node);
	}

	/** Whether the other members have a node in the cluster; absent where none of them can be asked. */
	public Optional<Boolean> isSeen(String node) {
		List<Set<String>> others = sight.entrySet().stream().filter(s -> !s.getKey().equals(node)).map(Map.Entry::getValue).toList();
		return others.isEmpty() ? Optional.empty() : Optional.of(others.stream().anyMatch(s -> s.contains(node)));
	}

	/** A node that should answer has not done so for longer than it usually takes: what it said last may be wrong by now. */
	public boolean isStale(NodeState node) {
		return node.answers() && node.lastHeard().filter(h -> Duration.between(h, time).compareTo(STALE) > 0).isPresent();
	}

	/** Each node has said all, and just now: where there are no judgements, all is well. */
	public boolean isCertain() {
		return nodes.stream().allMatch(n -> n.answers() && n.hasSaidAll() && n.facts().unreadable().isEmpty() && !isStale(n));
	}

	public Health health(NodeState node) {
		Optional<Boolean> isSeen = isSeen(node.name());
		boolean seen = isSeen.orElse(false);
		boolean asked = isSeen.isPresent();
		// The others know first that a node is dead: what it said last is not true any more.
		boolean late = asked && !seen && node.lastHeard().filter(h -> Duration.between(h, time).compareTo(LATE) > 0).isPresent();
		if (node.answers() && !late) {
			return node.facts().membership().isPresent() ? Health.MEMBER : node.facts().knows(Probe.MEMBERS) ? Health.OUTSIDE : seen ? Health.MEMBER : Health.UNKNOWN;
		}
		return seen ? Health.MEMBER : asked && node.obstacle().filter(Obstacle::isUnreached).isPresent() ? Health.DOWN : Health.UNKNOWN;
	}

	/** Which members do not see each other though both run: each pair once. */
	List<List<String>> partitions() {
		List<List<String>> pairs = new ArrayList<>();
		List<String> members = List.copyOf(sight.keySet());
		for (int i = 0; i < members.size(); i++) {
			for (int j = i + 1; j < members.size(); j++) {
				if (!sight.get(members.get(i)).contains(members.get(j)) && !sight.get(members.get(j)).contains(members.get(i))) {
					pairs.add(List.of(members.get(i), members.get(j)));
				}
			}
		}
		return pairs;
	}

	/**
	 * The node that explains all partitions, because it is starting again after being fenced. corosync begins alone,
	 * and without quorum or an elected Pacemaker the node can run nothing.
	 */
	public Optional<String> rejoining() {
		List<List<String>> pairs = partitions();
		return nodes.stream().filter(n -> !pairs.isEmpty() && pairs.stream().allMatch(pair -> pair.contains(n.name())))
				.filter(n -> n.facts().membership().filter(Membership::quorate).isEmpty()
						&& n.facts().failover().monitor.filter(MonitorReport::isElected).isEmpty())
				.map(NodeState::name).filter(name -> fenceHistory().stream()
						.anyMatch(event -> event.target().equals(name) && event.hasSucceeded() && !event.isUnfencing()))
				.findFirst();
	}

	/** Nobody would see a difference, but for the time. */
	boolean isSame(ClusterStatus other) {
		return judgements.equals(other.judgements) && causes.equals(other.causes) && failover.equals(other.failover) && fenceHistory().equals(other.fenceHistory())
				&& services.equals(other.services) && doubts.equals(other.doubts) && design.equals(other.design) && readiness.equals(other.readiness)
				&& (tableSources().equals(other.tableSources()) || StatusTable.of(this).equals(StatusTable.of(other)));
	}

	/** Cheaper to compare than the table, which an idle window would build every two seconds. */
	private List<?> tableSources() {
		return nodes.stream().map(n -> List.of(n.contact(), n.obstacle(), n.facts(), n.hasSaidAll(), health(n), isStale(n))).toList();
	}

	/** Whether every node has just answered, and all runs as it did then. */
	public boolean runsAsIn(ClusterStatus earlier) {
		return isCertain() && knowsServices() && causes.equals(earlier.causes) && services.equals(earlier.services)
				&& monitor().map(MonitorReport::source).equals(earlier.monitor().map(MonitorReport::source));
	}

	/** Whether any node is connected, or shall be. */
	public boolean isWatched() {
		return nodes.stream().anyMatch(n -> n.contact() != Contact.OFF);
	}

	/** How old the oldest thing is that is shown of nodes that should answer; empty while nothing was heard. */
	public Optional<Instant> heard() {
		return nodes.stream().filter(NodeState::answers).flatMap(n -> n.lastHeard().stream()).min(Instant::compareTo);
	}

	/** In one line, for a title or the first line of a report. */
	public String summary() {
		Optional<ApplyState> running = apply.filter(ApplyState::isRunning);
		return running.map(state -> state.job().map(job -> "running a job (" + job + ")").orElse("applying a change")
				+ ", " + state.position()).orElseGet(this::membersSummary);
	}

	private String membersSummary() {
		if (sight.isEmpty() && nodes.stream().noneMatch(NodeState::answers)) {
			return nodes.stream().anyMatch(n -> n.contact() == Contact.CONNECTING) ? "connecting" : nodes.stream().allMatch(n -> n.contact() == Contact.OFF) || nodes.stream().noneMatch(NodeState::isSilent) ? "not connected" : "no node is responding";
		}
		if (!partitions().isEmpty()) {
			return rejoining().map(node -> node + " was fenced and has not rejoined yet").orElse("the cluster has split");
		}
		long members = nodes.stream().filter(n -> health(n) == Health.MEMBER).count();
		long guests = services.stream().filter(s -> s.planned().filter(Service::guest).isPresent()).count();
		long running = services.stream().filter(s -> s.planned().filter(Service::guest).isPresent() && s.isRunning() && !notKnownToRun.contains(s.name()) && s.state().filter(t -> t.phase() == Phase.FAILED).isEmpty()).count();
		List<String> unknown = nodes.stream().filter(n -> health(n) == Health.UNKNOWN && isSeen(n.name()).isEmpty()).map(NodeState::name).toList();
		if (sight.isEmpty() && !unknown.isEmpty()) {
			boolean unreadable = nodes.stream().anyMatch(n -> n.answers() && n.facts().unreadable().contains(Probe.MEMBERS));
			return (unreadable ? "membership is unknown for " : "no answer yet from ") + Judgements.listed(unknown);
		}
		return members + " of " + nodes.size() + (nodes.size() == 1 ? " node" : " nodes") + " in the cluster" + (guests == 0 || sight.isEmpty() ? "" : ", " + running + " of " + guests + (guests == 1 ? " guest running" : " guests running"));
	}
}
