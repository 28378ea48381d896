package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.Settling;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.run.Heartbeat;
import org.clusterwright.apply.state.Design;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The wait for a controller that idles although the scheduler has work. releng/bed operate meets the real one. */
@StartsPrograms
class SettlingTest {
	private static final String TIME_OUT = "echo $(($(cat clock) + 300)) > clock; echo Timeout occurred >&2; exit 124";
	private static final String PENDING = "printf 'Pending actions:\\n\\tAction 22: spool_start_0\\ton ctl1\\n'; ";
	private static final String FIRST_RECHECK = "--name clusterwright-recheck --update 1";
	private static final String DELETION = "--name clusterwright-recheck --delete";

	private static Design design;
	private static String settled;

	private OperatedCluster cluster;

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		String text = Designs.read("examples/postgresql.cluster");
		design = SimulatedCluster.design(text);
		settled = new SimulatedCluster(text, directory).survey(text).state().cib().orElseThrow().xml();
	}

	@BeforeEach
	void reset(@TempDir Path directory) throws IOException {
		cluster = new OperatedCluster(design, settled, directory);
		cluster.shell("date +%s > clock");
		cluster.program("date", "[ \"$1\" != +%s ] || exec cat clock\nexec /bin/date \"$@\"");
		cluster.program("attrd_updater", "echo \"$*\" >> calls");
		controllerIs("S_IDLE");
	}

	/** In the words of Pacemaker 2.1.5. */
	private void controllerIs(String state) throws IOException {
		cluster.program("crmadmin", "case $* in --dc_lookup) echo Designated Controller is: node2 ;;\n"
				+ "'--status node2') echo Controller on node2 in state " + state + ": ok ;; esac");
	}

	private void assertSettlesAfterARecheck(Kind kind, String subject, String node) throws IOException {
		cluster.onWait("[ -e calls ] || { " + TIME_OUT + "; }\n" + OperatedCluster.SIMULATE);
		assertEquals(List.of(), cluster.run(cluster.plan(kind, subject, node)).problems());
		assertEquals(List.of(FIRST_RECHECK, DELETION), cluster.calls());
	}

	private NodeShell.Result settle() throws IOException {
		return cluster.shell("set -e\n" + Settling.prepared(CibPush.SETTLE));
	}

	@Test
	void theWaitBeforeAResultIsReadStartsTheNextTransition() throws IOException {
		assertSettlesAfterARecheck(Kind.DISABLE, "db", "");
	}

	@Test
	void soDoesAWaitAmongAStepsCommands() throws IOException {
		assertSettlesAfterARecheck(Kind.STANDBY, "", "node1");
	}

	@Test
	void aRunningTransitionIsNotAborted() throws IOException {
		controllerIs("S_TRANSITION_ENGINE");
		cluster.onWait(TIME_OUT);
		assertEquals(new NodeShell.Result(124, "", "Timeout occurred\n"), settle());
		assertEquals(List.of(), cluster.calls());
	}

	@Test
	void aClusterThatNeverSettlesIsAskedOnlyThreeTimes() throws IOException {
		cluster.onWait(TIME_OUT);
		assertEquals(124, settle().exit());
		assertEquals(List.of("1", "2", "3", DELETION),
				cluster.calls().stream().map(call -> call.replaceFirst(".*--update ", "")).toList());
	}

	@Test
	void aFailureIsNoTimeout() throws IOException {
		cluster.onWait("echo Not connected >&2; exit 102");
		assertEquals(new NodeShell.Result(102, "", "Not connected\n"), settle());
		assertEquals(List.of(), cluster.calls());
	}

	@Test
	void whatAnIdleControllerWillNotRunIsNamedAndNotAwaited() throws IOException {
		cluster.onWait(PENDING + TIME_OUT);
		assertEquals(new NodeShell.Result(0, "Waiting for spool_start_0 on ctl1\n".repeat(4)
				+ "The controller is idle, and will not run spool_start_0 on ctl1\n", ""), settle());
	}

	@Test
	void anAttemptToFenceIsNamedInsteadOfWhatWaitsForIt() throws IOException {
		cluster.program("crm_mon",
				"cat <<'END'\n" + Designs.read("testdata/status/troubles/confirmed/node1-services.txt") + "END");
		cluster.onWait("[ ! -e calls ] || exit 0; " + PENDING + TIME_OUT);
		assertEquals("Waiting for the attempt to fence node2.example.com to end\n", settle().output());
	}

	@Test
	void onlyAnUnawaitedResourceEndsTheWaitEarly() throws IOException {
		controllerIs("S_TRANSITION_ENGINE");
		cluster.onWait(PENDING + TIME_OUT);
		assertEquals(0, cluster.shell(Settling.prepared("unawaited=spool\n" + CibPush.SETTLE)).exit());
		assertEquals(124, cluster.shell(Settling.prepared("unawaited=spoo\n" + CibPush.SETTLE)).exit());
	}

	@Test
	void aQuestionForADeadControllerIsGivenUpAndTheLossIsTold() throws IOException {
		cluster.program("crmadmin", "exec sleep 9999");
		cluster.program("crm_node", "if [ -e died ]; then echo 'node1 '; else echo 'node1 node2 '; fi");
		cluster.onWait("[ ! -e died ] || exit 0; : > died; " + TIME_OUT);
		assertEquals(new NodeShell.Result(0, "node2 has left the cluster\n", ""), settle());
	}

	@Test
	void onlyAWatchedResourceThatHasFailedForGoodEndsTheWait() throws IOException {
		for (String failure : List.of("db_fs INFINITY 0", "db_fs 3 0", "db_fs 2 9", "db INFINITY 9")) {
			String[] words = failure.split(" ");
			String count = "crm_attribute -t status -N node2.example.com -n 'fail-count-" + words[0] + "#start_0' ";
			cluster.program("cibadmin", "/usr/sbin/cibadmin \"$@\" || { : > looked; exit 1; }");
			cluster.onWait("until [ -e looked ]; do sleep 0.1; done; rm looked; exit 9");
			cluster.shell("rm -f looked; " + count + "-v " + words[1]);
			assertEquals(Integer.parseInt(words[2]), cluster.shell(Settling
					.prepared(Settling.watching(List.of("db_fs", "db_ip")) + CibPush.SETTLE)).exit(), failure);
			cluster.shell(count + "-D");
		}
	}

	@Test
	void aSilenceIsBrokenWithWhatIsUnderWay() {
		List<String> log = new CopyOnWriteArrayList<>();
		Heartbeat heartbeat = new Heartbeat(log::add, Duration.ofMillis(5));
		heartbeat.start("a step");
		heartbeat.log("node1# reboot");
		Wait.until("a sign of life", () -> log.getLast().endsWith(" s after: node1# reboot"));
		heartbeat.stop();
	}
}
