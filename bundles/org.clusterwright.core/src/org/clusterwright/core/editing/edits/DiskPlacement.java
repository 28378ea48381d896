package org.clusterwright.core.editing.edits;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Keeps services and guests off the nodes that lack their disks. */
record DiskPlacement(Cluster cluster, Decisions decisions) {
	/** @param which the statements of the services to look at */
	void restrict(Predicate<EObject> which) {
		EffectiveCluster effective = Stacks.effective(cluster);
		Map<EObject, List<Node>> stray = new LinkedHashMap<>();
		for (EffectiveService service : effective.services().all()) {
			List<EffectiveNode> reached = effective.storageStart().reachedFrom(service);
			if (!service.isStated() && which.test(service.design()) && !reached.isEmpty()
					&& !reached.containsAll(service.nodes())
					&& !(service.design() instanceof Service written && written.isPerNode())) {
				stray.put(service.design(), effective.nodes().stream().filter(reached::contains)
						.map(EffectiveNode::design).toList());
			}
		}
		stray.forEach(this::restrict);
		for (Service service : Statements.all(cluster, Service.class)) {
			if (service.isPerNode() && which.test(service)) {
				writeOut(service, effective);
			}
		}
	}

	/** Replaces a service for every node by its instances, if some node lacks the disks. They keep their names. */
	private void writeOut(Service service, EffectiveCluster effective) {
		List<EffectiveService> instances = effective.services().instances(service);
		List<EffectiveService> possible = instances.stream().filter(one -> {
			List<EffectiveNode> reached = effective.storageStart().reachedFrom(one);
			return reached.isEmpty() || reached.containsAll(one.nodes());
		}).toList();
		if (possible.size() == instances.size() || possible.isEmpty() || Stacks.resources(effective).isPresent()) {
			return;
		}
		for (EffectiveService instance : possible) {
			FailoverDomain domain = ServiceEdits.addDomain(cluster, Optional.empty());
			effective.services().domains().stream().filter(derived -> instance.domain().map(Effective::value)
					.equals(Optional.of(derived.name().value()))).findFirst().ifPresent(derived -> {
						domain.setName(derived.name().value());
						domain.setNoFailback(derived.noFailback().value());
					});
			domain.setRestricted(true);
			domain.getStatements()
					.removeIf(member -> ((DomainMember) member).getNode() != instance.nodes().getFirst().design());
			Service own = EcoreUtil.copy(service);
			own.setPerNode(false);
			own.setPattern(null);
			own.setName(instance.name().value());
			own.setDomain(domain);
			cluster.getStatements().add(cluster.getStatements().indexOf(service), own);
		}
		decisions.changes(ElementNames.of(service) + " becomes one service for each node that has its disks");
		EcoreUtil.remove(service);
	}

	private void restrict(EObject service, List<Node> nodes) {
		EReference feature = service instanceof VmService ? Literals.VM_SERVICE__DOMAIN : Literals.SERVICE__DOMAIN;
		String names = WordList.of(nodes.stream().map(Node::getName).toList());
		if (!(service.eGet(feature) instanceof FailoverDomain domain)) {
			service.eSet(feature, domainOf(nodes));
			decisions.changes(ElementNames.of(service) + " is restricted to " + names + ", which have its disks");
		} else if (!domain.isRestricted() && nodes.containsAll(members(domain))) {
			domain.setRestricted(true);
			decisions.changes(ElementNames.of(domain) + " becomes restricted: only " + names + " have the disks");
		}
	}

	/** Takes back {@link #restrict} for the services whose disks every node has. */
	void release() {
		EffectiveCluster effective = Stacks.effective(cluster);
		for (EffectiveService service : effective.services().all()) {
			EObject written = service.design();
			EReference feature = written instanceof VmService ? Literals.VM_SERVICE__DOMAIN : Literals.SERVICE__DOMAIN;
			if (!service.isStated() && written.eGet(feature) instanceof FailoverDomain domain && !domain.isOrdered()
					&& String.valueOf(domain.getName()).startsWith("with_disks")
					&& effective.storageStart().reachedFrom(service).equals(effective.nodes())) {
				written.eUnset(feature);
				decisions.changes(ElementNames.of(written) + " may run on every node again");
				if (IncomingReferences.to(Set.of(domain)).isEmpty()) {
					EcoreUtil.remove(domain);
				}
			}
		}
	}

	private static List<Node> members(FailoverDomain domain) {
		return Statements.all(domain, DomainMember.class).stream().map(DomainMember::getNode).toList();
	}

	/** An ordered domain would also move the service to its first node. */
	private FailoverDomain domainOf(List<Node> nodes) {
		return Statements.all(cluster, FailoverDomain.class).stream()
				.filter(domain -> domain.isRestricted() && !domain.isOrdered() && members(domain).equals(nodes))
				.findFirst().orElseGet(() -> {
					Set<String> taken = NextFree.names(cluster, Literals.FAILOVER_DOMAIN);
					FailoverDomain domain = ServiceEdits.addDomain(cluster, Optional.empty());
					domain.setName(taken.contains("with_disks") ? NextFree.name("with_disks", taken) : "with_disks");
					domain.setRestricted(true);
					domain.getStatements().removeIf(member -> !nodes.contains(((DomainMember) member).getNode()));
					return domain;
				});
	}
}
