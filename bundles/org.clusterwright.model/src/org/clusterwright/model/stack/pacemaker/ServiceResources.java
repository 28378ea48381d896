package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibDraft.Need;
import org.clusterwright.model.stack.pacemaker.ResourceType.Timing;

/** Services as groups and guests as primitives, each tied to the storage that it lies on. A service that forks has a group for each {@link Branch}. */
final class ServiceResources {
	private static final Timing ETHMONITOR = new Timing("60s", "20s", "10s", "60s");

	/** One resource: a service, or the services that run the same thing on one node each, which are a clone. */
	private record Unit(List<EffectiveService> services, Effective<String> id) {
		EffectiveService first() {
			return services.getFirst();
		}

		boolean isClone() {
			return services.size() > 1;
		}

		List<EffectiveNode> nodes() {
			return services.stream().flatMap(s -> s.nodes().stream()).distinct().toList();
		}
	}

	private final CibDraft cib;
	private final EffectiveCluster cluster;
	private final StorageResources storage;
	private final Primitives primitives;
	private final List<Unit> units = new ArrayList<>();
	private final Map<String, EffectiveService> folded = new LinkedHashMap<>();
	private final Map<String, String> ids = new HashMap<>();
	/** By the id of a service's resource, the groups that branch off from it. */
	private final Map<String, List<String>> branches = new HashMap<>();
	private final Map<String, List<Unit>> owners = new HashMap<>();
	private final Set<String> monitoredLinks = new HashSet<>();
	private final Map<Block, Effective<String>> cloneIds = new HashMap<>();
	/** By the name that {@code runs-with} uses. */
	private final Map<String, Unit> named = new HashMap<>();
	private StatedTargets stated;

	/** Claims the names, guests first, before derived resources can take them. */
	ServiceResources(CibDraft cib, StorageResources storage) {
		this.cib = cib;
		this.storage = storage;
		cluster = cib.cluster;
		primitives = new Primitives(cib);
		Map<Object, List<EffectiveService>> alike = new LinkedHashMap<>();
		for (EffectiveService service : cluster.services().all()) {
			if (service.isVm()) {
				units.add(new Unit(List.of(service), KeptIds.id(cib, service.design()).orElseGet(() -> cib.id(service.name()))));
			} else if (members(service).isEmpty()) {
				folded.put(service.id(), service);
			} else {
				alike.computeIfAbsent(likeness(service), k -> new ArrayList<>()).add(service);
			}
		}
		for (List<EffectiveService> services : alike.values()) {
			Service design = (Service) services.getFirst().design();
			Effective<String> name = Effective.set(Objects.toString(design.getName(), ""), design, Literals.NAMED__NAME);
			// Without a group, the name is free for a member.
			units.add(new Unit(services, ServiceLayout.isGrouped(services.getFirst()) ? KeptIds.id(cib, design).orElseGet(() -> cib.id(name)) : name));
		}
		units.stream().filter(Unit::isClone).forEach(u -> cloneIds.put(u.first().design(), KeptIds.cloneId(cib, u.first().design(), u.id().value(),
				Origin.derived(u.first().design(), "a service on each node is a clone"))));
		units.forEach(unit -> unit.services().forEach(s -> named.put(s.reference(), unit)));
	}

	StorageServices storageServices() {
		StorageServices found = new StorageServices(cluster);
		units.stream().filter(Unit::isClone).forEach(u -> definitions(u.first()).forEach(r -> found.add(r, cloneIds.get(u.first().design()).value())));
		return found;
	}

	private Object likeness(EffectiveService service) {
		if (service.nodes().size() != 1 || ((Service) service.design()).isPerNode()) {
			return service.design();
		}
		return List.of(service.inStartOrder().stream().map(r -> cluster.services().definition(r).design()).toList(),
				Stream.concat(service.parameters().stream(), service.inStartOrder().stream().flatMap(r -> r.parameters().stream())).map(p -> p.key() + " " + p.value().value()).toList());
	}

	/** The service's own resource, then its branches. */
	List<String> ids(EffectiveService service) {
		return Stream.ofNullable(ids.get(service.id())).flatMap(this::withBranches).toList();
	}

	private Stream<String> withBranches(String id) {
		return Stream.concat(Stream.of(id), branches.getOrDefault(id, List.of()).stream());
	}

	/** Whether it lies on storage that other services start. */
	boolean racesStorage(EffectiveService service) {
		return folded.values().stream().anyMatch(s -> !s.resources().isEmpty()) && !(needs(service).isEmpty() && mountsInFiles(service).isEmpty());
	}

