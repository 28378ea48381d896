package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.plan.DatabaseAccess;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.runbook.ServiceData;
import org.clusterwright.formats.setup.PostgresAccessStep;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The access rules of a real PostgreSQL follow its clients. node1 has the data, and node2 is the client. */
@StartsPrograms
class PostgresAccessTest {
	private static final String ONE = "node1";
	private static final String TWO = "node2";
	private static final String LAN = "192.168.10.0/24";
	private static final String OTHER = "10.9.0.0/16";
	private static final String MARK = " # from the design";
	private static final String ADMITTED = "admitted";
	private static final String NO_RULE = "no pg_hba.conf entry";
	private static final String EXAMPLE = Designs.read("examples/postgresql.cluster");
	private static final String START = "pg pg_ctl -sw -l /var/log/postgresql/log -D $data start\n";
	private static final String STOP = "pg pg_ctl -sw -D $data stop\n";

	@TempDir
	static Path databases;
	private PafNodes nodes;
	private String version = "15";

	@AfterEach
	void stop() throws IOException {
		if (nodes != null) {
			nodes.close();
		}
	}

	/** With its configuration in the data directory, as on EL. */
	private Design design(String clients) {
		return design(EXAMPLE.replaceFirst("config-file .*", ""), clients);
	}

	private Design design(String text, String clients) {
		return Design.despiteErrors(Designs.LANGUAGE.validate(edited(text, "clients " + LAN,
				clients.isEmpty() ? "" : "clients " + clients).replace("/15/", "/" + version + "/"))).orElseThrow();
	}

	private static String rule(String clients) {
		return "host all all " + clients + " scram-sha-256";
	}

	/** The database gets the lines that the first build of this design appends. */
	private void build(String clients) throws IOException {
		nodes = new PafNodes(databases, 2);
		version = nodes.output(ONE, "echo $version");
		Design design = design(clients);
		List<String> firstBuild = ServiceData.disks(Manuals.site(design.cluster(), design.generated()),
				design.cluster().services().all().getFirst()).getFirst().commands();
		nodes.run(ONE, """
				echo 'local all all peer' | pg tee $data/pg_hba.conf
				printf '%s\\n' shared_buffers=1MB max_wal_size=8MB min_wal_size=2MB | pg tee $data/postgresql.conf
				printf '#!/bin/sh\\ncat /run/holder\\n' > /run/bin/crm_resource; echo node1 > /run/holder
				printf '#!/bin/sh\\nhostname -s\\n' > /run/bin/crm_node; chmod +x /run/bin/crm_*
				""" + String.join("\n", firstBuild.stream().filter(line -> line.startsWith("echo ")).toList()) + "\n"
				+ START + "sql \"CREATE USER app PASSWORD 'pw'\"");
		nodes.run(TWO, "umount /var/lib/postgresql; mount -t tmpfs tmpfs /var/lib; mkdir /var/lib/postgresql");
		for (String node : List.of(ONE, TWO)) {
			nodes.run(node, "mount -t tmpfs tmpfs /mnt; mkdir /mnt/marks\n" + Scripts.print(design.step(node,
					PostgresAccessStep.NAME).orElseThrow().content().text()) + " > steps/" + PostgresAccessStep.NAME);
		}
	}

	private Draft.Inputs inputs(Design earlier, Design design) {
		List<SurveyedNode> answers = new ArrayList<>();
		for (String node : design.nodeNames()) {
			answers.add(new SurveyedNode(node, Map.of("file " + CmapSettings.PATH,
					design.text(node, CmapSettings.PATH), "marks",
					nodes == null ? "" : nodes.output(node, "ls /mnt/marks"))));
		}
		return new Draft.Inputs(design, Optional.of(earlier), new ClusterState(answers, Map.of()), SecretSource.NONE,
				false, false);
	}

	private static ChangePlan plan(Draft.Inputs inputs) {
		Draft draft = new Draft(inputs);
		DatabaseAccess.addSteps(draft, () -> Stacks.resources(draft.cluster()).orElseThrow());
		return draft.build(List.of());
	}

	/** The nodes share this machine's /var/lib, so their marks go elsewhere. */
	private void perform(Action action) throws IOException {
		if (action instanceof ShellActions.Quiet marks) {
			marks.nodes().forEach(node -> nodes.run(node, marks.commands().replace(Scripts.STATE, "/mnt")));
		} else {
			action.perform(nodes);
		}
	}

	private ChangePlan apply(Design earlier, Design design) throws IOException {
		ChangePlan plan = plan(inputs(earlier, design));
		assertEquals(1, plan.steps().size());
		for (Action action : plan.steps().getFirst().actions()) {
			perform(action);
		}
		assertEquals(List.of(), plan(inputs(earlier, design).asReadBack()).steps());
		assertEquals(List.of(), plan(inputs(design, design)).steps());
		return plan;
	}

	private ChangePlan apply(String before, String after) throws IOException {
		return apply(design(before), design(after));
	}

	private String login() {
		return nodes.query(TWO, "PGPASSWORD=pw psql -h node1.example.com -U app postgres -Atc \"SELECT '" + ADMITTED
				+ "'\"").output();
	}

