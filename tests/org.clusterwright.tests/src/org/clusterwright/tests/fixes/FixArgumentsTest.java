package org.clusterwright.tests.fixes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Quick fixes do not depend on how a message is worded. */
class FixArgumentsTest {
	private static final QuickFixes FIXES = new QuickFixes(Designs.LANGUAGE);

	@TestFactory
	Stream<DynamicTest> fixesAreTheSameWhenTheMessageIsGarbled() {
		return FixCase.all().stream().map(fixCase -> dynamicTest(fixCase.rule(), () -> {
			ParsedDesign design = Designs.LANGUAGE.validate(fixCase.text());
			Finding finding = design.findings().stream()
					.filter(f -> QuickFixes.of(design, f).stream().anyMatch(fix -> fix.rule().equals(fixCase.rule())))
					.findFirst().orElseThrow();
			assertEquals(fixes(design, finding), fixes(design, garbled(design, finding)));
		}));
	}

	/** Garbles the message's arguments, and each named one that has several words which are not the user's own. */
	private static Finding garbled(ParsedDesign design, Finding finding) {
		Map<String, String> named = new HashMap<>(finding.named());
		named.replaceAll((_, text) -> isWorded(design, text) ? "?" : text);
		return new Finding(finding.code(), finding.severity(), finding.place(),
				Collections.nCopies(finding.args().size(), "?"), named);
	}

	private static boolean isWorded(ParsedDesign design, String text) {
		return text.contains("'") || text.contains(", ") || text.contains(" ") && !design.text().contains(text);
	}

	private static List<String> fixes(ParsedDesign design, Finding finding) {
		return QuickFixes.of(design, finding).stream()
				.map(fix -> fix.rule() + " " + fix.title() + " " + FIXES.edit(design.text(), fix)).toList();
	}

	@Test
	void valuesArriveUnchangedAndStayOutOfTheMessage() {
		List<String> values = List.of("a and b", "", "'c', d");
		Finding finding = Finding.of(Code.BAD_VALUE, Severity.ERROR, Place.START,
				Stream.of(Arg.of("parameter", "mtu"), "why", FixArg.of("some", values), FixArg.of("none", List.of()))
						.map(Arg::packed).toList());
		assertEquals(values, finding.values("some"));
		assertEquals(List.of(), finding.values("none"));
		assertEquals(List.of("mtu", "why"), finding.args());
		assertFalse(finding.message().contains("a and b"));
	}
}
