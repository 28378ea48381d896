package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/**
 * What the cluster runs: failover domains, shared resources, services and guests. A resource that is only named in a service is made here: a script is the
 * init script of its name, a clusterfs the GFS2 volume of that name, an ip its address.
 */
public final class Services {
	private record Key(String type, String name) {
	}

	private final EffectiveCluster cluster;
	private Map<Block, List<EffectiveService>> instances;
	private final ResourceAgents agents;
	private final EnclosingDevices enclosingDevices;
	private final Map<Key, EffectiveResource> shared = new LinkedHashMap<>();
	private final List<EffectiveDomain> domains;
	private final List<EffectiveService> services;
	private final Map<String, List<EffectiveService>> rivals = new LinkedHashMap<>();
	private final Set<LogicalVolume> mounted = new HashSet<>();
	private List<EffectiveResource> defined;

	Services(EffectiveCluster cluster) {
		this.cluster = cluster;
		this.agents = cluster.catalog().resourceAgents();
		this.enclosingDevices = new EnclosingDevices(cluster);
		for (ResourceDefinition d : Statements.all(cluster.design(), ResourceDefinition.class)) {
			if (d.getType() != null && d.getName() != null) {
				Effective<String> name = Effective.set(d.getName(), d, DesignPackage.Literals.NAMED__NAME);
				List<Parameter> parameters = new ArrayList<>(Parameter.written(cluster.catalog(), d));
				parameters.replaceAll(this::withStablePath);
				derived(d.getType(), d.getName(), d).stream().filter(p -> parameters.stream().noneMatch(w -> w.key().equals(p.key()))).forEach(parameters::add);
				shared.put(new Key(d.getType(), d.getName()), new EffectiveResource(d, d.getType(), primary(d.getType()), name, false, parameters, List.of()));
			}
		}
		domains = NodeDomains.complete(cluster, Statements.all(cluster.design(), FailoverDomain.class).stream().map(this::effective).toList());
		services = services();
		services.stream().filter(s -> Settings.text(s.design(), "avoid-mode").filter(mode -> mode.value().equals("hard")).isPresent()).forEach(this::findRivals);
		services.forEach(s -> s.inStartOrder().stream().map(this::definition).filter(r -> r.type().equals("fs") || r.type().equals("clusterfs"))
				.forEach(r -> r.parameter("device").flatMap(d -> cluster.volumes().at(d.value().value())).ifPresent(v -> mounted.add(v.design()))));
	}

	/** Whether rgmanager has anything to do. */
	public boolean isEmpty() {
		return domains.isEmpty() && shared.isEmpty() && services.isEmpty();
	}

	public List<EffectiveDomain> domains() {
		return domains;
	}

	/** Resources that services refer to: those that are defined first, then those that are made, each once. */
	public List<EffectiveResource> shared() {
		return List.copyOf(shared.values());
	}

	/** All resources with their parameters: the shared ones, then those that are defined where a service starts them. */
	public List<EffectiveResource> defined() {
		if (defined == null) {
			Set<EObject> stated = new HashSet<>();
			defined = Stream.concat(shared.values().stream(), services.stream()
					.flatMap(s -> s.all().stream().filter(r -> s.isStated() ? stated.add(r.design()) : !r.isReference()))).toList();
		}
		return defined;
	}

	/** The addresses that move with services, with their resources. */
	public Map<EffectiveResource, Address> floatingAddresses() {
		Map<EffectiveResource, Address> floating = new LinkedHashMap<>();
		defined().stream().filter(r -> r.type().equals("ip"))
				.forEach(ip -> AddressOwners.address(ip.name().value().replaceFirst("/[0-9]+$", "")).ifPresent(a -> floating.put(ip, a)));
		return floating;
	}

	/** Services and guests in the author's order, then the {@linkplain EffectiveService#isStated stated} ones. */
	public List<EffectiveService> all() {
		return services;
	}

	/** What a statement becomes: one service for each node if it is per node, otherwise one. */
	public List<EffectiveService> instances(Block design) {
		if (instances == null) {
			instances = services.stream().collect(Collectors.groupingBy(EffectiveService::design, Collectors.toUnmodifiableList()));
		}
		return instances.getOrDefault(design, List.of());
	}

	/** What holds for a resource in the tree of a service: the definition that it names, or itself. */
	public EffectiveResource definition(EffectiveResource resource) {
		return resource.isReference() ? shared.getOrDefault(new Key(resource.type(), resource.name().value()), resource) : resource;
	}

	/** Those that a service must never share a node with, whichever of the two says so. */
	public List<EffectiveService> rivals(EffectiveService service) {
		return rivals.getOrDefault(service.id(), List.of());
	}

