package org.clusterwright.tests.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.gfs2.FileSystemSteps;
import org.clusterwright.formats.guests.ProvisionScripts;
import org.clusterwright.formats.guests.RunningGuestCheck;
import org.clusterwright.formats.lvm.LvmSteps;
import org.clusterwright.formats.services.ServiceSteps;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of volumes and services: judged by shells and shellcheck, and run with programs that only write down how they were called. */
class StepsTest {
	private static final List<NativeFormat> FORMATS = List.of(new LvmSteps(), new FileSystemSteps(), new ServiceSteps(), new ProvisionScripts(RunningGuestCheck.CLUSTAT));

	@TempDir
	Path directory;

	private static List<NativeFile> files(String design) {
		return FORMATS.stream().flatMap(f -> f.generate(Designs.effective(design)).stream()).filter(f -> f.syntax() == NativeSyntax.SHELL).toList();
	}

	private static String step(String design, String node, String name) {
		return files(design).stream().filter(f -> f.path().text().endsWith("/" + name) && f.node().map(n -> n.name().value().equals(node)).orElse(true)).findFirst().orElseThrow()
				.content().text();
	}

	@ParameterizedTest
	@ValueSource(strings = { "volumes/tutorial", "volumes/one-node", "volumes/three-nodes", "guests/everything" })
	@StartsPrograms
	void shellsAndShellcheckAccept(String name) throws IOException {
		Tool.require("shellcheck");
		Tool.require("dash");
		Tool.require("busybox");
		List<String> paths = new ArrayList<>();
		for (NativeFile file : files(Designs.read("testdata/" + name + "/input.cluster"))) {
			Path path = directory.resolve(paths.size() + ".sh");
			Files.writeString(path, file.content().text());
			paths.add(path.toString());
			Tool.run(directory, "dash", "-n", path.toString()).assertOk();
			Tool.run(directory, "busybox", "sh", "-n", path.toString()).assertOk();
		}
		List<String> command = new ArrayList<>(List.of("shellcheck", "-s", "sh", "-e", "SC2317,SC2329,SC2016"));
		command.addAll(paths);
		Tool.run(directory, command.toArray(String[]::new)).assertOk();
	}

	/** With an LVM that keeps its groups in files, and blkid's answer in $BLKID. */
	private StagedNode stage(String host) {
		return new StagedNode(directory, host).silent("lvchange", "vgchange", "mkfs.gfs2", "mkfs.ext4", "vgscan", "mount", "umount", "chkconfig", "service", "passwd")
				.program("pvcreate", "note pvcreate \"$@\"; for device; do :; done; touch \"$STATE/pv-${device##*/}\"")
				.program("pvs", "for device; do :; done; [ -e \"$STATE/pv-${device##*/}\" ] && echo \"  $device $(cat \"$STATE/pv-${device##*/}\")\"")
				.program("vgcreate", "note vgcreate \"$@\"; [ -z \"${FULL:-}\" ] || exit 5; shift 2; [ \"$1\" != --addtag ] || shift 2; group=$1; shift; echo \"$*\" > \"$STATE/vg-$group\"; for d; do echo $group > \"$STATE/pv-${d##*/}\"; done")
				.program("vgs", "for group; do :; done; cat \"$STATE/vg-$group\" 2>/dev/null || { echo not found >&2; exit 5; }")
				.program("lvcreate", "note lvcreate \"$@\"; while [ \"$1\" != -n ]; do shift; done; touch \"$STATE/lv-$3-$2\"")
				.program("lvs", "[ -z \"${1:-}\" ] || [ -e \"$STATE/lv-${1%/*}-${1#*/}\" ]")
				.program("blkid", "[ \"${BLKID:-2}\" != 0 ] || echo TYPE=ext4; exit ${BLKID:-2}").program("drbdadm", "echo ${ROLE:-Primary/Primary}");
	}

