package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class SurvivalTest {
	@Test
		void failuresHavePlainNames() {
		Matrix matrix = Matrix.singles(Stacks.effective(
				Designs.LANGUAGE.parse(Designs.read("examples/an-clusterA.cluster")).root().orElseThrow()),
				() -> false);
		List<String> titles = matrix.rows().stream().map(Matrix.Row::title).toList();
		assertTrue(titles.containsAll(List.of("any node loses power", "the ifn connection of any node is cut")),
				titles.toString());
		assertEquals(titles, titles.stream().distinct().toList());
	}
}
