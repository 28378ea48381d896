package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the statements in Pacemaker's words generate, and how a changed CIB comes back into them. */
class CibStatementsTest {
	private static final String THREE = "primitive a Dummy\nprimitive b Dummy\nprimitive c Dummy\n";

	private static String design(String statements) {
		return """
				cluster shop {
				stack debian12
				cib-style pcs
				cib-defaults no
				fence-device pdu agent fence_apc { ip 192.0.2.9  username apc  password secret pdu }
				node node1 id 1 { method pdu { call pdu plug 1 } }
				node node2 id 2 { method pdu { call pdu plug 2 } }
				""" + statements + "\n}\n";
	}

	private static String cib(String design) {
		return new Cib().compared(Designs.effective(design)).getFirst().content().text();
	}

	private static List<String> errors(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream().filter(Finding::isError).map(Finding::message)
				.toList();
	}

	private static String edited(String design, Consumer<CibView> change) {
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(design, root -> CibRewrite.edit(root, change));
		return Replacement.apply(design, assertInstanceOf(EditResult.Edited.class, result).replacements());
	}

	private static ConfigElement element(CibView cib, String id) {
		return cib.root().all().filter(element -> element.id().equals(id)).findFirst().orElseThrow();
	}

	@Test
	@StartsPrograms
	void pacemakerAcceptsTheManualsExamples(@TempDir Path directory) throws IOException {
		Tool.require("crm_simulate");
		String[] parts = Designs.read("docs/design/resources.md").split("```");
		String design = design(parts[1] + parts[3] + parts[5]);
		assertEquals(List.of(), errors(design));
		Path file = Files.writeString(directory.resolve("cib.xml"), cib(design));
		String output = Tool.run(directory, "crm_simulate", "-x", file.toString(), "-S", "-q", "true", "-u", "node1")
				.assertOk().output();
		assertTrue(output.contains("Container bundle set: web") && !output.contains("error"), output);
	}

	@ParameterizedTest
	@StartsPrograms
	@CsvSource(delimiter = '|', textBlock = """
			colocation c with b with a   | a | ''
			colocation c with b with a   | b | a
			colocation c with b with a   | c | a b
			colocation (b c) with a      | b | a c
			order a then b then c        | b | a
			order (a b require-all=false) then c | a | b c
			location "/^[ab]$/" rule "defined #uname" score=-inf | a | c
			""")
	void aChainMeansWhatItSays(String constraint, String banned, String started, @TempDir Path directory)
			throws IOException {
		Tool.require("crm_simulate");
		Path file = Files.writeString(directory.resolve("cib.xml"), cib(design(THREE + constraint
				+ "\nlocation %s avoids node1\nlocation %1$s avoids node2".formatted(banned))));
		String output = Tool.run(directory, "crm_simulate", "-x", file.toString(), "-S", "-q", "true", "-u", "node1",
				"-u", "node2").assertOk().output();
		assertEquals(started, Pattern.compile("\\* ([abc])\\s.*Started").matcher(output).results()
				.map(match -> match.group(1)).collect(Collectors.joining(" ")), output);
	}

	@ParameterizedTest
	@ValueSource(strings = { "order a:promote then b kind=Optional", "order x: a then (b c)", "order a then b then c",
			"colocation c with b with a:Promoted", "colocation set (a b) score=-5", "location a avoids node1 score=50",
			"location a:Promoted prefers node2", "ticket set (a b) with set (c:Promoted) needs t loss-policy=fence",
			"location a rule \"x eq 'y z' and (date-spec hours=9-16 or date in_range 2030-01-01 to duration years=1)\""
					+ " score=1" })
	void aConstraintComesBackAsItWasWritten(String constraint) {
		List<ConfigElement> wanted = CibTree.view(Designs.effective(design(THREE + constraint))).section("constraints");
		assertEquals(design(THREE + constraint).replaceAll("\\s+", " "),
				edited(design(THREE), cib -> cib.section("constraints").addAll(wanted)).replaceAll("\\s+", " "));
	}

