package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.act.CopyFiles;
import org.clusterwright.apply.act.RewriteSbd;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A step does its work on a node that answers, and stops before it if one query fails. A row has the program that
 * fails, and a shell pattern for the arguments with which it does.
 */
@StartsPrograms
class FailedQueryStepsTest {
	/** A node with blank disks, on which Pacemaker runs and manages nothing. */
	private static final Map<String, String> ANSWERS = Map.ofEntries(
			Map.entry("cibadmin", "echo '<resources/>'"),
			Map.entry("crm_resource", "[ $1 = --locate ] || note crm_resource \"$@\""),
			Map.entry("corosync-cfgtool", "echo 'nodeid: 2: connected'"),
			Map.entry("ps", "echo sshd"),
			Map.entry("systemctl", "case $* in *is-active*) exit 3 ;; *able*) note systemctl \"$@\" ;; esac"),
			Map.entry("mountpoint", "exit 32"),
			Map.entry("findmnt", "echo root"),
			Map.entry("lsblk", "case $3 in root) echo /dev/sda ;; /dev/*) echo /dev/sdb ;; *) exit 32 ;; esac"),
			Map.entry("blkid", "exit 2"),
			Map.entry("blockdev", "echo 999998934528"),
			Map.entry("dmsetup", ":"),
			Map.entry("pvs", "exit 5"),
			Map.entry("lvs", ":"),
			Map.entry("vgs", "case $* in *pv_name*) exit 5 ;; esac"),
			Map.entry("drbdsetup", """
					[ $1 = events2 ] || { note drbdsetup "$@"; exit; }
					echo 'exists resource name:archive role:Secondary'"""),
			Map.entry("drbdadm", """
					case $1 in
					dump-md) echo 'No valid meta data found'; exit 1 ;;
					role) echo Primary ;;
					*) note drbdadm "$@" ;;
					esac"""));

	@TempDir
	Path directory;

	/** @param work the call that shows that the script has gone on */
	private record Step(String script, String work) {
	}

	/** The script finds /proc and /etc in the test's directory. */
	private static Step step(String name) throws IOException {
		Step step = switch (name) {
		case "services" -> new Step(file("gfs2", Procedure.BOOT_SERVICES), "[disable] [--] [drbd]");
		case "metadata" -> new Step(file("nfs", Procedure.DRBD_METADATA), "[create-md]");
		case "rescan" -> rescan("gfs2");
		case "el6-rescan" -> rescan("an-clusterA");
		case "volumes" -> new Step(file("gfs2", Procedure.LVM_CREATE), "vgcreate");
		case "release" -> new Step(file("gfs2", Procedure.STORAGE_RELEASE), "drbdadm [down]");
		case "take-down" -> new Step(takeDown(), "drbdsetup [down] [archive]");
		case "give-up" -> new Step(giveUp(), "[forget-peer]");
		case "hold" -> new Step(hold(), "[target-role]");
		case "new-link" -> checked(newLink());
		case "sbd-header" -> checked(sbdHeader());
		default -> throw new IllegalArgumentException(name);
		};
		return new Step(step.script().replaceAll("(?<![\\w/])/(proc|etc)/", "$1/"), step.work());
	}

	/** For a test that changes nothing itself. */
	private static Step checked(String test) {
		return new Step(test + " && proceed", "proceed");
	}

	/** Without the lines that look for the node's name, and for the bundle's lvm.conf. */
	private static Step rescan(String example) {
		return checked(file(example, Procedure.LVM_RESCAN).replaceAll("(?m)^(here|(sed|grep) .*lvm.conf.*)$", "")
				+ "true");
	}

	private static String file(String example, String name) {
		return Sample.of(Designs.read("examples/" + example + ".cluster")).file(name);
	}

	private static String takeDown() {
		String without = StorageProcedureTest.GROWN.replaceFirst("(?s)    service archive.*?\n    }\n", "")
				.replaceFirst("resource archive.*", "");
		return commandsWith("drbdsetup down", StoragePlan.offline(StorageProcedureTest.GROWN, without).plan());
	}

	private static String giveUp() {
		return commandsWith("forget-peer", StoragePlan.offline(edited(DrbdMoveTest.THREE, "version 8.4", "version 9"),
				edited(DrbdMoveTest.LEAVES, "version 8.4", "version 9")).plan());
	}

	/** Apply stops at the first line that fails. */
	private static String commandsWith(String words, ChangePlan plan) {
		return "set -e\n" + actions(plan, ShellActions.Run.class).stream().map(ShellActions.Run::commands)
				.filter(commands -> commands.contains(words)).findFirst().orElseThrow();
	}

