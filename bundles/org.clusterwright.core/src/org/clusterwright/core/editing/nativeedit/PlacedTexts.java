package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.nativeedit.TypedLine.Holder;
import org.clusterwright.core.output.diff.LineDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.lines.LineTree;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Rewrites the anchored raw texts of one file. A text that still says the right thing is left alone. */
final class PlacedTexts {
	private PlacedTexts() {
	}

	/**
	 * @param written each node's version of the file as its format writes it, by the node's position
	 * @param wanted  the lines that each node is to have
	 * @param edited  the node whose lines decide what all nodes get
	 */
	static void write(Cluster design, Map<Integer, NativeFile> written, Map<Integer, List<TypedLine>> wanted,
			int edited) {
		List<LineTree> versions = written.values().stream().map(file -> new LineTree(file.content().text())).toList();
		List<TypedLine> shared = wanted.get(edited).stream().filter(line -> line.holder() != Holder.NODE).toList();
		write(design, written.get(edited), texts(shared, Holder.CLUSTER, written.get(edited)), versions);
		List<Node> nodes = Statements.all(design, Node.class);
		written.forEach((node, file) -> {
			NativeFile base = PlacedLines.into(file, PlacedLines.of(design));
			write(nodes.get(node), base, texts(wanted.getOrDefault(node, List.of()), Holder.NODE, base), List.of());
		});
	}

	/** The holder's lines by their position in {@code base}, which may differ from the other lines. */
	private static Map<Integer, String> texts(List<TypedLine> lines, Holder holder, NativeFile base) {
		List<LineDiff.Change> changes = LineDiff.of(lines.stream().filter(line -> line.holder() != holder)
				.map(TypedLine::text).collect(Collectors.joining()), base.content().text());
		Map<Integer, String> texts = new TreeMap<>();
		int above = 0;
		for (TypedLine line : lines) {
			if (line.holder() == holder) {
				texts.merge(shifted(above, changes), line.text(), String::concat);
			} else {
				above++;
			}
		}
		return texts;
	}

	private static int shifted(int position, List<LineDiff.Change> changes) {
		int shifted = position;
		for (LineDiff.Change change : changes) {
			if (change.leftStart() < position) {
				shifted = Math.max(change.rightStart(), change.rightEnd() + position - change.leftEnd());
			}
		}
		return shifted;
	}

	private static void write(Block block, NativeFile base, Map<Integer, String> texts, List<LineTree> versions) {
		LineTree tree = new LineTree(base.content().text());
		List<Raw> spare = new ArrayList<>(PlacedLines.of(block));
		spare.removeIf(raw -> !raw.getPath().equals(base.path().text()));
		texts.forEach((position, text) -> {
			List<Raw> here = spare.stream()
					.filter(raw -> tree.position(LineAnchor.of(raw).orElseThrow()).orElse(-1) == position).toList();
			if (here.stream().map(LineAnchor::lines).collect(Collectors.joining()).equals(text)) {
				spare.removeAll(here);
			} else if (!here.isEmpty()) {
				here.getFirst().setText("\n" + text);
				spare.remove(here.getFirst());
			} else {
				Raw raw = spare.stream().filter(moved -> LineAnchor.lines(moved).equals(text)).findFirst()
						.orElseGet(() -> Insertions.put(block, DesignFactory.eINSTANCE.createRaw()));
				spare.remove(raw);
				raw.setPath(base.path().text());
				raw.setAnchor(common(tree.anchors(position, text), versions).toString());
				raw.setText("\n" + text);
			}
		});
		spare.forEach(EcoreUtil::remove);
	}

	/** If no anchor is in all versions, the checks will say so. */
	private static LineAnchor common(List<LineAnchor> anchors, List<LineTree> versions) {
		return anchors.stream().filter(anchor -> versions.stream().allMatch(tree -> tree.position(anchor).isPresent()))
				.findFirst().orElse(anchors.getFirst());
	}
}
