package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.DesignSources;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.merge.DesignMerge;
import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Growth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The texts of pcs and crmsh as people keep them, and what the report says about them. */
class TextImportTest {
	private static final String COMMANDS = """
			pcs cluster setup shop a b
			pcs stonith create f fence_apc ip=10.0.0.9 password='Winter 2026' pcmk_host_map="a:1;b:2"
			pcs resource create vip IPaddr2 ip=10.0.0.5 cidr_netmask=24 --group web
			pcs constraint location web prefers a=50
			""";
	private static final String SHOWN = """
			node 1: a
			node 2: b
			primitive vip IPaddr2 \\
				params ip=10.0.0.5 cidr_netmask=24 \\
				op monitor interval=15s
			location l vip 50: a
			property cib-bootstrap-options: \\
				cluster-name=shop
			""";
	private static final String COROSYNC = """
			totem {
			    version: 2
			    cluster_name: shop
			}
			nodelist {
			    node {
			        ring0_addr: 10.0.0.1
			        name: a
			        nodeid: 7
			    }
			    node {
			        ring0_addr: 10.0.0.2
			        name: b
			        nodeid: 9
			    }
			}
			""";
	private static final String LISTINGS = "testdata/cib-text/pcs-everything/";

	private static List<FoundFile> files(String... texts) {
		return IntStream.range(0, texts.length)
				.mapToObj(i -> new FoundFile("text" + i, "/text" + i, Optional.empty(), texts[i], true)).toList();
	}

	private static ImportedDesign read(String... texts) {
		return new DesignImport(Designs.LANGUAGE).read(files(texts), List.of());
	}

	private static String xml(String text) {
		return new CibText(files(text), List.of()).xml().replaceAll("\\s++", " ");
	}

	private static void assertNote(ImportedDesign design, int line, Kind kind, String part) {
		assertTrue(design.notes().stream().anyMatch(note -> note.file().equals("text0") && note.place().line() == line
				&& note.kind() == kind && note.text().contains(part)), design.notes().toString());
	}

	@ParameterizedTest
	@ValueSource(strings = { "sudo ", "# ", "$ sudo ", "[root@a ~]# ", "root@a:~# ", "a:~ # ", "a# ", "    ",
			"  412  ", "/usr/sbin/", "cd /root && " })
	void whatStandsBeforeACommandDoesNotMatter(String before) {
		assertEquals(read(COMMANDS).text(), read(COMMANDS.replaceAll("(?m)^(?=pcs)", before.replace("$", "\\$")))
				.text());
	}

	@Test
	void aScriptIsReadAsTheShellWould() {
		assertEquals(xml(COMMANDS), xml("""
				#!/bin/bash
				set -e
				export NET=10.0.0
				PCS="pcs -f new.xml"
				pcs cluster setup shop a b --start > /dev/null 2>&1
				pcs cluster cib > new.xml
				# pcs resource create old IPaddr2 ip=10.0.0.4
				$PCS stonith create f fence_apc ip=${NET}.9 password=Winter\\ 2026 \\\s
				    'pcmk_host_map=a:1;b:2'   # the PDU
				$PCS resource create vip --group=web ocf:heartbeat:IPaddr2 ip="$NET.5" cidr_netmask=${BITS:-24}
				for node in a; do $PCS constraint location web prefers $node=50; done
				pcs cluster cib-push new.xml
				"""));
	}

	@Test
	void theOptionsOfPcs09AreRead() {
		String xml = xml("""
				pcs cluster setup --name shop a,a-alt b,b-alt
				pcs resource create r0 ocf:linbit:drbd drbd_resource=r0
				pcs resource master r0ms r0 master-max=1
				pcs resource create p ocf:pacemaker:ping host_list=gw --clone interleave=true
				""");
		List.of("<master id=\"r0ms\">", "id=\"p-clone-meta_attributes-interleave\"", "uname=\"b\" id=\"2\"")
				.forEach(part -> assertTrue(xml.contains(part), part + " in " + xml));
	}

	@Test
	void crmshIsReadAtItsPromptAndWithoutItsBackslashes() {
		assertEquals(xml(SHOWN), xml(SHOWN.replace(" \\", "")));
		assertEquals(xml(SHOWN), xml(SHOWN.replaceAll("(?m)^(?=\\w)", "crm(live/a)configure# ").replace("\n\t",
				"\n> ")));
		assertEquals(read(SHOWN).text(), read("a:~ # crm configure show\r\n" + SHOWN.replace("\n", "\r\n")).text());
	}

	@Test
	void aCommandThatFailedIsSkipped() {
		ImportedDesign design = read("[root@a ~]# pcs resource create vip IPaddr2 address=10.0.0.5\n"
				+ "Assumed agent name 'ocf:heartbeat:IPaddr2' (deduced from 'IPaddr2')\n"
				+ "Error: invalid resource option 'address'\n" + COMMANDS.replaceAll("(?m)^(?=pcs)", "[root@a ~]# "));
		assertEquals(read(COMMANDS).text(), design.text());
		assertNote(design, 1, Kind.LEFT_OUT, "failed");
	}

