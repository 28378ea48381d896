package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.apply.state.Design;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.apply.Cli;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The user's own files in a bundle are installed like the design's. */
@StartsPrograms
class SuppliedFilesTest {
	private static final String WEB = """
			service web { start ip 192.0.2.50/24 { start systemd nginx } }
			raw /etc/nginx/conf.d/site.conf at file '''
			server { listen 443 ssl; ssl_certificate /etc/site/a.crt; ssl_certificate_key /etc/site/a.key; }
			'''
			""";

	@TempDir
	Path root;
	private SiteNodes site;

	@BeforeEach
	void installFirstVersion() throws IOException {
		site = new SiteNodes(root, 1);
		Files.writeString(root.resolve("a.cluster"), site.design(1, WEB));
		Files.writeString(root.resolve("b.cluster"), site.design(2, WEB));
		supply("first");
		export("a.cluster");
		// As from a FAT stick.
		site.shell("chmod -R 755 out");
		run("install.sh --yes").assertOk();
	}

	private void supply(String word) {
		site.shell("mkdir -p kit/supplied/etc/site; cd kit/supplied/etc/site; "
				+ "echo %1$s > a.crt; echo secret-%1$s > a.key; ".formatted(word) + "chmod 600 a.key; chmod 644 a.crt");
	}

	private String export(String design, String... more) {
		site.shell("rm -rf out");
		List<String> words = new ArrayList<>(List.of("export", root + "/" + design, "--format", "dir", "-o",
				root + "/out", "--packages", root + "/kit"));
		words.addAll(List.of(more));
		return Cli.run(words.toArray(String[]::new)).assertExit(0).err();
	}

	private Tool.Result run(String script) {
		return site.run("n1", "sh " + site.bundle("n1") + "/" + script, "");
	}

	private String key() {
		return site.shell("cd n1/etc/site; stat -c %a a.key; cat a.key").replace('\n', ' ').strip();
	}

	@Test
	void aRenewedFileIsNamedReplacedAndRolledBack() {
		assertEquals("600 secret-first", key());
		run("verify.sh").assertOk();
		supply("second");
		export("a.cluster");
		Tool.Result verified = run("verify.sh");
		assertEquals(1, verified.exit());
		assertTrue(verified.output().contains("/etc/site/a.crt differs from the bundle"), verified.output());
		assertTrue(run("supply.sh").assertOk().output().contains("install.sh replaces it"));
		String preview = run("install.sh --dry-run").assertOk().output();
		assertTrue(preview.contains("/etc/site/a.key would be written") && !preview.contains("secret-"), preview);
		assertEquals("600 secret-first", key());

		run("install.sh --yes").assertOk();
		assertEquals("600 secret-second", key());
		run("rollback.sh --yes").assertOk();
		assertEquals("600 secret-first", key());
	}

	@Test
	void goingBackLeavesAFileThatTheChangeHasNotReplaced() {
		supply("second");
		export("a.cluster");
		run("install.sh --yes").assertOk();
		export("b.cluster", "--since", root + "/a.cluster");
		run("install.sh --yes").assertOk();
		assertTrue(run("install.sh --yes --previous --only /etc/site/a.key").assertOk().output().contains("stays"));
		assertEquals("600 secret-second", key());
	}

	@Test
	void goingBackFromACorrectedExportRestoresThePairFromBeforeTheFaultyOne() {
		supply("second");
		site.shell("mv kit/supplied/etc/site/a.crt .");
		export("b.cluster", "--since", root + "/a.cluster");
		run("install.sh --yes").assertOk();
		supply("third");
		export("b.cluster", "--since", root + "/a.cluster");
		run("install.sh --yes").assertOk();
		run("install.sh --yes --previous --only /etc/site/a.crt --only /etc/site/a.key").assertOk();
		assertEquals("first\nsecret-first\n", site.shell("cd n1/etc/site; cat a.crt a.key"));

		site.shell("echo secret-by-hand > n1/etc/site/a.key");
		run("install.sh --yes").assertOk();
		run("install.sh --yes --previous --only /etc/site/a.key").assertOk();
		assertEquals("600 secret-by-hand", key());
	}

	@ParameterizedTest
	@ValueSource(strings = { "rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256" })
	void exportWarnsOfSlipsThatWouldShowOnlyAtTheSite(String kind) {
		Tool.require("openssl");
		String request = "cd kit/supplied/etc/site; openssl req -nodes -subj /CN=a -out a.crt -newkey " + kind;
		site.shell(request + " -x509 -keyout a.key");
		assertFalse(export("a.cluster").contains("supplied/"));
		site.shell(request + " -x509 -keyout ../../../../other");
		assertTrue(export("a.cluster").contains("supplied/etc/site/a.key fits none of the supplied certificates"));
		site.shell(request + " -keyout a.key");
		assertTrue(export("a.cluster").contains("a.crt is a signing request"));
		site.shell("cd kit/supplied/etc/site; mv a.crt a.pem; printf '#!/bin/sh\\r\\n' > a.key");
		String said = export("b.cluster", "--since", root + "/a.cluster");
		assertTrue(said.contains("no such path: supplied/etc/site/a.pem") && said.contains("Windows line ends"), said);
	}

