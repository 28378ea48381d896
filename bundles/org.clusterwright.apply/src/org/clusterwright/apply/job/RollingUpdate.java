package org.clusterwright.apply.job;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.act.ReadyToStart;
import org.clusterwright.apply.act.Reboot;
import org.clusterwright.apply.act.Standby;
import org.clusterwright.apply.act.StartNodes;
import org.clusterwright.apply.act.StopCluster;
import org.clusterwright.apply.act.StopNode;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.VersionCanJoin;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.plan.AbsentParts;
import org.clusterwright.apply.plan.FenceSteps;
import org.clusterwright.apply.plan.KeptBuildSteps;
import org.clusterwright.apply.plan.NodeOutages;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/** Updates and reboots nodes, one at a time. */
final class RollingUpdate {
	private final JobDraft job;
	private final Draft draft;
	private final Optional<JournalEntry> unfinished;

	RollingUpdate(JobDraft job) throws Refusal {
		this.job = job;
		draft = job.draft;
		unfinished = job.unfinished();
	}

	void plan() throws IOException {
		check();
		if (draft.isRefused()) {
			return;
		}
		if (job.job.kind() == Job.Kind.UPDATE && unfinished.isEmpty() && !draft.hasNodeOut()) {
			ReadyToStart.requireForUpdate(job.forecast, job.targets());
		}
		FenceSteps fencing = new FenceSteps(draft, job.cib);
		addDownloads();
		for (String node : NodeOutages.leastBusyFirst(draft)) {
			boolean reboots = isLeft(StepKind.REBOOT, node);
			if (reboots) {
				addStopAndReboot(node);
			}
			if (reboots || isOut(node)) {
				addReturn(node, fencing);
			}
		}
		unfinished.ifPresent(entry -> draft.note("This finishes what " + entry.who() + " began at " + entry.started()
				+ ". Its finished steps are left out. The one that was interrupted runs again, so an update's command "
				+ "may run twice."));
		job.addFinalCheck();
		fencing.addFirstCheck();
	}

