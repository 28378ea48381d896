package org.clusterwright.tests.export;

import static org.clusterwright.tests.export.SiteNodes.YES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.tests.Shellcheck;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real next.sh with made-up steps. "releng/bed machines" runs it with those of a real build. */
@StartsPrograms
class NextScriptTest {
	private static final List<String> BOTH = List.of("n1", "n2");
	private static final List<String> FIRST = List.of("n1");
	private static final String NEW = "var/lib/clusterwright-apply/marks/new";
	private static final String ASKS_FOR_KEY = "Type the key that";
	private static final String BUILT = "The cluster c is built";
	private static final long SEED = Long.getLong("seed", 1);
	/** It answers as the node at that address, if that is paired. */
	private static final String SSH = """
			for word; do case $word in root@*) node=n${word##*.} ;; esac; done
			[ -f "$HOME/$node/var/lib/clusterwright-next/c/login/id" ] || { echo Permission denied >&2; exit 255; }
			sh -c "$(echo "$word" | sed "s|/var/|$HOME/$node/var/|g")"
			""";

	@TempDir
	Path root;
	private SiteNodes site;

	private static String note(String word) {
		return "echo " + word + " $(uname -n) >> ~/log";
	}

	private static SiteStep step(List<String> nodes, String word) {
		return SiteStep.run(nodes, word, note(word));
	}

	private void export(SiteStep... steps) throws IOException {
		Tool.require("ssh-keygen");
		site = new SiteNodes(root, 2);
		site.exportBuild(List.of(steps));
		site.installProgram();
		site.standIn("ssh", SSH);
	}

	private String script(String node) {
		return "sh " + site.bundle(node) + "/next.sh";
	}

	private static Tool.Result assertSays(int exit, String words, Tool.Result result) {
		assertEquals(exit, result.exit(), result.output());
		assertTrue(result.output().replaceAll("\\s+", " ").contains(words), result.output());
		return result;
	}

	private static String key(Tool.Result result) {
		return result.output().replaceFirst("(?s).*secret: (\\S+).*", "$1\n");
	}

	@Test
	void eachStepRunsOnceAndInOrderWhereverItIsKilled() throws IOException {
		Random random = new Random(SEED);
		List<SiteStep> steps = new ArrayList<>();
		List<String> expected = new ArrayList<>();
		for (int i = 0; i < 10; i++) {
			String mark = "/var/tmp/killed" + i;
			String kill = "[ -e " + mark + " ] || { touch " + mark + "; echo killed here; kill -KILL 0; }\n";
			List<String> nodes = random.nextInt(4) > 0 ? BOTH : List.of("n2");
			steps.add(new SiteStep(random.nextInt(4) > 0 ? Kind.RUN : Kind.REBOOT, nodes, "Step",
					(random.nextBoolean() ? kill : "") + note("" + i), ""));
			if (nodes == BOTH) {
				expected.add(i + " n1");
			}
		}
		export(steps.toArray(SiteStep[]::new));
		assertSays(3, ASKS_FOR_KEY, site.install("n1"));
		assertSays(3, ASKS_FOR_KEY, site.install("n1"));
		assertEquals(expected, site.log());
	}

	@Test
	void theLastNodeThatIsPairedRunsApplyAndOnlyItsSuccessIsABuild() throws IOException {
		export(step(BOTH, "a"));
		String key = key(assertSays(3, "on n2: " + script("n2"), site.next("n1", "", "new\n")));
		site.shell("echo 1 > exit");
		String mistyped = (key.startsWith("2") ? "3" : "2") + key.substring(1, key.length() - 2) + "\n";
		Tool.Result failed = site.next("n2", "--yes", mistyped + key.toLowerCase().replace('-', ' ').replace('0', 'o'));
		assertFalse(assertSays(1, "That is not the key", failed).output().contains(BUILT));
		site.shell("test -f n1/" + NEW + "; rm n?/" + NEW + "; echo 4 > exit");
		assertFalse(assertSays(3, "To go on", site.next("n2", "", "")).output().contains(BUILT));
		site.shell("echo 0 > exit");
		assertSays(0, BUILT, site.next("n1", "--build", ""));

		site.shell("[ ! -e n1/" + NEW + " ] && [ ! -e n2/" + NEW + " ]");
		assertEquals(List.of("a n1", "a n2", "apply DESIGN --yes", "apply DESIGN", "apply DESIGN"), site.log().stream()
				.map(line -> line.replaceFirst("\\S+\\.cluster", "DESIGN").replaceFirst(" -F .*", "")).toList());
	}

	@Test
	void aReinstalledNodeIsToldHowToReplaceTheOldOne() throws IOException {
		export(step(BOTH, "a"));
		String key = key(site.next("n1", "--pair", "new\n"));
		assertSays(0, "If n2 was reinstalled", site.next("n2", "", key));
		site.shell("test -f n2/" + NEW + "; [ ! -e n1/" + NEW + " ]; grep ^apply log");
	}

