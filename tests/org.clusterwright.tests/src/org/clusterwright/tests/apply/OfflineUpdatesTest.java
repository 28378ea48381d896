package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.job.FolderUpdate;
import org.clusterwright.apply.job.Job;
import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.plan.CollectedUpload;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.formats.setup.UpdateScript;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates from the mirror to nodes without a network, judged by the real apt and dnf. */
@StartsPrograms
class OfflineUpdatesTest {
	private static final String COLLECT = "collect ./a.cluster --sources ./sources -o ./updates";
	private static final String FOR_N1 = COLLECT + " --updates ./n1/n1.txt";
	private static final String UPDATE = "sh ~/updates/update.sh";

	@TempDir
	Path root;
	private OfflineSite site;

	/** A node that has a few packages of the mirror, and has listed them. The mirror has updates by now. */
	private void build(String stack) throws IOException {
		site = new OfflineSite(root, stack).withMirror();
		site.node.standIn("systemctl", "[ ! -e ~/running ] || echo active");
		site.shell("mkdir n1");
		install("corosync", "libknet", "libdeep", "rsync", "libevent");
		site.run(UpdateScript.listCommand(site.node.design().cluster().stack().name()));
		site.shell("sh " + Designs.root().resolve("testdata/offline/updates.sh") + (site.isEl() ? " rpm" : " deb"));
	}

	private void install(String... names) throws IOException {
		StringBuilder command = new StringBuilder(site.isEl() ? "rpm -U --nosignature" : "dpkg -i");
		for (String name : names) {
			command.append(" ~/mirror/" + name + (site.isEl() ? "-1-1.*" : "_1_*"));
		}
		site.run(command.toString());
	}

