package org.clusterwright.apply.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.Fingerprint;
import org.clusterwright.apply.plan.LiveCib;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.core.write.SecretSource;
import org.clusterwright.model.text.WordList;

/** Plans a job. It changes nothing on the nodes. */
public final class JobPlanner {
	private static final List<String> NEEDED = List.of("quorum", "cib", "stored-cib", "monitor", "job");

	/** @param startsAlone whether it starts the cluster without some of its nodes, which needs its own consent */
	public record Result(Job job, Proposal proposal, boolean startsAlone) {
	}

	private JobPlanner() {
	}

	/** What a survey has to ask beside its basics. */
	public static String questions(Job job) {
		return "for file in " + Journal.JOBS + "/*/entry.json; do last=$file; done\nask job show_file \"$last\"\n"
				+ Survey.onRealNodes(RunningDrbd.QUESTION + (job.kind() == Job.Kind.START ? Startup.QUESTION : ""));
	}

	/**
	 * @param found of the nodes that have answered, whose identities the caller has checked
	 * @throws Refusal if there is not even a plan to show
	 */
	public static Result plan(Job job, Design given, ClusterState found, Shells shells) throws IOException {
		Design design = given.on(found);
		if (!job.node().isEmpty() && design.node(job.node()).isEmpty()) {
			throw new Refusal("The cluster has no node " + job.node() + "; its nodes are "
					+ WordList.of(design.nodeNames()) + ".");
		}
		ClusterState state = found.leavingOut(job.without()).leavingOut(design.nodeNames().stream()
				.filter(name -> found.node(name).filter(node -> takesPart(job, node)).isEmpty()).toList());
		Draft draft = draft(design, state);
		if (!design.software().hasCib()) {
			new CmanJobs(job, draft, shells).plan();
			return new Result(job, proposal(draft, List.of(), Set.of()), false);
		}
		if (!job.isFencing()) {
			check(job, draft);
		} else if (draft.members().isEmpty()) {
			throw new Refusal("No other node of the cluster answers.");
		}
		JobDraft planned = new JobDraft(job, draft, shells);
		List<String> strangers = new ArrayList<>(planned.unames());
		strangers.removeAll(draft.unames(design.nodeNames()));
		if (!strangers.isEmpty() && !job.isFencing()) {
			throw new Refusal("The cluster has " + WordList.of(strangers) + ", and the design does not. Use a design "
					+ "with all nodes, or ssh://HOST.");
		}
		switch (job.kind()) {
			case UPDATE, REBOOT -> new RollingUpdate(planned).plan();
			case STOP -> new Shutdown(planned).plan();
			case START -> new Startup(planned).plan();
			case FENCE, CONFIRM_FENCED -> new Fencing(planned).plan();
		}
		return new Result(job, proposal(draft, planned.cib.holds(), planned.cib.secretValues()), planned.startsAlone);
	}

	private static boolean takesPart(Job job, NodeState node) {
		if (node.name().equals(job.node())) {
			return !job.isFencing();
		}
		// Nodes that are stopped already have no say in the stop of another.
		return job.kind() != Job.Kind.STOP || job.node().isEmpty() || node.runs("pacemakerd");
	}

	private static void check(Job job, Draft draft) throws Refusal {
		ClusterState state = draft.state();
		if (draft.absentNodes().contains(job.node())) {
			throw new Refusal(silence(state, job.node()) + " If it is booting, wait for it.");
		}
		if (!draft.newNodes().isEmpty()) {
			throw new Refusal(WordList.of(draft.newNodes()) + " is in no cluster. Set it up with \"clusterwright "
					+ "apply\", or go on with --without " + String.join(",", draft.newNodes()) + ".");
		}
		// A restart would put its files into effect on some nodes only. After a crash, a node has to start anyway.
		if (state.nodes().stream().flatMap(node -> node.lines("pending").stream())
				.anyMatch(path -> !path.endsWith(LiveCib.PATH))
				&& (job.kind() != Job.Kind.START || state.hasMark(Marks.STOPPED) || draft.hasNodeOut())
				&& job.kind() != Job.Kind.STOP) {
			throw new Refusal("An apply has not finished. First apply again, or roll back.");
		}
		for (NodeState node : state.nodes()) {
			Optional<String> gap = NEEDED.stream().flatMap(heading -> node.answer(heading).whyUnknown().stream())
					.findFirst().or(() -> Optional.of("the state of DRBD on " + node.name() + " cannot be read")
							.filter(reason -> RunningDrbd.on(node).isEmpty()));
			if (gap.isPresent()) {
				throw new Refusal("A job acts only on what it has seen, and " + gap.get() + ". If the node is just "
						+ "starting or stopping, try again in a moment.");
			}
		}
	}

	/** Why a node is not among those that have answered, in a sentence. */
	static String silence(ClusterState state, String node) {
		return state.unreachable().containsKey(node)
				? node + " cannot be reached: " + state.unreachable().get(node) + "." : node + " is left out.";
	}

	static Draft draft(Design design, ClusterState state) {
		return new Draft(inputs(design, state));
	}

	private static Draft.Inputs inputs(Design design, ClusterState state) {
		return new Draft.Inputs(design, Optional.empty(), state, SecretSource.NONE, false, false);
	}

	private static Proposal proposal(Draft draft, List<Hold> holds, Set<String> secrets) {
		// A job's plan is not saved, so it needs no fingerprint.
		return new Proposal(UUID.randomUUID().toString(), inputs(draft.design(), draft.state()),
				new ChangePlanner.Result(draft.build(holds), new Fingerprint(Map.of(), "", ""), secrets, false), 0);
	}
}
