package org.clusterwright.core.document;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Prints blocks as plain text, with a line for each paragraph. What is to be typed or copied is indented. */
public final class TerminalText {
	private static final String INDENT = "    ";

	private TerminalText() {
	}

	public static String of(List<Block> blocks) {
		List<String> lines = new ArrayList<>();
		blocks.forEach(block -> add(block, lines));
		return Escapes.visible(String.join("\n", lines));
	}

	private static void add(Block block, List<String> lines) {
		switch (block) {
			case Block.Heading heading -> lines.add(heading.title());
			case Block.Paragraph paragraph -> lines.add(text(paragraph.words()));
			case Block.Items items -> items.items().forEach(item -> lines.add("- " + text(item)));
			case Block.Commands commands -> addVerbatim(commands.where(), commands.lines(), lines);
			case Block.Listing listing -> addVerbatim(listing.caption(), listing.text(), lines);
			case Block.Expected expected -> addVerbatim(expected.caption(), expected.text(), lines);
			case Block.Figure figure -> addVerbatim(figure.caption(), figure.text(), lines);
			case Block.Note note -> lines.add(MarkdownPage.label(note) + " " + text(note.words()));
			case Block.Table table -> table.rows().forEach(row -> lines.add(INDENT + joined(row, "  ")));
			case Block.Checks checks -> checks.checks().forEach(check -> lines.add("Check"
					+ (check.boxes().isEmpty() ? "" : " for " + joined(check.boxes(), ", ")) + ": "
					+ text(check.what())));
			case Block.Fields _ -> {
				// These are for paper.
			}
		}
	}

	private static void addVerbatim(RichText caption, String text, List<String> lines) {
		lines.add(text(caption));
		text.lines().forEach(line -> lines.add(INDENT + line));
	}

	private static String joined(List<RichText> texts, String separator) {
		return texts.stream().map(TerminalText::text).collect(Collectors.joining(separator));
	}

	private static String text(RichText words) {
		return words.runs().stream()
				.map(run -> run.style() == RichText.Style.REFERENCE ? "\"" + run.text() + "\"" : run.text())
				.collect(Collectors.joining());
	}
}
