package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.agents.HostedResource;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.GuestSystems;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.ClusterFile;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.NetworkDialect;
import org.clusterwright.model.effective.NodeFiles;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.effective.SbdSetup;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.effective.StorageTools;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/** Corosync and Pacemaker on one distribution. Each theme has a class of its own. */
public final class PacemakerStack implements Stack {
	private static final Map<Distribution, Stack> STACKS = Stream.of(Distribution.values())
			.collect(Collectors.toMap(distribution -> distribution, PacemakerStack::new));

	/** mkfs.gfs2(8) takes a cluster name of 32 characters; Red Hat supports 32 nodes. */
	private static final Limits LIMITS = new Limits(32, 32);
	private static final ClusterFile CONFIGURATION = new ClusterFile("/etc/pacemaker/cib.xml", Pattern.compile(" epoch=\"([0-9]{1,18})\""), Pattern.compile("(?s)<!--.*?-->"));

	private final Distribution distribution;
	private GuestSystems guestSystems;
	private final Programs programs;
	private Catalog catalog;

	private PacemakerStack(Distribution distribution) {
		this.distribution = distribution;
		programs = new Programs(distribution.title(), "corosync", "Pacemaker", "lvmlockd", List.of("/etc/init.d/", "/etc/rc.d/init.d/"));
	}

	public static Stack on(Distribution distribution) {
		return STACKS.get(distribution);
	}

	@Override
	public synchronized Catalog catalog() {
		if (catalog == null) {
			catalog = Parameters.catalog(distribution);
		}
		return catalog;
	}

	@Override
	public StackName name() {
		return distribution.stack();
	}

	@Override
	public Optional<ClusterVersions> versions(EffectiveCluster cluster) {
		return Optional.of(StatedVersions.of(cluster));
	}

	@Override
	public Optional<String> defaultOfVersion(EffectiveCluster cluster, String section, String key) {
		return section.equals("totem") && !name().hasSystem() ? StatedVersions.totemDefault(cluster, key) : Optional.empty();
	}

	@Override
	public Conventions conventions() {
		return UsualServers.on(distribution);
	}

	@Override
	public Limits limits() {
		return LIMITS;
	}

	@Override
	public DrbdDialect drbd() {
		return distribution.drbd();
	}

	@Override
	public List<String> agentsMovingWith(EffectiveCluster cluster, List<String> resourceIds) {
		return TiedResources.agents(CibTree.view(cluster), resourceIds);
	}

	@Override
	public boolean wrapsFencePeer() {
		return distribution.has(Trait.OLD_FENCE_PEER_HANDLER);
	}

	@Override
	public boolean startsLockManager(EffectiveCluster cluster) {
		return Locking.isNeeded(cluster);
	}

	@Override
	public boolean hasLockManager() {
		return !distribution.has(Trait.NO_LOCK_MANAGER);
	}

	@Override
	public StorageTools storageTools() {
		return StorageTheme.tools(distribution);
	}

	@Override
	public Programs programs() {
		return programs;
	}

	@Override
	public ClusterFile configuration() {
		return CONFIGURATION;
	}

	@Override
	public Optional<Effective<String>> migrationName(EffectiveNode node, EffectiveNetwork network) {
		return Optional.of(GuestResource.migrationName(node, network));
	}

	@Override
	public Quorum quorum(EffectiveCluster cluster) {
		return new VoteQuorum(cluster);
	}

	@Override
	public Failover failover(EffectiveCluster cluster) {
		return new PacemakerFailover(cluster);
	}

	@Override
	public Packaging packaging() {
		return new Packaging(distribution.choose(Packaging.Format.RPM, Packaging.Format.DEB), distribution.release());
	}

	@Override
	public NetworkDialect network() {
		return distribution.network().dialect();
	}

	@Override
	public BootServices bootServices(EffectiveCluster cluster) {
		return new SystemdUnits(cluster, distribution);
	}

	@Override
	public List<RequiredPackage> packages(EffectiveCluster cluster) {
		return name().hasSystem() ? Packages.of(cluster, distribution) : List.of();
	}

	@Override
	public List<Firewall.Opening> openings(EffectiveCluster cluster) {
		return DaemonPorts.openings(cluster);
	}

