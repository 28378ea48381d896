package org.clusterwright.tests.cli;

import static org.clusterwright.tests.PlantedSecrets.assertNoneIn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.PlantedSecrets;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No planted key or password is in what people read or pass on, nor in an installed file that others can read.
 * SecretsInPlansTest has the part of this law that needs a running cluster.
 */
@StartsPrograms
class SecretsLawTest {
	private static final String LOG = """
			Mar 03 10:00:01 node1 corosync[700]:   [QUORUM] Members[2]: 1 2
			Mar 03 10:00:02 node1 pacemaker-fenced[9]: error: COMMAND=/usr/sbin/cibsecret set bmc pin Zq7a
			Mar 03 10:00:03 node1 pacemaker-fenced[9]: error: crm resource param bmc set passwd Zq7b
			Mar 03 10:00:04 node1 pacemaker-fenced[9]: error: > Cookie: PVEAuthCookie=PVE:root@pam:5F::Zq7c
			Mar 03 10:00:04 node1 pacemaker-fenced[9]: error: login with password hunter failed
			""" + PlantedSecrets.key("Zq7log").replaceAll("(?m)^", "Mar 03 10:00:05 node1 pacemaker-execd[8]: error: ");

	@TempDir
	Path directory;
	private String design;

	@BeforeEach
	void plant() throws IOException {
		design = write("planted.cluster", PlantedSecrets.design());
	}

	private String write(String name, String text) throws IOException {
		Files.createDirectories(directory.resolve(name).getParent());
		return Files.writeString(directory.resolve(name), text).toString();
	}

	private String path(String name) {
		return directory.resolve(name).toString();
	}

	private static String run(String... words) {
		CommandLine run = CommandLine.run(words);
		assertEquals(0, run.exit(), run.out() + run.err());
		assertNoneIn(words[0], run.out() + run.err());
		return run.out();
	}

	private String shell(String script) {
		Tool.Result result = Tool.run(directory, "sh", "-ec", script);
		assertEquals(0, result.exit(), result.output());
		return result.output();
	}

