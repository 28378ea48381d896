package org.clusterwright.tests.storage;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.effective.DrbdSums;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.Sample;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DRBD 8.4 and 9, LVM 2.03 and current libvirt, judged by their own programs. */
class PacemakerStorageTest {
	private static final String MESH = Designs.read("testdata/storage-pacemaker/mesh.cluster");

	@TempDir
	Path directory;

	private static String tutorial(String stack) {
		return Designs.tutorial().replace("stack rhcs3", "").replaceFirst("(?m)^cluster .*", "$0\nstack " + stack);
	}

	private void write(Sample sample, String part) {
		for (NativeFile file : sample.files(part)) {
			Golden.assertTraced(part, file);
			StorageGoldenTest.write(directory, file.path().text().substring(1), file.content().text());
		}
	}

	/** The commands that would bring all resources up. */
	private String dryRun(String design, String program, String host) {
		Tool.require(program);
		write(Sample.of(design.replaceFirst("(?m)^ *drbd \\{", "drbd { global { disable-ip-verification yes }")), "/etc/drbd");
		return Tool.run(directory, Map.of("__DRBD_NODE__", host), "", program, "-c", "etc/drbd.conf", "-d", "up", "all").assertOk().output();
	}

	@ParameterizedTest
	@CsvSource({ "el9, 9, drbdadm", "debian12, 9, drbdadm", "debian12, 8.4, /lib/drbd/drbdadm-84" })
	@StartsPrograms
	void optionsOf83AreTranslated(String stack, String version, String program) {
		String design = tutorial(stack).replace("protocol C", "version " + version + " disk { no-md-flushes yes } syncer { verify-alg sha1  al-extents 257 }");
		assertHas(dryRun(design, program, "an-node01.alteeve.com"), "--fencing=resource-and-stonith", "--c-max-rate=20M", "--md-flushes=no", "--verify-alg=sha1",
				"--al-extents=257", "--allow-two-primaries=yes", "--protocol=C");
	}

	@ParameterizedTest
	@CsvSource({ "el9, etc/drbd.d/global_common.conf etc/drbd.d/r1.res shared/definitions/vm3.xml", "debian12, etc/drbd.d/global_common.conf etc/drbd.d/r2.res" })
	@StartsPrograms
	void theTutorialEqualsTheReference(String stack, String paths) {
		Tool.require("python3");
		Sample sample = Sample.of(tutorial(stack));
		for (String path : paths.split(" ")) {
			write(sample, path);
			String reference = Tool.ownOracle("reference/" + stack + "/an-node01/" + path).toString();
			Tool.run(directory, "python3", Tool.ownOracle("same-config").toString(), reference, path).assertOk();
		}
	}

	@Test
	@StartsPrograms
	void aMeshComesUp() {
		assertHas(dryRun(MESH, "drbdadm", "n1"), "new-resource web 5 --quorum=majority", "new-peer web 6", "new-peer web 7", "new-minor db 3 1", "--bitmap=no");
		assertFalse(dryRun(MESH, "drbdadm", "n3").contains("/dev/vg0/proxy"));
	}

