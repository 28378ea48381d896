package org.clusterwright.formats.imports;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds passwords that are only part of a value (mount options, a command line, a URL) or that a comment spells out. */
final class EmbeddedPasswords {

	/** Not a variable, a placeholder or a mask. */
	private static final String LITERAL = "(?![\"']?(?:\\$[{(]|\\$[A-Z_]++\\b|@SECRET\\(|\\*{3}))";
	private static final String WORD = LITERAL + "(\"[^\"\\s/>][^\"\\n]*+\"|'[^'\\s/>][^'\\n]*+'|[^\\s\"']++)";
	private static final String ARGUMENTS = "\\b[^|;\"\\n]{0,200}? ";
	/** Each pattern's only group is the password. */
	private static final List<Pattern> IN_VALUES = List.of(
			Pattern.compile("(?i)(?:passw(?:or)?d|passphrase|\\bpass|secret|_pwd)=" + WORD),
			Pattern.compile("--(?:passw(?:or)?d|passphrase|community) ++(?!-)" + WORD),
			Pattern.compile("\\b(?:sshpass ++-p *+|fence_\\w++" + ARGUMENTS + "-p *+|ipmitool" + ARGUMENTS + "-P *+|mysql\\w*+" + ARGUMENTS + "-p)" + WORD),
			Pattern.compile("\\buser(?:name)?=[^\\s,%\"']{1,100}+%" + WORD),
			Pattern.compile("passwd[_-]script=[\"']?[\\w/]{0,20}(?:echo|printf) ++(?:-n )?+" + WORD),
			Pattern.compile("\\bcurl" + ARGUMENTS + "(?:-u|--user) *+[^\\s:]{1,100}+:" + WORD),
			Pattern.compile("://[^\\s:/@]{1,100}+:" + LITERAL + "([^\\s/\"']{1,200})@"));
	/** After "password is", an ordinary word is taken for the rest of the sentence. */
	private static final Pattern IN_PROSE = Pattern.compile("(?i)\\b(?:passw(?:or)?d|passphrase|secret)(?: ?[:=] *+| (?:is|was):? (?![a-z-]++[.,;:]?(?!\\S)))" + WORD);
	private static final Pattern HINT = Pattern.compile("(?i)pass|secret|_pwd|community|curl| -p|%|://");

	private EmbeddedPasswords() {
	}

	static String replaced(String text, UnaryOperator<String> replacement) {
		String result = text;
		if (HINT.matcher(text).find()) {
			for (Pattern pattern : IN_VALUES) {
				result = replaced(pattern, result, replacement);
			}
		}
		return result;
	}

	static String masked(String text) {
		UnaryOperator<String> mask = password -> NativePasswords.MASK;
		return replaced(IN_PROSE, replaced(text, mask), mask);
	}

	private static String replaced(Pattern pattern, String text, UnaryOperator<String> replacement) {
		return pattern.matcher(text)
				.replaceAll(m -> Matcher.quoteReplacement(text.substring(m.start(), m.start(1)) + replacement.apply(m.group(1)) + text.substring(m.end(1), m.end())));
	}
}
