package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.editing.browse.DesignContents;
import org.clusterwright.core.editing.browse.DesignContents.Entry;
import org.clusterwright.core.editing.browse.TextSearch;
import org.clusterwright.core.editing.browse.TextSearch.Hit;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.Outline;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The tree of a design, the search over its files, and the outline of a half-typed text. */
class BrowseTest {
	private static final ParsedDesign TUTORIAL = Designs.LANGUAGE.validate(Designs.tutorial());
	private static final Optional<Plan> PLAN = Optional.of((Plan) new Planner().plan(Designs.effective(Designs.tutorial()), List.of()));

	@Test
	void theTreeGroupsByKindAndIgnoresWhereThingsAreInTheText() {
		List<Entry> tree = DesignContents.of(TUTORIAL, PLAN);
		assertEquals(List.of("Nodes", "Networks", "Fencing", "Storage", "Guests", "Services", "Generated files"), tree.stream().map(Entry::label).toList());
		assertEquals(List.of("vm1", "vm2", "vm3", "vm4"), tree.get(4).children().stream().map(Entry::label).toList());
		assertEquals(tree, DesignContents.of(Designs.LANGUAGE.validate("// moved\n" + Designs.tutorial()), PLAN));
	}

	@Test
	void duplicateNamesGetSeparateRowsAndMarkTheirHeading() {
		Entry nodes = DesignContents.of(Designs.LANGUAGE.validate("cluster c {\n node a\n node a\n}"), Optional.empty()).getFirst();
		assertEquals(2, nodes.children().stream().map(Entry::key).distinct().count());
		assertEquals(Optional.of(Severity.ERROR), nodes.worst());
	}

	@Test
	void aDerivedAddressIsFoundOnTheNodesThatHaveIt() {
		List<String> found = TextSearch.find("10.20.0.2", TUTORIAL.text(), PLAN).stream().map(h -> h.path() + h.files().stream().map(FileRef::node).toList()).toList();
		assertTrue(found.containsAll(List.of("/etc/hosts[an-node01, an-node02]", "/etc/sysconfig/network-scripts/ifcfg-vbr0[an-node02]")), found.toString());
	}

	@Test
	void searchIsLiteralAndPutsExactMatchesFirst() {
		List<Hit> hits = TextSearch.find("a.2", "a.21\r\nax2\r\na.22 A.2", Optional.empty());
		assertEquals(List.of("3:6", "1:1"), hits.stream().map(h -> h.place().line() + ":" + h.place().column()).toList());
	}

	@Test
	void theOutlineSurvivesAHalfTypedWord() {
		ParsedDesign broken = Designs.LANGUAGE.validate(TUTORIAL.text().replace("    network sn", "    bridge\n    network sn"));
		assertTrue(broken.hasSyntaxErrors());
		List<Outline.Item> items = Outline.whileBroken(TUTORIAL, broken).getFirst().children();
		assertEquals(Outline.of(TUTORIAL).getFirst().children(), items);
		items.forEach(item -> assertTrue(broken.text().startsWith(item.label(), item.offset()), item.label()));
	}
}
