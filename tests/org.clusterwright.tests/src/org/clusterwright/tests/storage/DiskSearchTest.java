package org.clusterwright.tests.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.formats.partitions.PartitionSteps;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The partitioning step looks for its disk among image files, which a stand-in for lsblk lists as disks. */
@StartsPrograms
class DiskSearchTest {
	private static final long MIB = 1 << 20;
	private static final String DATA = "disk sdb size 64MiB label gpt { stable-name data  partition 1 rest }";
	private static final String SYSTEM = """
			disk sda size 64MiB {
			    stable-name data
			    id 0x1a2b00c4
			    partition 1 primary 8MiB mount /
			    partition 2 extended rest
			    partition 5 logical 8MiB
			    partition 6 logical rest
			}
			""";
	private static final String ROOT_TABLE = "label: dos\nlabel-id: 0x11111111\nstart=2048, size=16384\n";
	private static final Map<String, String> STAND_INS = Map.of("uname", "echo a", "id", "echo 0", "udevadm", ":",
			"findmnt", "echo root", "blockdev", """
					for disk; do :; done
					for word; do case $word in --getss) echo 512 ;; --getsize64) stat -c %s "$disk" ;; esac; done
					""", "lsblk", """
					case $1 in
					-dnpro) for disk in "$PWD"/sd?; do echo "$disk disk"; done ;;
					-snpro) echo "$PWD/$ROOT" ;;
					-nro) echo disk; [ ! -e "$3.holder" ] || cat "$3.holder" ;;
					esac
					""");

	@TempDir
	Path directory;

	@BeforeEach
	void standIns() {
		List.of("parted", "sfdisk", "partx", "blkid").forEach(Tool::require);
		STAND_INS.forEach((name, text) -> assertTrue(
				StorageGoldenTest.write(directory, "bin/" + name, "#!/bin/sh\n" + text).toFile().setExecutable(true)));
	}

	private void disk(String name, long mebibytes, String table) throws IOException {
		try (RandomAccessFile file = new RandomAccessFile(directory.resolve(name).toFile(), "rw")) {
			file.setLength(mebibytes * MIB);
		}
		if (!table.isEmpty()) {
			Tool.run(directory, Map.of(), table, "sfdisk", "--no-reread", "--no-tell-kernel", name).assertOk();
		}
	}

	private String table(String disk) {
		return Tool.run(directory, "sfdisk", "-d", disk).output();
	}

	private static String script(String disks) {
		String design = Designs.cluster("stack debian12\nnode a id 1\n" + disks + "\n");
		return Golden.generate(Designs.effective(design), List.of(new PartitionSteps())).firstEntry().getValue();
	}

	private Tool.Result run(String disks, String root, String answer) {
		return runScript(script(disks), root, answer);
	}

	private Tool.Result runScript(String script, String root, String answer) {
		StorageGoldenTest.write(directory, "step.sh", script);
		String path = directory.resolve("bin") + ":" + System.getenv("PATH");
		return Tool.run(directory, Map.of("PATH", path, "ROOT", root), answer + "\n", "sh", "step.sh");
	}

	private void assertRefused(Tool.Result result, String... reasons) {
		assertEquals(1, result.exit(), result.output());
		assertFalse(result.output().contains("Type yes"), result.output());
		for (String reason : reasons) {
			assertTrue(result.output().contains(reason), result.output());
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "blkid", "partx", "findmnt" })
	void aDiskThatCannotBeExaminedIsNotTakenForBlank(String failing) throws IOException {
		disk("sda", 64, "label: gpt\nstart=4096, size=8192\n");
		assertTrue(StorageGoldenTest.write(directory, "bin/" + failing, "#!/bin/sh\nexit 4\n").toFile()
				.setExecutable(true));
		assertRefused(run(DATA, "sdb", "yes"), "sda: cannot be examined");
	}

