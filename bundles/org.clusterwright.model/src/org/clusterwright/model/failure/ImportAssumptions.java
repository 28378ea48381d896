package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.stack.Stacks;

/**
 * What predictions take for granted because an import has guessed it or not read it, as sentences.
 *
 * @param always what any prediction rests on
 * @param onLoss what matters once a node is missing
 */
record ImportAssumptions(List<String> always, List<String> onLoss) {
	private static final Set<ImportGuess> OF_PREDICTIONS = Set.of(ImportGuess.NODES, ImportGuess.NODE_NAMES,
			ImportGuess.SET_ORDER, ImportGuess.GROUP_MEMBERS, ImportGuess.META_ATTRIBUTES, ImportGuess.PUSHED,
			ImportGuess.CONDITIONS);

	static ImportAssumptions of(EffectiveCluster cluster) {
		return cluster.theme(ImportAssumptions.class, () -> new ImportAssumptions(always(cluster), onLoss(cluster)));
	}

	private static List<String> always(EffectiveCluster cluster) {
		List<String> all = new ArrayList<>();
		if (cluster.lacks(Unimported.LINES)) {
			all.add("Some lines were not imported, and are assumed to change nothing. Import's report lists them.");
		}
		for (ImportGuess guess : ImportGuess.in(cluster.design())) {
			if (OF_PREDICTIONS.contains(guess)) {
				all.add(Phrases.capital(guess.clause()) + ".");
			}
		}
		return all;
	}

	private static List<String> onLoss(EffectiveCluster cluster) {
		List<String> all = new ArrayList<>();
		if (cluster.lacks(Unimported.COROSYNC_CONF)) {
			all.add("corosync.conf was not imported. Defaults are assumed for the votes and timeouts that the design "
					+ "does not set.");
		} else if (cluster.lacks(Unimported.TOTEM)) {
			all.add("The totem section of corosync.conf was not imported. Defaults are assumed for the timeouts that "
					+ "the design does not set.");
		} else if (hasGuessedToken(cluster)) {
			all.add("The token timeout is the default of a corosync version that import has guessed.");
		}
		if (cluster.lacks(Unimported.SBD)) {
			all.add("SBD's timeouts were not imported. SBD is assumed to run, with defaults for what the design does "
					+ "not set.");
		}
		if (cluster.lacks(Unimported.DRBD_COMMON)) {
			all.add("global_common.conf was not imported. DRBD is assumed to have no common options, such as fencing.");
		}
		UnknownPaths.undescribedDrbd(cluster).ifPresent(name -> all.add("DRBD resource " + name + " was not imported, "
				+ "or is raw text. It is assumed to be in sync, and to allow a takeover."));
		return all;
	}

	private static boolean hasGuessedToken(EffectiveCluster cluster) {
		Set<ImportGuess> guesses = ImportGuess.in(cluster.design());
		return (guesses.contains(ImportGuess.STACK) || guesses.contains(ImportGuess.COROSYNC_VERSION))
				&& Stacks.corosync(cluster).flatMap(file -> file.child("totem"))
						.filter(totem -> totem.value("token").isEmpty()).isPresent();
	}

	List<String> all() {
		return Stream.concat(always.stream(), onLoss.stream()).toList();
	}

	Prediction addTo(Prediction played) {
		if (always.isEmpty() && onLoss.isEmpty()) {
			return played;
		}
		boolean isWhole = played.lostAt().isEmpty() && played.quorate().equals(played.rack().cluster().nodes());
		return played.assuming(isWhole ? always : all());
	}
}
