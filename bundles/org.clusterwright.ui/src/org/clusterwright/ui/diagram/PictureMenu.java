package org.clusterwright.ui.diagram;

import java.util.List;
import java.util.function.Consumer;

import org.clusterwright.ui.Messages;
import org.eclipse.jface.action.ContributionItem;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.ui.IWorkbenchActionConstants;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.menus.IMenuService;

/** The context menu of a diagram. Other bundles add to it at {@code popup:org.clusterwright.ui.picture}. */
final class PictureMenu {
	private static final String PLACE = "popup:org.clusterwright.ui.picture";
	/** With View and Export, that makes ten. */
	private static final int MOST_OF_BOX = 8;
	/** The editor's diagram has room for two more. */
	private static final int MOST_WITH_EDITS = 10;

	private Consumer<Menu> edits = menu -> {
	};

	PictureMenu(DiagramCanvas canvas, MenuManager view, DiagramExport export, FailureLayer failures,
			ConstraintBar constraints) {
		MenuManager menu = new MenuManager();
		menu.add(dynamic(parent -> {
			List<IContributionItem> live = canvas.scene().flatMap(scene -> LiveLayers.present()
					.map(layer -> layer.menu(scene, canvas.selected().stream().findFirst()))).orElse(List.of());
			long count = live.stream().filter(item -> !item.isSeparator()).count();
			long room = Math.min(MOST_OF_BOX, MOST_WITH_EDITS - count(parent, edits)) - count;
			int predictions = fillWithin(parent, Math.max(1, room),
					constraints.getVisible() ? Messages.diagram_constraints : Messages.diagram_whatIfMenu, target -> {
						failures.fill(target);
						constraints.fill(target);
					});
			if (predictions > 0 && count > 0) {
				new MenuItem(parent, SWT.SEPARATOR, 0);
			}
			live.reversed().forEach(item -> item.fill(parent, 0));
			int added = fillWithin(parent, Math.max(1, MOST_WITH_EDITS - count - predictions),
					Messages.diagram_designMenu, edits);
			if (added > 0 && count + predictions > 0) {
				new MenuItem(parent, SWT.SEPARATOR, added);
			}
		}));
		menu.add(new Separator(IWorkbenchActionConstants.MB_ADDITIONS));
		menu.add(new Separator());
		menu.add(view);
		menu.add(dynamic(parent -> export.fill(submenu(parent, Messages.diagram_exportMenu, parent.getItemCount()))));
		menu.addMenuListener(m -> {
			// It would cover the first items.
			canvas.setToolTipText(null);
			menu.markDirty();
		});
		IMenuService service = PlatformUI.getWorkbench().getService(IMenuService.class);
		service.populateContributionManager(menu, PLACE);
		canvas.setMenu(menu.createContextMenu(canvas));
		canvas.addDisposeListener(e -> {
			service.releaseContributions(menu);
			menu.dispose();
		});
	}

	/** @param items puts what changes the design at the top of a menu */
	void offer(Consumer<Menu> items) {
		edits = items;
	}

	/** Puts items at the top of a menu, in a submenu if there are more than it has room for. Returns how many. */
	private static int fillWithin(Menu menu, long room, String label, Consumer<Menu> items) {
		int count = count(menu, items);
		items.accept(count > room ? submenu(menu, label, 0) : menu);
		return count > room ? 1 : count;
	}

	private static int count(Menu menu, Consumer<Menu> items) {
		Menu trial = submenu(menu, "", 0);
		items.accept(trial);
		int count = trial.getItemCount();
		trial.getParentItem().dispose();
		return count;
	}

	static Menu submenu(Menu parent, String label, int index) {
		MenuItem item = new MenuItem(parent, SWT.CASCADE, index);
		item.setText(label);
		item.setMenu(new Menu(item));
		return item.getMenu();
	}

	private static IContributionItem dynamic(Consumer<Menu> items) {
		return new ContributionItem() {
			@Override
			public void fill(Menu parent, int index) {
				items.accept(parent);
			}

			/** Otherwise only the first of its items survives an update of the menu. */
			@Override
			public boolean isDynamic() {
				return true;
			}
		};
	}
}
