package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** New failover domains, services and resources, and where resources hang in the tree of a service. */
public final class ServiceEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private ServiceEdits() {
	}

	/** Adds a domain of all nodes. */
	public static FailoverDomain addDomain(Cluster cluster, Optional<EObject> beside) {
		FailoverDomain domain = MAKE.createFailoverDomain();
		domain.setName(NextFree.first("domain", NextFree.names(cluster, DesignPackage.Literals.FAILOVER_DOMAIN)));
		Statements.all(cluster, Node.class).forEach(n -> domain.getStatements().add(member(n)));
		return Insertions.put(cluster, beside, domain);
	}

	private static DomainMember member(Node node) {
		DomainMember member = MAKE.createDomainMember();
		member.setNode(node);
		return member;
	}

	/** Adds the first node that is not in a domain yet; in an ordered domain with the next priority. */
	public static DomainMember addMember(FailoverDomain domain, Optional<EObject> beside) {
		List<DomainMember> members = Statements.all(domain, DomainMember.class);
		Set<Node> there = members.stream().map(DomainMember::getNode).collect(Collectors.toSet());
		Node node = Statements.all((Cluster) domain.eContainer(), Node.class).stream().filter(n -> !there.contains(n)).findFirst()
				.orElseThrow(() -> new RefusedEdit("Every node is already in this domain."));
		DomainMember member = member(node);
		if (domain.isOrdered()) {
			member.setPriority(Math.min(100, members.stream().filter(m -> m.getPriority() != null).mapToLong(DomainMember::getPriority).max().orElse(0) + 1));
		}
		return Insertions.put(domain, beside, member);
	}

	/** Gives the members of an ordered domain the priorities 1, 2 ... in the order they are written. */
	public static void number(FailoverDomain domain) {
		long priority = 1;
		for (DomainMember member : Statements.all(domain, DomainMember.class)) {
			member.setPriority(priority++);
		}
		domain.setOrdered(true);
	}

	public static Service addService(Cluster cluster, Optional<EObject> beside) {
		Service service = MAKE.createService();
		service.setName(NextFree.first("service", NextFree.names(cluster, DesignPackage.Literals.SERVICE)));
		return Insertions.put(cluster, beside, service);
	}

	public static ResourceDefinition addDefinition(Cluster cluster, Optional<EObject> beside) {
		ResourceDefinition definition = MAKE.createResourceDefinition();
		definition.setType("script");
		definition.setName(NextFree.first("resource", NextFree.names(cluster, DesignPackage.Literals.RESOURCE_DEFINITION)));
		return Insertions.put(cluster, beside, definition);
	}

	/** Adds a resource that starts after the one it is put into, or with its service. Storage goes ahead of the servers. */
	public static ServiceResource addChild(Optional<EObject> parent, String type) {
		Block chosen = parent.filter(Block.class::isInstance).map(Block.class::cast).filter(p -> p instanceof Service || p instanceof ServiceResource)
				.orElseThrow(() -> new RefusedEdit("Select a service or one of its resources first."));
		Block block = StorageFirst.parent(chosen, type);
		return placed(Insertions.put(block, NewResources.make(block, type)));
	}

	/** Adds a resource of a type or, for a name with a colon, one that runs this agent. */
	public static ServiceResource addOf(String typeOrAgent, Function<String, ServiceResource> add) {
		boolean isAgent = typeOrAgent.contains(":");
		ServiceResource made = add.apply(isAgent ? "agent" : typeOrAgent);
		if (isAgent) {
			Parameters.set(made, "type", typeOrAgent);
		}
		return made;
	}

	/** Adds a resource behind another of the same parent. Storage goes ahead of the servers. */
	public static ServiceResource addSibling(Optional<EObject> beside, String type) {
		ServiceResource other = beside.filter(ServiceResource.class::isInstance).map(ServiceResource.class::cast).orElseThrow(() -> new RefusedEdit("Select a resource first."));
		Block block = (Block) other.eContainer();
		return placed(Insertions.put(block, Optional.of(other), NewResources.make(block, type)));
	}

	/** Lets a service promote this very DRBD resource. */
	public static ServiceResource addDrbd(Service service, DrbdResource resource) {
		ServiceResource made = MAKE.createServiceResource();
		made.setType("drbd");
		made.setName(resource.getName());
		return placed(Insertions.put(service, made));
	}

	/** A service without a failover domain gets one if its new storage is not on every node. */
	private static ServiceResource placed(ServiceResource added) {
		Service service = NewResources.service(StorageFirst.place(added));
		if (service.getDomain() == null && List.of("drbd", "lvm", "fs").contains(added.getType())) {
			new DiskPlacement((Cluster) service.eContainer(), new Decisions(Map.of())).restrict(service::equals);
		}
		return added;
	}

	/** Makes a new floating address follow its link. Where corosync has another network, a node that loses the LAN stays a member and would keep the service. */
	public static void watchLink(Cluster cluster, Block ip) {
		boolean watched = Stacks.catalog(cluster).resourceAgents().of("ip").flatMap(a -> a.parameters().get("monitor-link").defaultText()).equals(Optional.of("yes"));
		if (Statements.all(cluster, Network.class).size() > 1 && !watched && !isOnUnnamedLink(cluster, ip)) {
			Parameters.set(ip, "monitor-link", "yes");
		}
	}

	/** The link's monitor needs an interface name, which a network that others configure may lack. */
	private static boolean isOnUnnamedLink(Cluster design, Block ip) {
		EffectiveCluster cluster = Stacks.effective(design);
		Optional<Address> address = AddressOwners.address(String.valueOf(((Named) ip).getName()).replaceFirst("/.*", ""));
		return cluster.networks().all().stream()
				.filter(network -> address.isEmpty() || cluster.subnets().containing(network, address.get()).isPresent())
				.anyMatch(network -> NetworkOwner.isExternal(network.design()) && network.link().value().isEmpty());
	}

	/** Hangs a resource under the one before it, so that it starts after that. */
	public static void nest(ServiceResource resource) {
		Block before = Reordering.neighbour(resource, -1).map(Block.class::cast).orElseThrow(() -> new RefusedEdit("There is no preceding resource to nest this one in."));
		Reordering.into(resource, before);
	}

	/** Hangs a resource beside the one that it is in. */
	public static void unnest(ServiceResource resource) {
		if (!(resource.eContainer() instanceof ServiceResource parent)) {
			throw new RefusedEdit("This resource is already at the top level of its service.");
		}
		Block owner = (Block) parent.eContainer();
		List<Statement> all = owner.getStatements();
		parent.getStatements().remove(resource);
		all.add(all.indexOf(parent) + 1, resource);
	}

	/** What a service or vm can depend on: all the others. */
	public static List<String> dependencies(EObject service) {
		Cluster cluster = (Cluster) EcoreUtil.getRootContainer(service);
		return Stacks.of(cluster).name().family() == StackFamily.PACEMAKER ? companions(service)
				: Stacks.effective(cluster).services().all().stream().filter(other -> other.design() != service).map(EffectiveService::id).toList();
	}

	/** The same for {@code runs-with}, which names a per-node service as a whole. */
	public static List<String> companions(EObject service) {
		Cluster cluster = (Cluster) EcoreUtil.getRootContainer(service);
		return Stream.concat(Stacks.effective(cluster).withoutStated().services().all().stream().filter(other -> other.design() != service).map(EffectiveService::reference),
				Statements.all(cluster, ResourceStatement.class).stream().filter(r -> !r.getKind().equals("template")).map(r -> "service:" + r.getName())).distinct().toList();
	}
}