	@Test
	void anEditKeepsTheAuthorsSpellingAndComments() {
		String design = design("""
				primitive vip ocf:heartbeat:IPaddr2 {
				    // Slow switches.
				    op start interval=0s timeout=30s
				    params ip=192.0.2.50
				    params nic=eth0
				    op monitor interval=10s timeout=20s // Often.
				}
				location vip prefers node1 score=inf""");
		assertEquals(design.replace("timeout=20s", "timeout=25s"),
				edited(design, cib -> element(cib, "vip-monitor-interval-10s").set("timeout", "25s")));
		assertEquals(cib(design).replace("eth0", "eth1"),
				cib(edited(design, cib -> element(cib, "vip-instance_attributes-nic").set("value", "eth1"))));
	}

	@Test
	void aChangedDefaultOperationGetsALine() {
		String design = edited(design("primitive a Dummy { op defaults }"), cib -> element(cib, "a-stop-interval-0s")
				.set("timeout", "5min"));
		assertTrue(design.contains("{\n    op stop timeout=5min\n    op defaults\n}"), design);
	}

	@Test
	void aSecondFenceMethodMakesLevels() {
		assertFalse(cib(design("")).contains("fencing-level"));
		assertTrue(cib(design("").replace("plug 1 }", "plug 1 } method more { call pdu plug 3 }"))
				.contains("target=\"node1\" index=\"2\""));
	}

	@Test
	void withoutDefaultsStorageIsOnlyStartedForAService() {
		String design = Designs.read("examples/nfs.cluster").replaceFirst("(?m)^ *stack \\w+", "$0 cib-defaults no");
		assertTrue(cib(design).contains("type=\"drbd\""));
		assertFalse(cib(design.replaceFirst("(?ms)^    service .*?^    }", "")).contains("type=\"drbd\""));
	}

	@ParameterizedTest
	@ValueSource(strings = { "primitive", "template", "clone", "promotable", "master", "bundle", "remote", "order",
			"colocation", "location", "ticket", "tag", "property", "alert", "cib", "params", "meta", "attributes",
			"utilization", "op", "rule", "set", "then", "with", "avoids", "needs" })
	void theNewKeywordsAreStillNames(String word) {
		assertEquals(List.of(), errors(design("service %s { start systemd x%1$s  option %1$s %1$s }".formatted(word))));
	}

	@Test
	void whatLiveClustersHaveNeedsNoConfigureBlock() {
		String design = edited(design(""), cib -> {
			Collections.reverse(cib.section("nodes"));
			ConfigElement set = element(cib, "1").add("instance_attributes", cib.root().origin()).set("id", "");
			set.add("nvpair", set.origin()).set("id", "").set("name", "#health-azure").set("value", "0");
			set.add("nvpair", set.origin()).set("id", "odd").set("name", "_bare");
		});
		assertEquals(List.of(), errors(design));
		assertTrue(design.contains("attributes #health-azure=0 _bare=@none with-id odd")
				&& !design.contains("configure"), design);
		assertEquals("2", CibTree.view(Designs.effective(design)).section("nodes").getFirst().id());
	}

	@Test
	void aResourceThatMovesKeepsItsText() {
		String line = "primitive a ocf:heartbeat:Dummy { setup tcp-ports=80 /* Ours. */ }";
		String design = edited(design(line), cib -> {
			ConfigElement group = new ConfigElement("group", cib.root().origin()).set("id", "g");
			group.children().add(cib.section("resources").set(1, group));
		});
		assertTrue(design.matches("(?s).*group g \\{\\s*" + Pattern.quote(line) + ".*"), design);
		assertEquals(design(line).replaceAll("\\s", ""),
				edited(design, cib -> cib.section("resources").set(1, element(cib, "a"))).replaceAll("\\s", ""));
	}

	@Test
	void aFloatingAddressMustBeOne() {
		String design = design("primitive vip IPaddr2 { params ip=192.0.2.50 }");
		assertFalse(Designs.codes(design).contains("agent-misused"));
		assertTrue(Designs.codes(design.replace("2.50", "2.500")).contains("agent-misused"));
	}
}
