package org.clusterwright.ui.browse;

import java.util.List;
import java.util.function.Consumer;

import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.core.commands.Command;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.core.commands.NotEnabledException;
import org.eclipse.core.commands.NotHandledException;
import org.eclipse.core.commands.common.NotDefinedException;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;

/** The commands that the context menu of a design offers. They act on the active design, so each opens it first. */
final class DesignCommands {
	/** The last two are missing from a product without the views of the running cluster. */
	private static final List<String> IDS = List.of("org.clusterwright.ui.generate",
			"org.clusterwright.ui.exportBundles", "org.clusterwright.remote.ui.planChanges",
			"org.clusterwright.remote.ui.practice.start");

	private DesignCommands() {
	}

	static void addTo(IMenuManager menu, IFile file, IWorkbenchPage page) {
		menu.add(new Separator());
		for (String id : IDS) {
			Command command = page.getWorkbenchWindow().getService(ICommandService.class).getCommand(id);
			try {
				menu.add(new Action(command.getName()) {
					@Override
					public void run() {
						openAndRun(file, page, editor -> execute(id, editor, page));
					}
				});
			} catch (NotDefinedException absent) {
				break;
			}
		}
		menu.add(new Separator());
	}

	static void openAndRun(IFile file, IWorkbenchPage page, Consumer<EditedDesign> command) {
		DesignFiles.edit(file, page).ifPresent(editor -> {
			page.activate(editor.part());
			// Later, so that the other listeners have seen the design before a command asks them.
			SnapshotFeed.whenChecked(editor, _ -> Display.getCurrent().asyncExec(() -> {
				if (page.getActiveEditor() == editor.part()) {
					command.accept(editor);
				}
			}));
		});
	}

	private static void execute(String id, EditedDesign editor, IWorkbenchPage page) {
		try {
			page.getWorkbenchWindow().getService(IHandlerService.class).executeCommand(id, null);
		} catch (NotEnabledException | NotHandledException e) {
			editor.complain(Messages.designs_unavailable);
		} catch (ExecutionException | NotDefinedException e) {
			ILog.of(DesignCommands.class).error(e.getMessage(), e);
		}
	}
}
