package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;

/** Where the things of a diagram are written in the text of its design. */
public final class TextPlaces {
	private final Map<Box, Place> places = new HashMap<>();

	public TextPlaces(Scene scene, String text) {
		Lines lines = new Lines(text);
		for (Box box : scene.boxes()) {
			box.element().flatMap(e -> ElementsInText.placeIn(e, lines)).ifPresent(p -> places.put(box, p));
		}
	}

	public Optional<Place> of(Box box) {
		return Optional.ofNullable(places.get(box));
	}

	/** Of some boxes those that show the innermost element which an offset lies in. */
	public List<Box> at(int offset, List<Box> boxes) {
		int least = Integer.MAX_VALUE;
		List<Box> best = new ArrayList<>();
		for (Box box : boxes) {
			Place place = places.get(box);
			if (place != null && offset >= place.offset() && offset <= place.offset() + place.length() && place.length() <= least) {
				if (place.length() < least) {
					best.clear();
					least = place.length();
				}
				best.add(box);
			}
		}
		return best;
	}
}
