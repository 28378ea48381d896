package org.clusterwright.core.editing.start;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Statements;

/** Shorthands for making model elements. */
final class Elements {
	static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private Elements() {
	}

	static <T extends Named> T named(T element, String name) {
		element.setName(name);
		return element;
	}

	static LogicalVolume volume(String name, Amount amount) {
		LogicalVolume volume = named(MAKE.createLogicalVolume(), name);
		volume.setAmount(amount);
		return volume;
	}

	static ServiceResource start(Block parent, String type, String name) {
		ServiceResource resource = named(MAKE.createServiceResource(), name);
		resource.setType(type);
		return Insertions.put(parent, resource);
	}

	/** The failover domain of these nodes in this order; made if the design has none yet. */
	static FailoverDomain domain(Cluster cluster, List<Node> nodes) {
		List<FailoverDomain> known = Statements.all(cluster, FailoverDomain.class);
		for (FailoverDomain domain : known) {
			if (Statements.all(domain, DomainMember.class).stream().map(DomainMember::getNode).toList().equals(nodes)) {
				return domain;
			}
		}
		String name = "prefer_" + nodes.getFirst().getName();
		Set<String> taken = known.stream().map(Named::getName).collect(Collectors.toSet());
		FailoverDomain domain = named(MAKE.createFailoverDomain(), taken.contains(name) ? NextFree.name(name + "_1", taken) : name);
		domain.setOrdered(true);
		domain.setRestricted(true);
		domain.setNoFailback(true);
		for (Node node : nodes) {
			DomainMember member = Insertions.put(domain, MAKE.createDomainMember());
			member.setNode(node);
			member.setPriority(nodes.indexOf(node) + 1L);
		}
		return Insertions.put(cluster, domain);
	}

	/** The nodes in turn, beginning with one of them. */
	static List<Node> from(Node first, List<Node> nodes) {
		List<Node> rotated = new ArrayList<>(nodes);
		Collections.rotate(rotated, -nodes.indexOf(first));
		return rotated;
	}
}
