package org.clusterwright.dsl.ide.fixes;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.eclipse.emf.ecore.resource.impl.ResourceImpl;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Cures for findings. One list of rules, by theme as the checks are. */
public final class QuickFixes {
	private static final List<FixRule> RULES = Stream.of(SlipFixes.RULES, SilenceFixes.RULES, NameFixes.RULES, NumberFixes.RULES, ParameterFixes.RULES, NetworkFixes.RULES, AddressFixes.RULES, BondFixes.RULES, HardwareFixes.RULES, QuorumFixes.RULES,
			TotemFixes.RULES, FenceDeviceFixes.RULES, FenceMethodFixes.RULES, FenceTargetFixes.RULES, StorageFixes.RULES, DrbdFixes.RULES, VolumeFixes.RULES, FileSystemFixes.RULES, GuestFixes.RULES, UnfinishedFixes.RULES, PortFixes.RULES,
			LostWriteFixes.RULES, SecretFileFixes.RULES, SbdDiskFixes.RULES,
			ServiceFixes.RULES, PlacementFixes.RULES, ResourceFixes.RULES, ConfigureFixes.RULES, DataFixes.RULES, DangerFixes.RULES, ConversionFixes.RULES).flatMap(List::stream).toList();
	private static final Set<Code> CURABLE = RULES.stream().map(FixRule::code).collect(Collectors.toSet());

	private final ClusterLanguage language;
	private final ClusterEditor editor;

	public QuickFixes(ClusterLanguage language) {
		this.language = Objects.requireNonNull(language);
		this.editor = new ClusterEditor(language);
	}

	/** The names of all rules. */
	public static List<String> rules() {
		return RULES.stream().map(FixRule::id).toList();
	}

	/** Whether there is any rule for the code; its findings may still have no cure where they are. */
	public static boolean mayCure(Code code) {
		return CURABLE.contains(code);
	}

	/** Best first. While the text has syntax errors, only for those: the model is not whole then, and {@link ParsedDesign#syntaxError} is to be mended first. */
	public static List<QuickFix> of(ParsedDesign design, Finding finding) {
		if (!mayCure(finding.code()) || design.hasSyntaxErrors() && finding.code() != Code.SYNTAX) {
			return List.of();
		}
		Optional<Problem> problem = Problem.of(design, finding);
		if (problem.isEmpty()) {
			// A slip in front of the first word leaves no model at all.
			return SlipFixes.corrections(finding.values(SlipFixes.CORRECTIONS)).map(c -> new QuickFix(finding.code().id(), finding, c)).toList();
		}
		Set<String> titles = new HashSet<>();
		return problem.stream().flatMap(p -> RULES.stream().filter(r -> r.code() == finding.code()).flatMap(r -> r.cures().apply(p).map(c -> new QuickFix(r.id(), finding, c))))
				.filter(f -> changesSomething(design, f.cure()) && titles.add(f.title())).toList();
	}

	/** A rule may see something where the finding has another cause, and then change what is right already. */
	private static boolean changesSomething(ParsedDesign design, Cure cure) {
		return switch (cure) {
			case Cure.OfModel model -> {
				Cluster before = design.root().orElseThrow();
				Cluster after = copy(before);
				try {
					model.change().accept(after);
				} catch (RefusedEdit e) {
					yield true;
				}
				yield !EcoreUtil.equals(before, after);
			}
			case Cure.OfText words -> words.replacements().stream().anyMatch(r -> r.length() != r.text().length() || !design.text().startsWith(r.text(), r.offset()));
		};
	}

	/** In a resource, where changes look elements up. */
	private static Cluster copy(Cluster cluster) {
		Cluster copy = EcoreUtil.copy(cluster);
		new ResourceImpl().getContents().add(copy);
		return copy;
	}

	/** Those of the findings at a place; where none is, of those on its line. */
	public static List<QuickFix> at(ParsedDesign design, int offset) {
		List<Finding> here = design.findings().stream().filter(f -> covers(f.place(), offset)).toList();
		List<QuickFix> fixes = orSilence(design, here);
		if (!fixes.isEmpty()) {
			return fixes;
		}
		int line = Place.in(design.text(), offset, 0).line();
		return orSilence(design, design.findings().stream().filter(f -> f.place().line() == line)
				.sorted(Comparator.comparing(Finding::severity).thenComparingInt(f -> Math.abs(f.place().offset() - offset))).toList());
	}

