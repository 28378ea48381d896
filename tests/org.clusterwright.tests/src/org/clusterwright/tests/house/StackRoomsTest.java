package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.stacks.StackRules;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.eclipse.xtext.validation.ComposedChecks;
import org.junit.jupiter.api.Test;

/** Programs and files of one stack are known in its own rooms only; everybody else asks {@code model.effective.Stack}. Comments may name them. */
class StackRoomsTest {
	/** The rooms of {@code rhcs3}, by package or class: its facts and rules, its manual, and the native formats that its list in NativeFormats names. */
	private static final List<String> OWN = List.of("model.stack", "dsl.validation.rhcs3", "core.runbook.rhcs3", "core.migrate.LeavingRhcs3", "formats.clusterconf", "formats.drbd", "formats.fencepeer", "formats.gfs2",
			"formats.guests", "formats.iptables", "formats.lvm", "formats.netboot", "formats.partitions", "formats.services", "formats.Procedure",
			// The fields of the section cman.
			"ui.editor.forms.pages.OverviewPage",
			// They speak with machines of any stack, whose own answers say what runs there.
			"remote", "core.logs", "core.live", "core.status", "core.runbook.RunbookStep", "core.cli.NodeLogin", "core.cli.Ssh");
	private static final Pattern PROGRAMS = Pattern.compile("(?i)(?<![a-z_])(cman|rgmanager|clvmd|ricci|modclusterd|chkconfig|el6)(?![a-z])|/etc/(rc\\.d/)?init\\.d|cluster\\.conf|obliterate-peer");
	/** Texts are matched first, so that a comment's beginning inside one is none. */
	private static final Pattern COMMENT = Pattern.compile("(\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++')|/\\*.*?\\*/|//[^\\n]*", Pattern.DOTALL);

	@Test
	void programsOfAStackAreKnownInItsRoomsOnly() throws IOException {
		List<String> found = new ArrayList<>();
		for (Path file : sources()) {
			String name = file.toString().replaceFirst(".*/src/org/clusterwright/", "").replace(".java", "").replace('/', '.');
			if (OWN.stream().noneMatch(o -> name.equals(o) || name.startsWith(o + "."))) {
				programs(Files.readString(file)).forEach(l -> found.add(name + ": " + l));
			}
		}
		assertEquals(List.of(), found, "ask the design's stack instead");
	}

	/** Else they would judge the designs of other stacks too. */
	@Test
	void rulesInTheRoomOfAStackAreMarkedAsItsOwn() {
		for (Class<?> rules : StackRules.class.getAnnotation(ComposedChecks.class).validators()) {
			ForStack own = rules.getAnnotation(ForStack.class);
			assertTrue(own != null && own.value().length > 0, rules.getSimpleName());
			for (StackName stack : own.value()) {
				assertEquals(Stacks.named(stack).getClass().getPackageName().replace("model.stack", "dsl.validation"), rules.getPackageName(), rules.getSimpleName());
			}
		}
	}

	@Test
	void aProgramIsFoundAndACommentIsNot() {
		assertEquals(List.of("run(\"service cman start\");"), programs("/** cman */\nrun(\"service cman start\"); // chkconfig\n"));
		assertEquals(1, programs("String url = \"http://x\" + \"/etc/init.d/drbd\";").size());
		assertTrue(programs("report(Code.BOOT_WITHOUT_CMAN);").isEmpty());
	}

	private static List<Path> sources() throws IOException {
		List<Path> sources = new ArrayList<>();
		try (Stream<Path> bundles = Files.list(Designs.root().resolve("bundles"))) {
			for (Path bundle : bundles.sorted().toList()) {
				try (Stream<Path> files = Files.walk(bundle.resolve("src"))) {
					files.filter(f -> f.toString().endsWith(".java")).sorted().forEach(sources::add);
				}
			}
		}
		return sources;
	}

	private static List<String> programs(String source) {
		String code = COMMENT.matcher(source).replaceAll(m -> m.group(1) == null ? "" : Matcher.quoteReplacement(m.group(1)));
		return code.lines().map(String::strip).filter(l -> PROGRAMS.matcher(l).find()).toList();
	}
}
