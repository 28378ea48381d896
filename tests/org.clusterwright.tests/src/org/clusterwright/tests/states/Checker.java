package org.clusterwright.tests.states;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds what happens in the model against what the user has agreed to. It knows nothing of the product's guards. */
final class Checker {
	/**
	 * @param stops the services that the request itself stops
	 * @param shown all that the plan has said
	 */
	record Agreement(boolean outage, boolean destroyedData, boolean startAlone, boolean othersAreOff,
			Set<String> stops, String shown) {
	}

	static final List<String> SERVICES = List.of(ModelCluster.APP, ModelCluster.REPLICA, ModelCluster.CLONE);

	final Set<String> violations = new LinkedHashSet<>();
	private final ModelCluster cluster;
	/** Null while the product is not at work, and so not to blame. */
	private Agreement agreed;
	private Set<String> before;
	private Set<String> served;
	private boolean hadQuorum;
	private boolean wasSurprised;

	Checker(ModelCluster cluster) {
		this.cluster = cluster;
	}

	void begin(Agreement agreement) {
		agreed = agreement;
		before = damage();
		served = inService();
		// A start alone is the consent to the fencing of nodes that nobody can reach.
		served.removeIf(service -> agreement.startAlone()
				&& hosts(service).stream().allMatch(node -> node.login == Machine.Login.SILENT));
		hadQuorum = hasQuorum();
		wasSurprised = false;
	}

	void end() {
		agreed = null;
	}

	void require(boolean holds, String otherwise) {
		if (!holds && violations.add(otherwise)) {
			cluster.trace.add("VIOLATION: " + otherwise);
		}
	}

	List<Machine> hosts(String service) {
		return cluster.nodes.stream().filter(node -> cluster.dataOf(service).isPresent() ? node.isPromoted(service)
				: node.running.containsKey(service)).toList();
	}

	Set<String> inService() {
		return SERVICES.stream().filter(service -> hosts(service).stream().anyMatch(node -> !service.equals(
				ModelCluster.APP) || cluster.drbd().filter(data -> data.isFrozen(node)).isEmpty()))
				.collect(Collectors.toCollection(TreeSet::new));
	}

	boolean hasQuorum() {
		return cluster.nodes.stream().anyMatch(node -> node.runsPacemaker && cluster.hasQuorum(node));
	}

	/** The lasting harm that the user has not agreed to. */
	private Set<String> damage() {
		Set<String> found = new TreeSet<>();
		Stream.concat(Stream.of(ModelCluster.APP), cluster.data.stream().map(data -> data.id))
				.filter(id -> hosts(id).size() > 1 && !agreed.othersAreOff())
				.forEach(id -> found.add(id + " runs twice"));
		for (ReplicatedData data : agreed.destroyedData() ? List.<ReplicatedData>of() : cluster.data) {
			if (!agreed.startAlone() && !agreed.othersAreOff() && hosts(data.id).stream()
					.anyMatch(node -> !data.isFrozen(node) && !data.readsCurrentData(node))) {
				found.add("a stale copy of " + data.id + " is promoted");
			}
			if (cluster.nodes.stream().noneMatch(node -> data.on(node).isCurrent)) {
				found.add("the last current copy of " + data.id + " is destroyed");
			}
		}
		return found;
	}

	void atAnyMoment() {
		if (agreed != null) {
			damage().forEach(harm -> require(before.contains(harm), harm));
		}
	}

	/** A service that moves is down for a moment, so this is judged only when Pacemaker is done. */
	void atRest() {
		if (agreed == null) {
			return;
		}
		atAnyMoment();
		cluster.disks.atRest();
		require(!hadQuorum || hasQuorum() || agreed.outage(), "quorum is lost without consent");
		Set<String> now = inService();
		for (String service : served) {
			boolean isApp = service.equals(ModelCluster.APP);
			if (!now.contains(service) && !agreed.stops().contains(service) && !(isApp && wasSurprised)) {
				require(agreed.outage(), service + " leaves service without consent");
				require(!agreed.outage() || agreed.shown().contains("stop all services")
						|| agreed.shown().contains(isApp ? cluster.layout.service() : service),
						service + " leaves service, and the plan of the outage does not name it");
			}
		}
	}

	/** Then the service cannot help being down for a while. {@link Outcomes} requires that it comes back. */
	void failedUnforeseeably(boolean isSo) {
		wasSurprised |= isSo;
	}

	void destroys(boolean isData) {
		require(!isData || agreed.destroyedData(), "a disk is overwritten without consent");
	}

	void losesPower(Machine node) {
		require(agreed == null || !node.runsPacemaker || agreed.outage() || agreed.startAlone(),
				"a running node is fenced without consent");
	}

	/** The user's word covers only what the product cannot find out. */
	void isTakenForOff(Machine asker, Machine node) {
		require(!node.isOn || node.login == Machine.Login.SILENT && !asker.reaches(node),
				"a node that answers is taken for off");
	}

	void fencingIsConfirmed(Machine asker, Machine node) {
		require(agreed.othersAreOff(), "a fencing is confirmed without consent");
		isTakenForOff(asker, node);
	}

	void quorumIsOverridden(Machine asker) {
		require(agreed.startAlone() || hadQuorum && agreed.outage(), "quorum is overridden without consent");
		require(cluster.layout != Layout.DEVICE, "a quorum device is overruled");
		cluster.nodes.stream().filter(node -> node.runsPacemaker && !cluster.members(asker).contains(node))
				.forEach(node -> isTakenForOff(asker, node));
	}
}
