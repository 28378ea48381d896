package org.clusterwright.tests.storage;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.assist.Suggestion;
import org.clusterwright.dsl.ide.assist.Templates;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Service;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Storage as it is found in the field: SANs, Smart Arrays, the system on RAID, file systems directly on DRBD. */
class FieldStorageTest {
	private static final Sample SAN = Sample.named("shared-disks");
	private static final Sample DATABASES = Sample.named("databases-on-drbd");
	private static final String WWID = "3600508b4000156d700012000000b0000";

	@TempDir
	Path directory;

	@Test
	void stepsLeaveTheSystemAlone() {
		assertEquals(List.of("20-partition-cciss-c0d0.sh", "20-partition-nvme0n1.sh"), DATABASES.files("/steps/2").stream().map(f -> ((NativeFile.Step) f).name()).toList());
		assertHas(DATABASES.file("my.res"), "/dev/cciss/c0d0p1;");
		assertHas(SAN.file("lvm-1"), "\"a|^/dev/cciss/c0d0p2$|\", \"a|^/dev/mapper/sanp1$|\", \"a|^/dev/sdc$|\", \"r|.*|\"");
		assertFalse(SAN.file("lvm-2").contains("vg_sys"));
		assertHas(SAN.file("10-services"), "multipathd on");
	}

	private StagedNode sanNode(String name, String wwid) {
		return new StagedNode(directory, name + ".example.com").silent("kpartx", "udevadm", "ls").program("dmsetup", "echo mpath-" + wwid).program("blkid", "exit 2")
				.program("blockdev", "case $1 in --getss) echo 512 ;; *) echo 4294967296 ;; esac");
	}

	@Test
	@StartsPrograms
	void onlyTheFirstNodePartitionsASharedDisk() {
		Tool.require("parted");
		Tool.run(directory, "truncate", "-s", "4G", "image").assertOk();
		String script = SAN.file("partition-mapper-san").replace("${1:-/dev/mapper/san}", "image").replace("[ ! -b \"$disk\" ]", "false");
		assertHas(sanNode("n2", WWID).run(script, "yes\n").output(), "run this script on n1.example.com first");
		assertHas(sanNode("n1", "36009").run(script, "yes\n").output(), "is not the disk with the WWID");
		assertHas(sanNode("n1", WWID).run(script, "yes\n").assertOk().output(), "created 1 2");
		StagedNode second = sanNode("n2", WWID);
		second.run(script, "").assertOk();
		assertHas(second.calls(), "kpartx [-a] [-p] [p] [image]");
	}

	private String patched(String conf) {
		return Tool.run(directory, Map.of(), conf, "awk", SAN.file("multipath.conf")).assertOk().output();
	}

	@Test
	@StartsPrograms
	void aliasIsAddedOnceAndNothingElseChanges() {
		String entry = "\tmultipath {\n\t\twwid " + WWID + "\n\t\talias san\n\t}\n";
		String other = "\tmultipath {\n\t\twwid 1\n\t\talias one\n\t}\n}\n";
		String exception = "#multipaths {\nblacklist_exceptions {\n\twwid \"" + WWID + "\"\n}\n";
		assertEquals("multipaths {\n" + entry + other + exception, patched("multipaths {\n" + other + exception));
		assertEquals(exception + "multipaths {\n" + entry + "}\n", patched(exception));
		assertEquals(patched(""), patched(patched("")));
		String own = patched("").replace("alias san", "alias mine");
		assertEquals(own, patched(own));
	}

	@Test
	@StartsPrograms
	void fileSystemsAreCreatedAsPrimaryAndOnlyOnBlankDevices() {
		String script = DATABASES.file(Procedure.SERVICE_FILE_SYSTEMS);
		StagedNode node = new StagedNode(directory, "n1.example.com").silent("mkfs.ext4", "mkfs.xfs").program("udevadm", "").program("blkid", "exit 2")
				.program("drbdadm", "if [ $1 = role ]; then echo Secondary/Secondary; else note \"$@\"; fi");
		node.run(script, "yes\nyes\n").assertOk();
		assertEquals("primary [my]\nmkfs.ext4 [/dev/drbd0]\nsecondary [my]\nprimary [r1]\nmkfs.xfs [/dev/drbd1]\nsecondary [r1]\n", node.calls());
		assertEquals(1, node.run(script, "no\n").exit());
		assertEquals("primary [my]\nsecondary [my]\n", node.calls());
		assertHas(node.program("blkid", "echo ext4").run(script, "yes\nyes\n").output(), "/dev/drbd0 already has", "/dev/drbd1 already contains data");
		assertFalse(node.calls().contains("mkfs"));
	}

	private static Sample renamed(Sample sample, Class<? extends Named> type, int index, String name) {
		Named element = EcoreUtil2.getAllContentsOfType(Designs.effective(sample.text()).design(), type).get(index);
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(sample.text(), ElementPath.of(element), Named.class, e -> Renames.rename(e, name));
		return Sample.of(Replacement.apply(sample.text(), assertInstanceOf(EditResult.Edited.class, result, result::toString).replacements()));
	}

	@Test
	void renamingFollowsEveryUse() {
		assertHas(renamed(DATABASES, DrbdResource.class, 0, "r0").text(), "start drbd r0 { start fs my");
		assertHas(renamed(DATABASES, DrbdResource.class, 1, "r2").text(), "define drbd pg { resource r2 }");
		assertHas(renamed(DATABASES, ResourceDefinition.class, 2, "data").text(), "start drbd pg { start fs data");
		assertHas(renamed(SAN, Disk.class, 1, "mapper/mpathb").text(), "on /dev/mapper/mpathbp1", "device /dev/mapper/mpathbp2");
		assertHas(renamed(SAN, Service.class, 0, "gfs").text(), "service:gfs_{short}");
	}

	@Test
	void serverTemplatesGiveValidDesigns() {
		String bare = DATABASES.text().replaceAll("(?m)^(    (define|service) .*|})\n", "");
		List<Suggestion> servers = new Templates(Designs.effective(bare + "}").design(), "    ", null).of("Service").stream().filter(s -> s.text().contains("start drbd")).toList();
		assertEquals(3, servers.size());
		servers.forEach(s -> assertHas(Sample.of(bare + s.text() + "\n}").file(Procedure.SERVICE_FILE_SYSTEMS), "as_primary my create /dev/drbd0 ext4"));
	}
}
