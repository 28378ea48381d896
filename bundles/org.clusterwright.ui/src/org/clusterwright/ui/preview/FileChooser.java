package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.ToolBarManager;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.TreeItem;

/**
 * The button that names the shown file, and the list that drops down from it. The list lies over the text and is no
 * window of its own, so the workbench's commands and keys work in it.
 */
final class FileChooser {
	private static final int NARROW = 60;
	private static final int LIST_PERCENT = 70;

	private final Composite bar;
	private final Button button;
	private final Composite list;
	private final PaneHeader header;
	private final PaneTree tree;
	private final Listener outside = this::closeIfOutside;
	private Optional<GeneratedEntry.File> before = Optional.empty();
	private Runnable picked = () -> {
	};

	FileChooser(Composite parent, GeneratedPane pane, Runnable selected) {
		list = new Composite(parent, SWT.BORDER);
		list.setVisible(false);
		GridDataFactory.fillDefaults().exclude(true).applyTo(list);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(list);
		header = new PaneHeader(list, pane.site());
		tree = new PaneTree(list, selected);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(tree.control());
		bar = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(bar);
		GridLayoutFactory.fillDefaults().numColumns(2).margins(3, 2).spacing(3, 0).applyTo(bar);
		button = new Button(bar, SWT.PUSH | SWT.LEFT);
		button.setData("org.clusterwright.id", "generated.chooser");
		GridDataFactory.fillDefaults().grab(true, false).hint(NARROW, SWT.DEFAULT).applyTo(button);
		PaneKeys.track(button, PaneKeys.TREE, pane.site());
		PaneMenu.addTo(button, pane.site(), PaneMenu.FILES, List.of());
		parent.addListener(SWT.Resize, _ -> placeList());
		list.addDisposeListener(_ -> stopWatching());
		listen();
	}

	private void listen() {
		button.addListener(SWT.Selection, _ -> {
			if (list.getVisible()) {
				accept();
			} else {
				open();
			}
		});
		button.addListener(SWT.Traverse, e -> {
			if (e.keyCode == SWT.ARROW_DOWN) {
				e.detail = SWT.TRAVERSE_NONE;
				e.doit = true;
				open();
			}
		});
		header.onWords(tree::filter);
		header.filter().addListener(SWT.KeyDown, e -> {
			if (e.keyCode == SWT.ARROW_DOWN) {
				e.doit = false;
				tree.control().setFocus();
			}
		});
		tree.control().addListener(SWT.MouseUp, e -> {
			TreeItem row = tree.control().getItem(new Point(e.x, e.y));
			if (e.button == 1 && row != null && row.getData() instanceof GeneratedEntry.File) {
				accept();
			}
		});
		header.filter().addListener(SWT.Traverse, this::closeOnKey);
		tree.control().addListener(SWT.Traverse, this::closeOnKey);
	}

	/** Enter keeps the selected file; Esc returns to the one from before. */
	private void closeOnKey(Event key) {
		boolean escape = key.detail == SWT.TRAVERSE_ESCAPE;
		if (escape || key.detail == SWT.TRAVERSE_RETURN && tree.selected().isPresent()) {
			key.detail = SWT.TRAVERSE_NONE;
			key.doit = true;
			before.filter(_ -> escape).ifPresent(file -> {
				header.clearFilter();
				if (tree.listed().contains(file)) {
					tree.select(file);
				}
			});
			accept();
		}
	}

	void addTools(List<IAction> actions) {
		ToolBarManager tools = new ToolBarManager(SWT.FLAT | SWT.RIGHT);
		for (IAction action : actions) {
			ActionContributionItem item = new ActionContributionItem(action);
			tools.add(item);
			// A tool for one kind of file takes no room beside the others.
			action.addPropertyChangeListener(_ -> {
				if (item.isVisible() != (action.isEnabled() || action.isChecked())) {
					item.setVisible(!item.isVisible());
					tools.update(true);
					bar.requestLayout();
				}
			});
		}
		tools.createControl(bar).setData("org.clusterwright.id", "generated.fileTools");
		bar.addDisposeListener(_ -> tools.dispose());
	}

	/** Is run when the user has picked another file from the list. */
	void onPick(Runnable listener) {
		picked = listener;
	}

	PaneHeader header() {
		return header;
	}

	PaneTree tree() {
		return tree;
	}

	/** Names the selected file on the button. */
	void refresh() {
		Optional<GeneratedEntry.File> file = tree.selected();
		String name = file.map(tree.contents()::shortTitle).orElse(Messages.generated_titleNone);
		String label = "\u25be  " + name.replace("&", "&&");
		if (!label.equals(button.getText())) {
			button.setText(label);
		}
		// The tip would cover the filter.
		button.setToolTipText(file.filter(_ -> !list.getVisible()).map(tree.contents()::title)
				.map(title -> title.replace("&", "&&")).orElse(null));
	}

	void setFocus() {
		(list.getVisible() ? header.filter() : button).setFocus();
	}

	private void open() {
		if (!list.getVisible()) {
			before = tree.selected();
			list.setVisible(true);
			placeList();
			list.moveAbove(null);
			refresh();
			tree.control().showSelection();
			list.getDisplay().addFilter(SWT.FocusIn, outside);
			list.getDisplay().addFilter(SWT.MouseDown, outside);
		}
		setFocus();
	}

	private void placeList() {
		if (list.getVisible()) {
			Point room = list.getParent().getSize();
			list.setBounds(0, bar.getSize().y, room.x, room.y * LIST_PERCENT / 100);
		}
	}

	private void closeIfOutside(Event event) {
		if (event.widget instanceof Control control && !control.isDisposed() && control != button
				&& Stream.iterate(control, Objects::nonNull, Control::getParent).noneMatch(list::equals)) {
			close();
		}
	}

	private void accept() {
		button.setFocus();
		close();
	}

	/** Words left in the hidden filter would keep the file from following the selection. */
	private void close() {
		stopWatching();
		list.setVisible(false);
		header.clearFilter();
		tree.selectFile();
		refresh();
		if (!tree.selected().equals(before)) {
			picked.run();
		}
	}

	private void stopWatching() {
		list.getDisplay().removeFilter(SWT.FocusIn, outside);
		list.getDisplay().removeFilter(SWT.MouseDown, outside);
	}
}