	@Test
	void anEmptyTableIsNotFilledIfBlkidDoesNotSayWhatIsBehindIt() throws IOException {
		disk("sda", 64, "label: gpt\n");
		String script = script(DATA.replace("stable-name data", ""));
		StorageGoldenTest.write(directory, "step.sh", "blkid() { return 8; }\n" + script);
		assertRefused(Tool.run(directory, Map.of(), "yes\n", "sh", "step.sh", "sda"), "does not say that sda is blank");
		StorageGoldenTest.write(directory, "step.sh", script);
		Tool.run(directory, Map.of(), "yes\n", "sh", "step.sh", "sda").assertOk();
	}

	/** The root's device counts as a block device here. */
	@ParameterizedTest
	@ValueSource(strings = { "lsblk() { [ $1 != -snpro ] && command lsblk \"$@\"; }",
			"lsblk() { [ $1 != -nro ] && command lsblk \"$@\"; }", "dd() { false; }" })
	void aBlankDiskIsNotTakenIfItsUsersOrItsBytesCannotBeRead(String fault) throws IOException {
		disk("sda", 64, "");
		assertRefused(runScript(fault + "\n" + script(DATA).replace("-b \"$system\"", "-n \"$system\""), "sdb", "yes"),
				"sda: cannot be examined");
	}

	@Test
	void takesTheBlankDiskAndLaterTheNamedOne() throws IOException {
		disk("sda", 64, "");
		disk("sdb", 64, ROOT_TABLE);
		String system = table("sdb");
		String asked = run(DATA, "sdb", "no").output();
		assertTrue(asked.matches("(?s).*sda: it is the only one that fits.*Type yes.*"), asked);
		assertFalse(table("sda").contains("gpt"));
		run(DATA, "sdb", "yes").assertOk();
		assertTrue(table("sda").contains("name=\"data-1\""), table("sda"));
		assertEquals(system, table("sdb"));

		Files.move(directory.resolve("sda"), directory.resolve("sdc"));
		disk("sda", 64, "");
		String again = run(DATA, "sdb", "yes").assertOk().output();
		assertTrue(again.contains("sdc: it carries the names") && again.contains("nothing to do"), again);
	}

	@Test
	void refusesWithoutASingleCandidate() throws IOException {
		disk("sda", 64, ROOT_TABLE);
		disk("sdb", 32, "");
		disk("sdc", 64, "label: gpt\nsize=4096\n");
		disk("sdd", 64, "");
		Tool.run(directory, "mkswap", "sdd").assertOk();
		disk("sde", 64, "");
		Files.writeString(directory.resolve("sde.holder"), "mpath\n");
		assertRefused(run(DATA, "sda", "yes"), "no disk fits", "sda: holds the operating system",
				"sdb: has 65536 sectors, the plan says 131072", "sdc: has a partition 1 that is not as planned",
				"sdd: contains data (swap)", "sde: is in use");
		disk("sdf", 64, "");
		disk("sdg", 64, "");
		assertRefused(run(DATA, "sda", "yes"), "several disks fit", "sdf: fits the plan", "sdg: fits the plan");
	}

	@Test
	void refusesTwoDisksWithTheNames() throws IOException {
		disk("sda", 64, "label: gpt\nname=data-1\n");
		disk("sdb", 64, "label: gpt\nname=data-1\n");
		assertRefused(run(DATA, "sdc", "yes"), "several disks carry the names");
	}

	@Test
	void leavesTheDesignsOtherDiskAlone() throws IOException {
		disk("sda", 64, "label: gpt\nstart=2048, size=128991, name=more-1\n");
		assertRefused(run(DATA + "\n" + DATA.replace("sdb", "sdc").replace("data", "more"), "sdc", "yes"),
				"sda: is another disk of the design (more)");
	}

	@Test
	void namesExistingPartitionsAndKeepsTheirData() throws IOException {
		disk("sda", 64, "label: gpt\nstart=2048, size=128991, name=p1\n");
		try (RandomAccessFile file = new RandomAccessFile(directory.resolve("sda").toFile(), "rw")) {
			file.seek(MIB);
			file.writeUTF("precious");
		}
		String before = table("sda");
		String asked = run(DATA, "sdb", "yes").assertOk().output();
		assertTrue(asked.matches("(?s).*becomes /dev/disk/by-partlabel/data-1: .*:p1:.*Partitions to name.*"), asked);
		assertEquals(before.replace("\"p1\"", "\"data-1\""), table("sda"));
		try (RandomAccessFile file = new RandomAccessFile(directory.resolve("sda").toFile(), "r")) {
			file.seek(MIB);
			assertEquals("precious", file.readUTF());
		}
	}