	boolean isKnown(String reference) {
		return named.containsKey(reference) || folded(reference).isPresent() || stated.find(reference).isPresent();
	}

	private Optional<EffectiveService> folded(String reference) {
		return Optional.ofNullable(folded.get(reference))
				.or(() -> folded.values().stream().filter(s -> s.reference().equals(reference)).findFirst());
	}

	void write(StatedTargets targets, MountTies mounts) {
		stated = targets;
		folded.values().stream().filter(s -> s.all().stream().anyMatch(primitives::isInfrastructure)).forEach(s -> {
			needs(s);
			cib.report(Code.STORAGE_SERVICE_FOLDED, s.name().origin(), ((Service) s.design()).getName());
		});
		Map<String, Policy> policies = new LinkedHashMap<>();
		for (Unit unit : units) {
			EffectiveService service = unit.first();
			Set<Need> needs = needs(service);
			Policy policy = new Policy(cib, service, racesStorage(service));
			String id = write(unit, policy);
			unit.services().forEach(s -> ids.put(s.id(), id));
			boolean migrates = service.isVm() && GuestResource.canMigrate(cluster, service);
			needs.forEach(n -> cib.require(id, List.of(migrates ? storage.forMigration(n) : n), Origin.derived(service.design(), "it needs its underlying storage")));
			mountsInFiles(service).stream().filter(mount -> !needs.contains(mount))
					.forEach(mount -> mounts.add(id, mount, Origin.derived(service.design(), "its configuration names files there")));
			if (!unit.isClone()) {
				policies.put(id, policy);
			}
		}
		PingMonitors pings = new PingMonitors(cib);
		policies.forEach((id, policy) -> policy.locate(id, branches.getOrDefault(id, List.of())));
		for (Unit unit : units) {
			String id = ids.get(unit.first().id());
			dependency(unit.first(), id);
			companions(unit, id);
			exclusion(unit, id);
			borrowedVolumes(unit.first(), id);
			cib.require(id, NetworkMount.usedBy(cluster, unit.first()).stream().flatMap(m -> Stream.ofNullable(ids.get(m.service().id()))).distinct().map(clone -> new Need(clone, false)).toList(),
					Origin.derived(unit.first().design(), "its files are on a network mount"));
			linkMonitors(unit.first(), id);
			pings.write(unit.first(), id);
			postgres(unit.first()).ifPresent(p -> primaryAddress(unit, id, p));
			separation(unit, id);
		}
	}

	/** What a constraint names to be about all of a unit. A group stands for its members; without one, the last needs all the others. */
	private String whole(Unit unit) {
		List<String> own = ids(unit.first());
		return ServiceLayout.isGrouped(unit.first()) ? own.getFirst() : own.getLast();
	}

	private void companions(Unit unit, String id) {
		for (Effective<String> name : Settings.list(unit.first().design(), ServiceLayout.RUNS_WITH)) {
			Unit other = named.get(name.value());
			Optional<Need> resource = stated.find(name.value()).filter(t -> other == null && (t.isClone() || !unit.isClone())).map(StatedTargets.Target::need);
			if (resource.isPresent()) {
				cib.require(id, resource.filter(n -> !needs(unit.first()).contains(n)).stream().toList(),
						Origin.derived(name.origin().element(), ServiceLayout.RUNS_WITH, name.origin()));
				continue;
			}
			if (other == null || other == unit || unit.isClone() && !other.isClone()) {
				cib.report(Code.CIB_IMPOSSIBLE, name.origin(), "'runs-with' takes another service:NAME or vm:NAME, which must be per node if this service is");
				continue;
			}
			if (runsWith(other, unit, new HashSet<>())) {
				cib.report(Code.CIB_IMPOSSIBLE, name.origin(), unit.first().reference() + " ends up depending on itself");
			}
			Need need = new Need(whole(other), other.isClone() && (ServiceLayout.isPromotable(other.first()) || postgres(other.first()).isPresent()));
			if (!needs(unit.first()).contains(need)) {
				cib.require(id, List.of(need), Origin.derived(name.origin().element(), ServiceLayout.RUNS_WITH, name.origin()));
			}
		}
	}

	private boolean runsWith(Unit unit, Unit other, Set<String> seen) {
		return Settings.list(unit.first().design(), ServiceLayout.RUNS_WITH).stream().map(Effective::value).filter(seen::add).map(named::get).filter(Objects::nonNull)
				.anyMatch(next -> next == other || runsWith(next, other, seen));
	}

