package org.clusterwright.ui.start;

import org.clusterwright.ui.wizards.NewDesignWizard;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.ui.handlers.HandlerUtil;

/** New makes a design, without first asking which wizard to use. */
public final class NewDesignHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) {
		new NewDesignWizard().createDialog(HandlerUtil.getActiveWorkbenchWindow(event).getShell()).open();
		return null;
	}
}
