package org.clusterwright.ui.design;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.output.compare.WrittenPlace;
import org.clusterwright.ui.Preferences;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.ProjectScope;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IPath;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.osgi.service.prefs.BackingStoreException;

/** Where the files of a design were written last, remembered in the settings of its project: below the project as a relative path, so that it moves with it. */
public final class LastWritten {
	private static final String NODE = "org.clusterwright.ui";
	private static final String DIRECTORY = "generated.";
	private static final String SECRETS = "secrets.";
	private static final String BUNDLES = "bundles.";
	private static final String FORMAT = "bundleFormat.";
	/** The shape of what was written last. */
	private static final String LATEST = "latest.";
	private static final String PACKAGES = "packages.";
	private static final String EXPORTS = "exports.";
	private static final String SINCE = "exportedSince.";
	private static final String CHANGE_PACKAGES = "changePackages.";
	private static final String SOURCES = "sources.";
	private static final String ALSO = "alsoCollected.";
	private static final String SEALED = "sealed.";
	private static final String ONLINE = "nodesOnline.";
	private static final String UNCOLLECTED = "uncollected.";
	private static final String SIGNING_KEY = "signingKey.";
	private static final List<Runnable> LISTENERS = new CopyOnWriteArrayList<>();

	private LastWritten() {
	}

	public static Optional<Path> directory(IFile design) {
		return path(design, DIRECTORY);
	}

	/** The file of secrets that was used; its path only, never what is in it. */
	public static Optional<Path> secrets(IFile design) {
		return path(design, SECRETS).or(Preferences::secretsFile);
	}

	/** Where the files were written last, generated or bundled: what the files are compared with. Packages of RPM are not looked into. */
	public static Optional<WrittenPlace> latest(IFile design) {
		boolean bundles = get(design, LATEST).equals(WrittenPlace.Shape.BUNDLES.name());
		return bundles ? bundles(design).map(d -> new WrittenPlace(d, WrittenPlace.Shape.BUNDLES)) : directory(design).map(d -> new WrittenPlace(d, WrittenPlace.Shape.TREES));
	}

	/** Where the bundles of a design were written last. */
	public static Optional<Path> bundles(IFile design) {
		return path(design, BUNDLES);
	}

	public static Optional<BundleFormat> bundleFormat(IFile design) {
		return BundleFormat.of(get(design, FORMAT));
	}

	/** The folder of RPM files that went into the bundles. */
	public static Optional<Path> packages(IFile design) {
		return path(design, PACKAGES);
	}

	/** Empty if nothing is remembered. Background checks hold no lock, so the project may go at any moment. */
	private static String get(IFile design, String key) {
		try {
			return design.getProject().isAccessible() ? settings(design).get(key + name(design), "") : "";
		} catch (IllegalStateException e) {
			// The node was removed with its project or its settings file.
			return "";
		}
	}

	private static Optional<Path> path(IFile design, String key) {
		String text = get(design, key);
		IPath project = design.getProject().getLocation();
		return text.isEmpty() || project == null ? Optional.empty() : Optional.of(project.toPath().resolve(text).normalize());
	}

	public static void remember(IFile design, Path directory, Optional<Path> secrets) {
		put(design, DIRECTORY, Optional.of(directory));
		put(design, SECRETS, secrets);
		settings(design).put(LATEST + name(design), WrittenPlace.Shape.TREES.name());
		flush(design);
	}

	/** {@code secrets} is the file of secrets that was used; absent where none was needed. */
	public static void rememberBundles(IFile design, Path directory, BundleFormat format, Optional<Path> packages, Optional<Path> secrets) {
		put(design, BUNDLES, Optional.of(directory));
		put(design, PACKAGES, packages);
		if (secrets.isPresent()) {
			put(design, SECRETS, secrets);
		}
		settings(design).put(FORMAT + name(design), format.word());
		if (format != BundleFormat.RPM) {
			settings(design).put(LATEST + name(design), WrittenPlace.Shape.BUNDLES.name());
		}
		flush(design);
	}

