package org.clusterwright.core.document;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * One step of a bundle's next.sh. Its commands may be interrupted, and must do no harm when they run again.
 *
 * @param commands for each of its nodes; they may be empty, and may call the functions of next.sh
 * @param text     plain text for the person at the node
 * @param state    for {@link Kind#KEEP}, a name for what it brings about; for other steps, what they end, if anything
 */
public record SiteStep(Kind kind, Order order, String title, Map<String, String> commands, String text, String state) {
	public enum Kind {
		/** Shows the text, and runs the commands. */
		RUN,
		/** Shows the text, and needs a yes to run the commands and reboot. */
		REBOOT,
		/** Shows the text and needs a yes, unless there are commands and they succeed. */
		ASK,
		/** Shows the text, and runs the commands after a yes. The person may put it off. */
		OFFER,
		/** The commands must print the same on each node. The text says what to do otherwise. */
		COMPARE,
		/** The first node draws the key from which the nodes' shared secrets are derived, and the others ask for it. */
		PAIR,
		/** Runs the commands before its node's next step, and again after each boot, until a step ends its state. */
		KEEP
	}

	/** When a node may take a step. It always takes its own in the order of the list. */
	public enum Order {
		/** Even before its first turn. */
		AHEAD,
		/** Without waiting for the others to finish the steps that it shares with them. */
		LOCAL,
		/** After all earlier steps on all nodes. */
		ORDERED,
		/** The same, but only one of its nodes takes it. */
		ONCE,
		/** After all earlier steps, and at the same time as its other nodes. */
		TOGETHER
	}

	public SiteStep {
		commands = Collections.unmodifiableMap(new LinkedHashMap<>(commands));
	}

	/** With the same commands on each node. It gets the title of the section that it is added to. */
	public static SiteStep of(Kind kind, Order order, List<String> nodes, String lines) {
		Map<String, String> commands = new LinkedHashMap<>();
		nodes.forEach(node -> commands.put(node, lines.strip()));
		return new SiteStep(kind, order, "", commands, "", "");
	}

	public static SiteStep run(Order order, List<String> nodes, String lines) {
		return of(Kind.RUN, order, nodes, lines);
	}

	public static SiteStep keep(String state, List<String> nodes, String lines) {
		return of(Kind.KEEP, Order.LOCAL, nodes, lines).withState(state);
	}

	public List<String> nodes() {
		return List.copyOf(commands.keySet());
	}

	public SiteStep withTitle(String other) {
		return new SiteStep(kind, order, other, commands, text, state);
	}

	public SiteStep withText(String other) {
		return new SiteStep(kind, order, title, commands, other, state);
	}

	public SiteStep withState(String other) {
		return new SiteStep(kind, order, title, commands, text, other);
	}

	public SiteStep withCommands(Map<String, String> other) {
		return new SiteStep(kind, order, title, other, text, state);
	}

	public SiteStep withEachCommand(UnaryOperator<String> change) {
		Map<String, String> changed = new LinkedHashMap<>(commands);
		changed.replaceAll((_, lines) -> change.apply(lines));
		return withCommands(changed);
	}
}
