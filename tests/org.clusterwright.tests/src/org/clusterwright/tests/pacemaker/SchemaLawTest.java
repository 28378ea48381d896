package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever is added to a cluster that has kept an old schema, Pacemaker accepts the result. See SCHEMA_SEED. */
@StartsPrograms
class SchemaLawTest {
	private static final List<String> CLUSTERS = List.of("haproxy", "mariadb-drbd", "redis", "three-nodes");
	private static final String ALWAYS = """
			promotable one-clone { primitive one ocf:pacemaker:Stateful { op defaults } }
			primitive two ocf:pacemaker:Dummy { op defaults }
			""";
	/** These need only other names for their roles. */
	private static final List<String> OF_ROLES = List.of(
			"colocation two with one-clone:Promoted",
			"configure cib { location l# { rsc one-clone  role Promoted  node NODE  score 5 } }",
			"configure cib { colocation c# { rsc two  with-rsc one-clone  with-rsc-role Unpromoted  score 5 } }",
			"configure cib { rsc_ticket t# { rsc one-clone  rsc-role Promoted  ticket site } }");
	private static final List<String> OF_FEATURES = List.of(
			"promotable p# { primitive s# ocf:pacemaker:Stateful { op monitor interval=9s role=Promoted "
					+ "on-fail=demote } }",
			"configure cib { colocation c# { rsc two  with-rsc one-clone  score 5  influence false } }",
			"location l#: two rule \"weight gt integer 4\" score=5",
			"configure cib { acl_target a# { name nagios } }",
			"configure cib { bundle b# { podman { image app } } }");

	@TempDir
	Path directory;

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7, 8, 9 })
	void crmVerifyAcceptsEveryEdit(int minor) throws IOException {
		Tool.require("crm_verify");
		String schema = "pacemaker-3." + minor;
		Random random = new Random(Long.parseLong(System.getenv().getOrDefault("SCHEMA_SEED", "1")) * 7919 + minor);
		String cib = Designs.read("testdata/ordinary/" + CLUSTERS.get(minor % CLUSTERS.size()) + "/cib.xml")
				.replaceFirst("pacemaker-3\\.[0-9]+", schema).replace("Unpromoted", "Slave")
				.replace("Promoted", "Master");
		String imported = new DesignImport(Designs.LANGUAGE).read(List.of(new FoundFile("cib.xml", "/cib.xml",
				Optional.empty(), cib, true)), List.of()).text();
		String node = cib.replaceFirst("(?s).*? uname=\"([^\"]*)\".*", "$1");
		for (int round = 0; round < Sweep.size(2, 100); round++) {
			boolean hasFeatures = round % 2 == 1;
			StringBuilder added = new StringBuilder();
			StringBuilder configured = new StringBuilder();
			for (String edit : hasFeatures ? OF_FEATURES : OF_ROLES) {
				if (random.nextBoolean()) {
					String text = edit.replace("#", "n" + round + "x" + (added.length() + configured.length()))
							.replace("NODE", node);
					(edit.startsWith("configure") ? configured : added)
							.append(text.replaceFirst("configure cib \\{(.*)}", "$1")).append('\n');
				}
			}
			String written = written(imported.substring(0, imported.lastIndexOf('}')) + ALWAYS + added, configured);
			Path file = Files.writeString(directory.resolve("cib.xml"), written);
			String said = Tool.run(directory, "crm_verify", "-V", "-x", file.toString()).output();
			assertFalse(said.matches("(?s).*(did not pass|Invalid|validat|Errors found).*"), added + "" + configured
					+ said);
			assertTrue(hasFeatures || written.contains(schema), "Roles need no other schema");
		}
	}

	private static String written(String start, CharSequence configured) {
		ParsedDesign design = Designs.LANGUAGE.validate(start.contains("configure cib {")
				? start.replace("configure cib {", "configure cib {\n" + configured) + "}\n"
				: start + "configure cib {\n" + configured + "}\n}\n");
		assertEquals(List.of(), design.findings().stream().filter(finding -> finding.isError() && !finding.isDanger())
				.map(Finding::message).toList(), design.text());
		return new Cib().generate(Stacks.effective(design.root().orElseThrow())).getFirst().content().text();
	}
}
