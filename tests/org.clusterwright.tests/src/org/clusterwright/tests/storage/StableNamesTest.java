package org.clusterwright.tests.storage;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a disk's stable-name does to the generated files, and what keeps commands and LVM off the wrong device. */
class StableNamesTest {
	private static final String NFS = example("nfs");
	private static final String LINK = "/dev/disk/by-partlabel/data-1";
	private static final String MSDOS = NFS.replace("label gpt {", "{ id 0x1A2B3C4D ");
	private static final String ARRAY = NFS.replace("on sdb1", "on md0").replace("    drbd {", """
			disk sdc size 1TB label gpt { stable-name more  partition 1 rest }
			array md0 level 1 of sdb1, sdc1
			drbd {""");

	@TempDir
	Path directory;

	private static String example(String name) {
		return Designs.read("examples/" + name + ".cluster");
	}

	@Test
	void generatedFilesUseTheLinks() {
		assertHas(Sample.of(NFS).file("files.res"), LINK + ";");
		assertHas(Sample.of(MSDOS).file("files.res"), "/dev/disk/by-partuuid/1a2b3c4d-01;");
		assertHas(Sample.of(ARRAY).file("21-create"), "members='" + LINK + " /dev/disk/by-partlabel/more-1'");
		assertHas(Sample.of(example("guests")).file(Procedure.LVM_BACKING), "vg_guests " + LINK);
	}

	@Test
	void aDesignWithoutTheNameKeepsItsDevicesAndIsWarned() {
		String old = NFS.replace("stable-name data", "");
		assertHas(Sample.of(old).file("files.res"), "/dev/sdb1;");
		assertEquals(1, Designs.codes(old).stream().filter("device-name-moves"::equals).count());
		assertFalse(Designs.codes(NFS).contains("device-name-moves"));
		assertFalse(Designs.codes(example("guests")).contains("device-name-moves"));
		assertFalse(Designs.codes(Designs.tutorial()).contains("device-name-moves"));
	}

	@Test
	void mistakesAreFound() {
		assertTrue(Designs.codes(ARRAY.replace("name more", "name data")).contains("stable-name-twice"));
		assertTrue(Designs.codes(NFS.replace("on sdb1", "on " + LINK + "2")).contains("device-unknown"));
		String twice = NFS.replace("usage-count no", "resource other on " + LINK);
		assertTrue(Designs.codes(twice).contains("device-used-twice"));
	}

	@Test
	void namesSurviveAnImport() {
		for (String design : List.of(NFS, MSDOS, NFS.replace("label gpt", ""), ARRAY, example("guests"))) {
			Sample before = Sample.of(design);
			List<FoundFile> files = before.plan().trees().stream().flatMap(tree -> tree.files().stream()
					.map(f -> new FoundFile(tree.name() + f.path().text(), f.path().text(), Optional.of(tree.name()),
							f.content().text(), true))).toList();
			String imported = new DesignImport(Designs.LANGUAGE).read(files, List.of()).text();
			assertHas(imported, "stable-name data", "sdb1");
			assertFalse(imported.matches("(?s).*\\b(on|of) (/dev/)?disk/by-.*"), imported);
			assertEquals(devices(design), devices(imported), imported);
		}
	}

	private static List<String> devices(String design) {
		return Designs.effective(design).partitions().common().disks().stream().flatMap(d -> d.partitions().stream())
				.map(p -> p.device()).toList();
	}

	@Test
	void namesSurviveAnEditInPlace() {
		Sample sample = Sample.of(NFS.replace("partition 1 rest", "partition 1 1GiB  partition 2 rest"));
		assertHas(sample.edited("files.res", ":7789", ":7800"), "on sdb1", "port 7800");
		assertHas(Sample.of(sample.edited("files.res", "data-1", "data-2")).file("files.res"), "by-partlabel/data-2;");
		NativeEdit renamed = sample.edit("20-partition", text -> text.replace("name='data'", "name='pool'"));
		// The lines that follow from the name change too, so the edit is offered with them.
		assertHas(assertInstanceOf(NativeEdit.Refused.class, renamed).offers().getFirst().proposal().design(),
				"stable-name pool");
	}

	@ParameterizedTest
	@ValueSource(strings = { "nfs", "guests", "gfs2", "postgresql", "an-clusterA", "three-nodes" })
	void theRunbookDestroysOnlyThroughSteps(String name) {
		Sample sample = Sample.of(example(name));
		EffectiveCluster cluster = Designs.effective(sample.text());
		List<String> commands = Manuals.runbook(cluster, sample.plan(), Optional.empty()).blocks().stream()
				.filter(Block.Commands.class::isInstance).flatMap(b -> ((Block.Commands) b).lines().lines()).toList();
		assertTrue(commands.contains("sh steps/" + Procedure.DRBD_METADATA));
		String destructive = "(.*&& )?(drbdadm create-md|dd .*of=|mkfs|pvcreate|vgcreate|mdadm .*--add).*";
		assertEquals(List.of(), commands.stream().filter(line -> line.matches(destructive)).toList());
		if (sample.text().contains("stable-name")) {
			assertEquals(List.of(), commands.stream().filter(line -> line.contains("/dev/sd")).toList());
		}
		assertEquals(List.of(), commands.stream().filter(line -> line.matches("mkdir -p /srv/nfs/.*")).toList());
	}

