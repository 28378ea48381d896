package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.ResourceCount;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clusters built as the usual guides teach must become ordinary designs, and come back as they were. */
class OrdinaryClustersTest {
	private static final Path CLUSTERS = Designs.root().resolve("testdata/ordinary");
	private static final String TEMPLATE = """
			<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
			<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
			<resources>%s</resources><constraints>%s</constraints></configuration><status/></cib>
			""";

	@TempDir
	Path directory;

	static Stream<String> sources() throws IOException {
		try (Stream<Path> found = Files.walk(CLUSTERS, 2)) {
			return found.filter(path -> path.endsWith("cib.xml") || path.endsWith("nodes"))
					.map(path -> CLUSTERS.relativize(path).toString()).sorted().toList().stream();
		}
	}

	private static String generated(ImportedDesign design) {
		return DesignImportTest.made(design, Cib.PATH.text()).orElseThrow();
	}

	private static List<String> resourceIds(String cib) {
		return Pattern.compile("<(?:primitive|group|clone|master)\\s[^>]*?\\bid=\"([^\"]+)").matcher(cib).results()
				.map(match -> match.group(1)).toList();
	}

	private static String primitive(String id, String agent, String... pairs) {
		String[] parts = agent.split(":");
		StringBuilder values = new StringBuilder();
		for (int i = 0; i < pairs.length; i += 2) {
			values.append("<nvpair id=\"%s-%s\" name=\"%2$s\" value=\"%s\"/>".formatted(id, pairs[i], pairs[i + 1]));
		}
		return "<primitive id=\"%s\" class=\"%s\" %s type=\"%s\">%s</primitive>".formatted(id, parts[0],
				parts.length == 3 ? "provider=\"" + parts[1] + "\"" : "", parts[parts.length - 1], pairs.length == 0
				? ""
						: "<instance_attributes id=\"" + id + "-params\">" + values + "</instance_attributes>");
	}

	private ImportedDesign comesBack(String resources, String constraints) throws IOException {
		String cib = TEMPLATE.formatted(resources, constraints);
		ImportedDesign design = DesignImportTest.read(Files.writeString(directory.resolve("cib.xml"), cib));
		assertEquals(Meaning.ofXml(cib), Meaning.ofXml(generated(design)), design.text());
		assertEquals(resourceIds(cib), resourceIds(generated(design)));
		return design;
	}

	@ParameterizedTest
	@MethodSource("sources")
	void everyResourceBecomesAStatement(String source) throws IOException {
		ImportedDesign design = DesignImportTest.read(CLUSTERS.resolve(source));
		assertEquals(List.of(), design.resources().opaque(), design.text());
		assertFalse(design.text().contains("configure cib"), design.text());
		assertEquals(List.of(), new ClusterEditor(Designs.LANGUAGE).format(design.text()), design.text());
		String cib = Files.readString(CLUSTERS.resolve(source).resolveSibling("cib.xml"));
		assertEquals(resourceIds(cib), resourceIds(generated(design)));
		// Redis replicates asynchronously whatever its settings are, and only its owner can accept that.
		assertEquals(source.startsWith("redis/") ? List.of(Code.WRITES_LOST) : List.of(), design.findings().stream()
				.filter(f -> f.isError() || f.code() == Code.CONFIG_HIDES || f.code() == Code.UNSAFE_PROPERTY)
				.map(Finding::code).toList(), () -> design.findings().toString());
		if (source.endsWith(".xml")) {
			assertEquals(Meaning.ofDesignedCib(cib), Meaning.ofXml(generated(design)));
		}
	}

	@ParameterizedTest
	@MethodSource("sources")
	@StartsPrograms
	void pacemakerDoesTheSameWithTheGeneratedCib(String source) throws IOException {
		Tool.require("crm_simulate");
		Path original = CLUSTERS.resolve(source).resolveSibling("cib.xml");
		Path again = Files.writeString(directory.resolve("again.xml"),
				generated(DesignImportTest.read(CLUSTERS.resolve(source))));
		String expected = simulation(original);
		assertTrue(expected.contains("* Start"), expected);
		assertEquals(expected, simulation(again));
	}

	private String simulation(Path cib) throws IOException {
		List<String> command = new ArrayList<>(List.of("crm_simulate", "-x", cib.toString(), "-S", "-q", "true"));
		Pattern.compile("<node [^>]*uname=\"([^\"]+)").matcher(Files.readString(cib)).results()
				.forEach(node -> command.addAll(List.of("-u", node.group(1))));
		return Tool.run(directory, command.toArray(String[]::new)).assertOk().output();
	}

	@Test
	void aCibWithoutItsStatusNeedsNoConfigureBlock() throws IOException {
		String cib = TEMPLATE.formatted(primitive("job", "ocf:pacemaker:Dummy"), "").replace("<status/>", "");
		ImportedDesign design = DesignImportTest
				.read(Files.writeString(directory.resolve("cib.xml"), cib));
		assertFalse(design.text().contains("configure"), design.text());
		assertEquals(Meaning.ofXml(cib), Meaning.ofXml(generated(design)));
	}

