package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.MountOptions;
import org.clusterwright.model.catalog.RetiredWords;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.stack.linux.VolumeSettings;
import org.clusterwright.model.text.DataLines;

/** The catalogue of a distribution, gathered from its themes. */
final class Parameters {
	private Parameters() {
	}

	static Catalog catalog(Distribution distribution) {
		return new Catalog(
				Stream.of(Stream.of(ClusterSettings.blocks(distribution), ServiceSettings.BLOCKS,
						ExternalNetworkSettings.BLOCKS, SharedDiskSettings.BLOCKS, RepositorySettings.blocks(distribution)),
						SystemSettings.settings(distribution),
						StorageTheme.settings(distribution)).flatMap(s -> s),
				Stream.of(ClusterSettings.SECTIONS, SystemSettings.SECTIONS, StorageTheme.SECTIONS).flatMap(List::stream).toList(),
				Stonith.agents(), OcfAgents.on(distribution.stack()), new MountOptions(DataLines.of(VolumeSettings.class, "mount-options.txt")),
				new RetiredWords(DataLines.of(Parameters.class, "retired.txt").stream()
						.filter(line -> distribution.stack().hasSystem() || !line.contains(ClusterVersions.PACEMAKER_KEY)).toList()));
	}
}
