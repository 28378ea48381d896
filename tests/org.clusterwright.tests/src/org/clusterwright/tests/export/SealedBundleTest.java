package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.apply.Cli;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts and documents of a bundle whose files are sealed. */
@StartsPrograms
class SealedBundleTest {
	private static final String WEB = """
			service web { start ip 192.0.2.50/24 { start systemd nginx } }
			raw /etc/nginx/conf.d/site.conf at file '''
			server { listen 443 ssl; ssl_certificate /etc/site/a.crt; ssl_certificate_key /etc/site/a.key; }
			'''
			raw /etc/shop.conf at file owner root:root mode 0640 '''
			db_password = Own4711word
			dsn = app/New4711word@orcl
			'''
			""";
	private static final String BACK = "sh install.sh --yes --previous --only /etc/site/a.key";

	@TempDir
	Path root;
	private SiteNodes site;

	@BeforeEach
	void prepare() throws IOException {
		Tool.require("gpg");
		site = new SiteNodes(root, 1);
		site.shell("mkdir -p kit/supplied/etc/site; umask 077; echo phrase > phrase; mkdir gpg; "
				+ "printf 'batch\\npassphrase-file %s/phrase\\npinentry-mode loopback\\nno-autostart\\n' \"$PWD\" "
				+ "> gpg/gpg.conf");
		Files.writeString(root.resolve("old.cluster"), site.design(1, WEB));
	}

	private void export(int version, String key, String... more) throws IOException {
		site.shell("rm -rf out; cd kit/supplied/etc/site; echo " + key + " > a.key; echo c > a.crt; chmod 644 *");
		Files.writeString(root.resolve("a.cluster"), site.design(version, WEB));
		List<String> words = new ArrayList<>(List.of("export", root + "/a.cluster", "--format", "dir", "-o",
				root + "/out", "--packages", root + "/kit", "--with-secrets", "--passphrase-file", root + "/phrase"));
		words.addAll(List.of(more));
		Cli.run(words.toArray(String[]::new)).assertExit(0);
	}

	private void exportChange(int version, String key) throws IOException {
		export(version, key, "--since", root + "/old.cluster");
	}

	private Tool.Result run(String command) {
		return site.run("n1", "export GNUPGHOME=~/gpg; cd ~/out/n1; " + command, "");
	}

	private String key() {
		return site.shell("cat n1/etc/site/a.key").strip();
	}

	@Test
	void aChangeShowsNoLineOfASealedFile() throws IOException {
		Files.writeString(root.resolve("old.cluster"), site.design(1, WEB.replace("New4711", "Old4711")));
		exportChange(2, "first");
		assertEquals("", site.shell("grep -rl 4711word out || :"));
	}

	@Test
	void aSealThatStaysClosedIsAProblem() throws IOException {
		export(1, "first");
		run("sh install.sh --yes && sh verify.sh").assertOk();
		site.shell("echo wrong > phrase; echo junk > n1/etc/site/a.key");
		Tool.Result result = run("sh verify.sh");
		assertTrue(result.exit() == 1 && result.output().contains("could not decrypt"), result.output());
	}

	@Test
	void noNoteIsCopiedInThePlaceOfAKey() throws IOException {
		export(1, "first");
		Tool.Result result = run("cp -r . ~/other; sh supply.sh --from ~/other");
		assertTrue(result.exit() == 1 && result.output().contains("is sealed"), result.output());
		run("sh supply.sh --from .").assertOk();
		assertEquals("first", key());
	}

	@Test
	void aFileOfAFolderThatNoExportHasReadIsClosed() throws IOException {
		export(1, "first");
		String said = run("sh supply.sh --from ~/kit").assertOk().output();
		assertTrue(said.contains("/etc/site/a.key is closed to others"), said);
		assertEquals("600\n", site.shell("stat -c %a n1/etc/site/a.key"));
		run("rm /etc/site/*; sh supply.sh --from ~/kit --keep-modes").assertOk();
		assertEquals("644\n", site.shell("stat -c %a n1/etc/site/a.crt"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void aChangeThatIsExportedAgainCanGoBack(int version) throws IOException {
		export(1, "first");
		run("sh install.sh --yes").assertOk();
		exportChange(version, "second");
		run("sh install.sh --yes").assertOk();
		exportChange(version, "second");
		run(BACK).assertOk();
		assertEquals("first", key());
	}

	@Test
	void aRenewalGoesBackOnlyToTheOneBefore() throws IOException {
		for (String key : List.of("first", "second", "third")) {
			exportChange(1, key);
			run("sh install.sh --yes").assertOk();
		}
		run(BACK).assertOk();
		assertEquals("second", key());
	}
}
