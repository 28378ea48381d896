package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ResourceAgents.ResourceAgent;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Counts;

/** rgmanager's part of a cluster.conf as failover domains, resources, services and guests. */
final class ServicesToDesign {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final Set<String> BITS = Set.of("0", "1");

	private final ElementToDesign elements;
	private final Cluster cluster;
	private final ResourceAgents agents;
	private final Map<String, Node> nodes;
	private final Map<String, FailoverDomain> domains = new HashMap<>();
	private final Set<String> defined = new HashSet<>();
	private final Map<String, Guest> guests = new HashMap<>();

	/** {@code nodes} are those of the design by their names in cluster.conf. */
	ServicesToDesign(ElementToDesign elements, Map<String, Node> nodes) {
		this.elements = elements;
		this.cluster = elements.draft().design();
		this.agents = Stacks.catalog(cluster).resourceAgents();
		this.nodes = nodes;
	}

	void read(Element rm) {
		if (!rm.attributes().isEmpty()) {
			Section section = MAKE.createSection();
			section.setName("rgmanager");
			Insertions.put(cluster, section);
			elements.attributes(section, rm, Set.of(), "rgmanager");
		}
		Set<String> groups = new HashSet<>();
		// What services refer to may stand behind them.
		for (String name : List.of("failoverdomains", "resources")) {
			rm.element(name).filter(e -> e.attributes().isEmpty() && !e.hasText()).ifPresent(e -> {
				groups.add(name);
				elements.elements(e, cluster, Optional.of(name), c -> name.equals("resources") ? definition(e, c) : domain(e, c));
			});
		}
		elements.elements(rm, cluster, Optional.of("rm"), e -> groups.remove(e.name()) || !e.hasText() && switch (e.name()) {
			case "service" -> service(rm, e);
			case "vm" -> vm(rm, e);
			default -> false;
		});
	}

	/** Adds one element to a design that is there: {@code block} makes its parent. */
	boolean add(EffectiveCluster there, Element parent, Block block, Element element) {
		Statements.all(cluster, FailoverDomain.class).forEach(d -> domains.put(d.getName(), d));
		there.services().shared().forEach(r -> defined.add(r.type() + " " + r.name().value()));
		Statements.all(cluster, Guest.class).forEach(g -> guests.put(g.getName(), g));
		return switch (parent.name()) {
			case "failoverdomains" -> domain(parent, element);
			case "failoverdomain" -> {
				List<DomainMember> members = new ArrayList<>();
				yield block instanceof FailoverDomain domain && member(element, members) && domain.getStatements().addAll(members);
			}
			case "resources" -> definition(parent, element);
			case "rm" -> element.name().equals("service") ? service(parent, element) : element.name().equals("vm") && vm(parent, element);
			default -> (block instanceof Service || block instanceof ServiceResource) && resource(parent, block, element);
		};
	}

	private boolean domain(Element parent, Element element) {
		Optional<String> name = element.attribute("name").filter(n -> element.name().equals("failoverdomain") && !n.isEmpty() && !domains.containsKey(n) && !element.hasText());
		Set<String> flags = Set.of("name", "ordered", "restricted", "nofailback");
		List<DomainMember> members = new ArrayList<>();
		if (name.isEmpty() || element.attributes().stream().anyMatch(a -> !flags.contains(a.name()) || !a.name().equals("name") && !BITS.contains(a.value()))
				|| !element.elements().stream().allMatch(e -> member(e, members))) {
			return false;
		}
		FailoverDomain domain = MAKE.createFailoverDomain();
		domain.setName(name.get());
		domain.setOrdered(isOn(element, "ordered"));
		domain.setRestricted(isOn(element, "restricted"));
		domain.setNoFailback(isOn(element, "nofailback"));
		domain.getStatements().addAll(members);
		Insertions.put(cluster, domain);
		elements.commented(parent, element, domain);
		domains.put(name.get(), domain);
		return true;
	}

	private static boolean isOn(Element element, String flag) {
		return element.attribute(flag).filter("1"::equals).isPresent();
	}

