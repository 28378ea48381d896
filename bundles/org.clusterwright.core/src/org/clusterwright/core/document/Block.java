package org.clusterwright.core.document;

import java.util.List;

/** A piece of a document, one below the other. */
public sealed interface Block {
	/** A chapter (level 1) or a section of it (level 2). */
	record Heading(int level, String title) implements Block {
		public Heading {
			if (level < 1 || level > 2) {
				throw new IllegalArgumentException("level " + level);
			}
		}
	}

	record Paragraph(RichText words) implements Block {
	}

	record Items(List<RichText> items) implements Block {
		public Items {
			items = List.copyOf(items);
		}
	}

	/** Lines to type; {@code where} says on which nodes, or in which program. */
	record Commands(RichText where, String lines) implements Block {
	}

	/** A file or a part of it. */
	record Listing(RichText caption, String text) implements Block {
	}

	/** What the screen or a log must show. */
	record Expected(RichText caption, String text) implements Block {
	}

	enum Weight {
		NOTE, WARNING, SUCCESS, FAILURE
	}

	record Note(Weight weight, RichText words) implements Block {
	}

	/** Rows have as many cells as the head. */
	record Table(List<RichText> head, List<List<RichText>> rows) implements Block {
		public Table {
			head = List.copyOf(head);
			rows = rows.stream().map(List::copyOf).toList();
			int columns = head.size();
			if (rows.stream().anyMatch(r -> r.size() != columns)) {
				throw new IllegalArgumentException("a row does not have " + columns + " cells");
			}
		}
	}

	/** Something to tick off, with a box for each name. */
	record Check(List<RichText> boxes, RichText what) {
		public Check {
			boxes = List.copyOf(boxes);
		}
	}

	record Checks(List<Check> checks) implements Block {
		public Checks {
			checks = List.copyOf(checks);
		}
	}

	/** Blanks to fill in by hand. */
	record Fields(List<RichText> names) implements Block {
		public Fields {
			names = List.copyOf(names);
		}
	}

	/** A drawing made of characters. */
	record Figure(RichText caption, String text) implements Block {
	}
}
