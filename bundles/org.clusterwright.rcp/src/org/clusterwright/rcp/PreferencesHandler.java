package org.clusterwright.rcp;

import java.util.Objects;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.preference.PreferenceDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchCommandConstants;
import org.eclipse.ui.dialogs.PreferencesUtil;
import org.eclipse.ui.handlers.HandlerUtil;

/** Opens the preferences at our page, with a tree that is wide enough for the font in use. */
public final class PreferencesHandler extends AbstractHandler {
	private static final int TREE_CHARACTERS = 24;

	@Override
	public Object execute(ExecutionEvent event) {
		String page = Objects.requireNonNullElse(event.getParameter(IWorkbenchCommandConstants.WINDOW_PREFERENCES_PARM_PAGEID), "org.clusterwright.ui.preferences");
		PreferenceDialog dialog = PreferencesUtil.createPreferenceDialogOn(HandlerUtil.getActiveShell(event), page, null, null);
		dialog.getTreeViewer().expandToLevel(2);
		Control tree = dialog.getTreeViewer().getControl();
		int width = new PixelConverter(tree).convertWidthInCharsToPixels(TREE_CHARACTERS);
		Shell shell = dialog.getShell();
		for (Control control = tree; control != shell; control = control.getParent()) {
			if (control.getLayoutData() instanceof GridData data && data.widthHint != SWT.DEFAULT && data.widthHint < width) {
				data.widthHint = width;
			}
		}
		shell.layout(true, true);
		shell.setSize(Math.max(shell.getSize().x, shell.computeSize(SWT.DEFAULT, SWT.DEFAULT).x), shell.getSize().y);
		ThemeLeftovers.clearWhileOpen(shell);
		dialog.open();
		return null;
	}
}
