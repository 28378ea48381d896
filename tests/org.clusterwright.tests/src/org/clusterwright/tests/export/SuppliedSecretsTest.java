package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.packing.SuppliedContent;
import org.clusterwright.core.bundle.packing.SuppliedReaders;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.PlantedSecrets;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.apply.Cli;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and passwords on their way through a bundle into a tree. All files are exported as from Windows. */
@StartsPrograms
class SuppliedSecretsTest {
	private static final String WEB = """
			service web { start ip 192.0.2.50/24 { start systemd nginx } }
			raw /etc/nginx/conf.d/site.conf at file '''
			server { listen 443 ssl; ssl_certificate /etc/site/public; ssl_certificate_key /etc/site/half; }
			'''
			""";
	private static final String APP = "service app { start podman app { image localhost/app:1 "
			+ "run-opts \"-v /etc/site:/tls\" } }\n";
	private static final String INSTALL = "sh out/n1/install.sh --root tree";
	private static final String VERIFY = "sh out/n1/verify.sh --root tree";

	@TempDir
	Path root;
	private SiteNodes site;

	@BeforeEach
	void prepare() throws IOException {
		Tool.require("openssl");
		site = new SiteNodes(root, 1);
		site.shell("mkdir -p tree kit/supplied/etc/site");
		supplyPair("public");
	}

	private void supplyPair(String certificate) {
		site.shell("cd kit/supplied/etc/site; openssl req -x509 -nodes -subj /CN=a -newkey ec -pkeyopt "
				+ "ec_paramgen_curve:P-256 -keyout half -out '" + certificate + "'; chmod 644 *");
	}

	private String export(String statements, String... more) throws IOException {
		Files.writeString(root.resolve("a.cluster"), site.design(1, statements));
		site.shell("rm -rf out");
		List<String> words = new ArrayList<>(List.of("export", root + "/a.cluster", "--format", "dir", "-o",
				root + "/out", "--packages", root + "/kit"));
		words.addAll(List.of(more));
		return Cli.run(words.toArray(String[]::new)).assertExit(0).err();
	}

	private String rights(String path) {
		return site.shell("stat -c '%a %U:%G' tree" + path).strip();
	}

	private void assertFails(String command, String words) {
		Tool.Result result = Tool.run(root, "sh", "-c", command);
		assertTrue(result.exit() == 1 && result.output().contains(words), result.output());
	}

	private void assumeRoot() {
		Assumptions.assumeTrue(site.shell("id -u").strip().equals("0"), "needs root");
	}

	@Test
	void aKeyIsKnownByItsContentAndStaysClosed() throws IOException {
		export(WEB);
		site.shell(INSTALL);
		assertEquals("600\n644\n", site.shell("cd tree/etc/site; stat -c %a half public"));
		site.shell("chmod 644 tree/etc/site/half");
		assertFails(VERIFY, "half has mode 644 instead of 600");
		supplyPair("public");
		site.shell("chmod 600 kit/supplied/etc/site/public");
		export(WEB);
		site.shell(INSTALL + "; " + VERIFY);
		assertEquals("600\n644\n", site.shell("cd tree/etc/site; stat -c %a half public"));
		site.shell("sh out/n1/rollback.sh --root tree");
		assertEquals("600\n644\n", site.shell("cd tree/etc/site; stat -c %a half public"));
	}

	@Test
	void aServerWithAnAccountCanReadItsKeyAndNobodyElse() throws IOException {
		assumeRoot();
		export("service app { start systemd shop }\nraw /etc/systemd/system/shop.service at file '''\n[Service]\n"
				+ "User=daemon\nExecStart=/etc/site/half\n'''");
		site.shell(INSTALL + "; " + VERIFY);
		assertEquals("640 root:daemon", rights("/etc/site/half"));
	}

