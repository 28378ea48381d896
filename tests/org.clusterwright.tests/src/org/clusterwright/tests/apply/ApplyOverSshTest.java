package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** plan, apply, history and rollback from the command line, on rhcs3, with real SSH, sudo and install.sh. */
@StartsPrograms
class ApplyOverSshTest {
	private static final String DESIGN = """
			cluster shop version 1 {
			    stack rhcs3
			    domain example.com
			    quorum two-node
			    network lan 192.168.10.0/24 on nic em1 cluster { addresses "192.168.10.1{id}" }
			    fence-device bmc per node agent fence_ipmilan { login admin  passwd secret bmc }
			    node one id 1 { nic em1  bmc 192.168.10.111  method bmc { call bmc delay 15s } }
			    node two id 2 { nic em1  bmc 192.168.10.112  method bmc { call bmc } }
			    service web { start ip 192.168.10.50/24 }
			    service mail { start ip 192.168.10.60/24 }
			}
			""";
	private static final String CHANGED = edited(edited(DESIGN, "version 1", "version 2"), "10.50/", "10.51/");
	private static final String PASSWORD = "f1rst&value";
	private static final String CONF = "/etc/cluster/cluster.conf";
	private static final String STATE = "/var/lib/clusterwright-apply";

	@TempDir
	Path directory;
	private CmanHosts hosts;
	private Path design;

	@BeforeEach
	void build() throws IOException, InterruptedException {
		hosts = new CmanHosts(directory, "one", "two");
		design = Files.writeString(directory.resolve("shop.cluster"), DESIGN);
		Path site = directory.resolve("site");
		Cli.run("export", design.toString(), "--format", "dir", "-o", site.toString()).assertExit(0);
		Files.writeString(hosts.version(), "0");
		for (String node : List.of("one", "two")) {
			hosts.run(node, "echo 'bmc=" + PASSWORD + "' | sh " + site.resolve(node)
					+ "/install.sh --yes --live --secrets -");
		}
		Files.writeString(hosts.version(), "1");
	}

	@AfterEach
	void stop() {
		if (hosts != null) {
			hosts.close();
		}
	}

	private Cli run(String command, String... more) {
		return on(design, command, more);
	}

	private Cli on(Path file, String command, String... more) {
		Cli result = Cli.run(Stream.concat(Stream.of(command, file.toString(), "-F", hosts.config().toString()),
				Stream.of(more))
				.toArray(String[]::new));
		assertFalse((result.out() + result.err()).matches("(?s).*(f1rst|s3cond).*"), result.toString());
		return result;
	}

	private Path privateFile(String name, String text) throws IOException {
		return Files.setPosixFilePermissions(Files.writeString(directory.resolve(name), text),
				PosixFilePermissions.fromString("rw-------"));
	}

