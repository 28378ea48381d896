package org.clusterwright.model.edit;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;

/** Edits the list of defaults that a drbd block leaves out. */
public final class DrbdDefaults {
	private static final String HANDLERS = "handlers";

	private DrbdDefaults() {
	}

	public static void leaveOut(Drbd drbd, String option) {
		Set<String> options = read(drbd);
		options.add(option);
		write(drbd, options);
	}

	public static void restore(Drbd drbd, String... restored) {
		Set<String> options = read(drbd);
		if (options.removeAll(List.of(restored))) {
			write(drbd, options);
		}
	}

	/** Names one more node in race-winner, after those that are there. */
	public static void addRaceWinner(Drbd drbd, String node) {
		Set<String> winners = new LinkedHashSet<>();
		Settings.list(drbd, RaceWinners.KEY).forEach(winner -> winners.add(winner.value()));
		winners.add(node);
		Parameters.set(drbd, RaceWinners.KEY, winners.stream().map(Parameters::text).toList());
	}

	/** If a resource and another have two primaries, one node has to win both when only their link fails. */
	public static void decideRaces(DrbdResource replica) {
		Drbd drbd = (Drbd) replica.eContainer();
		Replication replication = Stacks.effective((Cluster) drbd.eContainer()).replication();
		for (List<ReplicatedResource> rivals : RaceWinners.of(replication).undecided()) {
			if (rivals.stream().anyMatch(one -> one.design() == replica)) {
				addRaceWinner(drbd, rivals.getFirst().hosts().getFirst().node().name().value());
			}
		}
	}

	private static Set<String> read(Drbd drbd) {
		Set<String> options = new LinkedHashSet<>();
		Settings.list(drbd, Replication.LEAVE_OUT).forEach(w -> options.addAll(w.value().equals(HANDLERS) ? handlers(drbd) : List.of(w.value())));
		return options;
	}

	private static void write(Drbd drbd, Set<String> options) {
		if (options.containsAll(handlers(drbd))) {
			options.removeAll(handlers(drbd));
			options.add(HANDLERS);
		}
		if (options.isEmpty()) {
			Parameters.unset(drbd, Replication.LEAVE_OUT);
		} else {
			Parameters.set(drbd, Replication.LEAVE_OUT, options.stream().map(Parameters::text).toList());
		}
	}

	private static List<String> handlers(Drbd drbd) {
		return DrbdDialect.of(Stacks.of(drbd), drbd).handlers();
	}
}