	@Test
	void anOpenKeyWhoseReaderIsUnknownIsNeitherClosedNorRenewed() throws IOException {
		assertTrue(export(APP).contains("for root alone, because they hold a key or a password: /etc/site/half"));
		site.shell("mkdir -m 755 tree/etc; cp -r kit/supplied/etc/site tree/etc; chmod 755 tree/etc/site; " + INSTALL);
		assertFails(VERIFY, "everybody can read it");
		supplyPair("public");
		export(APP);
		assertFails(INSTALL, "everybody can read it");
		site.shell("chmod 600 tree/etc/site/half; " + INSTALL + "; diff -r kit/supplied/etc/site tree/etc/site");
	}

	@Test
	void theDesignsFileIsNotWidenedOrTakenFromItsReaderUnlessTheDesignSaysSo() throws IOException {
		assumeRoot();
		String file = WEB + "raw /etc/shop.conf at file %s '''\nport=%d\n'''";
		export(file.formatted("", 1));
		site.shell(INSTALL + "; chown root:daemon tree/etc/shop.conf; chmod 640 tree/etc/shop.conf; " + VERIFY);
		export(file.formatted("", 2));
		site.shell(INSTALL);
		assertEquals("640 root:daemon", rights("/etc/shop.conf"));
		site.shell("chmod 600 tree/etc/shop.conf; sh out/n1/rollback.sh --root tree; grep =1 tree/etc/shop.conf");
		assertEquals("600 root:daemon", rights("/etc/shop.conf"));
		export(file.formatted("mode 0644", 3));
		site.shell(INSTALL);
		assertEquals("644 root:root", rights("/etc/shop.conf"));
		export(file.formatted("", 3));
		site.shell("chmod 600 tree/etc/shop.conf; " + INSTALL + " --reset-rights /etc/shop.conf");
		assertEquals("644 root:root", rights("/etc/shop.conf"));
	}

	@Test
	void applyOpensNoFileThatItsPlanLeavesClosed() throws IOException {
		assumeRoot();
		String file = WEB + "raw /etc/shop.conf at file %s '''\nport=%d\n'''";
		export(file.formatted("", 1));
		site.shell(INSTALL);
		export(file.formatted("mode 0600", 2));
		site.shell(INSTALL);
		export(file.formatted("", 3));
		site.shell("export CLUSTERWRIGHT_UNATTENDED=yes; " + INSTALL);
		assertEquals("600 root:root", rights("/etc/shop.conf"));
	}

	@Test
	void goingBackUndoesWhatABundleHasClosed() throws IOException {
		assumeRoot();
		String file = WEB + "raw /etc/shop.conf at file %s '''\n%s\n'''";
		export(file.formatted("", "port=1"));
		site.shell(INSTALL + "; cp -r out first");
		assertTrue(export(file.formatted("", "password=Own4711word")).contains("in plain text: /etc/shop.conf"));
		site.shell(INSTALL);
		assertEquals("600 root:root", rights("/etc/shop.conf"));
		// Two runs within a second get these names.
		site.shell("cd tree/var/lib/clusterwright/*/ && set -- [0-9]*Z* && mv $2 next && mv next $1-02");
		site.shell(INSTALL.replace("out/", "first/") + " --older");
		assertEquals("644 root:root", rights("/etc/shop.conf"));

		for (String rights : List.of("owner root:daemon mode 0640", "mode 0600")) {
			export(file.formatted(rights, "password=Own4711word"));
			site.shell(INSTALL + " --older");
		}
		assertEquals("600 root:root", rights("/etc/shop.conf"));
		site.shell("sh out/n1/rollback.sh --root tree");
		assertEquals("640 root:daemon", rights("/etc/shop.conf"));
	}

