package org.clusterwright.core.editing.start;

import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;

/** The labels and help texts in {@code questions.properties}. */
public final class QuestionTexts {
	/** Ends the id of a question that is asked again for a second service. */
	static final String SECOND = "2";
	private static final ResourceBundle TEXTS = ResourceBundle.getBundle("org.clusterwright.core.editing.start.questions", Locale.ROOT, QuestionTexts.class.getClassLoader());

	private QuestionTexts() {
	}

	public static Optional<String> help(String id) {
		return find(key(id) + ".help");
	}

	/** The cells of a column share their texts: {@code node.2.bmc} has those of {@code node.bmc}. */
	static String key(String id) {
		return id.contains(".") ? id.substring(0, id.indexOf('.')) + id.substring(id.lastIndexOf('.')) : id.replaceFirst(SECOND + "$", "");
	}

	static String text(String key) {
		return TEXTS.getString(key);
	}

	static Optional<String> find(String key) {
		return TEXTS.containsKey(key) ? Optional.of(text(key)) : Optional.empty();
	}
}
