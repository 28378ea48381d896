package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.lines.LineTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Lines typed into the file pane: their place, their nodes, and what later edits do to them. */
class AddedLinesTest {
	private static final String NFT = "/etc/nftables.conf";
	private static final String CNF = "90-clients.cnf";
	private static final String INTERFACES = "interfaces.d/ha-mariadb";
	private static final String DROP = "\t\tip saddr 192.168.10.66 drop\n";
	private static final TypedDesign EL = TypedDesign.example("mariadb");
	private static final TypedDesign DEBIAN = new TypedDesign(EL.text.replace("stack el9", "stack debian12"));

	private static String text(TypedDesign design, int node, String end) {
		return design.trees().get(node).file(design.file(end).path().text()).orElseThrow().content().text();
	}

	/** Fails unless the file comes back as it was typed. */
	private static TypedDesign type(TypedDesign design, String end, String pattern, String replacement) {
		String typed = text(design, 0, end).replaceFirst(pattern, replacement);
		TypedDesign after = design.typingInPane(design.file(end), typed);
		assertEquals(typed, text(after, 0, end));
		return after;
	}

	private static void refused(TypedDesign design, String end, String pattern, String replacement, String why) {
		Refused refused = assertInstanceOf(Refused.class,
				design.proposeInPane(design.file(end), text(design, 0, end).replaceFirst(pattern, replacement)));
		assertEquals(List.of(), refused.offers());
		assertTrue(refused.reason().contains(why), refused.reason());
	}

	private static List<Code> codes(TypedDesign design) {
		return design.parsed.findings().stream().map(Finding::code).toList();
	}

	@Test
	void aDropStaysAheadOfItsAcceptWhenTheNetworkMoves() {
		TypedDesign added = type(DEBIAN, NFT, ".*3306", DROP + "$0");
		TypedDesign moved = new TypedDesign(added.text.replace("10.20.0.", "10.30.0."));
		assertEquals(text(DEBIAN, 1, NFT).replace("10.20.0.", "10.30.0.").replaceFirst(".*3306", DROP + "$0"),
				text(moved, 1, NFT));
	}

	@Test
	void anAcceptAheadOfADropIsNotSortedBehindIt() {
		TypedDesign dropping = type(DEBIAN, NFT, ".*dport 22 ", DROP + "$0");
		type(dropping, NFT, DROP, "\t\ttcp dport 8080 accept\n$0");
	}

	@Test
	void ordinarySettingsCauseNoProblem() {
		TypedDesign added = type(DEBIAN, CNF, "\\z", "\n# tuning\nmax_connections = 500\nkey_buffer_size = 64M\n");
		assertEquals(codes(DEBIAN), codes(added));
		assertEquals(0644, type(added, CNF, "\\z", "ssl_key = /etc/ssl/db.pem\n").file(CNF).mode());
	}

	@Test
	void aLineAboutOneNodeStaysThereAmongThoseForAll() {
		TypedDesign shared = type(DEBIAN, CNF, "\\z", "max_connections = 500\nwait_timeout = 60\n");
		TypedDesign own = type(shared, CNF, "wait_timeout", "report_host = node1\n$0");
		assertEquals(text(shared, 1, CNF), text(own, 1, CNF));
		TypedDesign fewer = type(own, CNF, "max_connections.*\n", "");
		assertEquals(text(DEBIAN, 1, CNF) + "wait_timeout = 60\n", text(fewer, 1, CNF));
	}

	@Test
	void aSecondAddressIsForOneNode() {
		TypedDesign added = type(EL, "bond0.nmconnection", "address1=.*\n", "$0address2=192.168.77.5/24\n");
		assertFalse(text(added, 1, "bond0.nmconnection").contains("192.168.77.5"));
	}

	@Test
	void aStatementIsPreferred() {
		String typed = text(DEBIAN, 0, INTERFACES).replaceFirst("iface bond1 .*\n", "$0    # jumbo\n    mtu 9000\n");
		TypedDesign added = DEBIAN.typingInPane(DEBIAN.file(INTERFACES), typed);
		assertTrue(added.text.lines().anyMatch(line -> line.matches(" *(network|bond) .*mtu 9000.*")), added.text);
		assertTrue(text(added, 1, INTERFACES).matches("(?s).*iface bond1 [^\n]*\n    # jumbo\n.*mtu 9000.*"));
	}

