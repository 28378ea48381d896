package org.clusterwright.core.editing.edits;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/** Answers the questions of one run of an edit, and collects what the edit has to say. */
public final class Decisions {
	private final Map<String, String> given;
	private final Map<String, Question> asked = new LinkedHashMap<>();
	private final Set<String> gone = new LinkedHashSet<>();
	private final Set<String> changed = new LinkedHashSet<>();
	private final Set<String> notes = new LinkedHashSet<>();

	/** @param given answers by the IDs of their questions; every other question gets its suggested answer */
	public Decisions(Map<String, String> given) {
		this.given = Map.copyOf(given);
	}

	/** Returns the value of the chosen answer. With only one answer, nothing is asked. */
	<T> T choose(String id, String text, SequencedMap<String, T> answers) {
		String chosen = given.containsKey(id) && answers.containsKey(given.get(id)) ? given.get(id)
				: answers.firstEntry().getKey();
		if (answers.size() > 1) {
			asked.putIfAbsent(id, new Question(id, text, List.copyOf(answers.keySet()), chosen));
		}
		return answers.get(chosen);
	}

	/** Returns what was typed for a value, or else the suggestion. */
	String text(String label, String suggested) {
		String typed = given.getOrDefault(label, suggested).strip();
		asked.putIfAbsent(label, new Question(label, label, List.of(), typed));
		return typed;
	}

	/** Whether the answer is {@code yes}. */
	boolean agrees(String id, String text, String yes, String no, boolean isYesSuggested) {
		SequencedMap<String, Boolean> answers = new LinkedHashMap<>();
		answers.put(yes, true);
		answers.put(no, false);
		return choose(id, text, isYesSuggested ? answers : answers.reversed());
	}

	/** One of the candidates, or {@code none}. */
	<T> Optional<T> pick(String id, String text, List<T> candidates, Function<T, String> label, String none,
			boolean isNoneSuggested) {
		SequencedMap<String, Optional<T>> answers = new LinkedHashMap<>();
		candidates.forEach(candidate -> answers.put(label.apply(candidate), Optional.of(candidate)));
		if (isNoneSuggested) {
			answers.putFirst(none, Optional.empty());
		} else {
			answers.putLast(none, Optional.empty());
		}
		return choose(id, text, answers);
	}

	void removes(String what) {
		gone.add(what);
	}

	void changes(String what) {
		changed.add(what);
	}

	void note(String sentence) {
		notes.add(sentence);
	}

	List<Question> questions() {
		return List.copyOf(asked.values());
	}

	List<String> gone() {
		return List.copyOf(gone);
	}

	List<String> changed() {
		return List.copyOf(changed);
	}

	List<String> notes() {
		return List.copyOf(notes);
	}
}
