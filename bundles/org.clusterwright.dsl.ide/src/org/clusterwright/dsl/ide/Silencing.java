package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.Silences;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** Applies the {@code silence} section of a design to its findings, and checks the section against them. */
final class Silencing {
	/** Reported only when files are written, so the text alone cannot tell that their entries are stale. */
	private static final Set<Code> ON_WRITING = Set.of(Code.SECRET_MISSING, Code.VERSION_NOT_RAISED, Code.RENUMBERED);

	private final ParsedDesign design;
	private final Map<Code, Setting> entries = new LinkedHashMap<>();

	Silencing(ParsedDesign design) {
		this.design = design;
		design.root().flatMap(root -> Statements.section(root, Silences.SECTION)).ifPresent(section -> {
			for (Setting entry : Statements.all(section, Setting.class)) {
				Code.of(entry.getKey()).ifPresent(code -> entries.putIfAbsent(code, entry));
			}
		});
	}

	boolean hides(Finding finding) {
		return entries.containsKey(finding.code()) && finding.canBeSilenced() && hasReason(entries.get(finding.code()));
	}

	ParsedDesign apply() {
		if (entries.isEmpty()) {
			return design;
		}
		List<Finding> problems = new ArrayList<>();
		entries.forEach((code, entry) -> problem(code, entry).ifPresent(p -> problems.add(new Finding(p, p.severity(), place(entry), List.of(code.id())))));
		Map<Boolean, List<Finding>> hidden = design.findings().stream().collect(Collectors.partitioningBy(this::hides));
		// The author may accept what runs as root, but cannot hide it from whoever receives the design.
		hidden.get(true).stream().filter(f -> f.code() == Code.RAW_RUN_BY_ROOT).forEach(
				f -> problems.add(new Finding(Code.RUN_BY_ROOT, Code.RUN_BY_ROOT.severity(), f.place(), f.args())));
		return new ParsedDesign(design.text(), design.root(), hidden.get(false), design.resource(), hidden.get(true)).with(problems);
	}

	private Optional<Code> problem(Code code, Setting entry) {
		boolean used = design.findings().stream().anyMatch(f -> f.code() == code && f.canBeSilenced());
		// The entry hides no danger. It may date from a release in which that was a warning, and must block nothing.
		if (!used && code.harm().isPresent()) {
			return Optional.of(Code.SILENCE_UNUSED).filter(unused -> !design.hasErrors());
		}
		if (!used && (code.severity() == Severity.ERROR || !code.canBeSilenced())) {
			return Optional.of(Code.SILENCE_REFUSED);
		}
		if (!hasReason(entry)) {
			return Optional.of(Code.SILENCE_WITHOUT_REASON);
		}
		// An error may keep the silenced rule from running.
		return used || design.hasErrors() || ON_WRITING.contains(code) ? Optional.empty() : Optional.of(Code.SILENCE_UNUSED);
	}

	private static boolean hasReason(Setting entry) {
		return entry.getValues().stream().anyMatch(v -> v instanceof TextValue reason && reason.getText() != null && !reason.getText().isBlank());
	}

	private Place place(Setting entry) {
		return Place.in(design.text(), NodeModelUtils.getNode(entry).getOffset(), entry.getKey().length());
	}
}
