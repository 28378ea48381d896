package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.SecretInsertion;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.findings.Code;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Plans;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsTest {
	@TempDir
	Path directory;

	private Path file(String text, String mode) throws IOException {
		Path file = Files.writeString(directory.resolve("secrets"), text);
		return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
	}

	@Test
	void readsNamesAndValues() throws IOException {
		SecretFile secrets = SecretFile.read(file("# ours\n\nipmi=sec=ret \npdu = x\r\n", "rw-------"));
		assertEquals(Optional.of("sec=ret "), secrets.value("ipmi"));
		assertEquals(Optional.of(" x"), secrets.value("pdu"));
		assertEquals(Optional.empty(), secrets.value("ours"));
	}

	@Test
	void refusesFilesThatOthersMightRead() throws IOException {
		for (String mode : List.of("rw-r-----", "rw----r--", "r--------", "rwx------")) {
			Path file = file("a=b\n", mode);
			assertTrue(assertThrows(IOException.class, () -> SecretFile.read(file), mode).getMessage().contains("0600"));
		}
	}

	@Test
	@StartsPrograms
	void refusesFilesOfSomebodyElse() throws IOException {
		Path file = file("a=b\n", "rw-------");
		Assumptions.assumeTrue(Tool.run(directory, "chown", "65534", file.toString()).exit() == 0, "only root can give files away");
		assertTrue(assertThrows(IOException.class, () -> SecretFile.read(file)).getMessage().contains("must be owned by you"));
	}

	@Test
	void neverQuotesALineThatItDoesNotUnderstand() throws IOException {
		for (String text : List.of("a=b\nhunter2\n", "a=b\n=hunter2\n", "a=b\na b=hunter2\n", "a=b\na=hunter2\n")) {
			Path file = file(text, "rw-------");
			String message = assertThrows(IOException.class, () -> SecretFile.read(file)).getMessage();
			assertTrue(message.contains(":2:") && !message.contains("hunter2"), message);
		}
	}

	@Test
	void takesFromTheEnvironmentWhatTheFileLacks() {
		SecretSource environment = SecretSource.environment(Map.of("CLUSTERWRIGHT_SECRET_IPMI_AN_01", "x", "CLUSTERWRIGHT_SECRET_PDU", "y"));
		assertEquals(Optional.of("x"), environment.value("ipmi-an.01"));
		SecretSource file = name -> name.equals("pdu") ? Optional.of("z") : Optional.empty();
		assertEquals(Optional.of("z"), file.or(environment).value("pdu"));
		assertEquals(Optional.of("x"), file.or(environment).value("ipmi_an_01"));
		assertEquals(Optional.empty(), file.or(environment).value("other"));
	}

	@Test
	void writesValuesInTheSyntaxOfTheFileAndKeepsThemPrivate() {
		Plan plan = Plans.plan(c -> List.of(Plans.whole(c, "/a.xml", NativeSyntax.XML, "<a b=\"@SECRET(s)@\"/>\n"), Plans.whole(c, "/b", NativeSyntax.PLAIN, "none\n")));
		SecretInsertion filled = SecretInsertion.into(plan, name -> Optional.of("<\"&@SECRET(s)@"));
		assertEquals("<a b=\"&lt;&quot;&amp;@SECRET(s)@\"/>\n", filled.files().get(0).text());
		assertEquals(0600, filled.files().get(0).mode());
		assertEquals(0644, filled.files().get(1).mode());
		assertTrue(filled.missing().isEmpty());
	}

	@Test
	void keepsThePlaceholderOfAMissingSecretAndTheFilePrivate() {
		Plan plan = Plans.plan(c -> List.of(Plans.whole(c, "/a", NativeSyntax.PLAIN, "@SECRET(s)@ @SECRET(t)@\n")));
		SecretInsertion filled = SecretInsertion.into(plan, name -> name.equals("t") ? Optional.of("known") : Optional.empty());
		assertEquals("@SECRET(s)@ known\n", filled.files().get(0).text());
		assertEquals(0600, filled.files().get(0).mode());
		assertEquals(Set.of("s"), filled.missing());
	}

	private static String guest(String settings) {
		return Designs.tutorial().replaceFirst("install /shared/files/el6.iso }", settings + "\n}");
	}

	private static Plan plan(String design) {
		return (Plan) new Planner().plan(Designs.effective(design), List.of());
	}

	@Test
	@StartsPrograms
	void aValueNeverLeavesItsQuotes() throws IOException {
		String value = "x'; touch PWNED; '$(touch PWNED)`touch PWNED`\\";
		SecretInsertion filled = SecretInsertion.into(plan(guest("description secret pdu")), name -> Optional.of(value));
		String script = filled.files().stream().filter(f -> f.path().text().equals("/shared/provision/vm1.sh")).findFirst().orElseThrow().text();
		String line = script.lines().filter(l -> l.strip().startsWith("--description ")).findFirst().orElseThrow().strip().replaceAll(" \\\\$", "");
		assertEquals("--description\n" + value + "\n", Tool.run(directory, "sh", "-c", "printf '%s\\n' " + line).output());
		assertFalse(Files.exists(directory.resolve("PWNED")));
		String xml = filled.files().stream().filter(f -> f.path().text().equals("/shared/definitions/vm1.xml")).findFirst().orElseThrow().text();
		Tool.require("xmllint");
		Tool.run(directory, Map.of(), xml, "xmllint", "--noout", "-").assertOk();
	}

	@Test
	void onlyASecretMakesAPlaceholder() {
		for (String text : List.of("description \"@SECRET(pdu)@\"", "install \"http://x/@SECRET(pdu)@\"")) {
			assertTrue(Designs.LANGUAGE.validate(guest(text)).findings().stream().anyMatch(f -> f.code() == Code.SECRET_AS_TEXT), text);
		}
		String tutorial = Designs.tutorial();
		for (String raw : List.of("raw /etc/hosts '''\n10.0.0.9 @SECRET(pdu)@\n'''\n", "cman { option \"x\" \"@SECRET(pdu)@\" }\n")) {
			String design = tutorial.substring(0, tutorial.lastIndexOf('}')) + raw + "}\n";
			assertTrue(Designs.LANGUAGE.validate(design).findings().stream().anyMatch(f -> f.code() == Code.SECRET_AS_TEXT), raw);
		}
		assertFalse(Designs.LANGUAGE.validate(guest("description secret pdu")).findings().stream().anyMatch(f -> f.code() == Code.SECRET_AS_TEXT));
	}

	@Test
	void filesWithLiteralPasswordsAreTheirOwnersAlone() {
		String tutorial = Designs.tutorial();
		String end = tutorial.substring(0, tutorial.lastIndexOf('}'));
		assertEquals(0644, mode(tutorial, "/etc/drbd.d/global_common.conf"));
		assertEquals(0600, mode(tutorial.replace("    drbd {", "    drbd { net { shared-secret \"literal\" }"), "/etc/drbd.d/global_common.conf"));
		assertEquals(0600, mode(tutorial.replace("    drbd {", "    drbd { net { option \"shared-secret\" \"literal\" }"), "/etc/drbd.d/global_common.conf"));
		String nic = "nic eth0 mac 00:E0:81:C7:EC:49 in bond0 link 1 via switch1 port 1";
		String eth0 = "/etc/sysconfig/network-scripts/ifcfg-eth0";
		assertEquals(0644, mode(tutorial, eth0));
		for (String own : List.of("option \"KEY\" \"s:literal\"", "option \"KEY_PASSPHRASE_work\" \"x\"", "raw " + eth0 + " '''\nWPA_PSK=x\n'''")) {
			assertEquals(0600, mode(tutorial.replace(nic, nic + " { " + own + " }"), eth0), own);
		}
		assertEquals(0755, mode(tutorial, "/shared/provision/vm1.sh"));
		assertEquals(0700, mode(guest("install \"http://x/\" install-args \"ks=http://x/ks.cfg rootpw=literal\""), "/shared/provision/vm1.sh"));
		assertEquals(0644, mode(end + "raw /etc/hosts '''\n10.0.0.9 secret community\n'''\n}\n", "/etc/hosts"), "everybody reads it");
	}

	private static int mode(String design, String path) {
		return plan(design).trees().get(0).file(path).orElseThrow().mode();
	}

	@Test
	void reportsValuesThatASyntaxCannotSay() {
		Plan plan = Plans.plan(c -> List.of(Plans.whole(c, "/a.res", NativeSyntax.DRBD, "x \"@SECRET(s)@\";\n")));
		SecretInsertion filled = SecretInsertion.into(plan, name -> Optional.of("a\"b"));
		assertEquals(1, filled.unwritable().size());
		assertFalse(filled.unwritable().get(0).toString().contains("a\"b"));
	}
}
