package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.PlanJson;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.review.Reviewer;
import org.clusterwright.apply.run.PlanRun;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Review.Undone;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a plan tells a colleague: what it deletes, starts and promotes, and whose work it undoes. */
@StartsPrograms
class PlanReviewTest {
	private static final String TEXT = edited(LivePlanTest.DESIGN, "service web",
			"protect yes\ntotem { token 5s }\nservice web");
	private static final String MAIL = "service mail { start ip 192.168.10.60/24 }";
	private static final String COROSYNC = "/etc/corosync/corosync.conf";
	/** Times of files, in seconds, against that of the user's own apply. */
	private static final int BEFORE = 100;
	private static final int DURING = 200;
	private static final int AFTER = 300;

	@TempDir
	Path directory;
	private SimulatedCluster cluster;

	private void start(String applied) throws IOException {
		cluster = new SimulatedCluster(applied, directory);
		answer("design", applied);
	}

	private void answer(String heading, String text) {
		List.of("one", "two").forEach(node -> cluster.answer(node, heading, text));
	}

	private void record(int number, String who, String file, String text) throws IOException {
		record(number, who, file, text, JournalEntry.DONE);
	}

	private void record(int number, String who, String file, String text, String outcome) throws IOException {
		String entry = new JournalEntry(1, number, who, "2026-03-0" + number + "T10:00:00Z", "", outcome, 3,
				0, "", "", List.of(), "", List.of(), List.of(), file, List.of(), "").json();
		Path folder = Files.createDirectories(directory.resolve("journal/00000" + number));
		Files.writeString(folder.resolve("entry.json"), entry);
		Files.writeString(folder.resolve("design.cluster"), text);
		answer("entry", entry);
	}

	private ChangePlan plan(String text) throws IOException {
		return plan(text, 0);
	}

	private ChangePlan plan(String text, int rollback) throws IOException {
		return reviewed(cluster.plan(text), rollback);
	}

