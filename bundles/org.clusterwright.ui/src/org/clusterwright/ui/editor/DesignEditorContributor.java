package org.clusterwright.ui.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormHistoryAction;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.ui.IActionBars;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.actions.ActionFactory;
import org.eclipse.ui.part.MultiPageEditorActionBarContributor;
import org.eclipse.ui.texteditor.BasicTextEditorActionContributor;
import org.eclipse.ui.texteditor.IStatusField;
import org.eclipse.ui.texteditor.ITextEditor;
import org.eclipse.ui.texteditor.ITextEditorActionConstants;

/**
 * Gives the source page the text editor's menu entries and keys while it is in front, and form pages undo and redo of the same history. Other keys
 * of a form page are those of the widget that has the focus.
 */
public final class DesignEditorContributor extends MultiPageEditorActionBarContributor {
	/** "Insert" and "Writable" would take the room that messages need in the status line. */
	private static final List<String> UNWANTED = List.of(ITextEditorActionConstants.STATUS_CATEGORY_INPUT_MODE, ITextEditorActionConstants.STATUS_CATEGORY_ELEMENT_STATE);

	private final BasicTextEditorActionContributor text = new BasicTextEditorActionContributor() {
		/** Its five entries would make Edit too long. Their keys work without them. */
		@Override
		public void contributeToMenu(IMenuManager menu) {
		}
	};
	private final List<FormHistoryAction> history = new ArrayList<>();
	private DesignEditor editor;

	@Override
	public void init(IActionBars bars, IWorkbenchPage page) {
		super.init(bars, page);
		text.init(bars, page);
		UNWANTED.forEach(bars.getStatusLineManager()::remove);
	}

	@Override
	public void setActiveEditor(IEditorPart part) {
		editor = part instanceof DesignEditor design ? design : null;
		super.setActiveEditor(part);
	}

	@Override
	public void setActivePage(IEditorPart page) {
		leaveForm();
		text.setActiveEditor(page);
		for (String id : List.of(ITextEditorActionConstants.NEXT, ITextEditorActionConstants.PREVIOUS)) {
			getActionBars().setGlobalActionHandler(id, page instanceof ITextEditor source ? source.getAction(id) : null);
		}
		if (editor != null && editor.source() != null) {
			getActionBars().setGlobalActionHandler(ITextEditorActionConstants.REVERT, editor.source().getAction(ITextEditorActionConstants.REVERT));
		}
		if (page == null) {
			clearPlace();
		}
		Optional<DesignFormPage> form = editor == null ? Optional.empty() : editor.formPage().or(() -> page == null ? firstForm() : Optional.empty());
		form.ifPresent(f -> {
			offer(f, ActionFactory.UNDO, false);
			offer(f, ActionFactory.REDO, true);
		});
		getActionBars().updateActionBars();
	}

	/** The diagram borrows its undo and redo, since all pages have one history. */
	private Optional<DesignFormPage> firstForm() {
		return Optional.ofNullable((DesignFormPage) editor.findPage("org.clusterwright.ui.page.overview"));
	}

	/** A page that is no text has no line and column to show, and the text's are not its. */
	private void clearPlace() {
		if (getActionBars().getStatusLineManager().find(ITextEditorActionConstants.STATUS_CATEGORY_INPUT_POSITION) instanceof IStatusField status) {
			status.setText("");
		}
	}

	private void offer(DesignFormPage page, ActionFactory command, boolean redo) {
		FormHistoryAction.of(page, redo).ifPresent(action -> {
			action.setActionDefinitionId(command.getCommandId());
			history.add(action);
			getActionBars().setGlobalActionHandler(command.getId(), action);
		});
	}

	private void leaveForm() {
		if (!history.isEmpty()) {
			getActionBars().setGlobalActionHandler(ActionFactory.UNDO.getId(), null);
			getActionBars().setGlobalActionHandler(ActionFactory.REDO.getId(), null);
			history.forEach(FormHistoryAction::close);
			history.clear();
		}
	}

	@Override
	public void dispose() {
		leaveForm();
		text.dispose();
		super.dispose();
	}
}
