package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changing a running cluster with the load step. Pacemaker's tools work on a file; crm_simulate plays the cluster. */
@StartsPrograms
class ReplaceCibTest {
	private static final String SECRETS = "bmc=hunter2'<&>\npdu=hunter3\n";
	private static final String NODE1 = "node1.example.com";
	private static final String NODE2 = "node2.example.com";
	private static final String SETTLE = "crm_simulate --live-check --simulate --save-output settled.xml";
	/** The CIB of the running cluster, with which each test begins. */
	private static String started;

	@TempDir
	Path folder;

	@BeforeEach
	void startCluster() throws IOException {
		Tool.require("cibadmin");
		List<NativeFile> files = new Cib().generate(Designs.effective(Designs.read("examples/nfs.cluster")));
		Files.writeString(folder.resolve("cib.xml"), files.get(0).content().text());
		Files.writeString(folder.resolve("load.sh"),
				files.get(1).content().text().replace("\nhere\n", "\n").replace(Cib.PATH.text(), "cib.xml"));
		Files.createDirectories(folder.resolve("bin"));
		Files.createDirectories(folder.resolve("tmp"));
		before("crm_resource", "if [ \"$1\" = --wait ]; then [ -e stuck ] || { " + SETTLE
				+ " > waited && mv settled.xml live.xml; }; exit; fi");
		if (started == null) {
			started = loadAndStart();
		}
		Files.writeString(folder.resolve("live.xml"), started);
	}

	private String loadAndStart() throws IOException {
		shell("cibadmin --empty > live.xml");
		load(SECRETS, "").assertOk();
		shell("for node in " + NODE1 + " " + NODE2 + "; do crm_attribute -N $node -n master-drbd-files -v 10000; done");
		shell(SETTLE + " --quorum true --node-up " + NODE1 + " --node-up " + NODE2 + " && mv settled.xml live.xml");
		settle();
		return live();
	}

	/** Runs these commands whenever the script calls the program, and then the real program. */
	private void before(String program, String commands) throws IOException {
		Path file = folder.resolve("bin").resolve(program);
		Files.writeString(file, "#!/bin/sh\nPATH=${PATH#*:}\n" + commands + "\nexec " + program + " \"$@\"\n");
		Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
	}

	private Tool.Result run(String input, String commands) {
		Map<String, String> environment = Map.of("CIB_file", folder.resolve("live.xml").toString(), "CIB_shadow_dir",
				folder.toString(), "TMPDIR", folder.resolve("tmp").toString());
		return Tool.run(folder, environment, input, "setsid", "-w", "sh", "-c", "PATH=$PATH:/usr/sbin; " + commands);
	}

	private void shell(String commands) {
		run("", commands).assertOk();
	}

	private void settle() {
		shell("for round in 1 2; do " + SETTLE + " && mv settled.xml live.xml; done");
	}

	private Tool.Result load(String secrets, String options) {
		return run(secrets, "PATH=$PWD/bin:$PATH sh load.sh " + options);
	}

	private void changeDesign(UnaryOperator<String> change) throws IOException {
		String old = Files.readString(folder.resolve("cib.xml"));
		assertFalse(old.equals(change.apply(old)));
		Files.writeString(folder.resolve("cib.xml"), change.apply(old));
	}

	private void removeTheService() throws IOException {
		changeDesign(cib -> cib.replaceAll("(?s)<clone id=\"drbd-files-clone\">.*</group>", "")
				.replaceAll("(?s)<rsc_order .*</constraints>", "</constraints>"));
	}

	private String live() throws IOException {
		return Files.readString(folder.resolve("live.xml"));
	}

	private String configuration() throws IOException {
		return live().substring(live().indexOf("<configuration"), live().indexOf("</configuration>"));
	}

	private static void assertSays(String output, String... parts) {
		for (String part : parts) {
			assertTrue(output.contains(part), () -> part + " is missing in: " + output);
		}
	}

	private String refused(String secrets, String options) throws IOException {
		String before = live();
		Tool.Result result = load(secrets, options);
		assertEquals(1, result.exit(), result.output());
		assertEquals(before, live());
		return result.output();
	}

