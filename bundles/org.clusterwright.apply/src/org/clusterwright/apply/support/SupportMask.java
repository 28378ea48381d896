package org.clusterwright.apply.support;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.XmlEscape;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.status.logs.LogSecrets;

/**
 * Masks passwords in two ways: by the name that stands before them, and by their values wherever those appear. So all
 * configuration must be learned before anything is masked.
 */
public final class SupportMask {
	private static final String HIDDEN = LogSecrets.HIDDEN;
	/** Shorter values would mask parts of all other text. They are still masked behind their names. */
	private static final int SHORTEST = 4;
	/** A shorter value is masked only as a whole word. */
	private static final int DISTINCT = 8;
	private static final int MOST_LOGGED = 1000;

	private static final Pattern WORD = Pattern.compile("[\\w.-]++");
	private static final Pattern NAME = Pattern.compile("(?<![\\w.-])[\\w.-]{3,80}+");
	private static final String QUOTED = "\\\\\"(?<escaped>(?:[^\\\\\\n]++|\\\\(?!\"))*+)"
			+ "|\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)|'(?<single>[^'\\n]*+)";
	private static final String REFERENCE = "(?!secret[ \\t]+[\\w\"])";
	private static final Pattern IN_TEXT = Pattern.compile("(?:\\\\?[\"']?[ \\t]*+[=:][ \\t]*+"
			+ "|[ \\t]++(?=\\\\?[\"']|[^\\s;]++;))(?:" + QUOTED + "|(?<bare>[^\\s\"']++))");
	private static final Pattern IN_FILE = Pattern.compile("(?:\\\\?[\"']?[ \\t]*+[=:][ \\t]*+|\"?\\s++(?=\\\\?[\"'])"
			+ "|\"?[ \\t]++(?:(?:is|was):? )?+)" + REFERENCE + "(?:" + QUOTED + "|(?<bare>[^\\s\"'{}]++))");
	private static final Pattern SECRET_NAME = Pattern.compile("[ \\t]++\\w[\\w.-]*+(?!;)");
	private static final List<String> FORMS = List.of("escaped", "double", "single", "bare");
	/** An nvpair, also one that was cut off, or whose quotes are escaped. */
	private static final Pattern PAIR = Pattern.compile("<nvpair\\b(?:[^<>\"']++|\"[^\"]*+\"?|'[^']*+'?)*+");
	private static final Pattern ATTRIBUTE = Pattern.compile("\\s(name|value)\\s*=\\s*\\\\?([\"'])(.*?)(?:\\\\?\\2|$)",
			Pattern.DOTALL);
	/** Pacemaker logs a changed parameter by its ID, which need not tell its name. */
	private static final Pattern CHANGED_PARAMETER = Pattern
			.compile("(?m)(?<=/)instance_attributes\\[[^]\\n]{0,300}]/nvpair\\[[^]\\n]{0,300}].{0,300}?@value=(.+)$");
	private static final Pattern CHANGED_PAIR = Pattern.compile("/nvpair\\[@id='([^']{1,300})']: +@value=(.+)");
	/** Digests of a resource's parameters let others test guesses. Long base64 is a part of a key. */
	private static final Pattern ENCODED = Pattern
			.compile("(?<=digest=[\"'])\\p{XDigit}{32}|(?<![\\w+/])(?=[a-z0-9+/]{0,20}[A-Z])[A-Za-z0-9+/]{64,}+={0,2}");
	/** LogSecrets drops the quotes, without which no tool reads a CIB. */
	private static final Pattern UNQUOTED = Pattern.compile("(?<==)\\*{5}(?= ?/?>| [\\w-]{1,40}=\")");
	private static final Pattern PLACEHOLDER_NAME = Pattern
			.compile("(?:name=\"([\\w.-]{1,80})\" value|([\\w.-]{3,80}+))[ =]{1,3}\"@SECRET\\(");

	private final Set<String> names = new HashSet<>();
	private final Set<String> added = new HashSet<>();
	/** By their first characters, the longest first. */
	private final Map<String, List<String>> values = new HashMap<>();
	private int logged;

	/** Notes the passwords in a design or configuration file, and the parameters that are given a secret. */
	public void learn(String file) {
		PLACEHOLDER_NAME.matcher(file).results().map(m -> m.group(m.group(1) == null ? 2 : 1))
				.filter(name -> !name.equals("value")).forEach(names::add);
		// What follows "password" in a comment is usually just the next word.
		String settings = file.lines().map(String::stripLeading).filter(l -> !l.startsWith("#") && !l.startsWith("//"))
				.collect(Collectors.joining("\n"));
		maskNamed(maskPairs(settings, this::add), IN_TEXT, this::add);
	}

	/** Notes the passwords in a line of a CIB diff, which may be older than any configuration. */
	public void learnLogged(String line) {
		if (line.contains("nvpair") && logged < MOST_LOGGED) {
			Consumer<String> note = value -> logged += add(value) ? 1 : 0;
			maskPairs(line, note);
			CHANGED_PAIR.matcher(line).results().filter(m -> isSecret(m.group(1)))
					.forEach(m -> note.accept(m.group(2)));
		}
	}

	/** Notes a password, and returns whether it is new. */
	public boolean add(String value) {
		// Every practice cluster has it, and the page would lose the word.
		if (value.equals(PracticePlan.PASSWORD) || !added.add(value)) {
			return false;
		}
		String plain = value.replace("&quot;", "\"").replace("&apos;", "'").replace("&lt;", "<").replace("&gt;", ">")
				.replace("&amp;", "&");
		String unescaped = value.replaceAll("\\\\(.)", "$1");
		Stream.of(value, plain, unescaped)
				.flatMap(form -> Stream.of(form, VisibleText.of(form), XmlEscape.TEXT.escape(form)))
				.filter(form -> form.length() >= SHORTEST && !form.contains(HIDDEN)).forEach(form -> {
					List<String> alike = values.computeIfAbsent(form.substring(0, SHORTEST), _ -> new ArrayList<>());
					if (!alike.contains(form)) {
						alike.add(form);
						alike.sort((a, b) -> b.length() - a.length());
					}
				});
		return true;
	}