	@Test
	void whoeverHadThePathCannotRewriteAProgramAndIsNamed() throws IOException {
		assumeRoot();
		export(WEB + "raw /etc/a at file mode 0600 '''password=Own4711word'''\n"
				+ "raw /etc/b at file '''password=Own4711word'''\n"
				+ "raw /etc/c at file '''#!/bin/sh\npassword=Own4711word\n'''");
		site.shell("mkdir tree/etc; cd tree/etc; touch a b c; chmod 664 a b c; chown daemon:daemon a b c");
		assertTrue(site.shell(INSTALL + "; " + VERIFY).contains("/etc/b is private, and stays open to daemon:daemon"));
		assertEquals(List.of("600 root:root", "640 daemon:daemon", "750 root:daemon"),
				Stream.of("/etc/a", "/etc/b", "/etc/c").map(this::rights).toList());
	}

	@Test
	void aUnitsOwnAccountCountsAndADropInHidesIt() throws IOException {
		String unit = "service app { start systemd apache-tomcat }\nraw /etc/systemd/system/apache-tomcat.service%s "
				+ "at file '''\n[Service]\n%sExecStart=/etc/site/half\n'''";
		export(unit.formatted("", "User=tomcat\n"));
		assertTrue(site.shell("cat out/n1/MANIFEST").contains("reader\ttomcat\t/etc/site/half"));
		export(unit.formatted(".d/own.conf", ""));
		assertTrue(site.shell("cat out/n1/MANIFEST").contains("reader\t?\t/etc/site/half"));
	}

	@Test
	void aDryRunShowsNoSecretOfEitherSide() throws IOException {
		String file = WEB + "raw /etc/relay at file mode 0600 '''\n%s\n'''";
		site.shell("mkdir -m 755 tree/etc; echo 'relay Old4711word' > tree/etc/relay; chmod 644 tree/etc/relay");
		for (String text : List.of("port=1", Files.readString(root.resolve("kit/supplied/etc/site/half")))) {
			export(file.formatted(text));
			String shown = site.shell(INSTALL + " --dry-run");
			assertTrue(shown.contains("/etc/relay: changes"), shown);
			assertFalse(shown.contains("Old4711word") || shown.contains("PRIVATE KEY"), shown);
		}
	}

	@Test
	void aKeyAndItsCertificateChangeTogetherOrNotAtAll() throws IOException {
		export(WEB);
		site.shell(INSTALL);
		supplyPair("public");
		export(WEB);
		assertFails(INSTALL + " --only /etc/site/half", "would have no certificate that fits it");
		site.shell("rm kit/supplied/etc/site/half");
		export(WEB);
		assertFails(INSTALL, "would have no key that fits it");

		site.shell("rm kit/supplied/etc/site/*");
		supplyPair("my site");
		Files.writeString(root.resolve("old.cluster"), site.design(1, APP));
		String said = export(APP, "--since", root + "/old.cluster");
		assertTrue(said.contains("does not install them: /etc/site/half, /etc/site/my site"), said);
		assertFalse(site.shell("cat out/n1/MANIFEST").contains("/etc/site/half"));
	}

	@Test
	void firstDataWithAKeyInsideIsNotRenewed() throws IOException {
		site.shell("cd kit/supplied/etc/site; { echo 'INSERT INTO keys'; cat half; } > dump; "
				+ "{ yes 'INSERT INTO a;' | head -n 99999; cat half; } > large; iconv -t UTF-16 dump > wide; "
				+ "printf 'SQLite format 3\\0\\nPrivateKey = %s\\n' $(openssl rand -base64 32) > db");
		export(APP);
		assertEquals("/etc/site/half\n/etc/site/public\n", site.shell("grep ^supplied out/n1/MANIFEST | cut -f 5"));
		assertEquals(new SuppliedContent(true, false), SuppliedContent.of(root.resolve("kit/supplied/etc/site/db")));
		site.shell("iconv -t UTF-16 kit/supplied/etc/site/half > wide");
		assertEquals(new SuppliedContent(true, true), SuppliedContent.of(root.resolve("wide")));
	}