	@Test
	void anOldSchemaIsRaisedForWhatTheDesignUses() throws IOException {
		Files.writeString(folder.resolve("live.xml"), live().replaceFirst("pacemaker-3\\.[0-9]+", "pacemaker-3.2")
				.replace("Unpromoted", "Slave").replace("Promoted", "Master"));
		assertSays(load(SECRETS, "--replace --yes").assertOk().output(), "raised from pacemaker-3.2 to pacemaker-3.7");
		assertSays(live(), "pacemaker-3.7", "Promoted");
	}

	@Test
	void anotherDeviceNeedsACopyOrItsOwnConsent() throws IOException {
		changeDesign(cib -> cib.replace("/dev/drbd0", "/dev/drbd1"));
		assertSays(refused(SECRETS, "--replace --yes --leave-files /srv"), "--leave-files /srv/nfs.");
		Files.writeString(folder.resolve("44-copy-files.sh"), "echo record in-use /dev/drbd1; [ $1 != use ]");
		assertSays(refused(SECRETS, "--replace --yes"), "no current copy");
		Files.writeString(folder.resolve("44-copy-files.sh"), "echo record in-use /dev/drbd1");
		load(SECRETS, "--replace --yes").assertOk();
		changeDesign(cib -> cib.replace("/dev/drbd1", "/dev/drbd2"));
		refused(SECRETS, "--replace --yes");
		load(SECRETS, "--replace --yes --leave-files /srv/nfs").assertOk();
	}

	@Test
	void soDoesAnotherDeviceForALun() throws IOException {
		changeDesign(cib -> cib.replace("</resources>", """
				<primitive id="lun" class="ocf" provider="heartbeat" type="iSCSILogicalUnit">
				<instance_attributes id="lun-set">
				<nvpair id="lun-path" name="path" value="/dev/old"/>
				</instance_attributes>
				</primitive>
				</resources>"""));
		load(SECRETS, "--replace --yes").assertOk();
		changeDesign(cib -> cib.replace("/dev/old", "/dev/new"));
		assertSays(refused(SECRETS, "--replace --yes"), "--leave-files /dev/old.");
		Files.writeString(folder.resolve("44-copy-disk.sh"), "[ \"$*\" = 'use /dev/new /dev/old' ]");
		load(SECRETS, "--replace --yes").assertOk();
	}

	private Tool.Result onTerminal(String answer, String options) throws IOException {
		Tool.require("script");
		Files.writeString(folder.resolve("secrets"), SECRETS);
		return run(answer, "PATH=$PWD/bin:$PATH script -qec 'sh load.sh " + options + " < secrets' /dev/null");
	}

	/** What the script says before its question, which is answered with no. */
	private String declined() throws IOException {
		String before = live();
		Tool.Result result = onTerminal("no\n", "--replace");
		assertEquals(1, result.exit(), result.output());
		assertEquals(before, live());
		assertSays(result.output(), "Type yes to continue: ");
		return result.output().replace("\r", "");
	}

	@Test
	void keepsWhatOperatorsAndTheClusterHaveSet() throws IOException {
		shell("crm_attribute -N " + NODE2 + " -n standby -v on && crm_attribute -n last-lrm-refresh -v 17"
				+ " && crm_resource -r files_notify-nfsnotify --meta -p target-role -v Stopped"
				+ " && crm_resource -r files --ban -N " + NODE2 + " && crm_attribute -n batch-limit -v 3");
		settle();
		shell("crm_attribute -n maintenance-mode -v true && crm_resource -r files --meta -p is-managed -v false"
				+ " && crm_attribute -t rsc_defaults -N " + NODE1 + " -n maintenance -v true");
		changeDesign(cib -> cib.replace("timeout=\"240s\"", "timeout=\"241s\""));
		assertSays(load(SECRETS, "--replace").assertOk().output(), "cluster: maintenance-mode=true",
				NODE2 + ": standby=on", "files: is-managed=false", "files_notify-nfsnotify: target-role=Stopped",
				"constraint cli-ban-files-on-" + NODE2, "rsc_defaults: maintenance=true",
				"does not have them:\n  cluster: batch-limit=3\n", "Nothing will start, stop or move.");
		assertSays(configuration(), "241s", "\"maintenance-mode\" value=\"true\"", "\"standby\" value=\"on\"",
				"\"is-managed\" value=\"false\"", "\"target-role\" value=\"Stopped\"", "cli-ban-files",
				"\"last-lrm-refresh\" value=\"17\"", "master-drbd-files", "\"maintenance\" value=\"true\"");
		assertFalse(configuration().contains("batch-limit"));
		assertSays(load(SECRETS, "--replace").assertOk().output(), "Nothing to change");
	}

