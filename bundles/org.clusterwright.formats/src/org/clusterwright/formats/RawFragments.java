package org.clusterwright.formats;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.lines.LineAnchor;

/**
 * The design's {@code raw} texts for files of the network: those of the cluster and its networks are for every node, those of a node and its NICs for
 * that node. They are appended as they are; a text is the author's own and not quoted.
 */
public final class RawFragments {
	private final EffectiveCluster cluster;
	private final Map<String, List<Raw>> everywhere = new HashMap<>();
	private final Map<EffectiveNode, Map<String, List<Raw>>> byNode = new HashMap<>();

	public RawFragments(EffectiveCluster cluster) {
		this.cluster = cluster;
		gather(cluster.design(), everywhere);
		for (EffectiveNode node : cluster.nodes()) {
			gather(node.design(), byNode.computeIfAbsent(node, k -> new HashMap<>()));
		}
	}

	/** The texts for a file, without those of single nodes where no node is given. */
	public List<Raw> of(NativePath path, Optional<EffectiveNode> node) {
		List<Raw> found = new ArrayList<>(everywhere.getOrDefault(path.text(), List.of()));
		node.ifPresent(n -> found.addAll(byNode.getOrDefault(n, Map.of()).getOrDefault(path.text(), List.of())));
		return found;
	}

	/** Whether there is any text for a file. */
	public boolean has(NativePath path) {
		return everywhere.containsKey(path.text()) || differs(path);
	}

	private boolean differs(NativePath path) {
		return byNode.values().stream().anyMatch(m -> m.containsKey(path.text()));
	}

	/** Who needs a version of a file: each node if some have their own text for it, otherwise all of them together. */
	public List<Optional<EffectiveNode>> versions(NativePath path) {
		return differs(path) ? cluster.nodes().stream().map(Optional::of).toList() : List.of(Optional.empty());
	}

	/** Whether the design has neither networks nor text for a network file, as after importing one file. An empty version must not replace the one that the nodes have. */
	public boolean leavesToTheNodes(NativePath path) {
		return cluster.networks().all().isEmpty() && !everywhere.containsKey(path.text()) && byNode.values().stream().noneMatch(m -> m.containsKey(path.text()));
	}

	/** A whole file that is the same on every node, unless a node has raw text of its own for it: then one for each node. */
	public List<NativeFile> files(NativePath path, NativeSyntax syntax, Consumer<TracedWriter> body) {
		return versions(path).stream().map(n -> {
			TracedWriter out = new TracedWriter();
			body.accept(out);
			append(out, path, n);
			return (NativeFile) new NativeFile.Whole(path, 0644, syntax, out.finish(), n);
		}).toList();
	}

	/** Writes them, each from the beginning of a line to the end of one. */
	public void append(TracedWriter out, NativePath path, Optional<EffectiveNode> node) {
		of(path, node).forEach(r -> out.put(origin(r), r.getText().endsWith("\n") ? r.getText() : r.getText() + "\n"));
	}

	/** Writes a text as whole lines, without the line break after its opening quotes. */
	public static void lines(Raw raw, TracedWriter out) {
		out.line(origin(raw), raw.getText().replaceFirst("^\n", "").stripTrailing());
	}

	public static Origin origin(Raw raw) {
		return new Origin.Set(raw, DesignPackage.Literals.RAW__TEXT);
	}

	private static void gather(Block block, Map<String, List<Raw>> found) {
		for (Statement statement : block.getStatements()) {
			if (statement instanceof Raw raw && raw.getPath() != null && raw.getText() != null && !raw.getText().isEmpty() && !WholeTexts.ANCHOR.equals(raw.getAnchor())
					&& !LineAnchor.isOn(raw)) {
				found.computeIfAbsent(raw.getPath(), k -> new ArrayList<>()).add(raw);
			} else if (statement instanceof Network || statement instanceof Nic || statement instanceof Section && block instanceof Network) {
				gather((Block) statement, found);
			}
		}
	}
}