	private List<String> rules() {
		return nodes.output(ONE, "sed 1d $data/pg_hba.conf").lines().toList();
	}

	private String listenLines() {
		return nodes.output(ONE, "grep listen $data/postgresql.conf || :");
	}

	private NodeShell.Result update(String node) {
		return nodes.query(node, plan(inputs(design(LAN), design(OTHER))).steps().getFirst().actions().stream()
				.flatMap(action -> action.commandLines().stream()).findFirst().orElseThrow());
	}

	@Test
	void clientsAreNarrowedWidenedAndRemovedAroundTheUsersLines() throws IOException {
		build(LAN + ", " + OTHER);
		String reject = "host all app 10.8.0.0/16 reject";
		String own = rule("10.7.0.0/16");
		nodes.run(ONE, "pg sed -i '2a " + reject + "' $data/pg_hba.conf; printf %s '" + own
				+ "' >> $data/pg_hba.conf; chmod 640 $data/pg_hba.conf");
		String pid = nodes.output(ONE, "head -n 1 $data/postmaster.pid");
		assertHas(login(), ADMITTED);

		apply(LAN + ", " + OTHER, OTHER);
		assertHas(login(), NO_RULE);
		assertEquals(List.of(reject, rule(OTHER) + MARK, own), rules());
		assertHas(nodes.log(), "On node1: ", "keeps '" + own + "'", "\"" + reject + "\" before a rule");

		apply(OTHER, "192.168.0.0/16, " + OTHER);
		assertHas(login(), ADMITTED);
		assertEquals(List.of(reject, rule(OTHER) + MARK, rule("192.168.0.0/16") + MARK, own), rules());

		nodes.run(ONE, "echo '" + rule(OTHER) + "' >> $data/pg_hba.conf");
		apply("192.168.0.0/16, " + OTHER, "");
		assertHas(login(), NO_RULE);
		assertEquals(List.of(reject, "# No clients." + MARK, own, rule(OTHER)), rules());
		assertEquals("listen_addresses = '*'" + MARK, listenLines(), "the user's own rules need it");

		apply("", LAN);
		assertEquals(List.of(reject, rule(LAN) + MARK, own, rule(OTHER)), rules());
		assertEquals("postgres:postgres 640\n" + pid,
				nodes.output(ONE, "stat -c '%U:%G %a' $data/pg_hba.conf; head -n 1 $data/postmaster.pid"));
	}

	@Test
	void theFirstClientsNeedARestartAndAFailedApplyIsRolledBack() throws IOException {
		build("");
		assertHas(apply("", LAN).notes().toString(), "restart db");
		assertHas(nodes.log(), "On node1: PostgreSQL listens on 'localhost' until you restart");
		nodes.run(ONE, STOP + START);
		assertHas(login(), ADMITTED);

		// The nodes still name the earlier design, because a later step has failed.
		Design earlier = design("");
		apply(earlier, earlier);
		assertHas(login(), NO_RULE);
		assertEquals("", listenLines());

		List<Action> actions = plan(inputs(earlier, design(LAN))).steps().getFirst().actions();
		perform(actions.get(0));
		perform(actions.get(1));
		assertHas(login(), ADMITTED);
		apply(earlier, earlier);
		assertHas(login(), NO_RULE);
	}

	@Test
	void goingBackFromAnEarlyStepKeepsTheSameLinesOfTheUser() throws IOException {
		build(LAN);
		Draft.Inputs back = inputs(design(LAN), design(""));
		for (Action action : plan(new Draft.Inputs(back.design(), back.previous(), back.state(), SecretSource.NONE,
				false, true)).steps().getFirst().actions()) {
			perform(action);
		}
		assertHas(login(), ADMITTED);
		assertEquals("listen_addresses = '*'", listenLines());
	}

	@Test
	void theUsersOwnListenAddressesStay() throws IOException {
		build("");
		for (String own : List.of("listen_addresses = '*'", "listen_addresses = '192.168.10.11'")) {
			nodes.run(ONE, STOP + "pg sed -i /listen/d $data/postgresql.conf; echo \"" + own
					+ "\" >> $data/postgresql.conf\n" + START);
			apply("", LAN);
			assertHas(login(), ADMITTED);
			apply(LAN, "");
			assertEquals(own, listenLines());
		}
		assertHas(nodes.log(), "listens only on '192.168.10.11'");
	}

