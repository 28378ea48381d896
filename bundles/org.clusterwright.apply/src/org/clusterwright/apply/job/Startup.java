package org.clusterwright.apply.job;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.plan.NodeIsGone;
import org.clusterwright.apply.plan.NodeOutages;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Commands;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.text.WordList;

/** Starts the cluster on a node or on all, and ends what an interrupted job has left set there. */
final class Startup {
	private static final String DISKS = "drbd-disks";
	/** Of a resource that is down, drbdadm reads the state from its metadata. */
	static final String QUESTION = """
			show_disks() {
				command -v drbdadm > /dev/null || absent
				for name in $(drbdadm sh-resources); do echo "$name" $(limited drbdadm dstate "$name"); done
			}
			ask drbd-disks show_disks
			""";
	private static final String HAS_QUORUM = "corosync-quorumtool -s | grep -q '^Quorate: *Yes'";

	private final JobDraft job;
	private final Draft draft;
	private final ClusterState state;
	private final RunningDrbd drbd;
	/** Those that run the cluster afterward. */
	private final List<String> nodes;

	Startup(JobDraft job) {
		this.job = job;
		draft = job.draft;
		state = draft.state();
		drbd = new RunningDrbd(draft);
		nodes = draft.members().stream().filter(node -> job.runs(node) || job.targets().contains(node)).toList();
	}

	void plan() throws IOException {
		boolean isHeld = state.hasMark(Marks.STOPPED) || state.hasMark(Marks.HELD);
		boolean isRunning = state.quorateMonitor().isPresent();
		List<String> starting = nodes.stream().filter(node -> !isRunning || isHeld || job.targets().contains(node)
				&& (!hasJoined(node) || draft.isOut(node) || draft.node(node).hasMark(Marks.STANDBY))).toList();
		List<String> idle = draft.members().stream().filter(node -> !nodes.contains(node)).toList();
		if (!idle.isEmpty() && (!isRunning || isHeld)) {
			draft.refuse(WordList.of(idle) + (idle.size() == 1 ? " answers" : " answer") + " too, and would be fenced "
					+ "for not joining. Start the whole cluster, without a node's name; or switch off what stays out.");
			return;
		}
		if (isRunning) {
			job.requireAbsentNodesGone();
		}
		if (!starting.isEmpty()) {
			job.startsAlone = !isRunning && !job.absent().isEmpty();
			StepBuilder step = draft.step(isRunning ? StepKind.RESTART_NODE : StepKind.RESTART_CLUSTER,
					"Start the cluster on " + WordList.of(starting)).about(starting);
			addStart(step, starting);
			addRelease(step, starting);
			for (String node : isRunning && !isHeld ? starting : List.<String>of()) {
				job.outages.forecastReturn(step, node);
				warnOfReturn(node);
			}
		}
		if (starting.isEmpty() && job.job.node().isEmpty() && job.unfinished().isEmpty()) {
			job.refuseUnlessLeftOut();
		}
		// Its entry in the journal is what gives up a job that has stopped.
		if (!starting.isEmpty() || state.lastJob().filter(last -> !last.isComplete()).isPresent()) {
			// A copy whose peer is away or in standby has nobody to connect to.
			if (drbd.isUsed() && job.absent().isEmpty() && idle.isEmpty() && draft.unames(nodes).stream()
					.noneMatch(uname -> job.cib.operatorHas(Hold.Kind.STANDBY, uname))) {
				StepBuilder step = draft.step(StepKind.CHECK, "Wait until DRBD is in sync");
				job.targets().forEach(node -> drbd.awaitSync(step, node));
				step.run(nodes.subList(0, 1), NodeOutages.SETTLE);
			}
			job.addFinalCheck();
		}
	}

	/** Where the cluster starts at boot, Pacemaker runs for a while before that. */
	private boolean hasJoined(String node) {
		return job.runs(node) && state.quorateMonitor().flatMap(monitor -> monitor.report().node(draft.uname(node)))
				.filter(one -> one.isOnline() && !one.isJoining()).isPresent();
	}

	private void warnOfReturn(String node) {
		if (state.behind().contains(node)) {
			draft.warn(node + " has missed the last apply. \"clusterwright apply\" brings it up to date before it "
					+ "starts the cluster there; this does not.");
		}
		if (state.quorateMonitor().flatMap(monitor -> monitor.report().node(draft.uname(node)))
				.filter(CrmMon.Node::isUnclean).isPresent()) {
			draft.warn("The cluster still wants to fence " + node + ", and may do so while it joins.");
		}
	}

	private void addStart(StepBuilder step, List<String> starting) {
		if (job.startsAlone) {
			for (String node : job.absent()) {
				NodeIsSilent.require(draft, job.shells, step, node);
			}
			warnOfStartAlone();
		}
		NodeOutages.startCorosync(draft, step, starting, nodes.size());
		if (job.startsAlone) {
			step.run(nodes, "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1");
			// A quorum device may have given its vote to the others, and is not overruled.
			if (QuorumDevice.of(draft.cluster()).isEmpty()) {
				step.run(nodes.subList(0, 1), "sleep 2", HAS_QUORUM + " || corosync-quorumtool -e "
						+ "\"$(corosync-quorumtool -s | sed -n 's/^Total votes: *//p')\"");
			}
			step.await(nodes, HAS_QUORUM, "the cluster has quorum", Duration.ofMinutes(2));
		}
		NodeOutages.startPacemaker(step, starting);
	}

	private void addRelease(StepBuilder step, List<String> starting) {
		List<String> first = starting.subList(0, 1);
		for (String node : starting) {
			if (state.hasMark(Marks.STOPPED) && job.runs(node)) {
				step.run(first, NodeOutages.standby(draft.uname(node), Shutdown.UNTIL_RESTART + "--delete"));
			}
			if (draft.node(node).hasMark(Marks.STANDBY)) {
				job.outages.endStandby(step, node);
			}
		}
		if (state.hasMark(Marks.HELD)) {
			Shutdown.release(job, step, first);
		}
		step.add(Marks.clear(starting, Marks.OUT)).add(Marks.clear(starting, Marks.STOPPED));
		if (job.startsAlone) {
			step.add(new Commands.Await(first, "now=$(" + ClusterMonitor.COMMAND + ") && ! echo \"$now\" | grep -q "
					+ "'<node .* unclean=.true' || { echo " + quote(NodeIsGone.fencingAdvice(job.absent().getFirst()))
					+ "; exit 1; }", "the cluster has fenced " + WordList.of(job.absent()) + ", or you have confirmed "
					+ "that with confirm-fenced", Duration.ofMinutes(3)));
		}
		step.run(first, NodeOutages.SETTLE);
	}

	private void warnOfStartAlone() {
		String missing = WordList.of(job.absent());
		boolean fences = job.cib.live().configuration().section("crm_config").all("nvpair").noneMatch(pair -> pair
				.get("name").matches("(stonith|fencing)-enabled|startup-fencing")
				&& !CibElement.isTrue(pair.get("value")));
		draft.warn("This overrides quorum. " + (fences ? "Pacemaker first fences " + missing
				+ ", unless it knows that nothing runs there."
				: "Pacemaker does not fence " + missing + " first. If that still runs, services run twice."));
		if (!drbd.isUsed()) {
			draft.warn("No DRBD was found. Whether other data here is as new as on " + missing + " is not known.");
			return;
		}
		for (String node : nodes) {
			List<String> lines = draft.node(node).answer(DISKS).ifKnown().orElse("").lines().toList();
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
