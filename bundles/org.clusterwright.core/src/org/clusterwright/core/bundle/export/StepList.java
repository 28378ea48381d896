package org.clusterwright.core.bundle.export;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.bundle.export.Turns.Turn;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.document.SiteStep.Order;
import org.clusterwright.model.text.ShellQuote;

/** Writes one node's steps as calls of the functions in next.sh. */
final class StepList {
	private final List<SiteStep> steps;
	private final List<Turn> turns;
	private final String node;
	private final StringBuilder text = new StringBuilder();
	private final Set<Integer> written = new HashSet<>();
	private final List<Comparison> comparisons = new ArrayList<>();
	private int nextKeep;

	/** What the node before a turn has printed for some steps, and this node has yet to. */
	private record Comparison(int turn, List<Integer> steps) {
	}

	private StepList(List<SiteStep> steps, List<Turn> turns, String node) {
		this.steps = steps;
		this.turns = turns;
		this.node = node;
	}

	/** @param id the same in all bundles of one export */
	static String of(List<SiteStep> steps, List<Turn> turns, String node, String id) {
		StepList list = new StepList(steps, turns, node);
		List<String> own = new ArrayList<>();
		for (int turn = 0; turn < turns.size(); turn++) {
			if (turns.get(turn).node().equals(node)) {
				list.writeTurn(turn);
				own.add(String.valueOf(turn));
			}
		}
		return "# shellcheck shell=sh disable=SC2016,SC2034\n# The steps of " + node + ", which next.sh reads.\n"
				+ "id=" + id + " leader=" + ShellQuote.single(turns.getFirst().node()) + " turns='"
				+ String.join(" ", own) + "' last_turn=" + (turns.size() - 1) + " count=" + steps.size()
				+ "\nsteps() {\n" + list.text + ":\n}\n";
	}

	private void writeTurn(int number) {
		Turn turn = turns.get(number);
		List<Integer> rest = new ArrayList<>(turn.steps());
		while (!rest.isEmpty() && steps.get(rest.getFirst()).order() == Order.AHEAD && written.stream()
				.allMatch(index -> steps.get(index).order() == Order.AHEAD)) {
			writeStep(rest.removeFirst(), turn);
		}
		if (number > 0) {
			call("take_turn", String.valueOf(number), turns.get(number - 1).node());
			comparisons.add(new Comparison(number, handedOver(number, Kind.COMPARE)));
		}
		for (int index : rest) {
			if (turn.isOverlaid() && index == rest.getLast()) {
				writeHandOver(number + 1);
				call("overlap", String.valueOf(index + 1));
			}
			writeStep(index, turn);
		}
		if (!turn.isOverlaid() && number + 1 < turns.size()) {
			writeHandOver(number + 1);
		}
	}

	private void writeHandOver(int turn) {
		call("give_turn", String.valueOf(turn), turns.get(turn).node(), commands(handedOver(turn, Kind.COMPARE)),
				handedOver(turn, Kind.PAIR).isEmpty() ? "" : "with the key");
	}

	private Turn firstTurnOf(int step) {
		return turns.stream().filter(turn -> turn.steps().contains(step)).findFirst().orElseThrow();
	}

	/** The steps of a kind that the node before a turn has taken, and the node of that turn has not. */
	private List<Integer> handedOver(int turn, Kind kind) {
		String giver = turns.get(turn - 1).node();
		String taker = turns.get(turn).node();
		List<Integer> found = new ArrayList<>();
		turns.subList(0, turn).stream().filter(one -> one.node().equals(giver))
				.forEach(one -> found.addAll(one.steps()));
		turns.subList(0, turn).stream().filter(one -> one.node().equals(taker))
				.forEach(one -> found.removeAll(one.steps()));
		found.removeIf(i -> steps.get(i).kind() != kind || !steps.get(i).commands().containsKey(taker));
		return found;
	}

	private String commands(List<Integer> indexes) {
		return indexes.stream().map(i -> steps.get(i).commands().get(node)).collect(Collectors.joining("\n"));
	}

	private void writeStep(int index, Turn turn) {
		writeKeeps(index);
		SiteStep step = steps.get(index);
		String number = String.valueOf(index + 1);
		String commands = step.commands().get(node);
		if (step.kind() == Kind.ASK) {
			call("ask_step", number, step.title(), step.text(), commands, dependent(index, turn));
		} else if (step.kind() == Kind.PAIR) {
			call("pair_step", number, step.title(), firstTurnOf(index) == turn ? "draw" : "ask");
		} else if (step.kind() == Kind.COMPARE) {
			call("run_step", number, step.title(), "", commands);
		} else {
			call(step.kind().name().toLowerCase(Locale.ROOT) + "_step", number, step.title(), step.text(), commands);
		}
		written.add(index);
		while (nextKeep < steps.size() && (nextKeep == index || steps.get(nextKeep).kind() == Kind.KEEP)) {
			writeKeeps(nextKeep + 1);
		}
		for (Comparison each : comparisons) {
			if (!each.steps().isEmpty() && each.steps().getLast() == index) {
				call("compare", String.valueOf(each.turn()), turns.get(each.turn() - 1).node(), each.steps().stream()
						.map(i -> steps.get(i).text()).distinct().collect(Collectors.joining("\n")),
						commands(each.steps()));
			}
		}
	}

	/** The number of the step until whose start a question is asked again; its own if there is none. */
	private String dependent(int question, Turn turn) {
		int next = question + 1;
		boolean follows = turn.steps().contains(next) && steps.get(next).title().equals(steps.get(question).title());
		return String.valueOf((follows ? next : question) + 1);
	}

	private void writeKeeps(int before) {
		for (; nextKeep < before; nextKeep++) {
			SiteStep step = steps.get(nextKeep);
			if (step.kind() == Kind.KEEP && step.commands().containsKey(node)) {
				call("keep_step", String.valueOf(nextKeep + 1), step.title(), end(nextKeep), step.commands().get(node));
			}
		}
	}

	/** The number of the step that ends a state on this node; one that no step has if it lasts. */
	private String end(int keep) {
		for (int i = keep + 1; i < steps.size(); i++) {
			SiteStep step = steps.get(i);
			if (step.kind() != Kind.KEEP && step.state().equals(steps.get(keep).state())
					&& step.commands().containsKey(node)) {
				return String.valueOf(i + 1);
			}
		}
		return "0";
	}

	private void call(String function, String... arguments) {
		text.append(function);
		for (String argument : arguments) {
			text.append(' ').append(argument.matches("\\d+") ? argument : ShellQuote.single(argument));
		}
		text.append('\n');
	}
}