	@Test
	void everyLineIsReportedWithItsOwnNumber() {
		ImportedDesign design = read(COMMANDS + "\nmkfs.xfs /dev/sdb\npcs resource frobnicate vip\npcs status\n"
				+ "pcs resource create db ocf:heartbeat:pgsqlms\npcs resource create $NAME Dummy\n"
				+ "pcs constraint order vip then ghost\n");
		assertNote(design, 6, Kind.LEFT_OUT, "not a pcs or crm command");
		assertNote(design, 7, Kind.LEFT_OUT, "frobnicate");
		assertNote(design, 9, Kind.MISSING, "operations that pcs adds for the agent pgsqlms");
		assertNote(design, 10, Kind.LEFT_OUT, "$NAME");
		assertNote(design, 11, Kind.MISSING, "ghost");
		assertEquals(List.of(1, 2, 3, 4, 6, 7, 8, 9, 10, 11),
				design.files().getFirst().lines().stream().map(line -> line.place().line()).toList());
	}

	@Test
	void theDesignLeadsBackToTheText() {
		ImportedDesign design = read(SHOWN);
		int line = (int) design.text().lines().takeWhile(text -> !text.contains("10.0.0.5")).count() + 1;
		DesignSources.Link link = DesignSources.of(design, line).getFirst();
		assertEquals(SHOWN, link.file().file().text());
		assertTrue(link.lines().contains(4), link.lines().toString());
	}

	@Test
	void passwordsBecomeSecretsAndAreInNoMessage() {
		ImportedDesign design = read("pcs host auth a b -u hacluster -p Spring2026\n" + COMMANDS
				+ "pcs stonith create g fence_apc password=Early Autumn2026\n"
				+ "pcs stonith create h fence_wti password=$UNSET\n");
		assertEquals(List.of("Winter 2026"), List.copyOf(design.passwords().values()));
		assertEquals(2, design.secrets().size());
		String shown = design.text() + design.notes() + design.files().getFirst().lines();
		assertFalse(shown.matches("(?s).*(Winter|Spring|Autumn|Early).*"), shown);
	}

	@Test
	void nodesComeFromTheListOrCorosyncOrWhereTheyAreMentioned() {
		String withoutSetup = COMMANDS.substring(COMMANDS.indexOf('\n') + 1);
		assertTrue(read(withoutSetup).text().matches("(?s).*node a id 1.*node b id 2.*"));
		assertTrue(read(withoutSetup, COROSYNC).text().matches("(?s).*node a id 7.*node b id 9.*"));
		assertFalse(xml(COMMANDS + "pcs constraint location web avoids typo\n").contains("uname=\"typo\""));
	}

	@Test
	void corosyncInTheSameTextIsRead() {
		assertEquals(read(COROSYNC, COMMANDS).text(), read(COROSYNC + "\n" + COMMANDS).text());
	}

	@Test
	void severalTextsAreOneClusterOrAreRefused() {
		int half = COMMANDS.indexOf("pcs constraint");
		assertEquals(read(COMMANDS).text(), read(COMMANDS.substring(0, half), COMMANDS.substring(half)).text());
		assertTrue(assertThrows(ImportRefused.class, () -> read(COMMANDS, SHOWN.replace("shop", "other"))).getMessage()
				.contains("several clusters"));
	}

	@Test
	void aCibIsPreferredToAText() {
		String cib = Designs.read("testdata/ordinary/sbd/cib.xml");
		ImportedDesign design = read(COMMANDS, cib);
		assertEquals(read(cib).text(), design.text());
		assertNote(design, 1, Kind.LEFT_OUT, "was used instead");
	}

	@Test
	void aCommandInACommentDoesNotMakeAText() {
		assertEquals("corosync.conf",
				read("# pcs cluster setup shop a b\n" + COROSYNC).files().getFirst().format());
	}

	@Test
	void aTextInAFolderIsFound(@TempDir Path folder) throws IOException {
		Files.writeString(folder.resolve("commands.txt"), COMMANDS);
		Files.writeString(folder.resolve("corosync.conf"), COROSYNC);
		String design = new DesignImport(Designs.LANGUAGE).read(ImportSources.read(folder.toString()), List.of())
				.text();
		assertTrue(design.contains("10.0.0.5") && design.contains("node a id 7"), design);
	}

	@Test
	void aChangedTextIsMergedIntoItsDesign() {
		String design = read(SHOWN).text();
		DesignMerge merge = new DesignMerge(Designs.LANGUAGE, design, read(SHOWN.replace("10.0.0.5", "10.0.0.6")));
		assertEquals(design.replace("10.0.0.5", "10.0.0.6"), merge.take(merge.differences()).text());
	}