	/** Whether one of a service's rivals normally runs on a node that is not its own first choice. */
	public boolean isRivalsHome(EffectiveService service, EffectiveNode node) {
		return service.preferred().filter(node::equals).isEmpty() && rivals(service).stream().anyMatch(rival -> rival.preferred().filter(node::equals).isPresent());
	}

	private void findRivals(EffectiveService service) {
		Settings.list(service.design(), "avoid").forEach(id -> services.stream().filter(other -> other != service && other.id().equals(id.value())).forEach(other -> {
			rivals.computeIfAbsent(service.id(), k -> new ArrayList<>()).add(other);
			rivals.computeIfAbsent(other.id(), k -> new ArrayList<>()).add(service);
		}));
	}

	/** Whether a service mounts the file system of a volume. */
	public boolean mounts(EffectiveVolume volume) {
		return mounted.contains(volume.design());
	}

	private List<EffectiveService> services() {
		List<EffectiveService> all = new ArrayList<>();
		for (var statement : cluster.design().getStatements()) {
			if (statement instanceof Service s && s.isPerNode()) {
				cluster.nodes().forEach(n -> all.add(instance(s, n)));
			} else if (statement instanceof Service s) {
				Effective<String> name = Effective.set(s.getName() == null ? "" : s.getName(), s, DesignPackage.Literals.NAMED__NAME);
				List<EffectiveResource> tree = tree(s);
				all.add(new EffectiveService(s, false, name, reference(s.getDomain(), s, DesignPackage.Literals.SERVICE__DOMAIN), nodes(s.getDomain()),
						preferred(s.getDomain()), Parameter.written(cluster.catalog(), s), tree, inStartOrder(s, tree)));
			} else if (statement instanceof VmService v) {
				Optional<Effective<String>> name = reference(v.getGuest(), v, DesignPackage.Literals.VM_SERVICE__GUEST);
				all.add(new EffectiveService(v, true, name.orElseGet(() -> Effective.byDefault("", v, "no guest is set")),
						reference(v.getDomain(), v, DesignPackage.Literals.VM_SERVICE__DOMAIN), nodes(v.getDomain()), preferred(v.getDomain()), vmParameters(v), List.of(), List.of()));
			}
		}
		if (cluster.withoutStated() != cluster) {
			all.addAll(cluster.stack().statedServices(cluster));
		}
		return List.copyOf(all);
	}

	private EffectiveService instance(Service service, EffectiveNode node) {
		String written = service.getName() == null ? "" : service.getName();
		String pattern = service.getPattern() == null ? NodePattern.usual(written) : service.getPattern();
		Effective<String> name = Effective.derived(NodePattern.expand(pattern, written, node), service, "one instance on each node, named by the pattern " + pattern,
				node.shortName().origin());
		Optional<Effective<String>> domain = NodeDomains.of(domains, node)
				.map(d -> Effective.derived(d.name().value(), service, "the restricted failover domain of the node", d.name().origin()));
		List<Parameter> parameters = Parameter.written(cluster.catalog(), service).stream()
				.map(p -> p.key().equals("depend") ? new Parameter(p.key(), p.type(), p.value().map(d -> NodePattern.expand(d, written, node))) : p).toList();
		List<EffectiveResource> tree = tree(service);
		return new EffectiveService(service, false, name, domain, List.of(node), Optional.of(node), parameters, tree, inStartOrder(service, tree));
	}

	private List<EffectiveResource> inStartOrder(Service service, List<EffectiveResource> tree) {
		List<EffectiveResource> order = new ArrayList<>();
		start("service", tree, SiblingOrder.isAsWritten(service), order);
		return order;
	}

	private void start(String parent, List<EffectiveResource> siblings, boolean isAsWritten, List<EffectiveResource> order) {
		List<EffectiveResource> byType = siblings.stream().filter(r -> !agents.isForbidden(parent, r.type()))
				.sorted(Comparator.comparingInt(r -> isAsWritten ? 0 : agents.startLevel(parent, r.type()))).toList();
		new SiblingOrder(siblings, r -> cluster.stack().agentNeeds(cluster, definition(r))).from(byType).forEach(r -> {
			order.add(r);
			start(r.type(), r.children(), isAsWritten, order);
		});
	}

	private List<EffectiveNode> nodes(FailoverDomain domain) {
		return domain(domain).filter(d -> d.restricted().value()).map(EffectiveDomain::nodes).orElseGet(cluster::nodes);
	}

	private Optional<EffectiveNode> preferred(FailoverDomain domain) {
		return domain(domain).flatMap(EffectiveDomain::preferred);
	}

	private Optional<EffectiveDomain> domain(FailoverDomain design) {
		return domains.stream().filter(d -> d.design() == design).findFirst();
	}

