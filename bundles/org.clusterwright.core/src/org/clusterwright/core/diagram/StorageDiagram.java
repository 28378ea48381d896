package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.model.effective.EffectiveCluster;

/** The storage of all nodes for screens, images and paper. {@link StorageScene} has the same contents as text. */
public record StorageDiagram(Scene scene, StoragePaths paths) {
	private static final int FEW_NODES = 4;

	/** The arrangement for export, which depends on no window. */
	public static StorageDiagram of(EffectiveCluster cluster, DiagramOptions options) {
		return wide(new StorageContents(cluster, options));
	}

	/** The arrangement for export, then those for narrower windows. */
	public static List<StorageDiagram> arrangements(EffectiveCluster cluster, DiagramOptions options) {
		StorageContents contents = new StorageContents(cluster, options);
		int count = contents.nodes().size();
		List<StorageDiagram> all = new ArrayList<>(List.of(wide(contents)));
		if (count > 1 && count <= FEW_NODES) {
			all.add(new StorageArrangement(contents).column());
		}
		if (count > 2) {
			all.add(new StorageArrangement(contents).rows(Math.ceilDiv(rowLength(contents), 2)));
		}
		return all;
	}

	/** Whether a scene is such a diagram. Its boxes fit their labels, so it grows and shrinks as a whole. */
	public static boolean drew(Scene scene) {
		// Its summary has the same title, but neither devices nor notes.
		return !scene.onGrid() && scene.title().startsWith(StorageContents.TITLE)
				&& scene.boxes().stream().anyMatch(box -> box.kind() == Kind.DEVICE || box.kind() == Kind.NOTE);
	}

	private static StorageDiagram wide(StorageContents contents) {
		boolean isPair = contents.nodes().size() == 2 && contents.lines().stream().allMatch(PeerLine::isLevel);
		StorageArrangement arrangement = new StorageArrangement(contents);
		return isPair ? arrangement.facing() : arrangement.rows(rowLength(contents));
	}

	private static int rowLength(StorageContents contents) {
		// Hosts that replicate to each other are usually neighbors in the design.
		int together = contents.lines().stream().mapToInt(line -> line.ends().size())
				.filter(hosts -> hosts < FEW_NODES).findFirst().orElse(1);
		return Rows.wrap(contents.nodes(), contents.width() / Grid.COLUMN,
				contents.height(0, contents.nodes().size()) / Grid.ROW, together).getFirst().size();
	}
}