	@Test
	void whatCannotBeDoneFailsAndChangesNothing() throws IOException {
		build(LAN);
		assertTrue(update(TWO).isOk());
		for (String holder : List.of(": > /run/holder", "echo node2 > /run/holder", "rm /run/holder")) {
			nodes.run(ONE, holder);
			assertFalse(update(TWO).isOk(), holder);
		}
		nodes.run(ONE, "echo 'host nonsense' >> $data/pg_hba.conf");
		assertHas(update(ONE).output(), "cannot read its pg_hba.conf (line 3");
		nodes.run(ONE, "pg sed -i '$d' $data/pg_hba.conf; chown root $data/pg_hba.conf; chmod 644 $data/pg_hba.conf");
		assertHas(update(ONE).output(), "keep its owner");
		nodes.run(ONE, "chmod 600 $data/pg_hba.conf");
		assertFalse(update(ONE).isOk());
		assertEquals(List.of(rule(LAN)), rules());

		// After a failover, the file may name any process of the same user.
		nodes.run(ONE, "chown postgres $data/pg_hba.conf\n" + STOP + """
				pg sh -c 'sleep 60 > /dev/null 2>&1 & echo $! > $0/postmaster.pid' $data""");
		assertHas(update(ONE).output(), "does not run here");
		nodes.run(ONE, "kill $(cat $data/postmaster.pid)");
		assertEquals(List.of(rule(OTHER) + MARK), rules());
	}

	@Test
	void debiansFileIsReloadedAndLosesTheLastClients() throws IOException {
		build("");
		Design earlier = design(EXAMPLE, LAN);
		String file = earlier.text(ONE, "/etc/postgresql/" + version + "/main/pg_hba.conf");
		List.of(ONE, TWO).forEach(node -> nodes.run(node, Scripts.print(file) + " > $etc/pg_hba.conf"));
		nodes.run(ONE, STOP + "ctl start -o '-c listen_addresses=*'");
		assertHas(login(), ADMITTED);
		reloadsAfterAnInterruption(earlier, design(EXAMPLE, OTHER));
		assertHas(login(), NO_RULE);
		// The server has no role for root, so only its own user can have the rules tested and see them read.
		nodes.run(ONE, "chown root $etc; chmod 755 $etc");
		reloadsAfterAnInterruption(design(EXAMPLE, OTHER), earlier);
		assertHas(login(), ADMITTED);
		assertHas(nodes.output(ONE, "sh steps/" + PostgresAccessStep.NAME + " reload --data $data --config $etc"),
				"PostgreSQL has read its rules.");
		nodes.run(ONE, "chown postgres $etc");
		apply(earlier, design(EXAMPLE, ""));
		assertHas(login(), NO_RULE);
		assertEquals(file.replace(rule(LAN), "# No clients." + MARK).strip(),
				nodes.output(TWO, "cat $etc/pg_hba.conf"));
	}

	/** The run ends once the file is installed, so only the mark tells the next one. */
	private void reloadsAfterAnInterruption(Design earlier, Design design) throws IOException {
		ChangePlan whole = Answers.offline(earlier, design);
		assertEquals("Reload PostgreSQL in db", whole.steps().getLast().title());
		assertFalse(whole.notes().toString().contains("until it next starts"), whole.notes().toString());
		for (Action action : whole.steps().getFirst().actions()) {
			if (action instanceof ShellActions.Quiet) {
				perform(action);
			}
		}
		nodes.run(ONE, Scripts.print(design.text(ONE, "/etc/postgresql/" + version + "/main/pg_hba.conf"))
				+ " > $etc/pg_hba.conf");
		apply(earlier, design);
	}

	@Test
	void theStepFollowsTheRestartOfTheClusterAndEachCopyKeepsItsReplication() throws IOException {
		String text = EXAMPLE.replaceFirst("config-file .*", "");
		List<Step> steps = Answers.offline(design(LAN),
				design(edited(text, "10.20.0.1{id}", "10.20.0.2{id}"), OTHER)).steps();
		assertTrue(steps.stream().anyMatch(step -> step.kind() == StepKind.RESTART_CLUSTER));
		assertEquals("Give PostgreSQL in db its access rules", steps.getLast().title());

		String streaming = Designs.read("testdata/workloads/replicated-postgresql.cluster")
				.replaceFirst("config-file .*", "").replace("0.0.0.0/0", LAN);
		Step step = plan(inputs(design(streaming, LAN), design(streaming, OTHER))).steps().getFirst();
		assertEquals(List.of("a", "b", "c"), step.nodes());
		assertHas(step.actions().get(1).commandLines().toString(), "--rule 'host replication replicator samenet");
	}

	@Test
	void aDisabledServiceHasNoStorageToEdit() throws IOException {
		String text = edited(EXAMPLE.replaceFirst("config-file .*", ""), "clients " + LAN,
				"autostart no  clients " + LAN);
		ChangePlan plan = Answers.offline(design(LAN), design(text, OTHER));
		assertFalse(plan.steps().stream().map(Step::title).toList().toString().contains("access rules"));
		assertHas(plan.warnings().toString(), "add '" + rule(OTHER) + "' and remove '" + rule(LAN));
	}

	@Test
	void aDatabaseThatTheDesignDoesNotSetUpIsLeftToItsOwner() {
		String text = EXAMPLE.replaceFirst("config-file .*", "");
		for (String other : List.of(edited(text, "protect yes", "manages resources, corosync, firewall"),
				edited(text, "pgdata /var/lib/postgresql", "pgdata /srv"))) {
			ChangePlan plan = plan(inputs(design(other, LAN), design(other, OTHER)));
			assertEquals(List.of(), plan.steps());
			assertHas(plan.warnings().toString(), "add '" + rule(OTHER) + "' and remove '" + rule(LAN));
		}
	}
}
