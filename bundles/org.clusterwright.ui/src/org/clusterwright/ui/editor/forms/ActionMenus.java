package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/**
 * The two menus of a list: Add, and Edit, which is also its context menu. They have only what applies to the selected
 * row. A list to which nothing can be added has no buttons.
 */
final class ActionMenus {
	record Action(String id, String title, BooleanSupplier applies, Runnable run) {
	}

	private static final String ID = "org.clusterwright.id";

	private final ElementTree tree;
	private final List<Action> additions = new ArrayList<>();
	private final List<Action> edits = new ArrayList<>();
	private Button add;

	ActionMenus(ElementTree tree) {
		this.tree = tree;
		tree.control().setMenu(menu(tree.control(), edits));
	}

	void addition(Action action) {
		if (add == null) {
			Composite bar = tree.page().toolkit().createComposite(tree.area());
			bar.moveAbove(null);
			GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(bar);
			RowLayoutFactory.fillDefaults().spacing(4).applyTo(bar);
			add = button(bar, "add-menu", OutlineMessages.add, additions);
			button(bar, "edit-menu", OutlineMessages.edit, edits);
		}
		additions.add(action);
	}

	void edit(Action action) {
		edits.add(action);
	}

	/** Runs the addition of this ID, or the only one. Otherwise it opens the menu. */
	void add(String id) {
		applying(additions).filter(action -> action.id().equals(id) || additions.size() == 1).findFirst()
				.ifPresentOrElse(action -> action.run().run(), () -> {
			if (add != null && add.isEnabled()) {
				open(add);
			}
		});
	}

	private Stream<Action> applying(List<Action> actions) {
		return actions.stream().filter(action -> tree.page().isWritable() && action.applies().getAsBoolean());
	}

	private Button button(Composite bar, String id, String title, List<Action> actions) {
		Button button = tree.page().toolkit().createButton(bar, title + " \u25be", SWT.PUSH);
		button.setData(ID, tree.id() + "." + id);
		button.setMenu(menu(button, actions));
		button.addListener(SWT.Selection, _ -> open(button));
		tree.addRefreshListener(() -> button.setEnabled(applying(actions).findAny().isPresent()));
		return button;
	}

	private static void open(Button button) {
		button.getMenu().setLocation(button.toDisplay(0, button.getSize().y));
		button.getMenu().setVisible(true);
	}

	private Menu menu(Control owner, List<Action> actions) {
		Menu menu = new Menu(owner);
		menu.addListener(SWT.Show, _ -> {
			tree.selectionChanged();
			Stream.of(menu.getItems()).forEach(MenuItem::dispose);
			applying(actions).forEach(action -> {
				MenuItem item = new MenuItem(menu, SWT.PUSH);
				item.setText(action.title());
				item.setData(ID, tree.id() + "." + action.id());
				item.addListener(SWT.Selection, _ -> action.run().run());
			});
		});
		return menu;
	}
}
