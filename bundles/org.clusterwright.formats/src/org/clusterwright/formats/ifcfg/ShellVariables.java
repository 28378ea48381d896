package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.ifcfg.IfcfgTree.Assignment;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.RawLines;

/** A file of shell variables: the last assignment of each, the comments, and the lines that are neither. */
public record ShellVariables(Map<String, Assignment> assignments, List<String> comments, List<IfcfgTree.Verbatim> code) {
	private static final Pattern REFERENCE = Pattern.compile("\\$\\{?(\\w++)");
	private static final Pattern LITERAL = Pattern.compile("\"[^\"\\\\$`\\p{Cntrl}]*+\"|'[^'\"\\\\$`\\p{Cntrl}]*+'|[^'\"\\\\$`#~()\\p{Cntrl}]*+");

	public static ShellVariables of(String text) {
		ShellVariables read = new ShellVariables(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
		for (IfcfgTree piece : new IfcfgParser().read(text).tree()) {
			switch (piece) {
				case Assignment a -> {
					Assignment earlier = read.assignments.put(a.name(), a);
					if (earlier != null && references(a).anyMatch(a.name()::equals)) {
						read.code.add(new IfcfgTree.Verbatim(earlier.offset() - earlier.indent().length() - earlier.name().length() - 1, earlier.source()));
					}
					read.comments.add(a.end().isBlank() ? "" : a.name() + ": " + RawLines.commentText(a.end()));
				}
				case IfcfgTree.Verbatim v when v.isComment() || v.source().isBlank() -> read.comments.add(RawLines.commentText(v.source()));
				case IfcfgTree.Verbatim v -> read.code.add(v);
			}
		}
		read.comments.removeIf(String::isEmpty);
		return read;
	}

	/** The value of a variable, unless the shell would expand or unescape something in it. */
	public Optional<String> literal(String name) {
		return Optional.ofNullable(assignments.get(name)).filter(a -> LITERAL.matcher(a.raw()).matches()).map(Assignment::value);
	}

	/** Whether the file holds commands or refers to its own variables, so that the order of its lines matters. */
	public boolean isScript() {
		return !code.isEmpty() || assignments.values().stream().anyMatch(a -> references(a).anyMatch(v -> !v.equals(a.name()) && assignments.containsKey(v)));
	}

	private static Stream<String> references(Assignment assignment) {
		return REFERENCE.matcher(assignment.raw()).results().map(m -> m.group(1));
	}

	/** A fact for each variable and each line of code; the keys start with {@code subject}. */
	public List<NativeFact> facts(String subject) {
		List<NativeFact> facts = new ArrayList<>();
		assignments.forEach((name, a) -> {
			int quote = a.raw().length() > 2 && a.raw().startsWith("\"") ? 1 : 0;
			facts.add(new NativeFact(subject + " " + name, a.value(), a.offset() + quote, a.raw().length() - 2 * quote));
		});
		code.forEach(c -> facts.add(new NativeFact(subject + " runs " + c.source().strip(), "", c.offset(), c.source().stripTrailing().length())));
		return facts;
	}
}
