package org.clusterwright.formats.keyfiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNode;

/** NetworkManager's connection profiles, one for each device. Raw text is appended: a repeated section continues the first, and the last value wins. */
public final class Keyfiles implements NativeFormat {
	static final String DIRECTORY = "/etc/NetworkManager/system-connections";
	static final String EXTENSION = ".nmconnection";

	@Override
	public String id() {
		return "keyfiles";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return files(cluster, List.of());
	}

	private static List<NativeFile> files(EffectiveCluster cluster, List<EffectiveInterface> further) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			Stream.concat(cluster.interfaces().of(node).stream(), further.stream()).forEach(device -> {
				TracedWriter out = new KeyfilePrinter(cluster, node, device).print();
				raw.append(out, path(device), Optional.of(node));
				// NetworkManager ignores a profile that anybody but root can read.
				files.add(new NativeFile.Whole(path(device), 0600, NativeSyntax.PLAIN, out.finish(), Optional.of(node)));
			});
		}
		return files;
	}

	static NativePath path(EffectiveInterface device) {
		return NativePath.of(DIRECTORY, device.fileSuffix() + EXTENSION);
	}
}
