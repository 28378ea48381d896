package org.clusterwright.model.why;

import java.util.List;
import java.util.stream.Stream;

/**
 * One thing that keeps a resource from a node or a role. What does not apply is empty.
 *
 * @param node    as the reader calls it
 * @param element the ID of the constraint or ticket, or the name of the attribute
 * @param quote   the agent's own words, without the passwords that are known
 * @param target  the node to which the action moves it
 */
public record Blocker(BlockKind kind, String resource, String node, String element, String detail, String quote,
		String target) {
	public Blocker(BlockKind kind, String resource, String node, String element, String detail, String quote) {
		this(kind, resource, node, element, detail, quote, "");
	}

	static Blocker of(BlockKind kind, String resource, String node) {
		return new Blocker(kind, resource, node, "", "", "");
	}

	Blocker with(String id, String text) {
		return new Blocker(kind, resource, node, id, text, quote);
	}

	/** A clause. */
	public String says() {
		return kind.says.formatted(resource, node, detail) + (quote.isEmpty() ? "" : ": \"" + quote + "\"");
	}

	/** The words after {@code operate FILE} that cure it; empty if no action does. */
	public List<String> action() {
		return Stream.of(kind.action.split(" ")).map(word -> word.formatted(resource, node, target))
				.filter(word -> !word.isEmpty()).toList();
	}

	/** Whole sentences. */
	public String advice() {
		return kind.advice.formatted(element);
	}
}
