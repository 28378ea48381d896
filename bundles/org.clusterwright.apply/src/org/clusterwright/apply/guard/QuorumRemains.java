package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.VoteCount;

/** The others have enough votes without a node. It has its vote for as long as corosync runs there. */
public record QuorumRemains(String name, String uname) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.QUORUM_LOSS;
	}

	@Override
	public String text() {
		return "the cluster keeps quorum without " + uname;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		for (SurveyedNode node : state.nodes()) {
			if (!(node.answer("quorum") instanceof Fact.Absent) && count(node).isEmpty()) {
				return Optional.of(node.answer("quorum").whyUnknown()
						.map(reason -> "The votes are not known: " + reason + ".")
						.orElse("The votes cannot be read. See \"corosync-quorumtool -s\"."));
			}
		}
		List<VoteCount> others = state.nodes().stream().filter(node -> !node.name().equals(name))
				.flatMap(node -> count(node).stream()).toList();
		// A node that is alone takes no vote from anybody.
		Optional<VoteCount> own = state.node(name).flatMap(QuorumRemains::count)
				.filter(count -> count.votes().size() != 1);
		String deciding = state.nodes().getFirst().cmap().getOrDefault("quorum.auto_tie_breaker_node", "");
		return VoteCount.shortWithout(id(state), others, own, deciding).map(count -> "Without " + uname
				+ ", the cluster would lose quorum. " + advice(count, state));
	}

	private long id(ClusterState state) {
		return state.node(name).flatMap(node -> node.quorum("Node ID"))
				.or(() -> state.quorateMonitor().flatMap(monitor -> monitor.report().node(uname)).map(CrmMon.Node::id))
				.filter(id -> id.matches("\\d{1,10}")).map(Long::valueOf).orElse(-1L);
	}

	private static Optional<VoteCount> count(SurveyedNode node) {
		return node.answer("quorum").ifKnown().flatMap(VoteCount::of);
	}

	private static String advice(VoteCount count, ClusterState state) {
		if (state.nodes().stream().filter(node -> count(node).isPresent()).count() > count.votes().size()) {
			return "Not all nodes that run corosync see each other. Check the network between them."
					+ NodesAreOnline.SEE_STATUS;
		}
		if (count.deviceLost()) {
			return "The quorum device does not vote. Check its host, and the network to it.";
		}
		return count.total() < count.expected()
				? "First bring the missing nodes back, with " + operate("start") + "."
				: "Two nodes alone need two_node in corosync.conf; no-quorum-policy=ignore is not enough.";
	}
}