	private Optional<ReplicatedPostgres> postgres(EffectiveService service) {
		return service.inStartOrder().stream().flatMap(r -> ReplicatedPostgres.of(cluster, r).stream()).findFirst();
	}

	private void primaryAddress(Unit unit, String id, ReplicatedPostgres postgres) {
		if (!unit.isClone() || members(unit.first()).size() > 1) {
			cib.report(Code.POSTGRES_REPLICATION, postgres.origin(), "a service of its own on each node: service NAME per node { start pgsql ... }");
			return;
		}
		postgres.addressService().map(s -> ids.get(s.id())).ifPresentOrElse(address -> postgres.tie(cib, id, address),
				() -> cib.report(Code.POSTGRES_REPLICATION, postgres.origin(), "master-ip, and a separate service that starts that address"));
	}

	/** The soft score outweighs a failover domain's, but not the stickiness of no-failback. */
	private void separation(Unit unit, String id) {
		for (Effective<String> other : Settings.list(unit.first().design(), "avoid")) {
			Optional<Need> found = units.stream().filter(u -> u != unit && !u.isClone() && u.first().id().equals(other.value())).findFirst()
					.map(u -> new Need(ids.get(u.first().id()), false))
					.or(() -> stated.find(other.value()).filter(t -> !t.isClone()).map(StatedTargets.Target::need));
			if (unit.isClone() || found.isEmpty()) {
				cib.report(Code.CIB_IMPOSSIBLE, other.origin(), "'avoid' takes another service:NAME or vm:NAME, and neither may be per node");
			} else {
				boolean never = Settings.text(unit.first().design(), "avoid-mode").filter(mode -> mode.value().equals("hard")).isPresent();
				cib.colocate(id, found.get(), never ? "-INFINITY" : "-500", Origin.derived(other.origin().element(), "avoid", other.origin()));
			}
		}
	}

	private List<EffectiveResource> members(EffectiveService service) {
		return service.inStartOrder().stream().filter(r -> primitives.agent(r).isPresent()).toList();
	}

	private Stream<EffectiveResource> definitions(EffectiveService service) {
		return service.inStartOrder().stream().map(cluster.services()::definition);
	}

	private String write(Unit unit, Policy policy) {
		EffectiveService service = unit.first();
		if (service.isVm()) {
			new GuestResource(cib, service).write(unit.id(), policy);
			return unit.id().value();
		}
		Origin origin = Origin.derived(service.design(), unit.isClone() ? "a service on each node is a clone" : "a service is a group");
		NameValues meta = new NameValues(origin);
		postgres(service).ifPresent(p -> meta.put("promotable", "true").put("notify", "true"));
		ServiceLayout.check(cib, service, unit.isClone(), members(service).size());
		ServiceLayout.promotable(service).ifPresent(on -> meta.put("promotable", on.map(String::valueOf)));
		ConfigElement parent = unit.isClone() ? cib.cloneOn(unit.nodes(), cloneIds.get(service.design()), origin, meta.putAll(policy.meta())) : cib.resources;
		if (!ServiceLayout.isGrouped(service)) {
			return writeSeparately(unit, policy, parent);
		}
		ConfigElement group = parent.add("group", origin).set("id", unit.id());
		if (!unit.isClone()) {
			cib.meta(group, policy.meta());
		}
		write(unit, policy, unit.isClone() ? new Branch(members(service), List.of()) : Branch.of(members(service)), group);
		return unit.isClone() ? parent.id() : group.id();
	}

	/** Constraints do what the group would: each member starts after the one before it, on the same node. */
	private String writeSeparately(Unit unit, Policy policy, ConfigElement parent) {
		List<String> written = new ArrayList<>();
		StartStages stages = new StartStages(cib);
		for (EffectiveResource member : members(unit.first())) {
			NameValues meta = unit.isClone() ? new NameValues(parent.origin()) : written.isEmpty() ? policy.meta() : policy.branchMeta();
			String id = write(unit, policy, member, parent, meta);
			stages.add(id, member);
			written.add(id);
		}
		if (unit.isClone()) {
			return parent.id();
		}
		stages.finish();
		branches.put(written.getFirst(), written.subList(1, written.size()));
		return written.getFirst();
	}

	private String write(Unit unit, Policy policy, EffectiveResource member, ConfigElement parent, NameValues meta) {
		String id = primitives.write(parent, unit.first(), member, policy, meta);
		claim(unit, member);
		// A second volume is nested in the first one's mount, which DRBD itself does not need.
		member.tree().filter(inner -> !member.type().equals("fs") || !inner.type().equals("drbd"))
				.filter(primitives::isInfrastructure).findFirst().ifPresent(inner -> cib.report(Code.NO_EQUIVALENT, member.name().origin(),
				"Starting " + member.text() + " before " + inner.text(), "Storage starts before every service; start what it needs at boot."));
		return id;
	}

