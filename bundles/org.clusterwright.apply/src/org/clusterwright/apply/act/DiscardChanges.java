package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.clusterwright.apply.guard.DrbdCopy;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;

/** Ends a split brain: one copy gives up what was written to it since the split. */
public final class DiscardChanges {
	private final String resource;
	private final DrbdCopy victim;
	private final List<DrbdCopy> kept;

	/** @throws Refusal if that could lose other data than the user means */
	public DiscardChanges(String resource, DrbdCopy victim, List<DrbdCopy> kept) throws Refusal {
		this.resource = resource;
		this.victim = victim;
		this.kept = kept;
		if (victim.disks().contains("Diskless")) {
			throw new Refusal(RefusalCode.STORAGE,
					victim.node() + " has no disk for " + resource + ", so it has nothing to discard.");
		}
		if (kept.stream().noneMatch(copy -> copy.disks().stream().allMatch("UpToDate"::equals))) {
			throw new Refusal(RefusalCode.LAST_COPY,
					"No other copy is UpToDate, so " + victim.node() + " may have the only good one.");
		}
		if (victim.hasConnection()) {
			throw new Refusal(RefusalCode.UNSUPPORTED, victim.node() + " is still connected to a peer, which shares "
					+ "its side of the split. Choose a node that is alone, or recover by hand as the runbook says.");
		}
	}

	/**
	 * @param ban    keeps Pacemaker from promoting the copy again until the copies have met
	 * @param called gives the design's name for a peer
	 */
	public void add(StepBuilder step, Optional<EditCib> ban, UnaryOperator<String> called) {
		String name = quote(resource);
		// Otherwise the two would meet before the one has been told to give way, and part again.
		step.run(Risk.DATA, victim.isWhollyStandAlone() ? List.of() : List.of(victim.node()),
				"drbdadm disconnect " + name);
		kept.forEach(copy -> copy.connections().forEach((peer, state) -> {
			if (state.equals("StandAlone") && (peer.isEmpty() || called.apply(peer).equals(victim.node()))) {
				step.run(Risk.DATA, List.of(copy.node()),
						"drbdadm connect " + quote(resource + (peer.isEmpty() ? "" : ":" + peer)));
			}
		}));
		List<String> commands = new ArrayList<>(victim.isPrimary() ? List.of("drbdadm secondary " + name) : List.of());
		commands.add((victim.version().startsWith("8.3") ? "drbdadm -- --discard-my-data connect "
				: "drbdadm connect --discard-my-data ") + name);
		commands.add("timeout 60 sh -c " + quote("until drbdadm cstate \"$0\" | grep -Eq \"Connected|Sync[ST]\"; "
				+ "do sleep 1; done") + " " + name);
		ban.ifPresentOrElse(edit -> edit.add(step, victim.node(), List.of(), commands),
				() -> step.run(Risk.DATA, List.of(victim.node()), commands.toArray(String[]::new)));
		step.destroysData();
	}
}
