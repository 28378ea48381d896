package org.clusterwright.status.readers;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.remote.sudo.RootOnly;

/**
 * A copy of a database that replicates by itself. A promotion score does not say that it is current: Redis's agent
 * keeps the score of a replica whose link is down.
 *
 * @param reason a clause; empty if it is current
 */
public record DatabaseReplica(State state, String reason) {
	/** Defines the shell function {@code replica_states}, whose output {@link #of} reads. */
	public static final String FUNCTIONS = RootOnly.FUNCTIONS + DataLines.text(DatabaseReplica.class, "replicas.sh");

	public static final DatabaseReplica CURRENT = new DatabaseReplica(State.CURRENT, "");
	private static final DatabaseReplica UNASKED = notChecked("its node has not told of it");

	/** A replica knows whose stream it gets. The server is the one that answers at the address which it follows. */
	private static final List<String> ID_KINDS = List.of("stream ", "server ");

	/** These agents let a copy be promoted as soon as it runs, so only its server can tell whether it is current. */
	private static final Set<String> ASKED = Set.of("ocf:heartbeat:redis", "ocf:heartbeat:mysql",
			"ocf:heartbeat:mariadb");

	/** These give a copy no promotion score, or refuse its promotion, until it has caught up. */
	private static final Set<String> WAITING = Set.of("ocf:heartbeat:pgsql", "ocf:heartbeat:pgsqlms",
			"ocf:heartbeat:galera");

	public enum State {
		CURRENT, STALE, NOT_CHECKED
	}

	/** The primitives that have a primary. DRBD is not among them, since the kernel tells of its copies. */
	public static List<String> ids(CrmMon report) {
		return report.instances().stream().filter(one -> one.isPromoted() && !one.agent().endsWith(":drbd"))
				.map(CrmMon.Instance::id).distinct().toList();
	}

	/** The nodes on which a primitive takes over from a primary. One that joins other primaries does not. */
	public static List<String> successors(String id, CrmMon before, CrmMon after) {
		return Collections.disjoint(primaries(id, before), primaries(id, after)) ? primaries(id, after) : List.of();
	}

	/** A sentence after a blank, if the copy is under the pgsql agent. crm_mon's text does not name a clone's agent. */
	public static String lockAdvice(CrmMon report, String id, String uname) {
		boolean isPgsql = report.instances().stream().anyMatch(one -> one.id().equals(id)
				&& one.agent().endsWith(":pgsql"))
				|| report.node(uname).filter(node -> node.attributes().containsKey(id + "-data-status")).isPresent();
		return !isPgsql ? ""
				: " If it is a former primary, copy the database from the present one before you remove PGSQL.lock.";
	}

	/** Whether its agent is known not to wait for a copy that has just started. */
	public static boolean isPromotedAtOnce(CrmMon report, String id) {
		return report.instances().stream().anyMatch(one -> one.id().equals(id) && ASKED.contains(one.agent()));
	}

	/** Whether its agent is known to wait for a copy that has just started. */
	public static boolean isAwaitedByAgent(CrmMon report, String id) {
		return WAITING.contains(agent(report, id));
	}

	/** The ID itself if the report does not have it. */
	public static String agent(CrmMon report, String id) {
		return report.instances().stream().filter(one -> one.id().equals(id)).map(CrmMon.Instance::agent).findFirst()
				.orElse(id);
	}

	/** Its role is a mere flag, a reservation on a shared disk, or the like. An unknown agent may have data. */
	private static boolean hasNoData(String agent) {
		return agent.matches("ocf:(pacemaker|heartbeat):Stateful")
				|| !Collections.disjoint(AgentNeeds.facts(agent, "is"), List.of("support", "volume", "address"));
	}

	private static List<String> primaries(String id, CrmMon report) {
		return report.instances().stream().filter(one -> one.id().equals(id) && one.isPromoted())
				.flatMap(one -> one.nodes().stream()).toList();
	}

