package org.clusterwright.dsl.validation.rhcs3;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.ResourceOrderChecks;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Services;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** What follows from rgmanager having no clones: a service on each node is a service like any other. */
@ForStack(family = StackFamily.RHCS)
public class RgmanagerChecks extends DslChecks {
	/** An exclusive service takes no node where another one runs, and storage services run on all. */
	@Check
	public void exclusiveServiceFindsANode(Cluster cluster) {
		List<EffectiveService> services = effective(cluster).services().all();
		for (EffectiveService service : services) {
			Optional<Effective<Boolean>> exclusive = Settings.flag(service.design(), "exclusive").filter(Effective::value);
			if (exclusive.isEmpty()) {
				continue;
			}
			List<EffectiveService> there = new ArrayList<>();
			service.nodes().forEach(n -> services.stream().filter(s -> s != service && s.nodes().equals(List.of(n))).findFirst().ifPresent(there::add));
			if (!there.isEmpty() && there.size() == service.nodes().size()) {
				report(Code.EXCLUSIVE_NOWHERE, exclusive.get().origin().element(), Literals.SETTING__VALUES, service.name().value(), names(there));
				continue;
			}
			List<EffectiveService> others = elsewhere(service, services);
			if (!others.isEmpty()) {
				report(Code.EXCLUSIVE_STAYS, exclusive.get().origin().element(), Literals.SETTING__VALUES, service.name().value(), names(others));
			}
		}
	}

	/** The other services that leave at most one of a service's nodes free; empty where there are more. Of two nodes a service that may run on both leaves only one. */
	private static List<EffectiveService> elsewhere(EffectiveService service, List<EffectiveService> all) {
		List<EffectiveNode> nodes = service.nodes();
		Map<EffectiveNode, EffectiveService> taken = new LinkedHashMap<>();
		for (EffectiveNode node : nodes) {
			all.stream().filter(s -> s != service).filter(s -> s.nodes().equals(List.of(node)) || s.preferred().filter(p -> p == node).isPresent() || nodes.size() == 2 && s.nodes().containsAll(nodes))
					.findFirst().ifPresent(s -> taken.put(node, s));
		}
		return nodes.size() - taken.size() > 1 ? List.of() : taken.values().stream().distinct().toList();
	}

	private static String names(List<EffectiveService> services) {
		return Wording.list(services.stream().map(s -> "'" + s.name().value() + "'").toList());
	}

	/** Each instance of a per-node service would define its inline resources again. */
	@Check
	public void resourcesAreDefinedOnce(Cluster cluster) {
		Set<EObject> seen = new HashSet<>();
		effective(cluster).services().defined().stream().filter(r -> !catalog(cluster).resourceAgents().isSingle(r.type()) && !seen.add(r.design()))
				.forEach(r -> report(Code.RESOURCE_COLLISION, r.design(), Literals.NAMED__NAME, r.text(), r.text(), "name", r.name().value()));
	}

	/** Directly in a service, storage and addresses start before programs. Further down, they start as written. */
	@Check
	public void nestedProgramsStartLast(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveService service : cluster.services().all()) {
			List<EffectiveResource> order = service.inStartOrder();
			// The address of an NFS server belongs last.
			boolean nfs = order.stream().anyMatch(r -> r.type().startsWith("nfs") || r.text().equals("script nfs"));
			for (int i = 0; i < order.size(); i++) {
				EffectiveResource resource = order.get(i);
				List<String> late = order.stream().skip(i + 1)
						.filter(r -> r.design().eContainer() == resource.design().eContainer())
						.filter(r -> r.type().matches("lvm|(cluster|net)?fs") || !nfs && r.type().equals("ip"))
						.map(EffectiveResource::text).toList();
				if (!late.isEmpty() && ResourceOrderChecks.mayUseSiblings(cluster, order, i)) {
					report(Code.NESTED_ORDER, resource.design(), Literals.NAMED__NAME, resource.text(),
							Wording.list(late));
				}
			}
		}
	}

	/** An export inherits the fsid of the file system around it. */
	@Check
	public void exportsAreDistinct(Cluster design) {
		Services services = effective(design).services();
		for (EffectiveService service : services.all()) {
			Map<String, String> paths = new HashMap<>();
			service.inStartOrder().stream().filter(r -> r.tree().anyMatch(inner -> inner.type().equals("nfsclient")))
					.map(services::definition).forEach(exported -> hasItsOwnFsid(exported, paths));
		}
	}

	private void hasItsOwnFsid(EffectiveResource exported, Map<String, String> paths) {
		Optional<String> path = exported.parameter("mountpoint").or(() -> exported.parameter("path"))
				.map(p -> p.value().value());
		exported.parameter("fsid").map(Parameter::value)
				.filter(id -> path.isPresent())
				.filter(id -> !paths.computeIfAbsent(id.value(), k -> path.get()).equals(path.get()))
				.ifPresent(id -> reportOrigin(Code.UNSAFE_PROPERTY, id.origin(), "fsid " + id.value(),
						"clients of this export see " + paths.get(id.value()) + ", which has the same one"));
	}

	@Check
	public void dependenciesEnd(Cluster design) {
		Services services = effective(design).services();
		List<EffectiveService> waiting = services.all().stream().filter(services::dependsOnItself).toList();
		waiting.stream().limit(1).forEach(first -> reportOrigin(Code.ORDER_CYCLE, first.parameter("depend").orElseThrow().value().origin(),
				Wording.list(waiting.stream().map(EffectiveService::id).toList()), "their 'depend'"));
	}
}
