package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Secrets;

/** The words of one command, read from left to right. */
final class CommandWords {
	private static final int LONGEST_SHOWN = 60;

	/** The lines with a word that was taken for a name without a value. */
	final Set<Integer> bareNames = new TreeSet<>();
	private final List<Word> words;
	private final int firstLine;
	private int at;

	CommandWords(List<Word> words, int firstLine) {
		this.words = words;
		this.firstLine = firstLine;
	}

	boolean hasMore() {
		return at < words.size();
	}

	int remaining() {
		return words.size() - at;
	}

	/** Empty at the end. */
	String peek() {
		return peek(0);
	}

	String peek(int ahead) {
		return at + ahead < words.size() ? words.get(at + ahead).text() : "";
	}

	boolean at(String... choices) {
		return Arrays.asList(choices).contains(peek());
	}

	boolean atPair() {
		return hasMore() && words.get(at).isPair();
	}

	/** The line of the next word, or else of the last. */
	int line() {
		return words.isEmpty() ? firstLine : words.get(Math.min(at, words.size() - 1)).line();
	}

	/** Skips the next word if it is one of these. */
	boolean take(String... choices) {
		boolean found = hasMore() && at(choices);
		at += found ? 1 : 0;
		return found;
	}

	Optional<MatchResult> take(Pattern pattern) {
		Matcher matcher = pattern.matcher(peek());
		if (!hasMore() || !matcher.matches()) {
			return Optional.empty();
		}
		at++;
		return Optional.of(matcher);
	}

	void expect(String word) {
		if (!take(word)) {
			throw expected("\"" + word + "\"");
		}
	}

	/** {@code what} is for the message if there is no more. */
	String next(String what) {
		if (!hasMore()) {
			throw expected(what);
		}
		return words.get(at++).text();
	}

	/** The next word, which must be valid as an ID in a CIB. */
	String id(String what) {
		if (!peek().matches("[\\p{L}_][\\p{L}\\w.:-]*+")) {
			throw expected(what);
		}
		return next(what);
	}

	Pair pair() {
		if (!atPair()) {
			throw expected("NAME=VALUE");
		}
		return words.get(at++).pair();
	}

	List<Pair> pairs() {
		List<Pair> pairs = new ArrayList<>();
		while (atPair()) {
			pairs.add(pair());
		}
		return pairs;
	}

	/** The pairs with which the command must end. */
	List<Pair> lastPairs() {
		List<Pair> pairs = pairs();
		end();
		return pairs;
	}

	/** The words before the next pair or keyword. */
	List<String> names(String... keywords) {
		List<String> names = new ArrayList<>();
		while (hasMore() && !atPair() && !at(keywords)) {
			names.add(next(""));
		}
		return names;
	}

	List<Word> rest() {
		List<Word> rest = words.subList(at, words.size());
		at = words.size();
		return rest;
	}

	void end() {
		if (hasMore()) {
			throw new NotUnderstood(shown() + " was not expected");
		}
	}

	NotUnderstood expected(String what) {
		return new NotUnderstood("expected " + what + (hasMore() ? ", not " + shown() : " at the end"));
	}

	/** A stray word may be the rest of a password that lacks its quotes. */
	private String shown() {
		if (at > 0 && Secrets.mayBePassword(words.get(at - 1).text().split("=", 2)[0])) {
			return "the word after the password";
		}
		String name = peek().replaceFirst("(?s)=.*", "=...");
		return "\"" + name.substring(0, Math.min(name.length(), LONGEST_SHOWN)) + "\"";
	}
}
