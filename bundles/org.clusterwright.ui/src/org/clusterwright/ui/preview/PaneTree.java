package org.clusterwright.ui.preview;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.Highlighting.Kind;
import org.clusterwright.ui.Colours;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.viewers.DelegatingStyledCellLabelProvider;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;

/** The tree of nodes and files. It is built anew only when there are other nodes or files; else its labels change. */
final class PaneTree {
	private final TreeViewer tree;
	private final GeneratedTree contents;
	private final PaneFilter filter;
	private GeneratedEntry.File preferred;
	/** The file that was selected last; it is selected again when a filter that hid every file lets it through. */
	private GeneratedEntry.File last;
	/** The colour of the labels, while they are grey. */
	private Color fresh;

	PaneTree(Composite parent, Runnable selected) {
		tree = new TreeViewer(parent, SWT.V_SCROLL | SWT.H_SCROLL | SWT.SINGLE);
		tree.getTree().setData("org.clusterwright.id", "generated.tree");
		contents = new GeneratedTree(new LocalResourceManager(JFaceResources.getResources(), tree.getControl()));
		filter = new PaneFilter(contents);
		tree.setUseHashlookup(true);
		tree.setContentProvider(contents);
		tree.setLabelProvider(new DelegatingStyledCellLabelProvider(contents));
		control().addListener(SWT.MouseMove, e -> explain(control().getItem(new Point(e.x, e.y))));
		control().addListener(SWT.Paint, e -> {
			if (filter.isActive() && control().getItemCount() == 0) {
				e.gc.drawText(Messages.generated_noMatch, 6, 6, true);
			}
		});
		tree.addFilter(filter);
		tree.setInput(contents);
		tree.addSelectionChangedListener(e -> {
			selected().ifPresent(f -> last = f);
			selected.run();
		});
		// GTK drops the selection of a row that is folded away.
		control().addListener(SWT.Collapse, e -> {
			if (e.item.getData() instanceof GeneratedEntry.Node node && selected().filter(f -> f.node().equals(node.node())).isPresent()) {
				tree.setSelection(new StructuredSelection(node));
			}
		});
		tree.addDoubleClickListener(e -> {
			Object element = tree.getStructuredSelection().getFirstElement();
			if (element instanceof GeneratedEntry.Node) {
				tree.setExpandedState(element, !tree.getExpandedState(element));
			}
		});
	}

	private void explain(TreeItem item) {
		String tip = item != null && item.getData() instanceof GeneratedEntry.File file ? contents.explain(file).replace("&", "&&") : null;
		if (!Objects.equals(tip, control().getToolTipText())) {
			control().setToolTipText(tip);
		}
	}

	TreeViewer viewer() {
		return tree;
	}

	Tree control() {
		return tree.getTree();
	}

	GeneratedTree contents() {
		return contents;
	}

	Optional<GeneratedEntry.File> selected() {
		return tree.getStructuredSelection().getFirstElement() instanceof GeneratedEntry.File file ? Optional.of(file) : Optional.empty();
	}

	/** Selects a file, if there is one, when the first files come. */
	void prefer(GeneratedEntry.File file) {
		preferred = file;
	}

	/** Null shows none. Where the file that was chosen (null: none) is gone, the one in its place is. */
	void show(Plan plan, FileBadges marks, GeneratedEntry.File chosen, boolean relabel) {
		boolean empty = Stream.of(contents.getElements(null)).noneMatch(contents::hasChildren);
		contents.mark(marks);
		boolean other = contents.show(plan);
		if (other) {
			tree.refresh();
		} else if (plan != null && relabel) {
			update();
		}
		if (plan != null && empty && preferred != null && contents.file(preferred).isPresent()) {
			select(preferred);
		} else if (plan != null && empty) {
			plan.trees().stream().findFirst().ifPresent(t -> {
				tree.expandToLevel(new GeneratedEntry.Node(t.name()), 1);
				// On Debian, the first by name is about apt and not about the cluster.
				contents.files(t.name()).stream().min(Comparator.comparing(f -> !f.path().endsWith("/corosync.conf")))
						.ifPresent(f -> tree.setSelection(new StructuredSelection(f), false));
			});
		} else if (plan != null && chosen != null) {
			contents.inPlaceOf(chosen).ifPresent(this::select);
		}
		keepFileSelected();
	}

	void mark(FileBadges marks) {
		contents.mark(marks);
		if (filter.isOnlyMade()) {
			refilter();
		} else {
			update();
		}
	}

	private void update() {
		update(control().getItems());
	}

	/** GTK measures every row again that is set, which takes seconds for the files of many guests. */
	private void update(TreeItem[] rows) {
		for (TreeItem row : rows) {
			Object entry = row.getData();
			if (entry != null && (!row.getText().equals(contents.getText(entry)) || row.getImage() != contents.getImage(entry))) {
				tree.update(entry, null);
			}
			if (entry instanceof GeneratedEntry.Node) {
				update(row.getItems());
			}
		}
	}

	void filter(String words) {
		filter.setWords(words);
		refilter();
		control().showSelection();
	}

	boolean isOnlyMade() {
		return filter.isOnlyMade();
	}

	void setOnlyMade(boolean only) {
		filter.setOnlyMade(only);
		refilter();
	}

	private void refilter() {
		tree.getTree().setRedraw(false);
		try {
			tree.refresh();
			if (filter.isActive()) {
				tree.expandAll();
			}
		} finally {
			tree.getTree().setRedraw(true);
		}
		keepFileSelected();
	}

	/** Returns from a node's row, which has no text to show, to a file. */
	void selectFile() {
		if (selected().isEmpty()) {
			tree.setSelection(StructuredSelection.EMPTY);
			keepFileSelected();
		}
	}

	/** Where the filter hides the selected file, selects the same file of another node, or else the first one listed. */
	private void keepFileSelected() {
		if (tree.getStructuredSelection().isEmpty()) {
			List<GeneratedEntry.File> listed = listed();
			listed.stream().filter(f -> f.equals(last)).findFirst().or(() -> listed.stream().filter(f -> last != null && f.path().equals(last.path())).findFirst())
					.or(() -> listed.stream().findFirst()).ifPresent(this::select);
		}
	}

	/** The files that the filter lets through. */
	List<GeneratedEntry.File> listed() {
		return contents.files().stream().filter(f -> filter.select(tree, null, f)).toList();
	}

	void select(GeneratedEntry.File file) {
		tree.setSelection(new StructuredSelection(file), true);
	}

	/** Grey, because the design has moved on and has errors. The theme's own colour comes back after that. */
	void setOld(boolean old) {
		if (old && fresh == null) {
			fresh = tree.getTree().getForeground();
			tree.getTree().setForeground(Colours.of(Kind.COMMENT));
		} else if (!old && fresh != null) {
			tree.getTree().setForeground(fresh);
			fresh = null;
		}
	}
}
