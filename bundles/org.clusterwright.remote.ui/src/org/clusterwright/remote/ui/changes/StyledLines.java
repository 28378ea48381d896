package org.clusterwright.remote.ui.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.preview.PaneColours;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;

/** Collects lines for a read-only text. They may quote a node, so control characters are made visible. */
public final class StyledLines {
	private static final int MARGIN = 6;

	private enum Style {
		PLAIN, HEADING, GOOD, WARNING, ERROR, CODE, FILE, ADDED, REMOVED
	}

	private record Line(Style style, String text) {
	}

	private final List<Line> lines = new ArrayList<>();

	/** @param id for tests */
	public static StyledText createText(Composite parent, String id, String name) {
		StyledText text = new StyledText(parent, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL);
		text.setMargins(MARGIN, MARGIN / 2, MARGIN, MARGIN / 2);
		text.setAlwaysShowScrollBars(false);
		// An overlay scroll bar would hide that the text goes on.
		text.setScrollbarsMode(SWT.NONE);
		wrapAroundScrollBar(text);
		Widgets.identify(text, id, name);
		return text;
	}

	/** GTK sends no resize when the scroll bar appears, so the ends of the lines would stay under it. */
	private static void wrapAroundScrollBar(StyledText text) {
		int[] wrappedAt = { 0 };
		text.addListener(SWT.Paint, event -> {
			if (wrappedAt[0] != text.getClientArea().width) {
				wrappedAt[0] = text.getClientArea().width;
				event.display.asyncExec(() -> {
					if (!text.isDisposed()) {
						text.notifyListeners(SWT.Resize, new Event());
						text.redraw();
					}
				});
			}
		});
	}

	public StyledLines plain(String text) {
		return add(Style.PLAIN, text);
	}

	/** For the message of an exception, which starts in lower case and may lack its period. */
	public StyledLines sentence(String message) {
		return plain(asSentence(message));
	}

	public static String asSentence(String message) {
		// A name such as node1 keeps its case.
		boolean startsWithWord = message.matches("(?s)(the|no|this|an?|all|it|somebody) .*");
		String text = startsWithWord ? Character.toUpperCase(message.charAt(0)) + message.substring(1) : message;
		return text.endsWith(".") || text.contains("\n") ? text : text + ".";
	}

	public StyledLines heading(String text) {
		return add(Style.HEADING, text);
	}

	StyledLines good(String text) {
		return add(Style.GOOD, text);
	}

	public StyledLines warning(String text) {
		return add(Style.WARNING, text);
	}

	public StyledLines error(String text) {
		return add(Style.ERROR, text);
	}

	public StyledLines code(String text) {
		return add(Style.CODE, text);
	}

	/** Adds to a text that shows these lines already. It follows the end unless the user has scrolled up. */
	public void appendCode(String more, StyledText text) {
		boolean isAtEnd = text.getLineIndex(text.getClientArea().height) >= text.getLineCount() - 2;
		StyleRange range = range(Style.CODE, Palette.LIGHT);
		range.start = text.getCharCount();
		int first = lines.size();
		code(more);
		lines.subList(first, lines.size()).forEach(line -> text.append("\n" + line.text()));
		range.length = text.getCharCount() - range.start;
		text.setStyleRange(range);
		text.setData(null);
		if (isAtEnd) {
			text.setTopIndex(text.getLineCount());
		}
	}

	StyledLines diff(String diff) {
		diff.lines().forEach(line -> lines.add(new Line(line.startsWith("--- ") ? Style.FILE
				: line.startsWith("+") ? Style.ADDED : line.startsWith("-") ? Style.REMOVED : Style.CODE,
				VisibleText.of(line))));
		return this;
	}

	private StyledLines add(Style style, String text) {
		String shown = style == Style.CODE ? text : DesktopAdvice.text(text);
		shown.lines().forEach(line -> lines.add(new Line(style, VisibleText.of(line))));
		return this;
	}

	/** Leaves a text that has these lines already as it is, with its selection. Returns whether it has changed. */
	public boolean showIn(StyledText text) {
		if (lines.equals(text.getData())) {
			return false;
		}
		text.setData(List.copyOf(lines));
		text.setText(lines.stream().map(Line::text).collect(Collectors.joining("\n")));
		RGB ground = text.getBackground().getRGB();
		Palette palette = ground.red + ground.green + ground.blue < 3 * 128 ? Palette.DARK : Palette.LIGHT;
		List<StyleRange> ranges = new ArrayList<>();
		for (int i = 0; i < lines.size(); i++) {
			Line line = lines.get(i);
			StyleRange range = range(line.style(), palette);
			range.start = text.getOffsetAtLine(i);
			range.length = line.text().length();
			ranges.add(range);
			if (line.style() == Style.ADDED || line.style() == Style.REMOVED) {
				text.setLineBackground(i, 1, line.style() == Style.ADDED ? PaneColours.added() : PaneColours.removed());
			}
		}
		text.setStyleRanges(ranges.stream().filter(range -> range.length > 0).toArray(StyleRange[]::new));
		return true;
	}

	private static StyleRange range(Style style, Palette palette) {
		StyleRange range = new StyleRange();
		range.font = switch (style) {
			case CODE, ADDED, REMOVED -> JFaceResources.getTextFont();
			case FILE -> JFaceResources.getFontRegistry().getBold(JFaceResources.TEXT_FONT);
			default -> null;
		};
		range.fontStyle = style == Style.PLAIN || range.font != null ? SWT.NORMAL : SWT.BOLD;
		range.foreground = switch (style) {
			case GOOD -> Controls.color(palette.good());
			case WARNING -> Controls.color(palette.caution());
			case ERROR -> Controls.color(palette.alarm());
			default -> null;
		};
		return range;
	}
}
