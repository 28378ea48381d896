package org.clusterwright.ui.diagram;

import org.eclipse.jface.action.ContributionItem;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.ui.IWorkbenchActionConstants;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.menus.IMenuService;

/** The context menu of a diagram. Other bundles add to it at {@code popup:org.clusterwright.ui.picture}. */
final class PictureMenu {
	private static final String PLACE = "popup:org.clusterwright.ui.picture";

	private PictureMenu() {
	}

	static void create(DiagramCanvas canvas, MenuManager view, DiagramExport export, FailureLayer failures,
			ConstraintBar constraints) {
		MenuManager menu = new MenuManager();
		menu.add(new ContributionItem() {
			@Override
			public void fill(Menu parent, int index) {
				failures.fill(parent);
				constraints.fill(parent);
			}

			@Override
			public boolean isDynamic() {
				return true;
			}
		});
		menu.add(new Separator(IWorkbenchActionConstants.MB_ADDITIONS));
		menu.add(new Separator());
		menu.add(view);
		menu.add(new ContributionItem() {
			@Override
			public void fill(Menu parent, int index) {
				export.fill(parent);
			}

			/** Otherwise only the first of its items survives an update of the menu. */
			@Override
			public boolean isDynamic() {
				return true;
			}
		});
		menu.addMenuListener(m -> menu.markDirty());
		IMenuService service = PlatformUI.getWorkbench().getService(IMenuService.class);
		service.populateContributionManager(menu, PLACE);
		canvas.setMenu(menu.createContextMenu(canvas));
		canvas.addDisposeListener(e -> {
			service.releaseContributions(menu);
			menu.dispose();
		});
	}
}
