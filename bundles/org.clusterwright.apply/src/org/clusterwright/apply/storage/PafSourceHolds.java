package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.stack.PafDatabase;

/** Earlier steps install packages and reboot nodes, so the source of a new database is chosen once more. */
record PafSourceHolds(PafDatabase database, List<String> nodes, String source) implements Precondition {
	@Override
	public String text() {
		return "no node has data of " + database.primitive().id() + " that " + source + " lacks";
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.STORAGE;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		List<PafCopy> copies = new ArrayList<>();
		for (String node : nodes) {
			Fact<PafCopy> copy = PafCopy.of(state.node(node).orElseThrow(), database);
			if (copy.isUnknown()) {
				return copy.whyUnknown().map(reason -> "The database is not known: " + reason + ".");
			}
			copies.add(copy.value().orElseThrow());
		}
		PafChoice choice = PafChoice.forNewDatabase(database, copies);
		if (!choice.source().node().equals(source)) {
			return Optional.of("Now " + choice.source().description() + ". Plan again.");
		}
		return choice.obstacles().stream().findFirst()
				.or(() -> choice.running().stream().map(PafChoice::adviceToStop).findFirst());
	}
}
