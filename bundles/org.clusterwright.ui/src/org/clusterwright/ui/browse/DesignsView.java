package org.clusterwright.ui.browse;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.editing.browse.DesignContents;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.clusterwright.ui.preview.GeneratedPane;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.IResourceChangeEvent;
import org.eclipse.core.resources.IResourceChangeListener;
import org.eclipse.core.resources.IResourceDelta;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.program.Program;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.part.FileEditorInput;
import org.eclipse.ui.part.ViewPart;

/** The user's designs. The active one opens up into its nodes, networks, storage, guests and generated files. */
public final class DesignsView extends ViewPart {
	public static final String ID = "org.clusterwright.ui.designs";
	/** The editor comes first, both at start-up and while typing. */
	private static final int PAUSE_MILLIS = 250;

	private final SnapshotFeed feed = new SnapshotFeed(snapshot -> read());
	private final IResourceChangeListener workspace = this::workspaceChanged;
	private Runnable leave = () -> { };
	private Display display;
	private TreeViewer viewer;
	private DesignsTree rows;
	private OpenDesign design;
	private Job reading;

	@Override
	public void createPartControl(Composite parent) {
		display = parent.getDisplay();
		viewer = new TreeViewer(parent, SWT.SINGLE | SWT.H_SCROLL | SWT.V_SCROLL);
		viewer.getTree().setData("org.clusterwright.id", "designs.tree");
		rows = new DesignsTree(viewer);
		viewer.getTree().addListener(SWT.Selection, e -> follow());
		viewer.getTree().addListener(SWT.DefaultSelection, e -> open());
		MenuManager menu = new MenuManager();
		menu.setRemoveAllWhenShown(true);
		menu.addMenuListener(this::fill);
		viewer.getTree().setMenu(menu.createContextMenu(viewer.getTree()));
		ResourcesPlugin.getWorkspace().addResourceChangeListener(workspace, IResourceChangeEvent.POST_CHANGE);
		leave = ActiveDesign.follow(getSite().getPage(), next -> {
			design = next;
			reading = null;
			rows.activate(file());
			feed.follow(next);
		});
	}

	private Optional<IFile> file() {
		return Optional.ofNullable(design).flatMap(OpenDesign::file);
	}

	private void workspaceChanged(IResourceChangeEvent event) {
		if (addsOrRemoves(event.getDelta()) && !display.isDisposed()) {
			display.asyncExec(rows::list);
		}
	}

	private static boolean addsOrRemoves(IResourceDelta delta) {
		return delta.getKind() != IResourceDelta.CHANGED || Stream.of(delta.getAffectedChildren()).anyMatch(DesignsView::addsOrRemoves);
	}

	private void read() {
		ClusterSession session = design.session().orElseThrow();
		ParsedDesign parsed = session.lastReadable().or(session::current).orElseThrow().design();
		Optional<Plan> plan = session.lastPlanned().flatMap(ClusterSnapshot::plan);
		Optional.ofNullable(reading).ifPresent(Job::cancel);
		reading = Job.createSystem(getPartName(), (ICoreRunnable) monitor -> {
			if (session.isBehind()) {
				return;
			}
			Job self = Job.getJobManager().currentJob();
			List<DesignContents.Entry> contents = DesignContents.of(parsed, plan);
			if (!display.isDisposed()) {
				display.asyncExec(() -> {
					if (reading == self) {
						rows.activate(file());
						rows.show(contents);
					}
				});
			}
		});
		reading.schedule(PAUSE_MILLIS);
	}

	private Object selected() {
		return viewer.getStructuredSelection().getFirstElement();
	}

	/** An open editor follows the selection; the focus stays in the tree. */
	private void follow() {
		if (selected() instanceof DesignContents.Entry entry && design instanceof EditedDesign editor) {
			show(entry, editor);
			setFocus();
		}
	}

	private void open() {
		IWorkbenchPage page = getSite().getPage();
		if (selected() instanceof IFile file) {
			DesignFiles.edit(file, page).ifPresent(editor -> page.activate(editor.part()));
		} else if (selected() instanceof DesignContents.Entry entry) {
			if (entry.element().isEmpty() && entry.file().isEmpty()) {
				viewer.setExpandedState(entry, !viewer.getExpandedState(entry));
				return;
			}
			file().flatMap(file -> DesignFiles.edit(file, page)).ifPresent(editor -> {
				// In this order: right after an activation, the Back history ignores jumps.
				show(entry, editor);
				page.activate(editor.part());
			});
		}
	}

	private static void show(DesignContents.Entry entry, EditedDesign editor) {
		entry.file().ifPresent(file -> GeneratedPane.reveal(editor, file, Place.START));
		entry.element().ifPresent(path -> SnapshotFeed.whenChecked(editor, snapshot -> snapshot.root().flatMap(path::find).ifPresent(element -> {
			ElementsInText.place(element, snapshot.design().text()).ifPresent(place -> editor.select(element, place));
		})));
	}

	private void fill(IMenuManager menu) {
		if (selected() != null) {
			menu.add(action(Messages.designs_open, this::open));
		}
		// The rows below a design offer its commands too.
		IFile file = selected() instanceof IFile own ? own : selected() == null ? null : file().orElse(null);
		if (file != null && selected() instanceof DesignContents.Entry entry && entry.key().matches("Nodes(/[^/]*)?")) {
			menu.add(action(Messages.designs_addNode,
					() -> DesignCommands.openAndRun(file, getSite().getPage(), EditedDesign::addNode)));
		}
		if (file != null) {
			DesignCommands.addTo(menu, file, getSite().getPage());
		}
		// Beside a node or a service, Remove would seem to mean that.
		if (selected() instanceof IFile && file.getLocation() != null) {
			menu.add(action(Messages.designs_folder, () -> Program.launch(file.getLocation().removeLastSegments(1).toOSString())));
			menu.add(action(file.isLinked() ? Messages.designs_forget : Messages.designs_delete, () -> remove(file)));
		}
	}

	/** A design outside the workspace is only linked, so its file stays. */
	private void remove(IFile file) {
		IWorkbenchPage page = getSite().getPage();
		String question = NLS.bind(Messages.designs_deleteAsk, file.getLocation());
		boolean agreed = file.isLinked() || DecisionDialog.confirms(getSite().getShell(), file.getName(), question, Messages.designs_delete);
		if (agreed && page.closeEditors(page.findEditors(new FileEditorInput(file), null, IWorkbenchPage.MATCH_INPUT), true)) {
			Job.create(file.getName(), (ICoreRunnable) monitor -> file.delete(IResource.KEEP_HISTORY, monitor)).schedule();
		}
	}

	private static Action action(String text, Runnable work) {
		return new Action(text) {
			@Override
			public void run() {
				work.run();
			}
		};
	}

	@Override
	public void setFocus() {
		viewer.getTree().setFocus();
	}

	@Override
	public void dispose() {
		ResourcesPlugin.getWorkspace().removeResourceChangeListener(workspace);
		leave.run();
		feed.close();
		reading = null;
		super.dispose();
	}
}
