package org.clusterwright.formats;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Strings of POSIX awk. */
public final class AwkWords {
	private static final Pattern STATEMENT = Pattern.compile("(?:print |set\\()\"(.*)\"\\)?");

	private AwkWords() {
	}

	/** A line of text as an awk string in double quotes. */
	public static String quote(String line) {
		return "\"" + escape(line) + "\"";
	}

	/** What stands between the quotes. */
	public static String escape(String line) {
		return line.replace("\\", "\\\\").replace("\"", "\\\"");
	}

	/** The line that a {@code print "..."} or {@code set("...")} statement puts into the patched file; any other line as it is. */
	public static String unwrapped(NativeLine line) {
		Matcher statement = STATEMENT.matcher(line.key());
		return statement.matches() ? statement.group(1).replaceAll("\\\\(.)", "$1") : line.key();
	}

	/** The lines of a file; for one of our patches, the lines that it writes. */
	public static List<NativeLine> lines(String text) {
		List<NativeLine> lines = NativeLine.split(text);
		return !isPatch(text) ? lines : lines.stream().filter(l -> !l.source().startsWith("\t\t") && STATEMENT.matcher(l.key()).matches())
				.map(l -> new NativeLine(l.offset(), unwrapped(l), unwrapped(l).startsWith("#") ? "" : unwrapped(l))).toList();
	}

	public static boolean isPatch(String text) {
		return text.contains("awk -f THIS < FILE > NEW");
	}
}
