package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.diagram.whatif.FailureSummary;
import org.clusterwright.core.diagram.whatif.FailureSummary.Fix;
import org.clusterwright.core.diagram.whatif.FailureSummary.Weakness;
import org.clusterwright.core.diagram.whatif.FailureSummary.Word;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class FailureSummaryTest {
	private static FailureSummary summary(String text) {
		return FailureSummary.of(Designs.LANGUAGE, Designs.LANGUAGE.validate(text), () -> false);
	}

	private static Weakness weakness(FailureSummary summary, String title) {
		return summary.weaknesses().stream().filter(w -> w.title().equals(title)).findFirst()
				.orElseThrow(() -> new AssertionError(summary.toString()));
	}

	@Test
	void aQuickFixIsOfferedOnlyWhereItHelps() {
		String text = Designs.read("examples/an-clusterA.cluster");
		FailureSummary summary = summary(text);
		assertEquals(List.of(5, 5), List.of(summary.notSurvived(), summary.uncertain()));
		assertEquals(10, summary.weaknesses().stream().mapToInt(Weakness::cases).sum());
		Weakness power = weakness(summary, "pdu2 fails");
		assertEquals(Optional.empty(), power.fix());
		assertEquals("Feed each node from two PDUs.", power.advice());
		Fix delay = weakness(summary, "the network sn fails").fix().orElseThrow();
		assertEquals(0, summary(Replacement.apply(text, delay.edit().replacements())).uncertain());
	}

	@Test
	void whatNoConfigurationChangesIsToldApart() {
		String text = Designs.read("examples/postgresql.cluster").replace(" ring1", "");
		FailureSummary summary = summary(text);
		assertEquals(Weakness.Kind.AVOIDABLE, weakness(summary, "the network cluster fails").kind());
		for (String title : List.of("the network lan fails", "the switch that the design does not describe fails")) {
			assertEquals(Weakness.Kind.BEYOND_DESIGN, weakness(summary, title).kind(), title);
		}
	}

	@Test
	void aSecondLinkCuresTheLossOfTheOnlyOne() {
		String text = Designs.read("examples/postgresql.cluster").replace(" ring1", "");
		FailureSummary summary = summary(text);
		Weakness split = weakness(summary, "the network cluster fails");
		assertEquals(List.of("cluster"), split.words().stream().filter(Word::isName).map(Word::text).toList());
		String fixed = Replacement.apply(text, split.fix().orElseThrow().edit().replacements());
		assertEquals(text, fixed.replace(" ring1", ""));
		assertEquals(summary.survived() + 1, summary(fixed).survived());
		assertEquals(summary.survived() + 1, split.fix().orElseThrow().survived());
	}
}