	@Test
	void aValueAndALineChangeTogether() {
		TypedDesign added = type(EL, "bond1.nmconnection", "10.20.0.11/24\n", "10.20.0.21/24\ndad-timeout=0\n");
		assertTrue(text(added, 1, "/etc/hosts").contains("10.20.0.21"));
		assertTrue(text(added, 1, "bond1.nmconnection").contains("10.20.0.12/24\ndad-timeout=0\n"));
	}

	@Test
	void aBlockThatEndsLikeItsNeighborStaysWhole() {
		String table = "table ip nat {\n\tchain post {\n\t\ttype nat hook postrouting priority 100;\n\t}\n}\n";
		TypedDesign added = type(DEBIAN, NFT, "\\z", table);
		assertTrue(added.text.contains(table), added.text);
		assertEquals(DEBIAN.text, type(added, NFT, Pattern.quote(table), "").text);
	}

	@Test
	void aLineCanBeMoved() {
		TypedDesign added = type(DEBIAN, NFT, ".*3306", DROP + "$0");
		TypedDesign moved = type(added, NFT, "(?s)(\t\tiif lo.*)" + DROP, DROP + "$1");
		assertEquals(DEBIAN.text, type(moved, NFT, DROP, "").text);
	}

	@Test
	void aLostPlaceIsReported() {
		TypedDesign added = type(DEBIAN, CNF, "bind-", "max_connections = 500\n$0");
		TypedDesign lost = new TypedDesign(added.text.replace("[mysqld]", "[mysql]"));
		assertTrue(lost.parsed.findings().stream().anyMatch(finding -> finding.isError()
				&& finding.message().contains("use one of \"after: [mysqld]\"")), lost.parsed.findings()::toString);
		assertTrue(codes(new TypedDesign(added.text.replace("clients 192.168.10.0/24", "")))
				.contains(Code.RAW_WRITTEN_NOWHERE));
	}

	@Test
	void checksStillApply() {
		refused(DEBIAN, NFT, ".*3306", "\t}\n$0", "error in the design");
		refused(DEBIAN, CNF, "\\z", "report_password = abc\n", "only root could read");
		refused(DEBIAN, CNF, "\\z", "[client]\npassword = abc\n", "only root could read");
		refused(EL, "zones/cluster.xml", "</zone>", "<rule>\n$0", "rule");
		assertTrue(codes(type(DEBIAN, CNF, "\\z", "user = root\n")).contains(Code.RAW_RUN_BY_ROOT));
	}

	@Test
	void aLineInAFileThatNoCheckUnderstandsMayBeACommand() {
		String nfs = Designs.read("examples/nfs.cluster").replaceFirst("stack \\w+",
				"$0 raw /etc/nfs.conf.d/cluster-ports.conf at \"end of file\" \"LINE\"");
		assertTrue(Designs.codes(nfs.replace("LINE", "ha-callout=/tmp/x")).contains("raw-run-by-root"));
		assertEquals(List.of(), Designs.codes(nfs.replace("LINE", "threads=16")).stream()
				.filter(code -> code.startsWith("raw-")).toList());
	}

	@Test
	void anyTextIsKept() {
		type(DEBIAN, CNF, "\\z", "# '" + "'' \"a\" \\\\ \u00e4\n");
		type(DEBIAN, CNF, "^", "\n\n");
	}

	@Test
	void everyAnchorLeadsBackToItsPlace() {
		Stream.of(EL, DEBIAN).flatMap(design -> design.first().files().stream()).filter(PlacedLines::fitInto)
				.map(file -> file.content().text()).forEach(text -> {
					LineTree tree = new LineTree(text);
					for (int position = 0; position <= text.lines().count(); position++) {
						for (LineAnchor anchor : tree.anchors(position, "x")) {
							assertEquals(OptionalInt.of(position), tree.position(anchor), anchor::toString);
						}
					}
				});
	}
}
