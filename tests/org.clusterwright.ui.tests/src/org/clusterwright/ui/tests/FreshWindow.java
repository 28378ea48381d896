package org.clusterwright.ui.tests;

import java.util.stream.Stream;

import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IPerspectiveDescriptor;
import org.eclipse.ui.IWorkbenchPage;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives each test class the window of a first start, so that their order does not matter. JUnit applies this to every
 * class; see junit-platform.properties.
 */
public final class FreshWindow implements BeforeAllCallback {
	private record Start(Rectangle bounds, boolean isMaximized, IPerspectiveDescriptor perspective) {
	}

	private static Start start;

	@Override
	public void beforeAll(ExtensionContext context) throws CoreException {
		IWorkbenchPage page = Workbench.page();
		Shell shell = Workbench.window().getShell();
		if (start == null) {
			Workbench.settle();
			start = new Start(shell.getBounds(), shell.getMaximized(), page.getPerspective());
		}
		Workbench.forgetDesign();
		page.setPerspective(start.perspective());
		Stream.of(page.getOpenPerspectives()).filter(other -> !other.equals(start.perspective()))
				.forEach(other -> page.closePerspective(other, false, false));
		page.resetPerspective();
		InstanceScope.INSTANCE.getNode("org.clusterwright.ui").remove("beside");
		shell.setMaximized(start.isMaximized());
		if (!start.isMaximized()) {
			shell.setBounds(start.bounds());
		}
		shell.forceActive();
		Workbench.settle();
	}
}
