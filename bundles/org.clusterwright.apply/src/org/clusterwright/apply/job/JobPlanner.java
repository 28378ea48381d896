package org.clusterwright.apply.job;

import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.act.Crash;
import org.clusterwright.apply.act.FenceNode;
import org.clusterwright.apply.act.OverrideQuorum;
import org.clusterwright.apply.act.TrialRestart;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/** Plans a job. It changes nothing on the nodes. */
public final class JobPlanner {
	private static final List<String> NEEDED = List.of("quorum", "cib", "stored-cib", "monitor", "job",
			"drbd-state", UpdateCommands.HEADING);

	private JobPlanner() {
	}

	/** What a survey has to ask beside its basics. */
	public static String questions(Job job) {
		String drill = job.kind() == Job.Kind.DRILL ? DrillProgress.QUESTION + TrialRestart.QUESTIONS : "";
		return Journal.JOB_QUESTIONS + drill + Survey.onRealNodes(switch (job.kind()) {
			case START -> OverrideQuorum.QUESTION;
			case UPDATE -> UpdateCommands.QUESTION;
			case CRASH -> Crash.QUESTIONS;
			default -> "";
		});
	}

	/**
	 * @param found of the nodes that have answered, whose identities the caller has checked
	 * @throws Refusal if there is not even a plan to show
	 */
	public static Proposal plan(Job job, Design given, ClusterState found, Shells shells) throws IOException {
		Design design = given.on(found);
		if (!job.node().isEmpty() && design.node(job.node()).isEmpty()) {
			checkRemote(job, design, found);
		}
		ClusterState state = found.leavingOut(job.without()).leavingOut(design.nodeNames().stream()
				.filter(name -> found.node(name).filter(node -> takesPart(job, node)).isEmpty()).toList());
		Draft draft = new Draft(Draft.Inputs.asFound(design, state));
		if (!design.software().hasCib()) {
			new CmanJobs(job, draft, shells).plan();
			return Proposal.asFound(draft, Optional.empty());
		}
		if (!job.isFencing()) {
			check(job, draft);
		} else if (draft.members().isEmpty()) {
			throw new Refusal(RefusalCode.UNREACHABLE, "No other node of the cluster answers.");
		}
		JobDraft planned = new JobDraft(job, draft, shells);
		List<String> strangers = new ArrayList<>(planned.unames());
		strangers.removeAll(draft.unames(design.nodeNames()));
		if (!strangers.isEmpty() && !job.isFencing()) {
			throw new Refusal(RefusalCode.UNKNOWN_NAME,
					"The cluster has " + WordList.of(strangers) + ", and the design does not. Use a design "
					+ "with all nodes, or ssh://HOST.");
		}
		checkUpgrade(job, draft, found);
		switch (job.kind()) {
			case UPDATE, REBOOT -> new RollingUpdate(planned).plan();
			case STOP -> new Shutdown(planned).plan();
			case START -> new Startup(planned).plan();
			case FENCE, CONFIRM_FENCED -> fence(planned);
			case CRASH -> new Crash(planned.forecast, job.node()).add();
			case DRILL -> new Drill(planned).plan();
		}
		return Proposal.asFound(draft, Optional.of(planned.cib));
	}

	/** A node that the design does not have can only be fenced. */
	private static void checkRemote(Job job, Design design, ClusterState state) throws Refusal {
		CrmMon.Node node = state.speaker().flatMap(SurveyedNode::monitor)
				.flatMap(seen -> seen.report().node(job.node()))
				.filter(CrmMon.Node::isRemote).orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME, "The cluster "
						+ "has no node " + job.node() + "; its nodes are " + WordList.of(design.nodeNames()) + "."));
		if (!job.isFencing()) {
			throw new Refusal(RefusalCode.UNSUPPORTED, node.name() + " is a remote node, to which no job logs in. "
					+ "Before you work on it, use " + operate("standby", node.name()) + ", and "
					+ "disable the resource that connects it.");
		}
	}

	private static void fence(JobDraft job) throws IOException {
		FenceNode fencing = new FenceNode(job.forecast, job.job.node());
		if (job.job.kind() == Job.Kind.FENCE) {
			fencing.addFence();
		} else {
			fencing.addConfirmation();
		}
		if (fencing.alsoLost().isEmpty()) {
			job.addFinalCheck();
		}
	}

	private static boolean takesPart(Job job, SurveyedNode node) {
		if (node.name().equals(job.node())) {
			return !job.isFencing();
		}
		// Nodes that are stopped already have no say in the stop of another.
		return job.kind() != Job.Kind.STOP || job.node().isEmpty() || node.runs("corosync");
	}

	private static void check(Job job, Draft draft) throws Refusal {
		ClusterState state = draft.state();
		if (draft.absentNodes().contains(job.node())) {
			throw new Refusal(RefusalCode.UNREACHABLE, silence(state, job.node()) + " If it is booting, wait for it.");
		}
		if (!draft.newNodes().isEmpty()) {
			throw new Refusal(RefusalCode.NOT_READY,
					WordList.of(draft.newNodes()) + " is in no cluster. Set it up with " + command("apply")
					+ ", or use " + AdvisedOption.WITHOUT.with(String.join(",", draft.newNodes())) + ".");
		}
		// A restart would put its files into effect on some nodes only. After a crash, a node has to start anyway.
		if (state.nodes().stream().flatMap(node -> node.lines("pending").stream())
				.anyMatch(path -> !path.endsWith(LiveCib.PATH))
				&& (job.kind() != Job.Kind.START || state.hasMark(Marks.STOPPED) || draft.hasNodeOut())
				&& job.kind() != Job.Kind.STOP) {
			throw new Refusal(RefusalCode.UNFINISHED, "An apply has not finished. First apply again, or roll back.");
		}
		for (SurveyedNode node : state.nodes()) {
			Optional<String> gap = NEEDED.stream().flatMap(heading -> node.answer(heading).whyUnknown().stream())
					.findFirst();
			if (gap.isPresent()) {
				throw new Refusal(RefusalCode.UNSEEN,
						"A job acts only on what it has seen, and " + gap.get() + ". If the node is just "
						+ "starting or stopping, try again in a moment.");
			}
		}
	}

	/** Why a node is not among those that have answered, in a sentence. */
	static String silence(ClusterState state, String node) {
		return state.unreachable().containsKey(node)
				? node + " cannot be reached: " + state.unreachable().get(node) + "." : node + " is left out.";
	}

	/** An update within the old release does not let a node catch up, and after a full stop a new node may lead. */
	private static void checkUpgrade(Job job, Draft draft, ClusterState found) {
		List<String> older = found.notUpgraded().stream()
				.filter(node -> job.node().isEmpty() || job.node().equals(node)).toList();
		if (older.isEmpty() || job.kind() == Job.Kind.START) {
			return;
		}
		String sentences = "The cluster is halfway through an upgrade, so " + WordList.of(older) + " may not be able "
				+ "to rejoin with Debian 12. Finish the upgrade with " + command("apply", "--upgrade") + ".";
		// Apply cannot upgrade a system that the design does not name, so the user's own command has to.
		if (job.isFencing() || !draft.cluster().stack().name().hasSystem()) {
			draft.warn(sentences);
		} else {
			draft.refuse(RefusalCode.CANNOT_RETURN, sentences);
		}
	}
}
