package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DrbdState;

/** Which DRBD copies are current, by the kernels and the CIB. The design may not know of DRBD at all. */
public record DrbdCopies(Draft draft, ClusterState state) {
	public DrbdCopies(Draft draft) {
		this(draft, draft.state());
	}

	/** The DRBD resource of each primitive that runs one, by the primitive's ID. */
	public static Map<String, String> agents(CibElement cib) {
		Map<String, String> agents = new LinkedHashMap<>();
		cib.configuration().all("primitive").forEach(primitive -> primitive
				.pair("instance_attributes", "drbd_resource")
				.ifPresent(pair -> agents.put(primitive.id(), pair.get("value"))));
		return agents;
	}

	public static List<DrbdState.Resource> on(SurveyedNode node) {
		return node.drbd().ifKnown().map(DrbdState::resources).orElse(List.of()).stream()
				.filter(resource -> !resource.role().isEmpty()).toList();
	}

	static String name(DrbdState.Resource resource) {
		return resource.name().orElse("on minor " + resource.volumes().stream()
				.flatMapToLong(volume -> volume.minor().stream()).findFirst().orElse(0));
	}

	/** Whether DRBD runs on a node, or Pacemaker would start it. */
	public boolean isUsed() {
		return !names().isEmpty() || !draft.isSimulated() && state.cib().filter(cib -> !agents(cib).isEmpty())
				.isPresent();
	}

	private List<String> names() {
		return state.nodes().stream().flatMap(node -> on(node).stream()).map(DrbdCopies::name).distinct().toList();
	}

	/** By the names of the nodes on which it is up. */
	private Map<String, DrbdState.Resource> copies(String resource) {
		Map<String, DrbdState.Resource> copies = new LinkedHashMap<>();
		state.nodes().forEach(node -> on(node).stream().filter(copy -> name(copy).equals(resource))
				.forEach(copy -> copies.put(node.name(), copy)));
		return copies;
	}

	/** A sentence for each resource that is not in sync. */
	public List<String> faults() {
		return names().stream().filter(resource -> !faults(resource).isEmpty())
				.map(resource -> describe(resource) + ".").toList();
	}

	private List<String> faults(String resource) {
		Map<String, List<String>> nodes = new LinkedHashMap<>();
		BiConsumer<String, String> add = (fault, node) -> nodes.computeIfAbsent(fault, _ -> new ArrayList<>())
				.add(node);
		copies(resource).forEach((node, copy) -> copy.fault().ifPresent(fault -> add.accept(fault, node)));
		missing(resource).forEach(node -> add.accept("down", node));
		return nodes.keySet().stream().map(fault -> fault + " on " + WordList.of(nodes.get(fault))).toList();
	}

	/** The nodes whose kernels lack it, although Pacemaker has started it there. */
	private List<String> missing(String resource) {
		List<String> started = state.cib().stream().flatMap(cib -> agents(cib).entrySet().stream())
				.filter(agent -> agent.getValue().equals(resource)).flatMap(agent -> state.quorateMonitor().stream()
						.flatMap(monitor -> monitor.running().getOrDefault(agent.getKey(), List.of()).stream()))
				.toList();
		return state.nodes().stream().filter(node -> started.contains(draft.uname(node))).map(SurveyedNode::name)
				.filter(node -> !copies(resource).containsKey(node)).toList();
	}

	private String describe(String resource) {
		List<String> faults = faults(resource);
		return "The DRBD resource " + resource + " is " + (faults.isEmpty() ? "not in sync" : WordList.of(faults));
	}

	/** Why the data cannot do without a node, in sentences. */
	public Optional<String> whyNeeded(String node) {
		return whyUnknown().or(() -> names().stream().filter(resource -> !isSpare(resource, node)).findFirst()
				.map(resource -> describe(resource) + ", so " + node + " may have the only current copy. "
						+ advice(resource)));
	}

	private boolean isSpare(String resource, String node) {
		Map<String, DrbdState.Resource> others = copies(resource);
		DrbdState.Resource own = others.remove(node);
		List<DrbdState.Resource> whole = others.values().stream().filter(DrbdState.Resource::isUpToDate).toList();
		if (own == null) {
			// It may have had the last good copy until its standby.
			return !whole.isEmpty();
		}
		if (own.connections().stream().anyMatch(DrbdState.Connection::isConnected)) {
			// With another peer missing, DRBD's own quorum may depend on this node. A peer knows its own disk best.
			return own.isConnected() && own.hasCurrentPeer()
					&& (!whole.isEmpty() || others.isEmpty() && missing(resource).isEmpty());
		}
		// Without a connection, each side may call its own copy up to date.
		return !own.isPrimary() && whole.stream().anyMatch(other -> other.isPrimary() || !own.isUpToDate());
	}

	/** Why a node must not take over from the primary, in sentences. */
	public Optional<String> whyStale(String resource, String uname) {
		Map<String, DrbdState.Resource> copies = copies(resource);
		Optional<DrbdState.Resource> own = state.nodes().stream().filter(node -> draft.uname(node).equals(uname))
				.findFirst().map(node -> copies.get(node.name()));
		boolean isCurrent = own.map(copy -> copy.isPrimary() || copy.hasCurrentPeer()
				|| copy.isConnected() && copy.isUpToDate())
				.orElse(copies.values().stream().allMatch(DrbdState.Resource::isConnected));
		return whyUnknown().or(() -> isCurrent ? Optional.empty() : Optional.of(describe(resource) + ", so " + uname
				+ " would be promoted with old data. " + advice(resource)));
	}

	private Optional<String> whyUnknown() {
		return state.nodes().stream().flatMap(node -> node.drbd().whyUnknown().map(reason -> "The state of DRBD on "
				+ node.name() + " is not known: " + reason + ".").stream()).findFirst();
	}

	private String advice(String resource) {
		Map<String, DrbdState.Resource> copies = copies(resource);
		if (copies.values().stream().anyMatch(DrbdState.Resource::isStandAlone) && copies.size() > 1) {
			return "See " + operate("split-brain", resource) + ".";
		}
		if (copies.values().stream().flatMap(copy -> copy.volumes().stream())
				.anyMatch(volume -> volume.disk().matches("Diskless|Failed") && !volume.isClient())) {
			return "First replace the disk that is lost." + NodesAreOnline.SEE_STATUS;
		}
		if (copies.values().stream().allMatch(DrbdState.Resource::isConnected)) {
			return "Wait until it is in sync.";
		}
		Optional<CrmMon.Node> away = state.quorateMonitor().stream().flatMap(seen -> seen.report().nodes().stream())
				.filter(node -> !node.isRemote() && (!node.isOnline() || node.isInStandby())).findFirst();
		boolean isDownOnPeer = copies.values().stream().anyMatch(copy -> copy.connections().size() >= copies.size());
		return away.filter(_ -> isDownOnPeer)
				.map(node -> "First use " + operate(node.isOnline() ? "unstandby" : "start", node.name())
						+ ", and wait until it is in sync.")
				.orElse("Check the replication network." + NodesAreOnline.SEE_STATUS);
	}
}
