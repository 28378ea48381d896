package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Growth;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The checks of the finished CIB find each mistake at its line, and leave right designs alone. */
class ResultChecksTest {
	private static final QuickFixes FIXES = new QuickFixes(Designs.LANGUAGE);

	@TestFactory
	Stream<DynamicTest> eachMistakeIsFoundOnceAtItsLine() {
		return ResultCase.all().stream().map(each -> dynamicTest(each.title(), () -> assertEquals(
				each.expected().stream().map(expected -> expected.line() + " " + expected.code()).toList(),
				ResultCase.problems(each.design()), () -> messages(each.design()))));
	}

	@TestFactory
	Stream<DynamicTest> aFixLeavesOnlyTheOtherMistakes() {
		return ResultCase.all().stream().flatMap(each -> each.expected().stream().map(expected -> dynamicTest(
				each.title() + ", line " + expected.line(), () -> fix(each, expected))));
	}

	private static void fix(ResultCase each, ResultCase.Expected expected) {
		ParsedDesign design = Designs.LANGUAGE.validate(each.design());
		List<QuickFix> fixes = design.findings().stream()
				.filter(found -> found.code().id().equals(expected.code()) && found.place().line() == expected.line())
				.flatMap(found -> QuickFixes.of(design, found).stream())
				// Keeping a resource stopped is a way out and no cure. QuickFixTest tries it.
				.filter(fix -> !fix.rule().endsWith("/stop")).toList();
		assertEquals(expected.fixed().isEmpty() ? 0 : 1, fixes.size());
		for (QuickFix fix : fixes) {
			String fixed = fixed(each.design(), fix);
			assertTrue(expected.isRemoved() ? !fixed.contains(each.design().lines().toList().get(expected.line() - 1))
					: fixed.replaceAll("//.*", "").contains(expected.fixed()), fixed);
			assertEquals(each.expected().size() - 1, ResultCase.problems(fixed).size(), () -> fixed + messages(fixed));
		}
	}

	@Test
	void everyCodeHasACase() {
		Set<String> untested = ResultCase.CODES.stream().map(Code::id).collect(Collectors.toCollection(TreeSet::new));
		ResultCase.all().forEach(each -> each.expected().forEach(expected -> untested.remove(expected.code())));
		assertEquals(Set.of("check-failed", "corosync-refuses", "no-quorum-provider"), untested);
	}

	@Test
	void aRemovedConstraintIsBlamedOnItsRemoval() {
		String design = Designs.read("examples/nfs.cluster");
		String ids = CibTree.graph(Designs.effective(design)).colocations().stream()
				.map(colocation -> colocation.constraint().id()).collect(Collectors.joining(", "));
		String broken = design.replaceFirst("\\}\\s*$", "configure cib { constraints { without " + ids + " } }\n}\n");
		assertEquals(List.of(broken.lines().count() - 1 + " storage-untied"), ResultCase.problems(broken));
	}

	@Test
	void aPduOfTheDesignsOwnStatementsMustFeedTheNode() {
		String design = ResultCase.with("fence-device power agent fence_apc_snmp { ip 10.0.0.210 }\n")
				.replace("call ipmi } }", "call ipmi }  method p { call power plug 2 } }");
		assertEquals(List.of("9 fence-address-unknown"), ResultCase.problems(design));
		ParsedDesign parsed = Designs.LANGUAGE.validate(design);
		QuickFix fix = QuickFixes.of(parsed, Code.FENCE_ADDRESS_UNKNOWN, 0, design.length()).getFirst();
		assertEquals(design.replace("10.0.0.210", "10.0.0.201"), fixed(design, fix));
	}

	@Test
	void anOptionIsSpellCheckedToo() {
		assertEquals(List.of("9 name-misspelled"), ResultCase.problems(
				ResultCase.with("service web { option resource-stickyness 100  start ip 10.0.0.50 }\n")));
	}

	@Test
	void aDelayInTheBlockSettlesTheRace() {
		String design = ResultCase.design("primitive ipmi_b { params { pcmk_delay_max 15s } }")
				.replace(" delay 15s", "");
		assertFalse(Designs.codes(design).contains("fence-race") || Designs.codes(design).contains("stonith-race"));
	}

	@TestFactory
	Stream<DynamicTest> ordinaryClustersGainNothing() throws IOException {
		try (Stream<Path> files = Files.walk(Designs.root().resolve("testdata/ordinary"), 2)) {
			return files.filter(file -> file.endsWith("cib.xml") || file.endsWith("nodes")).sorted().toList().stream()
					.map(source -> dynamicTest(source.getParent().getFileName() + "/" + source.getFileName(), () -> {
						String design = imported(source);
						assertTrue(design.contains("cluster "), design);
						assertEquals(List.of(), ResultCase.problems(design), () -> messages(design));
					}));
		}
	}

	/** Import turns much of a wrong CIB into statements of the design, which must not hide the mistake. */
	@TestFactory
	Stream<DynamicTest> anImportedCibHasTheSameProblems(@TempDir Path folder) {
		// A CIB does not say what feeds a node, or which addresses the nodes have.
		Set<String> ofHardware = Set.of("fence-address-unknown", "address-in-use");
		Map<String, String> ofStatements = Map.of("fence-race", "stonith-race", "cib-impossible", "order-cycle");
		return ResultCase.all().stream().map(each -> dynamicTest(each.title(), () -> {
			String cib = new Cib().generate(Designs.effective(each.design().replace("password secret ipmi", "")))
					.getFirst().content().text();
			String design = imported(Files.writeString(folder.resolve("cib.xml"), cib));
			Stream<String> found = Stream.concat(ResultCase.problems(design).stream().map(row -> row.split(" ")[1]),
					Designs.codes(design).stream().map(ofStatements::get).filter(Objects::nonNull));
			assertEquals(each.expected().stream().map(ResultCase.Expected::code)
					.filter(code -> !ofHardware.contains(code)).collect(Collectors.toSet()),
					found.filter(code -> !ofHardware.contains(code)).collect(Collectors.toSet()),
					() -> design + messages(design));
		}));
	}

	private static String imported(Path source) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		Main.run(new String[] {"import", source.toString()}, InputStream.nullInputStream(), out,
				OutputStream.nullOutputStream());
		return out.toString(StandardCharsets.UTF_8);
	}

	/** A chain in which each link is colocated with and ordered after the one before. */
	@Test
	void workGrowsLinearly() {
		assertTrue(Growth.isLinear("x", 1024, text -> assertEquals(List.of(), ResultCase.problems(ResultCase.design(
				IntStream.range(0, text.length()).mapToObj(ResultChecksTest::link).collect(Collectors.joining()))))));
	}

	private static String link(int n) {
		return "primitive p" + n + " { agent systemd:p  op monitor { interval 9s } }\n" + (n == 0 ? ""
				: "order o%d { first p%d then p%1$d }\ncolocation c%1$d { rsc p%1$d with-rsc p%2$d score INFINITY }\n"
						.formatted(n, n - 1));
	}

	private static String fixed(String design, QuickFix fix) {
		return Replacement.apply(design, ((EditResult.Edited) FIXES.edit(design, fix)).replacements());
	}

	private static String messages(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream()
				.filter(finding -> finding.isError() || ResultCase.CODES.contains(finding.code()))
				.map(finding -> finding.place().line() + " " + finding.message()).collect(Collectors.joining("\n"));
	}
}
