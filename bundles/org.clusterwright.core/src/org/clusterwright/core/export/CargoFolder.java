package org.clusterwright.core.export;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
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

import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.packing.Cargo;
import org.clusterwright.core.packing.PackingItem;
import org.clusterwright.core.packing.PackingList;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.remote.local.LocalFiles;

/** Reads the folder that {@code collect} has filled, or the user. */
public final class CargoFolder {
	private static final String RECORD = "COLLECTED";

	private final Path folder;
	private final Stack stack;
	private final SortedMap<String, Path> files = new TreeMap<>();
	private final Map<String, List<String>> packages = new TreeMap<>();
	private final Set<String> resolved = new HashSet<>();
	/** The user's packages on which the collection has counted. */
	private final Set<String> own = new HashSet<>();
	private final Map<String, String> sums = new HashMap<>();
	private final List<String> leftOut = new ArrayList<>();

	private CargoFolder(Path folder, Stack stack) {
		this.folder = folder;
		this.stack = stack;
	}

	/**
	 * Takes all packages, and those images and files that are on the list. It reads only the packages' headers.
	 *
	 * @throws IOException with a message for the user
	 */
	public static Cargo read(Path folder, Stack stack, PackingList list) throws IOException {
		CargoFolder reader = new CargoFolder(folder, stack);
		reader.readRecord();
		reader.readPackages();
		if (!reader.packages.keySet().containsAll(reader.own)) {
			reader.resolved.clear();
		}
		for (PackingItem item : list.items()) {
			if (item.file().isPresent()) {
				reader.addAll(item.file().get());
			}
		}
		if (reader.files.isEmpty() && reader.leftOut.isEmpty()) {
			throw new IOException(Files.exists(folder.resolve(".collecting"))
					? "the collection into " + folder + " has not ended; run it again"
					: folder + " contains no files matching *" + stack.packaging().format().extension());
		}
		return new Cargo(reader.files, reader.packages, reader.resolved, reader.sums, reader.leftOut);
	}

	private void readRecord() throws IOException {
		Path record = folder.resolve(RECORD);
		if (!Files.isRegularFile(record)) {
			return;
		}
		List<String> lines = Files.readAllLines(record, StandardCharsets.ISO_8859_1);
		if (lines.size() < 2 || !lines.getFirst().equals("clusterwright-collected\t1")) {
			throw new IOException(record + " is damaged, or from a later release; collect again");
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
			} else if (fields.length == 3 && fields[0].equals("file") && BundlePath.complaint(fields[2]).isEmpty()) {
				addCollected(fields[2], fields[1]);
			} else if (!line.isBlank()) {
				throw new IOException(record + " is damaged; collect again");
			}
		}
		files.put(Cargo.PACKAGES + RECORD, record);
	}

	/** The package manager has chosen and named these files, so their names can be trusted. */
	private void addCollected(String file, String sum) {
		if (file.startsWith("images/")) {
			sums.put(file, sum);
			return;
		}
		sums.put(Cargo.PACKAGES + file, sum);
		if (!Files.isRegularFile(folder.resolve(file))) {
			return;
		}
		files.put(Cargo.PACKAGES + file, folder.resolve(file));
		if (file.endsWith(stack.packaging().format().extension())) {
			addPackage(file.replaceFirst("_.*\\.deb$|-[^-]+-[^-]+\\.rpm$", ""), file);
		}
	}

	private void readPackages() throws IOException {
		Packaging packaging = stack.packaging();
		for (PackageFiles.Found found : PackageFiles.in(folder, packaging.format(),
				file -> !sums.containsKey(Cargo.PACKAGES + file))) {
			Optional<String> unfit = found.facts().unfit(packaging.release());
			if (unfit.isPresent()) {
				leftOut.add(found.file() + " " + unfit.get());
			} else {
				files.put(Cargo.PACKAGES + found.file(), folder.resolve(found.file()));
				addPackage(found.facts().name() + (found.facts().isNative() ? "" : Cargo.FOREIGN), found.file());
			}
		}
	}

	private void addPackage(String name, String file) {
		packages.computeIfAbsent(name, key -> new ArrayList<>()).add(file);
	}

	private void addAll(String path) throws IOException {
		if (!Files.exists(folder.resolve(path))) {
			return;
		}
		try (Stream<Path> all = Files.walk(folder.resolve(path), FileVisitOption.FOLLOW_LINKS)) {
			for (Path file : all.filter(Files::isRegularFile).toList()) {
				String name = LocalFiles.withSlashes(folder.relativize(file));
				Optional<String> complaint = BundlePath.complaint(name);
				if (complaint.isPresent()) {
					throw new IOException("the name of " + file + " " + complaint.get());
				}
				files.put(name, file);
			}
		} catch (UncheckedIOException e) {
			throw e.getCause();
		}
	}
}
