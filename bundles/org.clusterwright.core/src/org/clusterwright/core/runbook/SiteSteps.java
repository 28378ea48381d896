package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.SiteScript;
import org.clusterwright.core.document.SiteScript.Role;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.document.SiteStep.Order;
import org.clusterwright.core.document.TerminalText;

/** Makes the steps of a bundle's next.sh from a procedure and the cues that were noted while it was written. */
public final class SiteSteps {
	private final List<String> nodes;
	private final List<SiteStep> steps = new ArrayList<>();
	/** The blocks that the next question shows. */
	private final List<Block> shown = new ArrayList<>();
	private boolean isQuestionDue;
	private String title = "";
	private Role role = Role.READ;
	private Optional<RunbookStep> previous = Optional.empty();

	private SiteSteps(List<String> nodes) {
		this.nodes = nodes;
	}

	public static List<SiteStep> of(Document document, List<SiteScript.Cue> cues, List<String> nodes) {
		SiteSteps made = new SiteSteps(nodes);
		int next = 0;
		for (SiteScript.Cue cue : cues) {
			for (; next < cue.block(); next++) {
				made.read(document.blocks().get(next));
			}
			switch (cue) {
				case SiteScript.RoleCue change -> made.role = change.role();
				case SiteScript.StepCue added -> made.add(added.step());
			}
		}
		made.ask();
		return List.copyOf(made.steps);
	}

	private void read(Block block) {
		if (block instanceof Block.Heading heading) {
			ask();
			title = heading.title();
			previous = Optional.empty();
		} else if (role == Role.BY_HAND) {
			shown.add(block);
			isQuestionDue |= block instanceof Block.Commands || block instanceof Block.Checks;
		} else if (block instanceof Block.Commands commands && role != Role.READ) {
			run(commands);
		}
	}

	private void run(Block.Commands block) {
		RunbookStep typed = RunbookStep.of(block, nodes, previous);
		previous = Optional.of(typed);
		Order order = !typed.onEach() && typed.nodes().size() > 1 ? Order.ONCE : switch (role) {
			case LOCAL -> Order.LOCAL;
			default -> Order.ORDERED;
		};
		// Most captions only say where to type.
		String caption = block.where().text().replaceFirst("(^|\\. )(Once, on|Then, on|On) [^.]*(\\.\\S[^.]*)*:$", "");
		add(SiteStep.run(order, typed.nodes(), block.lines()).withText(caption));
	}

	private void ask() {
		if (isQuestionDue) {
			// Boxes that follow no command are the guards of the next one, and need the cluster's state before them.
			String look = shown.getFirst() instanceof Block.Checks ? "show_cluster && false" : "";
			steps.add(SiteStep.of(Kind.ASK, Order.ONCE, nodes, look).withTitle(title)
					.withText(TerminalText.of(shown)));
		}
		shown.clear();
		isQuestionDue = false;
	}

	private void add(SiteStep given) {
		ask();
		append(given.title().isEmpty() ? given.withTitle(title) : given);
	}

	private void append(SiteStep step) {
		SiteStep last = steps.isEmpty() ? null : steps.getLast();
		if (last != null && last.title().equals(step.title()) && last.order() == step.order()
				&& isSameWorkElsewhere(last, step)) {
			Map<String, String> all = new LinkedHashMap<>(last.commands());
			all.putAll(step.commands());
			steps.set(steps.size() - 1, last.withCommands(all));
			return;
		}
		if (last != null && last.title().equals(step.title()) && last.kind() == Kind.ASK && last.order() == Order.ONCE
				&& step.kind() != Kind.KEEP) {
			// A question is asked where the work that depends on it begins, so that no time passes in between.
			Map<String, String> there = new LinkedHashMap<>();
			step.nodes().forEach(node -> there.put(node, last.commands().values().iterator().next()));
			steps.set(steps.size() - 1, last.withCommands(there));
		}
		steps.add(step);
	}

	/** A procedure has a block for each group of nodes whose commands differ. */
	private static boolean isSameWorkElsewhere(SiteStep one, SiteStep other) {
		boolean isSideBySide = one.order() == Order.LOCAL || one.order() == Order.AHEAD
				|| one.order() == Order.TOGETHER;
		return isSideBySide && one.kind() == other.kind() && one.text().equals(other.text())
				&& one.state().equals(other.state()) && Collections.disjoint(one.nodes(), other.nodes());
	}
}