	private List<Parameter> vmParameters(VmService vm) {
		List<Parameter> written = Parameter.written(cluster.catalog(), vm);
		boolean placed = written.stream().anyMatch(p -> List.of("path", "xmlfile").contains(p.key()));
		List<Parameter> all = new ArrayList<>();
		if (!placed) {
			Effective<String> directory = cluster.guests().definitions(vm.getGuest());
			all.add(new Parameter("path", Optional.of(ValueType.PATH),
					directory.isSet() ? Effective.derived(directory.value() + "/", vm, "where the guest is defined", directory.origin()) : directory.map(d -> d + "/")));
		}
		all.addAll(written);
		if (written.stream().noneMatch(p -> p.key().replace('_', '-').equals("migration-mapping"))) {
			cluster.networks().migrationNetwork().flatMap(this::migrationMapping).ifPresent(m -> all.add(new Parameter("migration-mapping", Optional.of(ValueType.TEXT), m)));
		}
		return all;
	}

	/**
	 * What a node is called on the network for live migration: NODE:NAME,... vm.sh takes what follows the first place where "NODE:" is found, so a name that another
	 * one ends in must stand before that.
	 */
	private Optional<Effective<String>> migrationMapping(EffectiveNetwork network) {
		List<EffectiveNode> nodes = cluster.nodes().stream().filter(n -> cluster.networks().address(n, network).isPresent())
				.sorted(Comparator.comparingInt(n -> n.hostName().value().length())).toList();
		String mapping = nodes.stream().map(n -> n.hostName().value() + ":" + cluster.hostNames().name(n, network).value()).collect(Collectors.joining(","));
		return nodes.size() < 2 ? Optional.empty()
				: Optional.of(Effective.derived(mapping, network.design(), "live migration uses the network with the migration role", network.name().origin()));
	}

	private List<EffectiveResource> tree(Block parent) {
		return Statements.all(parent, ServiceResource.class).stream().filter(r -> r.getType() != null && r.getName() != null).map(this::resource).toList();
	}

	private EffectiveResource resource(ServiceResource r) {
		Effective<String> name = Effective.set(r.getName(), r, DesignPackage.Literals.NAMED__NAME);
		List<Parameter> written = Parameter.written(cluster.catalog(), r).stream().filter(p -> !p.key().equals(ResourceAgents.INLINE))
				.map(this::withStablePath).toList();
		Key key = new Key(r.getType(), r.getName());
		boolean inline = isInline(r, key);
		if (inline) {
			List<Parameter> parameters = new ArrayList<>(written);
			derived(r.getType(), r.getName(), r).stream().filter(p -> written.stream().noneMatch(w -> w.key().equals(p.key()))).forEach(parameters::add);
			return new EffectiveResource(r, r.getType(), primary(r.getType()), name, false, parameters, tree(r));
		}
		shared.computeIfAbsent(key, k -> new EffectiveResource(r, r.getType(), primary(r.getType()), name, false, derived(r.getType(), r.getName(), r), List.of()));
		return new EffectiveResource(r, r.getType(), primary(r.getType()), name, true, written, tree(r));
	}

	private Parameter withStablePath(Parameter p) {
		return p.key().equals("device") && p.value().value().startsWith("/dev/")
				? new Parameter(p.key(), p.type(), p.value().map(cluster.partitions()::stablePath)) : p;
	}

	/** Whether a resource is defined where it is started: it is said to be, or has parameters that only a definition has. */
	private boolean isInline(ServiceResource r, Key key) {
		return Settings.flag(r, ResourceAgents.INLINE).map(Effective::value).orElse(false)
				|| !shared.containsKey(key) && (Statements.all(r, Setting.class).stream().anyMatch(s -> !agents.isEverywhere(s.getKey()) && !s.getKey().equals(ResourceAgents.INLINE)
						&& cluster.catalog().retired("service", s.getKey()).isEmpty())
						|| Statements.all(r, Option.class).stream().anyMatch(o -> !String.valueOf(o.getKey()).startsWith("__")));
	}

	/** What follows from a resource's type and name. */
	private List<Parameter> derived(String type, String name, Block at) {
		return switch (type) {
			case "script" -> List.of(new Parameter("file", Optional.of(ValueType.PATH), Effective.derived(cluster.stack().programs().scripts().get(0) + name, at, "the init script of the same name")));
			case "clusterfs" -> clusterfs(name, at);
			case "fs" -> enclosingDevices.of(name).map(d -> new Parameter("device", Optional.of(ValueType.PATH), d)).stream().toList();
			case "drbd" -> cluster.replication().resources().stream().filter(r -> r.name().value().equals(name)).limit(1)
					.map(r -> new Parameter("resource", Optional.of(ValueType.TEXT), Effective.derived(name, at, "the DRBD resource of that name", r.name().origin()))).toList();
			default -> List.of();
		};
	}

