package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.PlannedCluster.Bond;
import org.clusterwright.status.PlannedCluster.Node;
import org.clusterwright.status.PlannedCluster.Replica;
import org.clusterwright.status.ReplicaState.Peer;

/** The state of a cluster as a table with a column for each node, to be read at a glance: what differs between the nodes stands side by side. */
public record StatusTable(List<String> nodes, List<Row> rows) {
	/** @param thing and {@code name} say what of the design it is about */
	public record Row(String label, Thing thing, String name, List<Cell> cells) {
		public Row {
			cells = List.copyOf(cells);
		}
	}

	/** @param worst of what is said about it; absent where all is well */
	public record Cell(String text, Optional<Severity> worst) {
	}

	/** The row whose words change all the time. */
	public static final String MACHINE = "machine";

	private static final String NOTHING = "-";
	private static final String GUESTS = "Guests";

	public StatusTable {
		nodes = List.copyOf(nodes);
		rows = List.copyOf(rows);
	}

	/** Spaces separate the services of a node, which is what scripts that read the command line's table expect. */
	public static StatusTable of(ClusterStatus status) {
		return of(status, " ");
	}

	/** Commas separate the services of a node, and those that are not known to run are marked. */
	public static StatusTable withCommas(ClusterStatus status) {
		return of(status, ", ");
	}

	private static StatusTable of(ClusterStatus status, String separator) {
		List<Row> rows = new ArrayList<>();
		PlannedCluster design = status.design();
		rows.add(row(status, "Cluster", Thing.NODE, "", n -> member(status, n)));
		if (status.services().stream().anyMatch(s -> s.planned().filter(PlannedCluster.Service::guest).isPresent())) {
			rows.add(row(status, GUESTS, Thing.SERVICE, "", n -> running(status, n, true, separator)));
		}
		if (status.services().stream().anyMatch(s -> s.planned().filter(p -> !p.guest()).isPresent() || s.planned().isEmpty())) {
			rows.add(row(status, "Services", Thing.SERVICE, "", n -> running(status, n, false, separator)));
		}
		rows.add(row(status, "Promoted", Thing.CLUSTER, "", n -> promoted(status, n, separator)));
		for (Replica replica : design.replicas()) {
			rows.add(row(status, replica.name(), Thing.REPLICA, replica.name(), n -> replica(n, replica)));
		}
		for (String bond : design.nodes().stream().flatMap(n -> n.bonds().stream()).map(Bond::name).distinct().toList()) {
			rows.add(row(status, bond, Thing.BOND, bond, n -> n.facts().bonds().stream().filter(b -> b.name().equals(bond)).findFirst().map(StatusTable::bond).orElseGet(() -> plain(status, n, bond))));
		}
		if (status.nodes().stream().anyMatch(n -> n.facts().membership().filter(m -> m.version().isPresent()).isPresent())) {
			rows.add(row(status, "Configuration", Thing.NODE, "version", n -> n.facts().membership().map(Membership::version).filter(OptionalLong::isPresent).map(v -> "version " + v.getAsLong()).orElse(NOTHING)));
		}
		rows.add(row(status, "Machine", Thing.NODE, MACHINE, n -> n.facts().system().map(StatusTable::machine).orElse(NOTHING)));
		rows.removeIf(r -> r.cells().stream().allMatch(c -> c.text().isEmpty() || c.text().equals(NOTHING)));
		return new StatusTable(design.nodes().stream().map(Node::name).toList(), rows);
	}

	private static Row row(ClusterStatus status, String label, Thing thing, String name, Function<NodeState, String> text) {
		List<Cell> cells = new ArrayList<>();
		for (NodeState node : status.nodes()) {
			boolean known = node.answers() || label.equals("Cluster") || thing == Thing.SERVICE;
			cells.add(new Cell(known ? VisibleText.of(text.apply(node)) : "", known ? worst(status, label, thing, name, node.name()) : Optional.empty()));
		}
		return new Row(label, thing, name, cells);
	}

	private static Optional<Severity> worst(ClusterStatus status, String label, Thing thing, String name, String node) {
		return status.judgements().stream().filter(j -> thing != Thing.SERVICE || isOfGuest(status, j.name()) == label.equals(GUESTS))
				.filter(j -> j.node().isEmpty() ? j.thing() != Thing.SERVICE || name.isEmpty() : j.node().get().equals(node)).filter(j -> concerns(status, j, thing, name, node)).map(Judgement::severity)
				.min(Comparator.naturalOrder());
	}

	private static boolean isOfGuest(ClusterStatus status, String name) {
		return status.design().services().stream().filter(PlannedCluster.Service::guest)
				.anyMatch(guest -> guest.name().equals(name) || guest.resources().contains(name));
	}