	private void assertPrivate(String folder) throws IOException {
		int planted = 0;
		try (Stream<Path> files = Files.walk(directory.resolve(folder))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(PlantedSecrets.MARK)) {
					assertFalse(Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ),
							file::toString);
					planted++;
				}
			}
		}
		assertTrue(planted >= 10, "only " + planted + " files have one");
	}

	@Test
	void messagesAndDocumentsHaveNone() throws IOException {
		run("validate", design);
		assertTrue(run("runbook", design).contains("node1"));
		String old = write("old.cluster", PlantedSecrets.design().replace("Zq7relay", "Zq7older")
				.replace("Zq7one", "Zq7first").replace("Zq7check", "Zq7earlier"));
		assertTrue(run("runbook", design, "--since", old).contains("/etc/postfix/sasl_passwd"));
	}

	@Test
	void messagesAndDocumentsHaveNoArgumentOfACheckCommand() throws IOException {
		String text = PlantedSecrets.design().replace("curl -fsu probe:", "probe ");
		String unnamed = write("unnamed.cluster", text);
		run("validate", unnamed);
		run("runbook", unnamed);
		run("runbook", unnamed, "--since", write("old.cluster", text.replace("Zq7check", "Zq7earlier")));
		page(text.replace("check-command", "\"check-command\""));

		String only = write("only.cluster", Designs.read("testdata/machines/recorded/survey/files.cluster")
				.replace("start drbd files {", "check-command \"probe Zq7check\" start drbd files {"));
		shell("umask 077; echo phrase > phrase; echo bmc=word > secrets");
		run("export", only, "--format", "dir", "-o", path("out"), "--with-secrets", "--passphrase-file",
				path("phrase"), "--secrets", path("secrets"));
		assertNoneIn("a sealed bundle", shell("grep -rI Zq7 out || :"));
	}

	@Test
	void generatedFilesWithOneArePrivate() throws IOException {
		run("generate", design, "-o", path("out"));
		assertPrivate("out");
	}

	@Test
	void savedLogsHaveNone() throws IOException {
		run("logs", write("messages", LOG), "--save", path("logs.tar.gz"));
		String saved = shell("tar xzOf logs.tar.gz");
		assertTrue(saved.contains("set passwd *****"), saved);
		assertTrue(saved.contains("with password ***** failed"), saved);
		assertNoneIn("logs", saved);
	}

	private String page(String text, String... options) throws IOException {
		run(Stream.concat(Stream.of("support", write("a.cluster", text), write("messages", LOG), "-o",
				path("case.html")), Stream.of(options)).toArray(String[]::new));
		String page = Files.readString(directory.resolve("case.html"));
		assertNoneIn("support page", page);
		return page;
	}

	@Test
	void theSupportPageHasOwnFilesOnlyIfAsked() throws IOException {
		String unnamed = PlantedSecrets.design().replace("listen stats", "listen Zq7unnamed")
				.replace("curl -fsu probe:", "probe ");
		String page = page(unnamed);
		assertTrue(page.contains("/etc/postfix/sasl_passwd") && page.contains("39 bytes, mode 0600"), page);
		assertFalse(page.contains("mail.example.org"));
		page(unnamed.replace("node node2 id 2 {", "node node2 { { id"));
		assertTrue(page(PlantedSecrets.design(), "--own-files").contains("mail.example.org"));
	}

	@Test
	void theSupportPageHasCommentsAndDescriptionsOnlyIfAsked() throws IOException {
		String text = Designs.tutorial().replace("Back-Channel Network", "Log in with Zq7network")
				.replace("As in the tutorial.", "Zq7reason")
				.replace("This is the resource used for the shared", "Zq7resource opens")
				.replace("// shared GFS2", "// the \"BMC\" takes \"Zq7line\"\n/* or\nZq7block */")
				.replaceFirst("(?m)^ *guest \\S+ .*\\{", "$0 description \"root & <Zq7guest>\"")
				.replaceFirst("}\\s*$", "raw /etc/drbd.d/r0.res '''\n# ask for Zq7raw\n'''\n"
						+ "raw /etc/drbd.d/r1.res \"# ask for Zq7quoted\\\\n\"\n} // end\n");
		assertTrue(text.contains("Zq7guest"));
		String page = page(text);
		assertTrue(page.contains(text.lines().count() + "  } // \u2026"), page);
		assertTrue(page.contains("/etc/drbd.d/r0.res") && !page.contains("the design has errors"), page);
		page(text.replaceFirst("\\{", "{ \""));

		String cib = write("cib.xml", """
				<cib><configuration><!-- Zq7remark --><resources>
				<primitive id="bmc" class="stonith" type="fence_ipmilan" description="admin, Zq7described"/>
				</resources></configuration></cib>""");
		String conf = write("corosync.conf", "# Zq7above\ntotem {\n    version: 2 # Zq7beside\n}\n");
		page = page(text, cib, conf);
		assertTrue(page.contains("fence_ipmilan") && page.contains("version: 2"), page);

		page = page(text.replace("Zq7", "Own"), "--own-files");
		assertTrue(page.contains("Ownblock") && page.contains("Log in with Ownnetwork"), page);
	}

	@Test
	void generateSaysHowToLoadACibWithAServersSecret() throws IOException {
		String text = Designs.read("examples/iscsi.cluster");
		String said = CommandLine.with(Map.of(), "", "generate", write("a.cluster", text), "-o", path("out")).err();
		assertTrue(said.contains("load cib.xml only with 60-load-cib.sh, which fills in chap. "), said);
		said = CommandLine.with(Map.of(), "", "generate", path("a.cluster"), "-o", path("out"), "--only",
				"/etc/corosync/*").err();
		assertEquals(-1, said.indexOf("60-load-cib.sh"), said);
	}

	@Test
	void aServersFileWaitsForItsSecret() throws IOException {
		String text = write("a.cluster", Designs.read("testdata/machines/recorded/survey/files.cluster")
				.replace("    silence {", "raw /etc/shop/a.conf at file '''requirepass @SECRET(shop)@''' silence {"));
		run("generate", text, "-o", path("out"));
		String find = "cd out/node1; grep -rl 'requirepass\\|\"@SECRET(bmc)' . | grep -v /steps/ | sort";
		assertEquals(List.of("./.clusterwright/needs-secrets/etc/shop/a.conf", "./etc/pacemaker/cib.xml"),
				shell(find).lines().toList());
		assertEquals(0, CommandLine.with(Map.of("CLUSTERWRIGHT_SECRET_SHOP", "word"), "", "generate", text, "-o",
				path("out"), "--only", "/etc/shop/*").exit());
		assertEquals(List.of("./etc/pacemaker/cib.xml", "./etc/shop/a.conf"), shell(find).lines().toList());
	}
}