	@Test
	void asksBeforeARestart() throws IOException {
		changeDesign(cib -> cib.replace("rw,sync", "ro,sync"));
		assertSays(declined(), "Restart files_export-exportfs", "Restart ip-192.168.10.50");
		String before = live();
		assertFalse(load(SECRETS, "--replace --dry-run").assertOk().output().contains("files_fs"));
		assertEquals(before, live());
		onTerminal("", "--replace --yes").assertOk();
		assertSays(configuration(), "ro,sync");
	}

	@Test
	void asksOnTheTerminalWhenSecretsComeFromStandardInput() throws IOException {
		changeDesign(cib -> cib.replace("rw,sync", "ro,sync"));
		assertSays(onTerminal("yes\n", "--replace").assertOk().output(), "Type yes to continue: ");
		assertSays(configuration(), "ro,sync");
	}

	@Test
	void withoutATerminalItInterruptsNothingUnlessTold() throws IOException {
		changeDesign(cib -> cib.replace("rw,sync", "ro,sync"));
		assertSays(refused(SECRETS, "--replace"), "Restart files_export-exportfs", "Use --yes to confirm");
		load(SECRETS, "--replace --yes").assertOk();
		assertSays(configuration(), "ro,sync");
	}

	@Test
	void aQueryThatFailsDoesNotMakeTheClusterEmpty() throws IOException {
		before("cibadmin", "[ \"$2\" != --xpath ] || exit 102");
		changeDesign(cib -> cib.replace("rw,sync", "ro,sync"));
		assertSays(refused(SECRETS, ""), "does not say whether the cluster has resources");
	}

	@Test
	void maintenanceModeDoesNotHideARestart() throws IOException {
		shell("crm_attribute -n maintenance-mode -v true");
		changeDesign(cib -> cib.replace("rw,sync", "ro,sync"));
		assertSays(declined(), "any more, it will:\n  Restart files_export-exportfs");
	}

	@Test
	void aNewPasswordRestartsItsDevicesAloneAndReachesNoFile() throws IOException {
		for (String program : List.of("crm_simulate", "crm_diff", "cibadmin", "awk")) {
			before(program, "{ printf '%s\\n' \"$*\"; env; cat \"$TMPDIR\"/*/*; } >> seen 2>&1");
		}
		pduAccepts("hunter4", 0);
		String output = load(SECRETS.replace("hunter3", "hunter4"), "--replace --new-secret pdu").assertOk().output();
		assertSays(output, "Restart pdu1", "Restart pdu2");
		assertFalse(output.contains("bmc_node") || output.contains("not settled") || output.contains("hunter"), output);
		assertSays(configuration(), "hunter4");
		String seen = Files.readString(folder.resolve("seen"));
		assertTrue(seen.contains("<lrm_rsc_op"));
		assertFalse(seen.contains("hunter"));
		assertEquals(0, folder.resolve("tmp").toFile().list().length);
	}

	/** The PDUs' agent notes what it is asked, and exits with that code if it gets this password. */
	private void pduAccepts(String password, int exit) throws IOException {
		String agent = Pattern.compile("id=\"pdu1\"[^>]* type=\"(\\w+)\"").matcher(configuration()).results()
				.findFirst().orElseThrow().group(1);
		before(agent, """
				input=$(cat)
				[ "$input" != action=metadata ] || { echo '<action name="status"/>'; exit; }
				echo "$* $(env)" >> seen
				printf '%%s\\n' "$input" | grep -E '^(action|port|plug)=' | xargs >> asked
				printf '%%s\\n' "$input" | grep -Fqx %s && exit %s
				exit 1""".formatted(ShellQuote.single("password=" + password), exit));
		before("sleep", "exit");
	}