	private static <T> List<T> actions(ChangePlan plan, Class<T> kind) {
		return plan.steps().stream().flatMap(step -> step.actions().stream()).filter(kind::isInstance).map(kind::cast)
				.toList();
	}

	private static String hold() {
		CibMount mount = new CibMount(CibElement.parse("<primitive id=\"data\"/>").orElseThrow(), "/srv", "/dev/sdb1");
		return new CopyFiles(null, "node1", Optional.empty(), List.of()).holdUnlessMounted(mount);
	}

	private static String newLink() throws IOException {
		String linked = edited(edited(LivePlanTest.DESIGN, "{ nic eno1", "{ nic eno1  nic eno2"), "fence-device",
				"network ring 10.1.0.0/24 on nic eno2 ring1\nfence-device");
		return actions(Answers.offline(design(LivePlanTest.DESIGN), design(linked)), ShellActions.Await.class).stream()
				.filter(await -> await.what().equals("every link is connected")).findFirst().orElseThrow().test();
	}

	private static String sbdHeader() {
		Design design = design(LivePlanTest.DESIGN);
		Draft draft = new Draft(Draft.Inputs.asFound(design, OfflineState.of(design, design)));
		new RewriteSbd(draft, List.of(new SbdHeader("disk", 30, 60)))
				.addWhileStopped(draft.step(StepKind.SYSTEM, "Write the header"), false);
		return actions(draft.build(List.of()), ShellActions.Require.class).getFirst().test();
	}

	private StagedNode node() throws IOException {
		Files.writeString(Files.createDirectories(directory.resolve("proc/77")).resolve("comm"), "pacemakerd\n");
		for (String file : List.of("drbd", "mounts", "swaps")) {
			Files.createFile(directory.resolve("proc/" + file));
		}
		StagedNode node = new StagedNode(directory, "node1.example.com").silent("proceed", "dd", "vgscan", "vgcreate",
				"vgchange", "lvcreate", "lvchange", "pvcreate", "umount", "pgrep", "lvm");
		ANSWERS.forEach(node::program);
		return node;
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			metadata;   findmnt;          *;           the system's disk is unknown
			metadata;   lsblk;            *root;       lsblk does not say whether
			metadata;   lsblk;            */dev/*;     lsblk does not say whether
			volumes;    vgs;              *;           LVM does not say whether the volume group vg_shared exists
			rescan;     dmsetup;          *;           Do not reboot yet
			el6-rescan; dmsetup;          *;           Do not reboot yet
			release;    cibadmin;         *;           does not say whether it manages the storage
			release;    vgs;              *;           LVM does not say whether vg_shared is active
			release;    vgs;              vg_shared;   LVM does not say whether vg_shared is active
			services;   systemctl;        *drbd|list*; systemd does not say whether
			hold;       crm_resource;     --locate*;   /srv may be mounted on another node
			take-down;  drbdsetup;        events2*;    no answer
			give-up;    drbdsetup;        events2*;    no answer
			new-link;   corosync-cfgtool; *;           no answer
			sbd-header; ps;               *;           no answer
			""")
	void aStepStopsAtAQueryThatFails(String name, String program, String arguments, String words) throws IOException {
		Step step = step(name);
		StagedNode node = node();
		node.run(step.script(), "yes\n").assertOk();
		assertHas(node.calls(), step.work());

		node.program(program, "case $* in " + arguments + ") echo no answer >&2; exit 5 ;; esac\n"
				+ ANSWERS.get(program));
		Tool.Result result = node.run(step.script(), "yes\n");
		assertNotEquals(0, result.exit(), result.output());
		assertHas(result.output(), words);
		assertFalse(node.calls().contains(step.work()), node.calls());
	}

	/** These fail too, but say that there is nothing. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			volumes  | vgs       | echo Volume group not found >&2; exit 5
			release  | vgs       | echo Volume group not found >&2; exit 5
			release  | vgs       | echo Cannot access VG $1 with system ID b with local system ID a. >&2; exit 5
			release  | cibadmin  | rm -r proc/77; exit 102
			services | systemctl | [ "$*" != 'cat -- drbd' ]
			""")
	void aStepGoesOnWithoutWhatIsAbsent(String name, String program, String answer) throws IOException {
		Tool.Result result = node().program(program, answer).run(step(name).script(), "yes\n");
		assertEquals(0, result.exit(), result.output());
	}
}
