package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.DESIGN;
import static org.clusterwright.tests.apply.RecordedCluster.NEW_SECRETS;
import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.RecordedCluster.REBOOTING;
import static org.clusterwright.tests.apply.RecordedCluster.RESTARTING;
import static org.clusterwright.tests.apply.RecordedCluster.TEXT;
import static org.clusterwright.tests.apply.Refusals.refusedProposal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.desk.ChangeDesk;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps an apply from starting, from resuming, and from being called done. */
@StartsPrograms
class ApplyGuardsTest {
	private static final String HOSTS = "file /etc/hosts";
	static final ApplyProgress SILENT = new ApplyProgress() {
		@Override
		public void stepStarted(int index, Step step) {
			// The outcome tells enough.
		}

		@Override
		public void stepDone(int index, Step step) {
			// The outcome tells enough.
		}

		@Override
		public void log(String line) {
			// The outcome tells enough.
		}
	};

	@TempDir
	Path directory;
	private RecordedCluster cluster;

	@BeforeEach
	void start() {
		cluster = new RecordedCluster("built", directory);
	}

	private static void assertRefused(String words, Executable work) {
		String message = assertThrows(Refusal.class, work).getMessage();
		assertTrue(message.contains(words), message);
	}

	private ApplyOutcome apply(Proposal proposal, Consent... consents) throws IOException {
		return cluster.changes.apply(proposal, Set.of(consents), SILENT);
	}

	/** A plan of one file, after which the cluster is as recorded. */
	private Proposal repair() throws IOException {
		cluster.edit("node1", HOSTS, "192.168.10.50", "192.168.10.51");
		return cluster.plan(DESIGN);
	}

	@Test
	void eachConsentCoversOnlyItself() throws IOException {
		Proposal outage = cluster.plan(RecordedCluster.changed("port 7789", "port 7790"));
		assertRefused("must each be agreed to", () -> apply(outage, Consent.DESTROYED_DATA));
		cluster.become("blank");
		assertRefused("must each be agreed to", () -> apply(cluster.plan(DESIGN, NEW_SECRETS), Consent.OUTAGE));
		assertRefused("no value for the secret bmc", () -> apply(cluster.plan(DESIGN), Consent.DESTROYED_DATA));
		assertEquals(List.of(), cluster.scripts);
	}

	@Test
	void whatHappensWhileTheUserReadsThePlanCounts() throws IOException {
		Proposal proposal = cluster.plan(RESTARTING);
		cluster.edit("node2", "storage", " disk:UpToDate", " disk:Inconsistent");
		assertRefused("not up to date on node2", () -> apply(proposal));
		assertRefused("not up to date on node2", () -> apply(refusedProposal(() -> cluster.plan(RESTARTING))));
		cluster.become("built");
		cluster.edit("node2", "packages", "(?m)^pcs .*\n", "");
		assertRefused("no longer those of the plan: ", () -> apply(proposal));
		cluster.reply("taken=", 3, "1f2e\nroot@desk\n2026-01-01T00:00:00Z\n1767225600\n");
		assertRefused("root@desk has held the lock", () -> apply(proposal));
		assertFalse(cluster.hasRun("entry.json"));
	}

	@Test
	void doneMeansReadBackAndRunning() throws IOException {
		ApplyOutcome unchanged = apply(repair());
		assertTrue(unchanged.isResumable() && unchanged.failure().orElseThrow().contains("left to do: Install files"));

		cluster.after("sh install.sh", () -> cluster.become("built"));
		ApplyOutcome done = apply(cluster.plan(DESIGN));
		assertEquals(JournalEntry.DONE, done.entry().outcome(), done.toString());
		assertEquals(List.of(), done.warnings());

		cluster.after("sh install.sh", () -> {
			cluster.become("built");
			RunningStepsTest.failExport(cluster);
		});
		ApplyOutcome down = apply(repair());
		assertTrue(!down.isResumable() && down.failure().orElseThrow()
				.contains("files_export-exportfs of files does not run"));
		assertEquals(JournalEntry.FAILED, down.entry().outcome());
		assertRefused("exportfs failed", () -> apply(refusedProposal(() -> cluster.plan(DESIGN))));
	}

	@Test
	void anApplyThatLeavesARestartPendingSaysSo() throws IOException {
		cluster.after("sh install.sh", () -> {
			cluster.become("built");
			cluster.answer("node1", "restarts", "files_server-nfsserver restart /etc/exports\n");
			cluster.sections("node1").compute("asked", (_, list) -> "restarts\n" + list);
		});
		ApplyOutcome outcome = apply(repair());
		assertTrue(outcome.failure().isEmpty() && outcome.isRestartPending(), outcome.toString());
		assertTrue(outcome.warnings().getFirst().contains("operate FILE restart files"), outcome.toString());
	}

	private SavedPlan interrupted(Design design, boolean isOfRelease) throws IOException {
		SavedPlan saved = SavedPlan.of(cluster.plan(design), Place.SITE, Optional.empty());
		if (isOfRelease) {
			saved.plan().getAsJsonArray("steps").forEach(step -> step.getAsJsonObject().keySet()
					.removeAll(Set.of("kind", "nodes", "drbdResources", "preconditions", "edits")));
		}
		recordFailure(saved);
		return saved;
	}

