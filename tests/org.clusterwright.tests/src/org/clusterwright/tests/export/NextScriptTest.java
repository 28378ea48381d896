package org.clusterwright.tests.export;

import static org.clusterwright.tests.export.SiteNodes.YES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.document.SiteStep.Order;
import org.clusterwright.tests.Shellcheck;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real next.sh with made-up steps. "releng/bed machines" runs it with those of a real build. */
@StartsPrograms
class NextScriptTest {
	private static final List<String> BOTH = List.of("n1", "n2");
	private static final List<String> FIRST = List.of("n1");
	private static final String COMPLETE = "All steps are done";
	private static final long SEED = Long.getLong("seed", 1);

	@TempDir
	Path root;
	private SiteNodes site;

	private static String note(String word) {
		return "echo " + word + " $(uname -n) >> ~/log";
	}

	private static SiteStep step(Order order, List<String> nodes, String word) {
		return SiteStep.run(order, nodes, note(word)).withTitle(word);
	}

	private void export(SiteStep... steps) throws IOException {
		site = new SiteNodes(root, 2);
		site.exportBuild(List.of(steps));
	}

	private String script(String node) {
		return "sh " + site.bundle(node) + "/next.sh";
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void eachStepRunsOnceAndInOrderWhereverItIsKilled(int count) throws IOException {
		site = new SiteNodes(root, count);
		Random random = new Random(SEED + count);
		List<SiteStep> steps = new ArrayList<>();
		for (int i = 0; i < 10; i++) {
			List<String> nodes = random.nextInt(3) > 0 ? site.names : List.of(site.names.get(random.nextInt(count)));
			String mark = "/var/tmp/killed" + i;
			String kill = "[ -e " + mark + " ] || { touch " + mark + "; echo killed here; kill -KILL 0; }\n";
			Order order = List.of(Order.LOCAL, Order.ORDERED, Order.ONCE).get(random.nextInt(3));
			steps.add(SiteStep.run(order, nodes, (random.nextBoolean() ? kill : "") + note("" + i)));
		}
		site.exportBuild(steps);
		site.follow("n1", "", COMPLETE);

		List<String> log = site.log();
		assertEquals(steps.stream().mapToInt(step -> step.order() == Order.ONCE ? 1 : step.nodes().size()).sum(),
				log.size(), log.toString());
		assertEquals(log.size(), log.stream().distinct().count(), log.toString());
		for (int at = 0; at < log.size(); at++) {
			String[] now = log.get(at).split(" ");
			for (String later : log.subList(at + 1, log.size())) {
				int other = Integer.parseInt(later.split(" ")[0]);
				boolean mayOvertake = steps.get(Integer.parseInt(now[0])).order() == Order.LOCAL
						&& log.subList(0, at).contains(other + " " + now[1]);
				assertTrue(other >= Integer.parseInt(now[0]) || mayOvertake, log.toString());
			}
		}
		for (String node : site.names) {
			site.next(node, "", "").assertOk();
		}
		assertEquals(log, site.log());
	}

	@Test
	void aMistakeGetsAMessageAndChangesNothing() throws IOException {
		export(step(Order.ORDERED, BOTH, "a"), step(Order.ORDERED, BOTH, "b"));
		Shellcheck.assertClean(root.resolve("out/n1/next.sh"));
		site.assertOnlySays(1, "n2", script("n1"), "this bundle is for n1, but this machine is n2");
		site.next("n2", "", "");
		site.assertOnlySays(3, "n2", script("n2"), "It is not this node's turn yet. Run this on n1");
		site.assertOnlySays(0, "n2", script("n2") + " --list", "[ ] 2. b");
		site.shell("cp -r out/n1 copy; echo >> copy/next/build");
		site.assertOnlySays(1, "n1", "sh ~/copy/next.sh", "the bundle is damaged");

		String code = SiteNodes.code(site.next("n1", "", YES));
		site.assertOnlySays(1, "n1", script("n1") + " " + code, "is for another node");
		site.assertOnlySays(1, "n2", script("n2") + " " + code.replace("1-", "3-"), "is mistyped");
		site.assertOnlySays(2, "n2", script("n2") + " yes", "is no code");
		site.assertOnlySays(3, "n1", script("n1"), "If you have not done so yet, run this on n2");
		site.assertOnlySays(1, "n1", "flock /var/lib/clusterwright-next/c/lock " + script("n1"), "running already");
		site.shell("echo VERSION_ID=13 > n2/etc/os-release");
		site.assertOnlySays(1, "n2", script("n2") + " " + code, "this bundle is for Debian 12");
	}

	@Test
	void aBuildLeavesAClusterWithServicesAlone() throws IOException {
		export(step(Order.ORDERED, BOTH, "a"));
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
		export(SiteStep.run(Order.ORDERED, FIRST, "for i in 1; do\n  true\ndone\ntest -e ~/mended && true\n"
				+ note("a")).withTitle("Mend"));
		Tool.Result failed = site.next("n1", "", YES);
		assertEquals(1, failed.exit(), failed.output());
		assertTrue(failed.output().contains("\"Mend\" in"), failed.output());
		assertEquals(List.of(), site.log());
		site.shell("touch mended");
		site.follow("n1", "", COMPLETE);
		assertEquals(List.of("a n1"), site.log());
	}

	@Test
	void aFailureInASubshellThatStopsAtErrorsStopsIt() throws IOException {
		export(SiteStep.run(Order.ORDERED, FIRST, "(\nset -e\nfalse\n" + note("a") + "\n)"));
		assertEquals(1, site.next("n1", "", YES).exit());
		assertEquals(List.of(), site.log());
	}

	@Test
	void aStepGetsTheSystemsGpg() throws IOException {
		Tool.require("gpg");
		export(SiteStep.run(Order.ORDERED, FIRST, "gpg --version | grep GnuPG\n" + note("a")));
		site.follow("n1", "", COMPLETE);
		assertEquals(List.of("a n1"), site.log());
	}

	@Test
	void aQuestionNeedsItsAnswer() throws IOException {
		export(SiteStep.of(Kind.ASK, Order.ONCE, BOTH, "true").withText("needless"),
				SiteStep.of(Kind.ASK, Order.ONCE, BOTH, "false").withText("Is it safe?"),
				step(Order.ORDERED, FIRST, "a"),
				SiteStep.of(Kind.OFFER, Order.ONCE, BOTH, note("offered")).withTitle("Test it"));
		for (String input : List.of("", "\ny\nno\nyes\n")) {
			Tool.Result result = site.next("n1", "", input);
			assertEquals(3, result.exit(), result.output());
			assertTrue(result.output().contains("Is it safe?") && !result.output().contains("needless"));
		}
		assertEquals(List.of(), site.log());
		assertTrue(site.next("n1", "", "yes\nlater\n").assertOk().output().contains("put these off:\n  - Test it"));
		assertEquals(List.of("a n1"), site.log());
	}

	@Test
	void whatARebootEndsIsStartedAgainUntilItIsReleased() throws IOException {
		SiteStep reboot = SiteStep.of(Kind.REBOOT, Order.ORDERED, FIRST, "");
		export(SiteStep.keep("mounted", FIRST, note("mount")), step(Order.ORDERED, FIRST, "fill"), reboot,
				step(Order.ORDERED, FIRST, "unmount").withState("mounted"), reboot, step(Order.ORDERED, FIRST, "end"));
		// A reboot that has not happened is asked for again.
		for (int run = 0; run < 2; run++) {
			assertTrue(site.next("n1", "", YES).output().contains("n1 reboots now"));
		}
		site.follow("n1", "", COMPLETE);
		assertEquals(List.of("mount n1", "fill n1", "mount n1", "unmount n1", "end n1"), site.log());
	}

	@Test
	void aStepForBothAtOnceMustEndOnBothBeforeTheNext() throws IOException {
		export(SiteStep.run(Order.TOGETHER, BOTH, "[ $(uname -n) = n2 ] || [ -e ~/mended ]\n" + note("a")),
				step(Order.ORDERED, List.of("n2"), "b"));
		Tool.Result first = site.next("n1", "", YES);
		assertEquals(1, first.exit(), first.output());
		assertTrue(first.output().contains("Leave this one running"), first.output());
		String code = SiteNodes.code(site.next("n2", SiteNodes.code(first), YES));
		assertEquals(List.of("a n2"), site.log());
		site.shell("touch mended");
		site.follow("n1", code, COMPLETE);
		assertEquals(List.of("a n2", "a n1", "b n2"), site.log());
	}

	@Test
	void nodesThatPrintDifferentThingsDoNotGoOn() throws IOException {
		export(SiteStep.of(Kind.COMPARE, Order.LOCAL, BOTH, "cat /etc/uid").withText("Use usermod."),
				step(Order.ORDERED, BOTH, "a"));
		site.shell("echo 101 > n1/etc/uid; echo 102 > n2/etc/uid");
		Tool.Result second = site.next("n2", SiteNodes.code(site.next("n1", "", YES)), YES);
		assertEquals(1, second.exit(), second.output());
		assertTrue(second.output().contains("Use usermod."), second.output());
		assertEquals(List.of(), site.log());
		site.shell("echo 102 > n1/etc/uid");
		site.follow("n1", "", COMPLETE);
	}

	@Test
	void theTypedKeyGivesBothNodesTheSameSecretsAndIsNotKept() throws IOException {
		export(SiteStep.of(Kind.PAIR, Order.LOCAL, BOTH, ""), SiteStep.run(Order.ORDERED, BOTH,
				"write_key /etc/one 256\nwrite_key /etc/other 256\npcs_password > /etc/password"));
		site.shell("echo earlier > n2/etc/one");
		Tool.Result first = site.next("n1", "", YES);
		String key = first.output().replaceFirst("(?s).*secret: (\\S+).*", "$1");
		String mistyped = (key.startsWith("2") ? "3" : "2") + key.substring(1, key.length() - 1);
		Tool.Result second = site.next("n2", SiteNodes.code(first),
				mistyped + "\n" + key.toLowerCase().replace('-', ' ').replace('0', 'o') + "\n");
		assertTrue(second.output().contains("That is not the key"), second.output());
		site.follow("n1", SiteNodes.code(second), COMPLETE);

		site.shell("cmp n1/etc/one n2/etc/one; cmp n1/etc/password n2/etc/password; grep -x earlier n2/etc/one.~1~");
		assertEquals("600 256\n", site.shell("stat -c '%a %s' n1/etc/one"));
		assertNotEquals(site.shell("cksum < n1/etc/one"), site.shell("cksum < n1/etc/other"));
		assertTrue(Integer.parseInt(site.shell("gzip -9 < n1/etc/one | wc -c").strip()) > 256);
		assertFalse(site.shell("cat $(find n?/var -type f)").contains(key.replace("-", "")));
	}

	@Test
	void firstDataThatWasInterruptedIsMovedAwayOnlyIfThePersonSaysSo() throws IOException {
		export(SiteStep.run(Order.ORDERED, FIRST, "put_first_data /var/db database 'rmdir /var/db/lost+found && "
				+ "mkdir /var/db/data && { [ -e ~/once ] || { touch ~/once; echo killed here; kill -KILL 0; }; }'"),
				SiteStep.run(Order.ORDERED, FIRST, "put_first_data /var/full database '" + note("never") + "'"));
		site.shell("mkdir -p n1/var/db/lost+found n1/var/db/copied n1/var/full; touch n1/var/full/table");
		site.next("n1", "", "");
		assertEquals(1, site.next("n1", "", YES).exit());
		site.shell("ls -d n1/var/db/data");
		site.next("n1", "", "redo\n").assertOk();
		assertEquals("copied\ndata\n", site.shell("ls n1/var/db"));
		site.shell("ls -d n1/var/lib/clusterwright-next/c/*/interrupted.*/data");
		assertEquals(List.of(), site.log());
	}

	@Test
	void firstDataThatAPersonHasRestoredCanBeKept() throws IOException {
		export(SiteStep.run(Order.ORDERED, FIRST, "put_first_data /var/db database false"));
		site.shell("mkdir n1/var/db");
		assertEquals(1, site.next("n1", "", YES).exit());
		site.shell("echo rows > n1/var/db/table");
		site.next("n1", "", "keep\n").assertOk();
		assertEquals("rows\n", site.shell("cat n1/var/db/table"));
	}

	@Test
	void theKeyOfAnEarlierAttemptIsRefused() throws IOException {
		SiteStep pair = SiteStep.of(Kind.PAIR, Order.LOCAL, BOTH, "");
		export(pair, step(Order.ORDERED, BOTH, "a"));
		// A drawn key would fit the next export by chance, once in 1,024 times.
		site.standIn("od", "seq 26");
		String key = site.next("n1", "", YES).output().replaceFirst("(?s).*secret: (\\S+).*", "$1");
		site.shell("rm -r out");
		site.exportBuild(List.of(pair, step(Order.ORDERED, BOTH, "b")));
		Tool.Result second = site.next("n2", SiteNodes.code(site.next("n1", "", YES)), key + "\n");
		assertTrue(second.output().contains("That is not the key"), second.output());
	}
}
