package org.clusterwright.dsl.ide.fixes;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.Silences;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Adds and removes entries of the {@code silence} section. */
final class SilenceFixes {
	static final List<FixRule> RULES = List.of(FixRule.of(Code.SILENCE_UNUSED, SilenceFixes::remove), FixRule.of(Code.SILENCE_REFUSED, SilenceFixes::remove));

	private SilenceFixes() {
	}

	/** The reason is left empty: only the author knows it, and the entry has no effect without one. */
	static Stream<QuickFix> offer(ParsedDesign design, Finding finding) {
		String code = finding.code().id();
		boolean listed = design.root().flatMap(c -> Statements.section(c, Silences.SECTION)).flatMap(s -> Settings.find(s, code)).isPresent();
		if (listed || !finding.canBeSilenced() || design.hasSyntaxErrors()) {
			return Stream.empty();
		}
		Cure cure = new Cure.OfModel("Silence '" + code + "' in this design and give a reason", c -> Parameters.set(Parameters.section(c, Silences.SECTION), code, ""));
		return Stream.of(new QuickFix(code + "/silence", finding, cure));
	}

	private static Stream<Cure> remove(Problem problem) {
		return problem.change(Setting.class, "Remove this entry", s -> EcoreUtil.remove(s.eContainer().eContents().size() == 1 ? s.eContainer() : s));
	}
}
