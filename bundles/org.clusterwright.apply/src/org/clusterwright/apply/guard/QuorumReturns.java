package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.Optional;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Precondition;

/** A node would have quorum after a restart. The last one of several has it only for as long as its corosync runs. */
public record QuorumReturns(String name) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.CANNOT_RETURN;
	}

	@Override
	public String text() {
		return name + " has quorum again after a restart";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		return state.node(name).map(this::violation)
				.orElse(Optional.of(name + " does not answer." + NodesAreOnline.SEE_STATUS));
	}

	private Optional<String> violation(SurveyedNode node) {
		boolean isLast = node.quorum("Nodes").equals(Optional.of("1"))
				&& CmapSettings.parse(node.file(CmapSettings.PATH).orElse("")).nodes().size() > 1;
		String flags = node.quorum("Flags").orElse("");
		boolean startsAlone = flags.matches(".*(2Node|Qdevice|AutoTieBreaker).*") && !flags.contains("WaitForAll");
		return !isLast || startsAlone ? Optional.empty() : Optional.of(name + " is the last node, and would come back "
				+ "without quorum, so its services would stay down. First bring another node back. Or use "
				+ operate("stop", name) + ", do the work by hand, and use " + operate("start", "--alone") + ".");
	}
}
