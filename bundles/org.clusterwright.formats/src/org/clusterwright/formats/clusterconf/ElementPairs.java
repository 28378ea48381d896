package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.text.Diff;

/** Which element of an edited text is which of the text before: by what they are called, else by their place among those with the same tag. */
record ElementPairs(List<Pair> pairs) {
	/** {@code before} is absent for a new element, {@code now} for one that is gone; {@code previous} is the one above in the edited text. */
	record Pair(Optional<Element> before, Optional<Element> now, Optional<Element> previous) {
	}

	/** Where order means nothing, an element that has only moved is still the same. */
	static ElementPairs inAnyOrder(List<Element> before, List<Element> now) {
		List<Element> gone = new ArrayList<>(before);
		List<Element> added = new ArrayList<>();
		List<Pair> pairs = new ArrayList<>();
		for (int j = 0; j < now.size(); j++) {
			String key = key(now.get(j));
			Optional<Element> was = gone.stream().filter(b -> key(b).equals(key)).findFirst();
			if (was.isPresent()) {
				gone.remove(was.get());
				pairs.add(new Pair(was, Optional.of(now.get(j)), previous(now, j)));
			} else {
				added.add(now.get(j));
			}
		}
		settle(gone, added, now, pairs);
		// Fence devices come after the nodes in the file, but a new call needs its device.
		pairs.sort(Comparator.comparing(pair -> pair.now().filter(e -> e.name().matches("fencedevices|failoverdomains|resources")).isEmpty()));
		return new ElementPairs(pairs);
	}

	static ElementPairs of(List<Element> before, List<Element> now) {
		int[] partners = Diff.partners(before, now, (b, n) -> key(b).equals(key(n)));
		List<Pair> pairs = new ArrayList<>();
		List<Element> added = new ArrayList<>();
		int next = 0;
		for (int j = 0; j < now.size(); j++) {
			if (partners[j] == Diff.NONE) {
				added.add(now.get(j));
			} else {
				settle(new ArrayList<>(before.subList(next, partners[j])), added, now, pairs);
				pairs.add(new Pair(Optional.of(before.get(partners[j])), Optional.of(now.get(j)), previous(now, j)));
				next = partners[j] + 1;
			}
		}
		settle(new ArrayList<>(before.subList(next, before.size())), added, now, pairs);
		return new ElementPairs(pairs);
	}

	/** Between two that are the same, those with one tag are renamed; the others are gone or new. */
	private static void settle(List<Element> gone, List<Element> added, List<Element> now, List<Pair> pairs) {
		for (Element element : added) {
			Optional<Element> was = gone.stream().filter(g -> g.name().equals(element.name())).findFirst();
			was.ifPresent(gone::remove);
			pairs.add(new Pair(was, Optional.of(element), previous(now, now.indexOf(element))));
		}
		gone.forEach(g -> pairs.add(new Pair(Optional.of(g), Optional.empty(), Optional.empty())));
		gone.clear();
		added.clear();
	}

	private static Optional<Element> previous(List<Element> all, int at) {
		return at > 0 ? Optional.of(all.get(at - 1)) : Optional.empty();
	}

	private static String key(Element element) {
		return element.name() + " " + Stream.of("name", "ref", "address", "program").flatMap(a -> element.attribute(a).stream()).findFirst().orElse("");
	}
}
