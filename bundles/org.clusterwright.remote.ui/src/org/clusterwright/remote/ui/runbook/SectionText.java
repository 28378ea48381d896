package org.clusterwright.remote.ui.runbook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.RunbookStep;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.widgets.Composite;

/** Shows a section of the runbook. The command at the caret is the selected one. */
final class SectionText {
	private static final int MARGIN = 8;

	private final StyledText text;
	private final Runnable selected;
	/** By line of the text. */
	private final Map<Integer, CommandLine> commands = new HashMap<>();
	private final StringBuilder content = new StringBuilder();
	private final List<StyleRange> styles = new ArrayList<>();
	private final List<Integer> paragraphs = new ArrayList<>();
	private int lines;
	/** The widget reports the caret halfway through a change, when its lines cannot be measured yet. */
	private boolean changing;

	/** @param selected called when the selection may have changed */
	SectionText(Composite parent, Runnable selected) {
		this.selected = selected;
		text = new StyledText(parent, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL);
		text.setData("org.clusterwright.id", "runbook.text");
		text.setMargins(MARGIN, 0, MARGIN, MARGIN);
		text.addCaretListener(e -> {
			if (!changing) {
				caretMoved();
			}
		});
		text.addLineBackgroundListener(e -> {
			int line = text.getLineAtOffset(e.lineOffset);
			if (commands.containsKey(line)) {
				e.lineBackground = commandBackground(line == caretLine());
			}
		});
	}

	private void caretMoved() {
		text.redraw();
		selected.run();
	}

	private void change(Runnable change) {
		changing = true;
		change.run();
		changing = false;
	}

	StyledText control() {
		return text;
	}

	Optional<CommandLine> selection() {
		return Optional.ofNullable(commands.get(caretLine()));
	}

	private int caretLine() {
		return text.getLineAtOffset(Math.min(text.getCaretOffset(), text.getCharCount()));
	}

	void show(List<Block> blocks, List<RunbookStep> steps) {
		commands.clear();
		content.setLength(0);
		styles.clear();
		paragraphs.clear();
		lines = 0;
		Iterator<RunbookStep> remaining = steps.iterator();
		blocks.forEach(block -> write(block, remaining));
		change(() -> text.setText(content.toString()));
		text.setStyleRanges(styles.toArray(StyleRange[]::new));
		paragraphs.forEach(line -> text.setLineVerticalIndent(line, MARGIN));
		selected.run();
	}

	/** Notes behind a command where it went, and selects the next one when that is due. */
	void markSent(CommandLine command) {
		commands.entrySet().stream().filter(e -> e.getValue() == command).map(Map.Entry::getKey).findFirst().ifPresent(line -> {
			boolean advance = line == caretLine() && command.leadsOn();
			String note = "  # " + NLS.bind(Messages.sent, String.join(", ", command.sentTo()));
			int end = text.getOffsetAtLine(line) + command.text().length();
			change(() -> text.replaceTextRange(end, text.getLine(line).length() - command.text().length(), note));
			text.setStyleRange(new StyleRange(end, note.length(), Controls.color(palette().good()), null));
			if (advance) {
				text.setSelection(text.getOffsetAtLine(line + 1));
			}
			caretMoved();
		});
	}

	private void write(Block block, Iterator<RunbookStep> steps) {
		switch (block) {
			case Block.Heading heading -> paragraph(heading.title(), RichText.NONE);
			case Block.Paragraph paragraph -> paragraph("", paragraph.words());
			case Block.Items items -> items.items().forEach(item -> paragraph("\u2022 ", item));
			case Block.Checks checks -> checks.checks().forEach(check -> paragraph("\u2022 ", check.what()));
			case Block.Fields fields -> fields.names().forEach(name -> paragraph("\u2022 ", name));
			case Block.Listing listing -> listing(listing.caption(), listing.text());
			case Block.Expected expected -> listing(expected.caption(), expected.text());
			case Block.Figure figure -> listing(figure.caption(), figure.text());
			case Block.Table table -> table.rows().forEach(row -> row(table.head(), row));
			case Block.Note note -> note(note);
			case Block.Commands step -> step(step.where(), steps.next());
		}
	}

	private void note(Block.Note note) {
		if (note.weight() == Block.Weight.WARNING) {
			StyleRange label = append(Messages.warning + " ");
			label.fontStyle = SWT.BOLD;
			label.foreground = Controls.color(palette().alarm());
		}
		paragraph("", note.words());
	}

	private void step(RichText caption, RunbookStep step) {
		paragraphs.add(lines);
		paragraph("", caption);
		for (int i = 0; i < step.lines().size(); i++) {
			commands.put(lines, new CommandLine(step, i));
			code(step.lines().get(i));
		}
	}

	/** One cell to a line, since the view is narrow. */
	private void row(List<RichText> head, List<RichText> cells) {
		if (!commands.containsKey(lines - 1)) {
			paragraphs.add(lines);
		}
		for (int i = 0; i < cells.size(); i++) {
			line(head.get(i).runs().isEmpty() ? "" : head.get(i).text() + ": ", cells.get(i));
		}
	}

	private void listing(RichText caption, String listing) {
		paragraph("", caption);
		listing.lines().forEach(this::code);
	}

	private void paragraph(String label, RichText words) {
		if (!label.isEmpty() || !words.runs().isEmpty()) {
			paragraphs.add(lines);
			line(label, words);
		}
	}

	private void line(String label, RichText words) {
		append(label).foreground = Controls.color(palette().faint());
		for (RichText.Run run : words.runs()) {
			StyleRange style = append(run.text());
			style.font = run.style() == RichText.Style.CODE ? JFaceResources.getTextFont() : null;
			style.fontStyle = run.style() == RichText.Style.STRONG ? SWT.BOLD : run.style() == RichText.Style.REFERENCE ? SWT.ITALIC : SWT.NORMAL;
		}
		endLine();
	}

	private void code(String line) {
		append(line).font = JFaceResources.getTextFont();
		endLine();
	}

	private void endLine() {
		content.append('\n');
		lines++;
	}

	private StyleRange append(String words) {
		StyleRange style = new StyleRange(content.length(), words.length(), null, null);
		if (!words.isEmpty()) {
			styles.add(style);
		}
		content.append(words);
		return style;
	}

	private Color commandBackground(boolean current) {
		return Controls.color(palette() == Palette.DARK ? (current ? 0x264F78 : 0x1E2022) : (current ? 0xC5DEF8 : 0xEEF0F2));
	}

	private Palette palette() {
		return text.getShell().getBackground().getRGB().getHSB()[2] < 0.5 ? Palette.DARK : Palette.LIGHT;
	}
}
