package org.clusterwright.model.edit;

import java.util.List;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveDomain;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Writes out what a per-node service stands for, so that one node can differ. The generated files stay the same. */
public final class PerNodeServices {
	private PerNodeServices() {
	}

	/** Adds a statement for each failover domain that was derived so far. */
	public static void writeDomains(EffectiveCluster cluster) {
		List<Statement> all = cluster.design().getStatements();
		List<FailoverDomain> domains = cluster.services().domains().stream().filter(d -> !(d.design() instanceof FailoverDomain)).map(PerNodeServices::statement).toList();
		all.stream().filter(s -> s instanceof FailoverDomain || s instanceof Service).findFirst().ifPresent(first -> all.addAll(all.indexOf(first), domains));
	}

	private static FailoverDomain statement(EffectiveDomain derived) {
		FailoverDomain domain = DesignFactory.eINSTANCE.createFailoverDomain();
		domain.setName(derived.name().value());
		domain.setRestricted(derived.restricted().value());
		domain.setNoFailback(derived.noFailback().value());
		DomainMember member = DesignFactory.eINSTANCE.createDomainMember();
		member.setNode(derived.nodes().get(0).design());
		domain.getStatements().add(member);
		return domain;
	}

	/** Replaces per-node services by ordinary ones, one for each node. The first reuses the statement, and so keeps its comments. */
	public static void split(EffectiveCluster cluster, List<Service> services) {
		writeDomains(cluster);
		List<Statement> all = cluster.design().getStatements();
		for (Service service : services) {
			List<EffectiveService> instances = cluster.services().instances(service);
			for (int i = 0; i < instances.size(); i++) {
				Service own = i == 0 ? service : EcoreUtil.copy(service);
				pin(cluster.design(), own, instances.get(i));
				if (i > 0) {
					all.add(all.indexOf(service) + i, own);
				}
			}
		}
	}

	private static void pin(Cluster design, Service service, EffectiveService instance) {
		String domain = instance.domain().orElseThrow().value();
		service.setPerNode(false);
		service.setPattern(null);
		service.setName(instance.name().value());
		service.setDomain(Statements.all(design, FailoverDomain.class).stream().filter(d -> domain.equals(d.getName())).findFirst().orElse(null));
		Settings.find(service, "depend").ifPresent(s -> instance.parameter("depend").ifPresent(p -> Parameters.set(s, p.value().value())));
	}
}