	/** Earlier releases wrote the bundles into the chosen folder itself, so that is where the versions now go. */
	public static ExportChoices exportChoices(IFile design) {
		return new ExportChoices(path(design, EXPORTS).or(() -> bundles(design)),
				bundleFormat(design).orElse(BundleFormat.TAR_GZ), path(design, SINCE), packages(design),
				path(design, CHANGE_PACKAGES), path(design, SOURCES), get(design, ALSO),
				Boolean.parseBoolean(get(design, SEALED)), path(design, SIGNING_KEY),
				Boolean.parseBoolean(get(design, ONLINE)));
	}

	/** What the last bundles lack although the nodes cannot download it, such as "24 packages". */
	public static Optional<String> uncollected(IFile design) {
		return Optional.of(get(design, UNCOLLECTED)).filter(what -> !what.isEmpty());
	}

	/** Call it before {@link #rememberBundles}, which tells the listeners. */
	public static void rememberUncollected(IFile design, Optional<String> what) {
		settings(design).put(UNCOLLECTED + name(design), what.orElse(""));
	}

	/** Remembers only the choices for collecting. */
	public static void rememberCollection(IFile design, ExportChoices choices) {
		put(design, PACKAGES, choices.collected());
		put(design, CHANGE_PACKAGES, choices.collectedChange());
		put(design, SOURCES, choices.sources());
		settings(design).put(ALSO + name(design), choices.also());
		flush(design);
	}

	/** Remembers all choices of an export that was written. */
	public static void rememberExport(IFile design, ExportChoices choices) {
		put(design, EXPORTS, choices.folder());
		put(design, SINCE, choices.since());
		put(design, SIGNING_KEY, choices.signingKey());
		settings(design).put(FORMAT + name(design), choices.format().word());
		settings(design).put(SEALED + name(design), String.valueOf(choices.isSealed()));
		settings(design).put(ONLINE + name(design), String.valueOf(choices.isOnline()));
		rememberCollection(design, choices);
	}

	private static void put(IFile design, String key, Optional<Path> path) {
		IEclipsePreferences settings = settings(design);
		path.ifPresentOrElse(p -> settings.put(key + name(design), text(design, p)), () -> settings.remove(key + name(design)));
	}

	private static void flush(IFile design) {
		try {
			settings(design).flush();
		} catch (BackingStoreException e) {
			ILog.of(LastWritten.class).error(e.getMessage(), e);
		}
		LISTENERS.forEach(Runnable::run);
	}

	/** Gives a design that was renamed or saved as another file what was remembered of the first, unless that has been written on its own. Where both are there now, each has its own folders. */
	public static void copy(IFile from, IFile to) {
		if (latest(to).isPresent()) {
			return;
		}
		boolean both = from.exists();
		for (String key : both ? List.of(SECRETS, PACKAGES, SOURCES, SIGNING_KEY)
				: List.of(DIRECTORY, SECRETS, BUNDLES, PACKAGES, SOURCES, SIGNING_KEY, EXPORTS, SINCE, CHANGE_PACKAGES)) {
			put(to, key, path(from, key));
		}
		for (String key : both ? List.of(FORMAT, SEALED, ALSO, ONLINE)
				: List.of(FORMAT, SEALED, ALSO, ONLINE, LATEST, UNCOLLECTED)) {
			settings(to).put(key + name(to), get(from, key));
		}
		// An editor hears of a move while the workspace is locked.
		Job job = Job.createSystem(to.getName(), (ICoreRunnable) monitor -> {
			if (to.getProject().isAccessible()) {
				flush(to);
			}
		});
		job.setRule(to.getWorkspace().getRoot());
		job.schedule();
	}

	private static String text(IFile design, Path path) {
		Path project = design.getProject().getLocation().toPath();
		return path.startsWith(project) ? project.relativize(path).toString() : path.toString();
	}

	private static String name(IFile design) {
		return design.getProjectRelativePath().toString();
	}

	private static IEclipsePreferences settings(IFile design) {
		return new ProjectScope(design.getProject()).getNode(NODE);
	}

	/** Is told, in any thread, after files were written. */
	public static void addListener(Runnable listener) {
		LISTENERS.add(listener);
	}

	public static void removeListener(Runnable listener) {
		LISTENERS.remove(listener);
	}
}
