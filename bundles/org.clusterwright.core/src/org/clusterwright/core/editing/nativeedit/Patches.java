package org.clusterwright.core.editing.nativeedit;

import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.lines.LineAnchor;
import org.eclipse.xtext.EcoreUtil2;

/** The raw text and configure blocks of a design, which the checks understand less well than statements. */
final class Patches {
	private Patches() {
	}

	/** Without the lines that {@link LineEdit} places, which no format decides on. */
	static long size(ParsedDesign design) {
		return design.root().stream().flatMap(root -> EcoreUtil2.eAllContentsAsList(root).stream())
				.filter(element -> !(element instanceof Raw placed && LineAnchor.isOn(placed)))
				.mapToLong(element -> element instanceof Raw raw ? raw.getText().strip().lines().count()
						: element instanceof ConfigEntry entry ? 1 + entry.getValues().size() : 0).sum();
	}

	/** The native keys that are passed through unchecked. */
	static int options(ParsedDesign design) {
		return design.root().map(root -> EcoreUtil2.getAllContentsOfType(root, Option.class).size()).orElse(0);
	}
}
