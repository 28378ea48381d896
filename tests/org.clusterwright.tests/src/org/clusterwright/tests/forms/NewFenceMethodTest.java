package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.editing.edits.FenceEdits;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class NewFenceMethodTest {
	@Test
	void theHypervisorOfAnotherNodeIsNotProposed() {
		NewDesign draft = new NewDesign(Map.of("template", "postgresql", "machines", "virtual"));
		Cluster cluster = Designs.LANGUAGE.parse(NewDesignReview.of(draft, Designs.LANGUAGE, () -> false).text()).root()
				.orElseThrow();
		List<Node> nodes = Statements.all(cluster, Node.class);
		assertThrows(RefusedEdit.class, () -> FenceEdits.addMethod(nodes.getFirst(), Optional.empty()));
		FenceEdits.addDevice(cluster, "fence_sbd", Optional.empty());
		nodes.forEach(node -> assertEquals("sbd", FenceEdits.addMethod(node, Optional.empty()).getName()));
	}
}
