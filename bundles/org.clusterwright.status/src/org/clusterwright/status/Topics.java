package org.clusterwright.status;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.why.Blocker;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;

/** Which findings of status can follow from which. See {@link Symptom} for topics. */
record Topics(ClusterStatus status) {
	private static final String ANY_NODE = "a node";
	private static final String QUORUM = "quorum";
	private static final String SPLIT = "split";
	private static final String LOOP = "fence-loop ";
	private static final String REPLICATION = "replication";
	private static final String DEVICES = "fence devices";
	private static final String MAINTENANCE = "maintenance off";

	List<String> of(Judgement found) {
		String name = found.name();
		String node = found.node().orElse("");
		String itself = found.concern() + " " + name + " " + node;
		Stream<String> own = switch (found.concern()) {
		case FENCING_STUCK, TOO_OLD, NODE_DOWN, NODE_SILENT, NODE_LEFT, NODE_QUIET, NOT_MEMBER, NOT_RUNNING, FENCING ->
			Stream.of("node " + name, ANY_NODE);
		case NODE_UNKNOWN, NODE_HIDDEN, UNREADABLE -> Stream.of("login " + name);
		case PARTITION -> Stream.of(SPLIT);
		case NO_QUORUM -> Stream.of(QUORUM);
		case MAINTENANCE -> Stream.of(MAINTENANCE);
		case NO_CONNECTION -> Stream.of(REPLICATION, "copy " + name);
		case SPLIT_BRAIN, STANDALONE, DISK_LOST, SYNCING, NO_DATA, NOT_CONNECTED ->
			Stream.of(itself, "copy " + name);
		case LOCKED_OUT, STILL_LOCKED_OUT -> Stream.of(itself, "locked " + node);
		case BOND_DOWN, NETWORK_DOWN, BOND_MISSING -> Stream.concat(Stream.of(itself, "network " + node),
				status.design().node(node).stream().flatMap(planned -> planned.networks().stream())
						.filter(network -> network.link().equals(name)).flatMap(network -> network.roles().stream())
						.map(Topics::network));
		case FENCE_STOPPED -> Stream.of(itself, "device " + name, DEVICES);
		case CANNOT_START -> Stream.of(itself, start(node, name));
		case BOOT_UNSAFE, MACHINE_LACKS -> Stream.of(itself + found.means());
		case START_UNCHECKED -> isSilent(node, name) ? Stream.of("silent " + node)
				: Stream.of(itself, "device " + name);
		case START_LACKS, PASSWORD_DIFFERS, CERTIFICATE_EXPIRES, ADDRESS_STAYS_STOPPED, UNIT_DEAD ->
			Stream.of(itself);
		case NODE_DIFFERS -> Stream.of("differs " + node);
		case DIFFERENCE -> Stream.of(itself + found.says());
		case UNCHECKED, DEVICE_UNUSABLE -> Stream.of(itself, "device " + name);
		case ALERT_MISSING, ALERT_FAILED -> Stream.of("alerts");
		// Those that mean the same and need the same are one.
		default -> Stream.of(found.concern() + found.means() + found.look()
				+ (causes(found).isEmpty() && found.thing() != Judgement.Thing.SERVICE ? "" : itself));
		};
		// Until Pacemaker has stopped it, a dead fence device only counts as failed.
		if (found.concern() == Concern.RESOURCE_FAILED && isFenceDevice(name)) {
			own = Stream.of(itself, "device " + name, DEVICES);
		}
		return Stream.concat(own, Stream.of(found.concern().id() + " " + name, found.concern().id())).toList();
	}

	private boolean isFenceDevice(String resource) {
		return status.report().stream().flatMap(report -> report.instances().stream())
				.anyMatch(one -> one.id().equals(resource) && one.isFenceDevice());
	}

	private boolean isSilent(String node, String resource) {
		NodeReadiness.Entry entry = status.readiness().on(node).resources().get(resource);
		return entry != null && !entry.isFenceDevice() && entry.readiness().has(Readiness.Gap.SILENT);
	}

	/** Resources that a node could not start for the same reason share a topic. */
	private String start(String node, String resource) {
		return "start " + node + " " + status.readiness().on(node).of(resource).map(Readiness::words).orElse("");
	}

	private static String network(NetworkRole role) {
		return "network for " + role;
	}

	List<String> causes(Judgement found) {
		return Stream.concat(new LostNodeDevices(status).topics(found.name()).stream(), byConcern(found).stream())
				.toList();
	}