	private boolean member(Element element, List<DomainMember> members) {
		Optional<Node> node = element.attribute("name").map(nodes::get).filter(n -> element.name().equals("failoverdomainnode") && element.elements().isEmpty() && !element.hasText());
		Optional<String> priority = element.attribute("priority");
		if (node.isEmpty() || element.attributes().size() > (priority.isPresent() ? 2 : 1) || priority.filter(p -> !p.matches("0|[1-9][0-9]{0,8}")).isPresent()) {
			return false;
		}
		DomainMember member = MAKE.createDomainMember();
		member.setNode(node.get());
		priority.ifPresent(p -> member.setPriority(Counts.parse(p)));
		members.add(member);
		return true;
	}

	private boolean definition(Element parent, Element element) {
		Optional<ResourceAgent> agent = agents.of(element.name());
		Optional<String> name = agent.flatMap(a -> element.attribute(a.primary())).filter(n -> !n.isEmpty() && !element.hasText());
		if (name.isEmpty() || !defined.add(element.name() + " " + name.get())) {
			return false;
		}
		ResourceDefinition definition = MAKE.createResourceDefinition();
		definition.setType(element.name());
		definition.setName(name.get());
		Insertions.put(cluster, definition);
		elements.commented(parent, element, definition);
		elements.attributes(definition, element, Set.of(agent.get().primary()), name.get());
		elements.raw(definition, Optional.empty(), element.elements());
		return true;
	}

	private boolean service(Element parent, Element element) {
		Optional<String> name = element.attribute("name").or(() -> element.attribute("ref")).filter(n -> !n.isEmpty());
		if (name.isEmpty()) {
			return false;
		}
		Service service = MAKE.createService();
		service.setName(name.get());
		service.setDomain(element.attribute("domain").map(domains::get).orElse(null));
		Insertions.put(cluster, service);
		elements.commented(parent, element, service);
		elements.attributes(service, element, service.getDomain() == null ? Set.of("name") : Set.of("name", "domain"), name.get());
		elements.elements(element, service, Optional.empty(), e -> resource(element, service, e));
		return true;
	}

	private boolean resource(Element parent, Block block, Element element) {
		Optional<ResourceAgent> agent = agents.of(element.name());
		if (agent.isEmpty() || element.hasText()) {
			return false;
		}
		Optional<String> ref = element.attribute("ref");
		Optional<String> name = ref.or(() -> element.attribute(agent.get().primary())).filter(n -> !n.isEmpty());
		if (name.isEmpty() || ref.isPresent() != defined.contains(element.name() + " " + name.get())) {
			return false;
		}
		ServiceResource resource = MAKE.createServiceResource();
		resource.setType(element.name());
		resource.setName(name.get());
		block.getStatements().add(resource);
		elements.commented(parent, element, resource);
		elements.attributes(resource, element, Set.of(ref.isPresent() ? "ref" : agent.get().primary()), name.get());
		if (ref.isEmpty() && element.attributes().stream().allMatch(a -> a.name().equals(agent.get().primary()) || a.name().startsWith("__"))) {
			resource.getStatements().add(0, Parameters.setting("inline", List.of(Parameters.text("yes"))));
		}
		elements.elements(element, resource, Optional.empty(), e -> resource(element, resource, e));
		return true;
	}

	private boolean vm(Element parent, Element element) {
		Optional<String> name = element.attribute("name").filter(n -> !n.isEmpty() && !guests.containsKey(n));
		name.ifPresent(n -> {
			Guest guest = MAKE.createGuest();
			guest.setName(n);
			Insertions.put(cluster, guest);
			guests.put(n, guest);
			VmService vm = MAKE.createVmService();
			vm.setGuest(guest);
			vm.setDomain(element.attribute("domain").map(domains::get).orElse(null));
			Insertions.put(cluster, vm);
			elements.commented(parent, element, vm);
			elements.attributes(vm, element, vm.getDomain() == null ? Set.of("name") : Set.of("name", "domain"), n);
			elements.raw(vm, Optional.empty(), element.elements());
		});
		return name.isPresent();
	}
}