	/** The nodes' journal is in the test's directory. */
	private ChangePlan reviewed(Proposal planned, int rollback) throws IOException {
		assertEquals(List.of(), planned.plan().obstacles());
		try (Shells shells = new Shells(node -> new NodeShell() {
			@Override
			public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
				return cluster.shells().query(node.name(), script.replace(Scripts.STATE, directory.toString())
						.replace("/var/lib/clusterwright/", directory + "/backups/")
						.replace("/var/lib/pacemaker/cib", directory + "/archive"));
			}

			@Override
			public void close() {
				// There is no connection.
			}
		})) {
			for (DesignNode node : DesignNode.of(planned.design().cluster())) {
				shells.add(node);
			}
			return Reviewer.review(Designs.LANGUAGE, shells,
					new Proposal("test", planned.inputs(), planned.result(), rollback, "/mine.cluster")).plan();
		}
	}

	private static List<String> undone(ChangePlan plan) {
		return plan.review().undone().stream().map(Undone::sentence).map(PlanReviewTest::plain).toList();
	}

	private static String plain(Object text) {
		return text.toString().replace("\u2192", ">");
	}

	@Test
	void deletingAServiceIsSaidAndNeedsConsentUnlessTheDesignWaivesIt() throws IOException {
		start(TEXT);
		String text = edited(TEXT, MAIL, "service www { start ip 192.168.10.70/24 { iflabel www } }");
		ChangePlan plan = plan(text);
		assertEquals("This change to shop stops and deletes mail, and starts www.", plan.summary());
		assertEquals("stops and deletes mail; starts www", plan.steps().getLast().effectText());
		assertEquals(Set.of(Consent.DELETED_SERVICE), Consent.neededFor(plan));
		assertEquals("[\"mail\"]", PlanJson.of(plan).get("deletes").toString());
		assertEquals(Set.of(Consent.DELETED_SERVICE), Consent.neededFor(plan(edited(text, "protect yes", ""))));
		assertEquals(Set.of(), Consent.neededFor(plan(edited(text, "protect yes", "protect no"))));
	}

	@Test
	void anOldDesignDoesNotLiftALaterProtection() throws IOException {
		String later = edited(TEXT, "protect yes", "");
		String old = edited(edited(TEXT, "protect yes", "protect no"), MAIL, "");
		start(later);
		record(1, "anna@desk", "", old);
		record(2, "ben@desk", "", later);
		assertEquals(Set.of(Consent.DELETED_SERVICE, Consent.UNDONE_CHANGE), Consent.neededFor(plan(old)));
		assertEquals(Set.of(Consent.DELETED_SERVICE), Consent.neededFor(plan(old, 1)));
	}

	@Test
	void aClusterThatWaivesProtectionIsRolledBackWithoutIt() throws IOException {
		start(edited(TEXT, "protect yes", "protect no"));
		assertEquals(Set.of(), Consent.neededFor(plan(edited(TEXT, MAIL, ""), 1)));
	}

	@Test
	void anotherAddressDeletesNoService() throws IOException {
		start(TEXT);
		ChangePlan plan = plan(edited(TEXT, "10.60/24", "10.61/24"));
		assertEquals("[mail: address 192.168.10.60 > 192.168.10.61]", plain(plan.changes()));
		assertEquals(List.of(), undone(plan));
		assertEquals(Set.of(), Consent.neededFor(plan));
	}

	@Test
	void aHandEditOfTheCibIsMarkedBesideTheUsersOwnChange() throws IOException {
		start(TEXT);
		cluster.operate(configuration -> {
			configuration.byId().get("ip-192.168.10.60").setPair("instance_attributes", "ip", "192.168.10.66");
			configuration.byId().get("bmc_one").setPair("instance_attributes", "passwd", "hunter2");
		});
		cluster.edit(configuration -> configuration.parent().set("update-user", "anna").set("update-origin", "two")
				.set("update-client", "cibadmin").set("cib-last-written", "Mon Mar  2 10:00:00 2026"));
		ChangePlan plan = plan(edited(TEXT, "51/24 {", "51/24 { iflabel www "));
		assertEquals(List.of("Undoes changes made to the CIB by hand (its last write, which may be another change: "
				+ "anna with cibadmin on two at Mon Mar  2 10:00:00 2026): "
				+ "primitive bmc_one: passwd (hidden) > (not set); "
				+ "primitive ip-192.168.10.60 of mail: ip 192.168.10.66 > 192.168.10.60."), undone(plan));
		assertTrue(plain(plan.changes()).matches(".*web: address 192.168.10.51/24 iflabel \\(not set\\) > www.*"
				+ "mail: .*192.168.10.66 > 192.168.10.60.*"), plan.changes().toString());
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan));
		assertFalse(PlanJson.of(plan).toString().contains("hunter2"));
	}

	@Test
	void aHandEditThatTheDesignHasTakenOverIsNotUndone() throws IOException {
		start(TEXT);
		cluster.operate(configuration -> configuration.byId().get("ip-192.168.10.60")
				.setPair("instance_attributes", "iflabel", "smtp"));
		ChangePlan plan = plan(edited(edited(TEXT, "60/24", "60/24 { iflabel smtp }"), "51/24 {",
				"51/24 { iflabel www "));
		assertEquals(List.of(), undone(plan));
		assertEquals("[web: address 192.168.10.51/24 iflabel (not set) > www]", plain(plan.changes()));
	}

	@Test
	void theOldValueIsTheClustersInTheDesignsWords() throws IOException {
		String labeled = edited(TEXT, "60/24", "60/24 { iflabel smtp }");
		start(labeled);
		cluster.operate(configuration -> configuration.byId().get("ip-192.168.10.60")
				.setPair("instance_attributes", "iflabel", "mx"));
		assertEquals("[mail: address 192.168.10.60/24 iflabel mx > post]",
				plain(plan(edited(labeled, "smtp", "post")).changes()));
	}

	/** An apply that was interrupted has seen the file too, so finishing it needs no consent. */
	@ParameterizedTest
	@ValueSource(strings = { JournalEntry.DONE, JournalEntry.UNFINISHED })
	void theFirewallOfAnEarlierReleaseIsNobodysEdit(String outcome) throws IOException {
		String path = "/etc/nftables.conf";
		start(TEXT);
		record(3, "ann", "", TEXT, outcome);
		cluster.answer("two", "file " + path,
				design(TEXT).text("two", path).replaceFirst("saddr [0-9.]+ udp", "saddr 192.168.10.0/24 udp"));
		// These are the day before that apply, and the day after it.
		cluster.answer("two", "modes", "644 1772445600 " + path + "\n");
		ChangePlan plan = plan(TEXT);
		assertEquals(List.of(), undone(plan));
		assertFalse(Consent.neededFor(plan).contains(Consent.UNDONE_CHANGE));
		cluster.answer("two", "modes", "644 1772618400 " + path + "\n");
		plan = plan(TEXT);
		assertEquals(1, undone(plan).size());
		assertTrue(Consent.neededFor(plan).contains(Consent.UNDONE_CHANGE));
	}

	@Test
	void anEditedFileIsMarkedWithItsTime() throws IOException {
		start(TEXT);
		cluster.answer("two", "file " + COROSYNC,
				edited(design(TEXT).text("two", COROSYNC), "token: 5000", "token: 7000"));
		cluster.answer("two", "modes", "644 1772445600 " + COROSYNC + "\n");
		ChangePlan plan = plan(TEXT);
		assertEquals(List.of("Undoes an edit of " + COROSYNC + " on two, last modified at 2026-03-02T10:00:00Z: "
				+ "totem: token 7000 > 5000."), undone(plan));
		assertTrue(plain(plan.changes()).contains("totem: token 7"), plan.changes().toString());
	}

	@Test
	void aPasswordThatAFileHadBeforeComesFromAnOldCopy() throws IOException {
		String text = edited(TEXT, MAIL, MAIL + "\nraw /etc/app.env at file mode 0600 '''DB_PASSWORD=First11b'''");
		start(text);
		record(1, "anna@desk", "", text);
		Path backup = Files.createDirectories(
				directory.resolve("backups/" + design(text).name() + "/20260301T100000Z/old"));
		Files.writeString(backup.resolve("7"), "DB_PASSWORD=First11\n");
		Files.writeString(backup.resolveSibling("journal"), "file\t7\ta\tb\t-\t/etc/app.env\n");
		ChangePlan renewal = plan(edited(text, "First11b", "Third33"));
		assertEquals(List.of("/etc/app.env: another password or key"), renewal.changes());
		assertEquals(Set.of(), Consent.neededFor(renewal));

		String old = edited(text, "First11b", "First11");
		assertEquals(List.of("Undoes a change of a password or key: /etc/app.env gets one that it had before."),
				undone(plan(old)));
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan(old)));
		recordOwnApply(text);
		touch(backup.resolveSibling("journal"), BEFORE);
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan(old)));
		touch(backup.resolveSibling("journal"), AFTER);
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan(old)));
		touch(backup.resolveSibling("journal"), DURING);
		assertEquals(Set.of(), Consent.neededFor(plan(old)));
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan(edited(old, "token 5s", "token 6s"))));
	}

	@Test
	void aPasswordThatTheCibHadBeforeComesFromAnOldSecretsFile() throws IOException {
		String text = edited(TEXT, MAIL, MAIL
				+ "\nconfigure cib { primitive db { agent ocf:pacemaker:Dummy  params { passwd secret db } } }");
		String old = "Old<&'\"$1";
		start(text);
		record(1, "anna@desk", "", text);
		archive("cib-1.raw", BEFORE - 1, "db", "Old&lt;&amp;&apos;&quot;$1");
		archive("cib-2.raw", BEFORE - 2, "other", "New22");
		archive("cib.xml", DURING, "db", "current");
		assertEquals(List.of(), undone(planWith(text, "db", "New22")));
		assertEquals(List.of(), undone(planWith(text, "db", "Old")));
		ChangePlan plan = planWith(text, "db", old);
		assertEquals(List.of("Undoes a change of a password or key: passwd of db gets one that it had before."),
				undone(plan));
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan));
		assertFalse(PlanJson.of(plan).toString().contains("Old"));

		recordOwnApply(text);
		assertEquals(Set.of(), Consent.neededFor(planWith(text, "db", old)));
		// The password had been changed before the user's own apply began.
		archive("cib-3.raw", BEFORE, "db", "current");
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(planWith(text, "db", old)));
	}

	@Test
	void aFenceDeviceThatIsNotAskedGetsNoOldPasswordUnnoticed() throws IOException {
		start(TEXT);
		record(1, "anna@desk", "", TEXT);
		Files.writeString(Files.createDirectories(directory.resolve("archive")).resolve("cib-1.raw"), """
				<primitive class="stonith" id="bmc_one" type="fence_ipmilan">
				  <nvpair id="b" name="password" value="Old11"/>
				</primitive>
				""");
		Proposal asked = cluster.plan(TEXT, _ -> Optional.of("Old11"));
		assertEquals(Set.of(), Consent.neededFor(reviewed(asked, 0)));
		Draft.Inputs found = asked.inputs();
		Draft.Inputs without = new Draft.Inputs(found.design(), found.previous(),
				found.state().leavingOut(List.of("bmc_one")), found.secrets(), false, false);
		assertEquals(Set.of(Consent.UNDONE_CHANGE),
				Consent.neededFor(reviewed(new Proposal("test", without, asked.result(), 0), 0)));
	}

	@Test
	void whatAnUnfinishedBuildHasNotLoadedWasRemovedByNobody() throws IOException {
		cluster = new SimulatedCluster(TEXT, directory,
				Optional.of(design(edited(TEXT, MAIL, "")).text("one", SimulatedCluster.CIB)));
		record(1, PlanRun.who(), "/mine.cluster", TEXT, JournalEntry.FAILED);
		List.of("one", "two").forEach(node -> cluster.answer(node, "file " + SimulatedCluster.CIB,
				design(TEXT).text(node, SimulatedCluster.CIB)));
		answer("design", "");
		assertEquals(List.of(), undone(plan(TEXT)));

		// At a site, the bundles have left the design on the nodes. Only the journal tells a build from a change.
		answer("design", TEXT);
		assertEquals(1, undone(plan(TEXT)).size());
		Path entry = directory.resolve("journal/000001/entry.json");
		Files.writeString(entry, edited(Files.readString(entry), "\"changes\": []",
				"\"changes\": [\"build the cluster on one and two\"]"));
		answer("entry", Files.readString(entry));
		assertEquals(List.of(), undone(plan(TEXT)));
	}

	private void recordOwnApply(String text) throws IOException {
		record(1, PlanRun.who(), "/mine.cluster", text);
		touch(directory.resolve("journal/000001/design.cluster"), DURING - 1);
		touch(directory.resolve("journal/000001/entry.json"), DURING + 1);
	}

	private static void touch(Path file, int seconds) throws IOException {
		Files.setLastModifiedTime(file, FileTime.fromMillis(1000L * seconds));
	}

	private void archive(String name, int seconds, String resource, String password) throws IOException {
		touch(Files.writeString(Files.createDirectories(directory.resolve("archive")).resolve(name), """
				<primitive class="ocf" id="%s" provider="pacemaker" type="Dummy">
				  <instance_attributes id="a">
				    <nvpair id="b" name="passwd" value="%s"/>
				  </instance_attributes>
				</primitive>
				""".formatted(resource, password)), seconds);
	}

	private ChangePlan planWith(String text, String secret, String value) throws IOException {
		return reviewed(cluster.plan(text, name -> Optional.of(value).filter(_ -> name.equals(secret))), 0);
	}

	@Test
	void anEditOfAnOldCopyTakesBackTheLaterApplies() throws IOException {
		String second = edited(TEXT, "60/24", "60/24 { iflabel smtp }");
		String third = edited(second, "delay 15s", "delay 9s");
		start(third);
		record(1, "anna@desk", "", TEXT);
		record(2, "ben@desk", "", second);
		record(3, PlanRun.who(), "/mine.cluster", third);
		ChangePlan plan = plan(edited(TEXT, "51/24 {", "51/24 { iflabel www "));
		assertEquals(List.of(Undone.Kind.OLD_COPY, Undone.Kind.APPLY),
				plan.review().undone().stream().map(Undone::kind).toList());
		assertEquals("Undoes apply 2, by ben@desk at 2026-03-02T10:00:00Z: "
				+ "mail: address 192.168.10.60/24 iflabel smtp > (not set).", undone(plan).getLast());
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan));

		assertEquals(List.of(), undone(plan(edited(third, "iflabel smtp", "iflabel post"))));
		assertEquals(Set.of(), Consent.neededFor(plan(second)));
		ChangePlan rollback = plan(TEXT, 1);
		assertEquals(2, undone(rollback).size());
		assertEquals(Set.of(), Consent.neededFor(rollback));
		record(3, PlanRun.who(), "/another.cluster", third);
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan(second)));
	}

	@Test
	void anOldCopyOverTheUsersOwnFileNeedsConsentButGoingBackOnPurposeDoesNot() throws IOException {
		String second = edited(TEXT, "60/24", "60/24 { iflabel smtp  option \"arp_count\" 7 }");
		String third = edited(second, "delay 15s", "delay 9s");
		start(third);
		List<String> texts = List.of(TEXT, second, third);
		for (int i = 0; i < texts.size(); i++) {
			record(i + 1, PlanRun.who(), "/mine.cluster", texts.get(i));
		}
		ChangePlan editedCopy = plan(edited(second, "51/24 {", "51/24 { iflabel www "));
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(editedCopy));
		assertTrue(editedCopy.summary().endsWith("undoes newer work."), editedCopy.summary());
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan(TEXT)));

		assertEquals(Set.of(), Consent.neededFor(plan(second)));
		String withoutSecond = edited(edited(TEXT, "delay 15s", "delay 9s"), "51/24 {", "51/24 { iflabel www ");
		assertEquals(List.of(Undone.Kind.OWN_APPLY),
				plan(withoutSecond).review().undone().stream().map(Undone::kind).toList());

		// What was applied and taken back since is no sign of a fresh copy.
		record(4, PlanRun.who(), "/mine.cluster", edited(third, "51/24 {", "51/24 { iflabel www "));
		record(5, PlanRun.who(), "/mine.cluster", third);
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan(TEXT)));
	}

	@Test
	void beforeTheFirstApplyAHigherEpochIsSomebodysChange() throws IOException {
		cluster = new SimulatedCluster(TEXT, directory);
		answer("design", null);
		answer("file " + SimulatedCluster.CIB, null);
		String text = edited(TEXT, "10.60/24", "10.61/24");
		cluster.edit(configuration -> configuration.parent().set("epoch", "3"));
		assertEquals(Set.of(), Consent.neededFor(plan(text)));
		cluster.edit(configuration -> configuration.parent().set("epoch", "5"));
		ChangePlan plan = plan(text);
		assertEquals(Set.of(Consent.UNDONE_CHANGE), Consent.neededFor(plan));
		assertTrue(plan.summary().endsWith("and may undo another's change."), plan.summary());
	}

	@Test
	void aPromotionOnAnotherNodeIsNamed() throws IOException {
		String text = edited(TEXT, MAIL, """
				promotable db-clone { primitive db ocf:pacemaker:Stateful }
				location db-clone:Promoted prefers one.example.com score=5000""");
		start(text);
		cluster.operate(configuration -> configuration.all("node").toList()
				.forEach(node -> node.setPair("instance_attributes", "master-db", "5")));
		ChangePlan plan = plan(edited(text, "prefers one", "prefers two"));
		assertTrue(plan.summary().matches(".* and promotes db.*"), plan.summary());
		assertEquals("demote db on one.example.com and promote it on two.example.com",
				plan.steps().getLast().changes().getFirst().text());
	}

	@Test
	void aServiceThatFailedToStartIsStartedByNewParameters() throws IOException {
		start(TEXT);
		cluster.operate(configuration -> configuration.parent().section("status").children("node_state")
				.forEach(state -> failStart(state, "ip-192.168.10.60")));
		ChangePlan plan = plan(edited(TEXT, "60/24", "60/24 { iflabel smtp }"));
		assertEquals("This change to shop interrupts no service and starts mail.", plan.summary());
	}

	/** As the controller leaves it once the resource is stopped again. */
	private static void failStart(CibElement state, String id) {
		CibElement history = state.all("lrm_resource").filter(own -> own.id().equals(id)).findFirst().orElseThrow();
		CibElement last = history.children().getFirst();
		CibElement failure = history.add(last.copy());
		failure.set("id", id + "_last_failure_0").set("operation", "start").set("operation_key", id + "_start_0")
				.set("call-id", "0").set("rc-code", "1")
				.set("transition-magic", "0:1;" + last.get("transition-key"));
		state.section("transient_attributes").set("id", state.id())
				.setPair("instance_attributes", "fail-count-" + id + "#start_0", "INFINITY");
	}

	@Test
	void aGuestsNewMemoryWaitsForItsRestart() throws IOException {
		String text = Designs.read("examples/guests.cluster");
		ChangePlan plan = new SimulatedCluster(text, directory)
				.planWithoutStorage(edited(text, "vm1 { memory 4GiB", "vm1 { memory 6GiB")).plan();
		assertEquals(List.of(), plan.obstacles());
		assertTrue(plan.summary().endsWith(" interrupts no service and leaves a restart pending for vm1."),
				plan.summary());
	}
}
