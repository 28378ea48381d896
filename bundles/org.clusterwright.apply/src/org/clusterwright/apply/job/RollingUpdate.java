package org.clusterwright.apply.job;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.plan.FenceSteps;
import org.clusterwright.apply.plan.MissingParts;
import org.clusterwright.apply.plan.NoCopyIsLockedOut;
import org.clusterwright.apply.plan.Reboot;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/** Updates and reboots nodes, one at a time. */
final class RollingUpdate {
	private final JobDraft job;
	private final Draft draft;
	private final RunningDrbd drbd;
	private final Optional<JournalEntry> unfinished;

	RollingUpdate(JobDraft job) throws Refusal {
		this.job = job;
		draft = job.draft;
		drbd = new RunningDrbd(draft);
		unfinished = job.unfinished();
	}

	void plan() throws IOException {
		check();
		if (draft.isRefused()) {
			return;
		}
		FenceSteps fencing = new FenceSteps(draft, job.cib);
		for (String node : draft.members().stream().sorted(Comparator.comparing((String name) -> !isOut(name))
				.thenComparing(this::load)).toList()) {
			boolean reboots = isLeft(StepKind.REBOOT, node);
			if (reboots) {
				addStopAndReboot(node);
			}
			if (reboots || isOut(node)) {
				addReturn(node, fencing);
			}
		}
		unfinished.ifPresent(entry -> draft.note("This finishes what " + entry.who() + " began at " + entry.started()
				+ ". What was done then is not done again."));
		job.addFinalCheck();
		fencing.addFirstCheck();
	}

	private void check() throws IOException {
		job.refuseUnlessLeftOut();
		List<String> stopped = draft.members().stream().filter(node -> !job.runs(node) && !draft.isOut(node)).toList();
		if (draft.isRefused()) {
			return;
		} else if (!stopped.isEmpty() || draft.state().quorateMonitor().isEmpty()
				|| Stream.of(Marks.STOPPED, Marks.HELD).anyMatch(draft.state()::hasMark)) {
			draft.refuse("The cluster is not running" + (stopped.isEmpty() ? " with quorum"
					: " on " + WordList.of(stopped)) + ". First use \"clusterwright operate FILE start\".");
			return;
		}
		new MissingParts(draft).check();
		if (!draft.hasNodeOut()) {
			drbd.faults().forEach(fault -> draft.refuse(fault + " End any standby, and wait until it is; see "
					+ "\"clusterwright status\"."));
		}
		if (job.job.kind() == Job.Kind.UPDATE && job.job.command().isEmpty()
				&& !draft.cluster().stack().name().hasSystem()) {
			draft.refuse("The package manager of this system is not known. Give the command that updates a node "
					+ "with --command.");
		}
		job.outages.refuseIfFrozen("take a node out");
	}

	private boolean isOut(String node) {
		return draft.isOut(node) || draft.node(node).hasMark(Marks.STANDBY);
	}

	/** How many services would have to leave the node. */
	private long load(String node) {
		return draft.state().quorateMonitor().orElseThrow().report().resources().stream()
				.filter(top -> top.instances().stream().anyMatch(one -> one.nodes().contains(draft.uname(node))
						&& !one.isFenceDevice() && (top.kind() != CrmMon.Kind.CLONE || one.isPromoted()))).count();
	}

	private boolean isLeft(StepKind kind, String node) {
		return unfinished.map(entry -> entry.steps().stream().anyMatch(step -> !step.done()
				&& step.kind().equals(kind.id()) && step.nodes().contains(node))).orElse(job.targets().contains(node));
	}

	private void addStopAndReboot(String name) throws IOException {
		List<String> node = List.of(name);
		if (job.cib.live().section("status").children("node_state")
				.filter(state -> state.get("uname").equals(draft.uname(name))).flatMap(state -> state.all("nvpair"))
				.anyMatch(pair -> pair.get("name").equals("standby") && CibElement.isTrue(pair.get("value")))) {
			draft.warn("The standby of " + name + " was set to end with its next reboot. Services may then move there, "
					+ "which this prediction does not show.");
		}
		if (draft.node(name).runs("corosync")) {
			job.outages.stop(draft.step(StepKind.RESTART_NODE, "Empty " + name + ", and stop the cluster there"), name,
					draft.uname(name), job.runs(name));
		}
		if (job.job.kind() == Job.Kind.UPDATE && isLeft(StepKind.PACKAGES, name)) {
			addUpdate(draft.step(StepKind.PACKAGES, "Update " + name).about(node), node);
		}
		StepBuilder reboot = draft.step(StepKind.REBOOT, "Reboot " + name);
		if (drbd.isUsed()) {
			// A node that was rebooted by hand has no module loaded to compare with.
			boolean hasNine = draft.state().nodes().stream().anyMatch(other -> other.answer("drbd-proc").ifKnown()
					.filter(text -> text.startsWith("version: 9")).isPresent());
			reboot.add(new NodeScript(node, "looking for DRBD in the kernel that boots next",
					"major=" + (hasNine ? 9 : 8) + "\n" + Scripts.resource(RollingUpdate.class, "next-kernel.sh")))
					.note("Stops before the reboot if the kernel that boots next lacks DRBD's module.");
		}
		reboot.add(new Reboot(node)).reboots(node);
	}

	private void addUpdate(StepBuilder step, List<String> node) {
		if (!job.job.command().isEmpty()) {
			step.add(new NodeScript(node, "running your command", "cd\neval " + ShellQuote.single(job.job.command())))
					.note("Runs as root: " + Passwords.masked(job.job.command()));
		} else if (draft.isSimulated()) {
			step.note("A practice node has no packages of its own, so none is updated.");
		} else {
			step.run(node, SoftwareSteps.updateUnattended(Distribution.of(draft.cluster().stack().name()))
					.toArray(String[]::new));
		}
	}

	private void addReturn(String name, FenceSteps fencing) throws IOException {
		StepBuilder step = draft.step(StepKind.RESTART_NODE, "Bring " + name + " back").about(List.of(name));
		if (!job.outages.bringBack(step, name)) {
			step.note("It stays in the standby that an operator has set.");
			return;
		}
		fencing.addCheck(step, name);
		if (drbd.isUsed()) {
			step.note("Waits until DRBD is in sync.").requires(new NoCopyIsLockedOut());
		}
		List<String> others = draft.members().stream().filter(other -> !other.equals(name)).toList();
		if (!others.isEmpty()) {
			step.requires(FailoverWorks.after(job, others));
		}
		step.add(Marks.clear(List.of(name), Marks.STANDBY));
	}
}
