package org.clusterwright.ui.start;

import java.util.List;
import java.util.Map;

import org.clusterwright.core.editing.start.Template;
import org.clusterwright.practice.PracticeHost;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.RecentDesigns;
import org.clusterwright.ui.help.GuideView;
import org.clusterwright.ui.help.HelpView;
import org.clusterwright.ui.imports.ImportWizard;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.clusterwright.ui.wizards.ExamplesWizard;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.dialogs.ErrorDialog;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.ui.IEditorReference;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IWorkbenchCommandConstants;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartReference;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.intro.IIntroManager;
import org.eclipse.ui.part.IntroPart;

/** What a user sees first: the ways in and the recent designs, beside the examples. Plain widgets, no browser. */
public final class WelcomePart extends IntroPart {
	private static final int MOST_RECENT = 4;
	private static final int GAP = 8;

	/** Whatever is opened to work with takes the place of this page. */
	private final IPartListener2 opening = new IPartListener2() {
		@Override
		public void partOpened(IWorkbenchPartReference part) {
			makeWay(part);
		}

		@Override
		public void partBroughtToTop(IWorkbenchPartReference part) {
			makeWay(part);
		}
	};
	private Control first;

	@Override
	public void createPartControl(Composite parent) {
		Composite page = new Composite(parent, SWT.NONE);
		page.setData("org.clusterwright.id", "welcome");
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(0, 0).applyTo(page);
		WelcomeSidebar sidebar = new WelcomeSidebar(page);
		sidebar.title(Messages.welcome_title, Messages.welcome_subtitle);
		start(sidebar);
		others(sidebar);
		recent(sidebar);
		sidebar.space(GAP, true);
		sidebar.row("cluster", "close", Messages.welcome_close, "", this::close).setToolTipText(Messages.welcome_again);
		new ExampleGallery(page, this::open);
		PlatformUI.getWorkbench().getHelpSystem().setHelp(page, "org.clusterwright.ui.welcome");
		page.getDisplay().asyncExec(() -> {
			if (!page.isDisposed() && window().getActivePage() != null) {
				IWorkbenchPage workbenchPage = window().getActivePage();
				workbenchPage.addPartListener(opening);
				page.addDisposeListener(e -> workbenchPage.removePartListener(opening));
			}
		});
	}

	private void makeWay(IWorkbenchPartReference part) {
		if (part instanceof IEditorReference || part.getId().equals(HelpView.ID) || part.getId().equals(GuideView.ID)) {
			window().getShell().getDisplay().asyncExec(this::close);
		}
	}

	private void start(WelcomeSidebar sidebar) {
		first = sidebar.button("live", "connect", Messages.welcome_connect, Messages.welcome_connectText,
				() -> run("org.clusterwright.remote.ui.connectToCluster"));
		sidebar.button("design", "newDesign", Messages.welcome_newDesign, Messages.welcome_newDesignText,
				() -> run("org.clusterwright.ui.createDesign"));
		if (PracticeHost.whyImpossible().isEmpty()) {
			sidebar.button("node", "practice", Messages.welcome_practice, Messages.welcome_practiceText,
					() -> withExample("org.clusterwright.remote.ui.practice.start", Map.of()));
		} else {
			sidebar.button("what-if", "whatIf", Messages.welcome_whatIf, Messages.welcome_whatIfText,
					() -> withExample(IWorkbenchCommandConstants.PERSPECTIVES_SHOW_PERSPECTIVE,
							Map.of(IWorkbenchCommandConstants.PERSPECTIVES_SHOW_PERSPECTIVE_PARM_ID,
									"org.clusterwright.rcp.whatIf")));
		}
	}

	private void others(WelcomeSidebar sidebar) {
		sidebar.space(GAP, false);
		sidebar.row("file", "openFile", Messages.welcome_openFile, "", () -> run("org.clusterwright.rcp.openFile"));
		sidebar.row("import", "import", Messages.welcome_import, "", () -> ImportWizard.open(window(), List.of()))
				.setToolTipText(Messages.welcome_importText);
		sidebar.row("step", "tour", Messages.welcome_tour, "", () -> run("org.clusterwright.ui.startTour"))
				.setToolTipText(Messages.welcome_tourText);
	}

	private void run(String command) {
		WelcomeActions.command(command, Map.of(), window());
	}

	private void recent(WelcomeSidebar sidebar) {
		List<IFile> designs = RecentDesigns.all().stream().limit(MOST_RECENT).toList();
		if (!designs.isEmpty()) {
			sidebar.heading(Messages.welcome_recent);
		}
		for (IFile file : designs) {
			Control row = sidebar.row("design", "recent", file.getName(), RecentDesigns.folder(file), () -> {
				IWorkbenchPage page = window().getActivePage();
				close();
				DesignFiles.edit(file, page);
			});
			row.setToolTipText(RecentDesigns.folder(file).replace("&", "&&"));
			if (file.equals(designs.getFirst())) {
				first = row;
			}
		}
	}

	static void dismiss() {
		if (PlatformUI.getWorkbench().getIntroManager().getIntro() instanceof WelcomePart welcome) {
			welcome.close();
		}
	}

	private void withExample(String command, Map<String, String> parameters) {
		IWorkbenchWindow window = window();
		if (open(new ExampleDesign(Template.GUESTS.id()))) {
			WelcomeActions.command(command, parameters, window);
		}
	}

	/** Returns whether the example could be opened. */
	private boolean open(ExampleDesign example) {
		IWorkbenchPage page = window().getActivePage();
		try {
			close();
			ExamplesWizard.openInDesignFolder(example, page);
			DesignFiles.showOverview(page.getActiveEditor());
			return true;
		} catch (CoreException e) {
			ILog.of(getClass()).log(e.getStatus());
			ErrorDialog.openError(page.getWorkbenchWindow().getShell(), Messages.welcome_title, null, e.getStatus());
			return false;
		}
	}

	private IWorkbenchWindow window() {
		return getIntroSite().getWorkbenchWindow();
	}

	/** Gives the room back first: the page fills the window, and what lies behind would stay hidden. */
	private void close() {
		IIntroManager intros = PlatformUI.getWorkbench().getIntroManager();
		if (intros.getIntro() == this) {
			intros.setIntroStandby(this, true);
			intros.closeIntro(this);
		}
	}

	@Override
	public void standbyStateChanged(boolean standby) {
		// The page is the same beside an editor.
	}

	@Override
	public String getTitle() {
		return Messages.welcome_tab;
	}

	@Override
	public void setFocus() {
		if (first != null && !first.isDisposed()) {
			first.setFocus();
		}
	}
}
