package org.clusterwright.core.editing.nativeedit;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.meaning.TidyText;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.secrets.PasswordFinder;
import org.eclipse.emf.ecore.EObject;

/** Puts the comments that a user typed into a generated file above the statements that their lines come from. */
final class CarriedComments {
	private CarriedComments() {
	}

	/** @param file as the design generates it */
	static String into(ParsedDesign design, NativeFile file, List<TidyText.Comment> comments) {
		String text = design.text();
		String end = text.contains("\r\n") ? "\r\n" : "\n";
		Map<NativeLine, Set<String>> lines = new LinkedHashMap<>();
		NativeLine.split(file.content().text()).forEach(line -> lines.put(line, words(line.key())));
		Map<Integer, String> inserted = new TreeMap<>();
		for (TidyText.Comment comment : comments) {
			Set<String> subject = words(comment.subject());
			int at = lines.keySet().stream().max(Comparator.comparingLong(line -> lines.get(line).stream()
					.mapToLong(word -> subject.contains(word) ? 3 : -1).sum())).map(line -> offset(design, file, line))
					.orElse(0);
			int start = text.lastIndexOf('\n', at - 1) + 1;
			// A line that was commented out may hold a password.
			inserted.merge(start, text.substring(start, at).replaceFirst("\\S.*", "") + "// "
					+ PasswordFinder.replaced(comment.text(), PasswordFinder.inFile(file.path().text(),
					comment.text()), _ -> "***") + end, String::concat);
		}
		return Replacement.apply(text, inserted.entrySet().stream()
				.map(entry -> new Replacement(entry.getKey(), 0, entry.getValue())).toList());
	}

	private static int offset(ParsedDesign design, NativeFile file, NativeLine line) {
		EObject source = file.content().spans().stream()
				.filter(span -> span.end() > line.offset() && span.start() < line.offset() + line.length())
				.map(span -> span.origin().element()).filter(element -> element.eContainer() != null).findFirst()
				.orElse(design.root().orElseThrow());
		return ElementsInText.place(source, design.text()).map(Place::offset).orElse(0);
	}

	private static Set<String> words(String line) {
		return new HashSet<>(List.of(line.split("[^\\w.-]+")));
	}
}
