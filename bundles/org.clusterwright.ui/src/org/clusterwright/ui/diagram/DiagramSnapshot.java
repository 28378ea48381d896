package org.clusterwright.ui.diagram;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.ProblemSigns;
import org.clusterwright.core.diagram.ReplicaLines;
import org.clusterwright.core.diagram.Room;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.StorageSummary;
import org.clusterwright.core.diagram.TextPlaces;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/**
 * A diagram of a state of the text, with where in the text its boxes are written and what is laid over them.
 * {@code others} are the same diagram, arranged for windows that this one does not fit.
 * {@code upright} has one node below the other, for windows in which none of those can be read.
 * {@code exported} is the scene as the command line draws it.
 */
record DiagramSnapshot(Scene scene, TextPlaces places, Map<Box, List<Sign>> signs, Optional<DiagramSnapshot> summary,
		List<DiagramSnapshot> others, Optional<DiagramSnapshot> upright, Scene exported) {
	/** With effective values of its own: those of the snapshot are for the UI thread, and this is not. */
	static DiagramSnapshot of(ClusterSnapshot snapshot, DiagramPanel.Kind kind, DiagramOptions options) {
		EffectiveCluster cluster = Stacks.effective(snapshot.root().orElseThrow());
		List<Scene> scenes = switch (kind) {
			case STORAGE -> StorageScene.arrangements(cluster, options);
			case NETWORK -> NetworkScene.arrangements(cluster, options);
			case CONSTRAINTS -> List.of(ConstraintScene.of(cluster, options));
		};
		Scene scene = scenes.getFirst();
		if (kind != DiagramPanel.Kind.STORAGE) {
			return of(snapshot, scenes, Optional.empty(), Optional.empty());
		}
		DiagramSnapshot summary = of(snapshot, List.of(StorageSummary.of(scene), StorageSummary.inPairs(scene)),
				Optional.empty(), Optional.of(StorageSummary.inColumn(scene)));
		return of(snapshot, scenes, Optional.of(summary), StorageScene.upright(cluster, options));
	}

	private static DiagramSnapshot of(ClusterSnapshot snapshot, List<Scene> scenes, Optional<DiagramSnapshot> summary,
			Optional<Scene> upright) {
		Function<Scene, DiagramSnapshot> alone =
				other -> of(snapshot, List.of(other), Optional.empty(), Optional.empty());
		Scene scene = ReplicaLines.addTo(scenes.getFirst());
		TextPlaces places = new TextPlaces(scene, snapshot.design().text());
		return new DiagramSnapshot(scene, places, new ProblemSigns(snapshot.findings(), places).signs(scene), summary,
				scenes.stream().skip(1).map(alone).toList(), upright.map(alone), scenes.getFirst());
	}

	/** This and the other arrangements. */
	List<DiagramSnapshot> arrangements() {
		return Stream.of(Stream.of(this), others.stream(), upright.stream()).flatMap(Function.identity()).toList();
	}

	/** The place in {@link #arrangements} of the one that can be shown largest. */
	int bestFor(Room room) {
		List<Scene> scenes = arrangements().stream().map(DiagramSnapshot::scene).toList();
		Scene best = room.choose(scenes.subList(0, 1 + others.size()));
		return scenes.indexOf(room.isLegible(best) ? best : room.choose(scenes));
	}

	/** The boxes of what stands at an offset of the text. A volume comes before its place in a strip. */
	List<Box> at(int offset) {
		return places.at(offset, scene.stops()).stream()
				.sorted(Comparator.comparing(box -> box.kind() == Shape.Kind.EXTENTS)).toList();
	}
}
