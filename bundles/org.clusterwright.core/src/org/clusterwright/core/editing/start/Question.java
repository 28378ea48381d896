package org.clusterwright.core.editing.start;

import java.util.List;
import java.util.Locale;

/**
 * One thing that a new design needs to know. {@code id} is like {@code node.2.bmc}; {@code value} is the answer, or the proposal while there is none.
 * Questions with a {@code row} are the cells of a table, and their {@code label} is the column. Without {@code choices} any text can be typed.
 */
public record Question(String id, Topic topic, String row, String label, List<Choice> choices, String value) {
	/** The pages of the wizard. */
	public enum Topic {
		CLUSTER, NETWORKS, NICS, FENCING, STORAGE, WORKLOAD;

		public String id() {
			return name().toLowerCase(Locale.ROOT);
		}

		public String title() {
			return QuestionTexts.text("topic." + id());
		}

		public String description() {
			return QuestionTexts.text("topic." + id() + ".help");
		}
	}

	public record Choice(String value, String label) {
	}

	public Question {
		choices = List.copyOf(choices);
	}

	/** About the chosen value, if that has a text of its own. */
	public String help() {
		String key = QuestionTexts.key(id);
		return QuestionTexts.find(key + "." + value + ".help").orElseGet(() -> QuestionTexts.text(key + ".help"));
	}

	/** The label, with the row if there is one. */
	public String title() {
		return row.isEmpty() ? label : row + ", " + label;
	}
}