	/** A design, a configuration file, or a diff of one. There, a bare word after a password's name is its value. */
	public String file(String text) {
		return mask(text, IN_FILE);
	}

	/** Log lines, and sentences that quote them. */
	public String text(String text) {
		return mask(text, IN_TEXT);
	}

	private String mask(String text, Pattern named) {
		String masked = maskNamed(maskPairs(maskValues(text, false), _ -> { }), named, _ -> { });
		masked = CHANGED_PARAMETER.matcher(masked).replaceAll(
				m -> Matcher.quoteReplacement(m.group().substring(0, m.start(1) - m.start()) + HIDDEN));
		LogSecrets secrets = new LogSecrets();
		// Plain words come last: a password such as "password" would otherwise take the name from before another.
		masked = maskValues(masked.lines().map(secrets::hide).collect(Collectors.joining("\n")), true);
		return UNQUOTED.matcher(ENCODED.matcher(masked).replaceAll(HIDDEN)).replaceAll("\"" + HIDDEN + "\"");
	}

	private boolean isSecret(String name) {
		return names.contains(name) || Secrets.mayBePassword(name);
	}

	private boolean isSecret(String name, String value) {
		return !isPlaceholder(value)
				&& (Secrets.mayBePassword(name) ? Secrets.isPassword(name, value) : names.contains(name));
	}

	private String maskPairs(String text, Consumer<String> found) {
		return PAIR.matcher(text).replaceAll(pair -> {
			String tag = pair.group();
			String name = ATTRIBUTE.matcher(tag).results().filter(a -> a.group(1).equals("name")).map(a -> a.group(3))
					.findFirst().orElse("");
			for (Matcher value = ATTRIBUTE.matcher(tag); value.find();) {
				if (value.group(1).equals("value") && isSecret(name, value.group(3))) {
					found.accept(value.group(3));
					return Matcher.quoteReplacement(
							tag.substring(0, value.start(3)) + HIDDEN + tag.substring(value.end(3)));
				}
			}
			return Matcher.quoteReplacement(tag);
		});
	}

	private String maskNamed(String text, Pattern pattern, Consumer<String> found) {
		StringBuilder masked = new StringBuilder();
		Matcher name = NAME.matcher(text);
		Matcher value = pattern.matcher(text);
		int done = 0;
		while (name.find()) {
			if (name.start() < done || !isSecret(name.group()) || isNameOnly(text, name)
					|| LogSecrets.tellsOfVariable(text, name.end())
					|| !value.region(name.end(), text.length()).lookingAt()) {
				continue;
			}
			String form = FORMS.stream().filter(group -> value.group(group) != null).findFirst().orElseThrow();
			int start = value.start(form);
			int end = form.equals("bare") ? endOfBare(text, name, value.end(form)) : value.end(form);
			String written = text.substring(start, end);
			if (end > start && isSecret(name.group(), written)) {
				found.accept(written);
				masked.append(text, done, start).append(HIDDEN);
				done = end;
			}
		}
		return masked.append(text, done, text.length()).toString();
	}

	/** As in {@code name="passwd"}, and in the design's {@code secret drbd-secret}. */
	private static boolean isNameOnly(String text, Matcher name) {
		boolean isKeyword = name.group().equals("secret") && SECRET_NAME.matcher(text)
				.region(name.end(), text.length()).lookingAt();
		boolean isValue = Stream.of(" secret ", "=\"", "='")
				.anyMatch(before -> text.startsWith(before, name.start() - before.length()));
		return isKeyword || isValue && !text.startsWith("=", name.end());
	}

	/** In a line that is just NAME=VALUE, the value may have spaces. A semicolon ends a statement. */
	private static int endOfBare(String text, Matcher name, int end) {
		if ((name.start() == 0 || text.charAt(name.start() - 1) == '\n') && text.startsWith("=", name.end())) {
			int lineEnd = text.indexOf('\n', end);
			return lineEnd < 0 ? text.length() : lineEnd;
		}
		return text.charAt(end - 1) == ';' ? end - 1 : end;
	}

	private static boolean isPlaceholder(String value) {
		return Secrets.PLACEHOLDER.matcher(value).matches();
	}

	private String maskValues(String text, boolean withWords) {
		StringBuilder masked = new StringBuilder();
		for (int at = 0; at < text.length();) {
			int length = values.isEmpty() || at + SHORTEST > text.length() ? 0 : valueAt(text, at, withWords);
			if (length == 0) {
				masked.append(text.charAt(at++));
			} else {
				masked.append(HIDDEN);
				at += length;
			}
		}
		return masked.toString();
	}

	/** The length of the password that begins here, or 0. */
	private int valueAt(String text, int at, boolean withWords) {
		for (String value : values.getOrDefault(text.substring(at, at + SHORTEST), List.of())) {
			// The end of a text may have been cut off within a password.
			int length = Math.min(value.length(), text.length() - at);
			boolean isWord = !isLetter(text, at - 1) && !isLetter(text, at + length);
			if (text.regionMatches(at, value, 0, length) && (length >= DISTINCT || isWord && length == value.length())
					&& (withWords || !WORD.matcher(value).matches())) {
				return length;
			}
		}
		return 0;
	}

	private static boolean isLetter(String text, int at) {
		return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at));
	}
}
