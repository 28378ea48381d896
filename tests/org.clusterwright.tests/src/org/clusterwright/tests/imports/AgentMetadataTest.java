package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.properties.CibRows;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.dsl.ide.Proposals;
import org.clusterwright.dsl.ide.hovers.Hovers;
import org.clusterwright.formats.cib.AgentMetadata;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the nodes say about their agents drives forms, completion, hovers and checks, from the design's text alone. */
class AgentMetadataTest {
	private static final Probe PROBE = new AgentMetadata().probes().getFirst();
	private static final String CIB = """
			<cib validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0"><configuration><crm_config/>
			<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
			<primitive id="shop" class="ocf" provider="acme" type="shop">
			<instance_attributes id="shop-instance_attributes">
			<nvpair id="shop-instance_attributes-port" name="port" value="8080"/></instance_attributes><operations>
			<op id="shop-start-interval-0s" name="start" interval="0s" timeout="2min"/></operations></primitive>
			<primitive type="Dummy"
			 provider="heartbeat" class="ocf" id="dummy"><instance_attributes id="b">
			<nvpair id="b1" name="brand_new" value="1"/></instance_attributes></primitive>
			</resources><constraints/></configuration><status/></cib>
			""";
	private static final String SHOP = """
			<?xml version="1.0"?><!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
			<resource-agent name="shop"><shortdesc lang="en">Runs the shop</shortdesc><parameters>
			<parameter name="port" required="1"><shortdesc lang="de">Anschluss</shortdesc>
			<shortdesc lang="en">The "TCP" port &amp; more.</shortdesc><content type="integer"/></parameter>
			<parameter name="mode"><longdesc>How to
			run</longdesc><content type="select" default="fast"><option value="fast"/><option value="safe"/></content>
			</parameter></parameters><actions><action name="start" timeout="90" interval="0"/>
			<action name="monitor" timeout="20s" interval="15s" depth="0"/><action name="meta-data" timeout="5"/>
			</actions></resource-agent>
			""";
	private static final String DUMMY = """
			<resource-agent name="Dummy"><parameters><parameter name="state"/><parameter name="brand_new"/>
			<parameter name="unused"/></parameters></resource-agent>
			""";
	private static final String ANSWER = "===== ocf:acme:shop\n" + SHOP + "\n===== ocf:heartbeat:Dummy\n" + DUMMY;

	private static String imported(String answer) {
		return new DesignImport(Designs.LANGUAGE).read(List.of(
				new FoundFile("n1/cib.xml", "/sos_commands/pacemaker/cib.xml", Optional.empty(), CIB, false),
				new FoundFile("n1/agents", PROBE.path(), Optional.empty(), answer, false)), List.of()).text();
	}

	private static List<String> problems(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream().map(Finding::message).toList();
	}

	private static EffectiveCluster effective(String design) {
		return Stacks.effective(Designs.LANGUAGE.parse(design).root().orElseThrow());
	}

	private static String cib(EffectiveCluster cluster) {
		return new Cib().generate(cluster).getFirst().content().text();
	}

	private static void assertHas(Object text, String... parts) {
		Stream.of(parts).forEach(part -> assertTrue(text.toString().contains(part), part + " in " + text));
	}

	@Test
	void theDesignKeepsOneLineForEachAgentAndTheSameCib() {
		String design = imported(ANSWER);
		String without = imported("");
		assertHas(design, "ocf:heartbeat:Dummy brand_new\n", "ocf:acme:shop \"# Runs the shop\", "
				+ "\"port!:integer # The \\\"TCP\\\" port & more\", \"mode:fast|safe=fast # How to run\", "
				+ "\"op start timeout=90\", \"op monitor interval=15s timeout=20s\"\n");
		assertEquals(cib(effective(without)), cib(effective(design)));
		assertEquals(problems(without).stream().filter(text -> !text.matches(".*(acme|brand_new).*")).toList(),
				problems(design).stream().filter(text -> !text.startsWith("Not checked")).toList());
		assertHas(problems(design), "Not checked: the ports, packages, data and start order of 'shop'");
		assertHas(problems(without), "acme", "brand_new");
	}

	@Test
	void mistakesAreFound() {
		String design = imported(ANSWER);
		assertHas(problems(design.replace("port=8080", "mode=slow colour=red").replace("2min", "30s")),
				"needs the parameter port", "expects fast or safe for mode", "'colour' is not a known parameter",
				"shorter than the 90s");
		assertHas(problems(design.replace("port=8080", "prot=8080 port=http modes=safe")),
				"expects an integer for port",
				"'mode'");
		assertHas(problems(design.replace("\"op start", "\"op: start")), "is not \"NAME");
	}

	@Test
	void theEditorAndTheFormKnowTheAgent() {
		String design = imported(ANSWER);
		assertHas(Hovers.at(Designs.LANGUAGE.parse(design), design.indexOf("port=")), "port & more",
				"integer, required");
		assertHas(Hovers.at(Designs.LANGUAGE.parse(design), design.indexOf("op start")), "timeout=90");
		Map.of("params mo", "mode=", "op mon", "monitor interval=15s timeout=20s").forEach((typed, expected) -> {
			String text = design.replace("params port=8080", "\n" + typed + "\n");
			assertEquals(expected, new Proposals(Designs.LANGUAGE).at(text, text.indexOf(typed + "\n") + typed.length())
					.getFirst().text());
		});
		EffectiveCluster cluster = effective(design);
		ResourceStatement shop = CibResourceEdits.find(cluster.design(), "shop").orElseThrow();
		assertHas(CibRows.of(cluster, shop).stream().map(row -> row.property().help(shop)).toList(),
				"mode (fast, safe): How to run. Default: fast", "The agent suggests timeout=90");
		Cluster edited = effective(design).design();
		CibResourceEdits.add(edited, "", "second", "ocf:acme:shop", Map.of("port", "1"));
		assertHas(cib(Stacks.effective(edited)), "interval=\"15s\"", "timeout=\"90\"");
	}

	@Test
	void badMetadataCausesNoProblem() {
		String odd = ANSWER.replace("Runs the shop", "@SECRET(x)@ @ADDRESS@ &#27;[2J ''' \\ <b> &x; } password=abc "
				+ "x".repeat(9000)).replace("name=\"mode\"", "name=\"a b&quot;\"").replace("\"90\"", "\"9 }\"");
		assertEquals(problems(imported(ANSWER)), problems(imported(odd)));
		assertTrue(imported(odd).length() < imported(ANSWER).length() + 200);
		assertFalse(imported(ANSWER.substring(0, ANSWER.indexOf("<parameter name=\"mode\""))).contains("agents {"));
	}

	@Test
	@StartsPrograms
	void pacemakersOwnToolsAreAsked(@TempDir Path folder) throws IOException {
		Tool.require("crm_resource");
		String cib = CIB.replace("provider=\"acme\" type=\"shop\"", "provider=\"pacemaker\" type=\"Stateful\"");
		Path file = Files.writeString(folder.resolve("cib.xml"), cib);
		String answer = Tool.run(folder, Map.of("CIB_file", file.toString()), "", "sh", "-c",
				PROBE.command().orElseThrow()).assertOk().output();
		assertHas(answer, "===== ocf:pacemaker:Stateful\n", "name=\"notify_delay\"", "===== ocf:heartbeat:Dummy\n");
		assertHas(imported(answer.replace("ocf:pacemaker:Stateful", "ocf:acme:shop")), "notify_delay # Notify delay",
				"\"op promote timeout=10s\"");
	}
}
