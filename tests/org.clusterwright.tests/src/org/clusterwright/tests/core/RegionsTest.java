package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.function.IntFunction;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.junit.jupiter.api.Test;

/** The quick way from places to elements agrees with Xtext's. */
class RegionsTest {
	private static final String TUTORIAL = Designs.read("examples/an-clusterA.cluster");

	@Test
	void everyPlaceHasTheSameElementEitherWay() {
		ParsedDesign design = Designs.LANGUAGE.parse(TUTORIAL);
		IntFunction<Optional<EObject>> elements = Regions.elementsOf(design);
		for (int offset = 0; offset <= TUTORIAL.length(); offset++) {
			assertEquals(Regions.elementAt(design, offset), elements.apply(offset), "at " + offset);
		}
	}
}
