package org.clusterwright.formats.cib;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.config.Lifting;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.OcfAgents;
import org.clusterwright.model.stack.pacemaker.ResourceType;

/** Turns the members of a group into the resources of a service. */
record MemberImport(Lifting lifting, EffectiveCluster cluster) {
	private static final String ANY_AGENT = "agent";
	/** These belong to the storage clones, which a design derives from its volumes. */
	private static final Pattern STORAGE = Pattern.compile(".*:(?:controld|lvmlockd|clvm|drbd)");

	/** Whether a service can start it. */
	boolean isSimple(ConfigElement primitive) {
		String agent = CibView.agent(primitive);
		return primitive.id().matches("[A-Za-z][\\w.-]*") && agent.matches("(?:ocf:[\\w.-]+|systemd|lsb|service):[\\w.@-]+") && !STORAGE.matcher(agent).matches()
				&& !CibView.parameter(primitive, "fstype").orElse("").matches("gfs2|ocfs2")
				&& CibView.parameter(primitive, "device").filter(d -> d.startsWith("/dev/drbd") && cluster.replication().at(d).isEmpty()).isEmpty();
	}

	ServiceResource start(Block parent, String type, String name) {
		ServiceResource resource = DesignFactory.eINSTANCE.createServiceResource();
		resource.setType(type);
		resource.setName(name);
		return lifting.add(parent, resource);
	}

	/** The instances of a per-node service share one definition. */
	ServiceResource add(Block parent, ConfigElement primitive, boolean perNode) {
		String agent = CibView.agent(primitive);
		String type = type(primitive);
		Map<String, Effective<String>> parameters = CibView.parameters(primitive);
		String name = switch (type) {
			case "ip" -> parameters.remove("ip").value() + Optional.ofNullable(parameters.remove("cidr_netmask")).map(mask -> "/" + mask.value()).orElse("");
			case "systemd" -> primitive.value("type").orElse(primitive.id());
			default -> primitive.id().replaceFirst("-" + Pattern.quote(type) + "$", "");
		};
		ServiceResource started = start(parent, type, name);
		Block resource = perNode ? define(type, name) : started;
		if (type.equals(ANY_AGENT)) {
			lifting.set(resource, "type", agent);
		}
		Map<String, String> keys = new HashMap<>();
		OcfAgents.type(cluster, type).orElseThrow().nativeNames().forEach((key, parameter) -> keys.put(parameter, key));
		parameters.entrySet().removeIf(p -> keys.containsKey(p.getKey()) && lifting.set(resource, keys.get(p.getKey()), p.getValue().value()));
		if (derived(primitive).isEmpty()) {
			lifting.set(resource, "id", primitive.id());
		}
		parameters.forEach((parameter, value) -> lifting.attempt(() -> lifting.option(resource, parameter, value.value())));
		times(primitive, resource);
		return started;
	}

	private ResourceDefinition define(String type, String name) {
		ResourceDefinition definition = DesignFactory.eINSTANCE.createResourceDefinition();
		definition.setType(type);
		definition.setName(name);
		return lifting.add(cluster.design(), definition);
	}

	private String type(ConfigElement primitive) {
		String agent = CibView.agent(primitive);
		String type = agent.startsWith("systemd:") ? "systemd" : cluster.catalog().resourceAgents().types().stream()
				.filter(t -> OcfAgents.type(cluster, t).flatMap(ResourceType::agent).equals(Optional.of(agent))).findFirst().orElse(ANY_AGENT);
		boolean fits = switch (type) {
			case "ip" -> CibView.parameter(primitive, "ip").flatMap(AddressOwners::address).isPresent()
					&& CibView.parameter(primitive, "cidr_netmask").orElse("0").matches("[0-9]+");
			case "fs" -> CibView.parameter(primitive, "device").orElse("").matches("(?:/dev/|UUID=|LABEL=).*");
			default -> true;
		};
		return fits ? type : ANY_AGENT;
	}

	/** Sets the timeouts and the monitor interval that differ from the derived ones. */
	void times(ConfigElement primitive, Block block) {
		Map<String, String> times = times(primitive);
		derived(primitive).ifPresent(made -> times(made).forEach(times::remove));
		times.forEach((key, time) -> lifting.attempt(block, key, time));
	}

	private static Map<String, String> times(ConfigElement primitive) {
		Map<String, String> times = new LinkedHashMap<>();
		for (ConfigElement op : primitive.child("operations").map(ConfigElement::children).orElse(List.of())) {
			String name = op.value("name").orElse("").replace("migrate_to", "migrate");
			Stream.of("interval", "timeout").forEach(what -> op.value(what).ifPresent(time -> times.putIfAbsent(name + "-" + what, time)));
		}
		return times;
	}

	private Optional<ConfigElement> derived(ConfigElement primitive) {
		return new CibView(CibTree.derived(lifting.draft().effective())).resources().stream().filter(r -> r.id().equals(primitive.id())).findFirst();
	}
}
