package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;

/**
 * What all nodes answered.
 *
 * @param nodes       those of the design in its order, then those that it no longer has
 * @param unreachable why a node has not answered, by its name
 * @param without     the nodes and fence devices that the work goes without
 */
public record ClusterState(List<SurveyedNode> nodes, Map<String, String> unreachable, List<String> without) {
	public ClusterState {
		nodes = List.copyOf(nodes);
		unreachable = Collections.unmodifiableMap(new LinkedHashMap<>(unreachable));
	}

	public ClusterState(List<SurveyedNode> nodes, Map<String, String> unreachable) {
		this(nodes, unreachable, List.of());
	}

	/** Drops the answers of those that are nodes. */
	public ClusterState leavingOut(Collection<String> names) {
		return new ClusterState(nodes.stream().filter(node -> !names.contains(node.name())).toList(), unreachable,
				Stream.concat(without.stream(), names.stream()).distinct().toList());
	}

	public Optional<SurveyedNode> node(String name) {
		return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
	}

	public boolean isSimulated() {
		return nodes.stream().anyMatch(SurveyedNode::isSimulated);
	}

	public boolean skips(Skip skip) {
		return nodes.stream().anyMatch(node -> node.lines(Skip.SECTION).contains(skip.word()));
	}

	public boolean hasMark(String mark) {
		return nodes.stream().anyMatch(node -> node.hasMark(mark));
	}

	/** Those whose Pacemaker can tell of the cluster. A blank machine's does not, once there is anything else. */
	public Stream<SurveyedNode> witnesses() {
		boolean isAllBlank = nodes.stream().allMatch(SurveyedNode::runsSampleCluster);
		return nodes.stream().filter(node -> isAllBlank || !node.runsSampleCluster());
	}

	/** A node where Pacemaker answers, with quorum if there is one. */
	public Optional<SurveyedNode> speaker() {
		return witnesses().filter(node -> node.monitor().filter(ClusterMonitor::hasQuorum).isPresent()).findFirst()
				.or(() -> witnesses().filter(node -> node.answer("cib").ifKnown().isPresent()).findFirst());
	}

	/** What crm_mon says on a node with quorum. Empty if there is none. */
	public Optional<ClusterMonitor> quorateMonitor() {
		return speaker().flatMap(SurveyedNode::monitor).filter(ClusterMonitor::hasQuorum);
	}

	/** The copy of a promotable primitive on a node. Needs a node where Pacemaker answers. */
	public DatabaseReplica replica(String id, String uname) {
		CrmMon report = speaker().flatMap(SurveyedNode::monitor).orElseThrow().report();
		DatabaseReplica replica = DatabaseReplica.of(report, id, uname, nodes.stream()
				.flatMap(node -> node.answer("monitor").ifKnown().stream()).collect(Collectors.joining("\n")));
		// A practice cluster's stand-in has no data.
		if (replica.state() == DatabaseReplica.State.NOT_CHECKED && speaker().orElseThrow().answer("stand-ins")
				.ifKnown()
				.filter(agents -> agents.lines().anyMatch(DatabaseReplica.agent(report, id)::equals)).isPresent()) {
			return DatabaseReplica.CURRENT;
		}
		// Remote nodes and containers are never asked.
		boolean isMember = report.node(uname).filter(node -> !node.isRemote()).isPresent();
		return isMember && !unreachable.isEmpty() ? replica.staleIfUnasked() : replica;
	}

	/** The live CIB; of a stopped cluster, the newest on the nodes' disks. It holds passwords. */
	public Optional<CibElement> cib() {
		return speaker().flatMap(node -> node.cib().ifKnown())
				.or(() -> witnesses().flatMap(node -> node.storedCib().ifKnown().stream())
						.max(Comparator.comparing((CibElement cib) -> number(cib, "admin_epoch"))
								.thenComparing(cib -> number(cib, "epoch"))));
	}

	private static long number(CibElement cib, String attribute) {
		return cib.get(attribute).matches("\\d{1,18}") ? Long.parseLong(cib.get(attribute)) : 0;
	}

	public Optional<Lock> lock() {
		return nodes.stream().flatMap(node -> Lock.parse(node.section("lock")).stream())
				.filter(lock -> !releasedLocks().contains(lock.id())).findFirst();
	}

	/** The IDs of locks that were given up. One may still be on a node that was down at the time. */
	public List<String> releasedLocks() {
		return nodes.stream().flatMap(node -> node.lines("released").stream()).distinct().toList();
	}

	public Optional<JournalEntry> lastEntry() throws Refusal {
		return last("entry");
	}

	/** Empty unless the nodes were asked for it. */
	public Optional<JournalEntry> lastJob() throws Refusal {
		return last("job");
	}

	/** The last apply, job and action, as far as they are known and have not come to their ends. */
	public List<JournalEntry> unfinishedWork() throws Refusal {
		return Stream.of(lastEntry(), lastJob(), last("latest")).flatMap(Optional::stream)
				.filter(entry -> !entry.isComplete()).toList();
	}

	/** Whether a job or an action with these words is among them. */
	public boolean hasUnfinished(String words) throws Refusal {
		return unfinishedWork().stream().anyMatch(entry -> entry.job().equals(words));
	}

	/** The number for the next job or action, whichever the nodes were asked for. */
	public int nextNumber() throws Refusal {
		return last("latest").map(JournalEntry::number).orElse(0) + 1;
	}

	/** The nodes that answer now, and that the last apply went without. */
	public List<String> behind() {
		try {
			return lastEntry().stream().flatMap(entry -> entry.without().stream())
					.filter(name -> node(name).isPresent()).toList();
		} catch (Refusal newerJournal) {
			// Whoever plans a change has been told so by then.
			return List.of();
		}
	}

	private Optional<JournalEntry> last(String heading) throws Refusal {
		List<JournalEntry> entries = new ArrayList<>();
		for (SurveyedNode node : nodes) {
			JournalEntry.parse(node.answer(heading).ifKnown().orElse("")).ifPresent(entries::add);
		}
		return entries.stream().max(JournalEntry.PROGRESS);
	}

	/** Whether an apply or a bundle has left a design on a node. */
	public boolean knowsDesign() {
		return nodes.stream().anyMatch(ClusterState::hasDesign);
	}

	/** The bundle of a node that is being set up does not tell what the cluster has had. */
	private static boolean hasDesign(SurveyedNode node) {
		return !node.section("design").isBlank() && !node.hasMark(StaleMarks.NEW);
	}

	/** The text of the design that was last applied to its end, or that the nodes were built from. */
	public Optional<String> appliedDesign() throws Refusal {
		Optional<JournalEntry> last = lastEntry();
		for (SurveyedNode node : Stream.concat(speaker().stream(), nodes.stream()).toList()) {
			if (JournalEntry.parse(node.section("entry")).equals(last) && hasDesign(node)) {
				return Optional.of(node.section("design"));
			}
		}
		return Optional.empty();
	}

	/** The nodes that still have the old system, while others have been upgraded. */
	public List<String> notUpgraded() {
		return nodes.stream().filter(old -> nodes.stream().anyMatch(other -> DebianUpgrade
				.leads(old.stack().orElse(""), other.stack().orElse("")))).map(SurveyedNode::name).toList();
	}
}
