package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ElementPath;
import org.eclipse.jface.viewers.ITreeContentProvider;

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
