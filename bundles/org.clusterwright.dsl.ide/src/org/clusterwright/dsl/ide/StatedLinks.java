package org.clusterwright.dsl.ide;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.cib.NameUse;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** Leads between the names in constraints and the statements that generate what they name. */
final class StatedLinks {
	private StatedLinks() {
	}

	/** The statement for the name at an offset, or right before it. */
	static Optional<EObject> target(ParsedDesign design, int offset) {
		return Stream.of(offset, offset - 1).filter(at -> at >= 0)
				.flatMap(at -> ElementsInText.leaf(design, at).stream())
				.map(NodeModelUtils::findActualSemanticObjectFor).flatMap(element -> NameUse.of(element).stream())
				.filter(use -> offset >= offset(use) && offset <= offset(use) + use.name().length()).findFirst()
				.map(use -> targets(design, use.isNode()).get(use.name())).map(element -> element.origin().element());
	}

	/** The places that call an element by its own name, or a node by its host name. */
	static List<Place> uses(ParsedDesign design, EObject element, String name, Lines lines) {
		List<NameUse> alike = design.root().map(NameUse::in).orElse(List.of()).stream()
				.filter(use -> use.name().startsWith(name)).toList();
		Map<Boolean, Map<String, ConfigElement>> known = new HashMap<>();
		return alike.stream().filter(use -> Optional
				.ofNullable(known.computeIfAbsent(use.isNode(), nodes -> targets(design, nodes)).get(use.name()))
				.filter(target -> target.origin().element() == element).isPresent())
				.map(use -> lines.place(offset(use), name.length())).toList();
	}

	/** Whether something in the CIB has this ID. */
	static boolean isTaken(ParsedDesign design, String id) {
		return cib(design).flatMap(cib -> cib.root().child("configuration")).stream().flatMap(ConfigElement::all)
				.anyMatch(element -> element.id().equals(id) && !element.tag().matches("node|.*_ref"));
	}

	private static Optional<CibView> cib(ParsedDesign design) {
		return design.root().map(Stacks::effective).flatMap(Stacks::resources).map(ResourceGraph::cib);
	}

	private static Map<String, ConfigElement> targets(ParsedDesign design, boolean nodes) {
		return cib(design).map(cib -> NameUse.targets(cib, nodes)).orElse(Map.of());
	}

	private static int offset(NameUse use) {
		return new NamedValue(use.owner(), use.feature(), 0, use.start(), name -> name).offset().orElse(0);
	}
}
