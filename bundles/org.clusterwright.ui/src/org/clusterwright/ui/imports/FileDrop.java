package org.clusterwright.ui.imports;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.clusterwright.ui.design.DesignFiles;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.jface.dialogs.ErrorDialog;
import org.eclipse.swt.dnd.DND;
import org.eclipse.swt.dnd.DropTarget;
import org.eclipse.swt.dnd.DropTargetAdapter;
import org.eclipse.swt.dnd.DropTargetEvent;
import org.eclipse.swt.dnd.FileTransfer;
import org.eclipse.swt.widgets.Control;
import org.eclipse.ui.IWorkbenchWindow;

/** Accepts files that are dragged in from a file manager. */
public final class FileDrop extends DropTargetAdapter {

	private final Consumer<List<String>> receiver;

	private FileDrop(Consumer<List<String>> receiver) {
		this.receiver = receiver;
	}

	/** Opens designs and imports everything else. */
	public static FileDrop into(IWorkbenchWindow window) {
		// Later, because the file manager waits until the drop is over.
		return new FileDrop(paths -> window.getShell().getDisplay().asyncExec(() -> open(window, paths)));
	}

	static void accept(Control control, Consumer<List<String>> receiver) {
		new FileDrop(receiver).listenOn(control);
	}

	public void listenOn(Control control) {
		DropTarget target = new DropTarget(control, DND.DROP_COPY | DND.DROP_DEFAULT);
		target.setTransfer(FileTransfer.getInstance());
		target.addDropListener(this);
	}

	private static void open(IWorkbenchWindow window, List<String> paths) {
		Map<Boolean, List<String>> isDesign = paths.stream()
				.collect(Collectors.partitioningBy(path -> path.endsWith("." + DesignFiles.EXTENSION) && new File(path).isFile()));
		try {
			for (String design : isDesign.get(true)) {
				DesignFiles.open(Path.of(design), window.getActivePage());
			}
		} catch (CoreException e) {
			ErrorDialog.openError(window.getShell(), Messages.window, null, e.getStatus());
		}
		if (!isDesign.get(false).isEmpty()) {
			ImportWizard.open(window, isDesign.get(false));
		}
	}

	/** Always a copy: after a move the file manager would delete the original. */
	@Override
	public void dragEnter(DropTargetEvent event) {
		if (FileTransfer.getInstance().isSupportedType(event.currentDataType)) {
			event.detail = DND.DROP_COPY;
		}
	}

	@Override
	public void dragOperationChanged(DropTargetEvent event) {
		dragEnter(event);
	}

	@Override
	public void dropAccept(DropTargetEvent event) {
		dragEnter(event);
	}

	@Override
	public void drop(DropTargetEvent event) {
		if (event.data instanceof String[] paths) {
			event.detail = DND.DROP_COPY;
			receiver.accept(List.of(paths));
		}
	}
}