	@Test
	@StartsPrograms
	void volumesAreMadeAsInTheTutorialAndOnce() {
		String script = step(Designs.tutorial(), "an-node01", Procedure.LVM_CREATE);
		StagedNode node = stage("an-node01.alteeve.com");
		node.run(script, "yes\n").assertOk();
		String daemons = "service [cman] [status]\nservice [clvmd] [status]\n";
		assertEquals(daemons + """
				pvcreate [/dev/drbd0]
				vgcreate [-c] [y] [shared-vg0] [/dev/drbd0]
				lvcreate [-L] [10g] [-n] [lv_shared] [shared-vg0]
				pvcreate [/dev/drbd1]
				vgcreate [-c] [y] [an1-vg0] [/dev/drbd1]
				lvcreate [-l] [50%VG] [-n] [vm0001_1] [an1-vg0]
				lvcreate [-l] [100%FREE] [-n] [vm0002_1] [an1-vg0]
				pvcreate [/dev/drbd2]
				vgcreate [-c] [y] [an2-vg0] [/dev/drbd2]
				lvcreate [-l] [50%VG] [-n] [vm0003_1] [an2-vg0]
				lvcreate [-l] [100%FREE] [-n] [vm0004_1] [an2-vg0]
				""", node.calls());
		node.with("BLKID", "0").run(script, "").assertOk();
		assertEquals(daemons, node.calls());
	}

	@Test
	@StartsPrograms
	void aFileSystemThatBecomesUnreadableDuringTheRunIsNotMadeAgain() {
		StagedNode node = stage("an-node01.alteeve.com").with("UNREADABLE", "/dev/shared-vg0/lv_shared")
				.program("blkid", """
						[ ! -e "$STATE/seen" ] || exit 2
						case $* in *TYPE*) echo gfs2 ;; *) echo an-clusterA:shared; touch "$STATE/seen" ;; esac""");
		Tool.Result result = node.run(step(Designs.tutorial(), "an-node01", Procedure.FILE_SYSTEMS), "");
		assertFalse(node.calls().contains("mkfs"), node.calls());
		assertTrue(result.output().contains("lv_shared cannot be read"), result.output());
	}

	@Test
	@StartsPrograms
	void aHalfDoneRunGoesOn() {
		String script = step(Designs.tutorial(), "an-node01", Procedure.LVM_CREATE);
		StagedNode node = stage("an-node01.alteeve.com").with("FULL", "yes");
		assertTrue(node.run(script, "yes\n").output().contains("Fix the cause and run it again"));
		node.with("FULL", "").run(script, "yes\n").assertOk();
		assertTrue(node.calls().contains("vgcreate [-c] [y] [shared-vg0] [/dev/drbd0]\nlvcreate"), node.calls());
	}

	@Test
	@StartsPrograms
	void aGroupThatNotAllNodesReachIsActivatedOnlyWhereItIs() throws IOException {
		String example = Designs.read("examples/three-nodes.cluster");
		StagedNode node = stage("hv1.example.com");
		node.run(step(example, "hv1", Procedure.LVM_CREATE), "yes\n").assertOk();
		assertTrue(node.calls().contains("lvcreate [-an] [-Zn] [-L] [40g] [-n] [web] [hv1-vg0]\nlvchange [-aly] [hv1-vg0/web]\n"), node.calls());
		node = stage("hv2.example.com");
		node.run(step(example, "hv2", Procedure.LVM_ACTIVATE), "").assertOk();
		assertEquals("service [cman] [status]\nservice [clvmd] [status]\nvgchange [-aly] [hv1-vg0]\n", node.calls());
	}

	@Test
	void theSystemsOwnGroupIsTheInstallers() {
		String design = Designs.read("examples/three-nodes.cluster").replace("partition 2 primary 40GiB mount /", "partition 2 primary 40GiB type 8e")
				.replace("    guest web", "    volume-group vg_sys on /dev/sda2 local { volume lv_root 30GiB mount / fs ext4  volume lv_swap 2GiB }\n    guest web");
		assertEquals(List.of(), Designs.LANGUAGE.validate(design).findings().stream().filter(f -> f.isError()).map(f -> f.place() + " " + f.message()).toList());
		for (NativeFile file : files(design)) {
			assertFalse(file.content().text().matches("(?s).*\n\\s*(pvcreate|vgcreate|lvcreate|mkfs)[^\n]*(sda2|vg_sys).*"), file.path() + "\n" + file.content().text());
			assertFalse(file.content().text().contains("/ ext4"), file.path() + "\n" + file.content().text());
		}
	}

