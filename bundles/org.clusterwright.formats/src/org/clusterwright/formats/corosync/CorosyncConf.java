package org.clusterwright.formats.corosync;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;

/** /etc/corosync/corosync.conf, the same on every node. */
public final class CorosyncConf implements NativeFormat {
	public static final NativePath PATH = new NativePath("/etc/corosync/corosync.conf");

	@Override
	public String id() {
		return "corosync.conf";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return List.of(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, CorosyncPrinter.print(CorosyncTree.of(cluster)), Optional.empty()));
	}
}
