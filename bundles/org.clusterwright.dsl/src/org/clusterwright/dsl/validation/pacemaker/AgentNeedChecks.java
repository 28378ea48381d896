package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashSet;
import java.util.Set;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** What the agents of the finished CIB need, and the design does not give them. */
@ForStack(family = StackFamily.PACEMAKER)
public class AgentNeedChecks extends ResultChecks {
	@Check
	public void portsAndProgramsAreProvided(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Set<String> seen = new HashSet<>();
		for (EffectiveService service : cluster.services().all()) {
			cluster.stack().resourceIds(cluster, service).stream().filter(seen::add)
					.flatMap(id -> graph(design).resource(id).stream()).flatMap(top -> top.primitives().stream())
					.filter(primitive -> primitive.agent().startsWith("ocf:")).forEach(primitive -> {
						ports(cluster, service, primitive);
						programs(cluster, service, primitive);
					});
		}
	}

	private void ports(EffectiveCluster cluster, EffectiveService service, CibResource primitive) {
		// An agent that is misspelled has a message of its own.
		boolean isMisspelled = AgentCatalog.meant(primitive.agent(), AgentCatalog.agents()).isPresent();
		if (!isMisspelled && Purpose.of(primitive) == Purpose.SERVER
				&& AgentNeeds.facts(primitive.agent(), "clients").isEmpty()
				&& cluster.catalog().resourceAgents().programOf(Purpose.type(primitive)).isEmpty()
				&& cluster.manages(ManagedPart.FIREWALL) && !cluster.firewall().isLeftToUser()
				&& service.setup("tcp-ports").isEmpty() && service.setup("udp-ports").isEmpty()) {
			at(Code.AGENT_PORTS_UNKNOWN, primitive.element().origin(), primitive.id(), primitive.agent(),
					setting(service, "tcp-ports", "PORT"));
		}
	}

	private void programs(EffectiveCluster cluster, EffectiveService service, CibResource primitive) {
		if (cluster.manages(ManagedPart.PACKAGES) && service.setup("packages").isEmpty()) {
			primitive.needs().programs().forEach(program -> at(Code.AGENT_PROGRAM_MISSING, primitive.element().origin(),
					primitive.id(), program.value(), setting(service, "packages", "NAME")));
		}
	}

	private static String setting(EffectiveService service, String key, String value) {
		return service.isStated() ? "'setup " + key + "=" + value + "'" : "'" + key + " " + value + "' in its service";
	}

	@Check
	public void agentsHaveTheirParameters(Cluster design) {
		graph(design).resources().stream().filter(CibResource::isPrimitive).forEach(primitive -> primitive.needs()
				.unmet().ifPresent(any -> at(Code.AGENT_MISUSED, primitive.element().origin(), primitive.agent(),
						"needs the parameter " + String.join(" or ", any.stream().limit(2).toList()))));
	}
}