	@Test
	void theDesktopSaysWhereARenewedFileGoesAndWhichFolderHasTheNewerOne() throws IOException {
		Design design = Design.of(Designs.LANGUAGE.validate(site.design(2, WEB))).orElseThrow();
		Delivery whole = new Delivery(design.parsed(), design.plan());
		Optional<Path> kit = Optional.of(root.resolve("kit"));
		site.shell("cp -r kit later; echo new > later/supplied/etc/site/a.crt; touch -d yesterday kit/supplied/*/*/*");
		List<String> advice = whole.adviceOnFiles(kit, Optional.of(root.resolve("later")));
		assertTrue(advice.size() == 1 && advice.getFirst().contains("a newer supplied/etc/site/a.crt"), "" + advice);
		assertEquals(List.of(), whole.adviceOnFiles(Optional.of(root.resolve("later")), kit));
		assertTrue(whole.since(Designs.LANGUAGE.validate(site.design(1, WEB)), Designs.LANGUAGE)
				.adviceOnFiles(Optional.empty(), kit).getFirst().contains("as supplied/etc/site/a.crt"));
	}

	@Test
	void aDesignCarriesItsOwnAgent() throws IOException {
		String agent = "primitive z ocf:site:mail\nraw /usr/lib/ocf/resource.d/site/mail at file '''\n#!/bin/sh\n'''";
		Files.writeString(root.resolve("a.cluster"), site.design(1, WEB + agent));
		export("a.cluster");
		assertFalse(site.shell("cat out/n1/packing.txt").contains("resource.d"));
		site.shell("mkdir tree; sh out/n1/install.sh --root tree; tree/usr/lib/ocf/resource.d/site/mail");
		assertTrue(Designs.codes(site.design(1, agent.replace("site", "heartbeat"))).contains("own-file-path"));
	}

	@Test
	void aBundleWithoutThemDoesNotCallThemLeftovers() {
		site.shell("rm -rf out");
		Cli.run("export", root + "/b.cluster", "--since", root + "/a.cluster", "--format", "dir", "-o", root + "/out")
				.assertExit(0);
		assertFalse(run("install.sh --yes").assertOk().output().contains("/etc/site"));
	}

	@Test
	void rootsLinksToADirectoryAreFollowedAndOneToAFileIsReplaced() {
		site.shell("cd n1/etc; mv site real; ln -s ../etc/real site; mv real/a.key real/old; ln -s old real/a.key");
		run("verify.sh").assertOk();
		supply("second");
		export("a.cluster");
		assertFalse(run("install.sh --yes").assertOk().output().contains("from an earlier bundle"));
		assertFalse(run("verify.sh").assertOk().output().contains("/etc/real"));
		assertEquals("600 secret-second", key());
		assertEquals("secret-first\n", site.shell("test -h n1/etc/site; cat n1/etc/real/old"));
		String back = "install.sh --yes --previous --only /etc/site/a.key";
		site.assertOnlySays(1, "n1", "sh " + site.bundle("n1") + "/" + back, "ln -sfn old /etc/real/a.key");
		site.shell("ln -sfn old n1/etc/real/a.key");
		run(back).assertOk();
		assertEquals("secret-first\n", site.shell("cat n1/etc/site/a.key"));
	}

	@Test
	void aDirectoryArrivesWholeAndOnlyItsCertificatesAreRenewed() throws IOException {
		Files.writeString(root.resolve("a.cluster"), site.design(1, WEB
				+ "service app { start podman app { image localhost/app:1  run-opts \"-v /var/app:/data\" } }"));
		site.shell("mkdir -p kit/supplied/var/app; cd kit/supplied/var/app; echo 1 > data; echo 1 > a.pem");
		export("a.cluster");
		for (String script : List.of("install.sh --yes", "verify.sh", "supply.sh", "verify.sh")) {
			run(script).assertOk();
		}
		site.shell("cd kit/supplied/var/app; echo 2 > data; echo 2 > a.pem");
		export("a.cluster");
		run("install.sh --yes").assertOk();
		assertEquals("1\n2\n", site.shell("cd n1/var/app; cat data a.pem"));
	}

	@Test
	void aKeyThatAServersGroupMayReadStaysReadable() {
		site.shell("mkdir tree");
		String install = "sh out/n1/install.sh --root tree";
		site.shell(install);
		Assumptions.assumeTrue(Tool.run(root, "chown", "0:4", "tree/etc/site/a.key").exit() == 0, "needs root");
		site.shell("chmod 640 tree/etc/site/a.key");
		supply("second");
		export("a.cluster");
		site.shell(install + "; sh out/n1/verify.sh --root tree");
		assertEquals("640 4\nsecret-second\n", site.shell("cd tree/etc/site; stat -c '%a %g' a.key; cat a.key"));
	}
}
