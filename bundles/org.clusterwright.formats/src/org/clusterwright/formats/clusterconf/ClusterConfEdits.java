package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.formats.xml.XmlTree.Attribute;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.eclipse.emf.ecore.EObject;

/** One edit of a cluster.conf: attributes and elements that differ, and how the design could say them. */
final class ClusterConfEdits {
	private final EffectiveCluster cluster;
	private final NativeFile file;
	private final String edited;
	private final Lines places;
	private final AttributeEdits attributes;
	private final ElementEdits elements;
	private final List<NativeChange> changes = new ArrayList<>();

	ClusterConfEdits(EffectiveCluster cluster, NativeFile file, String edited) {
		this.cluster = cluster;
		this.file = file;
		this.edited = edited;
		this.places = new Lines(edited);
		this.attributes = new AttributeEdits(cluster, file.content());
		this.elements = new ElementEdits(cluster, file.content(), edited);
	}

	List<NativeChange> changes() {
		ReadResult<XmlTree> now = new XmlParser().read(edited);
		Optional<Element> root = root(now);
		if (!now.errors().isEmpty() || root.isEmpty()) {
			Place place = now.errors().stream().findFirst().map(ReadError::place).orElse(Place.START);
			String why = now.errors().stream().findFirst().map(ReadError::message).orElse("there is no <cluster> element");
			return List.of(NativeChange.of(place, List.of(), "Syntax error: " + why + ".", Optional.empty()));
		}
		Element before = root(new XmlParser().read(file.content().text())).orElseThrow();
		PerNodeEdits perNode = new PerNodeEdits(cluster, before, root.get());
		Optional<DesignChange> preparation = perNode.preparation();
		compare(before, root.get(), e -> preparation.isEmpty() && perNode.isRepeat(e));
		if (preparation.isPresent() && !changes.isEmpty()) {
			return List.of(NativeChange.of(changes.get(0).place(), List.of(preparation.get()), "The service is the same on every node.", Optional.empty()));
		}
		if (changes.isEmpty() && !edited.equals(file.content().text())) {
			int at = 0;
			while (at < Math.min(edited.length(), file.content().text().length()) && edited.charAt(at) == file.content().text().charAt(at)) {
				at++;
			}
			changes.add(NativeChange.spelling(places.place(Math.min(at, Math.max(0, edited.length() - 1)), 0), "Only comments, whitespace or quoting changed, and the design does not store those."));
		}
		return changes;
	}

	private static Optional<Element> root(ReadResult<XmlTree> read) {
		return read.tree().stream().filter(t -> t instanceof Element e && e.name().equals("cluster")).map(Element.class::cast).findFirst();
	}

	private void compare(Element before, Element now, Predicate<Element> skipped) {
		if (skipped.test(before)) {
			return;
		}
		for (Attribute is : now.attributes()) {
			Optional<Attribute> was = before.attributes().stream().filter(a -> a.name().equals(is.name())).findFirst();
			if (was.isEmpty()) {
				add(is.offset(), is.raw().length(), "The design has no parameter for " + is.name() + " here.", before.offset(), () -> attributes.added(before, is));
			} else if (!was.get().value().equals(is.value())) {
				add(is.offset(), is.raw().length(), "The design cannot express this value of " + is.name() + ".", was.get().offset(), () -> attributes.changed(before, was.get(), is.value()));
			}
		}
		before.attributes().stream().filter(a -> now.attribute(a.name()).isEmpty())
				.forEach(a -> add(now.offset(), now.open().length(), a.name() + " is derived from the design and cannot be removed here.", a.offset(), () -> attributes.removed(before, a)));
		boolean isUnordered = before.name().matches("cluster|rm|fencedevices|failoverdomains|resources|clusternodes|clusternode|logging|cman");
		for (ElementPairs.Pair pair : (isUnordered ? ElementPairs.inAnyOrder(before.elements(), now.elements()) : ElementPairs.of(before.elements(), now.elements())).pairs()) {
			if (pair.before().isPresent() && pair.now().isPresent()) {
				compare(pair.before().get(), pair.now().get(), skipped);
			} else if (pair.now().isPresent()) {
				Element added = pair.now().get();
				Optional<Element> previous = pair.previous().flatMap(p -> before.elements().stream().filter(b -> b.source().equals(p.source())).findFirst());
				add(added.offset(), added.open().length(), "The design has no statement for <" + added.name() + "> here.", before.offset(), () -> elements.added(before, added, previous));
			} else {
				Element gone = pair.before().orElseThrow();
				add(now.offset(), now.open().length(), "<" + gone.name() + "> is derived from other parts of the design.", gone.offset(), () -> elements.removed(gone));
			}
		}
	}

	/** @param origin where in the generated text stands what this is about */
	private void add(int offset, int length, String refusal, int origin, java.util.function.Supplier<List<DesignChange>> ways) {
		Optional<EObject> element = file.content().originAt(origin).map(Origin::element);
		try {
			changes.add(NativeChange.of(places.place(offset, length), ways.get(), refusal, element));
		} catch (IllegalArgumentException e) {
			changes.add(NativeChange.of(places.place(offset, length), List.of(), element.map(x -> DesignWords.title(x) + ": ").orElse("") + e.getMessage() + ".", element));
		}
	}
}
