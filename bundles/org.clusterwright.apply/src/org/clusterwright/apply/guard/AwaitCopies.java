package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.status.readers.DrbdState;

/**
 * Waits until the DRBD copies of a node are in sync, once Pacemaker has started what it starts there.
 *
 * @param expected the resources that Pacemaker may run there
 */
public record AwaitCopies(String node, List<String> others, Set<String> expected) implements Action {
	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		List<DrbdState.Resource> theirs = new ArrayList<>();
		for (String other : others) {
			theirs.addAll(read(site, other).resources());
		}
		DrbdState own = read(site, node);
		for (DrbdState.Resource peer : theirs) {
			String name = DrbdCopies.name(peer);
			if (expected.contains(name) && own.resource(name).isEmpty() && !peer.isConnected()) {
				throw new Refusal(RefusalCode.NOT_IN_SYNC, "the DRBD resource " + name + " has not started on " + node
						+ ". To find out why, see " + command("logs", "--events"));
			}
		}
		for (DrbdState.Resource copy : own.resources()) {
			String name = DrbdCopies.name(copy);
			long peers = theirs.stream().filter(peer -> DrbdCopies.name(peer).equals(name)).count();
			if (copy.isStandAlone()) {
				throw new Refusal(RefusalCode.NOT_IN_SYNC, "the DRBD resource " + name + " is StandAlone on " + node
						+ ". See " + operate("split-brain", name));
			}
			// A copy whose peers are away or in standby has nobody to wait for.
			if (peers > 0) {
				new AwaitSync(List.of(node), name, now -> isInSync(now, peers), "").perform(site);
			}
		}
	}

	private static DrbdState read(Site site, String node) throws IOException {
		NodeShell.Result answer = site.query(node, DrbdState.COMMAND);
		return DrbdState.read(answer.output()).orElseThrow(() -> new Refusal(RefusalCode.UNSEEN,
				"the state of DRBD on " + node + " is not known: " + answer.lastWords()));
	}

	/** The node does not know whether a peer should have a disk. */
	private static boolean isInSync(DrbdState.Resource copy, long peers) {
		return copy.volumes().stream().allMatch(volume -> (volume.isUpToDate() || volume.isClient())
				&& volume.peers().stream().filter(peer -> peer.connection().isConnected()
						&& peer.disk().matches("UpToDate|Diskless")).count() >= peers);
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("Wait until DRBD is in sync.");
	}
}