	@Test
	void aChangeKeepsThePasswordsAndNeedsNone() throws IOException {
		changeDesign(cib -> cib.replace("timeout=\"240s\"", "timeout=\"241s\""));
		assertSays(load("bmc=outdated\npdu=outdated\n", "--replace").assertOk().output(), "--new-secret NAME");
		changeDesign(cib -> cib.replace("241s", "242s").replace("pdu1", "pdu9"));
		load("", "--replace").assertOk();
		assertSays(configuration(), "242s", "pdu9", "hunter2", "hunter3");
		assertFalse(configuration().contains("outdated") || configuration().contains("@SECRET"));
	}

	@Test
	void aSecretThatTheClusterLacksIsNeededAndChangesNoOther() throws IOException {
		changeDesign(cib -> cib.replace("</resources>", """
				<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="db-set">
				<nvpair id="db-login" name="passwd" value="user=a,password=@SECRET(db)@,ro"/>
				</instance_attributes></primitive></resources>"""));
		assertSays(refused("", "--replace"), "no value for the secret db");
		load("db=a&b\nbmc=outdated\n", "--replace").assertOk();
		assertSays(configuration(), "password=a&amp;b,ro", "hunter2");
		assertSays(load("", "--replace").assertOk().output(), "Nothing to change");
	}

	@Test
	void aNewPasswordIsLoadedOnlyIfItsDevicesAcceptIt() throws IOException {
		String secret = "pdu=a&<'\"b\n";
		pduAccepts("another", 0);
		assertSays(refused(secret, "--replace --yes --new-secret pdu"), "pdu1 does not accept", "pdu2 does not");
		pduAccepts("a&<'\"b", 2);
		assertSays(refused(secret, "--replace --new-secret pdu --skip-device pdu2"), "as off", "pdu2 is not asked");
		assertSays(refused(secret, "--replace --new-secret pud"), "has no secret pud");
		assertSays(refused("", "--replace --new-secret pdu"), "no value for the secret pdu");
		pduAccepts("a&<'\"b", 0);
		assertSays(refused(SECRETS, "--replace --new-secret pdu"), "has this password already");
		assertSays(load(secret, "--replace --new-secret pdu").assertOk().output(), "pdu1 accepts it");
		assertFalse(configuration().contains("hunter3"));
		assertEquals(List.of("action=status port=1 action=status", "action=status port=2 action=status"),
				Files.readAllLines(folder.resolve("asked")).stream().distinct().sorted().toList());
	}

	/** Keeps the design's CIB as install.sh does when it replaces it. */
	private void backUp(String date) throws IOException {
		Path set = Files.createDirectories(folder.resolve("backups/" + date + "/old")).getParent();
		Files.copy(folder.resolve("cib.xml"), set.resolve("old/1"));
		Files.writeString(set.resolve("journal"), "file\t1\t-\t-\t-\tcib.xml\n");
		shell("sed -i 's|^backups=.*|backups=backups|' load.sh");
	}

	@Test
	void aHoldOfTheEarlierDesignEndsWithIt() throws IOException {
		String enabled = Files.readString(folder.resolve("cib.xml"));
		backUp("1");
		changeDesign(cib -> cib.replace(" epoch=\"1\"", " epoch=\"2\"").replace("<group id=\"files\">", """
				<group id="files"><meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/>
				</meta_attributes>"""));
		assertSays(refused("", "--check --since 1"), "target-role: missing");
		load("", "--replace --yes --since 1").assertOk();
		load("", "--check --since 1").assertOk();
		backUp("2");
		changeDesign(_ -> enabled);
		assertSays(load("", "--replace --dry-run --undo 7").assertOk().output(), "version 7 is neither",
				"  files: target-role=Stopped");
		assertSays(refused("", "--check --undo 2"), "target-role: not in the design");
		load("", "--replace --yes --undo 2").assertOk();
		assertFalse(configuration().contains("Stopped"));
		assertSays(load("", "--replace --undo 2").assertOk().output(), "Nothing to change");
	}

