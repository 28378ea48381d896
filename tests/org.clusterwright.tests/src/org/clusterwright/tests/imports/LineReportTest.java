package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.ImportedLine;
import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The report says what became of every line and never shows a password. */
class LineReportTest {
	private static final String CONF = """
			<cluster name="db" config_version="3">
			<totem token="20000"/>
			<rm>
			<service name="idle"/>
			</rm>
			<fencedevices>
			<!-- <fencedevice name="old" agent="fence_ilo" passwd="hunter1"/> -->
			<fencedevice name="ilo" agent="fence_ilo" passwd="hunter2"/>
			</fencedevices>
			<vendor password='hunter3 &amp; "co"'/>
			</cluster>
			""";

	private static ImportedDesign read(String... texts) {
		List<FoundFile> files = IntStream.range(0, texts.length).mapToObj(i -> new FoundFile("file" + i, "/etc/cluster/cluster.conf", Optional.empty(), texts[i], true)).toList();
		return new DesignImport(Designs.LANGUAGE).read(files, List.of());
	}

	private static ImportedLine line(ImportedDesign design, int number) {
		return design.files().getFirst().lines().stream().filter(l -> l.place().line() == number).findFirst().orElseThrow();
	}

	@Test
	void aLineLeadsToItsStatement() {
		ImportedDesign design = read(CONF);
		assertEquals(List.of(Outcome.UNDERSTOOD, Outcome.DERIVED, Outcome.KEPT_RAW), Stream.of(2, 3, 10).map(n -> line(design, n).outcome()).toList());
		assertTrue(design.text().startsWith("20s", line(design, 2).design().orElseThrow().offset()));
	}

	@Test
	void aConflictNamesBothValuesAndTheReason() {
		ImportedDesign design = read(CONF, CONF.replace("\"3\"", "\"4\"").replace("20000", "30000").replace("hunter2", "hunter4"));
		assertEquals("totem > token is \"20000\" here but \"30000\" in file1, which was used because its config_version is higher", line(design, 2).explanation());
		assertEquals(Outcome.CONTRADICTED, line(design, 8).outcome());
		assertFalse(design.notes().toString().contains("hunter"), design.notes().toString());
	}

	@Test
	void aLineThatTheDesignLacksIsReported() {
		ImportedDesign design = read(CONF, CONF.replace("\"3\"", "\"4\"").replace("<totem token=\"20000\"/>", ""));
		assertEquals(Outcome.LEFT_OUT, line(design, 2).outcome());
	}

	@Test
	void passwordsInRawTextAndCommentsStayOutOfTheDesign() {
		ImportedDesign design = read(CONF);
		assertFalse(design.text().contains("hunter"), design.text());
		assertEquals(Meaning.ofXml(CONF), Meaning.ofXml(DesignImportTest.made(design, "/etc/cluster/cluster.conf").orElseThrow()));
	}

	@Test
	void aMaskedPasswordIsAMissingSecret() {
		ImportedDesign design = read(CONF.replace("hunter2", "***"));
		assertTrue(design.secrets().containsKey("ilo"));
		assertFalse(design.passwords().containsKey("ilo"));
	}
}
