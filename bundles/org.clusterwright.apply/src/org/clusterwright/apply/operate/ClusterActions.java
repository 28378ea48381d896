package org.clusterwright.apply.operate;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.ColdStartCheck;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.DrbdCopy;
import org.clusterwright.apply.job.Job;
import org.clusterwright.apply.job.JobPlanner;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.IdentityCheck;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.run.Preconditions;
import org.clusterwright.apply.run.StepRun;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.live.DesignNode;

/**
 * Lists, plans and runs an operator's actions on one cluster. Unlike an apply, they work while nodes are down. All
 * calls are slow, and end early when the thread is interrupted. For one thread at a time.
 */
public final class ClusterActions {
	private final Shells shells;
	private final Design design;
	private final ReadOnlyMark mark;
	private final Set<Skip> skipped;
	private boolean areIdentitiesKnown;
	private ClientOptions clients = ClientOptions.USUAL;

	/** A planned action, with the planners that also have a part in running it. */
	private record Planned(ActionDraft draft, Optional<FenceDeviceCheck> fencing, Optional<SplitBrain> splitBrain) {
	}

	public ClusterActions(Shells shells, Design design, ReadOnlyMark mark, Set<Skip> skipped) {
		this.shells = shells;
		this.design = design;
		this.mark = mark;
		this.skipped = Set.copyOf(skipped);
	}

	/** For a design that was just read from these very machines, whatever their host names and systems are. */
	public void trustIdentities() {
		areIdentitiesKnown = true;
	}

	public void checkClients(ClientOptions options) {
		clients = options;
	}

	/** @throws Refusal if the cluster's manager runs nowhere */
	public ResourceList list() throws IOException {
		ActionDraft draft = survey(new Request(Request.Kind.CLEANUP, "", ""), design.nodeNames());
		checkIdentity(draft.state);
		return draft.list();
	}

	/** Changes nothing. Why the action is refused is in the plan. */
	public ActionPlan plan(Request given) throws IOException {
		Request request = !given.kind().isJob() || given.node().isEmpty() ? given : new Request(given.kind(), "",
				PlannedCluster.of(design.cluster()).called(given.node()), given.command(), given.without(),
				given.drill(), given.folder());
		// A node that is to be fenced may let us in and then hang.
		return plan(request, design.nodeNames().stream().filter(node -> !request.without().contains(node)
				&& !(isFencing(request) && node.equals(request.node()))).toList()).draft().build();
	}

	private static boolean isFencing(Request request) {
		return request.job().filter(Job::isFencing).isPresent();
	}

	/**
	 * The caller has the user's consent to all that the plan says.
	 *
	 * @throws Refusal if it does not start. Once it has, a failure is in the result.
	 */
	public ActionResult run(ActionPlan shown, Consumer<String> log) throws IOException {
		return run(shown, log, () -> false);
	}

	/** @param stopsAfterStep is asked between the steps of a job */
	public ActionResult run(ActionPlan shown, Consumer<String> log, BooleanSupplier stopsAfterStep)
			throws IOException {
		mark.check();
		// The user may have taken a while to answer. Nodes that were down then are not waited for again.
		Planned now = plan(shown.request(), shown.nodes());
		ActionPlan plan = now.draft().build();
		if (!plan.obstacles().isEmpty()) {
			throw Refusal.of(plan.refusals());
		}
		if (!shown.covers(plan)) {
			throw new Refusal(RefusalCode.CHANGED,
					"The cluster has changed since the prediction, so nothing was done. Try again.");
		}
		if (plan.job().isPresent()) {
			JobAction job = new JobAction(now.draft());
			return job.run(() -> survey(plan.request(), job.nodes()).state, clients, log, stopsAfterStep);
		}
		if (now.fencing().isPresent()) {
			return now.fencing().get().run(log);
		}
		Request request = plan.request();
		StepRun run = new StepRun(shells, now.draft().proposal.orElseThrow(), new JobAction.Lines(log, 0, () -> false),
				new Preconditions(List.of(), () -> survey(request, plan.nodes()).state))
				.checking(new ClientLog(clients, false)).predicting(now.draft().changes);
		ReadBack readBack = new ReadBack(now.draft(), now.splitBrain(), run.site());
		return readBack.result(run.runAction(request.words(), request.title(), readBack));
	}

	private ActionDraft survey(Request request, List<String> nodes) throws IOException {
		shells.expectPromptAnswers(true);
		// No question about storage: LVM's commands hang on a suspended DRBD device.
		String more = Skip.asSection(skipped) + DrbdCopy.SCRIPT
				+ (design.software().hasCib() ? "" : ResourceList.SCRIPT)
				+ request.job().map(JobPlanner::questions).orElse(Journal.ACTION_QUESTIONS);
		ClusterState state = new Survey(shells, mark.place(), _ -> more).of(design,
				DesignNode.of(design.cluster()).stream().filter(node -> nodes.contains(node.name())).toList(),
				List.of());
		if (state.nodes().isEmpty()) {
			throw new IOException((isFencing(request)
					? "no node besides " + request.node() + " can be reached, so none can act on its fencing. "
					: "no node can be reached. ")
					+ String.join(". ", new LinkedHashSet<>(state.unreachable().values())));
		}
		return new ActionDraft(design, state, shells, request);
	}

