package org.clusterwright.formats.lines;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.lines.LineTree;

/** Puts raw text with a {@link LineAnchor} into the files that the formats have written, whatever their syntax. */
public final class PlacedLines {
	private PlacedLines() {
	}

	public static boolean fitInto(NativeFile file) {
		return Editability.of(file) == Editability.LINES && !Editability.isWholeText(file);
	}

	/** Those of the cluster or of a node. */
	public static List<Raw> of(Block block) {
		return Statements.all(block, Raw.class).stream().filter(LineAnchor::isOn).toList();
	}

	/**
	 * A file that the nodes share is split if one of them has lines of its own in it. The cluster's lines go in first,
	 * so that a node's can be anchored among them.
	 */
	public static List<NativeFile> into(List<NativeFile> files, EffectiveCluster cluster) {
		List<Raw> shared = of(cluster.design());
		Set<String> differing = cluster.nodes().stream().flatMap(node -> of(node.design()).stream()).map(Raw::getPath)
				.collect(Collectors.toSet());
		if (shared.isEmpty() && differing.isEmpty()) {
			return files;
		}
		List<NativeFile> placed = new ArrayList<>();
		for (NativeFile file : files) {
			NativeFile common = into(file, shared);
			if (differing.contains(file.path().text()) && fitInto(file)) {
				for (EffectiveNode node : file.node().map(List::of).orElse(cluster.nodes())) {
					placed.add(rewritten(file, into(common, of(node.design())).content(), Optional.of(node)));
				}
			} else {
				placed.add(common);
			}
		}
		return placed;
	}

	/** Leaves out a text whose anchor the file lacks, which is an error of the design. */
	public static NativeFile into(NativeFile file, List<Raw> texts) {
		List<Raw> own = texts.stream().filter(raw -> raw.getPath().equals(file.path().text())).toList();
		if (own.isEmpty() || !fitInto(file)) {
			return file;
		}
		String text = file.content().text();
		LineTree tree = new LineTree(text);
		TreeMap<Integer, List<Raw>> byOffset = new TreeMap<>();
		for (Raw raw : own) {
			tree.position(LineAnchor.of(raw).orElseThrow()).ifPresent(
					position -> byOffset.computeIfAbsent(tree.offset(position), _ -> new ArrayList<>()).add(raw));
		}
		TracedWriter out = new TracedWriter();
		for (TracedSpan span : file.content().spans()) {
			int from = span.start();
			while (!byOffset.isEmpty() && byOffset.firstKey() <= span.end()) {
				int to = byOffset.firstKey();
				out.put(span.origin(), text.substring(from, to));
				byOffset.remove(to).forEach(raw -> out.put(RawFragments.origin(raw), LineAnchor.lines(raw)));
				from = to;
			}
			out.put(span.origin(), text.substring(from, span.end()));
		}
		return rewritten(file, out.finish(), file.node());
	}

	/** The file as its format wrote it; the same object if nothing was put into it. */
	public static NativeFile without(NativeFile file) {
		List<TracedSpan> spans = file.content().spans().stream().filter(span -> source(span.origin()).isEmpty())
				.toList();
		if (spans.size() == file.content().spans().size() || !fitInto(file)) {
			return file;
		}
		TracedWriter out = new TracedWriter();
		spans.forEach(span -> out.put(span.origin(), file.content().text().substring(span.start(), span.end())));
		return rewritten(file, out.finish(), file.node());
	}

	/** Empty for what a format wrote. */
	public static Optional<Raw> source(Origin origin) {
		return origin.element() instanceof Raw raw && LineAnchor.isOn(raw) && origin.equals(RawFragments.origin(raw))
				? Optional.of(raw) : Optional.empty();
	}

	private static NativeFile rewritten(NativeFile file, TracedText text, Optional<EffectiveNode> node) {
		return new NativeFile.Whole(file.path(), file.mode(), file.syntax(), text, node, file.keepsPlaceholders());
	}
}
