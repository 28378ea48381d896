package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.Protection;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceStatement;

/**
 * Every value of a cluster that is derived or defaulted, with its origin: the one place that computes them. Made for one model that does not
 * change any more; its parts are computed when first asked for. For one thread.
 */
public final class EffectiveCluster {
	private final Cluster design;
	private final Stack stack;
	private final Map<Class<?>, Object> themes = new HashMap<>();
	private final boolean hidesStated;
	private EffectiveCluster withoutStated;
	private List<EffectiveNode> nodes;
	private List<Effective<String>> managed;
	private Map<Node, EffectiveNode> byDesign;

	/** {@code stack} is the one that the design is for, as {@code model.stack.Stacks} knows. */
	public EffectiveCluster(Cluster design, Stack stack) {
		this(design, stack, false);
	}

	private EffectiveCluster(Cluster design, Stack stack, boolean hidesStated) {
		this.design = design;
		this.stack = stack;
		this.hidesStated = hidesStated;
	}

	/**
	 * The same design without its {@linkplain EffectiveService#isStated stated} services; this object if it has none.
	 * Those are read from the CIB, so the CIB is generated from this.
	 */
	public EffectiveCluster withoutStated() {
		if (withoutStated == null) {
			withoutStated = hidesStated || Statements.first(design, ResourceStatement.class).isEmpty() ? this
					: new EffectiveCluster(design, stack, true);
		}
		return withoutStated;
	}

	public Cluster design() {
		return design;
	}

	public Effective<String> name() {
		return design.getName() == null ? Effective.byDefault("", design, "no name is set")
				: Effective.set(design.getName(), design, DesignPackage.Literals.NAMED__NAME);
	}

	/** The version of the cluster's configuration. */
	public Effective<Long> version() {
		return design.getVersion() == null ? Effective.byDefault(1L, design, "first version of a " + stack.configuration().name())
				: Effective.set(design.getVersion(), design, DesignPackage.Literals.CLUSTER__VERSION);
	}

	public Stack stack() {
		return stack;
	}

	/** What the design can say on its stack. */
	public Catalog catalog() {
		return stack.catalog();
	}

	/** What the design says of its stack. */
	public Effective<String> stackName() {
		return Settings.text(design, "stack").orElseGet(() -> Effective.byDefault(stack.name().toString(), design, "Clusterwright"));
	}

	/** Whether plans and drift look after a part. A design that lists none manages all that its stack can. */
	public boolean manages(ManagedPart part) {
		if (part.needsSystem() && !stack().name().hasSystem()) {
			return false;
		}
		if (managed == null) {
			managed = Settings.list(design, ManagedPart.KEY);
		}
		return managed.isEmpty() || managed.stream().anyMatch(word -> word.value().equals(part.word()));
	}

	/**
	 * Whether one part has what another needs, such as the packages those of the clock. A managed part must not reach
	 * into one that is only described. A described part is whole, so that a bundle can build a node.
	 */
	public boolean serves(ManagedPart part, ManagedPart other) {
		return manages(other) || !manages(part) && stack().name().hasSystem();
	}

	/** The parts that the design only describes. */
	public List<ManagedPart> unmanaged() {
		return Stream.of(ManagedPart.values()).filter(part -> !manages(part)).toList();
	}

	/** Whether deleting a service, or undoing another's change, needs a consent of its own. */
	public boolean isProtected() {
		return Settings.flag(design, Protection.KEY).map(Effective::value).orElse(true);
	}

	/** The DNS domain of the nodes; absent where node names are complete by themselves. */
	public Optional<Effective<String>> domain() {
		return Settings.text(design, "domain");
	}

	/** In the author's order. */
	public List<EffectiveNode> nodes() {
		if (nodes == null) {
			List<EffectiveNode> found = new ArrayList<>();
			byDesign = new HashMap<>();
			Optional<Effective<String>> domain = domain();
			for (Node node : Statements.all(design, Node.class)) {
				EffectiveNode effective = effective(node, found.size() + 1L, domain);
				found.add(effective);
				byDesign.put(node, effective);
			}
			nodes = List.copyOf(found);
		}
		return nodes;
	}

	public Optional<EffectiveNode> node(Node node) {
		nodes();
		return Optional.ofNullable(byDesign.get(node));
	}