	private List<Parameter> clusterfs(String name, Block at) {
		Optional<EffectiveVolume> found = cluster.volumes().gfs2(name);
		if (found.isEmpty()) {
			return List.of();
		}
		LogicalVolume volume = found.get().design();
		List<Parameter> all = new ArrayList<>();
		all.add(new Parameter("device", Optional.of(ValueType.PATH), found.get().device()));
		found.get().mount().ifPresent(m -> all.add(new Parameter("mountpoint", Optional.of(ValueType.PATH), m.point())));
		all.add(new Parameter("fstype", Optional.of(ValueType.TEXT), Effective.derived("gfs2", volume, "the volume holds a GFS2 file system")));
		found.get().mount().map(EffectiveMount::options).filter(Effective::isSet)
				.ifPresent(o -> all.add(new Parameter("options", Optional.of(ValueType.TEXT), Effective.derived(o.value(), volume, "the volume's mount-options", o.origin()))));
		all.add(new Parameter("force-unmount", Optional.of(ValueType.FLAG), Effective.byDefault("yes", at, "a stopped service must not leave the file system mounted")));
		return all;
	}

	private String primary(String type) {
		return agents.of(type).map(ResourceAgents.ResourceAgent::primary).orElse("name");
	}

	private EffectiveDomain effective(FailoverDomain d) {
		Effective<String> name = Effective.set(d.getName() == null ? "" : d.getName(), d, DesignPackage.Literals.NAMED__NAME);
		Effective<Boolean> ordered = flag(d.isOrdered(), d, DesignPackage.Literals.FAILOVER_DOMAIN__ORDERED);
		List<EffectiveDomain.Member> members = new ArrayList<>();
		for (DomainMember m : Statements.all(d, DomainMember.class)) {
			Optional<EffectiveNode> node = m.getNode() == null ? Optional.empty() : cluster.node(m.getNode());
			Optional<Effective<Long>> priority = m.getPriority() != null ? Optional.of(Effective.set(m.getPriority(), m, DesignPackage.Literals.DOMAIN_MEMBER__PRIORITY))
					: ordered.value() ? Optional.of(Effective.byDefault(1L, m, cluster.stack().programs().services() + ": most preferred")) : Optional.empty();
			node.ifPresent(n -> members.add(new EffectiveDomain.Member(m, n, priority)));
		}
		return new EffectiveDomain(d, name, ordered, flag(d.isRestricted(), d, DesignPackage.Literals.FAILOVER_DOMAIN__RESTRICTED),
				flag(d.isNoFailback(), d, DesignPackage.Literals.FAILOVER_DOMAIN__NO_FAILBACK), members);
	}

	private Effective<Boolean> flag(boolean on, FailoverDomain domain, org.eclipse.emf.ecore.EStructuralFeature feature) {
		return on ? Effective.set(true, domain, feature) : Effective.byDefault(false, domain, cluster.stack().programs().services() + ": failover domains");
	}

	private static Optional<Effective<String>> reference(Named target, Block at, org.eclipse.emf.ecore.EStructuralFeature feature) {
		return target == null || target.getName() == null ? Optional.empty() : Optional.of(Effective.set(target.getName(), at, feature));
	}

	/** The service that one names in {@code depend}. */
	public Optional<EffectiveService> dependency(EffectiveService service) {
		return service.parameter("depend").flatMap(d -> all().stream().filter(s -> s.id().equals(d.value().value())
				|| cluster.stack().name().family() == StackFamily.PACEMAKER && s.reference().equals(d.value().value())).findFirst());
	}

	/** Whether its dependencies lead back to it, so that it never starts. */
	public boolean dependsOnItself(EffectiveService service) {
		return Stream.iterate(dependency(service), Optional::isPresent, next -> dependency(next.orElseThrow())).limit(all().size())
				.anyMatch(next -> next.orElseThrow().id().equals(service.id()));
	}

	/** The agents of a service's resources, in start order; none on EL6. */
	public List<AgentNeeds> agents(EffectiveService service) {
		return service.inStartOrder().stream().flatMap(r -> cluster.stack().agentNeeds(cluster, definition(r)).stream()).toList();
	}

	/** The nodes of the services that an outermost resource of the CIB belongs to. */
	public List<EffectiveNode> nodesOf(String id) {
		return all().stream().filter(s -> cluster.stack().resourceIds(cluster, s).contains(id)).flatMap(s -> s.nodes().stream()).distinct().toList();
	}
}
