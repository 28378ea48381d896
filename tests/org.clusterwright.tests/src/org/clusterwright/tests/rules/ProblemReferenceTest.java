package org.clusterwright.tests.rules;

import java.io.IOException;
import java.util.Comparator;
import java.util.stream.Stream;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Explanations;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverObstacle;
import org.clusterwright.tests.Pages;
import org.junit.jupiter.api.Test;

/** docs/reference/problems.md lists every problem code. */
class ProblemReferenceTest {
	private static final String HEAD = """
			# Problem codes

			This page is generated from the code.

			## Problems in a design

			`validate` prints these codes. `clusterwright explain CODE` adds why it matters and what to do.

			An `error` stops `generate` and `export`. A `warning` or a note (`info`) does not, except for
			`nic-without-mac`, which stops the export of that node. Most warnings and notes can be
			[silenced](language.md#silencing-warnings-and-notes). The table gives the usual severity; a few checks
			raise or lower it for the case at hand. An error with a consequence in parentheses is a
			[danger](checks.md#dangers).

			| Code | Severity | Meaning |
			| --- | --- | --- |
			""";
	private static final String STATUS = """

			## Problems in a running cluster

			`status --json` gives these as the `code` of its `judgements`. Words in braces are filled in.

			| Code | Severity | Meaning |
			| --- | --- | --- |
			""";
	private static final String FAILOVER = """

			## Obstacles to failover

			`status --json` gives these as the `code` of `failover.reasons`.

			| Code | Answer | Meaning |
			| --- | --- | --- |
			""";

	@Test
	void pageListsEveryCode() throws IOException {
		StringBuilder page = new StringBuilder(HEAD);
		Stream.of(Code.values()).sorted(Comparator.comparing(Code::id))
				.forEach(code -> page.append(row(code.id(), severityOf(code), Explanations.of(code).meaning())));
		page.append(STATUS);
		Stream.of(Concern.values()).sorted(Comparator.comparing(Concern::id))
				.forEach(code -> page.append(row(code.id(), code.severity().label(), code.template())));
		page.append(FAILOVER);
		Stream.of(FailoverObstacle.values()).sorted(Comparator.comparing(FailoverObstacle::id))
				.forEach(code -> page.append(row(code.id(), code.reply().id(), code.template())));
		Pages.assertPage("reference/problems.md", page);
	}

	private static String severityOf(Code code) {
		return code.severity().label() + code.harm().map(harm -> " (" + harm.label() + ")").orElse("");
	}

	private static String row(String code, String severity, String meaning) {
		return "| `" + code + "` | " + severity + " | " + Pages.cell(meaning) + " |\n";
	}
}
