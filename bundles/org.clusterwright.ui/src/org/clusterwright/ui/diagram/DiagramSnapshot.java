package org.clusterwright.ui.diagram;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.ProblemSigns;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.diagram.StoragePaths;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.StorageSummary;
import org.clusterwright.core.diagram.TextPlaces;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/**
 * A diagram of a state of the text, with where in the text its boxes are written and what is laid over them.
 * {@code others} are the same diagram, arranged for windows that this one does not fit.
 * {@code text} is the scene that can be written as text.
 */
record DiagramSnapshot(Scene scene, StoragePaths paths, TextPlaces places, Map<Box, List<Sign>> signs,
		Optional<DiagramSnapshot> summary, List<DiagramSnapshot> others, Scene text) {
	/** Boxes that may share their statement with a volume, partition or DRBD device. */
	private static final Set<Shape.Kind> ADDITIONS = Set.of(Shape.Kind.EXTENTS, Shape.Kind.FILE_SYSTEM,
			Shape.Kind.MOUNT, Shape.Kind.LINE_LABEL);

	/** With effective values of its own: those of the snapshot are for the UI thread, and this is not. */
	static DiagramSnapshot of(ClusterSnapshot snapshot, DiagramPanel.Kind kind, DiagramOptions options) {
		EffectiveCluster cluster = Stacks.effective(snapshot.root().orElseThrow());
		return switch (kind) {
			case STORAGE -> storage(snapshot, cluster, options);
			case NETWORK -> of(snapshot, NetworkScene.arrangements(cluster, options));
			case CONSTRAINTS -> of(snapshot, ConstraintScene.arrangements(cluster, options));
		};
	}

	private static DiagramSnapshot storage(ClusterSnapshot snapshot, EffectiveCluster cluster, DiagramOptions options) {
		Scene text = StorageScene.of(cluster, options);
		DiagramSnapshot summary = of(snapshot,
				List.of(StorageSummary.of(text), StorageSummary.inPairs(text), StorageSummary.inColumn(text)));
		return joined(StorageDiagram.arrangements(cluster, options).stream()
				.map(each -> alone(snapshot, each.scene(), each.paths())).toList(), Optional.of(summary), text);
	}

	private static DiagramSnapshot of(ClusterSnapshot snapshot, List<Scene> scenes) {
		return joined(scenes.stream().map(scene -> alone(snapshot, scene, StoragePaths.NONE)).toList(),
				Optional.empty(), scenes.getFirst());
	}

	private static DiagramSnapshot alone(ClusterSnapshot snapshot, Scene scene, StoragePaths paths) {
		TextPlaces places = new TextPlaces(scene, snapshot.design().text());
		return new DiagramSnapshot(scene, paths, places, new ProblemSigns(snapshot.findings(), places).signs(scene),
				Optional.empty(), List.of(), scene);
	}

	private static DiagramSnapshot joined(List<DiagramSnapshot> all, Optional<DiagramSnapshot> summary, Scene text) {
		DiagramSnapshot first = all.getFirst();
		return new DiagramSnapshot(first.scene, first.paths, first.places, first.signs, summary,
				all.subList(1, all.size()), text);
	}

	/** This and the other arrangements. */
	List<DiagramSnapshot> arrangements() {
		return Stream.concat(Stream.of(this), others.stream()).toList();
	}

	/** The place in {@link #arrangements} of the one that can be shown largest. */
	int bestFor(DiagramSpace room) {
		List<Scene> scenes = arrangements().stream().map(DiagramSnapshot::scene).toList();
		return scenes.indexOf(room.choose(scenes));
	}

	/** The boxes of what stands at an offset of the text. The thing itself comes first. */
	List<Box> at(int offset) {
		return places.at(offset, scene.stops()).stream()
				.sorted(Comparator.comparing(box -> ADDITIONS.contains(box.kind()))).toList();
	}
}
