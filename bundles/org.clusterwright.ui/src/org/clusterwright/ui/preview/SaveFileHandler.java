package org.clusterwright.ui.preview;

import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;

/** @deprecated The editor applies edited files when it is saved. With a second handler, Save misses changes of state and stays gray. */
@Deprecated
public final class SaveFileHandler extends AbstractHandler {

	@Override
	public Object execute(ExecutionEvent event) {
		Control focus = Display.getCurrent().getFocusControl();
		if (focus != null && focus.getData(GeneratedPane.WIDGET) instanceof GeneratedPane pane) {
			pane.edited().filter(d -> d.part().isDirty()).ifPresent(design -> {
				if (pane.shown().map(s -> new UnappliedDrafts(design).apply(s.ref())).orElse(true)) {
					design.part().getSite().getPage().saveEditor(design.part(), false);
				}
			});
		}
		return null;
	}
}
