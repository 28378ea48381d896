package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/**
 * A service as a list in start order. Its text is a tree, in which nesting also gives a mount its DRBD device, so such
 * a pair moves as one.
 */
public final class ServiceList {
	private ServiceList() {
	}

	/** Whether an element is shown in such a list. Without a CIB, the cluster itself runs a tree. */
	public static boolean lists(EObject element) {
		return element instanceof ServiceResource && Stacks.of(element).name().family() == StackFamily.PACEMAKER;
	}

	/** What cannot start where it is written comes last. */
	public static List<ServiceResource> of(EffectiveCluster cluster, Service service) {
		Stream<ServiceResource> started = cluster.services().instances(service).stream().limit(1)
				.flatMap(instance -> instance.inStartOrder().stream()).map(one -> (ServiceResource) one.design());
		return Stream.concat(started, EcoreUtil2.getAllContentsOfType(service, ServiceResource.class).stream())
				.distinct().toList();
	}

	static List<ServiceResource> of(Service service) {
		return of(Stacks.effective((Cluster) service.eContainer()), service);
	}

	/** What a resource would pass if it started one place earlier (-1) or later (1). */
	public static Optional<ServiceResource> neighbor(EffectiveCluster cluster, ServiceResource resource, int step) {
		List<ServiceResource> heads = of(cluster, NewResources.service(resource)).stream().map(ServiceList::head)
				.distinct().toList();
		int index = heads.indexOf(head(resource)) + step;
		return index < 0 || index >= heads.size() ? Optional.empty() : Optional.of(heads.get(index));
	}

	/** Lets a resource start one place earlier (-1) or later (1). No resource gets another parameter by that. */
	public static void step(ServiceResource resource, int step) {
		Service service = NewResources.service(resource);
		EffectiveCluster before = Stacks.effective((Cluster) service.eContainer());
		neighbor(before, resource, step).ifPresent(other -> {
			ServiceResource rising = step < 0 ? head(resource) : other;
			ServiceResource sinking = step < 0 ? other : head(resource);
			List<ServiceResource> wanted = new ArrayList<>(of(before, service));
			wanted.removeAll(pair(rising));
			wanted.addAll(wanted.indexOf(sinking), pair(rising));
			Map<String, Map<String, String>> parameters = parameters(before);
			swap(rising, sinking, wanted);
			EffectiveCluster after = Stacks.effective(before.design());
			if (!of(after, service).equals(wanted) || !parameters(after).equals(parameters)) {
				throw new RefusedEdit("Starting " + ElementNames.own(rising) + " before " + ElementNames.own(sinking)
						+ " would change other resources too. Rearrange the service in the source.");
			}
		});
	}

	/** Moves a resource right before or behind another of its service. */
	public static void beside(ServiceResource resource, ServiceResource other, boolean before) {
		List<ServiceResource> heads = of(NewResources.service(resource)).stream().map(ServiceList::head).distinct()
				.toList();
		if (!heads.contains(head(other))) {
			throw new RefusedEdit("A resource can be dragged only within its service.");
		}
		int gap = heads.indexOf(head(other)) + (before ? 0 : 1) - heads.indexOf(head(resource));
		for (int steps = gap > 0 ? gap - 1 : -gap; steps > 0; steps--) {
			step(resource, Integer.signum(gap));
		}
	}

	private static void swap(ServiceResource rising, ServiceResource sinking, List<ServiceResource> wanted) {
		if (rising.eContainer() == sinking.eContainer() && followers(rising).isEmpty()) {
			// Siblings can fail apart, so they stay siblings unless their types fix their order.
			Reordering.beside(rising, sinking, true);
			if (of(NewResources.service(rising)).equals(wanted)) {
				return;
			}
		}
		List<Statement> around = ((Block) rising.eContainer()).getStatements();
		around.addAll(around.indexOf(rising), followers(rising));
		EcoreUtil.remove(rising);
		EcoreUtil.replace(sinking, rising);
		pair(rising).getLast().getStatements().add(sinking);
	}

	/** Adds a resource right after another, or at the end of a service. Storage and exports go where they work. */
	public static ServiceResource add(Block selected, String type) {
		List<ServiceResource> all = of(NewResources.service(selected));
		if (all.isEmpty() || StorageFirst.places(type)) {
			return ServiceEdits.addChild(Optional.of(selected), type);
		}
		ServiceResource previous = selected instanceof ServiceResource one ? pair(one).getLast() : all.getLast();
		List<ServiceResource> later = all.stream().filter(one -> one.eContainer() == previous).toList();
		ServiceResource added = ServiceEdits.addChild(Optional.of(previous), type);
		added.getStatements().addAll(later);
		return added;
	}

	/** For the only mount on a DRBD resource, the statement that promotes that. The two are a volume. */
	public static Optional<ServiceResource> promoter(EObject element) {
		return element instanceof ServiceResource mount && head(mount) != mount && Statements
				.all(head(mount), ServiceResource.class).stream()
				.filter(child -> StorageFirst.carries(head(mount), child.getType())).count() == 1
						? Optional.of(head(mount)) : Optional.empty();
	}

	private static ServiceResource head(ServiceResource resource) {
		return "fs".equals(resource.getType()) && resource.eContainer() instanceof ServiceResource parent
				&& "drbd".equals(parent.getType()) ? parent : resource;
	}

	private static List<ServiceResource> pair(ServiceResource head) {
		return Stream.concat(Stream.of(head), Statements.all(head, ServiceResource.class).stream()
				.filter(child -> head(child) == head)).toList();
	}

	private static List<ServiceResource> followers(ServiceResource head) {
		return pair(head).reversed().stream().flatMap(one -> Statements.all(one, ServiceResource.class).stream())
				.filter(child -> head(child) != head).toList();
	}

	private static Map<String, Map<String, String>> parameters(EffectiveCluster cluster) {
		Map<String, Map<String, String>> all = new HashMap<>();
		Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream()).filter(CibResource::isPrimitive)
				.forEach(primitive -> CibView.parameters(primitive.element()).forEach((key, value) -> all
						.computeIfAbsent(primitive.id(), _ -> new HashMap<>()).put(key, value.value())));
		return all;
	}
}