	private void write(Unit unit, Policy policy, Branch branch, ConfigElement group) {
		branch.chain().forEach(member -> write(unit, policy, member, group, new NameValues(group.origin())));
		Optional<String> previous = Optional.empty();
		for (Branch next : branch.branches()) {
			EffectiveResource head = next.chain().getFirst();
			Origin origin = Origin.derived(head.design(), "a branch of the service");
			ConfigElement fork = cib.resources.add("group", origin).set("id", cib.id(unit.id().value() + "-" + head.name().value()));
			cib.meta(fork, policy.branchMeta());
			branches.computeIfAbsent(unit.id().value(), k -> new ArrayList<>()).add(fork.id());
			cib.require(fork.id(), List.of(new Need(group.id(), false)), origin);
			previous.ifPresent(p -> cib.order(new Need(p, false), fork.id(), Origin.derived(head.design(), "branches that start together do so in order")).set("kind", "Optional"));
			previous = Optional.of(fork.id());
			write(unit, policy, next, fork);
		}
	}

	/** Two resources for one daemon or volume group would each find the other's running, and stop it. */
	private void claim(Unit unit, EffectiveResource member) {
		EffectiveResource defined = cluster.services().definition(member);
		String agent = primitives.agent(member).orElseThrow().value();
		String thing = switch (member.type()) {
			case "lvm" -> primitives.group(defined).filter(g -> !g.clustered().value()).map(g -> "volume group " + g.name().value()).orElse(member.text());
			case "nfsclient" -> member.text() + " of " + unit.id().value();
			default -> agent.startsWith("ocf:") && !member.type().equals("nfsserver") ? member.text() : agent;
		};
		List<Unit> others = owners.computeIfAbsent(thing, k -> new ArrayList<>());
		others.stream().filter(o -> o != unit && !Collections.disjoint(o.nodes(), unit.nodes())).findFirst()
				.ifPresent(o -> cib.report(Code.MANAGED_TWICE, member.name().origin(), thing, o.id().value()));
		others.add(unit);
	}

	private Stream<String> devices(EffectiveService service) {
		return service.isVm() ? new GuestResource(cib, service).disks() : paths(service).filter(p -> p.startsWith("/dev/"));
	}

	private Stream<String> paths(EffectiveService service) {
		return service.isVm() ? Stream.concat(Stream.of(new GuestResource(cib, service).definition().value()), service.parameters().stream().map(p -> p.value().value()))
				: definitions(service).filter(r -> !r.type().equals("clusterfs")).flatMap(r -> r.parameters().stream()).map(p -> p.value().value());
	}

	private Set<Need> needs(EffectiveService service) {
		Set<Need> needs = new LinkedHashSet<>();
		definitions(service).forEach(r -> needs.addAll(needs(r)));
		devices(service).forEach(d -> storage.provider(d).ifPresent(needs::add));
		Stream.concat(paths(service), devices(service)).flatMap(storage::mountsAbove).forEach(needs::add);
		service.parameter("depend").flatMap(d -> folded(d.value().value())).ifPresent(other -> definitions(other).forEach(r -> needs.addAll(needs(r))));
		return needs;
	}

	private List<Need> mountsInFiles(EffectiveService service) {
		return cluster.services().agents(service).stream().flatMap(agent -> new ServerFiles(cluster, agent).filePaths().stream())
				.flatMap(path -> storage.mountsAbove(path.value())).distinct().toList();
	}

	private List<Need> needs(EffectiveResource defined) {
		return switch (defined.type()) {
			case "drbd" -> defined.parameter("resource").flatMap(r -> replica(r.value())).stream().toList();
			case "clusterfs" -> storage.mountOf(defined).stream().toList();
			case "lvm" -> primitives.group(defined).map(storage::below).orElse(List.of());
			default -> List.of();
		};
	}

	private Optional<Need> replica(Effective<String> name) {
		Optional<Need> replica = storage.replica(name.value());
		if (replica.isEmpty()) {
			cib.report(Code.CIB_IMPOSSIBLE, name.origin(), "The design has no DRBD resource '" + name.value() + "' to promote");
		}
		return replica;
	}

