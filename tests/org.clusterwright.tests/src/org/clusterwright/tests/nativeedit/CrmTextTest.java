package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

import org.clusterwright.core.editing.crm.CrmEdit;
import org.clusterwright.core.editing.crm.CrmListing;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.cib.CibParser;
import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The CIB in crmsh's words, for each template. */
class CrmTextTest {
	private static NativeFile cib(EditableDesign design) {
		return design.file("node1", Cib.PATH).orElseThrow();
	}

	private static EditableDesign design(String name) {
		return new EditableDesign(Designs.LANGUAGE, Designs.read("examples/" + name + ".cluster"));
	}

	private static String listing(EditableDesign design) {
		return new CrmListing(cib(design)).file().content().text();
	}

	private static NativeEdit edit(EditableDesign design, String text) {
		return CrmEdit.propose(design, "node1", Cib.PATH, listing(design), text);
	}

	/** Each element below the sections, without the IDs that the text does not have. */
	private static List<String> meaning(String xml) {
		return CibParser.parse(xml).root().child("configuration").orElseThrow().children().stream()
				.flatMap(section -> section.children().stream()).map(CrmTextTest::meaning).sorted().toList();
	}

	private static String meaning(ConfigElement element) {
		Stream<String> children = element.children().stream().map(CrmTextTest::meaning);
		return element.tag() + element.attributes().keySet().stream().filter(name -> !name.equals("id")).sorted()
				.map(name -> name + "=" + element.value(name).orElseThrow()).toList() + children.sorted().toList();
	}

	@ParameterizedTest
	@ValueSource(strings = {"apache", "custom", "drbd-quorum", "gfs2", "guests", "haproxy", "iscsi", "mariadb", "nfs",
		"postgresql", "qnetd"})
	void itSaysAllThatTheXmlDoes(String template) {
		EditableDesign design = design(template);
		String text = listing(design);
		assertEquals(meaning(cib(design).content().text()), meaning(
				new CibText(List.of(new FoundFile("a", "/a", Optional.empty(), text, true)), List.of()).xml()));
		assertEquals(new NativeEdit.Unchanged(), edit(design, text.replace(" \\\n\t", " ").replace("\n", "\r\n")));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			pcmk_delay_base=15s  | pcmk_delay_base=7s                                  | delay 7s
			' cipher=3'          | ''                                                  | fence_ipmilan
			interval=60s         | interval=77s                                        | 77s
			stonith-enabled=true | stonith-enabled=true \\~\tcluster-delay=90s          | cluster-delay
			'fencing_topology'   | location near db 50: node2.example.com~fencing_topology | near
			'location '          | primitive extra ocf:pacemaker:Dummy~location        | extra
			""")
	void anEditComesBackFromTheDesign(String old, String next, String inDesign) {
		EditableDesign design = design("postgresql");
		String edited = listing(design).replaceFirst(old,
				Matcher.quoteReplacement(next.replace('~', '\n') + (old.endsWith(" ") ? " " : "")));
		NativeEdit answer = edit(design, edited);
		String after = (answer instanceof NativeEdit.Refused refused ? refused.offers().stream().findFirst()
				.orElseThrow(() -> new AssertionError(refused)).proposal() : (NativeEdit.Proposal) answer).design();
		assertTrue(after.contains(inDesign), after);
		assertEquals(Stream.of(edited.split("\\s+")).sorted().toList(),
				Stream.of(listing(new EditableDesign(Designs.LANGUAGE, after)).split("\\s+")).sorted().toList());
	}

	@ParameterizedTest
	@ValueSource(strings = {"primitve ", "primitive \"", "reboot\nprimitive "})
	void aStatementThatIsNotUnderstoodIsNotTakenAsRemoved(String slip) {
		EditableDesign design = design("postgresql");
		NativeEdit.Refused refused = (NativeEdit.Refused) edit(design, listing(design)
				.replaceFirst("primitive ", slip));
		assertEquals(List.of(), refused.offers());
		assertEquals(3, refused.place().line());
	}

	@Test
	@StartsPrograms
	void crmshReadsItAsTheSameCib(@TempDir Path directory) throws IOException {
		Tool.require("crm");
		EditableDesign design = design("postgresql");
		Files.writeString(directory.resolve("text"), listing(design));
		Tool.run(directory, "sh", "-c", "cibadmin --empty > cib.xml && CIB_file=cib.xml crm -F configure load update "
				+ "text");
		assertEquals(meaning(cib(design).content().text()), meaning(Files.readString(directory.resolve("cib.xml"))));
	}

	@Test
	void aMemberWithoutWordsDoesNotTurnItsGroupIntoXml() {
		EditableDesign design = new EditableDesign(Designs.LANGUAGE, Designs.read("examples/mariadb.cluster")
				.replace("    silence {", "group g { primitive odd ocf:pacemaker:Dummy { op monitor interval=9s "
						+ "record-pending=true } primitive plain ocf:pacemaker:Dummy } silence {"));
		String text = listing(design);
		assertTrue(text.contains("\nxml <primitive id=\"odd\"") && text.contains("\ngroup g odd plain"), text);
		assertEquals(meaning(cib(design).content().text()), meaning(
				new CibText(List.of(new FoundFile("a", "/a", Optional.empty(), text, true)), List.of()).xml()));
	}

	@Test
	void aValueLeadsToTheSameStatementAsInTheXml() {
		NativeFile xml = cib(design("postgresql"));
		TracedText text = new CrmListing(xml).file().content();
		assertEquals(xml.content().originAt(xml.content().text().indexOf("15s")),
				text.originAt(text.text().indexOf("15s")));
	}
}