	@Test
	@StartsPrograms
	void nothingIsMadeWithoutAYes() throws IOException {
		String script = step(Designs.tutorial(), "an-node01", Procedure.LVM_CREATE);
		StagedNode node = stage("an-node01.alteeve.com");
		for (String answer : List.of("", "y\n", "no\n")) {
			assertEquals(1, node.run(script, answer).exit());
			assertFalse(node.calls().contains("create"), node.calls());
		}
	}

	@Test
	@StartsPrograms
	void nothingIsMadeOverExistingData() throws IOException {
		StagedNode node = stage("an-node01.alteeve.com");
		for (String name : List.of(Procedure.LVM_CREATE, Procedure.FILE_SYSTEMS)) {
			String script = step(Designs.tutorial(), "an-node01", name);
			for (String status : List.of("0", "8")) {
				Tool.Result result = node.with("BLKID", status).run(script, "yes\n");
				assertEquals(1, result.exit());
				assertTrue(result.output().contains("already contains data"), result.output());
				assertFalse(node.calls().contains("create"), node.calls());
				assertFalse(node.calls().contains("mkfs"), node.calls());
			}
		}
		Tool.Result result = stage("an-node01.alteeve.com").program("vgs", "echo /dev/sdx1").run(step(Designs.tutorial(), "an-node01", Procedure.LVM_CREATE), "yes\n");
		assertEquals(1, result.exit());
		assertTrue(result.output().contains("volume group shared-vg0 already exists on other devices; nothing was changed"), result.output());
	}

	/** One node at a time may use the group: the step takes it, and leaves it free for the service even when it stops. */
	@Test
	@StartsPrograms
	void aGroupOnOnePrimaryIsTakenAndGivenBack() {
		String design = Designs.cluster("domain example.com\nquorum two-node\nnetwork n 10.1.0.0/24 on nic eth0 cluster replication\nnode a id 1 { nic eth0 mac 00:00:5E:00:53:01 }\n"
				+ "node b id 2 { nic eth0 mac 00:00:5E:00:53:02 }\ndrbd { resource my on /dev/sdb1 }\nvolume-group vg_my on my { clustered no  volume data 10GiB fs ext4 }\n");
		StagedNode node = stage("a.example.com").program("drbdadm", "note drbdadm \"$@\"");
		String create = step(design, "a", Procedure.LVM_CREATE);
		assertEquals(1, node.run(create, "no\n").exit());
		assertEquals("drbdadm [primary] [my]\ndrbdadm [secondary] [my]\n", node.calls());
		node.run(create, "yes\n").assertOk();
		assertEquals("""
				drbdadm [primary] [my]
				pvcreate [/dev/drbd0]
				vgcreate [-c] [n] [vg_my] [/dev/drbd0]
				lvcreate [-L] [10g] [-n] [data] [vg_my]
				vgchange [-an] [vg_my]
				drbdadm [secondary] [my]
				""", node.calls());
		node.run(step(design, "a", Procedure.FILE_SYSTEMS), "yes\n").assertOk();
		assertEquals("""
				drbdadm [primary] [my]
				vgchange [-ay] [vg_my]
				mkfs.ext4 [/dev/vg_my/data]
				vgchange [-an] [vg_my]
				drbdadm [secondary] [my]
				""", node.calls());
		Tool.Result refused = node.program("drbdadm", "exit 11").run(create, "yes\n");
		assertEquals(1, refused.exit());
		assertTrue(refused.output().contains("stop the service that uses it"), refused.output());
	}

