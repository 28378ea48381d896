package org.clusterwright.ui.preview;

import java.util.List;

import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.swt.widgets.Control;
import org.eclipse.ui.IWorkbenchActionConstants;
import org.eclipse.ui.IWorkbenchPartSite;
import org.eclipse.ui.menus.IMenuService;

/** Context menus of the pane, filled by plugin.xml. */
final class PaneMenu {
	static final String FILES = "org.clusterwright.ui.generated.files";
	static final String TEXT = "org.clusterwright.ui.generated.text";

	private PaneMenu() {
	}

	static void addTo(Control control, IWorkbenchPartSite site, String id, List<IAction> own) {
		MenuManager menu = new MenuManager(null, id);
		menu.add(new Separator("edit"));
		menu.add(new Separator());
		own.forEach(menu::add);
		menu.add(new Separator(IWorkbenchActionConstants.MB_ADDITIONS));
		IMenuService menus = site.getService(IMenuService.class);
		// This takes a third of the time that the pane needs to open, so it gets a turn of its own.
		control.getDisplay().asyncExec(() -> {
			if (!control.isDisposed()) {
				menus.populateContributionManager(menu, "popup:" + id);
			}
		});
		control.setMenu(menu.createContextMenu(control));
		control.addDisposeListener(e -> {
			menus.releaseContributions(menu);
			menu.dispose();
		});
	}
}
