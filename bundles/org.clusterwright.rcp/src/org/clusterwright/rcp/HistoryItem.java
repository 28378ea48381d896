package org.clusterwright.rcp;

import org.clusterwright.ui.preview.FieldFocus;
import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IAction;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.handlers.IHandlerService;

/** Edit's Undo or Redo: the editor's, with the name of its step, unless the focus is in the generated files. */
final class HistoryItem extends Action {
	private final IAction editor;
	private final IWorkbenchWindow window;
	private final String plain;

	HistoryItem(IAction editor, IWorkbenchWindow window) {
		super(editor.getText(), editor.getImageDescriptor());
		this.editor = editor;
		this.window = window;
		plain = editor.getText();
		setId(editor.getId());
		setActionDefinitionId(editor.getActionDefinitionId());
		editor.addPropertyChangeListener(_ -> refresh());
		refresh();
	}

	private boolean inFiles() {
		return FieldFocus.isInGeneratedFiles(window.getWorkbench().getDisplay().getFocusControl());
	}

	void refresh() {
		setText(inFiles() ? plain : editor.getText());
		setEnabled(inFiles() || editor.isEnabled());
	}

	@Override
	public void run() {
		if (!inFiles()) {
			editor.run();
			return;
		}
		try {
			window.getService(IHandlerService.class).executeCommand(getActionDefinitionId(), null);
		} catch (CommandException e) {
			ILog.of(getClass()).error(e.getMessage(), e);
		}
	}
}
