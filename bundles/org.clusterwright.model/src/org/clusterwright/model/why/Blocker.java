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
 * @param finding what the node itself says about a failure, in sentences without the last period
 */
public record Blocker(BlockKind kind, String resource, String node, String element, String detail, String quote,
		String target, String finding) {
	public Blocker(BlockKind kind, String resource, String node, String element, String detail, String quote,
			String target) {
		this(kind, resource, node, element, detail, quote, target, "");
	}

	public Blocker(BlockKind kind, String resource, String node, String element, String detail, String quote) {
		this(kind, resource, node, element, detail, quote, "");
	}

	static Blocker of(BlockKind kind, String resource, String node) {
		return new Blocker(kind, resource, node, "", "", "");
	}

	Blocker with(String id, String text) {
		return new Blocker(kind, resource, node, id, text, quote);
	}

	public Blocker found(String words) {
		return new Blocker(kind, resource, node, element, detail, quote, target, words);
	}

	/** Whether it is a failure, or the ban that stands in for one. */
	public boolean isFailure() {
		return kind == BlockKind.FAILED || kind == BlockKind.BAN_AFTER_FAILURE;
	}

	/** A cleanup alone would have Pacemaker try the same node again. */
	private boolean hasWayBack() {
		return kind == BlockKind.FAILED && !target.isEmpty();
	}

	/** A clause. */
	public String says() {
		return withoutFinding() + (finding.isEmpty() ? "" : ". " + finding);
	}

	/** The part of {@link #says} that comes from the cluster. */
	public String withoutFinding() {
		// For a unit, the reason is only its state.
		boolean isNews = !finding.contains(quote) && (finding.isEmpty() || !quote.matches("failed|inactive"));
		return kind.says.formatted(resource, node, detail) + (isNews ? ": \"" + quote + "\"" : "");
	}

	/** The words after {@code operate FILE} that cure it; empty if no action does. */
	public List<String> action() {
		if (hasWayBack()) {
			return List.of("ban", resource, node);
		}
		return Stream.of(kind.action.split(" ")).map(word -> word.formatted(resource, node, target))
				.filter(word -> !word.isEmpty()).toList();
	}

	/** Whole sentences. */
	public String advice() {
		if (hasWayBack()) {
			return "It ran on " + target + ". To have it back at once, ban it from " + node + " and clean up the "
					+ "failure; the action \"ban\" does both. Clear that ban once " + node + " is repaired.";
		} else if (kind == BlockKind.FAILED && (quote + finding).contains("My data may be inconsistent")) {
			// The pgsql agent goes on to advise the bare removal of its lock.
			return "That lock protects your data. If another node has been promoted since, copy the database from "
					+ "there first. Only then remove the lock, and clean up the failure.";
		} else if (kind == BlockKind.FAILED && !finding.isEmpty()) {
			return "Once the cause on " + node + " is gone, clean up the failure.";
		}
		return kind.advice.formatted(element);
	}
}
