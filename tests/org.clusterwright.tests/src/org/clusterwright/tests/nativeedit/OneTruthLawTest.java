package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.HiddenValues;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An edit of a generated value is refused, or changes the statement that the value comes from. Every view shows the
 * statements, so it then agrees with the file, and a later edit of that statement reaches the file.
 */
class OneTruthLawTest {
	private static final Pattern XML_VALUE = Pattern
			.compile("(?<==[\"'])[^\"'<>]+(?=[\"'][ />])|(?<=>)[^<\\s]+(?=<)");
	private static final Pattern TEXT_VALUE = Pattern
			.compile("(?m)(?<![^\\s=\"])[^\\s=\";]*[0-9][^\\s=\";]*|(?<=[ =\"])[\\w./-]+(?=[\";]*$)");
	private static final Pattern LAST_NUMBER = Pattern.compile("[0-9]{1,6}(?=[^0-9]*$)");
	private static final String MAP = "node1.example.com:1;node2.example.com:2";

	/** @param stated the words of the design that the value has, and the edit takes out of it */
	private record Edit(NativeFile file, MatchResult value, String next, List<String> stated) {
		String text() {
			String text = file.content().text();
			return text.substring(0, value.start()) + next + text.substring(value.end());
		}

		@Override
		public String toString() {
			return file.path() + ": " + lead(file, value) + "[" + value.group() + " -> " + next + "]";
		}
	}

