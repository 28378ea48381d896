package org.clusterwright.core.editing.start;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Identities;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.TypedText;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;

/** Hands out answers while a design is built, and records what was asked, what could not be read, and which element each answer went into. */
final class Interview {
	private final Map<String, String> answers;
	final Map<String, Question> questions = new LinkedHashMap<>();
	final Map<String, String> mistakes = new LinkedHashMap<>();
	final Map<EObject, List<String>> sources = new LinkedHashMap<>();
	final Map<Statement, String> comments = new HashMap<>();
	/** The questions that are rare with these answers, besides those that always are. */
	final Set<String> rare = new HashSet<>();
	private Question.Topic topic = Question.Topic.CLUSTER;
	private String row = "";

	Interview(Map<String, String> answers) {
		this.answers = answers;
	}

	void topic(Question.Topic next) {
		topic = next;
	}

	/** Names the table row of the cells that follow. A cell is a question whose id has three or more parts. */
	void row(String label) {
		row = label;
	}

	/** The answer to a question that comes later on the page but decides an earlier one; empty if there is none. */
	String peek(String id) {
		return answers.getOrDefault(id, "").strip();
	}

	/** Empty without a seed, as for the examples. Identities then follow from the names, and so differ by them. */
	Optional<Identities> identities() {
		return Optional.of(peek(Identities.SEED)).filter(seed -> !seed.isEmpty()).map(Identities::new);
	}

	/** Whether the nodes are virtual machines; false until that has been asked. */
	boolean isVirtual() {
		return questions.containsKey("machines") && peek("machines").equals("virtual");
	}

	/** May be empty. */
	String text(String id, String proposal) {
		return ask(id, List.of(), answers.getOrDefault(id, proposal));
	}

	String required(String id, String proposal) {
		return value(id, proposal, Function.identity(), proposal);
	}

	/** Returns {@code fallback} for an answer that cannot be read, so that the remaining questions can still be asked. */
	<T> T value(String id, String proposal, Function<String, T> parser, T fallback) {
		Optional<T> value = optional(id, proposal, parser);
		if (value.isEmpty()) {
			reject(id, "Enter a value");
		}
		return value.orElse(fallback);
	}

	<T> Optional<T> optional(String id, String proposal, Function<String, T> parser) {
		try {
			return Optional.of(text(id, proposal)).filter(t -> !t.isEmpty()).map(parser);
		} catch (IllegalArgumentException e) {
			reject(id, e.getMessage());
			return Optional.empty();
		}
	}

	Address address(String id, Address proposal) {
		return value(id, proposal.toString(), Address::parse, proposal);
	}

	Size size(String id, String proposal) {
		return value(id, proposal, TypedSize::binary, Size.parse(proposal));
	}

	int count(String id, int proposal, int least, int most) {
		return Integer.parseInt(choice(id, String.valueOf(proposal), IntStream.rangeClosed(least, most).mapToObj(String::valueOf).toList()));
	}

	boolean flag(String id, boolean proposal) {
		return choice(id, proposal ? "yes" : "no", List.of("yes", "no")).equals("yes");
	}

	String choice(String id, String proposal, List<String> values) {
		return pick(id, proposal, values.stream().map(v -> new Question.Choice(v,
				QuestionTexts.find(QuestionTexts.key(id) + "." + v).or(() -> QuestionTexts.find("choice." + v)).orElse(v))).toList());
	}

	/** The answer is the node's id, so that it survives renaming. Asks only if there is a choice. */
	Node node(String id, Node proposal, List<Node> nodes) {
		if (nodes.size() == 1) {
			return nodes.getFirst();
		}
		String picked = pick(id, proposal.getNodeId().toString(), nodes.stream().map(n -> new Question.Choice(n.getNodeId().toString(), n.getName())).toList());
		return nodes.stream().filter(n -> n.getNodeId().toString().equals(picked)).findFirst().orElseThrow();
	}

	/** An answer that another one has made impossible is reported, never replaced silently. */
	String pick(String id, String proposal, List<Question.Choice> choices) {
		List<String> values = choices.stream().map(Question.Choice::value).toList();
		String fallback = values.contains(proposal) ? proposal : values.getFirst();
		String answer = ask(id, choices, answers.getOrDefault(id, fallback));
		if (values.contains(answer)) {
			return answer;
		}
		reject(id, "'" + answer + "' is not available here; choose one of " + String.join(", ", values));
		return fallback;
	}

	private String ask(String id, List<Question.Choice> choices, String value) {
		boolean cell = id.indexOf('.') != id.lastIndexOf('.');
		questions.put(id, new Question(id, topic, cell ? row : "", QuestionTexts.text(QuestionTexts.key(id)), choices, value));
		if (value.chars().anyMatch(Character::isISOControl)) {
			reject(id, "Remove the line breaks and tabs");
			return "";
		}
		return value.strip();
	}

	/** Shows a question after the one that brought it up, although its answer was needed earlier. */
	void postpone(String id) {
		Optional.ofNullable(questions.remove(id)).ifPresent(question -> questions.put(id, question));
	}

	void relabel(String id, String label) {
		questions.computeIfPresent(id, (k, q) -> new Question(id, q.topic(), q.row(), label, q.choices(), q.value()));
	}

	void reject(String id, String why) {
		mistakes.putIfAbsent(id, why);
	}

	/** Adds an element that was made from answers. Its problems are shown at the answer that they quote, else at the first. */
	<T extends Statement> T put(Block block, T element, String... ids) {
		if (ids.length > 0) {
			sources.put(element, List.of(ids));
		}
		return Insertions.put(block, element);
	}

	/** Sets a parameter from an answer, unless that is empty. */
	void set(Block block, String key, String value, String id) {
		if (!value.isEmpty()) {
			put(block, Parameters.setting(key, List.of(Parameters.text(value))), id);
		}
	}

	/** Sets a parameter from an answer that is a list, unless that is empty. */
	void setAll(Block block, String key, List<String> values, String id) {
		if (!values.isEmpty()) {
			put(block, Parameters.setting(key, TypedText.values(values)), id);
		}
	}

	static List<String> words(String list) {
		return Stream.of(list.split("[,\\s]+")).filter(w -> !w.isEmpty()).toList();
	}
}