	@Override
	public List<AgentNeeds> agentNeeds(EffectiveCluster cluster) {
		return CibTree.graph(cluster).resources().stream().filter(CibResource::isPrimitive).map(CibResource::needs)
				.toList();
	}

	@Override
	public List<Effective<String>> remoteNodes(EffectiveCluster cluster) {
		List<Effective<String>> found = new ArrayList<>();
		for (CibResource resource : CibTree.graph(cluster).resources()) {
			if (resource.agent().equals(StatedElements.REMOTE)) {
				found.add(resource.parameters().getOrDefault("server",
						new Effective<>(resource.id(), resource.element().origin())));
			} else if (resource.meta("remote-node").isPresent()) {
				found.add(resource.meta().getOrDefault("remote-addr", resource.meta().get("remote-node")));
			}
		}
		return found;
	}

	@Override
	public List<EffectiveService> followers(EffectiveCluster cluster, EffectiveService service) {
		List<String> ids = resourceIds(cluster, service);
		List<String> following = CibTree.graph(cluster).colocations().stream()
				.filter(tie -> tie.score() > 0 && ids.contains(tie.primary().top().id())).map(tie -> tie.dependent().top().id()).toList();
		return following.isEmpty() ? List.of() : cluster.services().all().stream()
				.filter(other -> other.design() != service.design() && resourceIds(cluster, other).stream().anyMatch(following::contains)).toList();
	}

	@Override
	public List<Address> addressesOfPrimary(EffectiveCluster cluster, EffectiveService service) {
		List<String> ids = resourceIds(cluster, service);
		return CibTree.graph(cluster).colocations().stream()
				.filter(tie -> tie.score() > 0 && tie.primaryRole() == Role.PROMOTED && ids.contains(tie.primary().top().id()))
				.flatMap(tie -> tie.dependent().primitives().stream()).flatMap(one -> HostedResource.heldAddress(one).stream()).toList();
	}

	@Override
	public Optional<String> portOwner(int port) {
		return DaemonPorts.owner(port);
	}

	@Override
	public List<String> resourceIds(EffectiveCluster cluster, EffectiveService service) {
		return CibTree.resourceIds(cluster, service);
	}

	@Override
	public List<EffectiveService> statedServices(EffectiveCluster cluster) {
		return StatedServices.of(cluster).all();
	}

	@Override
	public List<KeyFile> keyFiles(EffectiveCluster cluster) {
		return KeyFiles.of(cluster);
	}

	@Override
	public NodeFiles files(EffectiveCluster cluster) {
		return new Files(cluster, distribution);
	}

	@Override
	public LvmConfiguration lvmConfiguration(EffectiveCluster cluster) {
		return new LockdConfiguration(cluster);
	}

	@Override
	public Optional<Effective<String>> derived(EffectiveCluster cluster, EObject owner, String key) {
		return switch (key) {
			case "no-quorum-policy" -> Optional.of(CibTree.frozenWithoutQuorum(cluster).orElseGet(() -> Effective.byDefault("stop", owner, "Pacemaker")));
			case "auto-tie-breaker" -> Sbd.tieBreaker(cluster);
			case GuestStates.TPM -> owner instanceof Guest guest
					? cluster.guests().of(guest).map(one -> GuestStates.tpm(one).map(has -> has ? "yes" : "no"))
					: Optional.empty();
			case IscsiTargets.INITIATOR -> owner instanceof Node node && !cluster.iscsi().all().isEmpty()
					? cluster.node(node).map(cluster.iscsi()::initiator) : Optional.empty();
			case "stonith-timeout" -> Optional.ofNullable(SbdSettings.properties(cluster).get(key));
			case "mount-options" -> owner instanceof LogicalVolume volume && volume.getGfs2() != null
					? Optional.of(Effective.byDefault(StorageResources.GFS2_OPTIONS, owner, "gfs2(5)")) : Optional.empty();
			default -> Optional.empty();
		};
	}

	@Override
	public ReservationSetup reservations(EffectiveCluster cluster) {
		return Reservations.of(cluster);
	}

