package org.clusterwright.core.editing.edits;

import java.util.List;

/**
 * What the user decides about an edit.
 *
 * @param id      stays the same when the edit is worked out again with other answers
 * @param answers the first is the suggested one; none if any text can be typed
 * @param chosen  one of the answers
 */
public record Question(String id, String text, List<String> answers, String chosen) {
	public Question {
		answers = List.copyOf(answers);
	}
}
