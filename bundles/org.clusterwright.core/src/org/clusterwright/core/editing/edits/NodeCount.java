package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The settings that depend on how many nodes there are. Call it after a node was added or removed. */
final class NodeCount {
	private static final String VOTEQUORUM = "votequorum";
	private static final String WAIT = "wait-for-all";
	private static final String TWO_NODE = "two-node";
	private static final String EXPECTED = "expected-votes";

	private final Cluster cluster;
	private final Decisions decisions;
	private final int count;

	NodeCount(Cluster cluster, Decisions decisions) {
		this.cluster = cluster;
		this.decisions = decisions;
		count = Statements.all(cluster, Node.class).size();
	}

	static boolean waitsForAll(Cluster cluster) {
		return Statements.section(cluster, VOTEQUORUM).filter(section -> isOn(section, WAIT)).isPresent();
	}

	private static boolean isOn(Block block, String key) {
		return Settings.flag(block, key).filter(Effective::value).isPresent();
	}

	/** @param votes those of the node that came, or negated those of the node that went */
	void follow(long votes) {
		boolean wasTwo = count - Long.signum(votes) == 2;
		if (wasTwo) {
			leaveTwoNodeQuorum();
		}
		expectVotes(votes);
		if (wasTwo && count == 3) {
			stopWaiting();
			new FenceDelays(cluster, decisions).askToRemove();
			leaveDirectCables();
			askAboutQuorumDevice();
		} else if (count == 2 && !hasArbiter()) {
			enterTwoNodeQuorum();
		}
	}

	private List<Section> sections() {
		return Statements.all(cluster, Section.class);
	}

	private boolean hasArbiter() {
		return sections().stream().anyMatch(section -> Set.of("qdevice", "quorumd").contains(section.getName()));
	}

	private void leaveTwoNodeQuorum() {
		if (Settings.text(cluster, "quorum").filter(mode -> mode.value().equals(TWO_NODE)).isPresent()) {
			// Without the line, the mode follows the number of nodes, also when that changes again.
			Parameters.unset(cluster, "quorum");
			decisions.removes("quorum two-node, which needs exactly two nodes; the majority decides now");
		}
		for (Section section : sections()) {
			if (isOn(section, TWO_NODE)) {
				remove(section, TWO_NODE, "which needs exactly two nodes");
			}
			if (isOn(section, "master-wins")) {
				remove(section, "master-wins", "which is for two nodes");
			}
			if (Settings.text(section, EXPECTED).filter(votes -> votes.value().equals("1")).isPresent()) {
				remove(section, EXPECTED, "which was 1 for two nodes");
			}
		}
	}

	private void remove(Section section, String key, String why) {
		Parameters.unset(section, key);
		decisions.removes(key + " in " + section.getName() + ", " + why);
	}

	private void expectVotes(long more) {
		for (Section section : sections()) {
			Settings.parsed(section, EXPECTED, Counts::parse).map(votes -> Math.max(1, votes.value() + more))
					.ifPresent(votes -> {
						Parameters.set(section, EXPECTED, String.valueOf(votes));
						decisions.changes(EXPECTED + " becomes " + votes);
					});
		}
	}

	private void stopWaiting() {
		if (waitsForAll(cluster) && decisions.agrees(WAIT,
				"wait-for-all is set. After a power cut, nothing would start until all three nodes are back.",
				"Remove it: any two nodes can start the services", "Keep it", true)) {
			Parameters.unset(Parameters.section(cluster, VOTEQUORUM), WAIT);
		}
	}

	private void leaveDirectCables() {
		for (Network network : Statements.all(cluster, Network.class)) {
			if (isOn(network, "direct")) {
				Parameters.unset(network, "direct");
				decisions.changes("network " + network.getName() + " is no longer a direct cable; it needs a switch");
			}
		}
	}

	private void askAboutQuorumDevice() {
		Statements.section(cluster, "qdevice").filter(_ -> decisions.agrees("qdevice",
				"Three nodes have a majority without the quorum device.", "Remove the quorum device",
				"Keep the quorum device", false)).ifPresent(EcoreUtil::remove);
	}

	private void enterTwoNodeQuorum() {
		if (!Stacks.effective(cluster).quorum().twoNode().value() && hasOneVoteEach() && decisions.agrees("quorum",
				"With two nodes, a majority takes both, so the loss of either stops all services.",
				"Use two-node quorum: one node carries on after fencing the other", "Keep majority quorum", true)) {
			Parameters.set(cluster, "quorum", TWO_NODE);
			sections().forEach(section -> Parameters.unset(section, TWO_NODE));
		}
		if (!Stacks.effective(cluster).quorum().twoNode().value()) {
			return;
		}
		for (Section section : sections()) {
			Stream.of(EXPECTED, "auto-tie-breaker", "auto-tie-breaker-node", "last-man-standing",
					"last-man-standing-window").filter(key -> Settings.find(section, key).isPresent())
					.forEach(key -> remove(section, key, "which is not for two-node quorum"));
		}
		if (Stacks.catalog(cluster).spec(VOTEQUORUM, WAIT).isPresent() && !waitsForAll(cluster)) {
			// Two-node quorum implies it. Our designs state it, so that it outlasts a change of the quorum mode.
			if (CibStatements.addsDefaults(cluster) && Statements.section(cluster, VOTEQUORUM)
					.flatMap(section -> Settings.find(section, WAIT)).isEmpty()) {
				Parameters.set(Parameters.section(cluster, VOTEQUORUM), WAIT, "yes");
			}
			decisions.note("With two-node quorum, nothing starts after both nodes have been down until both are back.");
		}
		new FenceDelays(cluster, decisions).askForWinner();
	}

	private boolean hasOneVoteEach() {
		return Stacks.effective(cluster).quorum().nodeVotes() == count;
	}
}