	private List<String> updated() throws IOException {
		return site.run(site.isEl() ? "rpm -qa --qf '%{NAME} %{VERSION}\\n'" : "dpkg-query -W").lines()
				.filter(line -> line.matches(".*[ :]2")).map(line -> line.split("\\s")[0]).sorted().toList();
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian12", "el9"})
	void aTechnicianFollowsTheRunbook(String stack) throws IOException {
		build(stack);
		site.cli("collect ./a.cluster --sources ./sources -o ./kit").assertExit(0);
		site.carry("./a.cluster --packages ./kit");
		String runbook = site.shell("sed -n '/^#.* Install updates/,/^#/p' n1/runbook.md");
		assertFalse(runbook.contains("apt update") || runbook.contains("dnf --refresh"), runbook);
		site.run(runbook.lines().filter(line -> line.endsWith(".txt\"")).findFirst().orElseThrow());
		List<String> commands = runbook.lines().filter(line -> line.startsWith("sh /mnt/updates/"))
				.map(line -> line.replace("/mnt", "~")).toList();

		// As PowerShell saves a session.
		String saved = "\uFEFFroot@n1:~# list\n" + site.shell("cat n1/n1.txt") + "root@n1:~# ";
		Files.writeString(root.resolve("saved"), saved.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
		site.cli(COLLECT + " --updates ./saved").assertExit(0).assertSays("updates: 4").assertSays("more nodes");
		site.cli(FOR_N1.replace("./updates", "./kit")).assertExit(2).assertSays("into another folder");
		site.cli(COLLECT).assertExit(2).assertSays("into another folder");
		site.cli("export ./a.cluster --packages ./updates -o ./out").assertExit(2).assertSays("has updates");
		site.cli("operate ./a.cluster update --practice --packages ./kit").assertExit(2).assertSays("and no updates");
		site.shell("cp mirror/memcached* updates; rm -r mirror; touch running");

		site.assertOnlySays(0, commands.getFirst(), "packages to install: 4", "ok: ", "was not collected");
		site.assertOnlySays(1, commands.getLast(), "the cluster runs on this node");
		site.shell("rm running");
		site.run(commands.getLast());
		assertEquals(List.of("libdeep", "libextra", "libknet", "rsync"), updated());
		site.run(commands.getLast());
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian12", "el9"})
	void aFolderThatDoesNotFitChangesNothing(String stack) throws IOException {
		build(stack);
		site.cli(FOR_N1).assertExit(0);
		site.shell("cp -a updates whole; cp etc/os-release release");
		String restore = "rm -r updates; cp -a whole updates; ";
		String operate = "operate ./a.cluster update --practice --packages ./updates";
		site.shell("rm updates/libextra*");
		site.assertOnlySays(1, UPDATE, "libextra", "incomplete or damaged");
		site.cli(operate).assertExit(2).assertSays("it lacks libextra");
		site.shell(restore + "sed -i '$d' updates/COLLECTED");
		site.assertOnlySays(1, UPDATE, "incomplete or damaged");
		site.cli(operate).assertExit(2).assertSays("is damaged");
		site.shell(restore + "sed -i 's/el9/el10/; s/=12/=13/' etc/os-release");
		site.assertOnlySays(1, UPDATE, "the updates are for " + stack);
		site.node.write("/b.cluster", OfflineSite.DESIGN.formatted("debian13"));
		site.cli(operate.replace("a.cluster", "b.cluster")).assertExit(2).assertSays("was collected for");
		site.shell("cp release etc/os-release");

		install("memcached");
		site.assertOnlySays(1, UPDATE, "updates of this node's memcached", "--partial");
		site.assertOnlySays(0, UPDATE + " --partial --dry-run", "packages to install: 4");

		// The list of a node that has libextra gives a folder without it.
		site.run(UpdateScript.listCommand(site.node.design().cluster().stack().name()));
		site.node.write("/n2.txt", site.shell("cat n1/n1.txt") + (site.isEl() ? "libextra-2-1.noarch\nown-1-1.noarch\n"
				: installed("libextra") + installed("own")));
		site.cli(COLLECT + " --updates ./n2.txt").assertExit(0).assertSays("whether there are updates for own");
		site.assertOnlySays(1, UPDATE, site.isEl() ? "nothing provides libextra" : "apt keeps libknet",
				"not checked: whether there are updates for own");
		site.cli(COLLECT + " --updates ./n2.txt --updates ./n1/n1.txt").assertExit(0).assertSays("updates: 5");
		assertFalse(Files.exists(root.resolve("updates/.replaced")), "nobody has changed the earlier collection");
		site.run(UPDATE);
		assertEquals(List.of("libdeep", "libextra", "libknet", "memcached", "rsync"), updated());

		site.run(UpdateScript.listCommand(site.node.design().cluster().stack().name()));
		site.cli(FOR_N1).assertExit(0).assertSays("have no updates");
		site.assertOnlySays(0, UPDATE, "The folder has no updates");
		site.cli(operate).assertExit(2).assertSays("has found no updates");
	}

	private static String installed(String name) {
		return "Package: " + name + "\nStatus: install ok installed\nVersion: 1:2\nArchitecture: all\n\n";
	}

	@Test
	void anInterruptedUpdateIsFinishedAndAHoldStays() throws IOException {
		build("debian12");
		site.cli(FOR_N1).assertExit(0);
		site.run("dpkg --unpack ~/updates/libknet*; apt-mark hold rsync; : > /var/lib/dpkg/updates/0000");
		assertTrue(site.run(UPDATE).contains("rsync is on hold"));
		assertEquals(List.of("libdeep", "libextra", "libknet"), updated());
		assertEquals("", site.run("dpkg --audit"));
	}

	@Test
	void aWrongListIsRefused() throws IOException {
		site = new OfflineSite(root, "debian12");
		String collect = "collect ./a.cluster --script --updates ./list";
		site.cli(collect).assertExit(2).assertSays("cat /var/lib/dpkg/status");
		site.node.write("/list", "bash-5.1.8-9.el9.x86_64\n");
		site.cli(collect).assertExit(2).assertSays("is not the list of packages");
		site.node.write("/list", installed("base-files").replace("1:2", "13.8"));
		site.cli(collect).assertExit(2).assertSays("not from a node with debian12");
		site.node.write("/list", installed("bash").replace(": all", ": arm64"));
		site.cli(collect).assertExit(2).assertSays("not from an x86-64 node");
		site.node.write("/list", installed("base-files").replace("1:2", "12.4+deb12u5"));
		site.cli(collect).assertExit(0);
		site.cli(collect + " --also vim").assertExit(2).assertSays("goes only with");
		site.node.write("/a.cluster", OfflineSite.DESIGN.formatted("el9"));
		site.node.write("/list", "glibc-2.39-37.el10.x86_64\n");
		site.cli(collect).assertExit(2).assertSays("not from a node with el9");
		site.cli("operate ./a.cluster reboot n1 --packages ./updates").assertExit(2).assertSays("only for update");
		site.cli("operate ./a.cluster update --partial").assertExit(2).assertSays("only for update --packages");
	}

	@Test
	void dnfCollectsASuccessorAndNoModule() throws IOException {
		build("el9");
		site.node.write("/list", "rsync-2-1.noarch\nformer-1-1.noarch\nmemcached-1-1.module+el9+1+a.noarch\n");
		site.cli(COLLECT + " --updates ./list").assertExit(0).assertSays("updates for memcached, former");
		assertEquals("successor-2-1.noarch.rpm\n", site.shell("cd updates; ls *.rpm"));
	}

	@Test
	void dnfSaysThatTheNodeIsNewerThanThePackages() throws IOException {
		build("el9");
		site.cli("collect ./a.cluster --sources ./sources -o ./kit").assertExit(0);
		site.carry("./a.cluster --packages ./kit");
		site.node.write("/3.spec", "Name: libdeep\nVersion: 3\nRelease: 1\nSummary: x\nLicense: x\nBuildArch: noarch\n"
				+ "%description\n%files\n%package -n user\nSummary: x\nRequires: libdeep = 3\n%description -n user\n"
				+ "%files -n user\n");
		site.shell("HOME=$PWD rpmbuild --quiet -bb 3.spec");
		site.run("rpm -e corosync libknet; rpm -U ~/rpmbuild/RPMS/noarch/*");
		String newer = "this node is newer than the packages, so collect them again. "
				+ "It has libdeep 3-1 (collected: 2-1)";
		site.assertOnlySays(1, "sh steps/02-packages.sh --yes", newer);
		site.run("rpm -e user");
		site.assertOnlySays(0, "sh steps/02-packages.sh --dry-run", newer, "dnf will downgrade libdeep");
		site.cli(FOR_N1).assertExit(0);
		site.assertOnlySays(0, UPDATE + " --dry-run", newer);
	}

	private ChangePlan plan(RecordedCluster cluster, Design design, FolderUpdate folder) throws IOException {
		ClusterActions actions = new ClusterActions(cluster.shells(), design,
				new ReadOnlyMark(Map.of("HOME", root.toString()), design.name(), Place.SITE), Set.of());
		actions.trustIdentities();
		return Refusals.accepted(actions.plan(new Request(Request.Kind.UPDATE, "", "").from(folder))).job()
				.orElseThrow();
	}

	/** The plan is for recorded machines, and its package work is done on nodes with the real package manager. */
	@ParameterizedTest
	@ValueSource(strings = {"debian12", "el9"})
	void theRollingUpdateTriesEveryNodeFirst(String stack) throws IOException {
		build(stack);
		site.cli(FOR_N1).assertExit(0);
		Design design = Design.despiteErrors(Designs.LANGUAGE.validate("cluster cluster1 { stack " + stack
				+ "  domain example.com  node node1 id 1  node node2 id 2 }")).orElseThrow();
		RecordedCluster cluster = new RecordedCluster("built", Files.createDirectory(root.resolve("recorded")));
		cluster.reply("neighbor()", 0, "end\n");
		FolderUpdate folder = FolderUpdate.read(root.resolve("updates"), design, false);
		ChangePlan plan = plan(cluster, design, folder);
		List<String> titles = plan.steps().stream().map(Step::title).toList();
		String trial = "Copy the updates to the nodes, and try them";
		assertTrue(titles.subList(0, titles.indexOf("Empty node2, and stop the cluster there")).contains(trial));

		PrivateSite nodes = new PrivateSite(root, site.node.design(), "node1", "node2");
		for (DesignNode node : DesignNode.of(design.cluster())) {
			nodes.shells().add(node);
		}
		String copy = "cp -a etc var $node; cp -a bin/l* bin/st* bin/sy* $node/bin; cp -a .rpmdb $node || :";
		site.shell("node=node2; " + copy);
		install("memcached");
		site.shell("node=node1; " + copy + "; rm -r mirror");
		String failure = assertThrows(CommandFailure.class, () -> nodes.perform(plan, trial)).getMessage();
		assertTrue(failure.contains("node1") && failure.contains("--partial"), failure);

		ChangePlan partial = plan(cluster, design, FolderUpdate.read(root.resolve("updates"), design, true));
		nodes.perform(partial, trial);
		String hasUpdate = site.isEl() ? "rpm -q libextra" : "dpkg -s libextra";
		assertFalse(nodes.query("node2", hasUpdate).isOk());
		List<Action> actions = partial.steps().get(titles.indexOf("Update node2")).actions();
		for (Action action : actions) {
			if (action.toString().matches("(?s)installing the updates.*|.*rm -rf.*")) {
				action.perform(nodes);
			}
		}
		nodes.run("node2", hasUpdate + "; [ ! -e " + CollectedUpload.PACKAGES + " ]");
		assertResumes(cluster, design, folder, plan);
	}

	private void assertResumes(RecordedCluster cluster, Design design, FolderUpdate folder, ChangePlan plan)
			throws IOException {
		Job job = new Job(Job.Kind.UPDATE, "", "", List.of(), DrillScope.USUAL, Optional.of(folder));
		int done = plan.steps().stream().map(Step::title).toList().indexOf("Update node1");
		List<JournalEntry.StepRecord> steps = plan.steps().stream().map(step -> new JournalEntry.StepRecord("", "none",
				List.of(), plan.steps().indexOf(step) < done, step.kind().id(), step.nodes(), List.of())).toList();
		cluster.stopFirstNode();
		cluster.answer("node1", "marks", "out\nstandby\n");
		cluster.answer("node2", "job", new JournalEntry(1, 1, "root", Instant.now().toString(), "", JournalEntry.FAILED,
				1, 0, "", "", steps, "", List.of(), List.of(), "", List.of(), job.words()).json());
		cluster.answer("node2", "job-command", Sha256.of(job.argument().getBytes(StandardCharsets.UTF_8)) + "\n");
		assertEquals(List.of("node1"), copiedTo(plan(cluster, design, folder)));

		site.shell("sed -i /rsync/d updates/COLLECTED");
		FolderUpdate other = FolderUpdate.read(root.resolve("updates"), design, false);
		assertEquals(2, copiedTo(plan(cluster, design, other)).size(), "another folder starts over");
	}

	private static List<String> copiedTo(ChangePlan plan) {
		return plan.steps().stream().flatMap(step -> step.actions().stream()).filter(CollectedUpload.class::isInstance)
				.findFirst().orElseThrow().nodes();
	}
}
