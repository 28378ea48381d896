package org.clusterwright.status.logs;

import java.util.List;
import java.util.regex.Pattern;

/** Picks the lines that say why a program has failed, from what it wrote in that run. For logs and live nodes alike. */
public final class ErrorLines {
	private static final int MOST = 3;
	/** The program's own mark of severity outranks any word in a line. */
	private static final Pattern MARKED = Pattern
			.compile("(?i:\\[(?:\\w+:)?(?:alert|emerg|crit|error|fatal)])|\\b(?:ERROR|FATAL|PANIC)\\b");
	private static final Pattern HARMLESS = Pattern
			.compile("(?i:\\[(?:\\w+:)?(?:warn|warning|note|notice|info)])|\\b(?:WARNING|INFO|DEBUG)\\b"
					+ "|^[Ww]arning:|\\[ERROR] Aborting$");
	private static final Pattern TROUBLE = Pattern.compile("(?i)fatal|error|fail|cannot|can't|could not|unable|denied"
			+ "|invalid|no such|not found|not exist|in use|unknown|couldn't|no space|refused|busy|\\bbad\\b");

	private ErrorLines() {
	}

	/** In their order; none if no line speaks of trouble. The first error is the cause, and the others follow. */
	public static List<String> of(List<String> lines) {
		List<String> rest = lines.stream().filter(line -> !HARMLESS.matcher(line).find()).distinct().toList();
		for (int at = 0; at < rest.size(); at++) {
			// Redis writes a banner, and then the place, the line and what is wrong with it.
			if (rest.get(at).contains("FATAL CONFIG FILE ERROR") && at + 1 < rest.size()) {
				return rest.subList(at + 1, Math.min(rest.size(), at + 1 + MOST));
			}
		}
		List<String> marked = rest.stream().filter(MARKED.asPredicate()).limit(MOST).toList();
		return marked.isEmpty() ? rest.stream().filter(TROUBLE.asPredicate()).limit(MOST).toList() : marked;
	}
}
