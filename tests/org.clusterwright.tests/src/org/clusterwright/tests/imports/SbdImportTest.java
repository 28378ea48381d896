package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.formats.corosync.SbdFile;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster like SUSE's, with one of the faults that Trento looks for at a time. */
@StartsPrograms
class SbdImportTest {
	private static final String FILE = "/etc/sysconfig/sbd";
	private static final Map<String, String> FILES = Map.of(FILE, """
			#SBD_DEVICE=""
			SBD_DEVICE=/dev/x;/dev/y;/dev/z;
			SBD_PACEMAKER="true"
			SBD_STARTMODE=clean
			SBD_WATCHDOG_TIMEOUT=5
			SBD_OPTS=
			""", "/sbd.txt", """
			==Dumping header on disk /dev/x
			Header version     : 2.1
			UUID               : 2d3a0f0e-5c1b-4f0e-9d55-0c6f1f7b7a11
			Number of slots    : 255
			Sector size        : 512
			Timeout (watchdog) : 15
			Timeout (allocate) : 2
			Timeout (loop)     : 1
			Timeout (msgwait)  : 30
			==Header on disk /dev/x is dumped
			""", "/etc/corosync/corosync.conf", """
			totem {|version: 2|cluster_name: c|token: 5000|consensus: 6000|join: 60|max_messages: 20
			token_retransmits_before_loss_const: 10|transport: udpu|rrp_mode: passive|}|nodelist {
			node {|name: a|nodeid: 1|ring0_addr: 192.0.2.1|ring1_addr: 198.51.100.1|}
			node {|name: b|nodeid: 2|ring0_addr: 192.0.2.2|ring1_addr: 198.51.100.2|}|}
			quorum {|provider: corosync_votequorum|expected_votes: 2|two_node: 1|}
			""".replace('|', '\n'));
	private static final String CRM = """
			node 1: a
			node 2: b
			primitive poison stonith:external/sbd params pcmk_delay_max=15
			primitive vip IPaddr2 params ip=192.0.2.50 meta priority=1 op monitor interval=10s
			property dc-version="2.1.2+20211124" stonith-enabled=true stonith-timeout=150 priority-fencing-delay=30
			""";

	@TempDir
	Path folder;

	private static ImportedDesign imported(UnaryOperator<String> onA, UnaryOperator<String> onB) {
		List<FoundFile> files = new ArrayList<>(
				List.of(new FoundFile("cib.crm", "/cib.crm", Optional.empty(), onA.apply(CRM), true)));
		new TreeMap<>(FILES).forEach((path, text) -> Stream.of("a", "b").forEach(node -> files.add(new FoundFile(
				node + path, path, Optional.of(node), (node.equals("a") ? onA : onB).apply(text), false))));
		return new DesignImport(Designs.LANGUAGE).read(files, List.of());
	}

	private static List<String> messages(ImportedDesign design) {
		return Stream.concat(design.findings().stream().map(finding -> finding.code().id() + " " + finding.message()),
				design.notes().stream().map(ImportNote::text)).toList();
	}

	private String patched(String design, String file) throws IOException {
		Files.writeString(folder.resolve("patch"),
				new SbdFile().generate(Designs.effective(design)).getFirst().content().text());
		return Tool.run(folder, Map.of(), file, "awk", "-f", "patch").assertOk().output();
	}

	@Test
	void theDisksTimeoutWinsAndOnlyAnEditChangesTheFile() throws IOException {
		ImportedDesign design = imported(text -> text, text -> text);
		assertEquals(List.of(), design.findings().stream().filter(f -> f.severity() != Severity.INFO).toList());
		assertEquals(15, Sbd.watchdogSeconds(Designs.effective(design.text())));
		assertEquals(FILES.get(FILE), patched(design.text(), FILES.get(FILE)));
		assertEquals(FILES.get(FILE).replace("clean", "\"always\"") + "SBD_WATCHDOG_DEV=\"/dev/watchdog1\"\n",
				patched(design.text().replace("start-mode clean", "watchdog /dev/watchdog1"), FILES.get(FILE)));
	}

	@ParameterizedTest
	@CsvSource({ "/dev/y, /dev/w, devices", "clean, always, start-mode", ": 15, : 20, timeout" })
	void whatDiffersIsNamedAndStays(String onA, String onB, String key) throws IOException {
		ImportedDesign design = imported(text -> text, text -> text.replace(onA, onB));
		assertTrue(messages(design).stream().anyMatch(text -> text.startsWith("sbd-differs SBD's " + key)));
		String file = FILES.get(FILE).replace(onA, onB);
		assertEquals(file, patched(design.text(), file));
		assertEquals(key.equals("start-mode"), SbdSettings.of(Designs.effective(design.text())).ownsHeaders());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			two_node: 1             | two_node: 0             | either node
			enabled=true            | enabled=false           | unsafe-property
			property                | 'location cli-ban-vip-on-a vip -inf: a\nproperty' | cli-ban
			token: 5000             | token: 2000             | totem-frail token
			timeout=150             | timeout=33              | fence-beyond-timeout
			delay=30                | delay=0                 | fence-by-chance
			consensus: 6000         | consensus: 4000         | totem-frail consensus
			ring1_addr.*            | ''                      | one-corosync-link
			"true"                  | no                      | SBD_PACEMAKER
			;/dev/y.*               | ''                      | its only disk
			SBD_DEVICE=/.*          | ''                      | watches no disk
			: 30                    | : 20                    | msgwait is 20 s
			: 15                    | : 5                     | timeout is 5 s
			join: 60                | join: 40                | totem-frail join
			messages: 20            | messages: 200           | totem-frail max_messages
			const: 10               | const: 2                | totem-frail token_retransmits
			udpu                    | udp                     | totem-frail transport
			votes: 2                | votes: 3                | totem-frail expected_votes
			clean                   | always                  | SBD_STARTMODE
			(?s)==Dumping.*         | ''                      | timeout is not known
			SBD_OPTS=               | SBD_OPTS="-d /dev/w"    | SBD_OPTS overrides
			""")
	void aFaultIsNamed(String pattern, String replacement, String expected) {
		UnaryOperator<String> fault = text -> text.replaceAll(pattern, replacement);
		List<String> found = new ArrayList<>(messages(imported(fault, fault)));
		found.removeAll(messages(imported(text -> text, text -> text)));
		assertTrue(found.stream().anyMatch(message -> message.contains(expected)), found::toString);
	}

	@Test
	void ofDisksThatDifferTheSlowestCounts() {
		SbdSettings sbd = SbdSettings.of(Designs.effective(
				imported(text -> text, text -> text.replace(": 15", ": 60").replace(": 30", ": 120")).text()));
		assertEquals(List.of(60L, 120L), List.of(sbd.timeout().value(), sbd.msgwait().value()));
	}

	@ParameterizedTest
	@CsvSource({ "30, false", "10, true" })
	void whatIfDoubtsAShortMsgwait(int seconds, boolean isUnknown) {
		UnaryOperator<String> edit = text -> text.replace(": 30", ": " + seconds);
		EffectiveCluster cluster = Designs.effective(imported(edit, edit).text());
		Prediction prediction = WhatIf.of(cluster).failure(List.of(Parts.of(cluster).named("a").orElseThrow()));
		assertEquals(isUnknown, prediction.unknowns().stream().anyMatch(text -> text.contains("before its watchdog")));
	}
}