	@Test
	void aChangeIsPlannedAppliedRecordedAndRolledBack() throws IOException {
		run("plan").assertExit(0).assertSays("Nothing to change");
		assertEquals("", hosts.run("one", "ls -d " + STATE + " 2> /dev/null || :"));
		run("apply", "--yes").assertExit(0).assertSays("entry 1");
		Files.writeString(design, edited(CHANGED, "version 2", "version 1"));
		run("plan").assertExit(1).assertSays("Raise the design's version");

		Files.writeString(design, CHANGED);
		Path plan = directory.resolve("plan");
		for (String which : List.of("a new file", "an open one")) {
			run("plan", "-o", plan.toString()).assertExit(3).assertSays("Effect: restarts web\n")
					.assertSays("Design, line 9");
			assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(plan)), which);
			Files.setPosixFilePermissions(plan, PosixFilePermissions.fromString("rw-r--r--"));
		}
		on(plan, "apply", "--yes", "--practice").assertExit(1).assertSays("made for SITE");
		on(plan, "apply", "--yes").assertExit(0).assertSays("cman_tool version -r");
		assertEquals("2", Files.readString(hosts.version()).strip());
		assertTrue(hosts.run("two", "cat " + CONF).matches("(?s).*f1rst&amp;value.*192\\.168\\.10\\.51.*"));
		run("plan").assertExit(0);
		on(plan, "apply", "--yes").assertExit(1).assertSays("has changed since the plan was made: " + CONF + " on one");

		run("rollback", "--yes").assertExit(0);
		assertEquals("3", Files.readString(hosts.version()).strip());
		assertTrue(hosts.run("one", "cat " + CONF).contains("192.168.10.50"));
		JsonArray entries = JsonParser.parseString(run("history", "--json").assertExit(0).out()).getAsJsonObject()
				.getAsJsonArray("entries");
		assertEquals(List.of("1 done 0", "2 done 0", "3 done 1"), entries.asList().stream()
				.map(JsonElement::getAsJsonObject).map(e -> e.get("number") + " " + e.get("outcome").getAsString() + " "
				+ e.get("rollback")).toList());
		assertEquals(CHANGED, run("history", "--design", "2").out());
		assertEquals("", hosts.run("one", "grep -rl f1rst " + STATE + " " + plan + " || :"));
		assertEquals("700\n", hosts.run("one", "stat -c %a " + STATE));
	}

	@Test
	void afterAFailureTheNextPlanHoldsWhatIsLeftAndALockKeepsOthersOut() throws IOException {
		Files.writeString(design, CHANGED);
		Path failure = Files.createFile(Path.of(hosts.version() + ".fails"));
		String secrets = privateFile("secrets", "bmc=s3cond<value\n").toString();
		run("apply", "--yes", "--secrets", secrets).assertExit(1).assertSays("Error loading configuration");
		Files.delete(failure);
		run("plan").assertExit(3).assertSays("(failed)").assertSays("Effect: restarts web\n");

		hosts.run("two", "printf '%s\\n' 1234abcd someone@desk 2026-01-02T03:04:05Z > " + STATE + "/lock");
		run("apply", "--yes").assertExit(1).assertSays("someone@desk has held the lock since 2026-01-02T03:04:05Z");
		run("apply", "--yes", "--break-lock", "ffff").assertExit(1).assertSays("--break-lock 1234abcd");
		assertEquals("1", Files.readString(hosts.version()).strip());
		run("apply", "--yes", "--break-lock", "1234abcd").assertExit(0);
		assertTrue(hosts.run("one", "cat " + CONF).contains("s3cond&lt;value"));
		run("plan", "--secrets", secrets).assertExit(0);
	}

	/** Has web go through these states after the next reload, one for each look. */
	private void afterReload(String states) {
		hosts.run("one", "cd /etc/cluster; printf '%s\\n' " + states + " > next; "
				+ "echo 'cd /etc/cluster; mv next web; rm on-reload' > on-reload");
	}

	@Test
	void aServiceThatIsLostLateFailsTheApplyAndComesBackWithTheRollback() throws IOException {
		run("apply", "--yes").assertExit(0);
		Files.writeString(design, CHANGED);
		afterReload("started started started started recovering stopped");
		hosts.run("one", "touch /etc/cluster/broken");
		run("apply", "--yes").assertExit(1).assertSays("service:web is stopped");
		run("plan").assertExit(1).assertSays("does not run as it should");
		hosts.run("one", "rm /etc/cluster/broken");
		run("rollback", "--yes").assertExit(0).assertSays("clusvcadm -e service:web");
	}

	@Test
	void whatTheReloadDisablesIsEnabledAgainAlsoAfterAnInterruption() throws IOException {
		Files.writeString(design, edited(CHANGED, "web {", "web { autostart no max-restarts 2 restart-expire-time 9s"));
		afterReload("disabled" + " stopping".repeat(130));
		run("apply", "--yes").assertExit(1).assertSays("has not settled");
		hosts.run("one", "cd /etc/cluster; echo disabled | tee web > mail");
		run("apply", "--yes").assertExit(0).assertSays("clusvcadm -e service:web -m one.example.com");
		assertEquals("started\ndisabled\n", hosts.run("one", "cd /etc/cluster; cat web mail; ls " + STATE + "/marks"));
	}

	@Test
	void aLinkIsReadAndAFailedQueryIsNamed() throws IOException {
		hosts.run("one", "mv " + CONF + " /etc/kept.conf; ln -s ../kept.conf " + CONF
				+ "; mkdir /etc/practice; echo el9 > /etc/practice/stack");
		run("plan").assertExit(0).assertSays("is as designed");
		Files.writeString(design, CHANGED);
		run("plan").assertExit(1).assertSays(CONF + " has to change on one, but it is a symbolic link");
		hosts.run("one", "rm /etc/kept.conf");
		run("plan").assertExit(1).assertSays("failed on one (" + CONF + " is not a regular file");
		hosts.run("two", "ln -s /bin/false /usr/local/bin/stat");
		run("plan").assertExit(1).assertSays("the query \"modes\" failed on two (exit code 1)");
	}

	private void designWith(String path, String text) throws IOException {
		Files.writeString(design, edited(DESIGN, "service mail",
				"raw " + path + " at file '''\n" + text + "\n'''\nservice mail"));
	}

	@Test
	void anOwnFileReplacesRootsLinkUntilItIsRolledBack() throws IOException {
		run("apply", "--yes").assertExit(0);
		hosts.run("one", "cd /etc; echo packaged > available; ln -s available site; chown -h nobody site");
		designWith("/etc/site", "proxy_pass http://app;");
		run("plan").assertExit(1).assertSays("it is a symbolic link");
		hosts.run("one", "chown -h root /etc/site");
		run("plan", "--diff").assertSays("a file replaces the symbolic link").assertSays("+proxy_pass http://app;");
		run("drift").assertSays("/etc/site on one is not the design's");
		run("apply", "--yes").assertExit(0);
		assertEquals("proxy_pass http://app;\npackaged\n", hosts.run("one", "cat /etc/site /etc/available"));
		// The link stays even if it leads to the same text.
		hosts.run("one", "cp /etc/site /etc/available");
		run("rollback", "--yes").assertExit(0);
		assertEquals("available\n", hosts.run("one", "readlink /etc/site"));
		assertEquals("", hosts.run("two", "find /etc -maxdepth 1 -name site"));
	}

	@Test
	void logsThatAreGivenAwayHaveNeitherThePasswordNorAnEarlierOne() throws IOException {
		designWith("/etc/app-env", "TOKEN=@SECRET(db)@");
		for (String value : List.of("password", "f1rst-value", "s3cond-value")) {
			run("apply", "--yes", "--secrets", privateFile(value, "db=" + value + "\n").toString()).assertExit(0);
		}
		Stream.of("one", "two").forEach(node -> hosts.run(node, """
				mount -t tmpfs tmpfs /var/log
				echo "$(LC_ALL=C date '+%b %e %T') $(hostname) pacemaker-execd[1]: error: connecting with" \\
					f1rst-value and s3cond-value password=Unkn0wn > /var/log/messages
				"""));
		run("logs", "--save", directory.resolve("logs.tar.gz").toString());
		run("support", "-o", directory.resolve("page.html").toString());
		for (String text : List.of(Tool.run(directory, "tar", "xzOf", "logs.tar.gz").assertOk().output(),
				Files.readString(directory.resolve("page.html")))) {
			assertTrue(text.contains("connecting with"), text);
			assertEquals(List.of(), text.lines().filter(line -> line.matches(".*(f1rst|s3cond|Unkn0wn).*")).toList());
		}
	}

	@Test
	void aPasswordAloneOnItsLineIsNeededAgainWhenItsFileChanges() throws IOException {
		String secrets = privateFile("secrets", "db=s3cond\n").toString();
		designWith("/etc/db-login", "monitor\n@SECRET(db)@");
		run("apply", "--yes", "--secrets", secrets).assertExit(0);
		run("plan").assertExit(0);
		Stream.of("one", "two").forEach(node -> hosts.run(node, "sed -i s/monitor/other/ /etc/db-login"));
		String before = Files.readString(design);
		run("drift", "--adopt", "file:/etc/db-login").assertSays("alone on a line");
		assertEquals(before, Files.readString(design));
		run("plan", "--diff").assertSays("needs a value for the secret db");
		run("apply", "--yes", "--allow-undo", "--secrets", secrets).assertExit(0);
		assertEquals("monitor\ns3cond\n", hosts.run("two", "cat /etc/db-login"));
		for (String text : List.of(before, DESIGN)) {
			Files.writeString(design, text);
			Path page = directory.resolve(text.length() + ".html");
			run("support", "-o", page.toString());
			assertTrue(Files.readString(page).contains("/etc/db-login"));
			assertFalse(Files.readString(page).contains("s3cond"));
		}
		// The old line stays hidden, although this design does not know it as a secret.
		designWith("/etc/db-login", "monitor\nnone");
		run("plan", "--diff").assertExit(3);
	}

	@Test
	void anotherUserWorksThroughSudo() throws IOException {
		Files.writeString(design, CHANGED);
		String wrong = privateFile("wrong", "guess\n").toString();
		run("plan", "--user", "administrator", "--password-file", wrong).assertExit(2)
				.assertSays("refuses administrator");
		String right = privateFile("right", CmanHosts.SUDO_PASSWORD + "\n").toString();
		run("apply", "--yes", "--user", "administrator", "--password-file", right).assertExit(0);
		run("operate", "disable", "web", "--yes", "--user", "administrator", "--password-file", right).assertExit(0)
				.assertSays("one# clusvcadm -d service:web").assertSays("web is disabled.");
		Stream.of("one", "two")
				.forEach(node -> hosts.run(node,
				"echo 'administrator ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/administrator"));
		run("plan", "--user", "administrator").assertExit(0);

		hosts.run("one", "echo 'administrator ALL=(ALL) ALL' > /etc/sudoers.d/administrator");
		Stream.of("one", "two").forEach(node -> hosts.run(node,
				"echo 'Defaults requiretty, use_pty' >> /etc/sudoers.d/administrator; hostname not-" + node));
		run("plan", "--user", "administrator", "--password-file", right).assertSays("is not-one")
				.assertSays("is not-two").assertSays("Defaults:administrator !requiretty");
	}

	@Test
	void statusLogsAndImportUseSudo() {
		Stream.of("one", "two").forEach(node -> hosts.run(node, """
				sed -i 's/an-node01.alteeve/one.example/; s/an-node02.alteeve/two.example/' /etc/cluster/cman_tool-*
				chmod 600 /etc/cluster/cman_tool-* /etc/cluster/cluster.conf
				mount -t tmpfs -o mode=700 tmpfs /var/log
				echo "$(LC_ALL=C date '+%b %e %T') $(hostname) fenced[1]: for root only" > /var/log/messages
				"""));
		Cli denied = run("status", "--user", "administrator").assertSays("membership is unknown for one and two")
				.assertSays("a user who may use sudo").assertExit(2);
		assertFalse(denied.out().contains("not in the cluster"), denied.out());

		Stream.of("one", "two").forEach(node -> hosts.run(node,
				"echo 'administrator ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/administrator"));
		run("status", "--user", "administrator").assertSays("2 of 2 nodes in the cluster");
		run("logs", "--user", "administrator").assertSays("for root only");
		Cli.run("import", "ssh://administrator@one", "-F", hosts.config().toString()).assertSays("service mail");
		Wait.until("the probe has ended", () -> hosts.run("one", "pgrep --ns $$ --nslist mnt -x sudo || :").isBlank());
	}

	@Test
	void adoptingWithTheStackOptionLeavesTheStackLine() throws IOException {
		for (String node : List.of("one", "two")) {
			hosts.run(node, "sed -i 's/delay=\"15\"/delay=\"9\"/' " + CONF);
		}
		for (String line : List.of("    stack el9\n", "")) {
			String text = edited(DESIGN, "    stack rhcs3\n", line);
			Files.writeString(design, text);
			run("drift", "--stack", "rhcs3", "--adopt", "file:" + CONF, "--yes").assertSays("Adopted file:" + CONF);
			assertEquals(edited(text, "15s", "9s"), Files.readString(design));
		}
		Files.writeString(design, edited(CHANGED, "    stack rhcs3\n", ""));
		run("apply", "--stack", "rhcs3", "--yes", "--allow-undo").assertExit(0);
		run("history", "--stack", "rhcs3", "--design", "1").assertSays("delay 9s");
	}

	@Test
	void driftIsFoundAndAdopted() throws IOException {
		// These hosts have neither the packages nor chkconfig.
		Cli before = run("drift").assertExit(3).assertSays("The package cman is missing on one and two")
				.assertSays("Not checked: one does not say what it starts at boot");
		assertFalse(before.out().contains(CONF), before.out());
		for (String node : List.of("one", "two")) {
			hosts.run(node, "sed -i 's/config_version=\"1\"/config_version=\"2\"/; "
					+ "s/delay=\"15\"/delay=\"9\"/' " + CONF);
		}
		Files.writeString(hosts.version(), "2");
		Cli found = run("drift", "--json").assertExit(3).assertSays("cman runs version 2 on one and two");
		assertFalse(found.out().contains("f1rst"), found.out());
		run("status").assertSays("The cluster differs from the design in file:" + CONF);
		run("status", "--user", "administrator").assertSays("Drift: not checked").assertSays("sudo");

		run("drift", "--adopt", "nothing", "--yes").assertExit(2);
		assertEquals(DESIGN, Files.readString(design));
		run("drift", "--adopt", "cman:2", "--yes").assertSays("Adopted file:" + CONF + " and cman:2");
		assertEquals(edited(edited(DESIGN, "version 1", "version 2"), "15s", "9s"), Files.readString(design));
		run("plan").assertExit(0);

		hosts.run("two", "rm /etc/cluster/id_ed25519.pub");
		run("drift").assertSays("Not checked: two does not answer");
		run("status").assertSays("not fully checked");
	}
}
