package org.clusterwright.core.imports.machines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.model.findings.Severity;

/** The answers and notes that are gathered from the machines. What the user has said is never replaced. */
final class MachineProposal {
	/** @param question the id of the question at which the user can correct it */
	record Note(Severity severity, String question, String text) {
	}

	private final Map<String, String> answers;
	private final Map<String, String> given;
	private final List<Note> notes = new ArrayList<>();
	private NewDesign draft;

	MachineProposal(Map<String, String> defaults, Map<String, String> given) {
		this.given = given;
		answers = new HashMap<>(defaults);
		answers.putAll(given);
	}

	Optional<String> given(String id) {
		return Optional.ofNullable(given.get(id)).map(String::strip);
	}

	void answer(String id, Object value) {
		if (!given.containsKey(id)) {
			answers.put(id, value.toString());
			draft = null;
		}
	}

	/** Unlike an answer, this yields to the defaults too. */
	void fallBack(String id, String value) {
		answers.putIfAbsent(id, value);
		draft = null;
	}

	void note(Severity severity, String question, String text) {
		notes.add(new Note(severity, question, text));
	}

	List<Note> notes() {
		return notes;
	}

	/** The design of the answers so far, which decide what else is asked. */
	NewDesign draft() {
		if (draft == null) {
			draft = new NewDesign(answers);
		}
		return draft;
	}

	/** The answer, or else what the template proposes; empty if it does not ask. */
	String value(String id) {
		return draft().question(id).map(Question::value).orElse("").strip();
	}

	boolean offers(String id, String choice) {
		return draft().question(id).stream().flatMap(question -> question.choices().stream())
				.anyMatch(offered -> offered.value().equals(choice));
	}
}
