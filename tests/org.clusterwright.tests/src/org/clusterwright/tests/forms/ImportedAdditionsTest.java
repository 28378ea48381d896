package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import describes a running cluster, of which it may not know the networks. */
class ImportedAdditionsTest {
	private static String imported(String name) {
		return Designs.read("testdata/released/b2178f8e/imports/" + name + ".cluster");
	}

	private static EditTrial trial(String text, String id, Optional<ElementPath> row, Map<String, String> typed) {
		FormEdit edit = additions().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
		return EditTrial.of(Designs.LANGUAGE, text, edit, row, typed);
	}

	private static Stream<FormEdit> additions() {
		return Stream.of(FormArea.values()).flatMap(page -> FormEdits.of(page).stream()).filter(FormEdit::adds);
	}

	private static List<String> firstLinks(String text) {
		return Stacks.corosync(Designs.effective(text)).orElseThrow().all()
				.flatMap(section -> section.value("ring0_addr").stream()).toList();
	}

	@ParameterizedTest
	@ValueSource(strings = { "apache-drbd", "guests-shared" })
	void noAdditionMovesCorosync(String name) {
		String text = imported(name);
		List<String> before = firstLinks(text);
		assertFalse(before.isEmpty());
		for (FormEdit edit : additions().filter(one -> one.types().apply(Designs.effective(text).design()).isEmpty())
				.toList()) {
			String after = trial(text, edit.id(), Optional.empty(), Map.of("Size of the new disk", "960GB")).text();
			assertEquals(before, firstLinks(after).subList(0, before.size()), edit.id());
		}
	}

	@Test
	void theFirstNetworkIsRefusedWithTheWayOut() {
		String refusal = trial(imported("guests-shared"), "add-network", Optional.empty(), Map.of()).refusal()
				.orElseThrow();
		assertTrue(refusal.contains("corosync would move") && refusal.contains("Import the cluster again"), refusal);
	}

	@Test
	void theFirstNetworkOfAnotherDesignIsOfferedOnlyForCorosync() {
		String text = imported("guests-shared").replaceFirst("imported-from .*", "");
		EditTrial trial = trial(text, "add-network", Optional.empty(), Map.of());
		assertTrue(trial.entries().asked().stream().noneMatch(entry -> entry.label().equals("Used for")));
		assertTrue(trial.entries().message().contains("that corosync uses"));
		assertTrue(trial.text().contains("network cluster 10.30.0.0/24"), trial.text());
	}

	@Test
	void aDrbdResourceReplicatesOverTheAddressesOfTheOthers() {
		EditTrial trial = trial(imported("apache-drbd"), "add-drbdresource", Optional.empty(),
				Map.of("Size of the new disk", "960GB"));
		assertEquals(Optional.empty(), trial.refusal());
		assertEquals(List.of(), trial.errors());
		assertEquals(2, trial.text().lines().filter(line -> line.contains("address 10.11.1.12")).count(), trial.text());
	}

	@ParameterizedTest
	@ValueSource(strings = { "apache-drbd", "postgresql" })
	void aMethodDoesNotCallTheDeviceOfAnotherNode(String name) {
		String text = imported(name);
		Node node = Designs.effective(text).nodes().getFirst().design();
		EditTrial trial = trial(text, "add-fencemethod", Optional.of(ElementPath.of(node)), Map.of());
		assertTrue(trial.refusal().orElseThrow().startsWith("No other device can fence " + node.getName()));
	}
}
