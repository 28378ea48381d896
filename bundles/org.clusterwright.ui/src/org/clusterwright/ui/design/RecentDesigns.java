package org.clusterwright.ui.design;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.ui.Preferences;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IFolder;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IPath;

/** The designs that the workspace knows, and the order in which they were last used. */
public final class RecentDesigns {
	private static final String KEY = "recentDesigns";
	private static final int REMEMBERED = 20;

	private RecentDesigns() {
	}

	/** Most recently used first. Does not touch the disk. */
	public static List<IFile> all() {
		List<IFile> designs = new ArrayList<>();
		try {
			ResourcesPlugin.getWorkspace().getRoot().accept(resource -> {
				if (resource.getName().endsWith("." + DesignFiles.EXTENSION) && resource.requestResource() instanceof IFile file && !isBundled(file)) {
					designs.add(file);
				}
				return true;
			}, IResource.NONE);
		} catch (CoreException e) {
			ILog.of(RecentDesigns.class).log(e.getStatus());
		}
		List<String> oldestFirst = paths().toList().reversed();
		designs.sort(Comparator.comparingInt(file -> -oldestFirst.indexOf(file.getFullPath().toString())));
		return designs;
	}

	/** An unpacked bundle contains a copy of its design, which nobody should edit. */
	private static boolean isBundled(IFile file) {
		return Stream.iterate(file.getParent(), IFolder.class::isInstance, IResource::getParent).anyMatch(f -> f.findMember("SHA256SUMS") != null);
	}

	/** The folder on disk, with ~ for the home directory. */
	public static String folder(IFile design) {
		IPath folder = Objects.requireNonNullElse(design.getLocation(), design.getFullPath()).removeLastSegments(1);
		IPath home = IPath.fromOSString(System.getProperty("user.home"));
		return home.isPrefixOf(folder) ? "~/" + folder.makeRelativeTo(home) : folder.toOSString();
	}

	static void used(IFile design) {
		Stream<String> paths = Stream.concat(Stream.of(design.getFullPath().toString()), paths());
		Preferences.node().put(KEY, paths.distinct().limit(REMEMBERED).collect(Collectors.joining("\n")));
	}

	private static Stream<String> paths() {
		return Preferences.node().get(KEY, "").lines();
	}
}
