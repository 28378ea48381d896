package org.clusterwright.apply.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.text.XmlEscape;
import org.eclipse.emf.ecore.EObject;

/** Finds the lines of a design that are behind a change. */
public final class DesignTrace {
	/** A file of the user's that begins in the line may have a password anywhere. */
	private static final Pattern OWN_TEXT = Pattern.compile("(\\bat \"?file\\b\"?[^'\"]*+(?:'''|\")).+");

	private final Design design;
	private final List<String> lines;
	private TraceIndex index;

	public DesignTrace(Design design) {
		this.design = design;
		lines = CheckCommand.hiddenIn(design.textWithoutPasswords()).lines().toList();
	}

	/** For each added line, the statement that its value comes from. */
	public List<Step.DesignLine> of(FileChange change) {
		Optional<NativeFile> file = generated(change.node(), change.path());
		if (file.isEmpty() || change.isRemoved() || change.kind() == FileKind.CIB) {
			return List.of();
		}
		Set<String> old = change.before().orElse("").lines().collect(Collectors.toSet());
		List<Step.DesignLine> found = new ArrayList<>();
		int offset = 0;
		for (String line : file.get().content().text().split("\n")) {
			if (!old.contains(line) && !line.strip().startsWith("#")) {
				at(file.get(), offset, offset + line.length()).ifPresent(found::add);
			}
			offset += line.length() + 1;
		}
		return found;
	}

	public Optional<Step.DesignLine> of(CibDifference difference, String path) {
		return generated(design.nodeNames().getFirst(), path).filter(_ -> !difference.after().isEmpty())
				.flatMap(file -> {
			String text = file.content().text();
			int start = text.indexOf(" id=\"" + XmlEscape.ATTRIBUTE.escape(difference.id()) + "\"");
			return start < 0 ? Optional.empty() : at(file, start, text.indexOf('\n', start));
		});
	}

	public Optional<Step.DesignLine> of(EObject element) {
		return ElementsInText.place(element, design.parsed().text()).map(this::line);
	}

	private Optional<NativeFile> generated(String node, String path) {
		return design.generated().tree(node).flatMap(tree -> tree.file(path));
	}

	/** A value that the design sets says more than one that is derived, and values stand at the end of a line. */
	private Optional<Step.DesignLine> at(NativeFile file, int start, int end) {
		if (index == null) {
			index = TraceIndex.of(design.parsed(), design.generated());
		}
		List<Origin> origins = file.content().spans().stream().filter(s -> s.start() < end && s.end() > start)
				.map(TracedSpan::origin).toList().reversed();
		return Stream.concat(origins.stream().filter(Origin.Set.class::isInstance),
				origins.stream().filter(origin -> origin.element().eContainer() != null))
				.flatMap(origin -> index.place(origin).stream()).findFirst().map(this::line);
	}

	private Step.DesignLine line(Place place) {
		String line = place.line() <= lines.size() ? lines.get(place.line() - 1).strip() : "";
		return new Step.DesignLine(place.line(),
				PasswordFinder.maskedCommand(Passwords.masked(OWN_TEXT.matcher(line).replaceFirst("$1\u2026"))));
	}
}
