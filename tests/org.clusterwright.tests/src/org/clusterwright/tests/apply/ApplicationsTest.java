package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.findings.Code;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PAF, containers and files with an owner, in plans and in their scripts. */
@StartsPrograms
class ApplicationsTest {
	private static final String BOTH = Designs.read("testdata/machines/applications.cluster");
	private static final String FILE = "raw /etc/mill/mill.conf at file %s '''Login=miller:@SECRET(mill)@''' silence {";

	private static List<String> titles(String before, String after) throws IOException {
		Design earlier = StoragePlan.design(before);
		Design design = StoragePlan.design(after);
		return Answers.offline(earlier, design).steps().stream().map(step -> step.title()).toList();
	}

	@Test
	void aDatabaseIsCopiedOnlyWhileItIsNew() throws IOException {
		String without = BOTH.replaceFirst("(?s)promotable orders.*(silence)", "$1");
		assertTrue(titles(without, BOTH).contains("Copy orders to its standbys"));
		for (String later : List.of(BOTH.replace("orders", "sales"), without)) {
			assertFalse(titles(BOTH, later).toString().contains("Copy"));
		}
	}

	@Test
	void aNewNodeGetsItsCopy() throws IOException {
		List<String> titles = titles(BOTH, GuidedEdit.of(Designs.LANGUAGE, BOTH, Map.of(),
				(cluster, decisions) -> NodeEdits.add(cluster, Optional.empty(), decisions)).text()
				.replaceAll("nic eth([01])(?=\\n)", "$0 mac 00:00:5E:00:53:3$1"));
		assertTrue(titles.contains("Copy orders to node3"), titles::toString);
	}

	@Test
	void aDatabaseWithoutClientsGetsAWarning() {
		assertEquals(List.of(false, true), Stream.of(BOTH, BOTH.replaceFirst("setup clients=\\S+", ""))
				.map(text -> Designs.LANGUAGE.validate(text).findings().stream()
						.anyMatch(finding -> finding.code() == Code.CLIENTS_MISSING)).toList());
	}

	@Test
	void anImageIsPulledOnlyWhereTheAgentMay() {
		assertEquals(List.of(BuildStep.Handling.CHECK, BuildStep.Handling.RUN),
				Stream.of(BOTH, BOTH.replace("reuse yes", "allow-pull yes")).map(Designs::effective)
						.map(cluster -> BuildSteps.of(cluster).find("image-1").orElseThrow().handling()).toList());
	}

	@ParameterizedTest
	@CsvSource({"'', owner mill, true", "owner mill, '', true", "owner mill, owner mill mode 0640, true",
			"owner root:mill mode 640, mode 0640 owner root:mill, false", "mode 0600, '', false",
			"owner root:mill mode 0640, '', true", "mode 0600, mode 0640, true"})
	void anotherOwnerOrModeIsAChange(String before, String after, boolean changes) throws IOException {
		assertEquals(changes, !titles(BOTH.replace("silence {", FILE.formatted(before)),
				BOTH.replace("silence {", FILE.formatted(after))).isEmpty());
	}
}
