package org.clusterwright.apply.operate;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.job.DrillProgress;
import org.clusterwright.apply.job.Job;
import org.clusterwright.apply.job.JobPlanner;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.Preconditions;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.run.StepRun;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.WordList;

/** Shows and runs a job as one of the actions. */
record JobAction(ActionDraft draft) {
	static final String CHECKS = "Checks that ";
	private static final String INDENT = "    ";

	void plan(Job job) throws IOException {
		draft.proposal = Optional.of(JobPlanner.plan(job, draft.design, draft.state, draft.shells));
		ChangePlan plan = draft.proposal.get().plan();
		plan.notes().stream().filter(note -> !plan.warnings().contains(note)).forEach(draft.facts::add);
		plan.holds().forEach(hold -> draft.facts.add("Kept: " + hold.sentence() + "."));
		for (int i = 0; i < plan.steps().size(); i++) {
			show(i + 1, plan.steps().get(i));
		}
		if (plan.steps().isEmpty() && plan.obstacles().isEmpty()) {
			draft.effects.add("The cluster " + (job.kind() == Job.Kind.STOP ? "is stopped" : "runs") + " on "
					+ (job.node().isEmpty() ? WordList.of(draft.answering()) : job.node()) + " already.");
		}
	}

	private static String sentence(ResourceChange change) {
		return change.service() + " " + ActionPrediction.verb(change)
				+ (change.kind() == ResourceChange.Kind.PROMOTE || change.promoted().isEmpty() ? "."
						: ", and is promoted on " + WordList.of(change.promoted()) + ".");
	}

	private void show(int number, Step step) {
		List<ResourceChange> changes = step.changes().stream().map(change -> ActionPrediction.named(draft, change))
				.toList();
		draft.changes.addAll(changes);
		draft.effects.add(number + ". " + step.title() + (step.isOutage() ? " (an outage)" : ""));
		Stream<String> services = changes.isEmpty() ? step.services().stream().map(service -> service + " stops.")
				: changes.stream().map(JobAction::sentence).distinct();
		Stream.of(services, step.notes().stream(),
				step.preconditions().stream().map(condition -> CHECKS + condition.text() + ".").distinct())
				.flatMap(Function.identity()).forEach(line -> draft.effects.add(INDENT + line));
	}

	/** @param survey asks the nodes that take part */
	ActionResult run(Preconditions.Surveying survey, ClientOptions clients, Consumer<String> log,
			BooleanSupplier stopsAfterStep) throws IOException {
		Proposal proposal = draft.proposal.orElseThrow();
		int steps = proposal.plan().steps().size();
		Job job = draft.request.job().orElseThrow();
		List<String> without = proposal.state().without().stream().filter(name -> !name.equals(job.node())).toList();
		StepRun run = new StepRun(draft.shells, proposal, new Lines(log, steps, stopsAfterStep),
				new Preconditions(nodes(), survey)).checking(new ClientLog(clients, job.kind() == Job.Kind.DRILL));
		if (job.isFencing() || job.kind() == Job.Kind.STOP) {
			run.hurried();
		}
		ApplyOutcome outcome = run.runJob(job.words(), job.argument(), draft.request.title(), without, job.isFencing());
		List<String> found = new ArrayList<>(outcome.warnings());
		Optional<DrillRecord> drill = Optional.empty();
		for (DrillProgress progress : DrillProgress.of(proposal.plan()).stream().toList()) {
			drill = Optional.of(progress.end(draft.shells, outcome));
		}
		drill.filter(_ -> outcome.failure().isEmpty()).ifPresent(record -> record.untried().forEach(
				(service, nodes) -> found.add(service + " was not tried on " + WordList.of(nodes) + ".")));
		List<String> problems = new ArrayList<>();
		outcome.failure().ifPresent(problems::add);
		if (outcome.isHandedOver()) {
			// The drill has no result yet, and this machine may be about to go down.
			return new ActionResult(found, problems, Optional.empty(), RefusalCode.HAND_OVER, outcome.clients(),
					Optional.empty());
		}
		Optional<ResourceList> after = Optional.empty();
		try {
			ActionDraft now = new ActionDraft(draft.design, survey.again(), draft.shells, draft.request);
			after = now.speakers().isEmpty() ? after : Optional.of(now.list());
			after.ifPresentOrElse(list -> {
				list.nodes().forEach(node -> found.add(node.name() + " is " + node.text() + "."));
				list.services().forEach(service -> found.add(service.name() + " is " + service.placement() + "."));
			}, () -> found.add("The cluster does not run on " + WordList.of(now.answering()) + "."));
		} catch (IOException e) {
			problems.add("The result is unknown: " + e.getMessage() + ".");
		}
		if (outcome.isResumable() || drill.isPresent() && outcome.failure().isPresent()) {
			problems.add(outcome.entry().stepsDone() + " of " + steps + " steps are done. " + wayOn(job, outcome));
		}
		return new ActionResult(found, problems, after, outcome.code().orElse(RefusalCode.UNSEEN), outcome.clients(),
				drill);
	}

	private static String wayOn(Job job, ApplyOutcome outcome) {
		if (job.kind() == Job.Kind.UPDATE && outcome.entry().steps().stream()
				.anyMatch(step -> step.done() && step.kind().equals(StepKind.PACKAGES.id()))) {
			return "Run the same job again to finish the update. Until then, a node with an older Pacemaker may be "
					+ "unable to join.";
		}
		return switch (job.kind()) {
			case UPDATE, REBOOT, STOP -> "Run the same job again to do the rest, or \"start\" to bring the nodes back "
					+ "as they are.";
			case START, CONFIRM_FENCED -> "Run the same job again to do the rest.";
			case FENCE -> "If no fence device works, cut the node's power and use confirm-fenced.";
			case DRILL -> outcome.entry().outcome().equals(JournalEntry.CANCELLED)
					? "Run the drill again to do the rest, and to put everything back."
					: "The drill has stopped at its first failure, and the services stay where they are. Repair the "
							+ "cause, and run it again. If a node is out of service, " + operate("start")
							+ " brings it back.";
			case CRASH -> "There is nothing to resume: the same job would crash the node again.";
		};
	}

	List<String> nodes() {
		return draft.proposal.orElseThrow().state().nodes().stream().map(SurveyedNode::name).toList();
	}

	/** @param steps 0 for an action, whose only step needs no heading */
	record Lines(Consumer<String> out, int steps, BooleanSupplier stopsAfterStep) implements ApplyProgress {
		@Override
		public boolean isCancelled() {
			return stopsAfterStep.getAsBoolean();
		}

		@Override
		public void stepStarted(int index, Step step) {
			if (steps > 0) {
				out.accept("Step " + (index + 1) + " of " + steps + ": " + step.title());
			}
		}

		@Override
		public void log(String line) {
			line.lines().forEach(part -> out.accept(steps > 0 ? "  " + part : part));
		}
	}
}