	private void checkIdentity(ClusterState state) throws IOException {
		if (areIdentitiesKnown) {
			return;
		}
		Draft draft = new Draft(new Draft.Inputs(state.isSimulated() ? design.simulated() : design, Optional.empty(),
				state, SecretSource.NONE, false, false));
		for (SurveyedNode node : state.nodes()) {
			if (new IdentityCheck(draft).isRightMachine(design.node(node.name()).orElseThrow(), node)) {
				draft.clusterName(node).filter(name -> !name.equals(design.name())).ifPresent(other -> draft
						.refuse(RefusalCode.WRONG_MACHINE,
								node.name() + " belongs to the cluster " + other + ", not to " + design.name() + "."));
			}
		}
		List<String> obstacles = draft.build(List.of()).obstacles();
		if (!obstacles.isEmpty()) {
			throw new Refusal(RefusalCode.WRONG_MACHINE, obstacles.getFirst());
		}
	}

	private Planned plan(Request request, List<String> nodes) throws IOException {
		ActionDraft draft = survey(request, nodes);
		Optional<FenceDeviceCheck> fencing = Optional.empty();
		Optional<SplitBrain> splitBrain = Optional.empty();
		mark.refusal().ifPresent(why -> draft.refusals.put(why, RefusalCode.READ_ONLY));
		draft.state.lock().ifPresent(lock -> {
			if (isFencing(request)) {
				draft.facts.add(lock.holder() + " holds the lock, and may be waiting for this. It goes ahead.");
			} else {
				draft.refusals.put("An apply or a job is under way. " + lock.sentence(), RefusalCode.LOCKED);
			}
		});
		draft.state.unreachable().forEach((node, why) -> draft.warnings.add(node + " cannot be reached: " + why));
		try {
			checkIdentity(draft.state);
			clients.requireKnown(design.cluster(), draft.state.cib().stream().toList());
			if (request.kind().isJob()) {
				new JobAction(draft).plan(request.job().orElseThrow());
				announceOwnChecks(draft);
				return new Planned(draft, fencing, splitBrain);
			}
			warnOfReplication(draft, draft.begin());
			if (request.kind() == Request.Kind.SPLIT_BRAIN) {
				splitBrain = Optional.of(new SplitBrain(draft));
				splitBrain.get().plan();
			} else if (!design.software().hasCib()) {
				new RgmanagerActions(draft).plan();
			} else if (request.kind() == Request.Kind.CHECK_FENCING) {
				fencing = Optional.of(new FenceDeviceCheck(draft));
				fencing.get().plan();
			} else if (request.kind() == Request.Kind.MOVE) {
				new PacemakerMove(draft).plan();
			} else if (request.kind() == Request.Kind.RESTART) {
				new PacemakerRestart(draft).plan();
			} else {
				new PacemakerActions(draft).plan();
			}
			addCheckOfUnfinished(draft);
			announceOwnChecks(draft);
			draft.propose();
		} catch (Refusal refusal) {
			draft.refusals.put(refusal.getMessage(), refusal.code());
		}
		return new Planned(draft, fencing, splitBrain);
	}

	/** An action that has failed or was cut off may have done all of its work, and still have left clients unserved. */
	private void addCheckOfUnfinished(ActionDraft draft) throws IOException {
		if (!draft.hasStep() && draft.request.kind() != Request.Kind.CHECK_FENCING
				&& draft.state.quorateMonitor().isPresent() && draft.state.hasUnfinished(draft.request.words())) {
			draft.facts.add("This did not end well the last time, so the services are checked again.");
			draft.isRecheck = true;
			draft.step().run(Risk.NONE, List.of(draft.speaker()), CibPush.SETTLE);
		}
	}

	private void announceOwnChecks(ActionDraft draft) {
		if (!skipped.contains(Skip.CLIENTS)) {
			draft.effects.addAll(OwnCheck.sentences(clients, design.cluster(), draft.changes, draft.isRecheck
					|| draft.request.kind() != Request.Kind.STOP && ColdStartCheck.isPossible(design, draft.state)));
		}
	}

	/** Neither cluster manager knows enough about DRBD to predict this. */
	private static void warnOfReplication(ActionDraft draft, Draft work) {
		if (Set.of(Request.Kind.MOVE, Request.Kind.BAN, Request.Kind.STANDBY).contains(draft.request.kind())) {
			new DrbdCopies(work).faults().forEach(fault -> draft.warnings
					.add(fault + " What uses it may not start on another node, or may find old data there."));
		}
	}
}
