package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.act.Impact;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.model.text.WordList;

/** What Pacemaker would do about an action, in the user's words. */
record ActionPrediction(List<ResourceChange> changes, ResourceList before, ResourceList after, CibElement cib) {
	static ActionPrediction of(ActionDraft draft, Impact impact) {
		return new ActionPrediction(List.of(), draft.before(), draft.before(), impact.outcome().after())
				.then(draft, impact);
	}

	ActionPrediction then(ActionDraft draft, Impact impact) {
		Simulation.Outcome outcome = impact.outcome();
		return new ActionPrediction(outcome.changes().stream().map(change -> named(draft, change)).toList(), after,
				PacemakerResources.of(outcome.monitor().report(), outcome.after().xml(), draft.planned),
				outcome.after());
	}

	static ResourceChange named(ActionDraft draft, ResourceChange change) {
		return new ResourceChange(change.kind(), change.resource(),
				ResourceList.nameOf(change.service(), draft.planned), change.isFenceDevice(),
				change.from().stream().map(draft.planned::called).toList(),
				change.to().stream().map(draft.planned::called).toList(),
				change.promoted().stream().map(draft.planned::called).toList());
	}

	void addTo(ActionDraft draft, String prefix) {
		draft.changes.addAll(changes);
		draft.predicted = Optional.of(after);
		sentences().forEach(sentence -> draft.effects.add(prefix + sentence));
	}

	/** One for all resources of a service that do the same. */
	private List<String> sentences() {
		Map<String, List<ResourceChange>> groups = new LinkedHashMap<>();
		changes.stream().filter(c -> c.kind() != ResourceChange.Kind.DEMOTE && c.kind() != ResourceChange.Kind.PROMOTE)
				.sorted((a, b) -> Boolean.compare(a.isFenceDevice(), b.isFenceDevice()))
				.forEach(c -> groups.computeIfAbsent(c.service() + " " + verb(c), _ -> new ArrayList<>()).add(c));
		List<String> sentences = new ArrayList<>();
		for (List<ResourceChange> group : groups.values()) {
			ResourceChange first = group.getFirst();
			List<String> ids = group.stream().map(ResourceChange::resource).toList();
			boolean isWhole = before.resource(first.resource()).map(before::top)
					.filter(top -> top.members().size() > ids.size()).isEmpty();
			sentences.add((first.isFenceDevice() ? "The fence device " : "") + first.service()
					+ (isWhole ? "" : " (only " + WordList.of(ids) + ")") + " " + verb(first) + ".");
		}
		for (Resource clone : after.services()) {
			List<String> old = before.resource(clone.id()).map(Resource::promoted).orElse(List.of());
			if (clone.is(Mark.PROMOTABLE) && !old.equals(clone.promoted())) {
				sentences.add(clone.name() + " is promoted on "
						+ (clone.promoted().isEmpty() ? "no node" : WordList.of(clone.promoted()))
						+ (old.isEmpty() ? "." : ", instead of " + WordList.of(old) + "."));
			}
		}
		return sentences;
	}

	static String verb(ResourceChange change) {
		String from = WordList.of(change.from());
		String to = WordList.of(change.to());
		return switch (change.kind()) {
		case STOP -> "stops on " + from;
		case START -> "starts on " + to;
		case RESTART -> "restarts on " + to;
		case MOVE -> "stops on " + from + " and starts on " + to;
		case MIGRATE -> "migrates live from " + from + " to " + to;
		case RELOAD -> "reloads on " + to;
		case DEMOTE -> "is demoted on " + from;
		case PROMOTE -> "is promoted on " + to;
		case FENCE -> "is fenced";
		};
	}
}
