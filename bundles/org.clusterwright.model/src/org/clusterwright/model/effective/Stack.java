package org.clusterwright.model.effective;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.GuestSystems;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/**
 * The software that runs a cluster, and everything in which one such stack differs from the next. What has a part in several stacks asks here instead of knowing.
 * A stack has no state: all designs and threads share it.
 */
public interface Stack {
	StackName name();

	/** What designs can say, with defaults and limits. */
	Catalog catalog();

	Limits limits();

	/** Those of the stack, or those that the design states. Only a stack with Pacemaker has them. */
	default Optional<ClusterVersions> versions(EffectiveCluster cluster) {
		return Optional.empty();
	}

	/** The default of a daemon's parameter, if the design's versions have another one than the catalog. */
	default Optional<String> defaultOfVersion(EffectiveCluster cluster, String section, String key) {
		return Optional.empty();
	}

	Conventions conventions();

	/** The default; {@link Replication#dialect()} is what a design uses. */
	DrbdDialect drbd();

	/** The agents, such as {@code ocf:linbit:drbd}, that start or stop when these resources move; empty if unknown. */
	default List<String> agentsMovingWith(EffectiveCluster cluster, List<String> resourceIds) {
		return List.of();
	}

	/** Whether the packaged fence-peer handler only works through {@link DrbdDialect#fencePeerWrapper()}. */
	default boolean wrapsFencePeer() {
		return false;
	}

	StorageTools storageTools();

	Programs programs();

	ClusterFile configuration();

	Quorum quorum(EffectiveCluster cluster);

	Failover failover(EffectiveCluster cluster);

	NetworkDialect network();

	Packaging packaging();

	/** Whether the lock manager is a resource of this cluster. It is none where it always runs, as with cman. */
	default boolean startsLockManager(EffectiveCluster cluster) {
		return false;
	}

	/** Whether it has the lock manager that GFS2 and shared volume groups need. */
	default boolean hasLockManager() {
		return true;
	}

	/** The largest ID that a node can have. */
	default long highestNodeId(EffectiveCluster cluster) {
		return Integer.MAX_VALUE;
	}

	BootServices bootServices(EffectiveCluster cluster);

	/** In the order in which they are installed. */
	List<RequiredPackage> packages(EffectiveCluster cluster);

	/** What each node lets in for the cluster's own daemons. */
	List<Firewall.Opening> openings(EffectiveCluster cluster);

	/** Which program of a node a TCP port belongs to, whatever the design. */
	Optional<String> portOwner(int port);

	/** The name under which the cluster looks for a node on the migration network, if it cannot be told the usual one. */
	default Optional<Effective<String>> migrationName(EffectiveNode node, EffectiveNetwork network) {
		return Optional.empty();
	}

	/** The names under which the cluster runs a service or guest; none if other resources do its work. */
	default List<String> resourceIds(EffectiveCluster cluster, EffectiveService service) {
		return List.of(service.id());
	}

	/** The resources that a design states in the stack's own words, seen as services. */
	default List<EffectiveService> statedServices(EffectiveCluster cluster) {
		return List.of();
	}

	List<KeyFile> keyFiles(EffectiveCluster cluster);

	/** Whether it is known that no package of the distribution has a fence agent, such as {@code fence_pve}. */
	default boolean lacksFenceAgent(String agent) {
		return false;
	}

	/** Whether the distribution's portblock agent can remove its own rule. */
	default boolean unblocksPorts() {
		return true;
	}

	/** Whether there are fence devices beside those of the {@code fence-device} statements. */
	default boolean hasWrittenFenceDevices(EffectiveCluster cluster) {
		return false;
	}

	/** A parameter of the section {@code sbd} as it will be, in the design's spelling; absent without SBD. */
	default Optional<Effective<String>> sbdParameter(EffectiveCluster cluster, String key) {
		return Optional.empty();
	}

	/** How SBD runs; absent if the design does not use it. */
	default Optional<SbdSetup> sbd(EffectiveCluster cluster) {
		return Optional.empty();
	}

	default ReservationSetup reservations(EffectiveCluster cluster) {
		return ReservationSetup.NONE;
	}

	/** The systems that a guest may have; empty where the catalog has a fixed list. */
	default Optional<GuestSystems> guestSystems() {
		return Optional.empty();
	}

	/** The values that overrides replace in the stack's own files. */
	default List<HiddenValue> hiddenValues(EffectiveCluster cluster) {
		return List.of();
	}

	NodeFiles files(EffectiveCluster cluster);

	LvmConfiguration lvmConfiguration(EffectiveCluster cluster);

	/** The value that this stack writes for a parameter that is not set, where that depends on the design. {@code owner} is the parameter's element or the cluster. */
	default Optional<Effective<String>> derived(EffectiveCluster cluster, EObject owner, String key) {
		return Optional.empty();
	}

	/** What can follow {@code configure}. */
	default List<String> configurable() {
		return List.of();
	}

	/** The names or addresses of the remote and guest nodes, which run resources without being members. */
	default List<Effective<String>> remoteNodes(EffectiveCluster cluster) {
		return List.of();
	}

	/** The other services that must or should run where this one does. */
	default List<EffectiveService> followers(EffectiveCluster cluster, EffectiveService service) {
		return List.of();
	}

	/** The floating addresses of other services that run with this one's promoted instance. */
	default List<Address> addressesOfPrimary(EffectiveCluster cluster, EffectiveService service) {
		return List.of();
	}

	/** The floating addresses that an option or a patch gives to {@code ip} resources, by the address in their names. */
	default Map<String, Effective<String>> overriddenAddresses(EffectiveCluster cluster) {
		return Map.of();
	}

	/** Whether a node's fence methods are raw text, which no check or prediction reads. */
	default boolean hasRawFencing(EffectiveNode node) {
		return false;
	}

	/** Whether a {@code configure} block gives a node a fence device. */
	default boolean hasConfiguredFencing(EffectiveCluster cluster, EffectiveNode node) {
		return false;
	}

	/** How much of something the stack's programs can work with. */
	record Limits(int clusterName, int nodes) {
	}

	/**
	 * What things are called, at boot and in sentences: the operating system, who knows which nodes are there, who runs services, who locks clustered volume groups,
	 * and the directories of the scripts that services start: the one that is written, then others that mean the same.
	 */
	record Programs(String system, String membership, String services, String volumeLocks, List<String> scripts) {
		/** The scripts of the cluster's storage, in the order in which they start. */
		public List<String> storage() {
			return List.of("drbd", volumeLocks, "gfs2");
		}
	}

	/** One for each fence device and, on Pacemaker, for each primitive of the finished CIB. */
	default List<AgentNeeds> agentNeeds(EffectiveCluster cluster) {
		return cluster.fencing().devices().stream().map(device -> new AgentNeeds(device.agent().value(),
				device.parameters().stream().collect(Collectors.toMap(p -> p.key(), p -> p.value(), (a, b) -> a)),
				device.name().origin())).toList();
	}

	/** The agent of a service's resource with its written parameters. Empty if it has none, and on EL6. */
	default Optional<AgentNeeds> agentNeeds(EffectiveCluster cluster, EffectiveResource defined) {
		return Optional.empty();
	}
}
