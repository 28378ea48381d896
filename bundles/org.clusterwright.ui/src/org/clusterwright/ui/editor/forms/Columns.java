package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Layout;
import org.eclipse.ui.forms.widgets.ILayoutExtension;
import org.eclipse.ui.forms.widgets.Section;

/**
 * Columns of a page side by side, wide enough for what is in them; below each other where the page is too narrow for that, as in a small window
 * or with a large font. Each child is a column; its layout data is a weight (Integer), one if absent. A last child with
 * {@link #CONTINUED} goes below the first column, but after all the others when they are stacked.
 */
final class Columns extends Layout implements ILayoutExtension {
	static final Object CONTINUED = new Object();
	/** A first child with this weight lies above the columns. */
	private static final int ACROSS = 0;

	/** The key that marks a single column whose fields should not stretch over a wide window. */
	static final String READABLE = "org.clusterwright.readableWidth";
	private static final int READABLE_CHARACTERS = 100;
	private static final int MARGIN = 10;
	private static final int GAP = 16;
	/** What a section and a table's border take from the width of a column. */
	private static final int TABLE_TRIM = 20;
	private static final int LEAST_PERCENT = 76;
	/** The key under which the content of a section keeps the width that it preferred when it was last measured. */
	private static final String WIDTH = "org.clusterwright.preferredWidth";

	@Override
	protected Point computeSize(Composite composite, int widthHint, int heightHint, boolean flush) {
		if (FirstLayout.isPostponed(composite)) {
			return new Point(0, 0);
		}
		int width = widthHint == SWT.DEFAULT ? computeMaximumWidth(composite, flush) : widthHint;
		int height = arrange(composite, width, flush).values().stream().mapToInt(bounds -> bounds.y + bounds.height).max().orElse(0);
		return new Point(width, heightHint == SWT.DEFAULT ? height + MARGIN : heightHint);
	}

	@Override
	protected void layout(Composite composite, boolean flush) {
		Rectangle area = composite.getClientArea();
		Map<Control, Rectangle> places = arrange(composite, area.width, flush);
		places.forEach((child, bounds) -> {
			sections(child).filter(section -> !section.getVisible() && !section.getLayoutDeferred())
					.forEach(section -> section.setLayoutDeferred(true));
			boolean lowest = places.values().stream().noneMatch(other -> other.x == bounds.x && other.y > bounds.y);
			child.setBounds(area.x + bounds.x, area.y + bounds.y, bounds.width, lowest ? Math.max(bounds.height, area.height - MARGIN - bounds.y) : bounds.height);
			resumeShownSections((Composite) child);
		});
		composite.setTabList(places.keySet().toArray(Control[]::new));
	}

	/** Most sections of a page are hidden. Their layout is deferred until they are shown and have their size. */
	private static void resumeShownSections(Composite column) {
		List<Section> shown = sections(column).filter(Section::getVisible).filter(Section::getLayoutDeferred).toList();
		if (!shown.isEmpty()) {
			column.layout(false);
			shown.forEach(section -> section.setLayoutDeferred(false));
		}
	}

	private static Stream<Section> sections(Control column) {
		return Stream.of(((Composite) column).getChildren()).filter(Section.class::isInstance).map(Section.class::cast);
	}

	/** The bounds of the children, in reading order. */
	private static Map<Control, Rectangle> arrange(Composite composite, int width, boolean flush) {
		List<List<Control>> columns = columns(composite);
		// A single column gets the whole width, whatever it wants.
		int spare = columns.size() == 1 ? -1 : width - 2 * MARGIN - total(columns, flush);
		Map<Control, Rectangle> places = new LinkedHashMap<>();
		if (spare < 0) {
			stack(List.of(composite.getChildren()), MARGIN, MARGIN, Math.min(width - 2 * MARGIN, most(columns)), flush,
					places);
			return places;
		}
		int weights = columns.stream().mapToInt(column -> weight(column.getFirst())).sum();
		List<Control> above = Stream.of(composite.getChildren()).filter(child -> weight(child) == ACROSS).toList();
		int top = stack(above, MARGIN, MARGIN, width - 2 * MARGIN, flush, places);
		int x = MARGIN;
		for (List<Control> column : columns) {
			int share = wanted(column, false) + spare * weight(column.getFirst()) / Math.max(1, weights);
			stack(column, x, top, share, flush, places);
			x += share + GAP;
		}
		return places;
	}

	private static int most(List<List<Control>> columns) {
		if (columns.isEmpty() || columns.getFirst().getFirst().getData(READABLE) == null) {
			return Integer.MAX_VALUE;
		}
		Control column = columns.getFirst().getFirst();
		return Math.max(FormSection.characters(column, READABLE_CHARACTERS), ColumnWidths.needed(column) + TABLE_TRIM);
	}

	/** Returns where the next child would begin. */
	private static int stack(List<Control> children, int x, int top, int width, boolean flush,
			Map<Control, Rectangle> places) {
		int y = top;
		for (Control child : children) {
			int height = child.computeSize(width, SWT.DEFAULT, flush).y;
			places.put(child, new Rectangle(x, y, width, height));
			y += height + GAP;
		}
		return y;
	}

	private static List<List<Control>> columns(Composite composite) {
		List<List<Control>> columns = new ArrayList<>();
		for (Control child : composite.getChildren()) {
			if (child.getLayoutData() == CONTINUED) {
				columns.getFirst().add(child);
			} else if (weight(child) != ACROSS) {
				columns.add(new ArrayList<>(List.of(child)));
			}
		}
		return columns;
	}

	private static int total(List<List<Control>> columns, boolean flush) {
		return GAP * Math.max(0, columns.size() - 1) + columns.stream().mapToInt(column -> wanted(column, flush)).sum();
	}

	/** Columns are rather stacked than a table is cut off. */
	private static int wanted(List<Control> column, boolean flush) {
		int tables = column.stream().mapToInt(ColumnWidths::needed).max().orElse(0);
		return Math.max(preferred(column, flush), tables + TABLE_TRIM);
	}

	/** Hidden sections count too, and titles, which may name the selected row, do not: selecting a row must not rearrange the page. */
	private static int preferred(List<Control> column, boolean flush) {
		return column.stream().flatMap(part -> Stream.of(((Composite) part).getChildren()))
				.mapToInt(child -> preferredWidth(child, flush)).max().orElse(0);
	}

	/** Measuring is slow on GTK, so a hidden section keeps the width that it had. */
	private static int preferredWidth(Control child, boolean flush) {
		Control content = child instanceof Section section ? section.getClient() : child;
		if (child.getVisible() || content.getData(WIDTH) == null) {
			content.setData(WIDTH, content.computeSize(SWT.DEFAULT, SWT.DEFAULT, flush).x);
		}
		return (Integer) content.getData(WIDTH);
	}

	private static int weight(Control child) {
		return child.getLayoutData() instanceof Integer weight ? weight : 1;
	}

	@Override
	public int computeMinimumWidth(Composite parent, boolean changed) {
		if (FirstLayout.isPostponed(parent)) {
			return 0;
		}
		int width = preferred(List.of(parent.getChildren()), changed);
		// Fields and tables are comfortable at what they prefer and usable at less; labels and buttons do not shrink.
		return width * LEAST_PERCENT / 100 + 2 * MARGIN;
	}

	@Override
	public int computeMaximumWidth(Composite parent, boolean changed) {
		return FirstLayout.isPostponed(parent) ? 0 : total(columns(parent), changed) + 2 * MARGIN;
	}
}
