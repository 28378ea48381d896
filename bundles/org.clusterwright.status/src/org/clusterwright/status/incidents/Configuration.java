package org.clusterwright.status.incidents;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.formats.cib.StoredCib;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.Stacks;

/**
 * What a cluster was set to, as far as it is known.
 *
 * @param corosync empty if only the CIB is known
 * @param places   where a reader finds a value, such as "web.cluster:12"
 */
public record Configuration(ResourceGraph cib, Optional<ConfigElement> corosync, Function<Origin, String> places) {
	/** Empty for a stack that has no CIB. */
	public static Optional<Configuration> ofDesign(String name, String text, EffectiveCluster cluster) {
		return Stacks.resources(cluster).map(cib -> new Configuration(cib, Stacks.corosync(cluster), origin -> name
				+ ElementsInText.place(origin.element(), text).map(place -> ":" + place.line()).orElse("")));
	}

	/** Empty if the text is not a whole CIB. */
	public static Optional<Configuration> ofCib(String name, String xml) {
		return StoredCib.read(xml).map(cib -> new Configuration(cib, Optional.empty(), _ -> name));
	}

	/** Names only corosync's settings: where an import had no CIB, the one of its design is made up. */
	public static IncidentVerdict explainByCorosync(IncidentVerdict verdict, EffectiveCluster imported, String file) {
		return Stacks.resources(imported).filter(_ -> verdict.settings().isEmpty()
				&& verdict.kind().matches("stall|token|network|quorum-lost"))
				.map(cib -> new Configuration(cib, Stacks.corosync(imported), _ -> file).explain(verdict))
				.orElse(verdict);
	}

	/** What is up once this resource has started: its group, if it is the last member. A fence device is nothing. */
	Optional<String> serviceUpWith(String id) {
		return cib.resource(id).isEmpty() ? Optional.of(id) : cib.resource(id)
				.filter(resource -> !resource.isFenceDevice() && resource.top().primitives().getLast() == resource)
				.map(resource -> resource.top().id());
	}

	/** The agent of a resource, and the devices, paths and addresses among its parameters. */
	Set<String> terms(String id) {
		return cib.resource(id).stream().flatMap(resource -> Stream.concat(
				Stream.of(resource.agent().replaceFirst(".*:", "")),
				resource.parameters().values().stream().map(value -> value.value())
						.filter(value -> value.matches("/\\S{3,}|[0-9.]{7,}"))
						.map(value -> value.replace("/dev/", ""))))
				.collect(Collectors.toSet());
	}

	/** The verdict with the settings that bear on it. */
	IncidentVerdict explain(IncidentVerdict verdict) {
		return verdict.with(new SettingsAtFault(this, verdict).find());
	}
}
