package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** The design's services as Pacemaker knows them. IDs are looked up in the CIB, so the runbook cannot name a resource that is not there. */
final class Resources {
	private final RunbookCluster site;
	private final ConfigElement cib;
	private final Map<EffectiveService, String> ids = new LinkedHashMap<>();

	Resources(RunbookCluster site) {
		this.site = site;
		this.cib = CibTree.of(site.cluster());
		for (EffectiveService service : site.cluster().services().all()) {
			CibTree.resourceId(site.cluster(), service).filter(id -> !ids.containsValue(id)).ifPresent(id -> ids.put(service, id));
		}
	}

	ConfigElement cib() {
		return cib;
	}

	/** Without the services that only start storage, which the clones do. */
	List<EffectiveService> services() {
		return List.copyOf(ids.keySet());
	}

	/** As a shell word. */
	String id(EffectiveService service) {
		return quote(ids.get(service));
	}

	/** The services that stay stopped when the configuration is loaded. */
	List<EffectiveService> disabled() {
		return services().stream().filter(s -> top().anyMatch(r -> r.id().equals(ids.get(s)) && sets(r, "target-role", "Stopped"))).toList();
	}

	boolean migratesLive(EffectiveService service) {
		return top().anyMatch(r -> r.id().equals(ids.get(service)) && sets(r, "allow-migrate", "true"));
	}

	/** The services that normally run on a node and can run elsewhere. */
	List<EffectiveService> movable(EffectiveNode node) {
		return Placement.movable(site, node).stream().filter(ids::containsKey).toList();
	}

	/** {@code pcs resource ACTION} for the services; empty if there are none. */
	String command(String action, List<EffectiveService> services) {
		return services.isEmpty() ? "" : "pcs resource " + action + " " + services.stream()
				.flatMap(s -> s.isStated() && action.matches("enable|disable") ? CibTree.resourceIds(site.cluster(), s).stream().map(id -> quote(id)) : Stream.of(id(s)))
				.collect(Collectors.joining(" ")) + " --wait";
	}

	/** The other services that cannot start without one, as rich text: those that also stop with it, or those that do not. */
	List<String> startingAfter(EffectiveService service, boolean stopWithIt) {
		List<String> own = CibTree.resourceIds(site.cluster(), service);
		List<String> later = CibTree.graph(site.cluster()).orderings().stream()
				.filter(o -> o.mandatory() && !o.oneOfSeveral() && o.thenAction().equals("start") && o.isSymmetrical() == stopWithIt && own.contains(o.first().top().id()))
				.map(o -> o.then().top().id()).filter(id -> !own.contains(id)).toList();
		return services().stream().filter(s -> CibTree.resourceIds(site.cluster(), s).stream().anyMatch(later::contains)).map(s -> RichText.value(id(s))).toList();
	}

	/** Sets a meta attribute on a service and its branches. */
	String meta(EffectiveService service, String assignment) {
		return CibTree.resourceIds(site.cluster(), service).stream().map(id -> "pcs resource meta " + quote(id) + " " + assignment).collect(Collectors.joining("\n"));
	}

	/** The resources that are not inside another one. */
	Stream<ConfigElement> top() {
		return cib.all().filter(e -> e.tag().equals("resources")).flatMap(e -> e.children().stream());
	}

	/** The ID of a DRBD resource's clone, as a shell word. */
	Optional<String> clone(ReplicatedResource resource) {
		return top().filter(r -> sets(r, "drbd_resource", resource.name().value())).findFirst().map(r -> quote(r.id()));
	}

	/** The ID of the primitive that mounts a volume, as a shell word. */
	Optional<String> mount(EffectiveVolume volume) {
		return cib.all().filter(r -> r.tag().equals("primitive") && sets(r, "device", volume.device().value())).findFirst().map(r -> quote(r.id()));
	}

	private static boolean sets(ConfigElement resource, String name, String value) {
		return resource.all().anyMatch(e -> e.value("name").equals(Optional.of(name)) && e.value("value").equals(Optional.of(value)));
	}
}