	/** @param answer what the nodes have printed with crm_mon's report */
	public static DatabaseReplica of(CrmMon report, String id, String uname, String answer) {
		String agent = agent(report, id);
		if (primaries(id, report).contains(uname) || hasNoData(agent)) {
			return CURRENT;
		}
		List<CrmMon.Instance> instances = report.instances().stream().filter(one -> one.id().equals(id)).toList();
		boolean runs = instances.stream().anyMatch(one -> one.nodes().contains(uname));
		Map<String, String> attributes = report.node(uname).map(CrmMon.Node::attributes).orElse(Map.of());
		if (attributes.containsKey(id + "-data-status")) {
			// The primary's monitor copies it from pg_stat_replication; see control_slave_status in the agent pgsql.
			String status = attributes.get(id + "-data-status");
			return status.startsWith("STREAMING|") ? CURRENT : stale("its agent has marked it " + status);
		}
		if (!runs) {
			return notChecked("it does not run there now");
		}
		return ASKED.contains(agent) ? asAnswered(report, id, uname, answer) : switch (agent) {
			case "ocf:heartbeat:pgsqlms" -> byPafScore(attributes.getOrDefault("master-" + id, ""));
			// Its server starts only with the promotion, which ends once it is in sync.
			case "ocf:heartbeat:galera" -> stale("it has not joined the Galera cluster");
			default -> notChecked("its agent " + agent + " does not tell");
		};
	}

	/** _check_locations gives connected standbys 1000, 990 and so on, and the others less than 0. */
	private static DatabaseReplica byPafScore(String score) {
		return score.startsWith("-") ? stale("its agent has found it disconnected or lagging")
				: score.matches("[1-9][0-9]*0") ? CURRENT : notChecked("its agent has not rated it yet");
	}

	private static DatabaseReplica asAnswered(CrmMon report, String id, String uname, String answer) {
		List<String> own = after("replica " + id + "@" + uname + " ", answer.lines().toList());
		if (own.isEmpty()) {
			return UNASKED;
		}
		List<String> faults = after("stale ", own);
		if (!faults.isEmpty()) {
			return stale(faults.getFirst());
		}
		List<String> followed = after("follows ", own);
		List<List<String>> primaries = primaries(id, report).stream()
				.map(node -> after("replica " + id + "@" + node + " is ", answer.lines().toList())).toList();
		if (!primaries.isEmpty() && primaries.stream().allMatch(ids -> contradict(ids, followed))) {
			return stale("it follows a server other than this cluster's primary");
		}
		if (!own.contains("current")) {
			return notChecked(after("unknown ", own).stream().findFirst().orElse("its answer is incomplete"));
		}
		return followed.size() == ID_KINDS.size() && primaries.contains(followed) ? CURRENT
				: notChecked("it is not known whether the server that it follows is this cluster's primary");
	}

	/** An ID that only one side has told contradicts nothing. */
	private static boolean contradict(List<String> ids, List<String> others) {
		for (String kind : ID_KINDS) {
			List<String> one = after(kind, ids);
			List<String> other = after(kind, others);
			if (!one.isEmpty() && !other.isEmpty() && !one.equals(other)) {
				return true;
			}
		}
		return false;
	}

	/** The rest of each line that has the prefix. */
	private static List<String> after(String prefix, List<String> lines) {
		return lines.stream().filter(line -> line.startsWith(prefix))
				.map(line -> line.substring(prefix.length()).strip()).toList();
	}

	/** For a copy on a node that may have failed to answer. Each node that does answer tells of its copies. */
	public DatabaseReplica staleIfUnasked() {
		return equals(UNASKED) ? stale("its node does not answer") : this;
	}

	private static DatabaseReplica stale(String reason) {
		return new DatabaseReplica(State.STALE, reason);
	}

	private static DatabaseReplica notChecked(String reason) {
		return new DatabaseReplica(State.NOT_CHECKED, reason);
	}

	public boolean isStale() {
		return state == State.STALE;
	}

	/** Empty if its state is known. */
	public Optional<String> doubt(String id, String node) {
		return Optional.of("Not checked: whether the replica of " + id + " on " + node + " is current, because "
				+ reason + ".").filter(_ -> state == State.NOT_CHECKED);
	}
}
