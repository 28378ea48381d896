package org.clusterwright.status;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.ServedRecord;

/** When a client has last tried each service on the nodes that would take it over. */
record ClientEvidence(ClusterStatus status, List<String> members) {
	private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyyy-MM-dd")
			.withZone(ZoneId.systemDefault());

	/** A failure on a standby is an obstacle. After a change there it is a limit, until a client gets an answer. */
	void add(CrmMon report, FailoverReasons reasons) {
		for (CrmMon.Resource top : report.resources()) {
			for (String out : members) {
				// A node that was stopped has missed the later records.
				members.stream().flatMap(node -> record(node, ServedRecord.without(top.id(), out)).stream())
						.max(Comparator.comparing(ServedRecord::time)).filter(one -> one.hasFailed() && one.isCurrent())
						.ifPresent(one -> reasons.ifDead(out, FailoverObstacle.FAILED_WITHOUT, "node", out, "resource",
								top.id(), "services", name(top), "day", DAY.format(one.time())));
			}
			for (String node : standbys(top)) {
				Optional<String> day = dayOfFailure(status, node, top.id()).or(() -> record(node, top.id())
						.filter(one -> one.hasFailed() && lacksAnything(node, top.id()))
						.map(one -> DAY.format(one.time())));
				if (day.isPresent()) {
					reasons.ifDead(new ClientJudge(status).hosts(top).getFirst(), FailoverObstacle.FAILED_ON_STANDBY,
							"node", node, "resource", top.id(), "services", name(top), "day", day.get());
				} else if (record(node, top.id()).filter(ServedRecord::hasFailed).isPresent()) {
					reasons.limit("Not tried on " + node + " since it has failed there: " + name(top) + ".");
				}
			}
		}
		sentence(report).ifPresent(reasons::note);
	}

	/** While the readiness check still warns, a change since the failure is not taken for its repair. */
	private boolean lacksAnything(String node, String top) {
		return status.readiness().on(node).resources().values().stream()
				.anyMatch(entry -> entry.top().equals(top) && entry.readiness().has(Readiness.Gap.LACKS));
	}

	/** Empty unless a service's last client check on a node has failed, and nothing has changed there since. */
	static Optional<String> dayOfFailure(ClusterStatus status, String node, String top) {
		return new ClientEvidence(status, List.of()).record(node, top)
				.filter(one -> one.hasFailed() && one.isCurrent())
				.filter(_ -> !status.readiness().on(node).changed().contains(top)).map(one -> DAY.format(one.time()));
	}

	/** The titles of the user's checks that a service has failed on a node, and has not passed there since. */
	static List<String> failedChecks(ClusterStatus status, String node, String top) {
		return new ClientEvidence(status, List.of()).record(node, top).filter(ServedRecord::hasFailed).stream()
				.flatMap(one -> one.failedChecks().stream()).map(ServedRecord.CheckKind::title).toList();
	}

	/** Empty if no service has a floating address, and no client has tried any other. */
	private Optional<String> sentence(CrmMon report) {
		// Services of which the same is true share a clause, and the worst news comes first.
		Map<String, List<String>> failed = new LinkedHashMap<>();
		Map<String, List<String>> others = new LinkedHashMap<>();
		boolean needsDrill = false;
		for (CrmMon.Resource top : report.resources().stream().filter(this::hasClients).toList()) {
			for (String node : standbys(top)) {
				Optional<ServedRecord> record = record(node, top.id());
				List<String> names = (record.filter(ServedRecord::hasFailed).isPresent() ? failed : others)
						.computeIfAbsent(clause(node, record), _ -> new ArrayList<>());
				if (!names.contains(name(top))) {
					names.add(name(top));
				}
				needsDrill |= record.filter(one -> !one.hasFailed() && one.isCurrent()).isEmpty();
			}
		}
		List<String> clauses = new ArrayList<>();
		for (Map<String, List<String>> some : List.of(failed, others)) {
			some.forEach((clause, names) -> clauses.add(FailoverReasons.some(names) + " " + clause));
		}
		return clauses.isEmpty() ? Optional.empty() : Optional.of("Clients: " + String.join("; ", clauses) + "."
				+ (needsDrill ? " To try that now, run a drill." : ""));
	}

	private String clause(String node, Optional<ServedRecord> record) {
		if (record.isEmpty()) {
			return status.node(node).filter(known -> known.answers() && known.facts().answered().contains(Probe.APPLY)
					&& !known.facts().unreadable().contains(Probe.APPLY)).isPresent() ? "never tried on " + node
							: "not known for " + node;
		}
		String event = switch (record.get().outcome()) {
			case ANSWERS -> "last answered on ";
			case FAILS -> "did not answer on ";
			case UNCHECKED -> "ran, unchecked by any client, on ";
		};
		return event + node + " on " + DAY.format(record.get().time())
				+ (record.get().isCurrent() ? "" : ", and the configuration has changed since");
	}

	private boolean hasClients(CrmMon.Resource top) {
		return members.stream().flatMap(node -> record(node, top.id()).stream())
				.anyMatch(one -> one.outcome() != ServedRecord.Outcome.UNCHECKED)
				|| top.instances().stream().anyMatch(one -> AgentNeeds.facts(one.agent(), "is").contains("address"));
	}

	private Optional<PlannedCluster.Service> planned(CrmMon.Resource top) {
		return status.design().services().stream().filter(service -> service.resources().contains(top.id()))
				.min(Comparator.comparing(PlannedCluster.Service::name));
	}

	private String name(CrmMon.Resource top) {
		return planned(top).map(PlannedCluster.Service::name).orElse(top.id());
	}

	/** None unless it runs on just one node. */
	private List<String> standbys(CrmMon.Resource top) {
		List<String> hosts = new ClientJudge(status).hosts(top);
		return hosts.size() != 1 ? List.of() : members.stream().filter(node -> !hosts.contains(node)
				&& planned(top).filter(service -> !service.nodes().isEmpty() && !service.nodes().contains(node))
						.isEmpty()).toList();
	}

	private Optional<ServedRecord> record(String node, String id) {
		return status.node(node).filter(NodeState::answers).stream()
				.flatMap(known -> known.facts().failover().apply.served().stream())
				.filter(record -> record.resource().equals(id)).findFirst();
	}
}
