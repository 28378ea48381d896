package org.clusterwright.core.properties;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ResourceAgents.ResourceAgent;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Services;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** The parameters of a resource as rows of a table. Those that it needs come first and are shown even while they are empty. */
public final class ResourceRows {
	/** Not required by the agent, but hardly ever left out. */
	private static final Map<String, List<String>> USUAL = Map.of("fs", List.of("device", "fstype", "options"), "netfs", List.of("fstype", "options"),
			"exportfs", List.of("fsid", "options"), "ip", List.of("monitor-link", "host-name"), "nfsserver", List.of("nfs-shared-infodir"), "pgsql", List.of("pgdata"), "mysql", List.of("datadir"));

	private ResourceRows() {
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
					return new ParameterRow("", key, missing ? property.about(Code.RESOURCE_INCOMPLETE) : property, first.contains(key));
				});
		return (type.equals("agent") ? Stream.concat(own, AgentOptionProperty.rows(cluster, resource)) : own).toList();
	}

	private static SettingProperty property(String key) {
		SettingProperty plain = SettingProperty.of(key);
		return plain.derivedBy((c, o) -> plain.written(o).isPresent() ? plain.effective(c, o) : derived(c, o, key).or(() -> plain.effective(c, o)));
	}

	/** From the resource's name, its place or its shared definition. */
	private static Optional<Effective<String>> derived(EffectiveCluster cluster, EObject resource, String key) {
		Services services = cluster.services();
		return Stream.concat(services.shared().stream(), services.all().stream().flatMap(s -> s.all().stream())).filter(r -> r.design() == resource).findFirst()
				.flatMap(r -> services.definition(r).parameter(key)).map(Parameter::value);
	}
}
