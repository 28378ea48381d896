package org.clusterwright.tests.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.cli.Main;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SilenceTest {
	private static String silencing(String entries) {
		return Designs.tutorial().replace("quorum two-node", "quorum two-node\n    silence { " + entries + " }");
	}

	@Test
	void hidesOnlyWhatItLists() {
		List<String> expected = new ArrayList<>(Designs.codes(Designs.tutorial()));
		assertTrue(expected.remove("fence-race") && expected.remove("drbd-rate"));
		assertEquals(expected, Designs.codes(silencing("fence-race \"A lab.\"  drbd-rate measured  secret-missing \"Set on site.\"")));
	}

	@Test
	void errorsStay() {
		assertTrue(Designs.codes(silencing("duplicate-node-id x").replace("id 2", "id 1")).containsAll(List.of("duplicate-node-id", "silence-refused")));
		assertTrue(Designs.codes(silencing("nic-without-mac x")).contains("silence-refused"));
	}

	@Test
	void staleAndMisspeltEntriesAreReported() {
		assertTrue(Designs.codes(silencing("token-short x")).contains("silence-unused"));
		assertTrue(Designs.codes(silencing("fence-rase x")).contains("unknown-parameter"));
	}

	@Test
	void theQuickFixAsksForAReason() {
		String text = Designs.tutorial();
		QuickFix fix = QuickFixes.at(Designs.LANGUAGE.validate(text), text.indexOf("20MiB/s")).getLast();
		String edited = Replacement.apply(text, ((EditResult.Edited) new QuickFixes(Designs.LANGUAGE).edit(text, fix)).replacements());
		assertTrue(Designs.codes(edited).containsAll(List.of("drbd-rate", "silence-without-reason")));
		assertFalse(Designs.codes(edited.replace("drbd-rate \"\"", "drbd-rate measured")).contains("drbd-rate"));
	}

	@Test
	void remarksOnTheTutorialNeedItsValues() {
		List<String> codes = Designs.codes(Designs.tutorial().replace("20MiB/s", "25MiB/s").replace("120s", "90s").replace("30s", "45s").replace("secauth off", ""));
		assertEquals(List.of(), Stream.of("drbd-rate", "degr-wfc-timeout", "post-join-delay", "token-default").filter(codes::contains).toList());
	}

	@Test
	void withoutMacsThereAreFilesButNoBundles(@TempDir Path folder) {
		String design = Designs.tutorial().replaceAll(" mac 00:\\S+", "");
		String said = run(0, design, "generate", folder.resolve("out"));
		assertTrue(said.contains("warning nic-without-mac") && said.contains("notes not shown") && !said.contains("drbd-rate"), said);
		assertTrue(run(1, design, "export", folder.resolve("site")).contains("Cannot export"));
		assertFalse(Files.exists(folder.resolve("site")));
		ParsedDesign oneLacksAMac = Designs.LANGUAGE.validate(Designs.tutorial().replaceFirst(" mac 00:\\S+", ""));
		assertTrue(BundleExport.whyIncomplete(oneLacksAMac, List.of("an-node01")).isPresent());
		assertTrue(BundleExport.whyIncomplete(oneLacksAMac, List.of("an-node02")).isEmpty());
	}

	@Test
	void aSilencedPasswordStillMakesBundlesPrivate(@TempDir Path folder) throws IOException {
		run(0, silencing("literal-password lab").replace("secret ipmi", "hunter2"), "export", folder);
		assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("an-node01.tar.gz"))));
	}

	private static String run(int exit, String design, String verb, Path target) {
		ByteArrayOutputStream said = new ByteArrayOutputStream();
		String[] words = { verb, "-", "-o", target.toString() };
		assertEquals(exit, Main.run(words, new ByteArrayInputStream(design.getBytes(StandardCharsets.UTF_8)), said, said), said::toString);
		return said.toString(StandardCharsets.UTF_8);
	}

	@Test
	void whatRunsAsRootStaysVisibleAsANote() {
		String design = Designs.read("examples/haproxy.cluster").replace("user haproxy", "lua-load /x.lua");
		List<Finding> found = Designs.LANGUAGE.validate(design.replace("silence {", "silence { raw-run-by-root ours "))
				.findings();
		assertEquals(List.of(Code.RUN_BY_ROOT), found.stream().map(Finding::code).toList());
		assertTrue(found.getFirst().message().contains("lua-load /x.lua"));
		assertEquals(List.of("run-by-root", "silence-refused"),
				Designs.codes(design.replace("silence {", "silence { raw-run-by-root ours run-by-root ours ")));
	}
}
