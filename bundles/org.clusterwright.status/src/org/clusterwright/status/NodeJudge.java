package org.clusterwright.status;

import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.NodeState.Contact;
import org.clusterwright.status.PlannedCluster.Node;
import org.clusterwright.status.readers.Clustat;

/** Judges who is in the cluster, with which configuration, and whether its programs answer. */
final class NodeJudge {
	private static final Duration LEAST_PATIENCE = Duration.ofMinutes(1);
	/** The moment and not the seconds since: what is said changes only when something happens. */
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

	private final ClusterStatus status;
	private final Judgements found;

	NodeJudge(ClusterStatus status, Judgements found) {
		this.status = status;
		this.found = found;
	}

	void judge() {
		status.partitions().forEach(p -> found.add(Concern.PARTITION, Thing.NODE, p.get(0), Optional.of(p.get(0)), "other", p.get(1)));
		for (NodeState node : status.nodes()) {
			if (node.answers()) {
				answering(node);
			} else if (node.contact() == Contact.LOST) {
				lost(node);
			}
		}
		Set<String> strangers = new HashSet<>();
		status.sight().values().forEach(s -> s.stream().filter(n -> status.node(n).isEmpty()).forEach(strangers::add));
		strangers.forEach(s -> node(Concern.STRANGER, s));
		status.nodes().stream().filter(NodeState::answers).filter(this::mayFence)
				.flatMapToLong(n -> n.facts().victim().stream()).distinct()
				.forEach(v -> status.design().nodes().stream().filter(n -> n.id() == v).forEach(n -> node(Concern.FENCING, n.name())));
	}

	/** Without quorum, Pacemaker calls a missing node unclean, but fences it only if its policy lets it go on. */
	private boolean mayFence(NodeState node) {
		if (status.report().isPresent() && node.facts().failover().monitor.filter(own -> !own.isElected()).isPresent()) {
			// Until it has joined, it calls every node unclean, itself too.
			return false;
		}
		return node.facts().membership().filter(seen -> !seen.quorate()).isEmpty()
				|| node.facts().failover().monitor.isEmpty()
				|| status.fenceHistory().stream().anyMatch(FenceEvent::isPending);
	}

	private void node(Concern concern, String name, String... words) {
		found.add(concern, Thing.NODE, name, Optional.of(name), words);
	}

	private void lost(NodeState node) {
		boolean reached = node.obstacle().filter(Obstacle::isUnreached).isEmpty();
		Concern concern = switch (status.health(node)) {
			case MEMBER -> reached ? Concern.NODE_UNKNOWN : isFresh(node) ? Concern.NODE_QUIET : Concern.NODE_HIDDEN;
			case DOWN -> Concern.NODE_DOWN;
			default -> reached && !status.isSeen(node.name()).orElse(true) ? Concern.NODE_LEFT : node.isSilent() ? Concern.NODE_SILENT : Concern.NODE_UNKNOWN;
		};
		node(concern, node.name(), "why", sentence(node.why()), "obstacle", node.obstacle().map(Obstacle::says).orElse(""), "since", node.silentSince().map(s -> " since " + TIME.format(s)).orElse(""), "limit", time(patience()));
	}

	/** Until then the others may still count a dead node as a member. */
	private boolean isFresh(NodeState node) {
		return node.silentSince().filter(s -> Duration.between(s, status.time()).compareTo(patience()) > 0).isEmpty();
	}

	/** The running cluster may have other times than the design. */
	private Duration patience() {
		return status.design().token().compareTo(LEAST_PATIENCE) > 0 ? status.design().token() : LEAST_PATIENCE;
	}

