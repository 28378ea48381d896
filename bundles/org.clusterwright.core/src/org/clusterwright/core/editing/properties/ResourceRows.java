package org.clusterwright.core.editing.properties;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.OperationSlot;
import org.clusterwright.model.catalog.ResourceAgents.ResourceAgent;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Services;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The parameters of a resource as rows of a table. Those that it needs come first and are shown even while they are empty. */
public final class ResourceRows {
	/** Not required by the agent, but hardly ever left out. */
	private static final Map<String, List<String>> USUAL = Map.of("fs", List.of("device", "fstype", "options"), "netfs", List.of("fstype", "options"),
			"exportfs", List.of("fsid", "options"), "ip", List.of("monitor-link", "host-name"), "nfsserver", List.of("nfs-shared-infodir"), "pgsql", List.of("pgdata"), "mysql", List.of("datadir"));

	private static final String OPERATION = "(start|stop|monitor)-(timeout|interval)";

	private ResourceRows() {
	}

	/** The rows of whatever runs an agent, however the design spells it. The agent is first. */
	public static List<ParameterRow> all(EffectiveCluster cluster, Block resource) {
		if (resource instanceof ResourceStatement stated) {
			return CibRows.of(cluster, stated);
		}
		List<ParameterRow> rows = new ArrayList<>();
		if (resource instanceof FenceDevice device) {
			rows.add(agent(FeatureProperty.of(Literals.FENCE_DEVICE__AGENT).about(Code.NO_FENCE_AGENT),
					cluster.catalog().fenceAgents().names()));
			rows.addAll(ParameterRow.of(device));
			rows.addAll(CibRows.of(cluster, device));
		} else {
			rows.add(agent(FeatureProperty.required(resource instanceof ServiceResource
					? Literals.SERVICE_RESOURCE__TYPE : Literals.RESOURCE_DEFINITION__TYPE), cluster.catalog()
					.resourceAgents().types()));
			rows.addAll(of(cluster, resource));
		}
		return rows;
	}

	private static ParameterRow agent(FeatureProperty feature, Set<String> choices) {
		return new ParameterRow("", "agent", new WordProperty(feature, owner -> List.copyOf(choices)), true);
	}

	/** Those that a service's resource needs and does not have yet. */
	public static List<ParameterRow> missing(Block resource) {
		EffectiveCluster cluster = Stacks.effective((Cluster) EcoreUtil.getRootContainer(resource));
		return of(cluster, resource).stream().filter(row -> !row.property().codes().isEmpty()
				|| row.key().equals("device") && row.common() && row.property().effective(cluster, resource).isEmpty())
				.toList();
	}

	/** @param resource a resource of a service, or a shared one */
	public static List<ParameterRow> of(EffectiveCluster cluster, Block resource) {
		String type = String.valueOf(resource instanceof ServiceResource started ? started.getType() : ((ResourceDefinition) resource).getType());
		List<String> required = Stacks.catalog(resource).resourceAgents().of(type).map(ResourceAgent::required).orElse(List.of());
		List<String> first = Stream.concat(required.stream(), USUAL.getOrDefault(type, List.of()).stream()).toList();
		Stream<ParameterRow> own = ParameterRow.of(resource, Set.of()).stream().map(ParameterRow::key)
				.sorted(Comparator.comparingInt(key -> first.contains(key) ? first.indexOf(key) : first.size()))
				.map(key -> {
					SettingProperty property = property(key);
					boolean missing = required.contains(key) && property.effective(cluster, resource).isEmpty();
					return new ParameterRow("", key, missing ? property.about(Code.RESOURCE_INCOMPLETE) : property,
							first.contains(key) || key.matches(OPERATION));
				});
		return (type.equals("agent") ? Stream.concat(own, AgentOptionProperty.rows(cluster, resource)) : own).toList();
	}

	private static SettingProperty property(String key) {
		SettingProperty plain = SettingProperty.of(key);
		return plain.derivedBy((c, o) -> plain.written(o).isPresent() ? plain.effective(c, o) : derived(c, o, key)
				.or(() -> operation(c, o, key)).or(() -> generated(c, o, key)).or(() -> plain.effective(c, o)));
	}

	/** From the resource's name, its place or its shared definition. */
	private static Optional<Effective<String>> derived(EffectiveCluster cluster, EObject resource, String key) {
		Services services = cluster.services();
		return Stream.concat(services.shared().stream(), services.all().stream().flatMap(s -> s.all().stream())).filter(r -> r.design() == resource).findFirst()
				.flatMap(r -> services.definition(r).parameter(key)).map(Parameter::value);
	}

	/** What the CIB gets, as the form of a stated resource shows it. */
	private static Optional<Effective<String>> operation(EffectiveCluster cluster, EObject resource, String key) {
		if (!key.matches(OPERATION)) {
			return Optional.empty();
		}
		OperationSlot slot = new OperationSlot(key.split("-")[0], 0, key.split("-")[1]);
		return Stacks.resources(cluster).flatMap(graph -> primitive(cluster, resource)
				.flatMap(one -> slot.value(graph, one.element())));
	}

	/** What the CIB gets although the design does not set it, such as the prefix length of an address. */
	private static Optional<Effective<String>> generated(EffectiveCluster cluster, EObject resource, String key) {
		return primitive(cluster, resource).flatMap(one -> switch (key) {
			case "id" -> Optional.of(one.id());
			case "unit" -> Optional.of(one.agent().replaceFirst("^systemd:", ""));
			default -> Optional.ofNullable(one.parameters().get(key.replace('-', '_'))).map(Effective::value);
		}).map(value -> Effective.derived(value, resource, "the resource's name and its place in the design"));
	}

	/** The agent that runs a service's resource. It is absent without Pacemaker, and if the design names it itself. */
	public static Optional<Effective<String>> pacemakerAgent(EffectiveCluster cluster, EObject resource) {
		if (!(resource instanceof ServiceResource started) || "agent".equals(started.getType())) {
			return Optional.empty();
		}
		return primitive(cluster, resource)
				.map(one -> Effective.derived(one.agent(), resource, "the kind of resource, " + started.getType()));
	}

	private static Optional<CibResource> primitive(EffectiveCluster cluster, EObject resource) {
		return Stacks.resources(cluster).flatMap(graph -> graph.resources().stream()
				.filter(one -> one.isPrimitive() && one.element().origin().element() == resource).findFirst());
	}
}
