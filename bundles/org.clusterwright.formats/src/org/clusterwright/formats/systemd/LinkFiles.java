package org.clusterwright.formats.systemd;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Mac;

/** The .link files that name NICs by their permanent MAC address; the current one changes when a NIC joins a bond. */
public final class LinkFiles implements NativeFormat {
	private static final String DIRECTORY = "/etc/systemd/network";

	@Override
	public String id() {
		return "link-files";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			cluster.hardware().nics(node).stream().filter(n -> cluster.nicNames().isPinned(n.design())).forEach(nic -> {
				Origin fixed = new Origin.Default(nic.design(), "systemd.link(5)");
				Effective<String> name = cluster.nicNames().device(nic.design());
				TracedWriter out = new TracedWriter().put(fixed, "[Match]\nPermanentMACAddress=").put(nic.mac().orElseThrow().map(Mac::lowerCase));
				out.put(fixed, "\n\n[Link]\nName=").put(name).line(fixed, "");
				raw.append(out, path(name.value()), Optional.of(node));
				files.add(new NativeFile.Whole(path(name.value()), 0644, NativeSyntax.PLAIN, out.finish(), Optional.of(node)));
			});
		}
		return files;
	}

	private static NativePath path(String device) {
		return NativePath.of(DIRECTORY, "10-" + device + ".link");
	}
}
