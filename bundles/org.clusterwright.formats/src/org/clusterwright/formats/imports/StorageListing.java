package org.clusterwright.formats.imports;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.StorageLayout;

/**
 * Storage that exists on disks rather than in a file of ours: partitions, arrays, volumes and file systems. It is imported from what the system's tools print, or from the
 * steps that create it. What it generates is a listing to compare those with, and is never installed.
 */
public interface StorageListing extends ImportableFormat {
	/** More partitions, volumes or mounts than this would not fit into a design. */
	int MOST_ITEMS = 4_000;

	/** The steps never change storage that exists. */
	@Override
	default boolean isAddition(NativeFact fact) {
		return false;
	}

	/** The listing as a file; none if it is empty. */
	static Stream<NativeFile> file(String name, TracedWriter listing, Optional<EffectiveNode> node) {
		return listing.length() == 0 ? Stream.empty()
				: Stream.of(new NativeFile.Whole(NativePath.of("/.clusterwright/storage", name), 0644, NativeSyntax.PLAIN, listing.finish(), node));
	}

	/** Lists the layout once if all nodes share it, otherwise for each node. */
	static List<NativeFile> perLayout(EffectiveCluster cluster, BiFunction<StorageLayout, Optional<EffectiveNode>, Stream<NativeFile>> list) {
		Partitions partitions = cluster.partitions();
		return cluster.nodes().stream().noneMatch(partitions::isOwn) ? list.apply(partitions.common(), Optional.empty()).toList()
				: cluster.nodes().stream().flatMap(n -> list.apply(partitions.of(n), Optional.of(n))).toList();
	}

	/** The cluster's layout and those of single nodes. */
	static Stream<StorageLayout> layouts(EffectiveCluster cluster) {
		return Stream.concat(Stream.of(cluster.partitions().common()), cluster.nodes().stream().map(cluster.partitions()::of)).distinct();
	}

	/** Refuses the import if there are too many items, and says whether it did. */
	static boolean tooMany(long count, String items, DesignDraft draft) {
		if (count > MOST_ITEMS) {
			draft.refuse("the files list more than " + MOST_ITEMS + " " + items + ", too many for one design");
		}
		return count > MOST_ITEMS;
	}
}