	@Override
	public synchronized Optional<GuestSystems> guestSystems() {
		if (guestSystems == null) {
			guestSystems = GuestSystems.read(distribution.has(Trait.OLD_OSINFO));
		}
		return Optional.of(guestSystems);
	}

	@Override
	public List<HiddenValue> hiddenValues(EffectiveCluster cluster) {
		return OverriddenValues.all(cluster);
	}

	@Override
	public List<String> configurable() {
		return Stream.of(ConfigFile.values()).map(ConfigFile::word).toList();
	}

	@Override
	public boolean unblocksPorts() {
		return !distribution.has(Trait.PORTBLOCK_BUG);
	}

	@Override
	public boolean lacksFenceAgent(String agent) {
		return PackagedAgents.isMissing(distribution, "stonith:" + agent);
	}

	/** Corosync makes unsigned IDs from IPv4 addresses, but the lock manager takes them as signed. */
	@Override
	public long highestNodeId(EffectiveCluster cluster) {
		boolean locks = CibTree.graph(cluster).resources().stream().anyMatch(r -> r.agent().endsWith(":controld"));
		return locks ? Integer.MAX_VALUE : 0xffffffffL;
	}

	@Override
	public Optional<SbdSetup> sbd(EffectiveCluster cluster) {
		return Optional.of(cluster).filter(Sbd::isUsed).map(c -> new SbdSetup(Sbd.devices(c), Sbd.watchdogSeconds(c)));
	}

	@Override
	public Optional<Effective<String>> sbdParameter(EffectiveCluster cluster, String key) {
		return Optional.of(cluster).filter(Sbd::isUsed).flatMap(c -> SbdSettings.of(c).parameter(key));
	}

	private record WrittenDevices(boolean exist) {
	}

	@Override
	public boolean hasWrittenFenceDevices(EffectiveCluster cluster) {
		return cluster.theme(WrittenDevices.class, () -> new WrittenDevices(CibStatements.isWritten(cluster.design())
				&& CibTree.graph(cluster).resources().stream().filter(CibResource::isFenceDevice)
						.anyMatch(device -> CibStatements.isWritten(device.element().origin())))).exist();
	}

	@Override
	public boolean hasConfiguredFencing(EffectiveCluster cluster, EffectiveNode node) {
		ResourceGraph graph = CibTree.graph(cluster);
		return Sbd.fencesWithoutDevice(cluster) && graph.fencing().waitsForWatchdog(node.uname().value())
				|| CibStatements.isWritten(cluster.design()) && graph.fencing().of(node.uname().value()).stream().flatMap(List::stream)
						.filter(device -> !device.agent().equals("fence_kdump")).flatMap(device -> graph.resource(device.id()).stream())
						.anyMatch(device -> CibStatements.isWritten(device.element().origin()));
	}

	@Override
	public Map<String, Effective<String>> overriddenAddresses(EffectiveCluster cluster) {
		Map<String, Effective<String>> found = new HashMap<>();
		CibTree.graph(cluster).resources().forEach(resource -> ServiceAddresses.address(resource.element().origin().element()).ifPresent(named -> resource.parameter("ip")
				.flatMap(AddressOwners::address).filter(actual -> !actual.equals(named))
				.ifPresent(actual -> found.put(named.toString(), CibView.parameters(resource.element()).get("ip")))));
		return found;
	}

	@Override
	public Optional<AgentNeeds> agentNeeds(EffectiveCluster cluster, EffectiveResource defined) {
		Optional<ResourceType> type = OcfAgents.type(cluster, defined.type());
		Map<String, Effective<String>> parameters = new HashMap<>();
		type.ifPresent(known -> defined.parameters().forEach(p -> parameters.put(known.nativeNames().getOrDefault(p.key(), p.key()), p.value())));
		Optional<String> agent = switch (defined.type()) {
			case "agent" -> defined.parameter("type").map(p -> p.value().value());
			case "systemd" -> Optional.of("systemd:" + catalog().resourceAgents().program(parameters.getOrDefault("unit", defined.name()).value()).script());
			default -> type.flatMap(ResourceType::agent);
		};
		return agent.map(name -> new AgentNeeds(name, parameters, defined.name().origin()));
	}
}