	@Test
	void withoutNetworksTheLossOfASwitchIsUnknown() throws IOException {
		EffectiveCluster cluster = Designs.effective(DesignImportTest.read(CLUSTERS.resolve("apache-drbd/nodes"))
				.text());
		String summary = WhatIf.of(cluster).failure(Parts.of(cluster).undescribed().subList(0, 1)).summary();
		assertTrue(summary.contains("has no switches") && summary.contains("cannot be fenced"), summary);
	}

	@Test
	void whatPcsDerivesIsNotSpelledOut() throws IOException {
		String design = DesignImportTest.read(CLUSTERS.resolve("apache-drbd/nodes")).text();
		assertTrue(design.contains("op defaults") && design.contains(":promote then ShopFS\n"), design);
		assertFalse(design.contains("-interval-") || design.contains("instance_attributes"), design);
	}

	@Test
	void aChainThatIsTiedInItsOwnWayGetsNoWarning() throws IOException {
		String tie = "<rsc_colocation id=\"%s-%s\" rsc=\"%1$s\" with-rsc=\"%2$s\" score=\"INFINITY\"/>";
		ImportedDesign design = comesBack(primitive("a", "systemd:a") + primitive("b", "systemd:b")
				+ primitive("c", "systemd:c"), tie.formatted("b", "a") + tie.formatted("c", "a")
						+ "<rsc_order id=\"o\" first=\"b\" then=\"c\"/>");
		assertEquals(List.of(), design.findings().stream().filter(f -> f.code() == Code.UNSAFE_PROPERTY).toList());
	}

	@Test
	void aGuestKeepsItsId() throws IOException {
		String design = comesBack(primitive("vm_mail", "ocf:heartbeat:VirtualDomain", "config", "/vms/mail.xml")
				+ primitive("other", "ocf:heartbeat:VirtualDomain", "config", "/old/mail.xml"), "").text();
		assertTrue(design.contains("primitive vm_mail VirtualDomain") && design.contains("primitive other "), design);
	}

	@Test
	void whatTheLanguageWouldTreatAsStorageOrAsOneResourceIsKeptAsItIs() throws IOException {
		ImportedDesign design = comesBack(primitive("d", "systemd:drbd") + primitive("a", "systemd:x")
				+ primitive("b", "ocf:heartbeat:IPaddr2", "ip", "10.0.0.1", "nic", "eth0")
				+ primitive("c", "ocf:heartbeat:IPaddr2", "ip", "10.0.0.1", "nic", "eth1"), "");
		assertEquals(List.of(), design.resources().opaque());
	}

	@Test
	void aRemoteNodeIsAStatement() throws IOException {
		ImportedDesign design = comesBack(primitive("far", "ocf:pacemaker:remote") + "<group id=\"g\">"
				+ primitive("a", "ocf:heartbeat:Dummy") + "</group>", "");
		assertEquals(new ResourceCount(2, List.of()), design.resources());
		assertTrue(design.text().contains("remote far\n"), design.text());
	}

	@Test
	void theFileThatWouldHelpIsNamed() throws IOException {
		for (List<String> each : List.of(List.of("nfs-drbd", "/etc/drbd.d"), List.of("ha-lvm", "/etc/lvm/backup"),
				List.of("guests-shared", "wiki.xml"))) {
			List<ImportNote> notes = DesignImportTest.read(CLUSTERS.resolve(each.get(0) + "/cib.xml")).notes();
			assertTrue(notes.stream().anyMatch(note -> note.text().contains(each.get(1))), notes.toString());
		}
	}

	@Test
	void aLargeCibIsUnderstoodAsWellAsASmallOne() throws IOException {
		StringBuilder resources = new StringBuilder();
		StringBuilder constraints = new StringBuilder();
		for (int i = 0; i < 100; i++) {
			resources.append(primitive("vm" + i, "ocf:heartbeat:VirtualDomain", "config", "/vms/g" + i + ".xml"))
					.append(primitive("ip" + i, "ocf:heartbeat:IPaddr2", "ip", "10.0.1." + (i + 1)))
					.append(primitive("app" + i, "systemd:app" + i)).append('\n');
			constraints.append(("<rsc_colocation id=\"c%d\" rsc=\"app%1$d\" with-rsc=\"ip%1$d\" score=\"INFINITY\"/>"
					+ "<rsc_order id=\"o%1$d\" first=\"ip%1$d\" then=\"app%1$d\"/>\n").formatted(i));
		}
		ImportedDesign design = comesBack(resources.toString(), constraints.toString());
		assertEquals(new ResourceCount(300, List.of()), design.resources());
		assertEquals(100, design.text().split("\n    colocation ").length - 1);
	}
}
