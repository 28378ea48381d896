package org.clusterwright.tests.assist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.apply.state.WrittenPasswords;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Proposals;
import org.clusterwright.dsl.ide.Renaming;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.Symbol;
import org.clusterwright.dsl.ide.hovers.Hovers;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.results.ResultCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resources and constraints in the editor: completion, hovers, references and mistakes. */
class StatedEditingTest {
	private static final String DESIGN = ResultCase.with("""
			service files { clients 10.0.0.0/24  shared-path /srv/samba  start systemd smb }
			group web {
			    primitive vip IPaddr2 { params ip=10.0.0.50  op monitor interval=10s }
			    primitive site systemd:nginx { op defaults }
			}
			clone dns-clone { primitive dns named { op defaults } }
			order dns-clone then files then web
			colocation web with dns-clone:Started
			location web rule "#uname eq a or #uname eq b" score=5
			location vip prefers a score=10
			""");

	private static String result(EditResult edit) {
		return Replacement.apply(DESIGN, assertInstanceOf(EditResult.Edited.class, edit, edit::toString)
				.replacements());
	}

	private static Symbol symbol(String before) {
		return Symbol.at(Designs.LANGUAGE.parse(DESIGN), DESIGN.indexOf(before) + before.length()).orElseThrow();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			'colo'                                    | colocation
			'order web then f'                        | files
			'order x: (web dn'                        | dns-clone dns
			'order dns-clone:p'                       | dns-clone:promote
			'order web then files kind=O'             | kind=Optional
			'location web avoids '                    | a b
			'primitive x ipaddr2'                     | IPaddr2
			'primitive x Filesystem { params fst'     | fstype=
			'primitive x Dummy { op stop on-fail=fe'  | on-fail=fence
			'clone x { meta inter'                    | interleave=
			'group x { '                              | primitive meta setup
			""")
	void completionKnowsTheNames(String typed, String expected) {
		int at = DESIGN.indexOf("group web");
		String text = DESIGN.substring(0, at) + typed + "\n" + DESIGN.substring(at);
		assertEquals(expected, new Proposals(Designs.LANGUAGE).at(text, at + typed.length()).stream()
				.map(Proposals.Proposal::text).collect(Collectors.joining(" ")));
	}

	@ParameterizedTest
	@CsvSource({ "'colocation ', web, 3", "'web with ', dns-clone, 2", "'clone then ', files, 1", "'prefers ', a, 2" })
	void aNameIsFoundAndRenamedFromItsUse(String before, String name, int uses) {
		Symbol symbol = symbol(before);
		assertEquals(Collections.nCopies(uses, name), symbol.references().stream()
				.map(place -> DESIGN.substring(place.offset(), place.offset() + place.length())).toList());
		assertEquals(DESIGN.replaceAll("\\b" + name + "\\b", "other"),
				result(new Renaming(Designs.LANGUAGE, Designs.LANGUAGE.parse(DESIGN), symbol).edit(DESIGN, "other")));
	}

	@Test
	void anIdCannotBeTakenTwice() {
		assertEquals(Optional.of(Renaming.Problem.DUPLICATE),
				new Renaming(Designs.LANGUAGE, Designs.LANGUAGE.parse(DESIGN), symbol("primitive ")).problem("files"));
	}

	@Test
	void whatNamesARemovedResourceGoesWithIt() {
		GuidedEdit preview = GuidedEdit.of(Designs.LANGUAGE, DESIGN, Map.of(), (cluster, decisions) -> Removal
				.remove(symbol("clone { primitive ").path().find(cluster).orElseThrow(), decisions));
		assertEquals(DESIGN.replaceAll("(?m)^ *(clone|colocation) .*\n", "").replace("dns-clone then ", ""),
				result(preview.result()));
		assertEquals(3, preview.gone().size(), preview.gone()::toString);
	}

	@Test
	void aHoverShowsWhatDefaultsStandsFor() {
		String card = Hovers.at(Designs.LANGUAGE.parse(DESIGN), DESIGN.indexOf("defaults")).orElseThrow().toString();
		assertTrue(card.contains("interval 60, timeout 100"), card);
	}

	@Test
	void aWrittenPasswordIsMasked() {
		String masked = new WrittenPasswords(Designs.LANGUAGE.parse(DESIGN.replace("params ",
				"params passwd=hunter2 "))).maskedText();
		assertFalse(masked.contains("hunter2") || Designs.LANGUAGE.validate(masked).hasErrors(), masked);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			interval=10s   | intervl=10s         | did you mean interval?
			interval=10s   | interval=often      | a time such as
			interval=10s   | interval 10s        | NAME=VALUE
			interval=10s   | interval = 10s      | no spaces
			ip=10.0.0.50   | ip=                 | must follow =
			ip=10.0.0.50   | ip=10.0.0.50 x=a;b  | double quotes
			score=10       | score=10//x         | starts a comment
			params ip      | ip                  | write primitive ID AGENT
			primitive site | primtive site       | did you mean primitive?
			primitive site | primitive vip       | the same ID
			web with       | wbe with            | did you mean web?
			web with       | c inf: web          | A with B
			clone:Started  | clone:promote       | one of Started
			uname eq a     | uname == a          | expected eq
			prefers a      | prefers a=50        | A prefers NODE
			""")
	void aMistakeGetsOneErrorOnItsLine(String right, String wrong, String words) {
		List<Finding> errors = Designs.LANGUAGE.validate(DESIGN.replace(right, wrong)).findings().stream()
				.filter(Finding::isError).toList();
		assertEquals(1, errors.size(), errors::toString);
		assertEquals(DESIGN.substring(0, DESIGN.indexOf(right) + 1).lines().count(), errors.getFirst().place().line());
		assertTrue(errors.getFirst().message().contains(words), errors.getFirst()::message);
	}
}