	/** On a shared disk only the tag says whose the group is. */
	@Test
	@StartsPrograms
	void aGroupWithAnothersTagIsLeftAlone() {
		String design = Designs.cluster("domain example.com\nnode a id 1\nnode b id 2\nlvm { volume-list vg_sys }\nvolume-group vg_db on /dev/mapper/mpathb { clustered no  volume data 10GiB fs ext4 }\n"
				+ "define lvm ha { vg-name vg_db }\nservice db { start lvm ha }\n");
		StagedNode node = stage("a.example.com").program("vgs", "echo '  b.example.com'");
		for (String name : List.of(Procedure.LVM_CREATE, Procedure.FILE_SYSTEMS)) {
			Tool.Result result = node.run(step(design, "a", name), "yes\n");
			assertEquals(1, result.exit());
			assertTrue(result.output().contains("has the tag b.example.com: another node uses it"), result.output());
			assertEquals("", node.calls());
		}
		stage("a.example.com").run(step(design, "a", Procedure.LVM_CREATE), "yes\n").assertOk();
		assertEquals("""
				pvcreate [/dev/mapper/mpathb]
				vgcreate [-c] [n] [--addtag] [a.example.com] [vg_db] [/dev/mapper/mpathb]
				lvcreate [-L] [10g] [-n] [data] [vg_db]
				vgchange [-an] [vg_db]
				vgchange [--deltag] [a.example.com] [vg_db]
				""", node.calls());
	}

	@Test
	@StartsPrograms
	void nothingIsMadeOnASecondaryOrAnotherNode() throws IOException {
		String script = step(Designs.tutorial(), "an-node01", Procedure.LVM_CREATE);
		assertTrue(stage("an-node01.alteeve.com").with("ROLE", "Secondary/Primary").run(script, "yes\n").output().contains("r0 is not primary here"));
		StagedNode node = stage("an-node02.alteeve.com");
		assertEquals("this is an-node02.alteeve.com, but the script is for an-node01.alteeve.com; nothing was changed",
				node.run(script, "yes\n").output().replaceFirst(".*?: ", "").strip());
		assertEquals("", node.calls());
	}

	@Test
	void oneNodeOnlyMakesTheSharedGroups() {
		List<String> names = files(Designs.tutorial()).stream().filter(f -> f instanceof NativeFile.Step).filter(f -> f.node().orElseThrow().name().value().equals("an-node02"))
				.map(f -> f.path().text().replaceFirst(".*/", "")).toList();
		assertEquals(List.of(Procedure.LVM_RESCAN, Procedure.MOUNT_POINTS, Procedure.BOOT_SERVICES, Procedure.RICCI), names);
	}

	@Test
	@StartsPrograms
	void definitionsGoOntoTheSharedFileSystem() throws IOException {
		StagedNode node = stage("an-node01.alteeve.com");
		Path definitions = Files.createDirectories(directory.resolve("tree/shared/definitions"));
		Files.writeString(definitions.resolve("vm1.xml"), "<domain/>\n");
		// The mount that is none leaves the copies where they can be seen before they would be unmounted.
		node.program("umount", "ls -R \"$1\" >> \"$CALLS\"; rm -rf \"$1\"/*");
		node.run(step(Designs.tutorial(), "an-node01", Procedure.FILE_SYSTEMS), "yes\n").assertOk();
		String calls = node.calls();
		assertTrue(calls.startsWith("service [cman] [status]\nmkfs.gfs2 [-p] [lock_dlm] [-j] [2] [-t] [an-clusterA:shared] [/dev/shared-vg0/lv_shared]\nmount [-t] [gfs2]"), calls);
		assertTrue(calls.contains("definitions\nfiles\nprovision\n"), calls);
		assertTrue(calls.contains("/definitions:\nvm1.xml\n"), calls);
	}

	@ParameterizedTest
	@ValueSource(strings = { "volumes/tutorial an-node01 4G", "volumes/three-nodes a 4G", "volumes/one-node box 4G" })
	@StartsPrograms
	void mkfsAcceptsTheCall(String which) throws IOException {
		Tool.require("mkfs.gfs2");
		String[] words = which.split(" ");
		String call = step(Designs.read("testdata/" + words[0] + "/input.cluster"), words[1], Procedure.FILE_SYSTEMS).lines().map(String::strip).filter(l -> l.startsWith("mkfs.gfs2 ")).findFirst()
				.orElseThrow();
		Path image = directory.resolve("image");
		Tool.run(directory, "truncate", "-s", words[2], image.toString()).assertOk();
		String line = call.replaceFirst("mkfs.gfs2", "mkfs.gfs2 -O").replaceFirst(" [^ ]+$", " " + image);
		Tool.run(directory, "sh", "-c", line).assertOk();
		String table = call.replaceFirst(".* -t ([^ ]+) .*", "$1");
		assertTrue(Tool.run(directory, "tunegfs2", "-l", image.toString()).output().contains(table));
	}

