package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.imports.FoundFile;

/** Takes corosync.conf, DRBD's files and SBD's listing out of a text of pcs or crmsh: people paste them together. */
public final class PastedBlocks {
	private static final Pattern START = Pattern
			.compile("\\h*+(?:(totem|nodelist|quorum|logging)|global|common|resource \"?[\\w.-]++\"?)\\h*+\\{\\s*+");
	private static final Pattern CHANGES_SBD = Pattern.compile("stonith sbd (?:enable|disable|device setup)");

	private PastedBlocks() {
	}

	/** The text without them, then a file for each kind that it has. All keep the line numbers of the text. */
	public static List<FoundFile> split(FoundFile file) {
		String[] lines = file.text().split("\n", -1);
		Map<String, String[]> parts = new TreeMap<>();
		for (int first = 0; first < lines.length; first++) {
			Matcher start = START.matcher(lines[first]);
			if (!start.matches()) {
				continue;
			}
			int end = first;
			int depth = 0;
			do {
				depth += lines[end++].replaceFirst("#.*+", "").chars().map(c -> c == '{' ? 1 : c == '}' ? -1 : 0).sum();
			} while (depth > 0 && end < lines.length);
			// In a script, the shell would fill in variables.
			if (depth == 0 && Arrays.stream(lines, first, end).noneMatch(line -> line.contains("$"))) {
				String[] part = parts.computeIfAbsent(start.group(1) == null ? "drbd.conf" : "corosync.conf",
						_ -> Collections.nCopies(lines.length, "").toArray(String[]::new));
				System.arraycopy(lines, first, part, first, end - first);
				Arrays.fill(lines, first, end, "");
			}
			first = end - 1;
		}
		if (file.text().contains("Watchdogs:") && !CHANGES_SBD.matcher(file.text()).find()) {
			takeSbdListing(lines, parts);
		}
		List<FoundFile> files = new ArrayList<>(List.of(part(file, file.name(), file.path(), lines)));
		parts.forEach((name, part) -> files.add(part(file, file.name() + " (" + name + ")", "/" + name, part)));
		return files;
	}

	/** Below its prompt, the listing is left to the reader of the commands, which knows what they did before it. */
	private static void takeSbdListing(String[] lines, Map<String, String[]> parts) {
		int heading = Arrays.stream(lines).map(String::strip).toList().indexOf("Watchdogs:");
		if (heading < 0) {
			return;
		}
		int first = heading;
		while (first > 0 && (lines[first - 1].isBlank() || lines[first - 1].startsWith("SBD_"))) {
			first--;
		}
		int end = heading;
		while (end < lines.length && (lines[end].isBlank() || PcsSbd.isOfNodes(lines[end].strip()))) {
			end++;
		}
		if (first == 0 || LineKinds.prompt(lines[first - 1], true) == 0) {
			String[] part = Collections.nCopies(lines.length, "").toArray(String[]::new);
			System.arraycopy(lines, first, part, first, end - first);
			Arrays.fill(lines, first, end, "");
			parts.put("sbd", part);
		}
	}

	private static FoundFile part(FoundFile file, String name, String path, String[] lines) {
		return new FoundFile(name, path, file.node(), String.join("\n", lines), file.alone(), file.root(),
				file.problem());
	}
}
