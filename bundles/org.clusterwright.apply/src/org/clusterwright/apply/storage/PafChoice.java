package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.storage.PafCopy.Content;
import org.clusterwright.apply.storage.PafCopy.Role;
import org.clusterwright.apply.storage.PafCopy.Setup;
import org.clusterwright.model.stack.PafDatabase;

/**
 * Which node a database under PAF is copied from, and what stands in the way.
 *
 * @param isNew whether the cluster has yet to get the database
 */
record PafChoice(PafDatabase database, PafCopy source, List<PafCopy> targets, boolean isNew) {
	/** Among equals, the node that an interrupted run has prepared stays the source. */
	private static final Comparator<PafCopy> WORTH = Comparator.comparing((PafCopy copy) -> copy.role() != Role.STANDBY)
			.thenComparing(PafCopy::content).thenComparing(PafCopy::setup)
			.thenComparing(copy -> copy.role() == Role.STANDBY ? copy.position() : "");

	/** The design's order decides only among nodes that are alike. */
	static PafChoice forNewDatabase(PafDatabase database, List<PafCopy> copies) {
		List<PafCopy> others = new ArrayList<>(copies);
		PafCopy source = copies.stream().sorted(WORTH.reversed()).findFirst().orElseThrow();
		others.remove(source);
		return new PafChoice(database, source, others, true);
	}

	/** Empty unless exactly one member runs as the primary. */
	static Optional<PafChoice> forNewNodes(PafDatabase database, List<PafCopy> members, List<PafCopy> added) {
		List<PafCopy> primaries = members.stream().filter(copy -> copy.role() == Role.PRIMARY && copy.isRunning())
				.toList();
		return primaries.size() == 1 ? Optional.of(new PafChoice(database, primaries.getFirst(), added, false))
				: Optional.empty();
	}

	/** A cluster that has run the database before has left only standbys. */
	boolean hasWork() {
		return source.setup() != Setup.HAND && source.role() != Role.STANDBY;
	}

	/** The targets whose data directory is replaced. */
	List<PafCopy> replaced() {
		return targets.stream().filter(copy -> copy.role() != Role.STANDBY).toList();
	}

	/** The nodes on which somebody has to stop PostgreSQL first. */
	List<String> running() {
		List<PafCopy> changed = new ArrayList<>(replaced());
		if (isNew) {
			changed.addFirst(source);
		}
		return changed.stream().filter(copy -> hasWork() && copy.isRunning()).map(PafCopy::node).toList();
	}

	static String adviceToStop(String node) {
		return "PostgreSQL runs outside the cluster on " + node + ". Stop it, and plan again.";
	}

	/** In sentences. */
	List<String> obstacles() {
		List<String> obstacles = new ArrayList<>();
		if (source.role() == Role.STANDBY && source.setup() == Setup.NONE) {
			obstacles.add("No node has a primary of " + database.primitive().id() + ": " + source.description()
					+ ". If that is the newest data, promote it.");
		}
		if (hasWork()) {
			obstacles.addAll(source.whyNotSource());
			replaced().forEach(target -> obstacles.addAll(target.whyNotTarget()));
		}
		for (PafCopy target : targets) {
			conflict(target).ifPresent(advice -> obstacles.add("The nodes' copies of " + database.primitive().id()
					+ " do not fit together: " + source.description() + ", and " + target.description() + ". "
					+ advice));
		}
		return obstacles;
	}

	private Optional<String> conflict(PafCopy target) {
		String moveAside = "move " + database.data() + " aside";
		if (target.role() != Role.STANDBY) {
			if (target.content() == Content.TABLES) {
				return Optional.of("On the node whose data you do not want, " + moveAside + ".");
			}
			if (source.setup() == Setup.HAND || target.setup() == Setup.HAND) {
				return Optional.of("Replication was begun by hand. Make " + target.node()
						+ " a standby in the same way" + (isNew ? ", or remove primary_conninfo everywhere." : "."));
			}
		} else if (!target.identifier().equals(source.identifier())
				|| target.position().compareTo(source.position()) > 0) {
			return Optional.of("The standby has data that " + source.node() + " lacks. To keep that, promote it; "
					+ "otherwise " + moveAside + " on " + target.node() + ".");
		} else if (target.setup() == Setup.NONE) {
			return Optional.of("The standby was not set up for PAF. To have it copied anew, stop it and " + moveAside
					+ " on " + target.node() + ".");
		}
		return Optional.empty();
	}
}
