package org.clusterwright.core.editing.nativeedit;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;

/** The last texts that a search has tried. Its ways often come to the same one, which is then checked only once. */
final class TriedDesigns {
	private static final int MOST = 4;

	private static final class Tried {
		private ParsedDesign design;
		private Optional<Plan> plan;
	}

	private final ClusterLanguage language;
	private final SequencedMap<String, Tried> byText = new LinkedHashMap<>();

	TriedDesigns(ClusterLanguage language) {
		this.language = language;
	}

	/** Nobody may change its model. */
	ParsedDesign validate(String text) {
		Tried tried = find(text);
		if (tried.design == null) {
			tried.design = language.validate(text);
		}
		return tried.design;
	}

	/** Only the plan of a design from {@link #validate} is kept, since a plan refers to its model. */
	Optional<Plan> plan(ParsedDesign design, Supplier<Optional<Plan>> planner) {
		Tried tried = byText.get(design.text());
		if (tried == null || tried.design != design) {
			return planner.get();
		}
		if (tried.plan == null) {
			tried.plan = planner.get();
		}
		return tried.plan;
	}

	private Tried find(String text) {
		Tried tried = byText.getOrDefault(text, new Tried());
		byText.putLast(text, tried);
		if (byText.size() > MOST) {
			byText.pollFirstEntry();
		}
		return tried;
	}
}