	private StagedNode drbdNode() {
		return new StagedNode(directory, "node1.example.com").silent("dd").program("blockdev", "echo 999998934528")
				.program("drbdadm", """
						case $1 in
						dump-md) echo 'No valid meta data found'; exit 1 ;;
						create-md) note drbdadm "$1" ;;
						esac""")
				.program("findmnt", "echo root").program("blkid", "exit 2")
				.program("lsblk", "if [ \"$3\" = root ]; then echo \"${SYSTEM:-/dev/sda}\"; else echo /dev/sdb; fi");
	}

	@Test
	@StartsPrograms
	void noMetadataOnTheSystemDisk() {
		StagedNode node = drbdNode().with("SYSTEM", "/dev/sdb");
		Tool.Result result = node.run(Sample.of(NFS).file(Procedure.DRBD_METADATA), "yes\n");
		assertHas(result.output(), "is on /dev/sdb, which holds the operating system");
		assertEquals("", node.calls());
	}

	@Test
	@StartsPrograms
	void dataIsWipedOnlyOnRequestAndAfterAYes() {
		StagedNode node = drbdNode().program("blkid", "echo xfs");
		String step = Sample.of(NFS).file(Procedure.DRBD_METADATA);
		assertHas(node.run(step, "yes\n").output(), "already contains data");
		assertEquals("", node.calls());
		assertHas(node.run("set -- --wipe\n" + step, "no\n").output(), "To be wiped: " + LINK + ", which holds xfs");
		assertEquals("", node.calls());
		node.run("set -- --wipe\n" + step, "yes\n").assertOk();
		assertEquals("dd [if=/dev/zero] [of=" + LINK + "] [bs=1M] [count=10] [conv=fsync]\ndrbdadm [create-md]\n",
				node.calls());
	}

	@Test
	@StartsPrograms
	void repairStepsRefuseADeviceWithData() {
		StagedNode node = drbdNode().silent("mkfs.xfs").program("mdadm", "[ $1 = --detail ] || note mdadm \"$@\"");
		String member = "set -- /dev/new\n" + Sample.of(ARRAY).file("90-add-member-md0");
		String local = NFS.replace("fstype xfs", "fstype xfs  device /dev/vg0/files");
		String mkfs = "set -- /dev/vg0/files\n" + Sample.of(local).file(Procedure.OTHER_FILE_SYSTEM);
		node.run(member, "yes\n").assertOk();
		assertEquals("mdadm [/dev/md0] [--add] [/dev/new]\n", node.calls());
		node.run(mkfs, "yes\n").assertOk();
		assertEquals("mkfs.xfs [/dev/vg0/files]\n", node.calls());
		node.program("blkid", "echo ext4");
		for (String step : List.of(member, mkfs)) {
			assertHas(node.run(step, "yes\n").output(), "already contains data");
			assertEquals("", node.calls());
		}
	}

	@Test
	@StartsPrograms
	void stepsAreCleanShell() throws IOException {
		Tool.require("shellcheck");
		String local = ARRAY.replace("fstype xfs", "fstype xfs  device /dev/vg0/files");
		for (NativeFile step : Sample.of(local).files("/steps/")) {
			if (step.path().text().matches(".*/(2.|30|43|90)-.*")) {
				Path file = StorageGoldenTest.write(directory, "step.sh", step.content().text());
				Tool.run(directory, "shellcheck", "-s", "sh", file.toRealPath().toString()).assertOk();
			}
		}
	}

	@Test
	void el9KeepsLvmOffBackingDisks() {
		String gfs2 = example("gfs2");
		assertEquals(List.of("devices/filter=[a|^/dev/drbd[0-9]+$|, r|.*|]", "devices/use_devicesfile=[0]"),
				deviceSettings(gfs2));
		assertEquals(List.of("devices/use_devicesfile=[1]", "devices/search_for_devnames=[none]"),
				deviceSettings(gfs2.replace("    drbd {", "lvm { use-devicesfile yes }\ndrbd {")));
		assertEquals(List.of(), deviceSettings(example("guests")));
	}

	@Test
	void aDevicesFileGetsAWarningOnlyWithAGroupOnDrbd() {
		String on = "stack el9  lvm { use-devicesfile yes }";
		assertEquals(List.of(true, false, false),
				Stream.of(example("gfs2").replace("stack el9", on), example("gfs2"),
						example("guests").replace("stack el9", on))
						.map(design -> Designs.codes(design).contains("devices-file-on-drbd")).toList());
	}

	/** A filter that accepts only known names would hide the group at boot. */
	@Test
	void theFilterStaysOpenForAGroupOnANamedDisk() {
		String design = example("gfs2").replaceFirst("resource r2 .*", "")
				.replace("on r2 prefers node2", "on /dev/sda7 local");
		String filter = deviceSettings(design).getFirst();
		assertHas(filter, "r|^/dev/disk/by-partlabel/data-5$|");
		assertFalse(filter.contains("r|.*|") || filter.contains("data-7"), filter);
	}

	private static List<String> deviceSettings(String design) {
		return Designs.effective(design).lvmConfiguration().parameters().stream()
				.filter(p -> p.path().startsWith("devices/")).map(p -> p.path() + "=" + p.values().value()).toList();
	}
}
