package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.support.SupportMask;
import org.clusterwright.core.bundle.export.BundleScripts;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.status.logs.LogSecrets;
import org.clusterwright.status.readers.NodeMask;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.status.ProbedCib;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that hides passwords gets the same examples. */
class SecretExamplesTest {
	private static final String MARK = "Zq";
	private static final List<Example> EXAMPLES = Designs.read("testdata/secrets/examples.txt").lines()
			.filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split("=", 2))
			.map(parts -> new Example(parts[0], parts[1])).toList();
	private static final String PLAIN = "cluster c version 1 { stack debian12  node node1 id 1 { nic ens3 }"
			+ " network lan 10.0.0.0/24 on nic ens3 cluster { addresses \"10.0.0.1{id}\" }\n%s}\n";
	private static final String DESIGN = PLAIN.formatted("configure cib {\n"
			+ each("primitive r%3$d { agent ocf:site:own  params { \"%1$s\" \"%2$s\" } }") + "}\n");

	private record Example(String name, String value) {
	}

	@TempDir
	Path directory;

	/** A line for each example, from its name, value and number. */
	private static String each(String format) {
		return EXAMPLES.stream().map(e -> format.formatted(e.name, e.value, EXAMPLES.indexOf(e)) + "\n")
				.collect(Collectors.joining());
	}

	private static void assertHidden(String text) {
		assertEquals(List.of(), text.lines().filter(line -> line.contains(MARK)).toList());
	}

	private static void assertOnlyPasswordsHidden(String text) {
		assertHidden(text);
		assertEquals(List.of(),
				EXAMPLES.stream().filter(e -> !e.value.contains(MARK) && !text.contains(e.value)).toList());
	}

	private static CibElement cib(String design) {
		return CibElement.parse(SimulatedCluster.design(design).text("node1", SimulatedCluster.CIB)).orElseThrow();
	}

	@Test
	void inImport() throws IOException {
		Path commands = Files.writeString(directory.resolve("site.txt"),
				"pcs cluster setup c n1\n" + each("pcs resource create r%3$d ocf:site:own %1$s='%2$s'"));
		assertOnlyPasswordsHidden(Cli.run("import", commands.toString()).out());
	}

	@Test
	void inValidation() {
		List<String> lines = DESIGN.lines().toList();
		assertEquals(lines.stream().filter(line -> line.contains(MARK)).toList(),
				Designs.LANGUAGE.validate(DESIGN).findings().stream().filter(f -> f.code() == Code.CONFIG_PASSWORD)
						.map(finding -> lines.get(finding.place().line() - 1)).toList());
	}

	@Test
	void inPlanFilesAndTheJournal() {
		String masked = SimulatedCluster.design(DESIGN).textWithoutPasswords();
		assertOnlyPasswordsHidden(masked);
		CibElement live = cib(DESIGN);
		assertEquals(live.xml(), new CibSecrets(cib(masked), Optional.of(live))
				.fill(SecretSource.NONE, Optional.of(live), SecretSource.NONE).xml());
	}

	@Test
	void theFirstWordOfAPassphraseIsNoPasswordOfItsOwn() {
		CibElement cib = CibElement.parse("<cib><configuration><resources><primitive id='p'><instance_attributes "
				+ "id='i'><nvpair id='n' name='password' value='not for you'/></instance_attributes></primitive>"
				+ "</resources></configuration></cib>").orElseThrow();
		assertEquals(Set.of("not for you"), new CibSecrets(cib, Optional.empty()).values(cib));
	}

	@Test
	void inRawTextAndItsDiff() {
		Design design = SimulatedCluster.design(PLAIN.formatted("raw /etc/app at file '''" + each("%s=%s") + "'''"));
		assertOnlyPasswordsHidden(design.textWithoutPasswords());
		// Where one password is written out, there may be others that have no name.
		assertEquals(List.of("@@ line 1", "+(a line that is not shown)"),
				MaskedDesignTest.change(design, design, "").orElseThrow().diff().lines().distinct().toList());
	}

	@Test
	void inTheDiffOfRemovedResources() {
		CibElement empty = cib(PLAIN.formatted(""));
		assertOnlyPasswordsHidden(CibDifference.between(cib(DESIGN), empty, new CibSecrets(empty, Optional.empty()))
				.stream().map(String::valueOf).collect(Collectors.joining("\n")));
	}

	@ParameterizedTest
	@ValueSource(strings = {"agent called with %s=%s", "++ <nvpair id=\"a\" name=\"%s\" value=\"%s\"/>"})
	void inLogs(String format) {
		assertOnlyPasswordsHidden(each(format).lines().map(new LogSecrets()::hide).collect(Collectors.joining("\n")));
		assertOnlyPasswordsHidden(new SupportMask().text(each(format)));
	}

	@Test
	void onTheSupportPage() {
		assertOnlyPasswordsHidden(new SupportMask().file(cib(DESIGN).xml()));
		assertHidden(new SupportMask().file(DESIGN));
	}

	@Test
	@StartsPrograms
	void inTheFilesOfTheLoadStep() throws IOException {
		AwkMerge.run(directory, "plan", SimulatedCluster.design(PLAIN.formatted("")), cib(DESIGN).xml());
		String written = Files.readString(directory.resolve("current"));
		assertHidden(written);
		assertTrue(written.contains("/usr/bin/ask"), written);
	}

	/** An agent quotes the whole value, and no name tells what that is. */
	@Test
	@StartsPrograms
	void inTheProbeOfStatus() throws IOException {
		String sent = ProbedCib.withoutPasswords(directory, cib(DESIGN).xml(),
				each("<failure exitreason=\"%3$d cannot use %2$s\"/>"));
		assertOnlyPasswordsHidden(new NodeMask().hideInExitReasons(sent));
		// Only the options of programs are left to the mask in Java.
		assertHidden(sent.replaceAll(".*( -[pPaAu]|username=).*", ""));
	}

	/** Runs Python commands after the modules of the readiness check. They find the text in "given". */
	private String inReadiness(String given, String said, String commands) throws IOException {
		String script = ReadinessScript.standalone();
		Files.writeString(directory.resolve("given"), given);
		Files.writeString(directory.resolve("said"), said);
		Files.writeString(directory.resolve("check.py"),
				script.substring(script.indexOf("\"\"\""), script.indexOf("sys.exit(by_hand"))
						+ "given = read('given')\n" + commands
						+ "\nfor line in read('said').splitlines(): print(shown(line))");
		return Tool.run(directory, "/usr/bin/python3", "check.py").assertOk().output();
	}

	@Test
	@StartsPrograms
	void inTheReadinessCheck() throws IOException {
		String said = each("cannot use %2$s");
		assertOnlyPasswordsHidden(inReadiness(cib(DESIGN).xml(), said,
				"Cib(ElementTree.fromstring(given).find('configuration'), Element('status'), 'node1')"));
		// learn_secrets would hide some of them for their looks alone.
		assertOnlyPasswordsHidden(inReadiness(each("%s=%s"), said, "Session.secrets.update(passwords_in(given))"));
	}

	private String inDryRun(String awk, String text) throws IOException {
		Files.writeString(directory.resolve("file"), text);
		Files.writeString(directory.resolve("show.sh"), BundleScripts.text(StackName.DEBIAN12, "parts/show.sh")
				+ "\n" + awk + " \"function fits(a, b) {} function alone(a) {} $mask_program\" pass=2 file");
		return Tool.run(directory, "sh", "show.sh").assertOk().output();
	}

	/** It cannot tell which file it is shown, so it also hides what only sounds like a password. */
	@ParameterizedTest
	@ValueSource(strings = { "gawk", "mawk", "busybox awk" })
	@StartsPrograms
	void inTheDryRunOfABundle(String awk) throws IOException {
		Tool.require(awk.split(" ")[0]);
		assertHidden(inDryRun(awk, each("%s=\"%s\"")));
		assertHidden(inDryRun(awk, Designs.read("testdata/secrets/settings.txt").replaceAll("(?m)^#.*", "")));
		assertEquals("define( 'DB_PASSWORD', '***' );\n", inDryRun(awk, "define( 'DB_PASSWORD', 'Zq' );\n"));
		String paths = "ssl_certificate_key /etc/x.key;\nssl_password_file \"/etc/ssl/words\";\nssl-key=/etc/db.pem\n";
		assertEquals(paths, inDryRun(awk, paths));
		assertHidden(inDryRun(awk, "password=/etc/Zq\nkey=\"/etc/a Zq\"\n"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "ipmipass", "pass2", "token_value" })
	@StartsPrograms
	void theScriptsAlsoHideWhatIsLikelyAPassword(String name) throws IOException {
		String cib = cib(PLAIN.formatted("configure cib { primitive r { agent ocf:site:own  params { \"" + name
				+ "\" \"Zqabc\" } } }")).xml();
		assertHidden(ProbedCib.withoutPasswords(directory, cib, "<failure exitreason=\"cannot use Zqabc\"/>\n"));
		assertHidden(inReadiness(name + "=Zqabc", "cannot use Zqabc", "learn_secrets(given)"));
		assertHidden(inDryRun("awk", name + "=Zqabc\n"));
	}

	@Test
	void aDefaultInAProgramIsHidden() {
		assertHidden(new SupportMask().text("PASSWORD=os.environ.get(\"X\", \"Zqhunter\")"));
	}

	@Test
	@StartsPrograms
	void everyMaskHidesALoginWithoutAScheme() throws IOException {
		String logins = """
				invalid port in upstream "shop:Zqwinter@stock.internal:9000"
				ProxyPass /stock shop:p@Zq/x@stock.example
				dsn app.rw:Zq:1@tcp(db:3306)/shop
				""";
		String others = """
				db (systemd:postgresql@15-main): Started
				pulling registry:5000/shop:v2@sha256:0a1b for mailto:root@example.com
				unit:getty@tty1.service and db:0@node1 at http://example.com:8080/users/@me
				""";
		String text = logins + others;
		for (String shown : List.of(new NodeMask().hide(text), new SupportMask().text(text), Passwords.masked(text),
				text.lines().map(new LogSecrets()::hide).collect(Collectors.joining("\n")), inDryRun("awk", text),
				inReadiness("", text, ""))) {
			assertHidden(shown);
			assertTrue(shown.contains("@stock.internal:9000") && shown.contains(others.strip()), shown);
		}
	}

	@Test
	@StartsPrograms
	void namesOfVariablesAndWordsOfSourceCodeStay() throws IOException {
		String said = """
				KeyError: 'QUEUE_TOKEN'
				KeyError: 'S3_SECRET_KEY'
				token = os.environ["QUEUE_TOKEN"]
				serve: line 3: DB_PASSWORD: unbound variable
				missing secret: DB_PASSWORD
				NameError: name 'connect' is not defined
				""";
		assertEquals(said, new NodeMask().hide(said));
		assertEquals(said.strip(), new SupportMask().text(said));
		assertEquals(said + "(hidden) (hidden)\n", inReadiness("""
				token = os.environ["QUEUE_TOKEN"]
				for name in ("DB_PASSWORD", "S3_SECRET_KEY"): pass
				def login(password): return connect(password, "Tr0ub4dor")
				fallback_password = "swordfish"
				""", said + "swordfish Tr0ub4dor", "learn_secrets(given, is_source=True)"));
	}

	@Test
	void everyLikelyParameterOfTheKnownAgentsHasAnExample() {
		Set<String> names = new TreeSet<>();
		Designs.read("bundles/org.clusterwright.model/src/org/clusterwright/model/cib/agents.txt")
				.lines().filter(line -> !line.startsWith("#")).flatMap(line -> Stream.of(line.split("\t")).skip(1))
				.map(parameter -> parameter.split("[!:=]")[0])
				.filter(name -> Secrets.isPassword(name) || name.matches(".*(pass|secret|key|token|auth|cookie).*"))
				.forEach(name -> names.add(name.replace('-', '_')));
		assertTrue(names.contains("monpassword"), names::toString);
		EXAMPLES.forEach(example -> names.remove(example.name));
		assertEquals(Set.of(), names);
	}

	@ParameterizedTest
	@ValueSource(strings = { "proxy_pass http://127.0.0.1:8080/;", "location / { proxy_pass https://app; }",
			"fastcgi_pass unix:/run/php.sock; # PHP", "proxy_pass db:3306;", "proxy_pass Zq1x;", "proxy_pass=Zq2x",
			"proxy_pass http://me:Zq3x@app;", "db_pass Zq4x:80;" })
	void whereNginxPassesRequestsIsNoPassword(String line) {
		for (String shown : List.of(Passwords.masked(line),
				PasswordFinder.replaced(line, PasswordFinder.inFile("/etc/a", line), _ -> ""))) {
			assertFalse(shown.contains("Zq"), shown);
			assertEquals(!line.contains("Zq"), shown.equals(line), shown);
		}
	}
}