	@Test
	void aCheckFindsWhatAChangeHasLeftButNotWhatOperatorsHaveSet() throws IOException {
		String check = "--check --ended cluster:maintenance-mode," + NODE1 + ":standby";
		shell("crm_attribute -N " + NODE2 + " -n standby -v on && crm_attribute -N " + NODE1 + " -n standby -v off");
		load("", check).assertOk();
		shell("crm_attribute -n maintenance-mode -v true");
		assertSays(refused("", check), "cluster: maintenance-mode=true is left");
		shell("crm_attribute -n maintenance-mode -D");
		changeDesign(cib -> cib.replace("rw,sync", "ro,sync"));
		assertSays(refused("", check), "options: differs");
	}

	@Test
	void stopsRemovedResourcesInOrderBeforeItDeletesThem() throws IOException {
		removeTheService();
		assertSays(load(SECRETS, "--replace --yes").assertOk().output(), "resource files_fs", "Stop files_fs");
		String waited = Files.readString(folder.resolve("waited"));
		assertTrue(Pattern.compile("(?s)exportfs +stop on.*files_fs +stop on.*drbd-files +demote on").matcher(waited)
				.find(), waited);
		assertFalse(configuration().contains("files_fs") || configuration().contains("Stopped"));
	}

	@Test
	void aRenamedResourceStopsBeforeItsSuccessorExists() throws IOException {
		changeDesign(cib -> cib.replace("files_fs", "data_fs"));
		String output = load(SECRETS, "--replace --yes").assertOk().output();
		assertTrue(output.matches("(?s).*First.*Stop files_fs.*With the new.*Start data_fs.*"), output);
		assertFalse(Files.readString(folder.resolve("waited")).contains("data_fs"));
		assertTrue(configuration().indexOf("data_fs") < configuration().indexOf("files_server"));
	}

	@Test
	void deletesNothingThatStillRuns() throws IOException {
		removeTheService();
		shell("crm_attribute -n maintenance-mode -v true");
		assertSays(refused(SECRETS, "--replace --yes"), "would not stop these", "files_fs", "drbd-files");
		shell("crm_attribute -n maintenance-mode -D && touch stuck");
		Tool.Result result = load(SECRETS, "--replace --yes");
		assertEquals(1, result.exit());
		assertSays(result.output(), "these did not stop", "are disabled");
		assertSays(configuration(), "id=\"files_fs\"");
		shell("rm stuck");
		load(SECRETS, "--replace --yes").assertOk();
		assertFalse(configuration().contains("files_fs"));
	}

	@Test
	void asksBeforeARenamedGroupLosesItsHold() throws IOException {
		shell("crm_resource -r files --meta -p target-role -v Stopped");
		settle();
		changeDesign(cib -> cib.replaceAll("(id|rsc|then)=\"files\"", "$1=\"data\""));
		assertSays(declined(), "held by them:\n  files: target-role=Stopped", "Start files_fs");
	}

	@Test
	void refusesAChangeThatComesAtTheLastMoment() throws IOException {
		changeDesign(cib -> cib.replace("timeout=\"240s\"", "timeout=\"241s\""));
		before("cibadmin", "[ \"$1\" != --patch ] || crm_attribute -n maintenance-mode -v true");
		Tool.Result result = load(SECRETS, "--replace");
		assertEquals(1, result.exit(), result.output());
		assertSays(result.output(), "has changed since it was read");
		assertFalse(configuration().contains("241s"));
	}

	@Test
	void aChangeOfTheStatusIsNoReasonToRefuse() throws IOException {
		changeDesign(cib -> cib.replace("timeout=\"240s\"", "timeout=\"241s\""));
		before("cibadmin", "[ \"$1\" != --patch ] || sed -i '1s/num_updates=\"[0-9]*/&77/' live.xml");
		load(SECRETS, "--replace").assertOk();
		assertSays(configuration(), "241s");
	}
}