	private void recordFailure(SavedPlan saved) {
		NODES.forEach(node -> cluster.answer(node, "entry",
				new JournalEntry(1, 2, "root", "1", "2", JournalEntry.FAILED, 1, 0, saved.id(), "", List.of()).json()));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aSavedPlanGoesOnOnlyWithWhatItSaid(boolean isOfRelease) throws IOException {
		SavedPlan saved = interrupted(REBOOTING, isOfRelease);
		cluster.become("standby");
		cluster.answer("node1", "marks", Marks.STANDBY + "\n");
		recordFailure(saved);
		Proposal rest = cluster.plan(REBOOTING);
		assertEquals(List.of(), rest.plan().obstacles());
		saved.check(rest);

		cluster.edit("node2", HOSTS, "\\z", "192.168.10.77 backup\n");
		assertRefused(isOfRelease ? "change more in the step" : "change /etc/hosts on node2",
				() -> saved.check(cluster.plan(REBOOTING)));
		RunningStepsTest.failExport(cluster);
		assertRefused("an outage", () -> saved.check(cluster.plan(REBOOTING)));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aSavedPlanKeepsAnEditOfAFileThatItHasJustInstalled(boolean isOfRelease) throws IOException {
		String installed = cluster.sections("node1").get(HOSTS);
		repair();
		SavedPlan saved = interrupted(DESIGN, isOfRelease);
		cluster.sections("node1").put("before active/etc/hosts", cluster.sections("node1").get(HOSTS));
		cluster.answer("node1", HOSTS, installed);
		saved.check(cluster.plan(DESIGN));
		cluster.answer("node1", HOSTS, installed + "192.168.10.77 backup\n");
		assertRefused("which it did not say", () -> saved.check(cluster.plan(DESIGN)));
	}

	@Test
	void aSavedPlanTakesOnNoOtherKindOfWork() throws IOException {
		SavedPlan saved = interrupted(RESTARTING, false);
		cluster.edit("node2", "packages", "(?m)^pcs .*\n", "");
		assertRefused("Install packages", () -> saved.check(cluster.plan(RESTARTING)));
		saved.plan().getAsJsonArray("steps").add(7);
		assertRefused("cannot be read", () -> saved.check(cluster.plan(RESTARTING)));
	}

	@Test
	void theHistoryIsReadOnlyFromTheRightClusterAndInAKnownFormat() throws IOException {
		cluster.reply("000007/design.cluster", 1, "");
		assertRefused("no entry 7", () -> cluster.changes.designOf(DESIGN, 7));
		cluster.reply("000001/design.cluster", 0, "cluster {");
		assertRefused("has errors in this version", () -> cluster.changes.earlierDesign(DESIGN, List.of(), 1));
		cluster.edit("node2", "file /etc/corosync/corosync.conf", "cluster_name: .*", "cluster_name: other");
		assertRefused("belongs to the cluster other", () -> cluster.changes.history(DESIGN));
		cluster.editAll("entry", "\"formatVersion\": 1", "\"formatVersion\": 2");
		assertRefused("a newer Clusterwright", () -> cluster.plan(DESIGN));
	}

	@Test
	void theDesktopAppliesAPlanOnlyWhereItWasMade() throws IOException {
		ChangeDesk site = new ChangeDesk(() -> Designs.LANGUAGE, cluster, Place.SITE, Optional.empty(),
				Optional.empty());
		ChangeDesk practice = new ChangeDesk(() -> Designs.LANGUAGE, cluster, Place.PRACTICE, Optional.empty(),
				Optional.empty());
		PlanReport rehearsed = practice.plan(TEXT, Map.of(), 0);
		assertRefused("never applied to SITE", () -> site.apply(rehearsed, Set.of(), SILENT));
		assertRefused("the design has errors", () -> site.plan("cluster {", Map.of(), 0));
	}

	/** A rollback's design may have other addresses than the nodes. */
	@Test
	void theDesktopLogsInWhereThePlanHasFoundTheNodes() throws IOException {
		Set<String> dialed = ConcurrentHashMap.newKeySet();
		ChangeDesk desk = new ChangeDesk(() -> Designs.LANGUAGE, node -> {
			dialed.add(node.address().orElseThrow());
			return cluster.open(node);
		}, Place.SITE, Optional.empty(), Optional.empty());
		PlanReport planned = desk.plan(TEXT, Map.of(), 0);
		assertEquals(dialed, Set.copyOf(planned.logins().stream().map(node -> node.address().orElseThrow()).toList()));
		dialed.clear();
		desk.apply(new PlanReport(planned.place(), planned.proposal(), planned.text(), planned.previous(),
				planned.stack(), planned.secretNames(), planned.lock(), planned.unfinished(), planned.isRecorded(),
				planned.affected(), planned.logins().stream()
						.map(node -> new DesignNode(node.name(), Optional.of("192.0.2.1"), Map.of())).toList()),
				Set.of(), SILENT);
		assertEquals(Set.of("192.0.2.1"), dialed);
	}

	@Test
	void aBuildThatLacksARepositoryShowsItsStepsAndDoesNotStart() throws IOException {
		cluster.become("blank");
		cluster.answer("node2", "repositories", "lacks pcs\nend\n");
		Proposal proposal = refusedProposal(() -> cluster.plan(DESIGN, NEW_SECRETS));
		assertEquals("Install packages", proposal.plan().steps().getFirst().title());
		assertRefused("no enabled repository has pcs", () -> apply(proposal, Consent.DESTROYED_DATA));
	}
}
