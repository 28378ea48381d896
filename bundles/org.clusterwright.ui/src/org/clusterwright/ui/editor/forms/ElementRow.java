package org.clusterwright.ui.editor.forms;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ElementPath;
import org.eclipse.jface.viewers.ITreeContentProvider;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.swt.widgets.TreeItem;

/** A row of an {@link ElementTree}: it stays the same row when the text changes elsewhere. */
final class ElementRow {
	private final ElementPath path;
	private final List<ElementRow> children;

	ElementRow(ElementPath path, List<ElementRow> children) {
		this.path = Objects.requireNonNull(path);
		this.children = List.copyOf(children);
	}

	/** Each row, followed by those below it. */
	static Stream<ElementRow> all(List<ElementRow> roots) {
		return roots.stream().flatMap(row -> Stream.concat(Stream.of(row), all(row.children)));
	}

	static List<ElementPath> paths(List<ElementRow> roots) {
		return all(roots).map(ElementRow::path).collect(Collectors.toList());
	}

	/** Gives a viewer new rows. Those that it has already stay open or closed. */
	static void show(TreeViewer viewer, List<ElementRow> roots, Predicate<ElementPath> startsClosed) {
		Map<Object, Boolean> wasClosed = new HashMap<>();
		items(viewer.getTree().getItems()).filter(item -> item.getItemCount() > 0)
				.forEach(item -> wasClosed.put(item.getData(), !item.getExpanded()));
		TreeItem topItem = viewer.getTree().getTopItem();
		Object top = topItem == null ? null : topItem.getData();
		viewer.setInput(roots);
		viewer.expandAll();
		all(roots).filter(row -> wasClosed.getOrDefault(row, startsClosed.test(row.path))).toList().reversed()
				.forEach(row -> viewer.setExpandedState(row, false));
		items(viewer.getTree().getItems()).skip(1).filter(item -> item.getData().equals(top))
				.forEach(viewer.getTree()::setTopItem);
	}

	private static Stream<TreeItem> items(TreeItem[] roots) {
		return Stream.of(roots).flatMap(item -> Stream.concat(Stream.of(item), items(item.getItems())));
	}

	ElementPath path() {
		return path;
	}

	List<ElementRow> children() {
		return children;
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof ElementRow row && row.path.equals(path);
	}

	@Override
	public int hashCode() {
		return path.hashCode();
	}

	/** For a viewer whose input is a list of rows. */
	static final class Contents implements ITreeContentProvider {
		@Override
		public Object[] getElements(Object input) {
			return ((List<?>) input).toArray();
		}

		@Override
		public Object[] getChildren(Object parent) {
			return ((ElementRow) parent).children().toArray();
		}

		@Override
		public Object getParent(Object element) {
			return null;
		}

		@Override
		public boolean hasChildren(Object element) {
			return !((ElementRow) element).children().isEmpty();
		}
	}
}
