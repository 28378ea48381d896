package org.clusterwright.core.imports;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.clusterwright.model.effective.Secrets;

/**
 * Undoes what word processors and web pages do to spaces, quotes and dashes. It acts only if such a character stands
 * where the syntax needs the plain one, so a file that has them in comments or values stays as it is.
 */
final class PastedCharacters {
	private static final String SPACES = "\u00a0\u2002\u2003\u2007\u2009\u202f\u3000";
	private static final String INVISIBLE = "\u200b\u2060\ufeff\u00ad\u200e\u200f";
	private static final Pattern ODD_SPACE = Pattern.compile("[" + SPACES + INVISIBLE + "]");
	private static final String DOUBLE = "\"\u201c\u201d\u201e\u2033";
	private static final String SINGLE = "'\u2018\u2019\u201a\u2032";
	private static final String BEFORE_VALUE = "= \t[,(" + SPACES;
	private static final String AFTER_VALUE = " \t\r;,>/?])}" + SPACES;
	/** Keyfiles and corosync.conf have no quotes; a value runs to the end of its line. */
	private static final Pattern UNQUOTED_FORMAT = Pattern.compile(
			"(?m)^\\h*+(?:\\[[A-Za-z][\\w.-]*+\\]\\h*+$|(?:totem|nodelist|quorum)\\h*+\\{)");
	private static final Pattern UNQUOTED_VALUE = Pattern.compile("^\\h*+[\\w.-]++\\h*+[=:]\\h*+(.*+)");
	private static final Pattern NAME = Pattern.compile("(?<![\\w-])([\\w-]{3,60}+)([\"'\u201d\u2033]?\\h++value)?"
			+ "(=|:\\h*+|\\h++)");
	private static final Pattern DASH = Pattern.compile("(?<=\\h)[\u2013\u2014](?=[a-z])|(?<=<!)\u2013|\u2013(?=>)");

	private final List<String> lines;
	private final PasteReport report;
	private final boolean unquoted;
	private final boolean xml;

	private PastedCharacters(List<String> lines, PasteReport report) {
		this.lines = lines;
		this.report = report;
		String text = String.join("\n", lines);
		unquoted = UNQUOTED_FORMAT.matcher(text).find();
		xml = lines.stream().filter(line -> !line.isBlank()).limit(5).anyMatch(line -> line.matches("(?s)\\h*+<.*"));
	}

	static void clean(List<String> lines, PasteReport report) {
		if (lines.stream().anyMatch(line -> line.chars().anyMatch(c -> c > 127))) {
			PastedCharacters characters = new PastedCharacters(lines, report);
			characters.dashes();
			characters.quotes();
			characters.spaces();
		}
	}

	/** {@code --force} and the marks of an XML comment. */
	private void dashes() {
		for (int i = 0; i < lines.size(); i++) {
			String line = lines.get(i);
			boolean command = !isComment(line) && line.matches("(?s)(?:.*\\h)?(?:pcs|crm)\\h.*");
			if (command || xml && line.contains("<!\u2013")) {
				String code = code(line);
				replace(i, DASH.matcher(line).replaceAll(m -> code.charAt(m.start()) == 'x' ? m.group() : "--"),
						"replaced typographic dashes with --");
			}
		}
	}

	private void quotes() {
		if (unquoted) {
			return;
		}
		List<String> straight = lines.stream().map(line -> isComment(line) ? line : straightened(line)).toList();
		boolean elsewhere = xml;
		for (int i = 0; i < lines.size(); i++) {
			elsewhere |= !straight.get(i).equals(lines.get(i))
					&& (!Secrets.mayNamePassword(lines.get(i)) || !lines.get(i).contains("=")
							|| differsBesidePasswords(lines.get(i), straight.get(i)));
		}
		for (int i = 0; i < lines.size(); i++) {
			if (elsewhere) {
				replace(i, straight.get(i), "replaced curly quotes with straight ones");
			} else if (!straight.get(i).equals(lines.get(i))) {
				report.add(i, "curly quotes were kept, because they may be part of a password; check it");
			}
		}
	}

	private boolean differsBesidePasswords(String line, String straight) {
		boolean[] password = passwords(line);
		return IntStream.range(1, line.length())
				.anyMatch(i -> line.charAt(i) != straight.charAt(i) && !password[i] && !password[i - 1]);
	}

