package org.clusterwright.ui.whatif;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.whatif.Cells;
import org.clusterwright.core.diagram.whatif.FailureTitles;
import org.clusterwright.core.diagram.whatif.Forecast;
import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.CellText;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.viewers.ColumnLabelProvider;
import org.eclipse.jface.viewers.ColumnViewerToolTipSupport;
import org.eclipse.jface.viewers.ITreeContentProvider;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.TreeViewerColumn;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Tree;

/** The matrix of failures. A row that stands for several opens into them. */
final class MatrixTree {
	/** {@code parts} are the names of what fails; a row stands for its first child. */
	private record Item(String label, Matrix.Row row, List<String> parts, List<Item> children) {
		static Item of(Matrix.Row row) {
			List<Item> cases = row.cases().stream()
					.map(c -> new Item(FailureTitles.of(c), row, c.stream().map(Part::name).toList(), List.of()))
					.toList();
			return new Item(row.title(), row, cases.getFirst().parts(), cases.size() > 1 ? cases : List.of());
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Item item && label.equals(item.label) && children.isEmpty() == item.children.isEmpty();
		}

		@Override
		public int hashCode() {
			return label.hashCode();
		}
	}

	/** For the expander and the icon. */
	private static final int INDENT = 44;
	private static final int RESIZE_MILLIS = 60;

	private final TreeViewer viewer;
	private final Runnable rewrap = this::rewrap;
	private int namesWidth;
	private List<Item> items = List.of();
	private boolean updating;

	/** @param chosen gets the parts of all selected rows */
	MatrixTree(Composite parent, Consumer<List<String>> chosen, Consumer<String> opened) {
		viewer = new TreeViewer(parent, SWT.MULTI | SWT.FULL_SELECTION | SWT.H_SCROLL | SWT.V_SCROLL);
		viewer.getTree().setData("org.clusterwright.id", "whatIf.matrix");
		viewer.getTree().setHeaderVisible(true);
		viewer.setUseHashlookup(true);
		viewer.setContentProvider(new Content());
		ColumnViewerToolTipSupport.enableFor(viewer);
		column(Messages.whatIf_failure, SWT.LEFT, this::wrappedLabel, item -> Optional.of(Forecast.severity(item.row().cells().verdict())).filter(s -> s != Severity.INFO).map(Icons::of).orElse(null));
		for (int i = 0; i < Cells.TITLES.size(); i++) {
			int index = i;
			column(Cells.TITLES.get(i), i == Cells.TITLES.size() - 1 ? SWT.RIGHT : SWT.LEFT, item -> item.row().cells().texts().get(index), item -> null);
		}
		viewer.addSelectionChangedListener(e -> {
			if (!updating && !e.getSelection().isEmpty()) {
				chosen.accept(selected());
			}
		});
		viewer.addOpenListener(e -> selected().stream().findFirst().ifPresent(opened));
		viewer.getTree().addListener(SWT.Resize, e -> fit());
		viewer.setInput(this);
	}

	Control control() {
		return viewer.getControl();
	}

	void show(List<Matrix.Row> rows) {
		List<Item> before = items;
		items = rows.stream().map(Item::of).toList();
		if (!texts(before).equals(texts(items))) {
			quietly(viewer::refresh);
			fit();
		}
	}

	/** Selects the rows of the parts that have failed, wherever that was done. */
	void select(Set<String> failed) {
		if (!Set.copyOf(selected()).equals(failed)) {
			List<Item> rows = items.stream().flatMap(i -> i.children().isEmpty() ? Stream.of(i) : i.children().stream()).filter(i -> failed.containsAll(i.parts())).toList();
			quietly(() -> viewer.setSelection(new StructuredSelection(rows), true));
		}
	}

	private static List<Object> texts(List<Item> items) {
		return items.stream().<Object>map(i -> List.of(i.label(), i.row().cells(), i.row().summary(), i.parts(), i.children())).toList();
	}

	private List<String> selected() {
		return Stream.of(viewer.getStructuredSelection().toArray()).flatMap(i -> ((Item) i).parts().stream()).distinct().toList();
	}

	private void quietly(Runnable change) {
		updating = true;
		change.run();
		updating = false;
	}

	/** The cells get the width of their texts, and the names what is left. */
	private void fit() {
		Tree tree = viewer.getTree();
		GC gc = new GC(tree);
		int letter = gc.textExtent("n").x;
		int left = tree.getClientArea().width;
		for (int i = 0; i < Cells.TITLES.size(); i++) {
			int index = i;
			int width = Stream.concat(Stream.of(Cells.TITLES.get(i)), items.stream().map(item -> item.row().cells().texts().get(index))).mapToInt(t -> gc.textExtent(t).x).max().orElse(0);
			tree.getColumn(i + 1).setWidth(width + 2 * letter);
			left -= width + 2 * letter;
		}
		gc.dispose();
		int names = Math.max(16 * letter, left - letter);
		if (names != namesWidth) {
			namesWidth = names;
			tree.getColumn(0).setWidth(names);
			tree.getDisplay().timerExec(RESIZE_MILLIS, rewrap);
		}
	}

	private void rewrap() {
		if (!control().isDisposed()) {
			quietly(viewer::refresh);
		}
	}

	private String wrappedLabel(Item item) {
		GC gc = new GC(control());
		String label = CellText.wrapped(gc, item.label(), namesWidth - INDENT);
		gc.dispose();
		return label;
	}

	private void column(String title, int style, Function<Item, String> text, Function<Item, Image> image) {
		TreeViewerColumn column = new TreeViewerColumn(viewer, style);
		column.getColumn().setText(title);
		column.setLabelProvider(new ColumnLabelProvider() {
			@Override
			public String getText(Object element) {
				return text.apply((Item) element);
			}

			@Override
			public Image getImage(Object element) {
				return image.apply((Item) element);
			}

			@Override
			public String getToolTipText(Object element) {
				Item item = (Item) element;
				return item.row().cases().size() == 1 ? item.row().summary() : item.children().isEmpty() ? null : item.row().label();
			}
		});
	}

	private final class Content implements ITreeContentProvider {
		@Override
		public Object[] getElements(Object input) {
			return items.toArray();
		}

		@Override
		public Object[] getChildren(Object parent) {
			return ((Item) parent).children().toArray();
		}

		@Override
		public Object getParent(Object element) {
			return items.stream().filter(i -> i.children().contains(element)).findFirst().orElse(null);
		}

		@Override
		public boolean hasChildren(Object element) {
			return !((Item) element).children().isEmpty();
		}
	}
}
