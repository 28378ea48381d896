package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.WordList;

/**
 * The cluster has quorum, and these nodes are in it.
 *
 * @param takers those of them that Pacemaker must be free to move services to
 */
public record NodesAreOnline(List<String> unames, List<String> takers) implements Precondition {
	public static final String NO_ANSWER = "The cluster has no quorum, or Pacemaker does not answer.";
	public static final String SEE_STATUS = " See " + command("status") + ".";

	@Override
	public RefusalCode code() {
		return RefusalCode.NOT_RUNNING;
	}

	@Override
	public String text() {
		return WordList.of(unames) + (unames.size() == 1 ? " is" : " are") + " online, with quorum";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		return state.quorateMonitor().map(this::fault).orElse(Optional.of(NO_ANSWER)).map(fault -> fault + SEE_STATUS);
	}

	private Optional<String> fault(ClusterMonitor monitor) {
		List<String> absent = unames.stream()
				.filter(name -> !monitor.online().contains(name) || monitor.troubled().contains(name)).toList();
		if (!absent.isEmpty()) {
			return Optional.of(WordList.of(absent) + " is not online.");
		}
		return takers.stream().flatMap(name -> monitor.report().node(name).stream())
				.filter(node -> node.isInStandby() || node.isInMaintenance() || monitor.report().isInMaintenance())
				.map(node -> node.name() + " is in standby or maintenance mode, and cannot take over.").findFirst();
	}
}
