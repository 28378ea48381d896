package org.clusterwright.ui.design;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.IResourceChangeEvent;
import org.eclipse.core.resources.IResourceChangeListener;
import org.eclipse.core.resources.IResourceDelta;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.text.Document;
import org.eclipse.jface.text.IDocument;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.ide.IDE;

/** A design that is in no editor, as its file says it. The file is looked at again and again, whoever writes it; while it cannot be read the last text stays. */
public final class WatchedDesign implements OpenDesign, AutoCloseable {
	/** How soon a change of the file is seen, in milliseconds. A look costs one question to the file system. */
	private static final int PAUSE = 1000;

	private final IFile file;
	private final IWorkbenchPage page;
	private final Consumer<Optional<IFile>> gone;
	private final Display display;
	private final IDocument document = new Document();
	private final ListenerList<Consumer<ClusterSession>> listeners = new ListenerList<>();
	private final IResourceChangeListener moves = this::changed;
	private final Job job;
	private ClusterSession session;
	private volatile boolean closed;
	/** Which state of the file was read last; touched by the job alone. */
	private long seen = IResource.NULL_STAMP;

	/**
	 * @param page where an editor is opened when one is wanted
	 * @param gone is told when the file has left its place, and where it is now
	 */
	WatchedDesign(IFile file, IWorkbenchPage page, Consumer<Optional<IFile>> gone) {
		this.file = file;
		this.page = page;
		this.gone = gone;
		display = page.getWorkbenchWindow().getShell().getDisplay();
		file.getWorkspace().addResourceChangeListener(moves, IResourceChangeEvent.POST_CHANGE);
		job = Job.createSystem(Messages.design_watching, monitor -> {
			look();
			again();
		});
		job.setPriority(Job.DECORATE);
		job.schedule();
	}

	private void again() {
		if (!closed) {
			job.schedule(PAUSE);
		}
	}

	private void look() {
		try {
			if (!file.isSynchronized(IResource.DEPTH_ZERO)) {
				// The Problems view follows as well, since the file is checked anew.
				file.refreshLocal(IResource.DEPTH_ZERO, null);
			}
			long stamp = file.getModificationStamp();
			if (stamp != seen && TextLimits.decode(read()) instanceof TextLimits.Decoded.Text text && !display.isDisposed()) {
				seen = stamp;
				display.asyncExec(() -> show(text.text()));
			}
		} catch (CoreException | IOException e) {
			// Somebody is just writing it, or its disk is away: the next look will tell.
		}
	}

	private byte[] read() throws CoreException, IOException {
		try (InputStream in = file.getContents(true)) {
			return in.readNBytes(TextLimits.MAX_BYTES + 1);
		}
	}

	private void changed(IResourceChangeEvent event) {
		if (!closed && !file.exists() && !display.isDisposed()) {
			IResourceDelta delta = event.getDelta().findMember(file.getFullPath());
			Optional<IFile> now = Optional.ofNullable(delta).map(IResourceDelta::getMovedToPath).map(p -> file.getWorkspace().getRoot().getFile(p));
			display.asyncExec(() -> {
				if (!closed) {
					gone.accept(now);
				}
			});
		}
	}

	private void show(String text) {
		if (closed) {
			return;
		}
		DocumentEdit.show(document, text);
		if (session == null) {
			session = DesignServices.open(document, () -> LastWritten.latest(file), display);
			listeners.forEach(l -> l.accept(session));
		}
	}

	@Override
	public String name() {
		return file.getName();
	}

	@Override
	public Optional<IFile> file() {
		return Optional.of(file);
	}

	@Override
	public Optional<ClusterSession> session() {
		return Optional.ofNullable(session);
	}

	@Override
	public void addSessionListener(Consumer<ClusterSession> listener) {
		listeners.add(listener);
		session().ifPresent(listener);
	}

	@Override
	public void removeSessionListener(Consumer<ClusterSession> listener) {
		listeners.remove(listener);
	}

	/** Opens the editor. */
	Optional<EditedDesign> open() {
		try {
			return EditedDesign.of(IDE.openEditor(page, file));
		} catch (PartInitException e) {
			ILog.of(getClass()).log(e.getStatus());
			return Optional.empty();
		}
	}

	@Override
	public void reveal(Place place) {
		open().ifPresent(e -> e.reveal(place));
	}

	@Override
	public void showForm(Place place) {
		open().ifPresent(e -> e.showForm(place));
	}

	@Override
	public void close() {
		closed = true;
		file.getWorkspace().removeResourceChangeListener(moves);
		job.cancel();
		if (session != null) {
			session.close();
		}
	}
}
