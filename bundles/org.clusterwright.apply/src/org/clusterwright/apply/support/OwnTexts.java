package org.clusterwright.apply.support;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.step.FileKind;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.stack.linux.OwnFiles;

/**
 * Finds the user's own files and commands in a design. Nobody can tell where those have passwords, so a page leaves
 * them out. It goes by the text, since they must also be found in a design with syntax errors, and in its comments.
 */
final class OwnTexts {
	static final String STRING = "'''(?s:.*?)(?:'''|\\z)|\"(?:[^\"\\\\]++|\\\\(?s:.))*+\"?";
	private static final Pattern TEXTS = Pattern.compile("\\braw\\s++\"?(?<path>/[^\\s\"']++)\"?"
			+ "(?<head>(?:(?:at|owner|mode)\\s++\"[^\"\\n]*+\"|(?:#|//)[^\\n]*+|[^'\"{}]){0,300}+)"
			+ "(?<text>" + STRING + ")|\\b" + CheckCommand.KEY + "\"?\\s++(?<command>" + STRING + ")");
	private static final Pattern QUOTES = Pattern.compile("(?s)('''|\")(.*?)(\\1?)");
	private static final Pattern AT_FILE = Pattern.compile("\\bat\\s++\"?file\\b");
	private static final Pattern AT_LINE = Pattern.compile("\\bat\\s++\"(?:after:|before:|end of)");
	/** These stand in for generated files, and a cluster's faults are often in them. */
	private static final Set<FileKind> OF_THE_CLUSTER = Set.of(FileKind.NETWORK, FileKind.DRBD);

	private final Set<String> paths = new HashSet<>();
	private final Set<Integer> lines = new HashSet<>();
	private final StringBuilder rest = new StringBuilder();
	private final StringBuilder masked = new StringBuilder();

	OwnTexts(String design) {
		int done = 0;
		for (Matcher found = TEXTS.matcher(design); found.find();) {
			String group = found.group("command") == null ? "text" : "command";
			if (group.equals("text") && !isOwn(found.group("path"), found.group("head"))) {
				continue;
			}
			String written = found.group(group);
			String inner = written.replaceAll("\\A(?:'''\\n?|\")|(?:'''|\")\\z", "");
			String shown = group.equals("text") ? "(" + size(inner) + ", not shown)" : CheckCommand.shown(inner);
			rest.append(design, done, found.start(group)).append('"').append(shown).append('"')
					.append(written.replaceAll("[^\n]", ""));
			masked.append(design, done, found.start(group)).append(masked(written));
			done = found.end();
			if (group.equals("text")) {
				paths.add(found.group("path"));
				int last = Place.in(design, done, 0).line();
				for (int line = Place.in(design, found.start(), 0).line(); line <= last; line++) {
					lines.add(line);
				}
			}
		}
		rest.append(design, done, design.length());
		masked.append(design, done, design.length());
	}

	/** Some shapes begin at the start of a line, so the quotes are set aside. */
	private static String masked(String written) {
		Matcher parts = QUOTES.matcher(written);
		return !parts.matches() ? "" : parts.group(1) + PasswordFinder.masked("", parts.group(2)) + parts.group(3);
	}

	private static boolean isOwn(String path, String head) {
		return !OF_THE_CLUSTER.contains(FileKind.of(path))
				&& (AT_FILE.matcher(head).find() || OwnFiles.accepts(path) && !AT_LINE.matcher(head).find());
	}

	/** What a page says of such a file. */
	static String summary(String text, Optional<Integer> mode) {
		return size(text) + mode.map(", mode %04o"::formatted).orElse("");
	}

	private static String size(String text) {
		return text.getBytes(StandardCharsets.UTF_8).length + " bytes";
	}

	/** @param name a path on a node, or in a report */
	boolean has(String name) {
		return paths.stream().anyMatch(name::endsWith);
	}

	/** Whether a problem at this place may quote one of the files. */
	boolean covers(Place place) {
		return lines.contains(place.line());
	}

	/** The design without them. Its lines keep their numbers. */
	String rest() {
		return rest.toString();
	}

	/** The design with them, but without the passwords that are recognized there. */
	String masked() {
		return masked.toString();
	}
}
