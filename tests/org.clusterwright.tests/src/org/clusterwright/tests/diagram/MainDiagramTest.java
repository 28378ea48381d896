package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.MainDiagram;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class MainDiagramTest {
	@Test
	void itIsTheStorageUnlessThatSaysThatThereIsNone() throws IOException {
		for (String name : StorageDiagramTest.examples()) {
			EffectiveCluster cluster = Stacks
					.effective(Designs.LANGUAGE.parse(Designs.read(name)).root().orElseThrow());
			boolean hasDisks = StorageDiagram.of(cluster, DiagramOptions.ALL).scene().boxes().stream()
					.noneMatch(box -> box.text().contains("no disks"));
			assertEquals(hasDisks, MainDiagram.isStorage(cluster), name);
			assertEquals(hasDisks, StorageDiagram.drew(MainDiagram.arrangements(cluster).getFirst()), name);
		}
	}

	/** The wizard draws while the user types. */
	@Test
	void aNewDesignIsDrawnDespiteAWrongAnswer() {
		List<Question> questions = new NewDesign(Map.of()).questions();
		for (Question question : questions.stream().filter(one -> one.choices().isEmpty()).toList()) {
			for (String answer : List.of("", "node1")) {
				EffectiveCluster cluster = Stacks.effective(NewDesignReview
						.of(new NewDesign(Map.of(question.id(), answer)), Designs.LANGUAGE, () -> true).design().root()
						.orElseThrow());
				assertFalse(MainDiagram.arrangements(cluster).isEmpty(), question.id());
				assertFalse(MainDiagram.ofNetwork(cluster).isEmpty(), question.id());
			}
		}
	}
}