	/** A volume that another service activates is there only where that service runs. */
	private void borrowedVolumes(EffectiveService service, String id) {
		List<Need> lenders = devices(service).flatMap(d -> cluster.volumes().at(d).flatMap(storage::activator).stream())
				.filter(lvm -> definitions(service).noneMatch(r -> r.design() == lvm.design()))
				.flatMap(lvm -> units.stream().map(Unit::first).filter(s -> definitions(s).anyMatch(r -> r.design() == lvm.design())))
				.map(s -> new Need(ids.get(s.id()), false)).distinct().toList();
		cib.require(id, lenders, Origin.derived(service.design(), "another service activates its volume"));
	}

	private void dependency(EffectiveService service, String id) {
		service.parameter("depend").map(Parameter::value).ifPresent(depend -> awaited(depend.value()).forEach(first -> {
			ConfigElement order = cib.order(new Need(first, false), id, Origin.derived(depend.origin().element(), "depend", depend.origin()));
			Settings.text(service.design(), "depend-mode").filter(m -> m.value().equals("soft")).ifPresent(soft -> order.set("symmetrical", soft.map(s -> "false")));
		}));
	}

	private Stream<String> awaited(String serviceId) {
		Unit unit = named.get(serviceId);
		String id = ids.getOrDefault(serviceId, unit == null ? null : ids.get(unit.first().id()));
		if (id == null) {
			return stated.find(serviceId).map(target -> target.need().id()).stream();
		}
		return unit == null || ServiceLayout.isGrouped(unit.first()) ? withBranches(id) : Stream.of(whole(unit));
	}

	private void exclusion(Unit unit, String id) {
		exclusive(unit).ifPresent(origin -> {
			cib.report(Code.NEAREST_EQUIVALENT, origin, "This becomes anti-colocation with every other service and guest: with no node to itself, '" + id + "' stops");
			units.stream().filter(o -> o != unit && !o.isClone() && (exclusive(o).isEmpty() || units.indexOf(o) < units.indexOf(unit)))
					.forEach(o -> cib.colocate(id, new Need(ids.get(o.first().id()), false), "-INFINITY", origin));
		});
	}

	private static Optional<Origin> exclusive(Unit unit) {
		return Settings.flag(unit.first().design(), "exclusive").filter(Effective::value).map(Effective::origin);
	}

	private void unknownLink(EffectiveResource ip, Origin origin) {
		primitives.network(ip).map(Map.Entry::getKey).filter(network -> NetworkOwner.isExternal(network.design()))
				.ifPresentOrElse(network -> cib.report(Code.LINK_NAME_UNKNOWN, origin, network.name().value()),
						() -> cib.report(Code.NO_EQUIVALENT, origin,
								"'monitor-link' for an address outside the design's networks", "Add its network."));
	}

	/** IPaddr2 is not to look at the link. ethmonitor does, and keeps the result in a node attribute. */
	private void linkMonitors(EffectiveService service, String id) {
		Map<String, Origin> links = new LinkedHashMap<>();
		definitions(service).forEach(ip -> ip.parameter("monitor-link").map(NameValues::text).filter(m -> m.value().equals("true")).ifPresent(on -> primitives.network(ip)
				.map(n -> n.getKey().carrier().value()).filter(link -> !link.isEmpty()).ifPresentOrElse(link -> links.put(link, Origin.derived(on.origin().element(), "monitor-link")),
						() -> unknownLink(ip, on.origin()))));
		links.forEach((link, origin) -> {
			String attribute = "ethmonitor-" + link;
			Origin ofNetwork = Origin.derived(origin.element(), "the link of the address's network", origin);
			if (monitoredLinks.add(link)) {
				Effective<String> monitor = cib.id(attribute, origin);
				ConfigElement primitive = cib.primitive(cib.cloneOf(monitor.value(), origin, new NameValues(origin)), monitor, new Effective<>("ocf:heartbeat:ethmonitor", origin),
						new NameValues(origin).put("interface", new Effective<>(link, ofNetwork)).put("link_status_only", "true"));
				cib.operations(primitive, Operation.usual(origin.element(), ETHMONITOR, List.of(), Map.of()));
			}
			ConfigElement location = cib.constraints.add("rsc_location", origin).set("id", cib.id("location-" + id + "-" + link)).set("rsc", id);
			ConfigElement rule = location.add("rule", origin).set("id", cib.id(location.id() + "-rule")).set("score", "-INFINITY");
			// Not "ne 1": the attribute is missing wherever the monitor is stopped or broken, and that must not stop the service.
			rule.add("expression", origin).set("id", cib.id(rule.id() + "-expr")).set("attribute", new Effective<>(attribute, ofNetwork)).set("operation", "eq").set("value", "0");
		});
	}
}
