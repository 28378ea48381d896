package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.eclipse.emf.ecore.EObject;

/** Writes values that were entered together, where a refusal has to say which of them it means. */
public final class Entered {
	private Entered() {
	}

	/** @throws RefusedEdit that begins with the label */
	public static void write(String label, EObject element, Property property, String text) {
		check(label, element, property, text);
		if (!property.written(element).equals(Optional.of(text))) {
			property.write(element, text);
		}
	}

	/** @throws RefusedEdit that begins with the label */
	public static void check(String label, EObject element, Property property, String text) {
		Optional<String> complaint = text.isEmpty() ? Optional.of("Enter a value.") : property.complaint(element, text);
		if (complaint.isPresent()) {
			throw new RefusedEdit(label.replaceFirst(":$", "") + ": " + complaint.get());
		}
	}

	/** The cells of a text that was copied from a spreadsheet or a file, row by row. */
	public static List<List<String>> cells(String pasted) {
		return pasted.replaceAll("[\\uFEFF\\u200B]", "").replace('\u00a0', ' ').stripTrailing().lines()
				.map(line -> Stream.of(line.split("\t")).map(cell -> cell.strip().replaceFirst("^\"(.*)\"$", "$1"))
				.toList())
				.toList();
	}
}
