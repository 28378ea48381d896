package org.clusterwright.formats.cibtext;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.guesses.ImportGuess;

/**
 * From 0.11.6 to at least 0.12.2, pcs prints the resources of a set alphabetically, although their order matters. The
 * ID that pcs gives a constraint has the first and last letters of its first three resources, which often restores it.
 */
final class SortedSets {
	private static final Pattern LETTERS = Pattern.compile("[a-z]++_set_(.{2}|.{4}|.{6})(?:-[0-9]++)?");

	private SortedSets() {
	}

	static void restore(Element constraint, Remarks remarks) {
		Matcher named = LETTERS.matcher(constraint.id());
		Deque<String> letters = new ArrayDeque<>(named.matches() ? List.of(named.group(1).split("(?<=\\G..)"))
				: List.of());
		for (Element set : constraint.children("resource_set")) {
			List<Element> open = new ArrayList<>(set.children());
			List<String> ids = open.stream().map(Element::id).toList();
			boolean sorted = ids.equals(ids.stream().sorted().toList());
			for (int at = 0; at < ids.size() && !letters.isEmpty(); at++) {
				String wanted = letters.poll();
				List<Element> fitting = open.stream().filter(resource -> letters(resource.id()).equals(wanted))
						.toList();
				if (fitting.size() != 1) {
					letters.clear();
				} else if (sorted) {
					open.remove(fitting.getFirst());
					fitting.getFirst().detach();
					set.insert(at, fitting.getFirst());
				}
			}
			if (sorted && open.size() > 1 && !set.get("sequential").equals("false")) {
				remarks.guess(set.line(), ImportGuess.SET_ORDER, "pcs prints the resources of a set alphabetically, so"
						+ " their order may be wrong; check it, or import the output of pcs cluster cib");
			}
		}
	}

	static String letters(String id) {
		return id.charAt(0) + id.substring(id.length() - 1);
	}
}