	@ParameterizedTest
	@CsvSource({ "el9, '', nginx", "el9, start systemd php-fpm, ?", "debian12, start systemd php8.2-fpm, www-data" })
	void pagesHaveNoOneReaderWherePhpHasAnAccountOfItsOwn(String stack, String php, String reader) {
		String web = WEB.replace("start systemd nginx", php + " start systemd nginx")
				.replace("listen", "root /srv/shop; listen");
		String design = site.design(1, web).replace("debian12", stack);
		assertEquals(reader, SuppliedReaders
				.of(Stacks.effective(Designs.LANGUAGE.validate(design).root().orElseThrow())).get("/srv/shop"));
	}

	@Test
	void anEarlierBundleDoesNotUndoALaterOne() throws IOException {
		export(WEB + "raw /etc/shop.conf at file '''\nport=1\n'''");
		site.shell(INSTALL + "; cp -r out first");
		supplyPair("public");
		export(WEB + "raw /etc/shop.conf at file '''\nport=2\n'''");
		site.shell(INSTALL);
		String first = INSTALL.replace("out/", "first/");
		assertFails(first, "    /etc/shop.conf\n    /etc/site/half\n    /etc/site/public\n");
		site.shell(VERIFY + "; " + first + " --older; echo >> tree/etc/site/half; " + first);
	}

	@Test
	void aChangeThatTheNodeHasSkippedDoesNotUndoTheNextOne() throws IOException {
		String file = WEB + "raw /etc/shop.conf at file '''\nport=%d\n'''";
		export(file.formatted(1));
		site.shell(INSTALL);
		export(file.formatted(2));
		site.shell("cp -r out skipped; cp a.cluster old.cluster");
		export(file.formatted(3), "--since", root + "/old.cluster");
		site.shell(INSTALL);
		assertFails(INSTALL.replace("out/", "skipped/"), "newer versions of these files");
		site.shell(INSTALL.replace("n1/", "n1/back/") + "; grep =2 tree/etc/shop.conf; " + INSTALL);
	}

	@Test
	void aCertificateThatWasRenewedByHandStays() throws IOException {
		export(WEB);
		site.shell("sleep 1");
		supplyPair("public");
		site.shell("mkdir tree/etc; cp -r kit/supplied/etc/site tree/etc");
		assertFails(INSTALL, "newer versions of these files than the bundle:\n    /etc/site/public");
	}

	/** The times are those of 2020-01-01 and of 2040-01-01, as HHMMSS. */
	private void certify(String file, String subject, String from, String until, String form) {
		site.shell("""
				rm -rf ca; mkdir ca; cd ca; touch index; echo 01 > serial; key=../kit/supplied/etc/site/half
				printf '[ca]\\ndefault_ca=a\\n[a]\\ndatabase=index\\nserial=serial\\npolicy=p\\n[p]\\n' > conf
				printf '[names]\\nsubjectAltName=DNS:%%s\\n' "$(echo %2$s | sed 's/.*=//')" >> conf
				openssl req -new -key $key -subj %2$s -out request
				openssl ca -batch -config conf -selfsign -keyfile $key -md sha256 -outdir . -preserveDN -in request \\
					-extensions names -startdate 200101%3$sZ -enddate 400101%4$sZ -out made
				openssl x509 -in made -outform %5$s -out ../%1$s""".formatted(file, subject, from, until, form));
	}

	@ParameterizedTest
	@CsvSource({ "/CN=a, 000002, 000001, PEM, true", "/CN=a, 000001, 000002, PEM, true",
			"/O=b/CN=a, 000002, 000001, PEM, true", "/CN=a, 000002, 000001, DER, true",
			"/CN=a, 000000, 000002, PEM, false", "/CN=placeholder, 000002, 000002, PEM, false" })
	void aCertificateThatIsOneSecondNewerStays(String subject, String from, String until, String form, boolean stays)
			throws IOException {
		certify("kit/supplied/etc/site/public", "/CN=a", "000001", "000001", form);
		export(WEB);
		site.shell("mkdir tree/etc; cp -r kit/supplied/etc/site tree/etc");
		certify("tree/etc/site/public", subject, from, until, form);
		if (stays) {
			assertFails(INSTALL, "newer versions of these files than the bundle:\n    /etc/site/public");
		} else {
			site.shell(INSTALL);
		}
	}

