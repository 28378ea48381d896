package org.clusterwright.core.editing.nativeedit;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;

/** A primitive that was typed into a service's group, as a statement. Later edits add its parameters. */
record NewMember(EffectiveCluster cluster, ConfigElement primitive) {
	/** What started after {@code previous} then starts after the new one. */
	OwnerEdit after(Block previous) {
		return OwnerEdit.of(previous, "starts " + primitive.id(), same -> {
			List<ServiceResource> later = Statements.all(same, ServiceResource.class);
			ServiceResource made = statement();
			Insertions.put(same, made);
			made.getStatements().addAll(later);
		}).withConsequences();
	}

	private ServiceResource statement() {
		String agent = CibView.agent(primitive);
		ResourceAgents agents = cluster.catalog().resourceAgents();
		String type = agent.startsWith("systemd:") ? "systemd" : agents.types().stream()
				.filter(one -> agents.agentName(one).equals(Optional.of(agent)) && !one.equals("nfsclient"))
				.findFirst().orElse("agent");
		ServiceResource made = DesignFactory.eINSTANCE.createServiceResource();
		made.setType(type);
		made.setName(switch (type) {
			case "ip" -> CibView.parameter(primitive, "ip").orElse(primitive.id())
					+ CibView.parameter(primitive, "cidr_netmask").map("/"::concat).orElse("");
			case "systemd" -> primitive.value("type").orElse(primitive.id());
			default -> primitive.id();
		});
		made.getStatements().add(Parameters.setting("id", List.of(Parameters.text(primitive.id()))));
		if (type.equals("agent")) {
			made.getStatements().add(Parameters.setting("type", List.of(Parameters.text(agent))));
		}
		return made;
	}
}
