package org.clusterwright.formats.cib;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.config.Lifting;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Turns VirtualDomain resources into managed guests, groups into services, and their location constraints into failover domains. */
final class ServiceImport {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	/** Each member is nested in the one before. */
	private static final int LARGEST_GROUP = 12;
	private static final Map<String, String> GUEST_PARAMETERS = Map.of("hypervisor", "hypervisor-uri", "snapshot", "snapshot", "monitor_scripts", "status-program");

	private final Lifting lifting;
	private final CibView cib;
	private final EffectiveCluster cluster;
	private final Cluster design;
	private final MemberImport members;

	ServiceImport(Lifting lifting, CibView cib) {
		this.lifting = lifting;
		this.cib = cib;
		cluster = lifting.draft().effective();
		design = cluster.design();
		members = new MemberImport(lifting, cluster);
	}

	void read() {
		Set<String> taken = new CibView(CibTree.derived(cluster)).resources().stream().map(ConfigElement::id).collect(Collectors.toCollection(HashSet::new));
		Map<String, Block> lifted = new HashMap<>();
		for (ConfigElement resource : cib.section("resources")) {
			if (resource.id().matches("[A-Za-z][\\w.-]*") && taken.add(resource.id())) {
				lift(resource).ifPresent(service -> {
					lifting.comment(service, resource, "");
					lifted.put(resource.id(), service);
				});
			}
		}
		for (ConfigElement order : cib.section("constraints")) {
			order.value("then").map(lifted::get).ifPresent(then -> order.value("first").filter(lifted::containsKey)
					.ifPresent(first -> lifting.attempt(then, "depend", (lifted.get(first) instanceof VmService ? "vm:" : "service:") + first)));
		}
	}

	private Optional<? extends Block> lift(ConfigElement resource) {
		if (resource.tag().equals("primitive") && CibView.agent(resource).equals("ocf:heartbeat:VirtualDomain")) {
			VmService vm = MAKE.createVmService();
			return CibView.parameter(resource, "config").filter(config -> config.endsWith("/" + resource.id() + ".xml"))
					.filter(config -> lifting.attempt(() -> guest(vm, resource, config.substring(0, config.lastIndexOf('/'))))).map(config -> vm);
		}
		Optional<ConfigElement> group = resource.tag().equals("group") ? Optional.of(resource) : resource.child("group").filter(g -> resource.id().equals(g.id() + "-clone"));
		Service service = MAKE.createService();
		return group.filter(g -> g.children("primitive").size() <= LARGEST_GROUP && g.children("primitive").stream().allMatch(members::isSimple))
				.filter(g -> lifting.attempt(() -> service(service, resource, g))).map(g -> service);
	}

	private void guest(VmService vm, ConfigElement resource, String directory) {
		Optional<Guest> defined = Statements.all(design, Guest.class).stream().filter(g -> resource.id().equals(g.getName())).findFirst();
		vm.setGuest(defined.orElseGet(() -> lifting.add(design, MAKE.createGuest())));
		vm.getGuest().setName(resource.id());
		lifting.add(design, vm);
		if (!directory.equals(cluster.guests().definitions().value()) && (defined.isEmpty() || !lifting.attempt(vm.getGuest(), "defined-in", directory))) {
			lifting.attempt(vm, "path", directory);
		}
		CibView.parameters(resource).forEach((name, value) -> Optional.ofNullable(GUEST_PARAMETERS.get(name)).ifPresent(key -> lifting.attempt(vm, key, value.value())));
		domain(resource, vm, Literals.VM_SERVICE__DOMAIN);
		policy(resource, vm);
		members.times(resource, vm);
	}

	private void service(Service service, ConfigElement resource, ConfigElement group) {
		service.setName(group.id());
		service.setPerNode(resource != group);
		Block parent = lifting.add(design, service);
		for (String replica : promotedBefore(resource)) {
			parent = members.start(parent, "drbd", replica);
		}
		boolean linkMonitored = constraints("rsc", resource).flatMap(ConfigElement::all).anyMatch(e -> e.value("attribute").orElse("").startsWith("ethmonitor-"));
		for (ConfigElement primitive : group.children("primitive")) {
			parent = members.add(parent, primitive, service.isPerNode());
			if (linkMonitored && CibView.agent(primitive).equals("ocf:heartbeat:IPaddr2")) {
				lifting.attempt(parent, "monitor-link", "yes");
			}
		}
		if (!service.isPerNode()) {
			domain(resource, service, Literals.SERVICE__DOMAIN);
		}
		policy(resource, service);
	}

