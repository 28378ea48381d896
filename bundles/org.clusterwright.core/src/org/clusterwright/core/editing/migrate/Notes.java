package org.clusterwright.core.editing.migrate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.findings.Lines;
import org.eclipse.emf.ecore.EObject;

/** Collects notes about the elements of a text. */
final class Notes {
	private final Lines lines;
	private final List<MigrationNote> all = new ArrayList<>();

	Notes(String text) {
		lines = new Lines(text);
	}

	void add(MigrationNote.Kind kind, EObject element, String topic, String text) {
		add(kind, Regions.of(element).map(Regions.Region::offset).orElse(0), topic, text);
	}

	void add(MigrationNote.Kind kind, int offset, String topic, String text) {
		all.add(new MigrationNote(kind, lines.place(offset, 0), topic, text));
	}

	List<MigrationNote> sorted() {
		return all.stream().distinct().sorted(Comparator.comparing(MigrationNote::kind).thenComparingInt(n -> n.place().offset())).toList();
	}
}
