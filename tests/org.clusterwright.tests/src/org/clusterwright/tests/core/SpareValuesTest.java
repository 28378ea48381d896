package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.SpareValues;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The effective values of the rules are used again, but never by two callers and never after a change. */
class SpareValuesTest {
	private static final String TUTORIAL = Designs.read("examples/an-clusterA.cluster");

	@Test
	void valuesOfTheRulesAreGivenAwayOnce() {
		Cluster design = Designs.LANGUAGE.validate(TUTORIAL).root().orElseThrow();
		SpareValues kept = (SpareValues) design.eResource();
		assertTrue(kept.takeSpare().isPresent());
		assertTrue(kept.takeSpare().isEmpty());
	}

	@Test
	void valuesFollowAChangeAfterTheRules() {
		Cluster design = Designs.LANGUAGE.validate(TUTORIAL).root().orElseThrow();
		Statements.first(design, Node.class).orElseThrow().setName("renamed");
		assertEquals("renamed", Stacks.effective(design).nodes().getFirst().name().value());
	}

	@Test
	void usedValuesMakeTheSameFilesAsFreshOnes() {
		for (StackName stack : StackName.values()) {
			ParsedDesign design = Designs.LANGUAGE.on(stack).validate(TUTORIAL);
			List<String> used = texts(design);
			assertFalse(used.isEmpty());
			assertEquals(texts(design), used, stack.toString());
		}
	}

	private static List<String> texts(ParsedDesign design) {
		Plan plan = (Plan) new Planner().plan(Stacks.effective(design.root().orElseThrow()), List.of());
		return plan.trees().stream().flatMap(tree -> tree.files().stream()).map(file -> file.content().text()).toList();
	}
}
