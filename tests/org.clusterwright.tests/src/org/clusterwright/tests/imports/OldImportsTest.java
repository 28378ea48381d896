package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

	@ParameterizedTest
	@ValueSource(strings = { "apache-drbd", "nfs-drbd", "guests-shared", "ha-lvm" })
	void theConversionKeepsTheCib(String name) {
		String old = Designs.read("testdata/released/14ae6c67/imports/" + name + ".cluster");
		assertTrue(Designs.codes(old).contains("old-import"));
		String converted = Replacement.apply(old,
				assertInstanceOf(EditResult.Edited.class, new ClusterEditor(Designs.LANGUAGE)
				.edit(old, CibRewrite::convert)).replacements());
		assertEquals(Meaning.ofXml(cib(old)), Meaning.ofXml(cib(converted)));
		assertFalse(converted.contains("configure cib") || converted.contains("service "), converted);
		assertFalse(Designs.LANGUAGE.validate(converted).hasErrors(), converted);
	}
}
