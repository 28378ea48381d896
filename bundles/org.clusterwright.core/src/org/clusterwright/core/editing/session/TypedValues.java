package org.clusterwright.core.editing.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.eclipse.emf.ecore.EObject;

/**
 * What was typed into the fields and tables of one design and is not in its text: not applied yet, or refused. It stays with its element, whatever is selected meanwhile and however the
 * element is renamed, until it is applied or taken back; while its element is gone it rests.
 */
public final class TypedValues {
	/** Where a value was typed: a field or a column, by its id, and the element that it showed. */
	public record Spot(String field, ElementPath element) {
		public Spot {
			Objects.requireNonNull(field);
			Objects.requireNonNull(element);
		}
	}

	/** {@code title} is what the user sees beside the value; {@code reason} says why it was refused. */
	public record Typed(String title, String text, Optional<String> reason) {
		public Typed {
			Objects.requireNonNull(title);
			Objects.requireNonNull(text);
			Objects.requireNonNull(reason);
		}
	}

	private final Map<Spot, Typed> values = new LinkedHashMap<>();
	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
	/** The last state that could be read; null before the first. */
	private Cluster cluster;

	public Optional<Typed> at(Spot spot) {
		return Optional.ofNullable(values.get(spot));
	}

	public void put(Spot spot, Typed typed) {
		if (!typed.equals(values.put(spot, typed))) {
			tell();
		}
	}

	/** What was typed is in the text now, or taken back. */
	public void remove(Spot spot) {
		if (values.remove(spot) != null) {
			tell();
		}
	}

	/** Forgets all whose element is there. */
	public void clear() {
		if (values.keySet().removeAll(present().keySet())) {
			tell();
		}
	}

	/** What was typed for elements that are there, the oldest first. */
	public Map<Spot, Typed> present() {
		Map<Spot, Typed> found = new LinkedHashMap<>();
		values.forEach((spot, typed) -> {
			if (cluster == null || spot.element().find(cluster).isPresent()) {
				found.put(spot, typed);
			}
		});
		return found;
	}

	/** Follows the elements into the next state of the design, where some may have other names. */
	public void follow(Cluster next) {
		Cluster before = cluster;
		cluster = next;
		if (before == null || values.isEmpty()) {
			return;
		}
		Map<Spot, Typed> moved = new LinkedHashMap<>();
		values.forEach((spot, typed) -> moved.put(new Spot(spot.field(), successor(spot.element(), before, next)), typed));
		if (!moved.equals(values)) {
			values.clear();
			values.putAll(moved);
		}
		tell();
	}

	private static ElementPath successor(ElementPath path, Cluster before, Cluster next) {
		EObject now = next;
		for (int i = 1; i <= path.steps().size(); i++) {
			Optional<EObject> old = new ElementPath(path.steps().subList(0, i)).find(before);
			Optional<EObject> found = old.isEmpty() ? Optional.empty() : counterpart(old.get(), now);
			if (found.isEmpty()) {
				return path;
			}
			now = found.get();
		}
		return ElementPath.of(now);
	}

	/** What an element has become: that of its name, else the one at its place if none came or went, else, without a name, that which reads the same. */
	private static Optional<EObject> counterpart(EObject old, EObject owner) {
		List<EObject> before = alike(old, old.eContainer());
		List<EObject> now = alike(old, owner);
		Optional<EObject> there = name(old).flatMap(n -> now.stream().filter(e -> name(e).equals(name(old))).findFirst());
		if (there.isPresent()) {
			return there;
		}
		if (before.size() != now.size()) {
			return name(old).isPresent() ? Optional.empty() : now.stream().filter(e -> ElementsInText.header(e).equals(ElementsInText.header(old))).findFirst();
		}
		EObject candidate = now.get(before.indexOf(old));
		return name(old).isPresent() && before.stream().anyMatch(b -> name(b).equals(name(candidate))) ? Optional.empty() : Optional.of(candidate);
	}

	private static Optional<String> name(EObject element) {
		return element instanceof Named named ? Optional.ofNullable(named.getName()) : Optional.empty();
	}

	private static List<EObject> alike(EObject element, EObject owner) {
		return owner.eContents().stream().filter(e -> e.eClass() == element.eClass()).toList();
	}

	/** Is told of each change. */
	public void addListener(Runnable listener) {
		listeners.add(listener);
	}

	private void tell() {
		listeners.forEach(Runnable::run);
	}
}
