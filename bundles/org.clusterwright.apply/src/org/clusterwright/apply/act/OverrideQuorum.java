package org.clusterwright.apply.act;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.WordList;

/** Starts the cluster without some of its nodes. Those may be running behind a broken link, with newer data. */
public record OverrideQuorum(PredictedCluster forecast, List<String> nodes, List<String> absent) {
	/** What a survey has to ask for it. */
	public static final String QUESTION = DataLines.text(OverrideQuorum.class, "disks.sh");
	private static final String HAS_QUORUM = "corosync-quorumtool -s | grep -q '^Quorate: *Yes'";

	public void add(StepBuilder step) {
		Draft draft = forecast.draft();
		String missing = WordList.of(absent);
		Optional<String> doubt = whyFencingProvesNothing();
		draft.warn("This overrides quorum. " + doubt.map(why -> why + ". If " + String.join(" or ", absent)
				+ " still runs, services run twice.")
				.orElse("Pacemaker first fences " + missing + ", unless it knows that nothing runs there."));
		if (doubt.isEmpty()) {
			step.note("If no fence device reaches " + missing + ", this waits. Then cut the power there, and "
					+ "meanwhile use confirm-fenced.");
		}
		step.add(new NodeOffConsent(List.of(), true));
		absent.forEach(node -> NodeOffConsent.requireOff(draft, forecast.shells(), step, node, doubt.isEmpty()));
		warnOfData(draft, missing);

		StartNodes start = new StartNodes(forecast);
		start.addCorosync(step, nodes, nodes.size());
		step.run(Risk.QUORUM, nodes, "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1");
		// A quorum device may have given its vote to the others, and is not overruled.
		if (!start.hasQuorumDevice()) {
			step.run(Risk.QUORUM, nodes.subList(0, 1), "sleep 2", HAS_QUORUM + " || corosync-quorumtool -e "
					+ "\"$(corosync-quorumtool -s | sed -n 's/^Total votes: *//p')\"");
		}
		step.await(nodes, HAS_QUORUM, "the cluster has quorum", Duration.ofMinutes(2));
		start.addPacemaker(step, nodes);
	}

	private Optional<String> whyFencingProvesNothing() {
		CibElement cib = forecast.live().live();
		if (Stream.of("stonith-enabled", "startup-fencing").flatMap(name -> FenceNode.property(cib, name).stream())
				.anyMatch(value -> !CibElement.isTrue(value))) {
			return Optional.of("Pacemaker does not fence first");
		}
		return FenceNode.property(cib, "stonith-watchdog-timeout").filter(CibValues::mayWaitForWatchdog)
				.map(_ -> "Fencing by watchdog only waits, and nodes that have quorum do not reset");
	}

	private void warnOfData(Draft draft, String missing) {
		if (!new DrbdCopies(draft).isUsed()) {
			draft.warn("No DRBD was found. Whether other data here is as new as on " + missing + " is not known.");
			return;
		}
		for (String node : nodes) {
			List<String> lines = draft.node(node).answer("drbd-disks").ifKnown().orElse("").lines().toList();
			if (lines.isEmpty()) {
				draft.warn("Whether the data on " + node + " is current is NOT KNOWN: drbdadm has not told.");
			}
			lines.stream().map(line -> line.strip().split(" ", 2)).forEach(words -> draft.warn("The data of " + words[0]
					+ " on " + node + " " + currency(words.length > 1 ? words[1] : "", missing)));
		}
	}

	/** By meta_dstate in drbdmeta.c, a copy that is down is UpToDate only if it knows its peer to be outdated. */
	private static String currency(String states, String missing) {
		List<String> volumes = List.of(states.split(" "));
		if (volumes.stream().anyMatch(volume -> volume.matches("(Outdated|Inconsistent).*"))) {
			return "is known to be OUT OF DATE (" + states + "). What uses it will not start there; see \"DRBD is not "
					+ "promoted\" in the runbook.";
		}
		return volumes.stream().allMatch(volume -> volume.matches("UpToDate(/Outdated)?"))
				? "is known to be current: it went on after its peer had left."
				: "is NOT KNOWN to be current (" + (states.isEmpty() ? "no answer" : states) + "). If " + missing
						+ " ran longer, what was written since is lost.";
	}
}
