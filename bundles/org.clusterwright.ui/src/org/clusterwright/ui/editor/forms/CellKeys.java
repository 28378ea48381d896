package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.stream.IntStream;

import org.clusterwright.core.editing.properties.Entered;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.viewers.ColumnViewerEditor;
import org.eclipse.jface.viewers.ColumnViewerEditorActivationEvent;
import org.eclipse.jface.viewers.ColumnViewerEditorActivationStrategy;
import org.eclipse.jface.viewers.FocusCellOwnerDrawHighlighter;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.TreeViewerEditor;
import org.eclipse.jface.viewers.TreeViewerFocusCellManager;
import org.eclipse.jface.viewers.ViewerCell;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.widgets.Text;

/** The keys that edit the cells of a table. A pasted column fills the rows below, in one step or not at all. */
final class CellKeys {
	private final ElementTree tree;
	private final boolean isTable;

	/** @param isTable otherwise, no key leads from one cell to another */
	CellKeys(ElementTree tree, boolean isTable) {
		this.tree = tree;
		this.isTable = isTable;
		TreeViewer viewer = tree.viewer();
		ColumnViewerEditorActivationStrategy when = new ColumnViewerEditorActivationStrategy(viewer) {
			@Override
			protected boolean isEditorActivationEvent(ColumnViewerEditorActivationEvent event) {
				return !tree.hasSeveralSelected() && opens(event);
			}
		};
		if (isTable) {
			TreeViewerEditor.create(viewer, new TreeViewerFocusCellManager(viewer,
					new FocusCellOwnerDrawHighlighter(viewer, false)), when, ColumnViewerEditor.TABBING_HORIZONTAL
					| ColumnViewerEditor.TABBING_MOVE_TO_ROW_NEIGHBOR | ColumnViewerEditor.TABBING_VERTICAL
					| ColumnViewerEditor.KEYBOARD_ACTIVATION);
			viewer.getTree().addListener(SWT.KeyDown, e -> {
				if (e.stateMask == SWT.MOD1 && e.keyCode == 'v') {
					pasteAtFocus();
				}
			});
		} else {
			TreeViewerEditor.create(viewer, when, ColumnViewerEditor.DEFAULT);
		}
	}

	private boolean opens(ColumnViewerEditorActivationEvent event) {
		return switch (event.eventType) {
			case ColumnViewerEditorActivationEvent.TRAVERSAL, ColumnViewerEditorActivationEvent.PROGRAMMATIC -> true;
			case ColumnViewerEditorActivationEvent.MOUSE_DOUBLE_CLICK_SELECTION -> isTable;
			case ColumnViewerEditorActivationEvent.KEY_PRESSED -> event.keyCode == SWT.F2 || event.keyCode == SWT.CR
					|| event.keyCode == SWT.KEYPAD_CR;
			default -> false;
		};
	}

	/** Gives the text field of a cell its keys. */
	void adapt(Text field, ElementPath row, ElementColumn column) {
		if (!isTable) {
			return;
		}
		field.addListener(SWT.Verify, e -> {
			List<List<String>> cells = Entered.cells(e.text);
			// A cell gets its own text before it is shown, and that is no paste.
			if (field.getVisible() && cells.stream().mapToInt(List::size).sum() > 1) {
				e.doit = false;
				later(() -> {
					tree.viewer().cancelEditing();
					paste(row, tree.columns().indexOf(column), cells);
				});
			}
		});
		field.addListener(SWT.DefaultSelection, _ -> later(() -> advance(row, column)));
	}

	private void later(Runnable run) {
		tree.control().getDisplay().asyncExec(() -> {
			if (!tree.control().isDisposed()) {
				run.run();
			}
		});
	}

	/** After a good value, Enter opens the cell below if that still lacks one. */
	private void advance(ElementPath row, ElementColumn column) {
		if (tree.typing().at(column.title(), row).flatMap(TypedValues.Typed::reason).isEmpty()) {
			EffectiveCluster cluster = tree.page().state().orElseThrow().effective();
			from(row).stream().skip(1).limit(1).filter(next -> tree.element(next).filter(column::isEditable)
					.filter(one -> column.property().orElseThrow().effective(cluster, one).isEmpty()).isPresent())
					.forEach(next -> tree.viewer().editElement(new ElementRow(next, List.of()), tree.columns()
					.indexOf(column)));
		}
	}

	private List<ElementPath> from(ElementPath row) {
		return tree.paths().stream().dropWhile(path -> !path.equals(row)).toList();
	}

	private void pasteAtFocus() {
		ViewerCell cell = tree.viewer().getColumnViewerEditor().getFocusCell();
		Clipboard clipboard = new Clipboard(tree.control().getDisplay());
		Object copied = clipboard.getContents(TextTransfer.getInstance());
		clipboard.dispose();
		tree.selectionChanged();
		if (copied instanceof String text && tree.page().isWritable()) {
			tree.selected().ifPresent(row -> IntStream.range(cell == null ? 0 : cell.getColumnIndex(), tree.columns()
					.size())
					.filter(index -> tree.columns().get(index).property().isPresent()).limit(1)
					.forEach(index -> paste(row, index, Entered.cells(text))));
		}
	}

	private void paste(ElementPath top, int left, List<List<String>> cells) {
		List<ElementPath> rows = from(top);
		List<ElementColumn> columns = tree.columns().subList(left, tree.columns().size());
		tree.typing().release(columns.getFirst().title(), top);
		tree.page().edit(OutlineMessages.paste, cluster -> {
			if (cells.size() > rows.size()) {
				throw new RefusedEdit(NLS.bind(OutlineMessages.pasteTooLong, cells.size(), rows.size()));
			}
			// A pasted name changes the paths, so all rows are found first.
			List<EObject> elements = rows.stream().limit(cells.size())
					.map(path -> path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone)))
					.toList();
			for (int line = 0; line < cells.size(); line++) {
				write(elements.get(line), columns, cells.get(line), line + 1);
			}
		}, tree.page()::told);
	}

	/** An empty cell leaves the value as it is. */
	private static void write(EObject element, List<ElementColumn> columns, List<String> values, int line) {
		for (int i = 0; i < values.size(); i++) {
			if (values.get(i).isEmpty()) {
				continue;
			}
			if (i >= columns.size() || !columns.get(i).isEditable(element)) {
				throw new RefusedEdit(NLS.bind(OutlineMessages.pasteTooWide, line));
			}
			Entered.write(NLS.bind(OutlineMessages.pasteLine, line, columns.get(i).title()), element, columns.get(i)
					.property().orElseThrow(), values.get(i));
		}
	}
}
