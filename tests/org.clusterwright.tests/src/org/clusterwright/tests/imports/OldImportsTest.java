package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Designs that the release 14ae6c67 imported from testdata/ordinary. */
class OldImportsTest {
	private static String cib(String design) {
		return new Cib().compared(Designs.effective(design)).getFirst().content().text();
	}

	static String converted(String old) {
		return Replacement.apply(old, assertInstanceOf(EditResult.Edited.class,
				new ClusterEditor(Designs.LANGUAGE).edit(old, CibRewrite::convert)).replacements());
	}

	private static Map<String, String> otherFiles(String design) {
		Map<String, String> files = new TreeMap<>();
		Plan plan = assertInstanceOf(Plan.class, new Planner().plan(Designs.effective(design), List.of()));
		// As in an apply, a load lets an operator enable an operation that only a stated resource has disabled.
		plan.trees().forEach(tree -> tree.files().stream().filter(file -> !file.path().equals(Cib.PATH))
				.forEach(file -> files.put(tree.name() + file.path(),
						file.content().text().replace("IS_IMPORTED = 1", "IS_IMPORTED = 0"))));
		return files;
	}

	@ParameterizedTest
	@ValueSource(strings = { "apache", "custom", "drbd-quorum", "gfs2", "guests", "haproxy", "iscsi", "mariadb", "nfs",
			"postgresql" })
	void statedResourcesNeedOfTheNodesWhatServicesDo(String example) {
		String services = Designs.read("examples/" + example + ".cluster");
		String stated = converted(services);
		Map<String, String> before = otherFiles(services);
		Map<String, String> after = otherFiles(stated);
		assertEquals(before.keySet(), after.keySet());
		before.forEach((path, text) -> assertLinesMatch(text.lines(), after.get(path).lines(), path));
		assertEquals(Designs.codes(services), Designs.codes(stated));
	}

	@ParameterizedTest
	@ValueSource(strings = { "apache-drbd", "nfs-drbd", "guests-shared", "ha-lvm" })
	void theConversionKeepsTheCib(String name) {
		String old = Designs.read("testdata/released/14ae6c67/imports/" + name + ".cluster");
		assertTrue(Designs.codes(old).contains("old-import"));
		String converted = converted(old);
		assertEquals(otherFiles(old), otherFiles(converted));
		assertEquals(Meaning.ofXml(cib(old)), Meaning.ofXml(cib(converted)));
		assertFalse(converted.contains("configure cib") || converted.contains("service "), converted);
		assertFalse(Designs.LANGUAGE.validate(converted).hasErrors(), converted);
	}
}