	private EffectiveNode effective(Node node, long position, Optional<Effective<String>> domain) {
		Effective<Long> id = node.getNodeId() == null ? Effective.derived(position, node, "the node's position in the design")
				: Effective.set(node.getNodeId(), node, DesignPackage.Literals.NODE__NODE_ID);
		Effective<Long> votes = node.getVotes() == null ? Effective.byDefault(1L, node, stack.programs().membership() + "(5): one vote per node")
				: Effective.set(node.getVotes(), node, DesignPackage.Literals.NODE__VOTES);
		Effective<String> name = Effective.set(node.getName() == null ? "" : node.getName(), node, DesignPackage.Literals.NAMED__NAME);
		Effective<String> shortName = node.getShortName() == null ? Effective.derived(name.value(), node, "the node's name", name.origin())
				: Effective.set(node.getShortName(), node, DesignPackage.Literals.NODE__SHORT_NAME);
		Effective<String> hostName = name.value().contains(".") || domain.isEmpty() ? name
				: Effective.derived(name.value() + "." + domain.get().value(), node, "node name and domain", name.origin(), domain.get().origin());
		return new EffectiveNode(node, id, votes, name, shortName, hostName);
	}

	public Networks networks() {
		return theme(Networks.class, () -> new Networks(this));
	}

	public Subnets subnets() {
		return theme(Subnets.class, () -> new Subnets(this));
	}

	public Hypervisors hypervisors() {
		return theme(Hypervisors.class, () -> new Hypervisors(this));
	}

	public Daemons daemons() {
		return theme(Daemons.class, () -> new Daemons(this));
	}

	public Quorum quorum() {
		return theme(Quorum.class, () -> stack.quorum(this));
	}

	public Failover failover() {
		return theme(Failover.class, () -> stack.failover(this));
	}

	public Fencing fencing() {
		return theme(Fencing.class, () -> new Fencing(this));
	}

	public Services services() {
		return theme(Services.class, () -> new Services(this));
	}

	public StorageStart storageStart() {
		return theme(StorageStart.class, () -> new StorageStart(this));
	}

	public Partitions partitions() {
		return theme(Partitions.class, () -> new Partitions(this));
	}

	public IscsiTargets iscsi() {
		return theme(IscsiTargets.class, () -> new IscsiTargets(this));
	}

	public ReservationSetup reservations() {
		return theme(ReservationSetup.class, () -> stack.reservations(this));
	}

	public Replication replication() {
		return theme(Replication.class, () -> new Replication(this));
	}

	public Volumes volumes() {
		return theme(Volumes.class, () -> new Volumes(this));
	}

	public LvmConfiguration lvmConfiguration() {
		return theme(LvmConfiguration.class, () -> stack.lvmConfiguration(this));
	}

	public Guests guests() {
		return theme(Guests.class, () -> new Guests(this));
	}

	public ServicePrograms servicePrograms() {
		return theme(ServicePrograms.class, () -> new ServicePrograms(this));
	}

	public List<KeyFile> keyFiles() {
		return stack.keyFiles(this);
	}

	public NodeFiles files() {
		return theme(NodeFiles.class, () -> stack.files(this));
	}

	public List<RequiredPackage> packages() {
		return theme(PackageList.class, () -> new PackageList(stack.packages(this))).all();
	}

	private record PackageList(List<RequiredPackage> all) {
	}

	public BootServices bootServices() {
		return theme(BootServices.class, () -> stack.bootServices(this));
	}

	public Bonding bonding() {
		return theme(Bonding.class, () -> new Bonding(this));
	}

	public Hardware hardware() {
		return theme(Hardware.class, () -> new Hardware(this));
	}

	public NicNames nicNames() {
		return theme(NicNames.class, () -> new NicNames(this));
	}

	public Interfaces interfaces() {
		return theme(Interfaces.class, () -> new Interfaces(this));
	}

	public HostNames hostNames() {
		return theme(HostNames.class, () -> new HostNames(this));
	}

	public AddressOwners addressOwners() {
		return theme(AddressOwners.class, () -> new AddressOwners(this));
	}

	public FenceTargets fenceTargets() {
		return theme(FenceTargets.class, () -> new FenceTargets(this));
	}

	public Firewall firewall() {
		return theme(Firewall.class, () -> new Firewall(this));
	}

	/** One instance of each theme for each cluster. */
	public <T> T theme(Class<T> type, Supplier<T> make) {
		Object theme = themes.get(type);
		if (theme == null) {
			theme = make.get();
			themes.put(type, theme);
		}
		return type.cast(theme);
	}

	/** Whether the design was imported without this part. */
	public boolean lacks(Unimported part) {
		return Settings.list(design(), Unimported.KEY).stream().anyMatch(word -> word.value().equals(part.word()));
	}
}
