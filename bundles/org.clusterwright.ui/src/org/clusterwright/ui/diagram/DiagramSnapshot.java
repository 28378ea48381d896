package org.clusterwright.ui.diagram;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.ProblemSigns;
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
 */
record DiagramSnapshot(Scene scene, TextPlaces places, Map<Box, List<Sign>> signs, Optional<DiagramSnapshot> summary,
		List<DiagramSnapshot> others) {
	/** With effective values of its own: those of the snapshot are for the UI thread, and this is not. */
	static DiagramSnapshot of(ClusterSnapshot snapshot, DiagramPanel.Kind kind, DiagramOptions options) {
		EffectiveCluster cluster = Stacks.effective(snapshot.root().orElseThrow());
		List<Scene> scenes = switch (kind) {
			case STORAGE -> StorageScene.arrangements(cluster, options);
			case NETWORK -> NetworkScene.arrangements(cluster, options);
			case CONSTRAINTS -> List.of(ConstraintScene.of(cluster, options));
		};
		Scene scene = scenes.getFirst();
		Optional<Scene> summary = kind == DiagramPanel.Kind.STORAGE ? Optional.of(StorageSummary.of(scene)) : Optional.empty();
		return of(snapshot, scene, summary.map(s -> of(snapshot, s, Optional.empty(),
						List.of(of(snapshot, StorageSummary.inPairs(scene), Optional.empty(), List.of())))),
				scenes.stream().skip(1).map(s -> of(snapshot, s, Optional.empty(), List.of())).toList());
	}

	private static DiagramSnapshot of(ClusterSnapshot snapshot, Scene scene, Optional<DiagramSnapshot> summary,
			List<DiagramSnapshot> others) {
		TextPlaces places = new TextPlaces(scene, snapshot.design().text());
		return new DiagramSnapshot(scene, places, new ProblemSigns(snapshot.findings(), places).signs(scene), summary, others);
	}

	/** This and the other arrangements. */
	List<DiagramSnapshot> arrangements() {
		return Stream.concat(Stream.of(this), others.stream()).toList();
	}

	/** The place in {@link #arrangements} of the one that can be shown largest. */
	int bestFor(Room room) {
		List<Scene> scenes = arrangements().stream().map(DiagramSnapshot::scene).toList();
		Scene best = room.choose(scenes);
		// Storage that is too large to be read as a whole is scrolled, and downward is the easier way.
		return summary.isPresent() && room.zoom(best) < Room.LEGIBLE * room.fullSize() ? 0 : scenes.indexOf(best);
	}

	/** The boxes of what stands at an offset of the text. A volume comes before its place in a strip. */
	List<Box> at(int offset) {
		return places.at(offset, scene.stops()).stream()
				.sorted(Comparator.comparing(box -> box.kind() == Shape.Kind.EXTENTS)).toList();
	}
}
