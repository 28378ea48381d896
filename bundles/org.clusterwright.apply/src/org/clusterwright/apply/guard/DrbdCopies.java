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
		List<String> started = new ArrayList<>();
		if (state.cib().isPresent() && state.quorateMonitor().isPresent()) {
			for (Map.Entry<String, String> agent : agents(state.cib().get()).entrySet()) {
				if (agent.getValue().equals(resource)) {
					started.addAll(state.quorateMonitor().get().running().getOrDefault(agent.getKey(), List.of()));
				}
			}
		}
		List<String> missing = new ArrayList<>();
		for (SurveyedNode node : state.nodes()) {
			if (started.contains(draft.uname(node)) && !copies(resource).containsKey(node.name())) {
				missing.add(node.name());
			}
		}
		return missing;
	}
	private String describe(String resource) {
		List<String> faults = faults(resource);
		return "The DRBD resource " + resource + " is " + (faults.isEmpty() ? "not in sync" : WordList.of(faults));
	}

	/** Why the data cannot do without a node, in sentences. */
	public Optional<String> whyNeeded(String node) {
		if (whyUnknown().isPresent()) {
			return whyUnknown();
		}
		for (String resource : names()) {
			if (!isSpare(resource, node)) {
				return Optional.of(describe(resource) + ", so " + node + " may have the only current copy. "
						+ advice(resource));
			}
		}
		return Optional.empty();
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
		if (whyUnknown().isPresent() || isCurrent(resource, uname)) {
			return whyUnknown();
		}
		return Optional.of(describe(resource) + ", so " + uname + " would be promoted with old data. "
				+ advice(resource));
	}

	private boolean isCurrent(String resource, String uname) {
		Map<String, DrbdState.Resource> copies = copies(resource);
		for (SurveyedNode node : state.nodes()) {
			DrbdState.Resource own = copies.get(node.name());
			if (own != null && draft.uname(node).equals(uname)) {
				return own.isPrimary() || own.hasCurrentPeer() || own.isConnected() && own.isUpToDate();
			}
		}
		return copies.values().stream().allMatch(DrbdState.Resource::isConnected);
	}
	private Optional<String> whyUnknown() {
		for (SurveyedNode node : state.nodes()) {
			Optional<String> reason = node.drbd().whyUnknown();
			if (reason.isPresent()) {
				return Optional.of("The state of DRBD on " + node.name() + " is not known: " + reason.get() + ".");
			}
		}
		return Optional.empty();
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
