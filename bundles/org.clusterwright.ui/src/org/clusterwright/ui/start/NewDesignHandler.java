package org.clusterwright.ui.start;

import java.util.Map;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.ui.handlers.HandlerUtil;

/** New makes a design, without first asking which wizard to use. */
public final class NewDesignHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) {
		WelcomeActions.command("org.eclipse.ui.newWizard", Map.of("newWizardId", "org.clusterwright.ui.newDesign"), HandlerUtil.getActiveWorkbenchWindow(event));
		return null;
	}
}
