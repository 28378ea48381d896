package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Severity;

/**
 * One thing that is wrong, with all that follows from it.
 *
 * @param code    of its judgement, of its obstacle to failover, or of the cause that "why" names
 * @param about   the name of the node, service or other thing; may be empty
 * @param look    what to do, in sentences that lead up to the command
 * @param command as {@link AdvisedAction#command}
 * @param advice  what to do, without the sentences of the actions, for where those are buttons
 * @param quotesNode whether {@code means} is the node's own account of the cause
 */
public record StatusCause(Severity severity, String code, String about, String says, String means,
		List<String> effects, String look, Optional<String> command, String advice, List<AdvisedAction> actions,
		boolean quotesNode) {
	private static final int MOST_EFFECTS = 6;

	/** @param look may end with the sentences of the actions */
	static StatusCause alone(Severity severity, String code, String about, String says, String means, String look,
			List<AdvisedAction> actions) {
		String advice = look.replace(AdvisedAction.appended("", actions), "").strip();
		// A service that is disabled to be enabled again needs both commands, in their order.
		Optional<AdvisedAction> own = actions.stream().findFirst()
				.filter(first -> first.words().indexOf("disable") != 0);
		String text = own.map(first -> (AdvisedAction.appended(advice, actions.subList(1, actions.size())) + " "
				+ first.lead() + ":").strip()).orElse(look);
		return new StatusCause(severity, code, about, says, means, List.of(), text, own.map(AdvisedAction::command),
				advice, actions, false);
	}

	StatusCause quotingNode(boolean quotes) {
		return new StatusCause(severity, code, about, says, means, effects, look, command, advice, actions, quotes);
	}

	/** What is wrong, with the cause if the node has told that. */
	public String summary() {
		return quotesNode ? says + ". " + means : says;
	}

	static List<StatusCause> of(List<Symptom> symptoms) {
		Map<String, Symptom> speakers = new HashMap<>();
		symptoms.forEach(symptom -> symptom.topics().forEach(topic -> speakers.putIfAbsent(topic, symptom)));
		Map<Symptom, List<Symptom>> groups = new LinkedHashMap<>();
		for (Symptom symptom : symptoms) {
			List<Symptom> way = new ArrayList<>();
			for (Symptom next = symptom; next != null; next = cause(next, way, speakers)) {
				way.add(next);
			}
			groups.computeIfAbsent(way.getLast(), _ -> new ArrayList<>()).add(symptom);
		}
		return groups.entrySet().stream().filter(group -> !group.getValue().stream().allMatch(Symptom::isLatent))
				.map(group -> told(group.getKey(), group.getValue()))
				.sorted(Comparator.comparing(StatusCause::severity)).toList();
	}

	private static Symptom cause(Symptom symptom, List<Symptom> way, Map<String, Symptom> speakers) {
		return Stream.concat(symptom.topics().stream().limit(1), symptom.causes().stream()).map(speakers::get)
				.filter(other -> other != null && !way.contains(other)).findFirst().orElse(null);
	}

	private static StatusCause told(Symptom root, List<Symptom> group) {
		StatusCause own = root.alone();
		List<String> effects = new ArrayList<>();
		group.stream().filter(symptom -> symptom != root).map(Symptom::asEffect).distinct()
				.filter(effect -> !effect.text().isEmpty() && !effect.text().equals(own.says))
				.collect(Collectors.groupingBy(Symptom.Effect::label, LinkedHashMap::new,
						Collectors.mapping(Symptom.Effect::text, Collectors.toList())))
				.forEach((label, texts) -> effects.addAll(label.isEmpty() ? effects.size() : 0,
						label.isEmpty() ? texts : List.of(label + ": " + FailoverReasons.some(texts))));
		return new StatusCause(group.stream().map(symptom -> symptom.alone().severity).min(Severity::compareTo)
				.orElseThrow(), own.code, own.about, own.says, own.means, List.copyOf(effects), own.look, own.command,
				own.advice, own.actions, own.quotesNode);
	}

	/** As many as are worth reading. */
	public List<String> firstEffects() {
		return effects.size() <= MOST_EFFECTS ? effects : Stream.concat(effects.stream().limit(MOST_EFFECTS - 1),
				Stream.of("and " + (effects.size() - MOST_EFFECTS + 1) + " more effects")).toList();
	}
}
