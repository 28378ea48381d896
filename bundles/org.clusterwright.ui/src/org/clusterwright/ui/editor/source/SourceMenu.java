package org.clusterwright.ui.editor.source;

import java.util.List;
import java.util.stream.Stream;

import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.ui.texteditor.ITextEditor;
import org.eclipse.ui.texteditor.ITextEditorActionConstants;

/** Shortens the context menu of the source. */
final class SourceMenu {
	private SourceMenu() {
	}

	/** These are in the menu bar, or on the Tab key. */
	static void leaveOutDoubles(IMenuManager menu, ITextEditor editor) {
		List<IAction> unwanted = Stream.of(ITextEditorActionConstants.REVERT_TO_SAVED, ITextEditorActionConstants.SAVE,
				ITextEditorActionConstants.SHIFT_LEFT, ITextEditorActionConstants.SHIFT_RIGHT).map(editor::getAction)
				.toList();
		Stream.of(menu.getItems())
				.filter(item -> item instanceof ActionContributionItem entry && unwanted.contains(entry.getAction()))
				.forEach(menu::remove);
	}

	/** The platform's submenus (Team, Open With, Show In and so on) are about projects and version control. */
	static void leaveOutIdeMenus(Menu menu) {
		menu.addListener(SWT.Show, _ -> {
			for (MenuItem item : menu.getItems()) {
				if (item.getData() instanceof IMenuManager submenu
						&& !String.valueOf(submenu.getId()).startsWith("org.clusterwright.")) {
					item.dispose();
				}
			}
		});
	}
}
