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

	private PictureMenu() {
	}

	static void create(DiagramCanvas canvas, MenuManager view, DiagramExport export, FailureLayer failures,
			ConstraintBar constraints) {
		MenuManager menu = new MenuManager();
		menu.add(dynamic(parent -> {
			List<IContributionItem> live = canvas.scene().flatMap(scene -> LiveLayers.present()
					.map(layer -> layer.menu(scene, canvas.selected().stream().findFirst()))).orElse(List.of());
			fillWithin(parent, MOST_OF_BOX - live.stream().filter(item -> !item.isSeparator()).count(),
					constraints.getVisible() ? Messages.diagram_constraints : Messages.diagram_whatIfMenu, target -> {
						failures.fill(target);
						constraints.fill(target);
					});
			live.reversed().forEach(item -> item.fill(parent, 0));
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

	/** Puts items at the top of a menu, in a submenu if there are more than it has room for. */
	private static void fillWithin(Menu menu, long room, String label, Consumer<Menu> items) {
		Menu submenu = submenu(menu, label, 0);
		items.accept(submenu);
		int count = submenu.getItemCount();
		if (count <= room) {
			submenu.getParentItem().dispose();
			items.accept(menu);
		}
		if (count > 0 && room < MOST_OF_BOX) {
			new MenuItem(menu, SWT.SEPARATOR, 0);
		}
	}

	private static Menu submenu(Menu parent, String label, int index) {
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
