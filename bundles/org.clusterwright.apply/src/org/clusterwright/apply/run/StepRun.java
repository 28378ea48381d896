package org.clusterwright.apply.run;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.text.WordList;

/** Performs the steps of an apply or a job, and keeps its entry in the journal. */
final class StepRun {
	@FunctionalInterface
	interface Work {
		Outcome run() throws IOException;
	}

	@FunctionalInterface
	interface Verification {
		void run() throws IOException;
	}

	private final Proposal proposal;
	private final Progress progress;
	private final ClusterLock lock;
	private final LockedSite site;
	private final List<String> nodes;
	private JournalEntry entry;

	StepRun(Shells shells, Proposal proposal, Progress progress, Preconditions checks) {
		this.proposal = proposal;
		this.progress = progress;
		lock = new ClusterLock(shells);
		site = new LockedSite(shells, lock, proposal, progress, checks);
		nodes = proposal.state().nodes().stream().map(NodeState::name).toList();
	}

	static String now() {
		return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
	}

	Site site() {
		return site;
	}

	Outcome underLock(Work work) throws IOException {
		try {
			lock.take(nodes, PlanRun.who(), now(), proposal.state().releasedLocks());
			return work.run();
		} finally {
			boolean isInterrupted = Thread.interrupted();
			List<String> kept = lock.release(site.lostNodes());
			if (!kept.isEmpty()) {
				site.log("The lock could not be removed from " + WordList.of(kept) + ".");
			}
			if (isInterrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** @param job empty for an apply */
	JournalEntry entry(int number, String summary, String job, List<String> without) {
		ChangePlan plan = proposal.plan();
		return new JournalEntry(JournalEntry.FORMAT_VERSION, number, PlanRun.who(), now(), "", JournalEntry.UNFINISHED,
				proposal.design().cluster().version().value(), proposal.rollback(), proposal.id(), summary,
				plan.steps().stream().map(step -> new JournalEntry.StepRecord(step.title(), step.effect().id(),
						step.services(), false, step.kind().id(), step.nodes(), step.replicas())).toList(),
				job.isEmpty() ? plan.summary() : "", job.isEmpty() ? plan.changes() : List.of(),
				plan.review().undone().stream().map(Review.Undone::sentence).toList(), proposal.designFile(),
				without, job);
	}

	/** @param scripts for a node's name, the commands that write the entry there */
	void begin(JournalEntry first, UnaryOperator<String> scripts) throws IOException {
		entry = first;
		Shells.inParallel(nodes, node -> {
			site.run(node, scripts.apply(node));
			return node;
		});
	}

	/** @param whenComplete commands for every node, once all of the work is in place */
	Outcome attempt(Verification verification, String whenComplete) {
		try {
			List<Step> steps = proposal.plan().steps();
			for (int i = 0; i < steps.size(); i++) {
				if (progress.isCancelled()) {
					throw new InterruptedIOException("cancelled");
				}
				perform(i, steps.get(i));
			}
			verification.run();
			entry = entry.endedAs(JournalEntry.DONE, now());
			record(whenComplete);
			return new Outcome(entry, Optional.empty(), site.warnings(), false);
		} catch (IOException e) {
			boolean isCancelled = e instanceof InterruptedIOException;
			Thread.interrupted();
			entry = entry.endedAs(isCancelled ? JournalEntry.CANCELLED : JournalEntry.FAILED, now());
			try {
				record(e instanceof ServiceFailure failure && failure.isComplete() ? whenComplete : "");
			} catch (IOException unrecorded) {
				site.log("Not every node has the end of this in its journal: " + unrecorded.getMessage());
			}
			return new Outcome(entry, Optional.of(proposal.state().withOwnFlag(site.withoutSecrets(e.getMessage()))),
					site.warnings(), !(e instanceof ServiceFailure));
		}
	}

	private void perform(int index, Step step) throws IOException {
		progress.stepStarted(index, step);
		for (Action action : step.actions()) {
			action.perform(site);
		}
		entry = entry.withStepDone(index);
		record("");
		progress.stepDone(index, step);
	}

	private void record(String more) throws IOException {
		String script = more + Journal.writeEntry(entry);
		Set<String> lost = site.lostNodes();
		Shells.inParallel(nodes.stream().filter(node -> !lost.contains(node)).toList(), node -> {
			site.run(node, script);
			return node;
		});
	}
}
