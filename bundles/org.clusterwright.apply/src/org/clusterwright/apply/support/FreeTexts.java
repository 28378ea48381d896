package org.clusterwright.apply.support;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Leaves out comments, descriptions and the reasons for a silence. People note passwords there in any words, so no mask
 * can find them. It goes by the text, since a design may have syntax errors. Lines keep their numbers.
 */
final class FreeTexts {
	private static final String GAP = "\u2026";
	/** A string ends with its line here, so that a lost quote does not turn the later comments into strings. */
	private static final Pattern IN_DESIGN = Pattern.compile("(?<comment>//[^\\r\\n]*+|/\\*(?s:.*?)(?:\\*/|\\z))"
			+ "|(?<![\\w./-])(?:\"?(?:description|note)\"?(?:=\\s*+|\\s++)"
			+ "|(?:network|resource|partition)[ \\t]++(?<name>[\\w.-]++|\"[\\w.-]++\")\\s++(?=\"))"
			+ "(?<description>" + OwnTexts.STRING + "|\\w[^\\s{}\"]*+)"
			+ "|(?<silence>\\bsilence\\s*+\\{)|(?<end>})"
			+ "|'''(?<block>(?s:.*?))'''|\"(?<string>(?:[^\"\\\\\\n]++|\\\\.)*+)\"");
	/** In a string of one line, a comment ends at an escaped line break. */
	private static final Pattern IN_STRING = Pattern.compile("(?:^|\\\\n)[ \\t]*+#(?<text>(?:[^\\\\]++|\\\\[^n])++)");
	/** A line may begin with the sign of a diff. */
	private static final Pattern COMMENTS = Pattern.compile("(?m)(?:^[-+ ]?[ \\t]*+(?:#(?!!/)|;|//(?=\\s))"
			+ "|[ \\t](?:#|//)(?=[ \\t])|;[ \\t]*+#)(?<text>.++)");
	private static final Pattern XML_COMMENTS = Pattern.compile("<!--(?<text>(?s:.*?))(?:-->|\\z)");
	private static final Pattern XML_DESCRIPTIONS = Pattern.compile("<description>(?<text>[^<]++)");
	/** As an attribute, and in the commands of pcs, crmsh and virt-install. */
	private static final Pattern DESCRIPTIONS = Pattern.compile("(?:\\bdescription=|--description )[\"']?+"
			+ "(?<text>(?<=\")[^\"]++|(?<=')[^']++|(?<![\"'])\\S++)");
	/** A shorter description would be found all over the page. */
	private static final int SHORTEST = 4;

	/** What stands for each line of a description. The longest come first, since one may contain another. */
	private final Map<String, String> descriptions = new TreeMap<>(
			Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
	private final String rest;

	FreeTexts(String design) {
		StringBuilder kept = new StringBuilder();
		int done = 0;
		boolean isInSilence = false;
		for (Matcher found = IN_DESIGN.matcher(design); found.find();) {
			if (found.group("silence") != null || found.group("end") != null) {
				isInSilence = found.group("end") == null;
				continue;
			}
			String group;
			String shown;
			if (found.group("comment") != null) {
				group = "comment";
				String comment = found.group(group);
				shown = comment.startsWith("//") ? "//" + gap(comment.substring(2)) : "/*" + gap(comment) + " */";
			} else if (found.group("description") != null) {
				group = "description";
				shown = '"' + GAP + '"' + lineBreaks(found.group(group));
				note(found.group(group), found.group("name"));
			} else if (found.group("block") != null) {
				group = "block";
				shown = withoutComments(found.group(group));
			} else {
				group = "string";
				shown = isInSilence ? GAP : without(IN_STRING, found.group(group), " " + GAP);
			}
			kept.append(design, done, found.start(group)).append(shown);
			done = found.end(group);
		}
		rest = kept.append(design, done, design.length()).toString();
		// Such a description only repeats a word that the page has anyway.
		descriptions.keySet().removeIf(rest::contains);
	}

	/** Sentences call a network by its description, so its name takes that place. */
	private void note(String written, String name) {
		String text = written.replaceAll("\\A(?:'''|\")|(?:'''|\")\\z", "");
		if (written.startsWith("\"")) {
			text = text.replace("\\n", "\n").replaceAll("\\\\(.)", "$1");
		}
		for (String line : text.split("\n")) {
			if (line.strip().length() >= SHORTEST) {
				descriptions.put(line.strip(), name == null ? GAP : name.replace("\"", ""));
			}
		}
	}

	/** The design without them. */
	String rest() {
		return rest;
	}

	/** A sentence without the design's descriptions. */
	String inText(String text) {
		String shown = text;
		for (Map.Entry<String, String> description : descriptions.entrySet()) {
			if (shown.contains(description.getKey())) {
				shown = shown.replaceAll("(?<!\\w)" + Pattern.quote(description.getKey()) + "(?!\\w)",
						Matcher.quoteReplacement(description.getValue()));
			}
		}
		return shown;
	}

	/** A configuration file, or a diff of one, without any comment or description, whoever has written it. */
	String inFile(String text) {
		return inText(without(DESCRIPTIONS, without(XML_DESCRIPTIONS, withoutComments(text), GAP), GAP));
	}

	private static String withoutComments(String text) {
		return without(COMMENTS, without(XML_COMMENTS, text, " " + GAP + " "), " " + GAP);
	}

	private static String without(Pattern pattern, String text, String gap) {
		StringBuilder kept = new StringBuilder();
		int done = 0;
		for (Matcher found = pattern.matcher(text); found.find();) {
			kept.append(text, done, found.start("text")).append(gap).append(lineBreaks(found.group("text")));
			done = found.end("text");
		}
		return kept.append(text, done, text.length()).toString();
	}

	private static String gap(String text) {
		return text.isBlank() ? text : " " + GAP + lineBreaks(text);
	}

	private static String lineBreaks(String text) {
		return text.replaceAll("[^\n]", "");
	}
}
