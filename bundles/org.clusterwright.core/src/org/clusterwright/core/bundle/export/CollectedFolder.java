package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.CollectedUpdates;
import org.clusterwright.core.bundle.packing.PackingFiles;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.SuppliedContent;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.remote.local.LocalFiles;

/** Reads the folder that {@code collect} has filled, or the user. */
public final class CollectedFolder {
	private static final String RECORD = "COLLECTED";
	private static final String OF_DESIGN = "clusterwright-collected\t1";
	/** Releases that know no updates refuse this line, and do not take them for a design's packages. */
	private static final String OF_UPDATES = "clusterwright-updates\t1";
	private static final String END = "end";

	private final Path folder;
	private final Stack stack;
	private final FolderLinks links;
	private final SortedMap<String, Path> files = new TreeMap<>();
	private final Map<String, List<String>> packages = new TreeMap<>();
	private final Set<String> resolved = new HashSet<>();
	/** The user's packages on which the collection has counted. */
	private final Set<String> own = new HashSet<>();
	private final Map<String, String> sums = new HashMap<>();
	private final List<String> leftOut = new ArrayList<>();
	private final List<String> unchecked = new ArrayList<>();

	private CollectedFolder(Path folder, Stack stack) throws IOException {
		this.folder = folder;
		this.stack = stack;
		links = new FolderLinks(folder);
	}

	/**
	 * Takes all packages, and those images and files that are on the list. It reads only the packages' headers.
	 *
	 * @throws IOException with a message for the user, also if a link leads out of the folder to a file that not
	 *                     everybody may read
	 */
	public static CollectedItems read(Path folder, Stack stack, PackingList list) throws IOException {
		List<String> packageFiles = PackageFiles.in(folder, stack.packaging().format());
		CollectedFolder reader = new CollectedFolder(folder, stack);
		reader.readRecord(OF_DESIGN);
		reader.readPackages(packageFiles);
		if (!reader.packages.keySet().containsAll(reader.own)) {
			reader.resolved.clear();
		}
		for (PackingItem item : list.items()) {
			if (item.file().isPresent()) {
				reader.addAll(reader.relative(item.file().get()), List.of());
			}
		}
		List<String> links = new ArrayList<>(reader.links.warnings());
		Map<String, SuppliedContent> contents = reader.contents();
		links.addAll(SuppliedChecks.of(folder, reader.files, list));
		if (reader.files.isEmpty() && reader.leftOut.isEmpty()) {
			String problem = Files.exists(folder.resolve(".collecting"))
					? "the collection into " + folder + " has not ended; run it again"
					: folder + " contains no files matching *" + stack.packaging().format().extension();
			throw new IOException(links.isEmpty() ? problem : problem + "; " + String.join("; ", links));
		}
		return new CollectedItems(reader.files, reader.packages, reader.resolved, reader.sums, reader.leftOut, links,
				contents, Map.of());
	}

	/** Whether it is an unpacked bundle, which has the same things in other places. */
	public static boolean isBundle(Path folder) {
		return Files.isRegularFile(folder.resolve(Manifest.NAME))
				&& Files.isRegularFile(folder.resolve(PackingFiles.NAME));
	}

	/**
	 * As {@link #read}, for what an unpacked bundle carries.
	 *
	 * @param unsealed where its script has decrypted the sealed files, of which the bundle has only notes
	 */
	public static CollectedItems readBundle(Path bundle, Optional<Path> unsealed, Stack stack, PackingList list)
			throws IOException {
		if (unsealed.isEmpty()
				&& Files.readString(bundle.resolve(Bundle.SUMS)).contains("  " + SealedFiles.FILE + "\n")) {
			throw new IOException(bundle + " is a bundle with sealed files; run its next.sh");
		}
		CollectedFolder reader = new CollectedFolder(bundle, stack);
		Path packages = bundle.resolve(CollectedItems.PACKAGES);
		if (Files.isDirectory(packages)) {
			reader = new CollectedFolder(packages, stack);
			reader.readRecord(OF_DESIGN);
			reader.readPackages(PackageFiles.in(packages, stack.packaging().format()));
		}
		for (Path top : Stream.concat(Stream.of(bundle), unsealed.stream()).toList()) {
			CollectedFolder own = new CollectedFolder(top, stack);
			for (String file : list.items().stream().flatMap(item -> item.file().stream()).toList()) {
				own.addAll(own.relative(file), List.of());
			}
			reader.files.putAll(own.files);
		}
		return new CollectedItems(reader.files, reader.packages, reader.resolved, reader.sums, reader.leftOut,
				List.of(), reader.contents(),
				PackingFiles.readModes(Files.readString(bundle.resolve(PackingFiles.NAME))));
	}

	/**
	 * Takes only the files that {@code collect --updates} has fetched.
	 *
	 * @throws IOException with a message for the user, also if the folder is for another stack or has lost a file
	 */
	public static CollectedUpdates readUpdates(Path folder, Stack stack) throws IOException {
		if (!Files.isRegularFile(folder.resolve(RECORD))) {
			throw new IOException(Files.exists(folder.resolve(".collecting"))
					? "the collection into " + folder + " has not ended; run it again"
					: folder + " is not a folder that collect --updates has filled");
		}
		CollectedFolder reader = new CollectedFolder(folder, stack);
		reader.readRecord(OF_UPDATES);
		CollectedItems collected = new CollectedItems(reader.files, reader.packages, Set.of(), reader.sums, List.of(),
				reader.links.warnings(), Map.of(), Map.of());
		if (!collected.lost().isEmpty()) {
			String lost = String.join(", ", collected.lost()).replace(CollectedItems.PACKAGES, "");
			throw new IOException(folder + " is incomplete: it lacks " + lost + ". Copy it again, or collect again");
		}
		return new CollectedUpdates(collected, List.copyOf(reader.unchecked));
	}

