package org.clusterwright.dsl.ide.fixes;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.findings.Code;

/** Turns an import by an earlier release into statements in Pacemaker's words. */
final class ConversionFixes {
	static final List<FixRule> RULES = List.of(FixRule.of(Code.OLD_IMPORT, ConversionFixes::convert));

	private ConversionFixes() {
	}

	private static Stream<Cure> convert(Problem problem) {
		return problem.change(problem.cluster(), "Write each resource in one place, with the same CIB",
				CibRewrite::convert);
	}
}
