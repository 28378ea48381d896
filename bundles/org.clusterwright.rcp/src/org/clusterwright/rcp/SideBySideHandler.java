package org.clusterwright.rcp;

import java.util.List;
import org.clusterwright.ui.preview.PaneHost;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.e4.ui.model.application.ui.MUIElement;
import org.eclipse.e4.ui.model.application.ui.basic.MPart;
import org.eclipse.e4.ui.model.application.ui.basic.MPartSashContainerElement;
import org.eclipse.e4.ui.model.application.ui.basic.MPartStack;
import org.eclipse.e4.ui.workbench.modeling.EModelService;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.HandlerUtil;

/** Opens a second editor on the active design, to the right of the first. Both edit the same text. */
public final class SideBySideHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		IEditorPart first = HandlerUtil.getActiveEditorChecked(event);
		IWorkbenchPage page = first.getSite().getPage();
		try {
			IEditorPart second = page.openEditor(first.getEditorInput(), first.getSite().getId(), true, IWorkbenchPage.MATCH_NONE);
			moveRight(second.getSite().getService(MPart.class), first.getSite().getService(EModelService.class));
			for (IEditorPart editor : List.of(first, second)) {
				((PaneHost) editor).makeRoom();
				page.activate(editor);
			}
			return null;
		} catch (PartInitException e) {
			throw new ExecutionException(e.getMessage(), e);
		}
	}

	private static void moveRight(MPart editor, EModelService model) {
		MUIElement left = editor.getParent();
		MPartStack right = model.createModelElement(MPartStack.class);
		right.getChildren().add(editor);
		right.setSelectedElement(editor);
		model.insert(right, (MPartSashContainerElement) left, EModelService.RIGHT_OF, 0.5f);
	}
}
