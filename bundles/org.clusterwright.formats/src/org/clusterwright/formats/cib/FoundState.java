package org.clusterwright.formats.cib;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.PairPlace;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.WordList;

/** What a CIB that is imported has from the cluster and its operators, and so is no part of the design. */
final class FoundState {
	private final CibView cib;
	private final boolean mayHaveUnknownState;
	private final CibOwnership ownership;
	private final Set<ConfigElement> elements = new HashSet<>();
	private final List<String> holds = new ArrayList<>();

	FoundState(CibView cib) {
		this.cib = cib;
		// In a script, the author has set every attribute.
		mayHaveUnknownState = CibOwnership.hasUnknownAgent(cib) && !CibOwnership.BUILT_IN.stateIn(cib).isEmpty();
		ownership = mayHaveUnknownState ? CibOwnership.presumedIn(cib) : CibOwnership.BUILT_IN;
		Set<String> referenced = configuration()
				.flatMap(element -> Stream.of("id-ref", "reference").flatMap(name -> element.value(name).stream()))
				.collect(Collectors.toSet());
		findPairs(referenced);
		for (ConfigElement constraint : cib.section("constraints")) {
			ValueOwner owner = CibOwnership.ofConstraint(constraint.id());
			if (owner != ValueOwner.DESIGN) {
				elements.add(constraint);
			}
			if (owner == ValueOwner.OPERATOR) {
				holds.add(constraint.id());
			}
		}
		// A set goes with its last pair, and a section of defaults with its last set.
		for (ConfigElement element : configuration().toList().reversed()) {
			if (!element.children().isEmpty() && elements.containsAll(element.children())
					&& (element.child("nvpair").isPresent() || element.tag().endsWith("_defaults"))
					&& !referenced.contains(element.id())) {
				elements.add(element);
			}
		}
	}

	private Stream<ConfigElement> configuration() {
		return cib.root().child("configuration").stream().flatMap(ConfigElement::all);
	}

	private void findPairs(Set<String> referenced) {
		// No tool or agent writes a rule: a nightly maintenance window is design.
		Set<ConfigElement> underRule = configuration().filter(set -> set.child("rule").isPresent())
				.flatMap(set -> set.children().stream()).collect(Collectors.toSet());
		// In a script or a file that no cluster has run, the author has set the holds.
		boolean hasRun = cib.settings("crm_config").containsKey("dc-version");
		PairPlace.in(cib).forEach((pair, place) -> {
			ValueOwner owner = underRule.contains(pair) || referenced.contains(pair.id()) ? ValueOwner.DESIGN
					: ownership.of(place);
			if (owner.isClusters()) {
				elements.add(pair);
			} else if (owner == ValueOwner.OPERATOR && hasRun && !CibOwnership.isStartingValue(place)) {
				elements.add(pair);
				String value = pair.value("value").orElse("");
				if (CibValues.isTrue(value) != place.name().equals("is-managed")) {
					holds.add(place.name() + "=" + value
							+ (place.id().isEmpty() ? "" : " on " + place.holder() + " " + place.id()));
				}
			}
		});
	}

	Set<ConfigElement> elements() {
		return elements;
	}

	/** Takes it out of the CIB, and has the design say what is missing. */
	void leaveOut(DesignDraft draft, FoundFile file) {
		configuration().forEach(element -> element.children().removeIf(elements::contains));
		if (!holds.isEmpty()) {
			draft.note(file, 0, 0, ImportNote.Kind.LEFT_OUT, "an operator's holds stay in the cluster, and are not "
					+ "part of the design: " + String.join(", ", holds));
		}
		if (mayHaveUnknownState) {
			List<String> names = ownership.presumedNames();
			Parameters.set(draft.design(), CibOwnership.KEY,
					(names.isEmpty() ? List.of(CibOwnership.NONE) : names).stream().map(Parameters::text).toList());
			Settings.find(draft.design(), CibOwnership.KEY).ifPresent(setting -> draft.comment(setting,
					List.of("Node attributes and properties that agents write. Apply leaves them alone.")));
			if (!names.isEmpty()) {
				draft.note(file, 0, 0, ImportNote.Kind.LEFT_OUT, "an agent may write " + WordList.of(names)
						+ ". If a person sets one, take it out of '" + CibOwnership.KEY
						+ "' and add its value to the design");
			}
		}
	}
}
