package org.clusterwright.apply.desk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.RunDoubt;
import org.clusterwright.status.ServiceState.Phase;

/**
 * Adds to a live diagram where the services run. Unlike guests, they have no box of their own, so their node names
 * them, and their mount points are active only there.
 */
public final class RunningServices implements LiveState {
	private static final int LONGEST_LIST = 24;

	private final LiveState reported;
	private final ClusterStatus status;
	private final Optional<AffectedServices> boxes;

	/** @param design empty while it cannot be read */
	public RunningServices(LiveState reported, ClusterStatus status, Optional<EffectiveCluster> design) {
		this.reported = reported;
		this.status = status;
		boxes = design.map(AffectedServices::all);
	}

	@Override
	public Map<Box, List<Sign>> signs(Scene scene) {
		Map<Box, List<Sign>> signs = new HashMap<>(reported.signs(scene));
		for (Box box : scene.boxes()) {
			List<String> names = box.kind() == Kind.NODE ? runningOn(box.text()) : List.of();
			if (!names.isEmpty()) {
				signs.put(box, List.of(with(signs.getOrDefault(box, List.of()).stream().findFirst(), names)));
			}
		}
		return signs;
	}

	/** None for a node that has gone quiet: what ran there is not known any more. */
	private List<String> runningOn(String node) {
		if (status.nodes().stream().noneMatch(n -> n.name().equals(node) && n.answers() && !status.isStale(n))) {
			return List.of();
		}
		Set<String> doubted = status.doubts().stream().filter(doubt -> doubt.node().equals(node))
				.map(RunDoubt::service).collect(Collectors.toSet());
		return status.services().stream().filter(s -> s.planned().filter(planned -> !planned.guest()).isPresent()
				&& s.nodes().contains(node) && s.state().filter(state -> state.phase() == Phase.RUNNING).isPresent())
				.map(Placed::name).filter(name -> !doubted.contains(name)).toList();
	}

	/** A box has room for one sign, which may list the node's guests already. */
	private static Sign with(Optional<Sign> reported, List<String> names) {
		Sign sign = reported.orElse(new Sign(Severity.INFO, "", ""));
		boolean hasGuests = sign.word().contains(":");
		String list = String.join(" ", names);
		String word = list.length() <= (hasGuests ? LONGEST_LIST / 2 : LONGEST_LIST) ? list
				: names.size() + (names.size() == 1 ? " service" : " services");
		return new Sign(sign.severity(), sign.word() + (sign.word().isEmpty() ? "" : hasGuests ? ", " : ": runs ")
				+ word,
				(sign.text() + "\nRunning here: " + WordList.of(names) + ".").strip());
	}

	@Override
	public Map<Box, Look> looks(Scene scene) {
		Map<Box, Look> looks = new HashMap<>(reported.looks(scene));
		List<Box> frames = scene.boxes().stream().filter(box -> box.kind() == Kind.NODE).toList();
		for (Box box : scene.boxes()) {
			Set<String> users = box.kind() == Kind.MOUNT ? boxes.map(all -> all.at(box)).orElse(Set.of()) : Set.of();
			boolean isKnown = !users.isEmpty()
					&& status.services().stream().anyMatch(s -> users.contains(s.name()) && s.state().isPresent());
			// Trouble that is there now is never covered.
			if (isKnown && looks.getOrDefault(box, Look.PLAIN).equals(Look.PLAIN)) {
				boolean isHere = frames.stream().filter(frame -> frame.contains(box.x(), (int) box.centerY()))
						.flatMap(frame -> runningOn(frame.text()).stream()).anyMatch(users::contains);
				looks.put(box, new Look(isHere ? Look.Tone.ACTIVE : Look.Tone.FAINT));
			}
		}
		return looks;
	}
}
