package org.clusterwright.tests.fixes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.results.ResultCase;
import org.junit.jupiter.api.Test;

/** A danger has a quick fix wherever it occurs. */
class DangerFixesTest {
	@Test
	void inEveryStoredDesign() throws IOException {
		List<String> holes = new ArrayList<>();
		try (Stream<Path> files = Files.walk(Designs.root().resolve("testdata"))) {
			for (Path file : files.filter(path -> path.toString().endsWith(".cluster")).sorted().toList()) {
				holes.addAll(withoutFix(Designs.root().relativize(file).toString(), Files.readString(file)));
			}
		}
		assertEquals("", String.join("\n", holes));
	}

	@Test
	void inEveryCaseOfAFix() {
		List<String> holes = new ArrayList<>();
		for (FixCase each : FixCase.all()) {
			holes.addAll(withoutFix(each.rule(), each.text()));
		}
		assertEquals("", String.join("\n", holes));
	}

	@Test
	void inEveryCaseOfAFinishedFile() {
		List<String> holes = new ArrayList<>();
		for (ResultCase each : ResultCase.all()) {
			holes.addAll(withoutFix(each.title(), each.design()));
		}
		assertEquals("", String.join("\n", holes));
	}

	@Test
	void howeverItIsWritten() {
		List<String> holes = new ArrayList<>();
		for (String part : Designs.read("testdata/results/dangers.txt").split("\n== ")) {
			String[] lines = part.split("\n", 2);
			if (!part.startsWith("#")) {
				String text = ResultCase.with(lines[1] + "\n");
				if (Designs.LANGUAGE.validate(text).findings().stream()
						.noneMatch(finding -> finding.isDanger() && lines[0].startsWith(finding.code().id() + " "))) {
					holes.add(lines[0] + ": it has only " + Designs.codes(text));
				}
				holes.addAll(withoutFix(lines[0], text));
			}
		}
		assertEquals("", String.join("\n", holes));
	}

	@Test
	void acceptingLostWritesLeavesTheCibAsItIs() {
		String text = ResultCase.design("DATABASE\nADDRESS\norder o { first db  first-action promote  then vip }");
		QuickFix fix = QuickFixes.of(Designs.LANGUAGE.validate(text), Code.WRITES_LOST, 0, text.length()).getFirst();
		EditResult.Edited edited = (EditResult.Edited) new QuickFixes(Designs.LANGUAGE).edit(text, fix);
		assertEquals(cib(text), cib(Replacement.apply(text, edited.replacements())));
	}

	private static String cib(String design) {
		return new Cib().generate(Designs.effective(design)).getFirst().content().text();
	}

	private static List<String> withoutFix(String name, String text) {
		ParsedDesign design = Designs.LANGUAGE.validate(text);
		List<String> holes = new ArrayList<>();
		for (Finding finding : design.hasSyntaxErrors() ? List.<Finding>of() : design.findings()) {
			if (finding.isDanger() && QuickFixes.of(design, finding).isEmpty()) {
				holes.add(name + ":" + finding.place().line() + ": " + finding.code().id() + ": " + finding.message());
			}
		}
		return holes;
	}
}
