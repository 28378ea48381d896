package org.clusterwright.formats.ifupdown;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;

/** Debian's interfaces(5). The file lies in interfaces.d unless the design takes over the main one; raw text always names the main one. */
public final class InterfacesFile implements NativeFormat {
	static final NativePath MAIN = new NativePath("/etc/network/interfaces");
	static final String DIRECTORY = MAIN + ".d";
	static final String PARAMETER = "interfaces-file";

	@Override
	public String id() {
		return "interfaces";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return files(cluster, List.of());
	}

	static NativePath path(EffectiveCluster cluster) {
		// source-directory skips names with other characters.
		return Settings.parsed(cluster.design(), PARAMETER, NativePath::new).map(Effective::value)
				.orElseGet(() -> NativePath.of(DIRECTORY, cluster.name().value().replaceAll("[^\\w-]|^$", "_")));
	}

	private static List<NativeFile> files(EffectiveCluster cluster, List<EffectiveInterface> further) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			TracedText text = print(cluster, node, Stream.concat(cluster.interfaces().of(node).stream(), further.stream()).toList(), raw.of(MAIN, Optional.of(node)));
			if (!text.text().isEmpty()) {
				files.add(new NativeFile.Whole(path(cluster), 0644, NativeSyntax.PLAIN, text, Optional.of(node)));
			}
		}
		return files;
	}

	private static TracedText print(EffectiveCluster cluster, EffectiveNode node, List<EffectiveInterface> devices, List<Raw> raws) {
		Origin fixed = new Origin.Default(cluster.design(), "interfaces(5)");
		TracedWriter out = new TracedWriter();
		if (path(cluster).equals(MAIN)) {
			out.line(fixed, "auto lo\niface lo inet loopback");
		}
		List<EffectiveNetwork> networks = cluster.networks().all();
		Set<EffectiveNetwork> titled = new HashSet<>();
		// ifup works from the top. The sort is stable, so a device still follows those below it.
		for (EffectiveInterface device : devices.stream().sorted(Comparator.comparing(d -> firstNetwork(cluster, d).map(networks::indexOf).orElse(networks.size()))).toList()) {
			new StanzaPrinter(cluster, node, device).print(raws, out, () -> {
				out.put(fixed, out.length() == 0 ? "" : "\n");
				firstNetwork(cluster, device).filter(titled::add).ifPresent(n -> out.line(n.label().origin(), "# " + ShellWords.comment(n.label().value()).replace('\\', '/')));
			});
		}
		raws.stream().filter(r -> r.getAnchor() == null).forEach(r -> RawFragments.lines(r, out.put(fixed, out.length() == 0 ? "" : "\n")));
		return out.finish();
	}

	private static Optional<EffectiveNetwork> firstNetwork(EffectiveCluster cluster, EffectiveInterface device) {
		return device.design() instanceof Network network ? cluster.networks().of(network)
				: device.nic().map(EffectiveNic::networks).orElseGet(() -> device.bond().orElseThrow().networks()).stream().findFirst();
	}
}
