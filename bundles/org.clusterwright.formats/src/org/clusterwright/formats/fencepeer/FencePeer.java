package org.clusterwright.formats.fencepeer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.stack.rhcs3.Rhcs3;
import org.clusterwright.model.text.DataLines;

/** The fence-peer handler of DRBD: our own script with the table of this cluster's nodes in it. Its contract is in the script's head. */
public final class FencePeer implements NativeFormat {
	private static final String TABLE = "# @table\n";
	private static final String SCRIPT = DataLines.text(FencePeer.class, "obliterate-peer.sh");

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Replication replication = cluster.replication();
		if (!replication.usesFencePeerScript()) {
			return List.of();
		}
		Origin fixed = new Origin.Default(replication.design().orElseThrow(), "DRBD 8.3's contract with its fence-peer handler");
		int table = SCRIPT.indexOf(TABLE);
		TracedWriter out = new TracedWriter();
		out.put(fixed, SCRIPT.substring(0, table));
		for (EffectiveNode node : cluster.nodes()) {
			String host = ShellWords.quote(node.hostName().value());
			out.line(node.hostName().origin(), "\t" + drbdNames(replication, node) + ") node=" + host + " id=" + node.id().value() + " ;;");
		}
		out.put(fixed, SCRIPT.substring(table + TABLE.length()));
		return List.of(new NativeFile.Whole(new NativePath(Rhcs3.FENCE_PEER), 0755, NativeSyntax.SHELL, out.finish(), Optional.empty()));
	}

	/** DRBD goes by uname -n, which need not be the name that fenced knows. */
	private static String drbdNames(Replication replication, EffectiveNode node) {
		Stream<Effective<String>> peers = replication.resources().stream().flatMap(r -> r.hosts().stream()).filter(h -> h.node().equals(node)).map(ReplicaHost::name);
		return Stream.concat(Stream.of(node.uname()), peers).map(n -> ShellWords.quote(n.value())).distinct().collect(Collectors.joining(" | "));
	}
}
