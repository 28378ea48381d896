package org.clusterwright.tests.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.clusterwright.formats.Procedure;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of DRBD, run against a drbdadm that keeps the state of each resource in a file. */
@StartsPrograms
class DrbdStepsTest {
	private static final String DRBDADM = """
			for resource; do :; done
			state() { cat "$STATE/$1-$resource" 2>/dev/null || echo "$2"; }
			set_() { echo "$2" > "$STATE/$1-$resource"; }
			# The real one finds "some data" after wipe-md, and cancels without a terminal.
			case "$*:$(state md none)" in
			create-md*:wiped) exit 1 ;;
			*"--force create-md"*) set_ md new ;;
			*wipe-md*) set_ md wiped ;;
			esac
			case $1 in
			dump) ;;
			dump-md) [ "$(state md none)" != none ] || { echo "No valid meta data found" >&2; exit 1; } ;;
			create-md) note drbdadm "$@"; [ "$resource" != "${BROKEN:-}" ] || exit 1; set_ md new ;;
			role) state role Unconfigured ;;
			dstate) state dstate Unconfigured ;;
			cstate) state cstate Unconfigured ;;
			attach) note drbdadm "$@"; [ "$(state dstate Unconfigured)" = Unconfigured ] || exit 10; set_ dstate "$(state disk Inconsistent)/DUnknown"; set_ cstate StandAlone ;;
			connect) note drbdadm "$@"; set_ cstate Connected; set_ dstate "$(state disk Inconsistent)/$(state disk Inconsistent)" ;;
			--) note drbdadm "$@"; set_ disk UpToDate; set_ dstate UpToDate/UpToDate ;;
			*) exit 99 ;;
			esac
			""";
	private static final String CREATED = "drbdadm [create-md] [r0]\ndrbdadm [create-md] [r1]\ndrbdadm [create-md] [r2]\n";

	@TempDir
	Path directory;
	private StagedNode node;

	@BeforeEach
	void stage() {
		node = new StagedNode(directory, "an-node01.alteeve.com").silent("modprobe").program("drbdadm", DRBDADM).program("blkid", "exit ${BLKID:-2}")
				.program("blockdev", "case $2 in *5) echo 21474836480 ;; *6) echo 215558402048 ;; *) echo 215557300224 ;; esac");
	}

	private Tool.Result run(String step, String answer) {
		return node.run(StorageGoldenTest.file(Designs.tutorial(), "an-node01/.clusterwright/steps/" + step), answer);
	}

	@Test
	void metaDataIsWrittenOnce() {
		run(Procedure.DRBD_METADATA, "yes\n").assertOk();
		assertEquals(CREATED, node.calls());
		assertTrue(run(Procedure.DRBD_METADATA, "yes\n").assertOk().output().contains("r0: /dev/sda5 already has DRBD metadata; left alone"));
		assertEquals("", node.calls());
	}

	@Test
	void aHalfDoneRunGoesOn() {
		node.with("BROKEN", "r1");
		Tool.Result stopped = run(Procedure.DRBD_METADATA, "yes\n");
		assertEquals(1, stopped.exit());
		assertTrue(stopped.output().contains("Fix the cause and run it again"), stopped.output());
		node.with("BROKEN", "");
		run(Procedure.DRBD_METADATA, "yes\n").assertOk();
		assertEquals("drbdadm [create-md] [r1]\ndrbdadm [create-md] [r2]\n", node.calls());
	}

	@Test
	void noMetaDataOverDataOrWithoutAYesOrElsewhere() {
		assertTrue(run(Procedure.DRBD_METADATA, "no\n").output().contains("nothing was changed"));
		assertTrue(node.with("BLKID", "0").program("blkid", "echo TYPE=ext4").run(StorageGoldenTest.file(Designs.tutorial(), "an-node01/.clusterwright/steps/" + Procedure.DRBD_METADATA), "yes\n")
				.output().contains("/dev/sda5 already contains data; nothing was changed: TYPE=ext4"));
		node.program("uname", "echo an-node02.alteeve.com");
		assertTrue(run(Procedure.DRBD_METADATA, "yes\n").output().contains("the script is for an-node01.alteeve.com"));
		assertEquals("", node.calls());
	}

	/** The other disk loses what it holds too. */
	@Test
	void noMetaDataOverDataOfAnotherDisk() {
		String design = Designs.tutorial().replace("on sda5\n", "on sda5 { meta-disk \"/dev/sdb1[0]\" }\n");
		String step = StorageGoldenTest.file(design, "an-node01/.clusterwright/steps/" + Procedure.DRBD_METADATA);
		node.program("blkid", "for device; do :; done; [ \"$device\" != /dev/sdb1 ] || { echo PTTYPE=dos; exit 0; }; exit 2");
		assertTrue(node.run(step, "yes\n").output().contains("/dev/sdb1 already contains data; nothing was changed: PTTYPE=dos"));
		assertEquals("", node.calls());
		node.program("blkid", "exit 2");
		node.run(step, "yes\n").assertOk();
		assertEquals(CREATED.replace("[create-md] [r0]", "[--] [--force] [create-md] [r0]"), node.calls());
	}

	@Test
	void externalMetadataIsDiscardedOnlyForABlankDiskThatIsDetached() {
		String design = Designs.tutorial().replace("on sda5\n", "on sda5 { meta-disk \"/dev/sdb1[0]\" }\n");
		String step = StorageGoldenTest.file(design, "an-node01/.clusterwright/steps/" + Procedure.DRBD_METADATA);
		node.run(step, "yes\n").assertOk();
		node.run("cd $STATE; echo Secondary/Primary > role-r0; echo Diskless/UpToDate > dstate-r0", "");
		node.run(step, "no\n");
		assertEquals("", node.calls());
		node.program("blkid", "echo TYPE=ext4").run(step, "yes\n").assertOk();
		assertEquals("", node.calls());
		node.program("blkid", "exit 2").run(step, "yes\n").assertOk();
		assertEquals("drbdadm [--] [--force] [wipe-md] [r0]\ndrbdadm [--] [--force] [create-md] [r0]\n", node.calls());
		node.run("echo UpToDate/UpToDate > $STATE/dstate-r0", "");
		node.run(step, "yes\n").assertOk();
		assertEquals("", node.calls());
	}

	@Test
	void theFirstStartCanBeRunTwice() {
		run(Procedure.DRBD_METADATA, "yes\n").assertOk();
		run(Procedure.DRBD_FIRST_START, "").assertOk();
		assertTrue(node.calls().contains("drbdadm [--] [--clear-bitmap] [new-current-uuid] [r2]\n"), node.calls());
		run(Procedure.DRBD_FIRST_START, "").assertOk();
		assertEquals("modprobe [drbd]\n", node.calls());
	}

	@Test
	void theFirstStartNeverConnectsDataThatStandsAlone() {
		node.program("drbdadm", "case $1 in dstate) echo UpToDate/DUnknown ;; cstate) echo StandAlone ;; *) note drbdadm \"$@\" ;; esac");
		Tool.Result refused = run(Procedure.DRBD_FIRST_START, "");
		assertEquals(1, refused.exit());
		assertTrue(refused.output().contains("r0 has data, so this is not its first start"), refused.output());
		assertEquals("modprobe [drbd]\n", node.calls());
	}
}
