package org.clusterwright.core.document;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.clusterwright.core.document.Block.Check;
import org.clusterwright.core.document.Block.Checks;
import org.clusterwright.core.document.Block.Commands;
import org.clusterwright.core.document.Block.Expected;
import org.clusterwright.core.document.Block.Fields;
import org.clusterwright.core.document.Block.Figure;
import org.clusterwright.core.document.Block.Heading;
import org.clusterwright.core.document.Block.Items;
import org.clusterwright.core.document.Block.Listing;
import org.clusterwright.core.document.Block.Note;
import org.clusterwright.core.document.Block.Paragraph;
import org.clusterwright.core.document.Block.Table;
import org.clusterwright.core.document.Block.Weight;

/** Writes a document from the top to the bottom. Texts are the mark-up of {@link RichText}, but for commands, listings and figures, which are taken as they are. */
public final class DocumentBuilder {

	private static final Pattern BLANK_LINE = Pattern.compile("\\n\\s*\\n");
	private static final Pattern ITEM = Pattern.compile("\\n- ");

	private final List<Block> blocks = new ArrayList<>();

	public DocumentBuilder chapter(String title) {
		return add(new Heading(1, title));
	}

	public DocumentBuilder section(String title) {
		return add(new Heading(2, title));
	}

	/** Paragraphs, apart from each other by an empty line; one whose lines begin with a hyphen is a list. */
	public DocumentBuilder text(String markup) {
		for (String part : paragraphs(markup.strip())) {
			if (part.startsWith("- ")) {
				items(List.of(ITEM.split(part.substring(2))));
			} else {
				add(new Paragraph(RichText.of(part)));
			}
		}
		return this;
	}

	private static String[] paragraphs(String text) {
		// Most texts have no line that starts with white space, and the pattern is slow to find that out.
		for (int at = text.indexOf('\n'); at >= 0 && at + 1 < text.length(); at = text.indexOf('\n', at + 1)) {
			if (text.charAt(at + 1) <= ' ') {
				return BLANK_LINE.split(text);
			}
		}
		return new String[] { text };
	}

	public DocumentBuilder items(List<String> markup) {
		return markup.isEmpty() ? this : add(new Items(markup.stream().map(RichText::of).toList()));
	}

	/** @param where where to type the lines: "On both nodes:" */
	public DocumentBuilder run(String where, String lines) {
		return lines.isBlank() ? this : add(new Commands(RichText.of(where), lines.stripTrailing() + "\n"));
	}

	public DocumentBuilder file(String caption, String text) {
		return add(new Listing(RichText.of(caption), text));
	}

	public DocumentBuilder expect(String caption, String text) {
		return add(new Expected(RichText.of(caption.isEmpty() ? "You should see:" : caption), text.stripTrailing() + "\n"));
	}

	public DocumentBuilder warn(String markup) {
		return add(new Note(Weight.WARNING, RichText.of(markup)));
	}

	public DocumentBuilder note(String markup) {
		return add(new Note(Weight.NOTE, RichText.of(markup)));
	}

	/** The verdict of a report. */
	public DocumentBuilder verdict(boolean passed, String markup) {
		return add(new Note(passed ? Weight.SUCCESS : Weight.FAILURE, RichText.of(markup)));
	}

	/** A table; nothing where it has no rows. */
	public DocumentBuilder table(List<String> head, List<List<String>> rows) {
		return rows.isEmpty() ? this : add(new Table(words(head), rows.stream().map(DocumentBuilder::words).toList()));
	}

	/** Something to tick off for each of the boxes; one behind the other they make one list. */
	public DocumentBuilder check(List<String> boxes, String what) {
		Check check = new Check(words(boxes), RichText.of(what));
		if (!blocks.isEmpty() && blocks.get(blocks.size() - 1) instanceof Checks before) {
			List<Check> all = new ArrayList<>(before.checks());
			all.add(check);
			blocks.set(blocks.size() - 1, new Checks(all));
			return this;
		}
		return add(new Checks(List.of(check)));
	}

	public DocumentBuilder fields(String... names) {
		return add(new Fields(words(List.of(names))));
	}

	public DocumentBuilder figure(String caption, String text) {
		return add(new Figure(RichText.of(caption), text));
	}

	public Document build(String title, String edition) {
		return new Document(title, edition, blocks);
	}

	private static List<RichText> words(List<String> markup) {
		return markup.stream().map(RichText::of).toList();
	}

	private DocumentBuilder add(Block block) {
		blocks.add(block);
		return this;
	}
}
