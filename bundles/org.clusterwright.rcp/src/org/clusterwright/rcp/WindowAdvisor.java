package org.clusterwright.rcp;

import org.clusterwright.ui.imports.FileDrop;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.swt.dnd.FileTransfer;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IPerspectiveDescriptor;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PerspectiveAdapter;
import org.eclipse.ui.application.ActionBarAdvisor;
import org.eclipse.ui.application.IActionBarConfigurer;
import org.eclipse.ui.application.IWorkbenchWindowConfigurer;
import org.eclipse.ui.application.WorkbenchWindowAdvisor;

/** The window: its size, its bars, its title. */
class WindowAdvisor extends WorkbenchWindowAdvisor {
	private static final Point SIZE = new Point(1440, 800);
	/** The height in pixels of a line of the largest font that SIZE suits. */
	private static final double LINE_HEIGHT = 19;

	private final boolean welcome;

	/** @param welcome whether the first start shows the welcome page: not when there is a file to show */
	WindowAdvisor(IWorkbenchWindowConfigurer configurer, boolean welcome) {
		super(configurer);
		this.welcome = welcome;
	}

	/** An empty editor area gives way to the welcome page with its recent designs. Someone who left in Operate goes on there. */
	@Override
	public void openIntro() {
		IWorkbenchWindow window = getWindowConfigurer().getWindow();
		IWorkbenchPage page = window.getActivePage();
		if (welcome && (page == null || page.getEditorReferences().length == 0 && page.isEditorAreaVisible())) {
			window.getWorkbench().getIntroManager().showIntro(window, false);
		}
	}

	@Override
	public ActionBarAdvisor createActionBarAdvisor(IActionBarConfigurer configurer) {
		return new Menus(configurer);
	}

	@Override
	public void preWindowOpen() {
		IWorkbenchWindowConfigurer window = getWindowConfigurer();
		window.setInitialSize(initialSize(Display.getCurrent()));
		window.setShowCoolBar(true);
		window.setShowStatusLine(true);
		window.setShowProgressIndicator(true);
		window.setShowPerspectiveBar(true);
		window.setTitle(Application.NAME);
		window.addEditorAreaTransfer(FileTransfer.getInstance());
		window.configureEditorAreaDropListener(FileDrop.into(window.getWindow()));
	}

	/** Grows with the font, as far as the monitor allows. */
	private static Point initialSize(Display display) {
		GC gc = new GC(display);
		double scale = Math.max(1, gc.getFontMetrics().getHeight() / LINE_HEIGHT);
		gc.dispose();
		Rectangle monitor = display.getPrimaryMonitor().getClientArea();
		return new Point(Math.min(monitor.width, (int) (SIZE.x * scale)), Math.min(monitor.height, (int) (SIZE.y * scale)));
	}

	/** Resetting a perspective brings the platform's action sets back. */
	@Override
	public void postWindowOpen() {
		IWorkbenchWindow window = getWindowConfigurer().getWindow();
		IMenuManager menuBar = getWindowConfigurer().getActionBarConfigurer().getMenuManager();
		window.addPerspectiveListener(new PerspectiveAdapter() {
			@Override
			public void perspectiveActivated(IWorkbenchPage page, IPerspectiveDescriptor perspective) {
				IdeFeatures.hideActionSets(page, menuBar);
			}

			@Override
			public void perspectiveChanged(IWorkbenchPage page, IPerspectiveDescriptor perspective, String change) {
				if (change.equals(IWorkbenchPage.CHANGE_RESET_COMPLETE)) {
					IdeFeatures.hideActionSets(page, menuBar);
				}
			}
		});
		if (window.getActivePage() != null) {
			IdeFeatures.hideActionSets(window.getActivePage(), menuBar);
		}
		FileDrop.into(window).listenOn(window.getShell());
		FocusKeeper.install(window);
		ProblemColumns.keep(window);
		ViewToolBars.keepInPlace(window.getShell());
		window.getShell().getDisplay().asyncExec(() -> IdeFeatures.disableCommands(window));
	}

	@Override
	public void postWindowCreate() {
		WindowTitle.keep(getWindowConfigurer());
	}
}
