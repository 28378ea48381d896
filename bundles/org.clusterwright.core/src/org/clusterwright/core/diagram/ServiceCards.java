package org.clusterwright.core.diagram;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.clusterwright.core.diagram.ConstraintCard.Arrow;
import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;

/** rgmanager has no constraints. Its services have a start order, a failover domain and at most one dependency. */
final class ServiceCards {
	private ServiceCards() {
	}

	/** Each card comes after the one that it depends on. */
	static List<ConstraintCard> of(EffectiveCluster cluster, DiagramOptions options) {
		Map<String, ConstraintCard> cards = new LinkedHashMap<>();
		List<EffectiveService> services = cluster.services().all().stream()
				.filter(service -> options.shows(Layer.GUESTS) || !service.isVm()).toList();
		services.forEach(service -> cards.put(service.id(), card(cluster, service, options.nodes(cluster))));
		for (EffectiveService service : services) {
			service.parameter("depend").map(Parameter::value).filter(other -> cards.containsKey(other.value()))
					.ifPresent(other -> depend(service, cards.get(service.id()), other, cards.get(other.value())));
		}
		return CardOrder.of(List.copyOf(cards.values()),
				card -> card.arrows.stream().map(arrow -> arrow.from().card()).toList());
	}

	private static void depend(EffectiveService service, ConstraintCard card, Effective<String> on,
			ConstraintCard first) {
		boolean soft = service.parameter("depend-mode").filter(mode -> mode.value().value().equals("soft")).isPresent();
		card.arrows.add(new Arrow(first.rows.getFirst(), card.rows.getFirst(), List.of(ConstraintCard.tag(Kind.ORDER,
				soft ? "then (soft)" : "then", soft, on.origin().element(),
				List.of(service.id() + " starts after " + on.value() + (soft ? "" : ", and stops with it"))))));
	}

	private static ConstraintCard card(EffectiveCluster cluster, EffectiveService service, List<EffectiveNode> shown) {
		ConstraintCard card = new ConstraintCard();
		String name = service.name().value();
		String word = service.isVm() ? "guest" : "service";
		card.add(ConstraintCard.box(service.isVm() ? Kind.GUEST : Kind.GROUP, name, word, service.design(),
				name + " (" + word + ")"), false);
		for (EffectiveResource resource : service.inStartOrder()) {
			card.add(ConstraintCard.box(Kind.RESOURCE, resource.name().value(), resource.type(), resource.design(),
					resource.name().value() + " (" + resource.type() + ")"), card.rows.size() > 1);
		}
		EObject domain = service.domain().map(value -> value.origin().element()).orElse(service.design());
		BiConsumer<String, Boolean> locate = (text, optional) -> card.locations
				.add(ConstraintCard.tag(Kind.LOCATION, text, optional, domain, List.of(name + ": " + text)));
		if (service.nodes().size() < cluster.nodes().size() && service.nodes().stream().anyMatch(shown::contains)) {
			List<String> nodes = service.nodes().stream().map(node -> node.name().value()).toList();
			locate.accept("only on " + WordList.of(nodes), false);
		}
		service.preferred().filter(node -> service.nodes().size() > 1 && shown.contains(node))
				.ifPresent(node -> locate.accept("prefers " + node.name().value(), true));
		return card;
	}
}