	private static boolean concerns(ClusterStatus status, Judgement judgement, Thing thing, String name, String node) {
		boolean version = List.of(Concern.OLD_VERSION, Concern.NEW_VERSION, Concern.NOT_LOADED).contains(judgement.concern());
		return switch (thing) {
			case NODE -> judgement.thing() == Thing.NODE && (name.isEmpty() && !version || name.equals("version") && version);
			case SERVICE -> judgement.thing() == Thing.SERVICE && judgement.node().isPresent();
			case BOND -> judgement.thing() == Thing.BOND && judgement.name().equals(name)
					|| judgement.thing() == Thing.LINK && status.design().node(node).stream().flatMap(n -> n.bonds().stream()).anyMatch(b -> b.name().equals(name) && b.links().stream().anyMatch(l -> l.name().equals(judgement.name())));
			default -> judgement.thing() == thing && judgement.name().equals(name);
		};
	}

	static String holds(ClusterStatus status, NodeState node) {
		return Stream.of("standby", "maintenance")
				.filter(flag -> status.monitor().filter(live -> live.is(status.uname(node.name()), flag)).isPresent())
				.map(flag -> ", in " + flag).collect(Collectors.joining());
	}

	/** How a node is, in a word or two. */
	static String member(ClusterStatus status, NodeState node) {
		return switch (status.health(node)) {
			case MEMBER -> !node.answers() || status.isStale(node) ? node.answers() || node.isSilent() ? "member, no response" : "member, not connected" : node.facts().membership().filter(m -> !m.quorate()).isPresent() ? "member, no quorum" : "member" + holds(status, node);
			case OUTSIDE -> Optional.ofNullable(node.facts().problems().get(Probe.MEMBERS)).map(Answer::isInstalled).orElse(true) ? "not a member" : "not installed";
			case DOWN -> "down";
			case UNKNOWN -> switch (node.contact()) {
				case OFF -> "not connected";
				case CONNECTING -> "connecting";
				case ANSWERS -> node.facts().answered().contains(Probe.MEMBERS) ? "unknown" : "querying";
				case LOST -> node.isSilent() ? "no response" : "not connected";
			};
		};
	}

	private static String running(ClusterStatus status, NodeState node, boolean guests, String separator) {
		List<Placed> here = status.services().stream().filter(s -> s.nodes().contains(node.name()) && s.planned().filter(PlannedCluster.Service::guest).isPresent() == guests).toList();
		List<String> names = new ArrayList<>(here.stream().filter(s -> s.planned().isPresent()).map(Placed::name)
				.map(name -> !separator.isBlank() && status.notKnownToRun().contains(name) ? name + " (not known)" : name).toList());
		// Pacemaker counts each part of a service.
		long others = here.size() - names.size();
		if (others > 0) {
			names.add(others + (others == 1 ? " resource" : " resources"));
		}
		return names.isEmpty() ? NOTHING : String.join(separator, names);
	}

	private static String promoted(ClusterStatus status, NodeState node, String separator) {
		List<String> ids = status.monitor().stream().flatMap(live -> live.resources().stream())
				.filter(resource -> resource.promoted.contains(status.uname(node.name()))).map(resource -> resource.id)
				.toList();
		return ids.isEmpty() ? NOTHING : String.join(separator, ids);
	}

	private static String replica(NodeState node, Replica replica) {
		if (!replica.nodes().contains(node.name())) {
			return "";
		}
		return ReplicaJudge.state(node, replica).map(s -> {
			Optional<Peer> syncing = s.peers().stream().filter(Peer::isSyncing).findFirst();
			String trouble = s.peers().stream().map(Peer::connection).filter(c -> !c.equals("Connected")).findFirst().map(c -> c + ", ").orElse("");
			return syncing.map(p -> p.connection() + " " + ReplicaJudge.done(p)).orElseGet(() -> trouble + s.disk() + (s.role().isEmpty() ? "" : " " + s.role()))
					+ (s.quorate() ? "" : ", no quorum");
		}).orElse(NOTHING);
	}

	/** Interfaces in place of a bond. */
	private static String plain(ClusterStatus status, NodeState node, String bond) {
		List<String> there = status.design().node(node.name()).stream().flatMap(n -> n.networks().stream()).filter(n -> n.link().equals(bond)).flatMap(n -> n.devices().stream()).filter(node.facts().carriers()::containsKey).distinct().toList();
		return there.isEmpty() ? NOTHING : there.stream().map(d -> d + (node.facts().carriers().get(d) ? " up" : " down")).collect(Collectors.joining(", "));
	}

	private static String bond(BondState bond) {
		List<String> down = bond.links().stream().filter(l -> !l.up() && !l.waiting()).map(BondState.Link::name).toList();
		List<String> waiting = bond.links().stream().filter(BondState.Link::waiting).map(BondState.Link::name).toList();
		String links = bond.active().orElseGet(() -> bond.links().stream().filter(BondState.Link::up).map(BondState.Link::name).collect(Collectors.joining(" ")));
		return (links.isEmpty() ? "down" : links) + (down.isEmpty() || links.isEmpty() ? "" : ", " + Judgements.listed(down) + " down")
				+ (waiting.isEmpty() ? "" : ", " + Judgements.listed(waiting) + " in up delay");
	}

	private static String machine(SystemState system) {
		long minutes = system.minutes().orElse(0);
		String up = minutes < 120 ? minutes + " min" : minutes < 48 * 60 ? minutes / 60 + " h" : minutes / 60 / 24 + " days";
		return "up " + up + (system.load().isEmpty() ? "" : ", load " + system.load());
	}
}
