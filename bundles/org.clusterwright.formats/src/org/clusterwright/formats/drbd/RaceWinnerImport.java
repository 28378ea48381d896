package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.DrbdDefaults;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdOption;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Turns fence-peer handlers that wait on all nodes but one back into {@code race-winner}. */
final class RaceWinnerImport {
	private static final String HANDLERS = "handlers";
	private static final String FENCE_PEER = "fence-peer";

	private RaceWinnerImport() {
	}

	/** Leaves the handlers as they are unless the parameter gives every resource the same command again. */
	static void shorten(DesignDraft draft, Drbd drbd) {
		Replication imported = draft.effective().replication();
		List<String> winners = imported.resources().stream()
				.flatMap(resource -> RaceWinners.of(imported).certainWinner(resource).stream())
				.map(node -> node.name().value()).toList();
		if (winners.isEmpty() || Stacks.catalog(drbd).spec(drbd, RaceWinners.KEY).isEmpty()) {
			return;
		}
		List<Optional<String>> commands = commands(imported);
		winners.forEach(winner -> DrbdDefaults.addRaceWinner(drbd, winner));
		if (!commands(draft.effective().replication()).equals(commands)) {
			Parameters.unset(drbd, RaceWinners.KEY);
			return;
		}
		Optional<String> common = imported.common().find(HANDLERS, FENCE_PEER).map(o -> o.text().value());
		imported.resources().stream().filter(resource -> RaceWinners.of(imported).certainWinner(resource).isPresent())
				.flatMap(resource -> resource.options().find(HANDLERS, FENCE_PEER).stream()).toList()
				.forEach(handler -> removeWait(draft, handler, common));
	}

	private static void removeWait(DesignDraft draft, DrbdOption handler, Optional<String> common) {
		if (!(handler.origin().element() instanceof Setting setting)) {
			return;
		}
		String plain = RaceWinners.withoutWait(handler.text().value());
		if (!common.equals(Optional.of(plain)) || !draft.comments(setting).isEmpty()) {
			Parameters.set(setting, plain);
		} else if (setting.eContainer() instanceof Section section) {
			boolean isAlone = section.getStatements().size() == 1 && draft.comments(section).isEmpty();
			EcoreUtil.remove(isAlone ? section : setting);
		}
	}

	private static List<Optional<String>> commands(Replication replication) {
		return replication.resources().stream()
				.map(resource -> replication.option(resource, HANDLERS, FENCE_PEER).map(Effective::value)).toList();
	}
}