	@Test
	void completesTheSystemDiskAndSetsItsIdentifier() throws IOException {
		disk("sda", 64, ROOT_TABLE);
		disk("sdb", 64, ROOT_TABLE);
		String other = table("sda");
		run(SYSTEM, "sdb", "yes").assertOk();
		assertEquals("1a2b00c4-01\n1a2b00c4-02\n1a2b00c4-05\n1a2b00c4-06\n",
				Tool.run(directory, "partx", "-gr", "-o", "UUID", "-", "sdb").output());
		assertEquals(other, table("sda"));
		assertTrue(run(SYSTEM, "sdb", "yes").assertOk().output().contains("nothing to do"));
	}

	@Test
	void findsADiskThatEndsWithAPartitionsMetadata() throws IOException {
		disk("sda", 64, ROOT_TABLE);
		run(SYSTEM, "sda", "yes").assertOk();
		String healthy = answerToApply("sda");
		assertTrue(healthy.contains(" - dos 1a2b00c4\n") && healthy.contains("partition sda 6 "), healthy);
		endWithMetadata("sda");
		assertEquals(healthy, answerToApply("sda"));
		assertTrue(run(SYSTEM, "sda", "yes").assertOk().output().contains("nothing to do"));
	}

	@Test
	void refusesAWholeDiskOfDrbdThatHoldsAGuestsTable() throws IOException {
		disk("sda", 64, ROOT_TABLE);
		endWithMetadata("sda");
		assertEquals("disk sda 67108864 512 free drbd - -\n", answerToApply("sda"));
		assertRefused(run(SYSTEM, "sda", "yes"), "sda: contains data (drbd)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "label: dos\n" })
	void refusesANamedDiskWithDataThatPartedOverlooks(String table) throws IOException {
		disk("sda", 64, table);
		endWithMetadata("sda");
		StorageGoldenTest.write(directory, "step.sh", script(DATA.replace("gpt", "msdos")));
		assertRefused(Tool.run(directory, Map.of(), "yes\n", "sh", "step.sh", "sda"), "contains data (drbd)",
				"wipefs --all sda");
		Tool.run(directory, "wipefs", "--all", "sda").assertOk();
		Tool.run(directory, Map.of(), "yes\n", "sh", "step.sh", "sda").assertOk();
	}

	@Test
	void namesAFileSystemOnTheWholeDisk() throws IOException {
		disk("sda", 64, "");
		Tool.run(directory, "mkswap", "sda").assertOk();
		StorageGoldenTest.write(directory, "step.sh", script(DATA));
		assertRefused(Tool.run(directory, Map.of(), "yes\n", "sh", "step.sh", "sda"), "has a file system");
	}

	private void endWithMetadata(String disk) {
		Tool.require("drbdmeta");
		Tool.run(directory, "drbdmeta", "--force", "-", "v09", disk, "internal", "create-md", "1").assertOk();
		assertEquals("drbd\n", Tool.run(directory, "blkid", "-p", "-o", "value", "-s", "TYPE", "-s", "PTTYPE", disk)
				.output());
	}

	/** Runs apply's own probe, which has to take an image for a block device. */
	private String answerToApply(String disk) throws IOException {
		try (InputStream probe = StorageSteps.class.getResourceAsStream("probe.sh")) {
			String script = new String(probe.readAllBytes(), StandardCharsets.UTF_8).replace("[ -b ", "[ -f ");
			return Tool.run(directory, Map.of("PATH", directory.resolve("bin") + ":" + System.getenv("PATH")),
					NodeStorage.FUNCTIONS + script + "disk " + disk + " 2>/dev/null\n", "sh").assertOk().output();
		}
	}

	@Test
	void isCleanShell() {
		Tool.require("shellcheck");
		for (String disks : List.of(DATA, SYSTEM)) {
			Tool.run(directory, Map.of(), script(disks), "shellcheck", "-s", "sh", "-").assertOk();
		}
	}
}
