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
import org.clusterwright.apply.support.SecretMask;
import org.clusterwright.core.logs.LogSecrets;
import org.clusterwright.core.write.SecretSource;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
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
	void inRawTextAndItsDiff() {
		Design design = SimulatedCluster.design(PLAIN.formatted("raw /etc/app at file '''" + each("%s=%s") + "'''"));
		assertOnlyPasswordsHidden(design.textWithoutPasswords());
		assertOnlyPasswordsHidden(MaskedDesignTest.change(design, design, "").orElseThrow().diff());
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
		assertOnlyPasswordsHidden(new SecretMask().text(each(format)));
	}

	@Test
	void onTheSupportPage() {
		assertOnlyPasswordsHidden(new SecretMask().file(cib(DESIGN).xml()));
		assertHidden(new SecretMask().file(DESIGN));
	}

	@Test
	@StartsPrograms
	void inTheFilesOfTheLoadStep() throws IOException {
		AwkMerge.run(directory, "plan", SimulatedCluster.design(PLAIN.formatted("")), cib(DESIGN).xml());
		String written = Files.readString(directory.resolve("current"));
		assertHidden(written);
		assertTrue(written.contains("/usr/bin/ask"), written);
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
				PasswordFinder.replaced(line, PasswordFinder.inFile("/etc/a", line), found -> ""))) {
			assertFalse(shown.contains("Zq"), shown);
			assertEquals(!line.contains("Zq"), shown.equals(line), shown);
		}
	}
}