	@Test
	void aCutTextIsCalledTruncated() {
		String listing = Designs.read(LISTINGS + "pcs-0.10.8.txt");
		for (String cut : List.of(SHOWN.substring(0, SHOWN.indexOf("\top monitor")),
				SHOWN.substring(0, SHOWN.indexOf("property")), COMMANDS.substring(0, COMMANDS.indexOf("2026")),
				COMMANDS.substring(0, COMMANDS.indexOf("fers")), "crm configure <<EOF\n" + SHOWN,
				listing.substring(0, listing.indexOf("Ordering")))) {
			assertEquals(1, read(cut).notes().stream().filter(note -> note.kind() == Kind.TRUNCATED).count(), cut);
		}
		for (String whole : List.of(SHOWN, SHOWN.strip(), COMMANDS.strip(), listing)) {
			assertFalse(read(whole).notes().stream().map(ImportNote::kind).toList().contains(Kind.TRUNCATED), whole);
		}
	}

	@Test
	void aSetThatPcsMayHaveSortedIsReported() {
		assertNote(read("""
				Order Set Constraints:
				  Set Constraint: mine
				    Resource Set: mine_set
				      Resources: 'db', 'fs'
				"""), 3, Kind.MISSING, "alphabetically");
	}

	@Test
	void theAlertsOfPcs012AreRead() {
		assertEquals(xml("pcs alert create id=al path=/bin/true meta timeout=5s\n").replaceAll(" ?<(meta|nvp)[^>]*>",
				""),
				xml("Alerts:\n  Alert: al\n    Path: /bin/true\n    Meta Attributes: al-meta_attributes\n"
						+ "      timeout=5s\n").replaceAll(" ?<(meta|nvp)[^>]*>", ""));
	}

	@ParameterizedTest
	@ValueSource(strings = { "pcs-everything/commands.txt", "pcs-changes/commands.txt", "crm-everything/commands.txt",
			"pcs-everything/crm-4.4.0.txt", "pcs-everything/pcs-0.9.169.txt", "pcs-everything/pcs-0.11.9-narrow.txt" })
	void aDamagedTextStillGivesWellFormedXml(String name) {
		List<String> pieces = List.of(Designs.read("testdata/cib-text/" + name).split("(?<=[\\s=:(\"])"));
		Random random = new Random(name.hashCode());
		for (int round = 0; round < Integer.getInteger("rounds", 40); round++) {
			List<String> damaged = new ArrayList<>(pieces.subList(0,
					pieces.size() - random.nextInt(pieces.size() / 2)));
			for (int i = 0; i < 30; i++) {
				damaged.set(random.nextInt(damaged.size()),
						random.nextBoolean() ? "" : pieces.get(random.nextInt(pieces.size())));
			}
			List<FoundFile> text = files(String.join("", damaged));
			CibText cib = new CibText(text, List.of());
			assertEquals(List.of(), new XmlParser().read(cib.xml()).errors(), text.getFirst().text());
			assertTrue(cib.lines(text.getFirst()).size() + cib.notes().size() > 0);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "pcs resource create r@ Dummy --group g\npcs constraint location r@ prefers a\n",
			"primitive r@ Dummy params a=b\nclone c@ r@\n", "pcs constraint order hub then r@\n", "pcs 'a\n", "a b ",
			"Resource: r@ (class=ocf provider=heartbeat type=Dummy)\n Attributes: a=b\n", "property p@=1\n",
			"Location Constraints:\n  resource 'r@' prefers node 'a' with score 1\npcs status\n" })
	void theWorkGrowsLinearly(String piece) {
		assertTrue(Growth.isLinear(piece, 160_000, text -> {
			int[] count = { 0 };
			int each = Math.max(1, piece.length() - piece.replace("@", "").length());
			String numbered = Pattern.compile("@").matcher(text).replaceAll(_ -> "" + count[0]++ / each);
			CibText.typicalLines(numbered, true);
			xml(numbered);
		}));
	}

	@Test
	void aCommentAtTheEndOfALineIsNoParameter() {
		for (String comment : List.of("=24 \\  # the office\n", "=24 # the office \\\n", "=24 # the office\n")) {
			assertEquals(xml(SHOWN), xml(SHOWN.replace("=24 \\\n", comment)), comment);
		}
		assertEquals(xml(SHOWN), xml(SHOWN.replace("15s", "15s # often")));
		assertNote(read(SHOWN.replace("cidr_net", "cidr_\nnet")), 4, Kind.MISSING, "a word without a value");
	}

	@ParameterizedTest
	@ValueSource(strings = { "pcs-0.9.169.txt", "pcs-0.10.8.txt", "pcs-0.11.9.txt" })
	void aListingThatATerminalHasWrappedIsReadWhole(String file) {
		String listing = Designs.read(LISTINGS + file);
		for (int columns : List.of(72, 80, 100)) {
			assertLinesMatch(List.of(xml(listing).split("<")),
					List.of(xml(listing.replaceAll("(.{" + columns + "})(?=.)", "$1\n")).split("<")));
		}
	}
}