	@ParameterizedTest
	@CsvSource({ "000002, 000001, PEM, true", "000001, 000002, DER, true", "000000, 000002, PEM, false" })
	void aNewerCertificateStaysWithoutOpenssl(String from, String until, String form, boolean stays)
			throws IOException {
		certify("kit/supplied/etc/site/public", "/CN=a", "000001", "000001", form);
		export(WEB);
		site.shell("mkdir few tree/etc; ln -s /usr/bin/* few; rm few/openssl; cp -r kit/supplied/etc/site tree/etc");
		certify("tree/etc/site/public", "/CN=a", from, until, form);
		String install = "PATH=$PWD/few " + INSTALL;
		if (stays) {
			assertFails(install, "newer versions of these files than the bundle:\n    /etc/site/public");
		} else {
			site.shell(install);
		}
	}

	@Test
	void exportNamesHalfOfARenewal() throws IOException {
		String[] since = { "--since", Files.writeString(root.resolve("old.cluster"), site.design(1, WEB)).toString() };
		assertFalse(export(WEB, since).contains(" fits "));
		site.shell("mv kit/supplied/etc/site/half .");
		String said = export(WEB, since);
		assertTrue(said.contains("the certificate supplied/etc/site/public fits none of the supplied keys"), said);
		site.shell("mv half kit/supplied/etc/site; rm kit/supplied/etc/site/public");
		said = export(WEB, since);
		assertTrue(said.contains("the key supplied/etc/site/half fits none of the supplied certificates"), said);
	}

	@Test
	void aKeyIsFoundInATextOfAnySize() throws IOException {
		String key = Files.readString(root.resolve("kit/supplied/etc/site/half"));
		Path file = root.resolve("large");
		String lines = "a line\n".repeat(200_000);
		// One of these has the key's first line at the end of a part.
		for (int size = (1 << 20) - 60; size < (1 << 20) + 20; size += 20) {
			Files.writeString(file, "#".repeat(size) + "\n" + key + lines);
			assertEquals(new SuppliedContent(true, false), SuppliedContent.of(file));
		}
		assertTrue(SuppliedContent.of(Files.writeString(file, lines + key, StandardCharsets.UTF_16)).isSecret());
		assertTrue(SuppliedContent.of(Files.writeString(file, lines + "password=Own4711word")).isSecret());
		assertEquals(SuppliedContent.OTHER, SuppliedContent.of(Files.writeString(file, lines)));
		assertEquals(SuppliedContent.OTHER, SuppliedContent.of(Files.writeString(file, "0a".repeat(1 << 20))));
		assertEquals(SuppliedContent.OTHER, SuppliedContent.of(Files.writeString(file, "\0" + lines + key)));
		String chain = Files.readString(root.resolve("kit/supplied/etc/site/public")).repeat(3000);
		assertEquals(new SuppliedContent(false, true), SuppliedContent.of(Files.writeString(file, chain)));
		site.shell("cd kit/supplied/etc/site; openssl pkcs12 -export -inkey half -in public -passout pass: -out "
				+ file + "; truncate -s 2M " + file);
		assertEquals(new SuppliedContent(true, true), SuppliedContent.of(file));
	}

