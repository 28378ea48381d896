package org.clusterwright.core.editing.browse;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;

/** Finds literal text, ignoring case, in a design and in all its generated files. */
public final class TextSearch {
	/**
	 * A matching line. A line that is the same on several nodes is reported once.
	 *
	 * @param files the file on each of those nodes; empty for a line of the design
	 * @param path the path on the node; empty for a line of the design
	 * @param exact false if the match is part of a longer word or number, like 10.0.0.2 in 10.0.0.21
	 */
	public record Hit(List<FileRef> files, String path, Place place, String line, boolean exact) {
	}

	private record Line(String file, int number, String text) {
	}

	private TextSearch() {
	}

	/** Exact matches come first; then the design, configuration files and scripts, in that order. */
	public static List<Hit> find(String query, String design, Optional<Plan> plan) {
		if (query.isBlank()) {
			return List.of();
		}
		Pattern pattern = Pattern.compile(query.strip(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
		Map<Line, Hit> merged = new LinkedHashMap<>();
		for (NodeTree node : plan.map(Plan::trees).orElse(List.of())) {
			for (NativeFile file : node.files()) {
				FileRef ref = new FileRef(node.name(), file.path().text());
				for (Hit hit : scan(pattern, file.content().text(), List.of(ref), file.pathOnNode())) {
					merged.merge(new Line(ref.path(), hit.place().line(), hit.line()), hit, TextSearch::merge);
				}
			}
		}
		Comparator<Hit> order = Comparator.comparing((Hit hit) -> !hit.exact())
				.thenComparing(hit -> hit.path().startsWith(NativeFile.Step.DIRECTORY)).thenComparing(Hit::path);
		return Stream.concat(scan(pattern, design, List.of(), "").stream(), merged.values().stream()).sorted(order).toList();
	}

	private static Hit merge(Hit first, Hit other) {
		return new Hit(Stream.concat(first.files().stream(), other.files().stream()).toList(), first.path(), first.place(), first.line(), first.exact());
	}

	private static Collection<Hit> scan(Pattern pattern, String text, List<FileRef> files, String path) {
		Map<Integer, Hit> byLine = new LinkedHashMap<>();
		Lines lines = new Lines(text);
		for (Matcher match = pattern.matcher(text); match.find();) {
			Place place = lines.place(match.start(), match.end() - match.start());
			int end = text.indexOf('\n', match.start());
			String line = text.substring(match.start() - place.column() + 1, end < 0 ? text.length() : end);
			boolean exact = !splitsWord(text, match.start()) && !splitsWord(text, match.end());
			byLine.merge(place.line(), new Hit(files, path, place, line, exact), (first, next) -> next.exact() && !first.exact() ? next : first);
		}
		return byLine.values();
	}

	private static boolean splitsWord(String text, int at) {
		return at > 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at - 1)) && Character.isLetterOrDigit(text.charAt(at));
	}
}
