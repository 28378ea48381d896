package org.clusterwright.ui.browse;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.editing.browse.DesignContents.Entry;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.RecentDesigns;
import org.eclipse.core.resources.IFile;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.viewers.ColumnViewerToolTipSupport;
import org.eclipse.jface.viewers.DecorationOverlayIcon;
import org.eclipse.jface.viewers.IDecoration;
import org.eclipse.jface.viewers.IElementComparer;
import org.eclipse.jface.viewers.ITreeContentProvider;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.StyledCellLabelProvider;
import org.eclipse.jface.viewers.StyledString;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.ViewerCell;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.widgets.Tree;

/** The rows of the Designs view: files at the top level, and entries below the active one. The widget is touched only when a row has changed. */
final class DesignsTree extends StyledCellLabelProvider implements ITreeContentProvider, IElementComparer {
	private final TreeViewer viewer;
	private final LocalResourceManager images;
	private List<IFile> designs = List.of();
	private Optional<IFile> active = Optional.empty();
	private List<Entry> contents = List.of();

	DesignsTree(TreeViewer viewer) {
		this.viewer = viewer;
		Tree tree = viewer.getTree();
		images = new LocalResourceManager(JFaceResources.getResources(), tree);
		viewer.setComparer(this);
		viewer.setUseHashlookup(true);
		viewer.setContentProvider(this);
		viewer.setLabelProvider(this);
		viewer.setInput(this);
		ColumnViewerToolTipSupport.enableFor(viewer);
		tree.addListener(SWT.Paint, e -> {
			if (designs.isEmpty()) {
				e.gc.drawText(Messages.designs_none, 6, 6, true);
			}
		});
		list();
	}

	/** Sorted by name, so that rows do not jump when the user switches designs. */
	void list() {
		if (viewer.getTree().isDisposed()) {
			return;
		}
		List<IFile> now = Stream.concat(RecentDesigns.all().stream(), active.filter(IFile::exists).stream()).distinct()
				.sorted(Comparator.comparing(IFile::getName).thenComparing(RecentDesigns::folder)).toList();
		if (!now.equals(designs)) {
			designs = now;
			viewer.refresh();
		}
	}

	void activate(Optional<IFile> file) {
		if (!file.equals(active)) {
			show(List.of());
			active = file;
			list();
			if (!viewer.getTree().isDisposed()) {
				viewer.setSelection(new StructuredSelection(file.stream().toList()));
			}
		}
	}

	void show(List<Entry> next) {
		if (next.equals(contents) || viewer.getTree().isDisposed()) {
			return;
		}
		boolean first = contents.isEmpty();
		contents = next;
		active.ifPresent(file -> {
			viewer.refresh(file);
			if (first) {
				viewer.setExpandedState(file, true);
				viewer.setExpandedState(next.getFirst(), true);
				viewer.reveal(file);
			}
		});
	}

	@Override
	public Object[] getElements(Object input) {
		return designs.toArray();
	}

	@Override
	public Object[] getChildren(Object row) {
		return (row instanceof Entry entry ? entry.children() : row.equals(active.orElse(null)) ? contents : List.of()).toArray();
	}

	@Override
	public Object getParent(Object row) {
		return null;
	}

	@Override
	public boolean hasChildren(Object row) {
		return getChildren(row).length > 0;
	}

	@Override
	public boolean equals(Object one, Object other) {
		return Objects.equals(key(one), key(other));
	}

	@Override
	public int hashCode(Object row) {
		return key(row).hashCode();
	}

	private static Object key(Object row) {
		return row instanceof Entry entry ? entry.key() : row;
	}

	@Override
	public void update(ViewerCell cell) {
		if (cell.getElement() instanceof Entry entry) {
			Image plain = Icons.ofKind(entry.kind(), images);
			cell.setImage(entry.worst().map(s -> images.create(new DecorationOverlayIcon(plain, Icons.overlay(s), IDecoration.BOTTOM_LEFT))).orElse(plain));
			label(cell, entry.label(), entry.detail());
		} else if (cell.getElement() instanceof IFile file) {
			boolean ambiguous = designs.stream().filter(other -> other.getName().equals(file.getName())).count() > 1;
			cell.setImage(images.create(Icons.named("cluster")));
			label(cell, file.getFullPath().removeFileExtension().lastSegment(), ambiguous ? file.getParent().getName() : "");
		}
	}

	private static void label(ViewerCell cell, String name, String detail) {
		StyledString text = new StyledString(name).append(detail.isEmpty() ? "" : "  " + detail, StyledString.QUALIFIER_STYLER);
		cell.setText(text.getString());
		cell.setStyleRanges(text.getStyleRanges());
	}

	@Override
	public String getToolTipText(Object row) {
		if (row instanceof Entry entry) {
			return entry.detail().isEmpty() ? null : entry.label() + "  " + entry.detail();
		}
		return RecentDesigns.folder((IFile) row);
	}
}
