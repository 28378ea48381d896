package org.clusterwright.status.saved;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.saved.SavedStatus.Problem;
import org.clusterwright.status.state.Condition;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ResourceState.Trait;

/** Judges the statuses of several files together: the sides of a split, and an earlier status beside a later one. */
public final class SeveralStatuses {
	/** Somebody needs a while to ask one node after the other. */
	private static final long TOGETHER_MILLIS = 300_000;
	private static final Set<String> OF_ABSENCE = Set.of("quorum-lost", "node-lost", "fencing-pending", "network");

	private SeveralStatuses() {
	}

	/** The same statuses, with the problems that they have in the light of each other. */
	public static List<SavedStatus> together(List<SavedStatus> all) {
		List<SavedStatus> revised = new ArrayList<>();
		for (SavedStatus status : all) {
			List<Problem> problems = new ArrayList<>(status.problems());
			List<SavedStatus> sides = sides(status, all);
			if (sides.size() > 1) {
				problems.removeIf(problem -> OF_ABSENCE.contains(problem.kind())
						|| problem.kind().equals("stopped") && sidesRunning(problem.resource(), sides) > 0);
				problems.addFirst(split(sides));
			}
			problems.replaceAll(problem -> all.stream().anyMatch(later -> ends(later, status, problem))
					? problem.over("a later status") : problem);
			revised.add(new SavedStatus(status.name(), status.summary(), problems, status.time(), status.state(),
					status.unread(), status.unlisted(), status.sound()));
		}
		return revised;
	}

	private static List<SavedStatus> sides(SavedStatus own, List<SavedStatus> all) {
		List<SavedStatus> sides = new ArrayList<>(List.of(own));
		for (SavedStatus other : all) {
			boolean isTogether = own.time().isEmpty() || other.time().isEmpty()
					|| Math.abs(own.time().getAsLong() - other.time().getAsLong()) <= TOGETHER_MILLIS;
			if (isTogether && sides.stream().allMatch(side -> misses(side, other) && misses(other, side))) {
				sides.add(other);
			}
		}
		sides.sort(Comparator.comparing(side -> members(side).toString()));
		return sides;
	}

	private static List<String> members(SavedStatus status) {
		Map<String, NodeCondition> nodes = status.state().nodes();
		return nodes.keySet().stream().filter(node -> nodes.get(node) == NodeCondition.MEMBER).sorted().toList();
	}

	private static boolean misses(SavedStatus one, SavedStatus other) {
		return !members(other).isEmpty() && members(other).stream().map(one.state().nodes()::get)
				.allMatch(seen -> seen == NodeCondition.LOST || seen == NodeCondition.STOPPED);
	}

	/** A clone counts once, since it is meant to run on every side. */
	private static int sidesRunning(String id, List<SavedStatus> sides) {
		int count = 0;
		for (SavedStatus side : sides) {
			ResourceState one = side.state().resources().get(id);
			if (one != null && !Collections.disjoint(one.running(), members(side))) {
				count = one.is(Trait.CLONED) || one.is(Trait.BUNDLED) || one.isFenceDevice() ? 1 : count + 1;
			}
		}
		return count;
	}

	private static Problem split(List<SavedStatus> sides) {
		List<String> ids = sides.stream().flatMap(side -> side.state().resources().values().stream())
				.filter(one -> one.isMeantToRun() && !one.isFenceDevice()).map(ResourceState::id).distinct().toList();
		List<String> twice = ids.stream().filter(id -> sidesRunning(id, sides) > 1).toList();
		List<String> nowhere = ids.stream().filter(id -> sidesRunning(id, sides) == 0).toList();
		String what = "The cluster is split: " + sides.stream().map(side -> Report.names(members(side))
				+ (side.state().hasQuorum() ? "" : " (without quorum)")).collect(Collectors.joining(" against ")) + "."
				+ (twice.isEmpty() ? "" : " " + Report.subject(twice, "runs", "run") + " on more than one side.")
				+ (nowhere.isEmpty() ? "" : " " + Report.subject(nowhere, "runs", "run") + " on no side.");
		String advice = (twice.isEmpty() ? "" : "First stop the cluster on all sides but the one whose data you keep. ")
				+ "Check the links (\"corosync-cfgtool -s\"), the switches and the firewall between the sides, and "
				+ "compare corosync.conf and the key. Do not confirm any of these nodes as off.";
		boolean isDated = sides.stream().allMatch(side -> side.time().isPresent());
		return new Problem("network", "", "", VisibleText.of(what), "All of these nodes run, but the sides do not see "
				+ "each other" + (isDated ? "." : ", if the outputs were made at the same time."), isDated, advice, "",
				List.of(), OptionalLong.empty(), false, List.of(), "");
	}

	/** A later status may have been made without attributes, bans or fail counts, so it ends only what any shows. */
	private static boolean ends(SavedStatus later, SavedStatus earlier, Problem problem) {
		if (later.time().orElse(Long.MIN_VALUE) <= earlier.time().orElse(Long.MAX_VALUE) || !later.unread().isEmpty()
				|| !later.state().isSettled() || problem.isOver()) {
			return false;
		} else if (OF_ABSENCE.contains(problem.kind())) {
			return !members(earlier).isEmpty() && members(later).containsAll(earlier.state().nodes().keySet());
		}
		return problem.kind().matches("stopped|not-promoted|(?:start|stop|monitor|promote)-failed")
				&& later.problems().stream().noneMatch(other -> other.resource().equals(problem.resource()))
				&& later.state().resources().containsKey(problem.resource())
				&& later.state().condition(problem.resource()).equals(Optional.of(Condition.RUNNING));
	}
}
