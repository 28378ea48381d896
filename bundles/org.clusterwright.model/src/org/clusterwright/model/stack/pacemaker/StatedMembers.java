package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;

/** Primitives as the resources of a service: the reverse of {@link Primitives}. Every value keeps its origin. */
final class StatedMembers {

	static final String DRBD = "ocf:linbit:drbd";
	private static final String ANY_AGENT = "agent";
	private static final String SYSTEMD = "systemd:";

	private final EffectiveCluster cluster;
	private final ResourceAgents agents;
	private final Map<String, String> types = new HashMap<>(Map.of("ocf:heartbeat:IPaddr", "ip"));

	StatedMembers(EffectiveCluster cluster) {
		this.cluster = cluster;
		agents = cluster.catalog().resourceAgents();
		agents.types().forEach(type -> agents.agentName(type).ifPresent(agent -> types.putIfAbsent(agent, type)));
	}

	/** In the same order, each holding the next. */
	List<EffectiveResource> nested(List<CibResource> primitives) {
		List<EffectiveResource> order = new ArrayList<>();
		primitives.reversed().forEach(each -> order.addFirst(resource(each, order.stream().limit(1).toList())));
		return order;
	}

	/** Whether it runs one of the design's DRBD resources. */
	boolean isReplica(CibResource primitive) {
		return primitive.agent().equals(DRBD) && cluster.replication().resources().stream()
				.anyMatch(replica -> replica.name().value().equals(primitive.parameter("drbd_resource").orElse("")));
	}

	private EffectiveResource resource(CibResource primitive, List<EffectiveResource> children) {
		String type = type(primitive);
		Origin origin = primitive.element().origin();
		Effective<String> name = switch (type) {
			case "ip" -> primitive.parameters().get("ip").map(ip -> ip + primitive.parameter("cidr_netmask")
					.filter(mask -> mask.matches("[0-9]+")).map(mask -> "/" + mask).orElse(""));
			case "drbd" -> primitive.parameters().get("drbd_resource");
			case "systemd" -> new Effective<>(primitive.agent().substring(SYSTEMD.length()), origin);
			default -> new Effective<>(primitive.id(), origin);
		};
		List<Parameter> parameters = new ArrayList<>();
		if (type.equals(ANY_AGENT)) {
			parameters.add(new Parameter("type", Optional.of(ValueType.TEXT), name.map(_ -> primitive.agent())));
		} else if (type.equals("drbd")) {
			parameters.add(new Parameter("resource", Optional.of(ValueType.TEXT), name));
		}
		ResourceType known = OcfAgents.type(cluster, type).orElseThrow();
		Map<String, String> keys = new HashMap<>();
		known.nativeNames().forEach((key, nativeName) -> keys.put(nativeName, key));
		primitive.parameters().forEach((nativeName, value) -> parameters.add(new Parameter(
				keys.getOrDefault(nativeName, nativeName),
				Optional.ofNullable(keys.get(nativeName)).map(_ -> ValueType.TEXT), value)));
		return new EffectiveResource(origin.element(), type, known.language().primary(), name, false, parameters,
				children);
	}

	private String type(CibResource primitive) {
		if (isReplica(primitive)) {
			return "drbd";
		}
		String type = primitive.agent().startsWith(SYSTEMD) ? "systemd"
				: types.getOrDefault(primitive.agent(), ANY_AGENT);
		boolean fits = switch (type) {
			case "ip" -> primitive.parameter("ip").flatMap(AddressOwners::address).isPresent();
			case "fs" -> primitive.parameter("device").orElse("").matches("(?:/dev/|UUID=|LABEL=).*")
					&& !primitive.parameter("fstype").orElse("").matches("gfs2|ocfs2");
			default -> true;
		};
		return fits && !(primitive.top().isClone() && agents.isSingle(type)) ? type : ANY_AGENT;
	}
}