	private void answering(NodeState node) {
		Facts facts = node.facts();
		facts.membership().ifPresent(m -> member(node, m));
		unreadable(node);
		Answer members = facts.problems().get(Probe.MEMBERS);
		if (members != null && facts.knows(Probe.MEMBERS)) {
			node(members.isInstalled() ? Concern.NOT_MEMBER : Concern.NOT_INSTALLED, node.name(), "why", sentence(members.complaint()), "program", "The cluster software (cman or corosync)");
		}
		Answer services = facts.problems().get(Probe.SERVICES);
		boolean rgmanager = services != null && (services.text().contains("<clustat") || services.text().contains("esource Group Manager"));
		// Pacemaker also does the fencing, so it is needed even without services.
		if (rgmanager && services.text().contains(Clustat.TIMED_OUT)) {
			// Without quorum it is expected to block.
			facts.membership().filter(Membership::quorate).ifPresent(m -> node(Concern.UNREADABLE, node.name(), "things", Probe.SERVICES.subject(),
					"why", sentence(services.complaint()), "advice", "Check whether a node still has to be fenced."));
		} else if (services != null && facts.knows(Probe.SERVICES) && facts.membership().isPresent()
				&& (!status.design().services().isEmpty() || !rgmanager && services.isInstalled())) {
			node(services.isInstalled() ? Concern.NOT_RUNNING : Concern.NOT_INSTALLED, node.name(), "why", rgmanager ? "the resource group manager is not running" : sentence(services.complaint()), "program",
					rgmanager ? "rgmanager" : services.isInstalled() ? "The resource manager" : "The resource manager (rgmanager or Pacemaker)");
		}
		for (Probe probe : List.of(Probe.MEMBERS, Probe.FENCING, Probe.SERVICES, Probe.DRBD, Probe.KERNEL)) {
			node.hanging(probe, status.time()).ifPresent(t -> node(Concern.HANGING, node.name(), "time", time(t), "program", switch (probe) {
				case MEMBERS -> "The membership query";
				case FENCING -> facts.failover().sbd.isPresent() ? "sbd" : "fence_tool";
				case SERVICES -> "The service query (clustat or crm_mon)";
				default -> "The DRBD status query";
			}));
		}
	}

	private void unreadable(NodeState node) {
		List<Probe> probes = node.facts().unreadable();
		if (probes.isEmpty()) {
			return;
		}
		Answer first = node.facts().problems().get(probes.getFirst());
		node(Concern.UNREADABLE, node.name(), "things", Judgements.listed(probes.stream().map(Probe::subject).toList()),
				"why", first.code() == 0 ? "the answer is incomplete" : sentence(first.complaint()), "advice",
				first.isDenied() ? "Log in as root, or as a user who may use sudo, and give its password if it wants one."
						: "If it lasts, read the node's log.");
	}

	private void member(NodeState node, Membership membership) {
		PlannedCluster design = status.design();
		if (!membership.quorate()) {
			node(Concern.NO_QUORUM, node.name());
		}
		if (node.facts().failover().suspended) {
			node(Concern.SUSPENDED, node.name());
		}
		if (membership.version().isPresent() && node.facts().failover().outsideFenceDomain) {
			node(Concern.OUTSIDE_FENCE_DOMAIN, node.name());
		}
		if (!membership.cluster().isEmpty() && !membership.cluster().equals(design.name())) {
			node(Concern.OTHER_CLUSTER, node.name(), "found", membership.cluster(), "planned", design.name());
			return;
		}
		Optional<SystemState> system = node.facts().system();
		if (membership.version().isPresent()) {
			long runs = membership.version().getAsLong();
			if (runs != design.version()) {
				node(runs < design.version() ? Concern.OLD_VERSION : Concern.NEW_VERSION, node.name(), "found", String.valueOf(runs), "planned", String.valueOf(design.version()));
			}
			system.filter(s -> s.version().isPresent() && s.version().getAsLong() != runs)
					.ifPresent(s -> node(Concern.NOT_LOADED, node.name(), "found", String.valueOf(s.version().getAsLong()), "planned", String.valueOf(runs)));
		}
		Set<String> mounts = design.node(node.name()).map(Node::mounts).orElse(Set.of());
		if (!status.isPractice() && !node.facts().replicas().isEmpty()) {
			system.ifPresent(s -> mounts.stream().filter(m -> !s.mounts().contains(m)).forEach(m -> found.add(Concern.MOUNT_MISSING, Thing.MOUNT, m, Optional.of(node.name()), "mount", m)));
		}
	}

	/** What a program or a failure said, to stand at the end of a sentence. */
	private static String sentence(String said) {
		String text = said.strip().replaceAll("[.\\s]+$", "");
		return text.isEmpty() ? "nothing" : text;
	}

	static String time(Duration time) {
		return time.toSeconds() < 100 ? time.toSeconds() + " s" : time.toMinutes() < 100 ? time.toMinutes() + " min" : time.toHours() + " h";
	}
}