	@ParameterizedTest
	@CsvSource({ "1073741824, 1", "5000003584, 2", "3221229568, 31" })
	@StartsPrograms
	void metadataIsWhereDrbdmetaPutsIt(long bytes, int peers) throws IOException {
		Tool.require("drbdmeta");
		Path disk = directory.resolve("disk");
		try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
			file.setLength(bytes);
		}
		Tool.run(directory, "drbdmeta", "--force", "-", "v09", disk.toString(), "internal", "create-md", String.valueOf(peers)).assertOk();
		assertHas(Tool.run(directory, "drbdmeta", "--force", "-", "v09", disk.toString(), "internal", "dump-md").output(), "bm_offset " + DrbdSums.internal(bytes, peers).bmOffset());
	}

	@Test
	@StartsPrograms
	void guestsAreValid() {
		Tool.require("virt-xml-validate");
		Sample sample = Sample.of(MESH);
		write(sample, "/definitions/");
		Tool.run(directory, "virt-xml-validate", "var/lib/libvirt/cluster/definitions/web.xml", "domain").assertOk();
		assertHas(sample.file("web.xml"), "<os firmware='efi'>", "/dev/drbd0");
		assertHas(sample.file("db.xml"), "/dev/drbd2", "/dev/drbd3");
	}

	@Test
	@StartsPrograms
	void lvmKeepsAwayFromTheGuestsDisks() throws IOException {
		Tool.require("lvmconfig");
		Files.writeString(directory.resolve("patch"), Sample.of(MESH.replace("stack el9", "stack debian12").replace("drbd {", "drbd { version 9")).file("lvm.conf"));
		Files.writeString(directory.resolve("lvm.conf"), Tool.run(directory, Map.of(), "devices {\n}\n", "awk", "-f", "patch").assertOk().output());
		assertHas(Tool.run(directory, Map.of("LVM_SYSTEM_DIR", directory.toString()), "", "sh", "-c", "lvmconfig --validate && lvmconfig").assertOk().output(),
				"filter=[\"r|^/dev/drbd0$|\"", "system_id_source=\"uname\"");
	}

	@Test
	void aSecondLinkMakesDlmUseSctp() {
		assertEquals(List.of(), Sample.of(tutorial("el9")).files("dlm.conf"));
		assertEquals("log_debug=1\nprotocol=sctp\n", Sample.of(tutorial("el9 dlm { log-debug yes }").replaceFirst("on bond1", "$0 ring1")).file("dlm.conf"));
	}

	@Test
	@StartsPrograms
	void theFirstSyncIsSkippedOnlyIfNoHostHasData() {
		String script = Sample.of(MESH).file(Procedure.DRBD_FIRST_START);
		StagedNode node = new StagedNode(directory, "n1").silent("modprobe", "sleep").with("CODE", "0x090200").program("drbdadm", """
				case "$*" in
				--version) echo "DRBD_KERNEL_VERSION_CODE=$CODE" ;;
				cstate*) printf 'Connected\\nConnected\\n' ;;
				'dstate web/0') echo Inconsistent/Inconsistent/UpToDate ;;
				dstate*/*) echo Inconsistent/Inconsistent ;;
				dstate*) echo UpToDate/UpToDate ;;
				*) note "$@" ;;
				esac""");
		node.run(script, "").assertOk();
		assertHas(node.calls(), "[--clear-bitmap] [db/1]");
		assertFalse(node.calls().contains("web"), node.calls());
		assertHas(node.with("CODE", "0x08040b").run(script, "").output(), "another module is loaded");
	}

	@Test
	@StartsPrograms
	void anEmptyDevicesFileIsMadeOnlyIfLvmSaysThatThereIsNoGroup() {
		String design = MESH.replace("stack el9", "stack el9\nlvm { use-devicesfile yes }");
		// With DRBD, a devices file is a danger. A cluster that has it still gets the script.
		String script = new Sample(design, (Plan) new Planner().plan(Designs.effective(design), List.of()))
				.file(Procedure.LVM_RESCAN).replace("/etc/lvm/devices", "devices");
		StagedNode node = new StagedNode(directory, "n1").program("sed", "").program("grep", "").silent("touch")
				.program("dmsetup", "").program("vgs", "exit 5");
		assertHas(node.run(script, "").output(), "vgs has failed");
		assertEquals("", node.calls());
		node.program("vgs", "").run(script, "").assertOk();
		assertEquals("touch [devices/system.devices]\n", node.calls());
	}

	@Test
	@StartsPrograms
	void aNodeCreatesOnlyTheVolumesThatItNeeds() {
		StagedNode node = new StagedNode(directory, "n1").silent("vgcreate", "lvcreate", "pvs").program("vgs", "echo not found >&2; exit 5").program("lvs", "[ $# = 0 ]").program("blkid", "exit 2");
		node.run(Sample.of(MESH).file(Procedure.LVM_BACKING), "yes\n").assertOk();
		assertHas(node.calls(), "vgcreate [vg0] [/dev/sda3]", "[web] [vg0]");
		assertFalse(node.calls().contains("[files]"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
			web.res ~ node-id         5 ~ node-id         9 ~ node-id 9
			web.res ~ majority ~ 2 ~ quorum 2
			db.res ~ /dev/vg0/db_data ~ /dev/sdb ~ volume 1 on sdb
			db.res ~ drbd3 minor 3 ~ drbd9 minor 9 ~ minor 9
			db.res ~ primaries yes ~ primaries no ~ allow-two-primaries no
			global_common ~ stonith; ~ stonith;\\n\t\ttcp-cork        no; ~ tcp-cork no
			proxy.xml ~ <os> ~ <os firmware='efi'> ~ cpus 1  firmware uefi
			proxy.xml ~ host-model ~ host-passthrough ~ cpu-mode host-passthrough
			""")
	void filesAreEditable(String file, String from, String to, String expected) {
		assertHas(Sample.of(MESH).edited(file, from, to.replace("\\n", "\n")), expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '~', textBlock = """
			stack el9 ~ stack debian12 ~ drbd-version
			id 103 ~ id 133 ~ drbd-node-id
			dual-primary ~ options { quorum majority } ~ drbd-quorum
			files between n2, n3 { ~ files { dual-primary ~ drbd-many-primaries
			vg0/web ~ vg0/wbe ~ drbd-backing-volume
			drbd { ~ drbd { leave-out unfence-peer ~ drbd-never-unfenced
			drbd { ~ drbd { handlers { fence-peer /usr/lib/drbd/crm-fence-peer.sh } ~ drbd-handler
			drbd { ~ drbd { disk { option fencing resource-only } ~ drbd-unknown-option
			drbd { ~ drbd { disk { disk-drain no } ~ disk-order
			drbd { ~ drbd { max-peers 1 ~ bad-value
			{ resource proxy ~ { resource web ~ device-used-twice
			{ resource proxy ~ { resource files ~ device-used-twice
			{ resource proxy ~ { volume proxy ~ device-used-twice
			home 100GiB ~ home 200GiB ~ volumes-too-large
			firmware uefi ~ disk-bus ide ~ bad-value
			stack el9 ~ stack rhcs3 ~ guest-not-promoted
			""")
	void mistakesAreFound(String from, String to, String code) {
		assertFalse(Designs.codes(MESH).contains(code));
		List<String> codes = Designs.codes(MESH.replace(from, to));
		assertTrue(codes.contains(code), codes::toString);
	}
}
