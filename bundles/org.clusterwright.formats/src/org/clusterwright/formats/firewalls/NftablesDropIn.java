package org.clusterwright.formats.firewalls;

import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.WholeTexts;

/** Debian's unit flushes all rules when it stops or restarts. With this, it deletes only the design's chain. */
public final class NftablesDropIn implements NativeFormat {
	private static final NativePath PATH = new NativePath("/etc/systemd/system/nftables.service.d/own-rules.conf");
	private static final String TEXT = """
			# A stop or restart leaves the rules of containers, guests and other programs.
			[Service]
			ExecStop=
			ExecStop=-/usr/sbin/nft "flush chain inet filter input; delete chain inet filter input"
			""";

	/** A ruleset that the design has as raw text may have other chains. */
	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return cluster.nodes().stream().filter(node -> NftablesConf.isGenerated(cluster)
				&& !WholeTexts.of(cluster, Optional.of(node.design())).containsKey("/etc/nftables.conf"))
				.<NativeFile>map(node -> new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, new TracedWriter()
						.put(new Origin.Default(cluster.design(), "nft(8)"), TEXT).finish(), Optional.of(node)))
				.toList();
	}
}