	/** Silencing cures nothing, so it comes after all real fixes. */
	private static List<QuickFix> orSilence(ParsedDesign design, List<Finding> findings) {
		Set<Code> offered = new HashSet<>();
		return Stream.concat(findings.stream().flatMap(f -> of(design, f).stream()),
				findings.stream().flatMap(f -> SilenceFixes.offer(design, f)).filter(f -> offered.add(f.finding().code()))).toList();
	}

	/** Those of the findings of a code in a part of the text, as it was marked. */
	public static List<QuickFix> of(ParsedDesign design, Code code, int offset, int length) {
		return design.findings().stream().filter(f -> f.code() == code && f.place().offset() <= offset + length && offset <= f.place().offset() + f.place().length())
				.flatMap(f -> of(design, f).stream()).toList();
	}

	private static boolean covers(Place place, int offset) {
		return offset >= place.offset() && offset <= place.offset() + place.length();
	}

	/** What a fix replaces in the text that it was made for; rejected where that is nothing. */
	public EditResult edit(String text, QuickFix fix) {
		EditResult result = switch (fix.cure()) {
			case Cure.OfModel model -> editor.edit(text, model.change());
			case Cure.OfText words -> new EditResult.Edited(words.replacements());
		};
		return result instanceof EditResult.Edited edited && edited.replacements().isEmpty() ? new EditResult.Rejected(List.of(), "The design already has this setting; the cause is elsewhere.") : result;
	}

	/** How many findings of a text the rule of a fix could cure; one where the text alone does not tell them, so that they cannot be looked for after each cure. */
	public static long count(ParsedDesign design, QuickFix fix) {
		return fix.finding().code() == Code.RENUMBERED ? 1 : design.findings().stream().filter(f -> f.code() == fix.finding().code()).filter(f -> of(design, f).stream().anyMatch(x -> x.rule().equals(fix.rule()))).count();
	}

	/**
	 * Cures all findings that the rule of a fix can cure, one after the other, since each may change what is free for the next; the last in the text
	 * first, so that of two that clash the first keeps what it has. A cure that makes errors of other kinds is left out. Checks the text in between: not for the
	 * UI thread. Absent when cancelled.
	 */
	public Optional<EditResult> editAll(String text, QuickFix fix, BooleanSupplier cancelled) {
		ParsedDesign now = language.validate(text);
		Set<String> tried = new HashSet<>();
		Map<String, AffectedSpace> affected = new TreeMap<>();
		for (int rounds = now.findings().size(); rounds > 0; rounds--) {
			if (cancelled.getAsBoolean()) {
				return Optional.empty();
			}
			ParsedDesign design = now;
			Optional<QuickFix> next = design.findings().reversed().stream().filter(f -> f.code() == fix.finding().code()).flatMap(f -> of(design, f).stream())
					.filter(f -> f.rule().equals(fix.rule())).filter(f -> tried.add(key(design, f))).findFirst();
			if (next.isEmpty()) {
				break;
			}
			if (edit(design.text(), next.get()) instanceof EditResult.Edited edited) {
				ParsedDesign cured = language.validate(Replacement.apply(design.text(), edited.replacements()));
				if (ClusterEditor.newErrors(design, cured).isEmpty()) {
					now = cured;
					edited.affected().forEach(a -> affected.merge(a.name(), a, AffectedSpace::and));
				}
			}
		}
		return Optional.of(now.text().equals(text) ? new EditResult.Rejected(List.of(), "Each of these fixes would cause another error. Review them one at a time.")
				: new EditResult.Edited(List.of(between(text, now.text())), affected.values().stream().filter(a -> a.isMoved() || a.isSmaller()).toList()));
	}

	/** Something that a cure did not help is not tried again. */
	private static String key(ParsedDesign design, QuickFix fix) {
		return fix.finding().args() + " " + fix.finding().place().offset() + " " + design.text().length() + " " + design.text().hashCode();
	}

	/** The one replacement that leads from a text to another. */
	private static Replacement between(String before, String after) {
		int start = 0;
		int most = Math.min(before.length(), after.length());
		while (start < most && before.charAt(start) == after.charAt(start)) {
			start++;
		}
		int end = 0;
		while (end < most - start && before.charAt(before.length() - 1 - end) == after.charAt(after.length() - 1 - end)) {
			end++;
		}
		return new Replacement(start, before.length() - start - end, after.substring(start, after.length() - end));
	}
}
