package org.clusterwright.remote.ui.logs;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.Severity;
import org.clusterwright.ui.Waiting;
import org.eclipse.jface.dialogs.InputDialog;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.FileDialog;

/** What users do with the lines of the list: go to the next one of a kind, mark them, take them elsewhere. */
final class LineCommands {
	/** What a clipboard should carry at most. */
	private static final int MOST_COPIED = 200_000;

	private final LogsPanel panel;
	private final LineList list;

	LineCommands(LogsPanel panel, LineList list) {
		this.panel = panel;
		this.list = list;
	}

	/** @param step 1 for forwards, -1 for backwards */
	void nextProblem(int step) {
		go(panel.lines().size() == 0 ? -1 : panel.lines().next(from(step), step, Severity.WARNING));
	}

	void nextEvent(int step) {
		LogLines now = panel.lines();
		int from = from(step);
		go(panel.events().stream().map(e -> indexOf(now, e.line())).filter(i -> i >= 0 && (i - from) * step > 0).min(Comparator.comparingInt(i -> Math.abs(i - from))).orElse(-1));
	}

	/** Where a line is; -1 where it is not listed. */
	static int indexOf(LogLines lines, int number) {
		int index = lines.indexOf(number);
		return index < lines.size() && lines.number(index) == number ? index : -1;
	}

	void nextBookmark(int step) {
		go(panel.bookmarks().next(panel.lines(), from(step), step));
	}

	/** Where nothing is selected, the search begins with what is seen, and at the end when the end is followed. */
	private int from(int step) {
		return list.caret() >= 0 ? list.caret() : step < 0 && list.follows() ? panel.lines().size() : list.place() - (step > 0 ? 1 : 0);
	}

	private void go(int index) {
		if (index >= 0) {
			list.go(index);
		} else {
			list.getDisplay().beep();
		}
	}

	void toggleBookmark() {
		if (list.caret() >= 0) {
			int number = panel.lines().number(list.caret());
			if (panel.bookmarks().note(number) == null) {
				panel.bookmarks().set(number, "");
			} else {
				panel.bookmarks().remove(number);
			}
			panel.marked();
		}
	}

	void note() {
		int number = panel.lines().number(list.caret());
		String before = Optional.ofNullable(panel.bookmarks().note(number)).orElse("");
		InputDialog dialog = new InputDialog(list.getShell(), Messages.note_title, Messages.note_message, before, null);
		if (dialog.open() == Window.OK) {
			panel.bookmarks().set(number, dialog.getValue().strip());
			panel.marked();
		}
	}

	/** What all hosts logged around the selected line. */
	void collect() {
		LogLines now = panel.lines();
		if (now.size() > 0) {
			Collecting.start(panel, now.time(Math.min(list.caret() < 0 ? now.size() - 1 : list.caret(), now.size() - 1)));
		}
	}

	/** @param bare without times, hosts and programs */
	void copy(boolean bare) {
		Point selection = list.selection();
		if (selection == null) {
			return;
		}
		if (selection.y - selection.x >= MOST_COPIED) {
			panel.say(NLS.bind(Messages.copy_tooMany, "%,d".formatted(MOST_COPIED)));
			return;
		}
		LogLines from = panel.lines();
		Waiting.on(Messages.copy_task, cancelled -> {
			StringWriter text = new StringWriter();
			try {
				LineText.write(from, selection.x, selection.y, bare, text, cancelled);
			} catch (IOException e) {
				throw new UncheckedIOException(e);
			}
			return text.toString();
		}).filter(t -> !t.isEmpty()).ifPresent(t -> {
			Clipboard clipboard = new Clipboard(list.getDisplay());
			clipboard.setContents(new Object[] { t }, new Transfer[] { TextTransfer.getInstance() });
			clipboard.dispose();
		});
	}

	/** The selected lines where there are several, else all that are listed. */
	void export() {
		FileDialog dialog = new FileDialog(list.getShell(), SWT.SAVE);
		dialog.setText(Messages.export_title);
		dialog.setFileName("cluster.log");
		dialog.setOverwrite(true);
		String chosen = dialog.open();
		Point selection = list.selection();
		LogLines from = panel.lines();
		if (chosen != null && from.size() > 0) {
			Point part = selection == null || selection.x == selection.y ? new Point(0, from.size() - 1) : selection;
			Waiting.on(Messages.export_task, cancelled -> {
				try (Writer out = Files.newBufferedWriter(Path.of(chosen), StandardCharsets.UTF_8)) {
					LineText.write(from, part.x, part.y, false, out, cancelled);
					return Optional.<String>empty();
				} catch (IOException e) {
					return Optional.of(NLS.bind(Messages.export_failed, chosen, e.getMessage()));
				}
			}).flatMap(p -> p).ifPresent(panel::say);
		}
	}
}
