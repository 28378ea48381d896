package org.clusterwright.apply.job;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Replication;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.storage.AwaitSync;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.readers.DrbdState;

/** DRBD as the kernels have it. The design of a cluster that was taken over may not know of it at all. */
record RunningDrbd(Draft draft) implements Replication {
	static final String SECTION = "drbd-state";
	static final String QUESTION = "ask " + SECTION + " limited sh -c " + quote(DrbdState.COMMAND) + "\n";

	/** Empty if it is not known. */
	static Optional<DrbdState> on(NodeState node) {
		return node.isSimulated() ? Optional.of(DrbdState.NONE)
				: node.answer(SECTION).ifKnown().flatMap(DrbdState::read);
	}

	static List<DrbdState.Resource> resources(NodeState node) {
		return on(node).map(DrbdState::resources).orElse(List.of());
	}

	static String name(DrbdState.Resource resource) {
		return resource.name().orElse("on minor " + resource.volumes().stream()
				.flatMapToLong(volume -> volume.minor().stream()).findFirst().orElse(0));
	}

	/** Whether DRBD runs on a node, or Pacemaker would start it. */
	boolean isUsed() {
		return !draft.isSimulated() && (draft.state().nodes().stream().anyMatch(node -> !resources(node).isEmpty())
				|| draft.state().cib().stream().flatMap(cib -> cib.configuration().all("nvpair"))
						.anyMatch(pair -> pair.get("name").equals("drbd_resource")));
	}

	@Override
	public List<Precondition> otherCopiesAreCurrent(String uname, boolean runsCluster) {
		return draft.members().stream().filter(node -> isUsed() && draft.uname(node).equals(uname))
				.<Precondition>map(OthersHaveData::new).toList();
	}

	@Override
	public void awaitSync(StepBuilder step, String node) {
		if (isUsed()) {
			step.add(new AwaitAll(node));
		}
	}

	/** A sentence for each copy that is not current, or has lost a peer. */
	List<String> faults() {
		return draft.state().nodes().stream().flatMap(node -> resources(node).stream()
				.filter(resource -> !isInSync(resource)).map(resource -> "The DRBD resource " + name(resource)
						+ " is not in sync on " + node.name() + ".")).toList();
	}

	/** As far as the node itself can tell: it does not know whether a peer should have a disk. */
	private static boolean isInSync(DrbdState.Resource resource) {
		return resource.volumes().stream().allMatch(volume -> (volume.isUpToDate() || volume.isClient())
				&& volume.peers().stream().anyMatch(peer -> peer.connection().isConnected())
				&& volume.peers().stream().noneMatch(peer -> peer.connection().isConnected()
						&& !peer.disk().matches("UpToDate|Diskless")));
	}

	private record OthersHaveData(String node) implements Precondition {
		@Override
		public String text() {
			return "other nodes have current copies of the DRBD resources on " + node;
		}

		@Override
		public Optional<String> violation(ClusterState state) {
			Optional<DrbdState> own = state.node(node).flatMap(RunningDrbd::on);
			if (own.isEmpty()) {
				return Optional.of("The state of DRBD on " + node + " is not known. See \"drbdsetup status\" there.");
			}
			return own.get().resources().stream().filter(resource -> !isSpare(resource, state)).findFirst()
					.map(resource -> node + " may have the only current copy of the DRBD resource " + name(resource)
							+ ". End any standby, and wait until it is in sync; see \"clusterwright status\".");
		}

		private static boolean isSpare(DrbdState.Resource resource, ClusterState state) {
			if (resource.connections().stream().anyMatch(DrbdState.Connection::isConnected)) {
				// With another peer missing, DRBD's own quorum may depend on this node.
				return resource.isConnected() && resource.volumes().stream()
						.allMatch(volume -> volume.peers().stream().anyMatch(DrbdState.Peer::isUpToDate));
			}
			return !resource.isPrimary() && state.nodes().stream().flatMap(other -> resources(other).stream())
					.anyMatch(other -> name(other).equals(name(resource)) && other.isPrimary() && other.isUpToDate());
		}
	}

	/** Waits for those that are up on the node, once Pacemaker has started what it starts there. */
	private record AwaitAll(String node) implements Action {
		@Override
		public void perform(Site site) throws IOException {
			NodeShell.Result answer = site.query(node, DrbdState.COMMAND);
			DrbdState state = DrbdState.read(answer.output()).orElseThrow(
					() -> new Refusal("the state of DRBD on " + node + " is not known: " + answer.lastWords()));
			for (DrbdState.Resource resource : state.resources()) {
				if (resource.connections().stream().allMatch(peer -> peer.state().equals("StandAlone"))) {
					throw new Refusal("the DRBD resource " + name(resource) + " is StandAlone on " + node + ". See "
							+ "\"clusterwright operate FILE split-brain " + name(resource) + "\"");
				}
				new AwaitSync(List.of(node), name(resource), RunningDrbd::isInSync, "").perform(site);
			}
		}

		@Override
		public void describe(DocumentBuilder out) {
			out.text("Wait until DRBD is in sync.");
		}
	}
}