	static List<String> examples() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("examples"))) {
			return Sweep.sample(files.map(file -> file.getFileName().toString().replace(".cluster", "")).sorted()
					.toList(), 4);
		}
	}

	@ParameterizedTest
	@MethodSource("examples")
	void noEditHidesAStatement(String example) {
		TypedDesign design = TypedDesign.example(example);
		EditableDesign editable = new EditableDesign(Designs.LANGUAGE, design.text).keepingLines();
		List<Edit> edits = Sweep.sample(edits(design), 8);
		assertFalse(edits.isEmpty());
		List<String> faults = new ArrayList<>();
		for (Edit edit : edits) {
			for (NativeEdit.Proposal proposal : proposals(editable.propose(design.first().name(), edit.file().path(),
					edit.text()))) {
				TypedDesign edited = new TypedDesign(proposal.design());
				boolean keepsStatements = edit.stated().stream()
						.allMatch(word -> count(word, edited.text) >= count(word, design.text));
				if (keepsStatements && overrides(edited) > overrides(design)
						|| HiddenValues.in(Stacks.effective(edited.parsed.root().orElseThrow())).stream()
								.anyMatch(HiddenValue::isContradiction)) {
					faults.add(edit + " gives " + edited.text.lines().filter(line -> !design.text.contains(line))
							.map(String::strip).toList());
				}
			}
		}
		assertEquals("", String.join("\n", faults));
	}

	@Test
	void aHostMapMovesTheMethodsAndTheCords() {
		TypedDesign design = TypedDesign.example("nfs");
		NativeFile cib = design.file("/cib.xml");
		TypedDesign edited = design.typingInPane(cib, cib.content().text().replaceFirst(MAP,
				"node1.example.com:5;node2.example.com:6"));
		assertEquals(overrides(design), overrides(edited));
		assertEquals(List.of(5L, 1L, 6L, 2L), supplies(edited).stream().map(Psu::getOutlet).toList());
		EditResult later = new ClusterEditor(Designs.LANGUAGE).edit(edited.text,
				root -> EcoreUtil2.getAllContentsOfType(root, Psu.class).getFirst().setOutlet(7L));
		assertTrue(new TypedDesign(Replacement.apply(edited.text, ((EditResult.Edited) later).replacements()))
				.file("/cib.xml").content().text().contains("node1.example.com:7;node2.example.com:6"));
	}

	@Test
	void onlyAnEditOfTheValueSettlesAnOldContradiction() {
		String map = "option pcmk_host_map \"node1.example.com:5;node2.example.com:6\" ";
		String text = TypedDesign.example("nfs").text.replace("at pdu1 { ", "at pdu1 { " + map)
				.replace("    pdu pdu1", "    not-imported lines\n    pdu pdu1");
		ClusterEditor editor = new ClusterEditor(Designs.LANGUAGE);
		EditResult renamed = editor.edit(text, root -> Renames.rename(EcoreUtil2.getAllContentsOfType(root,
				FenceDevice.class).stream().filter(one -> one.getName().equals("pdu1")).findFirst().orElseThrow(),
				"other"));
		String after = Replacement.apply(text, ((EditResult.Edited) renamed).replacements());
		assertTrue(after.contains(map), after);
		assertTrue(Designs.LANGUAGE.validate(after).findings().stream()
				.anyMatch(finding -> finding.code() == Code.OVERRIDE_CONTRADICTS && finding.isError()));
	}

	@Test
	void anotherNameOfADeviceIsNoContradiction() {
		String text = TypedDesign.example("nfs").text.replace("    pdu pdu1", "    configure cib { group files {"
				+ " primitive files_fs { params { device \"/dev/disk/by-label/files\" } } } }\n    pdu pdu1");
		assertFalse(Designs.codes(text).contains("override-contradicts"));
		assertTrue(Designs.codes(text.replace("disk/by-label/files", "sdz1")).contains("override-contradicts"));
	}

	private static List<Psu> supplies(TypedDesign design) {
		return EcoreUtil2.getAllContentsOfType(design.parsed.root().orElseThrow(), Psu.class);
	}

	private static List<NativeEdit.Proposal> proposals(NativeEdit edit) {
		if (edit instanceof NativeEdit.Refused refused) {
			return refused.offers().stream().map(NativeEdit.Offer::proposal).toList();
		}
		return edit instanceof NativeEdit.Proposal proposal ? List.of(proposal) : List.of();
	}

	/** One for each kind of line that has a word of the design. */
	private static List<Edit> edits(TypedDesign design) {
		List<Edit> edits = new ArrayList<>();
		Set<String> kinds = new HashSet<>();
		for (NativeFile file : design.first().files()) {
			String text = file.content().text();
			for (MatchResult value : (text.startsWith("<") ? XML_VALUE : TEXT_VALUE).matcher(text).results().toList()) {
				String next = other(value.group());
				List<String> stated = file.content().originAt(value.end() - 1).stream().flatMap(OneTruthLawTest::words)
						.filter(word -> count(word, next) < count(word, value.group())).distinct().toList();
				String lead = lead(file, value);
				if (!stated.isEmpty() && !lead.matches("#.*|.* id=\"") && kinds.add(file.path().text()
						.replaceAll("[0-9]", "") + lead.replaceAll("id=\"[^\"]*\"|[0-9]", ""))) {
					edits.add(new Edit(file, value, next, stated));
				}
			}
		}
		return edits;
	}

	private static String lead(NativeFile file, MatchResult value) {
		String text = file.content().text();
		return text.substring(text.lastIndexOf('\n', value.start()) + 1, value.start()).stripLeading();
	}

	private static String other(String value) {
		Matcher number = LAST_NUMBER.matcher(value);
		return number.find() ? number.replaceFirst(String.valueOf(Long.parseLong(number.group()) + 3)) : value + "x";
	}

	private static Stream<String> words(Origin origin) {
		return switch (origin) {
			case Origin.Set set -> NodeModelUtils.findNodesForFeature(set.element(), set.feature()).stream()
					.map(node -> NodeModelUtils.getTokenText(node).replaceFirst("(?<=[0-9])/[0-9]+$", "")
							.replace("\"", ""));
			case Origin.Derived derived -> derived.inputs().stream().flatMap(OneTruthLawTest::words);
			case Origin.Default _ -> Stream.empty();
		};
	}

	private static long count(String word, String text) {
		return Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(word) + "(?![A-Za-z0-9])").matcher(text).results()
				.count();
	}

	private static long overrides(TypedDesign design) {
		return EcoreUtil2.eAllContentsAsList(design.parsed.root().orElseThrow()).stream()
				.filter(one -> one instanceof Option || one instanceof ConfigEntry || one instanceof Raw).count();
	}
}
