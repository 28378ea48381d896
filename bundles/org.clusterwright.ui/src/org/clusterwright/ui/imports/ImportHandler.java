package org.clusterwright.ui.imports;

import java.util.List;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.ui.handlers.HandlerUtil;

/** File > Import. */
public final class ImportHandler extends AbstractHandler {

	public static final String COMMAND = "org.clusterwright.ui.import";

	@Override
	public Object execute(ExecutionEvent event) {
		ImportWizard.open(HandlerUtil.getActiveWorkbenchWindow(event), List.of());
		return null;
	}
}
