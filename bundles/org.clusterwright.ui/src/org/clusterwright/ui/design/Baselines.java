package org.clusterwright.ui.design;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.apply.offline.EditPreview;
import org.clusterwright.core.bundle.export.VersionFolders;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.ui.DesignServices;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.IPath;

/** Finds the designs that the cluster of an edited design may be running. */
public final class Baselines {
	/** Only in memory, since a design may hold passwords. For the UI thread. */
	private static final Map<IFile, Baseline> APPLIED = new HashMap<>();

	/** The first texts of the designs that were made since the desktop started. For the UI thread. */
	private static final Map<IFile, String> CREATED = new HashMap<>();

	private Baselines() {
	}

	/** Remembers what the real nodes have been given. */
	public static void applied(IFile design, String text) {
		APPLIED.put(design, new Baseline("the last apply", text));
	}

	/** From now on nodes may have a part of the design, even if the apply fails. */
	public static void applying(IFile design) {
		CREATED.remove(design);
	}

	/** Remembers that a design is new, so that no cluster runs it. */
	public static void created(IFile design, String text) {
		CREATED.put(design, text);
	}

	/**
	 * Call it on the UI thread, and the result, which reads files, in the background. There are none for a new design
	 * of which nothing has been generated, exported, practiced or applied.
	 */
	public static Supplier<List<Baseline>> of(OpenDesign design, String opened) {
		Optional<IFile> file = design.file().filter(known -> known.getLocation() != null);
		if (file.isEmpty()) {
			return () -> List.of(Baseline.opened(opened));
		}
		Path path = file.get().getLocation().toPath();
		Path bundles = LastWritten.bundles(file.get()).orElseGet(() -> DesignFiles.output(file.get(), "-bundles"));
		Optional<Baseline> applied = file.map(APPLIED::get);
		boolean isNew = opened.equals(CREATED.get(file.get())) && LastWritten.directory(file.get()).isEmpty()
				&& LastWritten.bundles(file.get()).isEmpty();
		boolean needsOpened = applied.isEmpty() && !isNew;
		return () -> Stream.concat(applied.stream(), Baseline
				.known(DesignServices.language(), path, new VersionFolders(bundles).newest(), opened)
				.stream().filter(known -> needsOpened || !known.equals(Baseline.opened(opened)))).toList();
	}

	/**
	 * Lets an edit go without the question about endangered data if that is all on storage which was added or grown
	 * since the design was opened, and has not been saved, exported or practiced. As for {@link #of}, the result reads
	 * files.
	 */
	public static BiFunction<String, EditResult, EditResult> sparingNewStorage(OpenDesign design, String opened) {
		Supplier<List<Baseline>> baselines = of(design, opened);
		Optional<Path> file = design.file().map(IFile::getLocation).map(IPath::toPath);
		return (text, result) -> {
			if (!(result instanceof EditResult.Edited edited) || edited.affected().isEmpty() || file.isEmpty()) {
				return result;
			}
			try {
				List<String> earlier = Stream.concat(Stream.of(opened, Files.readString(file.get())),
						baselines.get().stream().map(Baseline::text)).toList();
				return EditPreview.endangersNone(DesignServices.language(), edited.affected(), text, earlier)
						? new EditResult.Edited(edited.replacements()) : result;
			} catch (IOException unknown) {
				return result;
			}
		};
	}
}