	private void check() throws IOException {
		job.refuseUnlessLeftOut();
		if (job.job.kind() == Job.Kind.UPDATE) {
			// Such a node can join only after its update.
			job.targets().stream().filter(node -> new VersionCanJoin(draft, node).violation(draft.state()).isPresent())
					.forEach(draft::bringBack);
			draft.state().quorateMonitor().filter(_ -> job.job.node().isEmpty()).stream()
					.flatMap(monitor -> monitor.report().nodes().stream()).filter(CrmMon.Node::isRemote)
					.forEach(remote -> draft.warn("The remote node " + remote.name() + " is not updated."));
		}
		List<String> stopped = draft.members().stream().filter(node -> !job.runs(node) && !draft.isOut(node)).toList();
		if (draft.isRefused()) {
			return;
		} else if (!stopped.isEmpty() || draft.state().quorateMonitor().isEmpty()
				|| Stream.of(Marks.STOPPED, Marks.HELD).anyMatch(draft.state()::hasMark)) {
			draft.refuse(RefusalCode.NOT_RUNNING, "The cluster is not running" + (stopped.isEmpty() ? " with quorum"
					: " on " + WordList.of(stopped)) + ". First use " + operate("start") + ".");
			return;
		}
		new AbsentParts(draft).check();
		if (!draft.hasNodeOut() && job.job.node().isEmpty()) {
			// Each node is asked again when its turn comes, but the job should not stop halfway.
			job.targets().forEach(node -> draft.check(Guards.copiesRemain(draft, node)));
		}
		if (job.job.kind() == Job.Kind.UPDATE && job.job.command().isEmpty()
				&& draft.members().stream().filter(node -> isLeft(StepKind.PACKAGES, node))
						.anyMatch(node -> UpdateCommands.of(draft, node).isEmpty())) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					"The package manager of this system is not known. Give the command that updates a node "
					+ "with --command.");
		}
		StopCluster.refuseIfFrozen(job.forecast, "take a node out");
	}

	/** What would stop an update should show while every node is still in service. */
	private void addDownloads() {
		List<String> nodes = draft.members().stream().filter(node -> isLeft(StepKind.PACKAGES, node)).toList();
		if (job.job.kind() != Job.Kind.UPDATE || draft.isSimulated() || nodes.isEmpty()) {
			return;
		}
		if (job.job.folder().isPresent()) {
			// A resumed job needs this too, because the copies may be gone.
			job.job.folder().get().addTrial(draft, nodes);
		} else if (job.job.command().isEmpty() && !draft.hasNodeOut()) {
			StepBuilder step = draft.step(StepKind.CHECK, "Download the updates");
			nodes.forEach(node -> step.run(Risk.NONE, List.of(node),
					UpdateCommands.rehearsal(UpdateCommands.of(draft, node).orElseThrow()).toArray(String[]::new)));
		}
	}

	private boolean isOut(String node) {
		return draft.isOut(node) || draft.node(node).hasMark(Marks.STANDBY);
	}

	private boolean isLeft(StepKind kind, String node) {
		// An update that has left the node too old to join was not one.
		boolean isTooOld = job.job.kind() == Job.Kind.UPDATE
				&& new VersionCanJoin(draft, node).violation(draft.state()).isPresent();
		if (unfinished.isEmpty() || isTooOld) {
			return job.targets().contains(node);
		}
		JournalEntry entry = unfinished.get();
		return !Reboot.hasHappened(draft.node(node), Reboot.forJob(entry.number())) && entry.steps().stream()
				.anyMatch(step -> !step.done() && step.kind().equals(kind.id()) && step.nodes().contains(node));
	}

	private void addStopAndReboot(String name) throws IOException {
		List<String> node = List.of(name);
		boolean updates = job.job.kind() == Job.Kind.UPDATE && isLeft(StepKind.PACKAGES, name);
		if (new Standby(job.forecast, name, draft.uname(name)).isUntilRestart()) {
			draft.warn("The standby of " + name + " was set to end with its next reboot. Services may then move there, "
					+ "which this prediction does not show.");
		}
		if (draft.node(name).runs("corosync")) {
			new StopNode(job.forecast, name, draft.uname(name)).add(
					draft.step(StepKind.RESTART_NODE, "Empty " + name + ", and stop the cluster there"),
					updates ? StopNode.Sequel.UPDATE : StopNode.Sequel.RESTART);
		}
		if (updates) {
			StepBuilder step = draft.step(StepKind.PACKAGES, "Update " + name).about(node)
					.add(Marks.set(node, Marks.OUT));
			KeptBuildSteps kept = KeptBuildSteps.of(draft, name);
			kept.addBefore(step);
			addUpdate(step, node);
			kept.addAfter(step);
		}
		Reboot.add(draft, draft.step(StepKind.REBOOT, "Reboot " + name), node,
				Optional.of(Reboot.forJob(draft.state().nextNumber())));
	}

	private void addUpdate(StepBuilder step, List<String> node) {
		if (!job.job.command().isEmpty()) {
			step.add(new NodeScript(Risk.SERVICES.and(Risk.DATA).unchecked("your command"), node,
					"running your command", UpdateCommands.given(job.job.command())))
					.note("Runs as root: " + PasswordFinder.maskedCommand(Passwords.masked(job.job.command())));
		} else if (draft.isSimulated()) {
			step.note("A practice node has no packages of its own, so none is updated.");
		} else if (job.job.folder().isPresent()) {
			job.job.folder().get().addInstallation(draft, step, node);
		} else {
			step.run(Risk.SERVICES.unchecked("updating the packages"), node, UpdateCommands.of(draft, node.getFirst())
					.orElseThrow().toArray(String[]::new));
		}
	}

	private void addReturn(String name, FenceSteps fencing) throws IOException {
		StepBuilder step = draft.step(StepKind.RESTART_NODE, "Bring " + name + " back").about(List.of(name));
		if (job.job.kind() == Job.Kind.UPDATE) {
			KeptBuildSteps.of(draft, name).addAfterReboot(step);
		}
		new StartNodes(job.forecast).addReturn(step, name, job.job.kind() == Job.Kind.UPDATE,
				() -> fencing.addCheck(step, name));
	}
}
