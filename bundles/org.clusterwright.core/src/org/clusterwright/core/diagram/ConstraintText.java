package org.clusterwright.core.diagram;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;

/** The constraints diagram as text: each resource in start order, with a sentence for each of its constraints. */
final class ConstraintText {
	static final String TITLE = "Constraints of ";

	private ConstraintText() {
	}

	static boolean suits(Scene scene) {
		return !scene.onGrid() && scene.title().startsWith(TITLE);
	}

	static String of(Scene scene) {
		StringBuilder text = new StringBuilder();
		Box frame = null;
		boolean first = false;
		for (Box box : scene.boxes()) {
			if (box.isFrame()) {
				frame = box;
				first = true;
			} else if (box.isTag()) {
				box.tip().forEach(sentence -> text.append("    - ").append(sentence).append('\n'));
			} else if (box.kind() == Kind.NOTE) {
				// The key of several lines explains the drawing.
				if (box.label().size() == 1) {
					text.append(text.isEmpty() ? box.text() + "\n" : "\n" + box.text() + ":\n");
				}
			} else {
				boolean member = frame != null && frame.contains(box.x(), box.y()) && !first;
				text.append(member ? "  " : "").append(box.tip().getFirst()).append('\n');
				first = false;
			}
		}
		return text.toString().replaceAll("[\\p{Cntrl}&&[^\\n]]", "?");
	}
}
