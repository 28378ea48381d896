package org.clusterwright.ui.design;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IPath;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartReference;
import org.osgi.service.prefs.BackingStoreException;

/**
 * Which design the views of a window are about: the one whose editor was used last. When that editor closes and no other design is in front, its file is watched instead, and so it is at the
 * next start. All views of a window share the answer, and with it one session.
 */
public final class ActiveDesign {
	private static final String NODE = "org.clusterwright.ui";
	private static final String LAST = "activeDesign";
	private static final Map<IWorkbenchPage, ActiveDesign> ALL = new HashMap<>();

	private final IWorkbenchPage page;
	private final ListenerList<Consumer<OpenDesign>> listeners = new ListenerList<>();
	private final IPartListener2 parts = new IPartListener2() {
		@Override
		public void partActivated(IWorkbenchPartReference part) {
			turnTo(part);
		}

		@Override
		public void partBroughtToTop(IWorkbenchPartReference part) {
			turnTo(part);
		}

		@Override
		public void partOpened(IWorkbenchPartReference part) {
			turnTo(part);
		}

		@Override
		public void partClosed(IWorkbenchPartReference part) {
			if (design != null && part.getPart(false) == design) {
				leave(design);
			}
		}
	};
	/** Null when there is none. */
	private OpenDesign design;

	private ActiveDesign(IWorkbenchPage page) {
		this.page = page;
		page.addPartListener(parts);
		design = inFront().orElse(null);
		// At the start the editors come after the views: only when none does the file of the last one count.
		page.getWorkbenchWindow().getShell().getDisplay().asyncExec(() -> {
			if (design == null && ALL.get(page) == this) {
				last().map(this::watch).ifPresent(this::use);
			}
		});
	}

	/** The design of a window; that of the editor in front where no view has asked for it. */
	public static Optional<OpenDesign> in(IWorkbenchPage page) {
		ActiveDesign active = ALL.get(page);
		return active != null ? Optional.ofNullable(active.design)
				: Optional.ofNullable(page).flatMap(shown -> EditedDesign.of(shown.getActiveEditor()));
	}

	/** The design that a command is about: that of the editor in front, else the one that the views show. */
	public static Optional<OpenDesign> meant(IWorkbenchPage page) {
		return EditedDesign.of(page.getActiveEditor()).<OpenDesign>map(d -> d).or(() -> in(page));
	}

	/**
	 * Tells a view which design it is about, now and whenever it is another one; null when there is none.
	 *
	 * @return ends it
	 */
	public static Runnable follow(IWorkbenchPage page, Consumer<OpenDesign> view) {
		ActiveDesign active = ALL.computeIfAbsent(page, ActiveDesign::new);
		active.listeners.add(view);
		view.accept(active.design);
		return () -> active.forget(view);
	}

	private void forget(Consumer<OpenDesign> view) {
		listeners.remove(view);
		if (listeners.isEmpty()) {
			ALL.remove(page);
			page.removePartListener(parts);
			stopWatching();
		}
	}

	private Optional<EditedDesign> inFront() {
		return EditedDesign.of(page.getActiveEditor());
	}

	private void turnTo(IWorkbenchPartReference part) {
		if (part.getPart(false) instanceof EditedDesign active && active != design) {
			use(active);
		}
	}

	/** The editor of the design has closed. */
	private void leave(OpenDesign closed) {
		if (page.getWorkbenchWindow().getWorkbench().isClosing()) {
			use(null);
		} else {
			use(inFront().<OpenDesign>map(d -> d).filter(d -> d != closed).or(() -> closed.file().filter(IFile::exists).map(this::watch)).orElse(null));
		}
	}

	private WatchedDesign watch(IFile file) {
		return new WatchedDesign(file, page, now -> use(now.filter(IFile::exists).map(this::watch).orElse(null)));
	}

	private void use(OpenDesign next) {
		stopWatching();
		design = next;
		if (next != null) {
			next.file().ifPresent(ActiveDesign::remember);
		}
		listeners.forEach(l -> l.accept(next));
	}

	private void stopWatching() {
		if (design instanceof WatchedDesign watched) {
			watched.close();
		}
	}

	/** The design that was used last, perhaps before the program was started. */
	public static Optional<IFile> last() {
		IPath path = IPath.fromPortableString(settings().get(LAST, ""));
		return path.segmentCount() < 2 ? Optional.empty() : Optional.of(ResourcesPlugin.getWorkspace().getRoot().getFile(path)).filter(IFile::exists);
	}

	/** Keeps in mind what was used, also for a view that is not there yet. */
	public static void remember(IFile file) {
		String path = file.getFullPath().toPortableString();
		if (!path.equals(settings().get(LAST, ""))) {
			settings().put(LAST, path);
			RecentDesigns.used(file);
			try {
				settings().flush();
			} catch (BackingStoreException e) {
				ILog.of(ActiveDesign.class).error("the design that was open is not remembered", e);
			}
		}
	}

	private static IEclipsePreferences settings() {
		return InstanceScope.INSTANCE.getNode(NODE);
	}
}