	@Test
	void aLargeFileWithAKeyIsClosedAndSealed() throws IOException {
		site.shell("umask 077; echo phrase > phrase; cd kit/supplied/etc/site; cp half ../../../../key; "
				+ "{ yes '# remark' | head -n 200000; cat ../../../../key; } > half");
		export(WEB);
		site.shell(INSTALL);
		assertEquals("600\n", site.shell("stat -c %a tree/etc/site/half"));
		export(WEB, "--with-secrets", "--passphrase-file", root + "/phrase");
		assertEquals("", site.shell("grep -rlF \"$(sed -n 3p key)\" out || :"));

		site.shell("rm -r out; yes '# remark' | head -n 1000000 >> kit/supplied/etc/site/half");
		String said = Cli.run("export", root + "/a.cluster", "-o", root + "/out", "--packages", root + "/kit",
				"--with-secrets", "--passphrase-file", root + "/phrase").assertExit(2).err();
		assertTrue(said.contains("supplied/etc/site/half holds a key or a password, but is too large"), said);
	}

	@Test
	void noPlantedSecretIsInADryRunOrASealedBundle() throws IOException {
		Files.writeString(root.resolve("planted.cluster"), PlantedSecrets.design());
		site.shell("umask 077; echo phrase > phrase");
		String[] export = { "export", root + "/planted.cluster", "--format", "dir", "-o", root + "/out" };
		Cli.run(export).assertExit(0);
		PlantedSecrets.assertNoneIn("a dry run", site.shell("sh out/node1/install.sh --root tree --dry-run"));
		site.shell("cp -r out/node1/files/etc tree; find tree -type f -exec sed -i s/Zq7/Zq7old/ {} +; "
				+ "chmod -R a+rX tree");
		PlantedSecrets.assertNoneIn("the old files", site.shell("sh out/node1/install.sh --root tree --dry-run"));

		Cli.run(Stream.concat(Stream.of(export), Stream.of("--with-secrets", "--passphrase-file", root + "/phrase"))
				.toArray(String[]::new)).assertExit(0);
		PlantedSecrets.assertNoneIn("a sealed bundle", site.shell("grep -rI " + PlantedSecrets.MARK + " out || :"));
	}

	@Test
	void nothingSecretCanBeReadInASealedBundleAndAllOfItArrives() throws IOException {
		Tool.require("gpg");
		String key = Files.readString(root.resolve("kit/supplied/etc/site/half"));
		site.shell("umask 077; echo phrase > phrase; mkdir gpg; echo Bare4711word > kit/supplied/etc/site/word; "
				+ "printf 'batch\\npassphrase-file %s/phrase\\npinentry-mode loopback\\nno-autostart\\n' \"$PWD\" "
				+ "> gpg/gpg.conf");
		String design = APP + "raw /etc/own at file mode 0600 '''\n" + key + "'''\n"
				+ "raw /etc/relay at file mode 0600 '''\npassword = Own4711word\n'''\n"
				+ "raw /etc/bare at file owner root:root mode 0640 '''\nmy own 4711word here\n'''\n"
				+ "fence-device pdu agent fence_apc { ip 192.0.2.9  username a  password Pdu4711word }";
		Files.writeString(root.resolve("old.cluster"), site.design(1, design.replace("Own4711", "Was4711")));
		export(design, "--with-secrets", "--passphrase-file", root + "/phrase", "--since", root + "/old.cluster");
		assertEquals("", site.shell("grep -rlF -e 4711word -e '" + key.lines().skip(2).findFirst().orElseThrow()
				+ "' -e \"$(sha256sum < kit/supplied/etc/site/word | cut -c 1-64)\" out || :"));

		export(design, "--with-secrets", "--passphrase-file", root + "/phrase");
		String open = "export GNUPGHOME=" + root + "/gpg; ";
		site.run("n1", open + "cd ~/out/n1; sh install.sh --yes && sh supply.sh && sh verify.sh", "").assertOk();
		site.shell("diff -r kit/supplied/etc/site n1/etc/site; grep Own4711word n1/etc/relay");
		assertEquals("600\n600\n", site.shell("stat -c %a n1/etc/own n1/etc/site/half"));
		assertTrue(site.shell(open + "gpg -q -d out/n1/a.cluster.gpg").contains("Own4711word"));
		site.shell("echo wrong > phrase");
		assertFails(open + INSTALL, "could not decrypt");
	}
}
