package org.clusterwright.tests.runbook;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SBD, repositories and kernel modules: what the design, its files and the runbook must agree on. */
class ClusterBuildTest {
	private static final String QNETD = Designs.read("examples/qnetd.cluster");

	private static String withWatchdog(String timeout, String qdevice) {
		return QNETD.replace("qdevice { host qnetd }", "qdevice { host qnetd " + qdevice + " }\n"
				+ "pacemaker { option stonith-watchdog-timeout " + timeout + " }");
	}

	private static String runbook(String design) {
		return Books.of("design", design).runbook().markdown();
	}

	@ParameterizedTest
	@CsvSource({ "10, '', ERROR", "40, '', ERROR", "70, '', ''", "'\"-1\"', '', ''",
			"70, sync-timeout 60s, ERROR" })
	void survivorsWaitTwiceTheWatchdogsTimeout(String timeout, String qdevice, String severity) {
		List<Finding> findings = Designs.LANGUAGE.validate(withWatchdog(timeout, qdevice)).findings();
		assertEquals(severity, findings.stream().filter(f -> f.code() == Code.SBD_TIMEOUT)
				.map(f -> f.severity().name()).findFirst().orElse(""));
	}

	@ParameterizedTest
	@CsvSource({ "35s, false", "10s, true" })
	void noFailoverIsPromisedIfSbdNeverTrustsQuorum(String timeout, boolean isUnknown) {
		EffectiveCluster cluster = Designs.effective(withWatchdog("70", "")
				.replace("qdevice {", "sbd { timeout " + timeout + " }\nqdevice {")
				.replaceAll("(?m)^\\s*(method|fence-device) [^}]*}", ""));
		Verdict verdict = WhatIf.of(cluster).failure(List.of(Parts.of(cluster).named("node1").orElseThrow())).verdict();
		assertEquals(isUnknown ? Verdict.UNKNOWN : Verdict.FAILOVER, verdict);
	}

	@Test
	void theWatchdogOutlastsTheQuorumDevicesSync() {
		assertHas(runbook(withWatchdog("70", "")), "sbd enable watchdog=/dev/watchdog SBD_WATCHDOG_TIMEOUT=35\n");
	}

	@ParameterizedTest
	@CsvSource({ "'', , true", "node c, , false", "node c  node d, 1, false",
			"node c  node d  votequorum { auto-tie-breaker no }, 0, true",
			"votequorum { auto-tie-breaker yes }, 1, false",
			"node c  node d  qdevice { host q.example.com }, , false" })
	void anEvenSplitHasATieBreaker(String more, String tieBreaker, boolean warned) {
		String design = "cluster c { stack el9  pacemaker { option stonith-watchdog-timeout 70 }  node a  node b  "
				+ more + " }";
		EffectiveCluster cluster = Designs.effective(design);
		assertEquals(Optional.ofNullable(tieBreaker),
				CorosyncTree.of(cluster).child("quorum").orElseThrow().value("auto_tie_breaker"));
		assertEquals("1".equals(tieBreaker), cluster.failover().winsTie(cluster.nodes().subList(0, 1)));
		assertEquals(warned, Designs.codes(design).contains("sbd-even-split"));
	}

	@Test
	void theRunbookPromisesSshOnlyInZonesThatHaveIt() {
		String design = Designs.read("testdata/machines/el9.cluster");
		EffectiveCluster cluster = Designs.effective(design);
		assertEquals(List.of("/etc/firewalld/zones/replication.xml"),
				NativeFormats.of(cluster.stack()).stream().flatMap(format -> format.generate(cluster).stream())
						.filter(file -> !file.content().text().contains("<service name=\"ssh\"/>"))
						.map(file -> file.path().text()).filter(path -> path.contains("/zones/")).distinct().toList());
		assertHas(runbook(design), "Each zone but `replication` also lets");
	}

	@Test
	void el9EnablesItsRepositoriesAndBootsTheCurrentKernelFirst() {
		String text = runbook(QNETD.replace("stack debian12", "stack el9").replace("start drbd files {",
				"start openldap directory\nstart agent a { type ocf:heartbeat:anything }\nstart drbd files {"));
		int from = 0;
		for (String part : List.of("dnf --refresh upgrade && reboot", "dnf install epel-release", "openldap-servers",
				"is known for `ocf:heartbeat:anything`", "modinfo -F version drbd",
				"--set-enabled highavailability\ndnf install pcs corosync-qnetd")) {
			from = text.indexOf(part, from);
			assertTrue(from >= 0, part);
		}
		assertFalse(runbook(QNETD).contains("upgrade && reboot"));
	}

	@Test
	void theFenceTestsNameWhatElseTheLogMayShow() {
		String plan = Books.of("nfs", Designs.read("examples/nfs.cluster")).testPlan().markdown();
		// One of the two nodes has a delay, and each has a test in which its BMC fails.
		assertEquals(2, Books.count(plan, "empty value in mapping"));
		assertEquals(2, Books.count(plan, "Either\\s+line\\s+passes"));
	}
}