	/** Only the marks around a value change, never what is between them. */
	private String straightened(String line) {
		char[] out = line.toCharArray();
		for (int i = 0; i < out.length && !startsComment(line, i); i++) {
			int end = closing(line, i);
			if (end > 0 && (!xml || line.charAt(Math.max(0, i - 1)) == '=')) {
				out[i] = DOUBLE.indexOf(out[i]) >= 0 ? '"' : '\'';
				out[end] = out[i];
			}
			i = Math.max(i, end);
		}
		return new String(out);
	}

	/** Where the quoted value that starts at an offset ends; -1 if none starts there. */
	private static int closing(String line, int start) {
		char open = line.charAt(start);
		String marks = DOUBLE.indexOf(open) >= 0 ? DOUBLE : SINGLE.indexOf(open) >= 0 ? SINGLE : "";
		if (marks.isEmpty() || start > 0 && BEFORE_VALUE.indexOf(line.charAt(start - 1)) < 0) {
			return -1;
		}
		int straight = open == marks.charAt(0) ? line.indexOf(open, start + 1) : -1;
		if (straight > 0 && endsValue(line, straight)) {
			return straight;
		}
		for (int i = start + 1; i < Math.min(line.length(), start + 2000); i++) {
			if (marks.indexOf(line.charAt(i)) >= 0 && endsValue(line, i) && line.charAt(i - 1) != '\\') {
				return i;
			}
			if (marks.indexOf(line.charAt(i)) >= 0 && BEFORE_VALUE.indexOf(line.charAt(i - 1)) >= 0) {
				return -1; // the next value starts
			}
		}
		return -1;
	}

	private static boolean endsValue(String line, int quote) {
		return quote + 1 == line.length() || AFTER_VALUE.indexOf(line.charAt(quote + 1)) >= 0;
	}

	private void spaces() {
		if (lines.stream().noneMatch(line -> ODD_SPACE.matcher(line).find() && ODD_SPACE.matcher(code(line)).find())) {
			return;
		}
		for (int i = 0; i < lines.size(); i++) {
			String line = lines.get(i);
			if (!ODD_SPACE.matcher(line).find()) {
				continue;
			}
			boolean[] password = passwords(line);
			String plain = ODD_SPACE.matcher(line)
					.replaceAll(m -> password[m.start()] ? m.group() : SPACES.contains(m.group()) ? " " : "");
			replace(i, plain, "replaced no-break spaces and invisible characters");
			if (ODD_SPACE.matcher(plain).find()) {
				report.add(i, "a no-break space or invisible character in a password was kept; check it");
			}
		}
	}

	/** Which characters of a line belong to a password. */
	private boolean[] passwords(String line) {
		boolean[] inside = new boolean[line.length()];
		int end = 0;
		for (Matcher name = NAME.matcher(line); end < line.length() && name.find(end);) {
			end = name.end();
			if (end < line.length() && (Secrets.mayBePassword(name.group(1)) || name.group(1).equals("key"))) {
				int close = unquoted ? line.length() : closing(line, end);
				for (; end < line.length() && (close > 0 ? end < close : " \t;".indexOf(line.charAt(end)) < 0); end++) {
					inside[end] = true;
				}
			}
		}
		return inside;
	}

	/** The line with an x for each character of a comment or a value. */
	private String code(String line) {
		char[] out = line.toCharArray();
		Matcher value = UNQUOTED_VALUE.matcher(line);
		int rest = unquoted && value.lookingAt() ? value.start(1) : out.length;
		boolean[] password = passwords(line);
		int quoted = -1;
		for (int i = 0; i < out.length; i++) {
			if (i > quoted && i < rest) {
				rest = startsComment(line, i) ? i : rest;
				quoted = closing(line, i);
			}
			out[i] = i >= rest || i <= quoted || password[i] ? 'x' : out[i];
		}
		return new String(out);
	}

	private boolean startsComment(String line, int at) {
		return xml ? line.startsWith("<!--", at)
				: line.charAt(at) == '#' && (at == 0 || (" \t;" + SPACES).indexOf(line.charAt(at - 1)) >= 0);
	}

	private static boolean isComment(String line) {
		return line.matches("(?s)\\h*+#(?!\\h*+(?:pcs|crm)\\h).*");
	}

	private void replace(int line, String text, String what) {
		if (!lines.set(line, text).equals(text)) {
			report.add(line, what);
		}
	}
}