	/** The design's DRBD resources that a resource is ordered after. */
	private List<String> promotedBefore(ConfigElement resource) {
		Set<String> first = constraints("then", resource).flatMap(order -> order.value("first").stream()).collect(Collectors.toSet());
		return cib.section("resources").stream().filter(clone -> first.contains(clone.id())).flatMap(clone -> clone.child("primitive").stream())
				.flatMap(primitive -> CibView.parameter(primitive, "drbd_resource").stream())
				.filter(name -> cluster.replication().resources().stream().anyMatch(r -> r.name().value().equals(name))).toList();
	}

	private Stream<ConfigElement> constraints(String attribute, ConfigElement resource) {
		return cib.section("constraints").stream().filter(c -> c.value(attribute).equals(Optional.of(resource.id())));
	}

	private void policy(ConfigElement resource, Block service) {
		CibView.meta(resource).forEach((name, found) -> {
			String value = found.value();
			List<String> guess = switch (name) {
				case "resource-stickiness" -> List.of("stickiness", value);
				case "priority" -> List.of(name, value);
				case "failure-timeout" -> List.of("restart-expire-time", value);
				case "target-role" -> value.equals("Stopped") ? List.of("autostart", "no") : List.of();
				case "allow-migrate" -> value.equals("false") ? List.of("migrate", "restart") : List.of();
				case "migration-threshold" -> value.equals("1") ? List.of("recovery", "relocate")
						: value.matches("[0-9]{1,6}") ? List.of("max-restarts", String.valueOf(Integer.parseInt(value) - 1)) : List.of();
				default -> List.of();
			};
			if (!guess.isEmpty()) {
				lifting.attempt(service, guess.getFirst(), guess.getLast());
			}
		});
		if (resource.all().anyMatch(op -> op.value("on-fail").equals(Optional.of("stop")))) {
			lifting.attempt(service, "recovery", "disable");
		}
	}

	/** A score of 100 is priority 1, 99 is priority 2, and so on. */
	private void domain(ConfigElement resource, Block service, EReference reference) {
		Map<String, String> scores = new HashMap<>();
		constraints("rsc", resource).forEach(c -> c.value("node").ifPresent(node -> scores.put(node, c.value("score").orElse(""))));
		Function<EffectiveNode, String> score = node -> scores.getOrDefault(node.uname().value(), "");
		List<EffectiveNode> nodes = cluster.nodes().stream().filter(n -> score.apply(n).matches("100|[1-9][0-9]?")).toList();
		if (nodes.isEmpty()) {
			return;
		}
		FailoverDomain domain = MAKE.createFailoverDomain();
		domain.setOrdered(nodes.stream().anyMatch(n -> !score.apply(n).equals("100")));
		domain.setRestricted(scores.containsValue("-INFINITY") && cluster.nodes().stream().allMatch(n -> nodes.contains(n) || score.apply(n).equals("-INFINITY")));
		domain.setNoFailback(Optional.ofNullable(CibView.meta(resource).get("resource-stickiness")).filter(s -> s.value().equals("1000")).isPresent());
		for (EffectiveNode node : nodes) {
			DomainMember member = Insertions.put(domain, MAKE.createDomainMember());
			member.setNode(node.design());
			if (domain.isOrdered()) {
				member.setPriority(101 - Long.parseLong(score.apply(node)));
			}
		}
		EffectiveNode best = Collections.max(nodes, Comparator.comparing(score.andThen(Integer::valueOf)));
		lifting.attempt(() -> lifting.assign(service, reference, shared(domain, "primary_" + best.shortName().value())));
	}

	/** The design's domain that is like this one, which is added if there is none. */
	private FailoverDomain shared(FailoverDomain domain, String name) {
		List<FailoverDomain> known = Statements.all(design, FailoverDomain.class);
		for (FailoverDomain other : known) {
			domain.setName(other.getName());
			if (EcoreUtil.equals(domain, other)) {
				return other;
			}
		}
		domain.setName(known.stream().anyMatch(d -> d.getName().equals(name)) ? name + "_" + (known.size() + 1) : name);
		return lifting.add(design, domain);
	}
}
