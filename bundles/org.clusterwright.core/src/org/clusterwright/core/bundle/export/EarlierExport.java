package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundleArchive;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.bundle.packing.SecretFiles;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/**
 * What an export would do to the bundles that are in its directory already.
 *
 * @param version the highest of the earlier bundles that the new ones do not exceed, although they differ
 * @param deleted the names of the earlier bundles that get no successor
 */
public record EarlierExport(OptionalLong version, List<String> deleted) {
	private static final Pattern VERSION = Pattern.compile("(?m)^config_version\t([0-9]{1,18})$");
	private static final Pattern FILE_SUM = Pattern.compile("(?m)^(?:file|patch|step)\t([0-9a-f]{64})\t");

	public EarlierExport {
		deleted = List.copyOf(deleted);
	}

	/** Reads the bundles, so it is not for the UI thread. What cannot be read is left for the export to report. */
	public static EarlierExport of(BundleRequest request) {
		Cluster design = request.design().root().orElseThrow();
		String cluster = String.valueOf(design.getName());
		List<String> there = unchanged(request.directory(), cluster);
		List<String> tops = new ArrayList<>(request.plan().trees().stream().map(NodeTree::name).toList());
		tops.add(BundleExport.wholeName(request, cluster));
		List<String> deleted = request.nodes().isEmpty() ? there.stream()
				.filter(name -> tops.stream().noneMatch(top -> name.equals(top + request.format().suffix()))).toList()
				: List.of();
		long now = design.getVersion() == null ? 1 : design.getVersion();
		return new EarlierExport(there.stream().filter(name -> !isOf(name, tops.getLast()))
				.flatMapToLong(name -> conflict(request, name, now).stream()).max(), deleted);
	}

	/** The cluster's bundles that are still as they were written. An export touches no others. */
	private static List<String> unchanged(Path directory, String cluster) {
		try {
			ExportMarker marker = ExportMarker.of(directory);
			List<String> names = new ArrayList<>();
			for (String name : marker.of(cluster)) {
				if (!name.equals(SiteFolder.name(cluster)) && Files.exists(directory.resolve(name))
						&& marker.whyNotOurs(directory, cluster, name).isEmpty()) {
					names.add(name);
				}
			}
			return names;
		} catch (IOException e) {
			return List.of();
		}
	}

	private static boolean isOf(String name, String top) {
		return Stream.of(BundleFormat.values()).anyMatch(format -> name.equals(top + format.suffix()));
	}

	/** Only what is installed counts: a new comment in the design, or other packages, need no new version. */
	private static OptionalLong conflict(BundleRequest request, String name, long now) {
		String manifest;
		try {
			manifest = BundleArchive.text(request.directory().resolve(name), Manifest.NAME).orElse("");
		} catch (IOException e) {
			return OptionalLong.empty();
		}
		Matcher version = VERSION.matcher(manifest);
		long written = version.find() ? Long.parseLong(version.group(1)) : -1;
		if (written != now) {
			return written > now ? OptionalLong.of(written) : OptionalLong.empty();
		}
		EffectiveCluster cluster = Stacks.effective(request.design().root().orElseThrow());
		List<NativeFile> files = request.plan().trees().stream().filter(tree -> isOf(name, tree.name()))
				.flatMap(tree -> ManagedFiles.in(tree, cluster).stream()).toList();
		List<String> sums = FILE_SUM.matcher(manifest).results().map(sum -> sum.group(1)).toList();
		boolean isSealed = manifest.contains("\nmark\tsealed\t");
		boolean isSame = sums.size() == files.size();
		for (int i = 0; isSame && i < sums.size(); i++) {
			NativeFile file = files.get(i);
			// Without the passphrase, nobody can tell what a sealed file has.
			isSame = isSealed && SecretFiles.mayBeSecret(file) || sums.get(i)
					.equals(BundleEntry.of(BundlePath.of(file), file.mode(), file.content().text()).sha256());
		}
		return isSame ? OptionalLong.empty() : OptionalLong.of(written);
	}
}
