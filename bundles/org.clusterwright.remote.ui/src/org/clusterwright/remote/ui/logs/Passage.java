package org.clusterwright.remote.ui.logs;

/**
 * Some words of what happened.
 *
 * @param line the number of the line that they lead to; -1 for none
 */
record Passage(Style style, String text, int line) {
	enum Style {
		/** Begins a story of something that is not over yet. */
		TROUBLE,
		/** Begins a story. */
		TITLE,
		/** What came next. */
		STEP,
		/** What an event means, or what to look at. */
		ADVICE,
		/** Heads a part of the answer. */
		SECTION,
		/** Heads the last part, which is folded until it is chosen. */
		FOLD,
		/** A line of a log. */
		QUOTE,
		/** Leads to the design. */
		ELEMENT,
		/** Leads nowhere. */
		PLAIN
	}
}
