package org.clusterwright.core.imports;

import java.util.List;
import java.util.function.Predicate;
import org.clusterwright.model.findings.Lines;

/** Leads from a line of an imported design back to the lines of the original files. */
public final class DesignSources {

	/** Lines of one file, in order and counted from 1; never empty. */
	public record Link(ImportedFile file, List<Integer> lines) {
	}

	private DesignSources() {
	}

	/** The sources of a line, counted from 1. A line with none of its own has those of the statement around it, since one native line may yield several. */
	public static List<Link> of(ImportedDesign design, int line) {
		List<String> text = design.text().lines().toList();
		int depth = Integer.MAX_VALUE;
		for (int at = Math.min(line, text.size()); at > 0; at--) {
			String words = text.get(at - 1);
			int indent = words.length() - words.stripLeading().length();
			if (at == line || indent > 0 && indent < depth) {
				List<Link> links = direct(design, at);
				if (!links.isEmpty()) {
					return links;
				}
				depth = indent;
			}
		}
		return List.of();
	}

	private static List<Link> direct(ImportedDesign design, int line) {
		int start = new Lines(design.text()).line(line).offset();
		Predicate<ImportedLine> leadsHere = l -> l.design()
				.filter(p -> p.line() == line || l.outcome() == ImportedLine.Outcome.KEPT_RAW && p.offset() < start && start < p.offset() + p.length()).isPresent();
		return design.files().stream().map(file -> new Link(file, file.lines().stream().filter(leadsHere).map(l -> l.place().line()).toList()))
				.filter(link -> !link.lines().isEmpty()).toList();
	}
}