	@Test
	void theKeyOfAnEarlierAttemptCanBeGivenUp() throws IOException {
		export(step(BOTH, "a"));
		String key = key(site.next("n1", "", "new\n"));
		assertSays(3, "--unpair", assertSays(3, "it has another key", site.next("n2", "", "new\n")));
		site.next("n2", "--unpair", "").assertOk();
		assertSays(0, BUILT, site.next("n2", "", key));
	}

	@Test
	void withoutTheProgramNothingIsCalledBuiltOrNew() throws IOException {
		export(step(BOTH, "a"));
		site.shell("rm bin/clusterwright");
		assertSays(3, "Or go on by hand", site.next("n1", "", "new\n"));
		site.shell("[ ! -e n1/" + NEW + " ]");
	}

	@Test
	void aMistakeGetsAMessageAndChangesNothing() throws IOException {
		export(step(BOTH, "a"), step(BOTH, "b"));
		Shellcheck.assertClean(root.resolve("out/n1/next.sh"));
		site.assertOnlySays(1, "n2", script("n1"), "this bundle is for n1, but this machine is n2");
		site.assertOnlySays(0, "n2", script("n2") + " --list", "[ ] 2. b");
		site.shell("cp -r out/n1 copy; echo >> copy/next/build");
		site.assertOnlySays(1, "n1", "sh ~/copy/next.sh", "the bundle is damaged");
		site.assertOnlySays(2, "n2", script("n2") + " 1-482", "unknown argument 1-482");

		site.next("n1", "", "");
		site.assertOnlySays(0, "n1", script("n1") + " --list", "[x] 2. b");
		site.assertOnlySays(1, "n1", "flock /var/lib/clusterwright-next/c/lock " + script("n1"), "running already");
		site.shell("echo VERSION_ID=13 > n2/etc/os-release");
		site.assertOnlySays(1, "n2", script("n2"), "this bundle is for Debian 12");
	}

	@Test
	void aBuildLeavesAClusterWithServicesAlone() throws IOException {
		export(step(BOTH, "a"));
		site.run("n2", "sh " + site.bundle("n2") + "/install.sh --yes", "").assertOk();
		site.shell("mkdir -p n1/var/lib/pacemaker/cib; printf '<cib>\\n<primitive id=\"a\"\\n class=\"ocf\"/></cib>' "
				+ "> n1/var/lib/pacemaker/cib/cib.xml");
		site.assertOnlySays(1, "n1", script("n1") + " --build", "has its services already");
		site.assertOnlySays(3, "n2", script("n2") + " --build", "The build starts over");
		site.shell("sed -i 's/cluster_name: c/&2/' n2/etc/corosync/corosync.conf");
		site.assertOnlySays(1, "n2", script("n2") + " --build", "belongs to another cluster");
	}

	@Test
	void aFailureBeforeTheEndOfAChainStopsIt() throws IOException {
		export(SiteStep.run(FIRST, "Mend", "for i in 1; do\n  true\ndone\ntest -e ~/mended && true\n" + note("a")));
		assertSays(1, "\"Mend\" in", site.next("n1", "", YES));
		assertEquals(List.of(), site.log());
		site.shell("touch mended");
		assertSays(3, ASKS_FOR_KEY, site.install("n1"));
		assertEquals(List.of("a n1"), site.log());
	}

	@Test
	void aFailureInASubshellThatStopsAtErrorsStopsIt() throws IOException {
		export(SiteStep.run(FIRST, "Fail", "(\nset -e\nfalse\n" + note("a") + "\n)"));
		assertEquals(1, site.next("n1", "", YES).exit());
		assertEquals(List.of(), site.log());
	}

	@Test
	void aStepGetsTheSystemsGpg() throws IOException {
		Tool.require("gpg");
		export(SiteStep.run(FIRST, "Unseal", "gpg --version | grep GnuPG\n" + note("a")));
		site.install("n1");
		assertEquals(List.of("a n1"), site.log());
	}

	@Test
	void aQuestionNeedsItsAnswer() throws IOException {
		export(new SiteStep(Kind.ASK, BOTH, "One", "true", "needless"),
				new SiteStep(Kind.ASK, BOTH, "Two", "false", "Is it safe?"), step(FIRST, "a"));
		for (String input : List.of("", "\ny\nno\nyes\n")) {
			assertFalse(assertSays(3, "Is it safe?", site.next("n1", "", input)).output().contains("needless"));
		}
		assertEquals(List.of(), site.log());
		site.next("n1", "", "yes\n");
		assertEquals(List.of("a n1"), site.log());
	}

	@Test
	void aRebootThatHasNotHappenedIsAskedForAgain() throws IOException {
		export(new SiteStep(Kind.REBOOT, FIRST, "Reboot", "", ""), step(FIRST, "end"));
		for (int run = 0; run < 2; run++) {
			assertSays(3, "n1 reboots now", site.next("n1", "", YES));
		}
		site.shell("test -f n1/" + NEW);
		site.install("n1");
		assertEquals(List.of("end n1"), site.log());
	}
}
