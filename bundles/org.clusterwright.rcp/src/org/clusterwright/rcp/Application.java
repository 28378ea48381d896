package org.clusterwright.rcp;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;

import org.eclipse.core.runtime.FileLocator;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.Platform;
import org.eclipse.equinox.app.IApplication;
import org.eclipse.equinox.app.IApplicationContext;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.service.datalocation.Location;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.PlatformUI;
import org.osgi.framework.FrameworkUtil;

/** Starts the workbench on the workspace, which no other instance may have open. */
public class Application implements IApplication {
	static final String NAME = "Clusterwright";

	@Override
	public Object start(IApplicationContext context) {
		// Java's own painting makes our pictures and icons and nothing on the screen; with a connection to the display of its own it can crash when that goes.
		System.setProperty("java.awt.headless", "true");
		// A library of the RPM export would say that nobody reads its log. What would lead it to one (SPI Fly) costs a twentieth of each start.
		System.setProperty("slf4j.internal.verbosity", "ERROR");
		// By default, disabled icons are light gray, which in the dark theme is brighter than the enabled ones.
		System.setProperty("org.eclipse.swt.image.disablement", "desaturated");
		addGtkStyles();
		Display.setAppName(NAME);
		Display display = PlatformUI.createDisplay();
		WineLinks.install(display);
		try {
			Location workspace = Platform.getInstanceLocation();
			if (!locked(workspace)) {
				context.applicationRunning();
				MessageDialog.openError(null, NAME, NLS.bind(Messages.start_workspaceInUse, workspace.getURL()));
				return EXIT_OK;
			}
			List<Path> files = StartFiles.of((String[]) context.getArguments().get(IApplicationContext.APPLICATION_ARGS));
			int result = PlatformUI.createAndRunWorkbench(display, advisor(files));
			return result == PlatformUI.RETURN_RESTART ? EXIT_RESTART : EXIT_OK;
		} finally {
			display.dispose();
		}
	}

	/** SWT reads the file when the display is created. One that the user has named stays. */
	private static void addGtkStyles() {
		if (!Platform.WS_GTK.equals(Platform.getWS())) {
			return;
		}
		try {
			URL styles = FileLocator.toFileURL(FrameworkUtil.getBundle(Application.class).getEntry("gtk.css"));
			System.getProperties().putIfAbsent("org.eclipse.swt.internal.gtk.cssFile", styles.getPath());
		} catch (IOException e) {
			ILog.of(Application.class).warn("The tool bars keep the spacing of the desktop's theme", e);
		}
	}

	Advisor advisor(List<Path> files) {
		return new Advisor(files);
	}

	private static boolean locked(Location workspace) {
		try {
			// Only who asks where it is gets the usual one when the user named none.
			return workspace.getURL() != null && workspace.lock();
		} catch (IOException e) {
			ILog.of(Application.class).error("The workspace cannot be locked: " + workspace.getURL(), e);
			return false;
		}
	}

	@Override
	public void stop() {
		if (PlatformUI.isWorkbenchRunning()) {
			IWorkbench workbench = PlatformUI.getWorkbench();
			workbench.getDisplay().syncExec(workbench::close);
		}
	}
}