	private List<String> byConcern(Judgement found) {
		String name = found.name();
		String node = found.node().orElse("");
		return switch (found.concern()) {
		case NODE_DOWN, NODE_SILENT, NODE_LEFT, NODE_QUIET, NOT_MEMBER, NOT_RUNNING -> List.of(LOOP + name);
		case FENCING -> Stream.concat(failedStops(name), Stream.of(LOOP + name)).toList();
		case FENCING_STUCK -> failedStops(name).toList();
		// A node that has just booted is alone for a moment.
		case PARTITION -> status.nodes().stream()
				.filter(one -> one.facts().membership().filter(view -> !view.quorate()).isPresent())
				.map(one -> LOOP + one.name()).toList();
		case NO_QUORUM -> List.of(SPLIT, ANY_NODE);
		case HANGING -> List.of("fencing");
		case NO_CONNECTION -> List.of(network(NetworkRole.REPLICATION), SPLIT);
		case ALONE, FEWER_COPIES, BLOCKED, OUTDATED, LOCKED_OUT, DRBD_NO_QUORUM -> copies(name);
		case REPLICA_MISSING, DRBD_DOWN, MOUNT_MISSING -> List.of("node " + node, "unstandby " + node, QUORUM);
		case RESOURCE_FAILED -> Stream.concat(Stream.of("barred " + name), failedMembers(name)).toList();
		case LOST -> List.of("node " + node);
		case FENCING_FAILED, FENCING_PENDING -> List.of("node " + name, DEVICES);
		case RESOURCE_STOPPED, STOPPED, NO_PRIMARY -> List.of("left-stopped", QUORUM, "fencing");
		case DIFFERENCE -> List.of("differs " + node);
		case CANNOT_START, START_UNCHECKED -> Stream.ofNullable(status.readiness().on(node).resources().get(name))
				.filter(NodeReadiness.Entry::hasFailed)
				.flatMap(entry -> Stream.of("cleanup " + entry.id(), "cleanup " + entry.top(),
						"barred " + entry.id(), "resource-stopped " + entry.id())).toList();
		case FAIL_COUNT -> List.of("cleanup " + name, "resource-failed " + name);
		default -> List.of();
		};
	}

	private Stream<String> failedMembers(String group) {
		return status.report().stream().flatMap(report -> report.instances().stream())
				.filter(one -> one.isFailed() && one.top().equals(group)).map(one -> "resource-failed " + one.id());
	}

	/** The last node waits for its own fencing only because of those. */
	private Stream<String> failedStops(String node) {
		return status.report().filter(report -> report.onlineNodes().equals(List.of(status.uname(node)))).stream()
				.flatMap(report -> report.failures().stream()).filter(failure -> failure.task().equals("stop"))
				.map(failure -> "cleanup " + failure.resource());
	}

	private List<String> copies(String replica) {
		Stream<String> away = status.design().replicas().stream().filter(planned -> planned.name().equals(replica))
				.flatMap(planned -> planned.nodes().stream())
				.flatMap(node -> Stream.of("node " + node, "unstandby " + node));
		return Stream.of(Stream.of("copy " + replica), away, Stream.of("replica-missing " + replica, "drbd-down"))
				.flatMap(topics -> topics).toList();
	}

	List<String> causes(FailoverOutlook.Reason reason) {
		Map<String, String> words = reason.words();
		String node = words.get("node");
		return switch (reason.obstacle()) {
		case NOT_RUNNING, NO_QUORUM, VOTES_UNKNOWN -> List.of(QUORUM, ANY_NODE);
		case LAST_NODE, QUORUM_AT_RISK, STARTING -> List.of(ANY_NODE, SPLIT);
		case SPLIT -> List.of(SPLIT);
		case NOT_FENCED_YET, OFFLINE, NO_MANAGER, NO_ANSWER, NOT_READABLE, PARTLY_KNOWN ->
			List.of("node " + node, "login " + node, LOOP + node);
		case NOT_READY, FIRST_CHOICE_NOT_READY -> List.of(start(node, words.get("resource")));
		case START_SILENT, NOT_ASKED_YET -> List.of("silent " + node, "node " + node, "login " + node);
		case FENCE_DEVICE_DOWN, FENCE_DEVICE_SILENT -> List.of("device " + words.get("device"));
		case NO_FENCE_DOMAIN -> List.of("outside-fence-domain " + node);
		case NO_CURRENT_COPY, DRBD_QUORUM_AT_RISK, DRBD_QUORUM_UNKNOWN, DRBD_UNKNOWN -> copies(words.get("replica"));
		case LOCKED_OUT -> List.of("locked " + node);
		case FAIL_COUNT -> List.of("barred " + words.get("resource"));
		case STORAGE_STOPPED -> List.of("stopped " + words.get("resource"));
		case ALL_STOPPED -> List.of("left-stopped");
		case NOTHING_RUNS -> List.of("resource-stopped", "stopped");
		case IMPAIRED -> List.of(words.get("concern") + " " + words.get("name"));
		case REPLICAS_STALE, STALE_PROMOTED -> List.of("replica-stale " + words.get("resource"));
		// The others share their code with a judgement, if there is one.
		default -> List.of(reason.obstacle().id() + " " + words.getOrDefault("resource", node), reason.obstacle().id());
		};
	}

	/** The first is what a hold of drift would have, too. */
	String of(Blocker cause) {
		return switch (cause.kind()) {
		case OFFLINE, UNFENCED, CHANGING, SHUTDOWN_LOCK -> "node " + cause.node();
		case NO_QUORUM -> QUORUM;
		case FAILED -> "cleanup " + cause.resource();
		case LOCKED_OUT, LEFTOVER_BAN -> "locked " + cause.node();
		default -> cause.action().isEmpty() ? cause.kind() + " " + cause.element() : String.join(" ", cause.action());
		};
	}

	List<String> causes(Blocker cause) {
		return switch (cause.kind()) {
		case ALL_STOPPED -> List.of("left-stopped");
		case OFFLINE, UNFENCED, CHANGING -> List.of(LOOP + cause.node());
		case FAILED -> new LostNodeDevices(status).topics(cause.resource());
		case ATTRIBUTE -> cause.detail().matches(".*\\b(ping|ethmonitor).*") ? List.of("network " + cause.node())
				: List.of();
		case PROMOTION_SCORE -> status.design().replicas().stream()
				.filter(replica -> replica.primitives().contains(cause.resource()))
				.flatMap(replica -> copies(replica.name()).stream()).toList();
		default -> List.of();
		};
	}
}
