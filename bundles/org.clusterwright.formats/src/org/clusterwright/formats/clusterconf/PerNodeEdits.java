package org.clusterwright.formats.clusterconf;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.edit.PerNodeServices;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Statements;

/**
 * Edits of cluster.conf that touch a per-node service. The same edit of all instances is made once, in the service. Any other first needs the service written
 * out for each node; the next round of the search then finds ordinary statements to change.
 */
final class PerNodeEdits {
	private final EffectiveCluster cluster;
	private final Element before;
	private final Element now;
	private final List<Service> services;

	/** {@code before} and {@code now} are the root elements. */
	PerNodeEdits(EffectiveCluster cluster, Element before, Element now) {
		this.cluster = cluster;
		this.before = before;
		this.now = now;
		this.services = Statements.all(cluster.design(), Service.class).stream().filter(Service::isPerNode).toList();
	}

	/** What must be written out before the edit can be expressed. */
	Optional<DesignChange> preparation() {
		List<Service> diverging = services.stream().filter(s -> !staysUniform(cluster.services().instances(s))).toList();
		if (!diverging.isEmpty()) {
			String names = diverging.stream().map(DesignWords::title).collect(Collectors.joining(", "));
			return Optional.of(new DesignChange(Reach.HERE, names + ": split into one service for each node", () -> PerNodeServices.split(cluster, diverging)));
		}
		return cluster.services().domains().stream().filter(d -> !(d.design() instanceof FailoverDomain) && isTouched(d.name().value())).findFirst()
				.map(d -> new DesignChange(Reach.HERE, "define the per-node failover domains explicitly", () -> PerNodeServices.writeDomains(cluster)));
	}

	/** Whether an element is the second or a later instance, whose edits repeat those of the first. */
	boolean isRepeat(Element element) {
		return element.name().equals("service")
				&& services.stream().flatMap(s -> cluster.services().instances(s).stream().skip(1)).anyMatch(s -> has(element, "name", s.name().value()));
	}

	private boolean staysUniform(List<EffectiveService> instances) {
		Set<List<Object>> bodies = new HashSet<>();
		for (EffectiveService instance : instances) {
			Optional<Element> was = service(before, instance);
			Optional<Element> is = service(now, instance);
			String domain = instance.domain().orElseThrow().value();
			if (was.isEmpty() || is.isEmpty() || !has(is.get(), "domain", domain) || !pinning(before, domain).equals(pinning(now, domain))) {
				return false;
			}
			// An unchanged dependency may differ between instances, by its pattern.
			boolean sameDependency = was.get().attribute("depend").equals(is.get().attribute("depend"));
			bodies.add(List.of(sameDependency, meaning(is.get(), sameDependency ? Set.of("name", "domain", "depend") : Set.of("name", "domain"))));
		}
		return bodies.size() < 2;
	}

	/** Whether a domain was changed, or got a user that would have to refer to it. */
	private boolean isTouched(String domain) {
		return !domain(before, domain).map(d -> meaning(d, Set.of())).equals(domain(now, domain).map(d -> meaning(d, Set.of())))
				|| inRm(now).filter(e -> has(e, "domain", domain)).count() > services.size();
	}

	private static Optional<List<Object>> pinning(Element root, String domain) {
		return domain(root, domain).map(d -> meaning(d, Set.of("ordered", "nofailback")));
	}

	private static List<Object> meaning(Element element, Set<String> ignored) {
		return List.of(element.name(), element.attributes().stream().filter(a -> !ignored.contains(a.name())).map(a -> a.name() + "=" + a.value()).sorted().toList(),
				element.elements().stream().map(e -> meaning(e, Set.of())).toList());
	}

	private static Optional<Element> service(Element root, EffectiveService instance) {
		return inRm(root).filter(e -> e.name().equals("service") && has(e, "name", instance.name().value())).findFirst();
	}

	private static Optional<Element> domain(Element root, String name) {
		return inRm(root).filter(e -> e.name().equals("failoverdomains")).flatMap(e -> e.elements().stream()).filter(e -> has(e, "name", name)).findFirst();
	}

	private static Stream<Element> inRm(Element root) {
		return root.element("rm").stream().flatMap(rm -> rm.elements().stream());
	}

	private static boolean has(Element element, String attribute, String value) {
		return element.attribute(attribute).filter(value::equals).isPresent();
	}
}
