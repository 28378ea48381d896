package org.clusterwright.core.bundle.packing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.setup.ReleasePackages;
import org.clusterwright.formats.setup.UpdateScript;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.TextBytes;

/**
 * What a node has installed: its copy of dpkg's status, or the output of {@code rpm -qa}.
 *
 * @param text     as the package manager has written it, without descriptions and a terminal's prompts
 * @param packages the name and version of each, with a space between them
 */
public record InstalledList(String text, List<String> packages) {
	private static final long MOST_BYTES = 32 << 20;
	private static final Pattern FIELD = Pattern.compile("([A-Za-z][A-Za-z0-9-]*): +(\\S.*)");
	private static final Pattern RPM = Pattern
			.compile("(\\w[\\w.+-]*)-([\\w.+~^]+-[\\w.+~^]+)\\.(x86_64|noarch|i686|aarch64|ppc64le|s390x)");

	/** @throws IOException with a message for the user, if it is not the list of a node with that stack */
	public static InstalledList read(Path file, StackName stack) throws IOException {
		String advice = ". On each node, run: " + UpdateScript.listCommand(stack);
		if (!Files.isRegularFile(file) || Files.size(file) > MOST_BYTES) {
			throw new IOException(file + " is not a file with a list of packages" + advice);
		}
		// A list that was copied from a terminal or a mail may have color codes and no-break spaces.
		List<String> lines = TextBytes.of(Files.readAllBytes(file)).lenient().replaceAll("\0|\\e\\[[0-9;]*m", "")
				.replace('\u00a0', ' ').lines().map(String::stripTrailing).toList();
		boolean hasRpm = Stacks.named(stack).packaging().format() == Packaging.Format.RPM;
		InstalledList list = hasRpm ? ofRpm(lines) : ofDpkg(lines);
		if (list.packages.isEmpty()) {
			throw new IOException(file + " is not the list of packages of a node with " + stack + advice);
		}
		for (String line : list.packages) {
			if (ReleasePackages.isOfOtherSystem(line, stack)) {
				throw new IOException(file + " has " + line + ", so it is not from a node with " + stack);
			}
		}
		if (list.text.matches("(?s).*(Architecture: (arm64|ppc64el|s390x)|\\.(aarch64|ppc64le|s390x))\n.*")) {
			throw new IOException(file + " is not from an x86-64 node; only their updates can be collected");
		}
		return list;
	}

	private static InstalledList ofRpm(List<String> lines) {
		StringBuilder text = new StringBuilder();
		List<String> packages = new ArrayList<>();
		for (String line : lines) {
			Matcher found = RPM.matcher(line.strip());
			if (found.matches()) {
				text.append(found.group()).append('\n');
				packages.add(found.group(1) + " " + found.group(2));
			}
		}
		return new InstalledList(text.toString(), packages);
	}

	private static InstalledList ofDpkg(List<String> lines) {
		List<Map<String, String>> entries = new ArrayList<>();
		for (String line : lines) {
			Matcher field = FIELD.matcher(line);
			if (!field.matches()) {
				continue;
			}
			if (field.group(1).equals("Package")) {
				entries.add(new LinkedHashMap<>());
			}
			if (!entries.isEmpty() && !field.group(1).matches("Description|Maintainer|Original-Maintainer|Homepage")) {
				entries.getLast().put(field.group(1), field.group(2));
			}
		}
		StringBuilder text = new StringBuilder();
		List<String> packages = new ArrayList<>();
		for (Map<String, String> entry : entries) {
			boolean isGone = entry.getOrDefault("Status", "not-installed").matches(".*(not-installed|config-files)");
			if (!isGone && entry.containsKey("Version")) {
				entry.forEach((name, value) -> text.append(name + ": " + value + "\n"));
				text.append('\n');
				packages.add(entry.get("Package") + " " + entry.get("Version"));
			}
		}
		return new InstalledList(text.toString(), packages);
	}
}
