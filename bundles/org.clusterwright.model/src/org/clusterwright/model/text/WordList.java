package org.clusterwright.model.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Lists in English sentences. */
public final class WordList {
	private WordList() {
	}

	/** "a", "a and b", "a, b and c"; empty if there is nothing to list. */
	public static String of(Collection<?> things) {
		List<String> words = things.stream().map(String::valueOf).toList();
		if (words.size() < 2) {
			return String.join("", words);
		}
		return String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
	}

	/** The first few, and how many more there are. */
	public static String some(Collection<?> things, int most) {
		List<Object> named = new ArrayList<>(things.stream().limit(most).toList());
		if (things.size() > most) {
			named.add(things.size() - most + " more");
		}
		return of(named);
	}

	/** Such as "1 node" or "2 nodes". */
	public static String count(long number, String noun) {
		return number + " " + noun + (number == 1 ? "" : "s");
	}

	/** A constant as JSON spells it, such as "not-run". */
	public static String id(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
	}
}