	private Map<String, SuppliedContent> contents() throws IOException {
		Map<String, SuppliedContent> contents = new HashMap<>();
		for (Map.Entry<String, Path> file : files.entrySet()) {
			if (file.getKey().startsWith(SuppliedFile.DIRECTORY + "/")) {
				contents.put(file.getKey(), SuppliedContent.of(file.getValue()));
			}
		}
		return contents;
	}

	private void readRecord(String header) throws IOException {
		Path record = folder.resolve(RECORD);
		Optional<Path> real = file(RECORD);
		if (real.isEmpty()) {
			return;
		}
		List<String> lines = new ArrayList<>(Files.readAllLines(real.get(), StandardCharsets.ISO_8859_1));
		if (lines.size() < 2 || !List.of(OF_DESIGN, OF_UPDATES).contains(lines.getFirst())) {
			throw new IOException(record + " is damaged, or from a later release; collect again");
		}
		boolean hasUpdates = lines.getFirst().equals(OF_UPDATES);
		if (!lines.getFirst().equals(header)) {
			throw new IOException(folder + (hasUpdates ? " has updates, which are for operate FILE update --packages"
					: " has a design's packages, and no updates. Those come from collect --updates"));
		}
		if (hasUpdates && !lines.removeLast().equals(END) || lines.size() < 2) {
			throw new IOException(record + " is damaged; collect again");
		}
		if (!lines.get(1).equals("stack\t" + stack.name())) {
			throw new IOException(folder + " was collected for the " + lines.get(1).replace('\t', ' ')
					+ ", but the design has " + stack.name() + "; collect again");
		}
		for (String line : lines.subList(2, lines.size())) {
			String[] fields = line.split("\t");
			if (fields.length == 2 && fields[0].equals("resolved")) {
				resolved.add(fields[1]);
			} else if (fields.length == 2 && fields[0].equals("own")) {
				own.add(fields[1]);
			} else if (fields.length == 2 && fields[0].equals("unchecked") && hasUpdates) {
				unchecked.add(fields[1]);
			} else if (fields.length == 3 && fields[0].equals("file") && BundlePath.complaint(fields[2]).isEmpty()) {
				addCollected(fields[2], fields[1]);
			} else if (!line.isBlank()) {
				throw new IOException(record + " is damaged; collect again");
			}
		}
		files.put(CollectedItems.PACKAGES + RECORD, real.get());
	}

	/** The package manager has chosen and named these files, so their names can be trusted. */
	private void addCollected(String file, String sum) throws IOException {
		if (file.startsWith("images/")) {
			sums.put(file, sum);
			return;
		}
		sums.put(CollectedItems.PACKAGES + file, sum);
		Optional<Path> real = file(file);
		if (real.isEmpty()) {
			return;
		}
		files.put(CollectedItems.PACKAGES + file, real.get());
		if (file.endsWith(stack.packaging().format().extension())) {
			addPackage(file.replaceFirst("_.*\\.deb$|-[^-]+-[^-]+\\.rpm$", ""), file);
		}
	}

	private void readPackages(List<String> names) throws IOException {
		Packaging packaging = stack.packaging();
		for (String name : names) {
			if (sums.containsKey(CollectedItems.PACKAGES + name)) {
				continue;
			}
			Path real = packageFile(name);
			PackageFiles.Found found = PackageFiles.read(folder.resolve(name), packaging.format());
			Optional<String> unfit = found.facts().unfit(packaging.release());
			if (unfit.isPresent()) {
				leftOut.add(found.file() + " " + unfit.get());
			} else {
				files.put(CollectedItems.PACKAGES + found.file(), real);
				addPackage(found.facts().name() + (found.facts().isNative() ? "" : CollectedItems.FOREIGN),
						found.file());
			}
		}
	}

	private Path packageFile(String name) throws IOException {
		Path written = folder.resolve(name);
		Optional<Path> real = file(name);
		if (real.isEmpty()) {
			throw new IOException(Files.isSymbolicLink(written)
					? FolderLinks.describe(written, Files.readSymbolicLink(written)) + ", which is not a regular file"
					: written + " is not a regular file");
		}
		return real.get();
	}

	private void addPackage(String name, String file) {
		packages.computeIfAbsent(name, _ -> new ArrayList<>()).add(file);
	}

	private Optional<Path> file(String path) throws IOException {
		return links.follow(relative(path)).filter(Files::isRegularFile);
	}

	private Path relative(String path) {
		return folder.getFileSystem().getPath(path);
	}

	/** @param above the real paths of the directories that it is in */
	private void addAll(Path path, List<Path> above) throws IOException {
		Optional<Path> real = links.follow(path);
		if (real.isEmpty()) {
			return;
		}
		if (!Files.isDirectory(real.get())) {
			String name = LocalFiles.withSlashes(path);
			Optional<String> complaint = BundlePath.complaint(name);
			if (complaint.isPresent()) {
				throw new IOException("the name of " + folder.resolve(path) + " " + complaint.get());
			}
			files.put(name, real.get());
			return;
		}
		if (above.stream().anyMatch(directory -> directory.startsWith(real.get()))) {
			throw new IOException(FolderLinks.describe(folder.resolve(path), real.get())
					+ ", which contains it. Remove the link");
		}
		List<Path> way = Stream.concat(above.stream(), real.stream()).toList();
		try (Stream<Path> all = Files.list(real.get())) {
			for (Path entry : all.sorted().toList()) {
				addAll(path.resolve(entry.getFileName()), way);
			}
		} catch (UncheckedIOException e) {
			throw e.getCause();
		}
	}
}
