package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.clusterwright.core.editing.crm.CrmEdit;
import org.clusterwright.core.editing.crm.CrmListing;
import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.lines.LineTree;
import org.clusterwright.tests.Designs;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit in the file pane writes only what it needs, and its reverse takes all of that away again. */
class LitterLawTest {
	private static final String CIB = "/cib.xml";

	private static String shown(TypedDesign design, String end) {
		NativeFile file = design.file(end);
		return (end.equals(CIB) ? new CrmListing(file).file() : file).content().text();
	}

	private static TypedDesign type(TypedDesign design, String end, String typed) {
		NativeEdit answer = CrmEdit.propose(new EditableDesign(Designs.LANGUAGE, design.text).keepingLines(),
				design.first().name(), design.file(end).path(), shown(design, end), typed);
		if (answer instanceof NativeEdit.Refused refused) {
			assertFalse(refused.offers().isEmpty(), refused.reason());
			answer = refused.offers().getFirst().proposal();
		}
		return new TypedDesign(Replacement.apply(design.text, ((NativeEdit.Proposal) answer).replacements()));
	}

	/** A block on one line is spread over several when it gets a block of its own, and stays so. */
	private static String words(TypedDesign design) {
		return design.text.replaceAll("\\s+", " ");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			postgresql  | corosync.conf | version: 2         | $0~token: 5000~send_join: 4~knet_pmtud_interval: 20
			postgresql  | corosync.conf | to_syslog: yes     | to_syslog: no
			postgresql  | corosync.conf | aes256             | aes128
			postgresql  | corosync.conf | 10.20.0.11         | 10.20.0.21
			postgresql  | /cib.xml      | stickiness=1000    | stickiness=50
			postgresql  | /cib.xml      | timeout=20s        | timeout=33s
			postgresql  | /cib.xml      | enabled=true       | $0 cluster-delay=90s
			postgresql  | /cib.xml      | fencing_topology   | primitive x ocf:pacemaker:Dummy~order o x db~$0
			postgresql  | /cib.xml      | fencing_topology   | primitive x ocf:pacemaker:Dummy op start timeout=9s~$0
			postgresql  | /cib.xml      | fencing_topology   | location l db rule 5: #uname eq node1.example.com~$0
			postgresql  | /db.res       | 10.20.0.11         | 10.20.0.21
			postgresql  | /db.res       | :7789              | :7790
			postgresql  | /db.res       | meta-disk.*        | $0~net {~max-buffers 8000;~}
			postgresql  | /hosts        | 10.20.0.11         | 10.20.0.21
			postgresql  | ha-postgresql | iface bond1 .*     | $0~    mtu 9000
			an-clusterA | cluster.conf  | <totem             | $0 token="20000"
			an-clusterA | cluster.conf  | join_delay="30"    | join_delay="45"
			""")
	void anEditLeavesNoLitterAndItsReverseNothing(String example, String file, String old, String next) {
		TypedDesign design = TypedDesign.example(example);
		String generated = shown(design, file);
		TypedDesign edited = type(design, file, generated.replaceFirst(old, next.replace('~', '\n')));
		assertEquals(List.of(), litter(edited).stream().filter(one -> !litter(design).contains(one)).toList(),
				edited.text);
		assertEquals(words(design), words(type(edited, file, generated)));
	}

	/** Empty values, empty blocks, IDs that nobody has typed, and a second block for a section of corosync.conf. */
	private static List<String> litter(TypedDesign design) {
		return Pattern.compile("\\S+=\"\"|\\S+ \\{ ?}|\\bid=\\S+| (totem|logging) \\{(?=.* \\1 \\{)")
				.matcher(words(design)).results().map(MatchResult::group).toList();
	}

	@Test
	void aDefaultThatTheAuthorHasSpelledOutStays() {
		TypedDesign design = new TypedDesign(TypedDesign.example("postgresql").text.replace("    protect yes\n",
				"    protect yes\n    logging { to-logfile yes }\n"));
		String generated = shown(design, "corosync.conf");
		TypedDesign edited = type(design, "corosync.conf", generated.replace("to_syslog: yes", "to_syslog: no"));
		assertEquals(words(design), words(type(edited, "corosync.conf", generated)));
	}

	/** A line is added below each line that names the thing, or at its top if its path does. */
	@ParameterizedTest
	@CsvSource({"guests, debian13, Bridge", "guests, el9, Bridge", "an-clusterA, rhcs3, Bridge",
		"postgresql, debian12, Bond", "postgresql, debian12, Node", "postgresql, debian12, Cluster",
		"postgresql, debian12, Network", "postgresql, el9, Network"})
	void addedLinesFollowARename(String example, String stack, String kind) {
		TypedDesign plain = new TypedDesign(TypedDesign.example(example).text.replaceFirst("(?m)^ +version 9", "")
				.replaceFirst("stack \\w+", "stack " + stack));
		Named thing = (Named) EcoreUtil2.eAllContentsAsList(plain.parsed.resource().orElseThrow()).stream()
				.filter(element -> element.eClass().getName().equals(kind)).findFirst().orElseThrow();
		StringBuilder raws = new StringBuilder();
		for (NativeFile file : plain.first().files().stream().filter(PlacedLines::fitInto).toList()) {
			List<String> lines = file.content().text().lines().toList();
			for (int line = 0; line < lines.size(); line++) {
				if (lines.get(line).contains(thing.getName())
						|| line == 0 && file.path().text().contains(thing.getName())) {
					raws.append("raw %s at \"%s\" \"# mine\"\n".formatted(file.path().text(),
							new LineTree(file.content().text()).anchors(line + 1, "# mine").getFirst()));
				}
			}
		}
		TypedDesign added = new TypedDesign(plain.text.replaceFirst("(?m)^ +node .*\n",
				"$0" + Matcher.quoteReplacement(raws.toString())));
		ElementPath path = ElementPath.of(thing);
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(added.text,
				root -> Renames.rename((Named) path.find(root).orElseThrow(), "other7"));
		TypedDesign renamed = new TypedDesign(Replacement.apply(added.text,
				((EditResult.Edited) result).replacements()));
		assertEquals(List.of(), renamed.parsed.findings().stream().filter(Finding::isError).toList(), renamed.text);
		assertFalse(places(added).isEmpty());
		assertEquals(places(added), places(renamed), renamed.text);
	}

	private static List<Integer> places(TypedDesign design) {
		List<Integer> places = new ArrayList<>();
		for (NativeFile file : design.first().files()) {
			List<String> lines = file.content().text().lines().toList();
			IntStream.range(0, lines.size()).filter(line -> lines.get(line).equals("# mine")).forEach(places::add);
		}
		return places.stream().sorted().toList();
	}
}
