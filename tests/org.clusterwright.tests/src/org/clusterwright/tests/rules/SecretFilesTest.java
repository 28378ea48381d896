package org.clusterwright.tests.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.PlantedSecrets;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who reads the files that hold a secret: the user's own, and those of a check command. */
class SecretFilesTest {
	private static final String BASE = Designs.read("testdata/machines/recorded/survey/files.cluster");

	private static NativeFile file(String design, String path) {
		Plan plan = (Plan) new Planner().plan(Designs.effective(design), List.of());
		return plan.trees().getFirst().file(path).orElseThrow();
	}

	/** A refused file keeps its mode, for a cluster that already runs with it. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/etc/nginx/a      | at file                           | KEY                      | 600 | false
			/etc/nginx/a      | at file                           | ann:$apr1$salt$abcdefgh  | 644 | true
			/etc/haproxy/a    | at file                           | stats auth ann:word      | 600 | false
			/etc/shop/a       | at file                           | db:5432:*:shop:word      | 644 | true
			/etc/shop/a       | at file owner shop                | db:5432:*:shop:word      | 600 | false
			/etc/shop/a       | at file owner root:shop           | db:5432:*:shop:word      | 644 | true
			/etc/shop/a       | at file owner root:shop mode 0640 | KEY                      | 640 | false
			/etc/nginx/a      | at file mode 0644                 | KEY                      | 644 | true
			/etc/shop/a       | at file mode 0644                 | password = word          | 644 | true
			/etc/shop/a       | at file mode 0644                 | password = @SECRET(a)@   | 644 | true
			/etc/shop/a       | at file mode 0644 holds-password no | password = word        | 644 | false
			/etc/shop/a       | at file mode 0644 holds-password no | KEY                    | 644 | true
			/etc/shop/a       | at file                           | password = word          | 600 | false
			/etc/shop/a       | at file mode 0644                 | password_length = 12     | 644 | false
			/etc/shop/a       | at file                           | # requirepass foobared   | 644 | false
			/etc/hosts        | at "end of file"                  | # password=Word1234      | 644 | true
			/etc/nftables.conf| at "end of file"                  | # password=Word1234      | 600 | false
			""")
	void aFileWithASecretIsPrivateOrRefused(String path, String head, String text, String mode, boolean isRefused) {
		String design = BASE.replace("    silence {", "raw %s %s '''\n%s\n''' silence {".formatted(path, head,
				text.replace("KEY", PlantedSecrets.key("MII"))));
		assertEquals(isRefused, Designs.codes(design).contains("secret-readable"));
		assertEquals(mode, Integer.toOctalString(file(design, path).installedMode()));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08 | false
			ShopProd01                                                       | false
			csrf_token: X-CSRF-Token                                         | false
			password = word                                                  | true
			ann:$apr1$salt$abcdefgh                                          | true
			url = https://ann:word@host/                                     | true
			KEY                                                              | true
			""")
	void aStatedModeOverrulesOnlyAGuess(String text, boolean isRefused) {
		assertEquals(isRefused, Designs.LANGUAGE.validate(BASE.replace("    silence {",
				"raw /etc/shop/a at file mode 0644 '''\n%s\n''' silence {".formatted(
						text.replace("KEY", PlantedSecrets.key("MII"))))).hasErrors());
	}

	@ParameterizedTest
	@CsvSource({ "''", "mode 0644" })
	void theJournalsDesignHasTheErrorOfTheOneThatWasApplied(String mode) {
		ParsedDesign applied = Designs.LANGUAGE.validate(BASE.replace("    silence {",
				"raw /etc/shop/a at file %s '''\n%s\n''' silence {".formatted(mode, PlantedSecrets.key("MII"))));
		String stored = Design.of(applied).orElseThrow().textWithoutPasswords();
		assertTrue(applied.hasErrors() && Design.standsInForPasswords(stored));
		assertEquals(List.of(), applied.errorsBeyond(Designs.LANGUAGE.validate(stored)));
	}

	@ParameterizedTest
	@CsvSource({ "0600, true", "0640, true", "0750, true", "0644, false" })
	void aFileThatIsClosedToOthersIsNotShown(String mode, boolean isWithheld) {
		assertEquals(isWithheld, file(BASE.replace("    silence {",
				"raw /etc/shop/a at file owner root:shop mode " + mode + " \"opensesame\" silence {"), "/etc/shop/a")
				.isWithheld());
	}

	@Test
	void aRefusedMountOptionIsNotQuotedWithItsPassword() {
		List<String> messages = Designs.LANGUAGE
				.validate(BASE.replace("force-unmount yes", "force-unmount yes  options \"password=Zq7mount\""))
				.findings().stream().filter(Finding::isError).map(Finding::message).toList();
		assertEquals(List.of("'password=\u2026' is not an option of mount for ext4"), messages);
	}

	@Test
	void theScriptThatInstallsAGuestFromAUrlWithAPasswordIsPrivate() {
		String design = Designs.tutorial().replaceFirst("install /shared/\\S+", "install \"http://ann:word@host/os/\"");
		assertEquals(0700, file(design, "/shared/provision/vm1.sh").installedMode());
		assertEquals(0755, file(design, "/shared/provision/vm2.sh").installedMode());
	}

	@Test
	void theNodesKeepTheSecretsOfACheckCommand() {
		for (String value : List.of("secret probe", "\"PGPASSWORD=@SECRET(probe)@ psql\"")) {
			String design = BASE.replace("start drbd files {", "check-command " + value + "\n start drbd files {");
			assertFalse(Designs.LANGUAGE.validate(design).hasErrors(), value);
			NativeFile file = file(design, CheckCommand.file("probe"));
			assertEquals("@SECRET(probe)@\n", file.content().text());
			assertEquals(0600, file.installedMode());
		}
	}

	@Test
	@StartsPrograms
	void aCheckCommandGetsThemAsTheyAreInAnyQuotes(@TempDir Path directory) throws IOException {
		String value = "a  'b\" $(exit 1) *\\";
		Files.writeString(directory.resolve("a"), value + "\n");
		Files.writeString(directory.resolve("whole"), "echo one; echo two\n");
		assertEquals(new Tool.Result(0, "<%1$s><x%1$s><'%1$s><\"%1$s>".formatted(value)),
				check(directory, "printf '<%s>' @SECRET(a)@ 'x@SECRET(a)@' \"'@SECRET(a)@\" \\\"@SECRET(a)@"));
		assertEquals(new Tool.Result(0, "one\ntwo\n"), check(directory, "@SECRET(whole)@"));
		assertEquals(9, check(directory, "true @SECRET(lost)@").exit());
		assertTrue(check(directory, "env # @SECRET(a)@").output().contains("=" + value));
	}

	private static Tool.Result check(Path directory, String command) {
		return Tool.run(directory, "sh", "-c", CheckCommand.script(command, 9).replace(CheckCommand.file(""), "./"));
	}
}