	@Test
	@StartsPrograms
	void fstabHasOneLineHoweverOftenTheStepRuns() throws IOException {
		Tool.require("findmnt");
		String script = step(Designs.read("testdata/volumes/three-nodes/input.cluster"), "a", Procedure.MOUNT_POINTS);
		Path fstab = directory.resolve("fstab");
		Files.writeString(fstab, "# /data in a comment\nUUID=1 / ext4 defaults 1 1\n");
		StagedNode node = stage("a.example.net");
		node.program("blkid", "echo 01ABCDEF-9fd0-4f5b-8f2b-6d7d1e1d2c3b");
		node.program("mkdir", ":");
		String local = script.replace("/etc/fstab", fstab.toString());
		node.run(local, "").assertOk();
		String once = Files.readString(fstab);
		node.run(local, "").assertOk();
		assertEquals(once, Files.readString(fstab));
		assertEquals("""
				# /data in a comment
				UUID=1 / ext4 defaults 1 1
				UUID=01abcdef-9fd0-4f5b-8f2b-6d7d1e1d2c3b /data\t\tgfs2\tnoatime,nodiratime\t0 0
				UUID=01abcdef-9fd0-4f5b-8f2b-6d7d1e1d2c3b /scratch\t\text4\trw,suid,dev,exec,nouser,async\t0 0
				""", once);
		assertFalse(Tool.run(directory, "findmnt", "--verify", "--tab-file", fstab.toString()).output().contains("parse error at"));
	}

	@Test
	@StartsPrograms
	void fstabOfAFileSystemThatRgmanagerMountsIsRefused() throws IOException {
		String script = step(Designs.tutorial(), "an-node01", Procedure.MOUNT_POINTS).replace("/etc/fstab", directory.resolve("fstab").toString());
		StagedNode node = stage("an-node01.alteeve.com");
		node.program("mkdir", ":");
		Files.writeString(directory.resolve("fstab"), "UUID=1 /shared gfs2 defaults 0 0\n");
		assertEquals(1, node.run(script, "").exit());
		Files.writeString(directory.resolve("fstab"), "#UUID=1 /shared gfs2 defaults 0 0\n");
		node.run(script, "").assertOk();
	}

	@Test
	void servicesFollowTheOwnerOfTheFileSystem() {
		String rgmanager = step(Designs.tutorial(), "an-node01", Procedure.BOOT_SERVICES);
		String init = step(Designs.read("testdata/volumes/three-nodes/input.cluster"), "a", Procedure.BOOT_SERVICES);
		for (String service : List.of("gfs2", "clvmd", "drbd", "cman")) {
			assertTrue(rgmanager.contains("at_boot " + service + " off\n"), rgmanager);
			assertTrue(init.contains("at_boot " + service + " on\n"), init);
		}
		assertTrue(rgmanager.contains("at_boot acpid off now\n"));
	}

	@Test
	@StartsPrograms
	void onlyTheNamedGroupsAreTouched() {
		String named = "#!/bin/sh\nset -- an2-vg0\n" + step(Designs.tutorial(), "an-node01", Procedure.LVM_CREATE);
		StagedNode node = stage("an-node01.alteeve.com");
		assertTrue(node.run(named.replace("set -- an2-vg0", "set -- an2"), "yes\n").output().contains("an2 is not one of this script's volume groups"));
		assertEquals("", node.calls());
		node.run(named, "yes\n").assertOk();
		assertEquals(List.of("pvcreate [/dev/drbd2]"), node.calls().lines().filter(l -> l.startsWith("pvcreate")).toList());
	}

	@Test
	@StartsPrograms
	void onlyTheFileSystemsOfTheNamedGroupsAreMade() {
		String script = step(Designs.read("testdata/findings/wrong/san-behind-a-router.cluster"), "mes1", Procedure.FILE_SYSTEMS);
		StagedNode node = stage("mes1.example.com");
		node.run("#!/bin/sh\nset -- vg_pg\n" + script, "yes\n").assertOk();
		assertEquals(List.of("mkfs.ext4 [/dev/vg_pg/lv_pg]"), node.calls().lines().filter(l -> l.startsWith("mkfs")).toList());
	}
}
