package org.clusterwright.apply;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.act.ServerReload;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.WordList;

/**
 * Rolls back an apply after which a reloaded server fails its clients. It does so only if that takes no more than files
 * and reloads, so that it can lose no write and stop nothing.
 */
public record ReloadRevert(ClusterChanges changes, ApplyProgress progress) implements ApplyProgress {
	private static final String ROLL_BACK = "To undo this apply, use " + AdvisedCommand.command("rollback") + ".";

	/** Returns the outcome, with what has become of the failure. */
	ApplyOutcome after(Proposal failed, ApplyOutcome outcome) throws IOException {
		if (!hasReload(failed.plan()) || failed.rollback() > 0
				|| outcome.code().filter(RefusalCode.NOT_IN_SERVICE::equals).isEmpty()
				|| outcome.clients().stream().noneMatch(ClientResult::hasFailed)) {
			return outcome;
		}
		String advice = ROLL_BACK;
		try {
			List<JournalEntry> history = changes.history(failed.design());
			Optional<Proposal> back = plan(failed, history);
			if (back.isPresent()) {
				advice = advice(failed, back.get());
			}
			if (back.isEmpty() || !isSimple(failed, back.get(), history)) {
				return told(outcome, advice, outcome.isResumable());
			}
			log("Going back to entry " + back.get().rollback() + " of the history.");
			ApplyOutcome returned = changes.apply(back.get(), Set.of(), this);
			return told(outcome, returned.failure().map(why -> "Going back has not helped: " + why)
					.orElse("The apply has been rolled back, and the services answer again. Your file is unchanged. If "
							+ "the new answer is meant, apply with "
							+ AdvisedOption.SKIP.with(Skip.CLIENTS.word()) + "."),
					false);
		} catch (InterruptedIOException _) {
			return told(outcome, "Going back was canceled. " + advice, false);
		} catch (IOException e) {
			return told(outcome, "It could not go back: " + e.getMessage() + "\n" + advice, outcome.isResumable());
		}
	}

	/** What the command "rollback" would do; empty if it has no entry to return to. */
	private Optional<Proposal> plan(Proposal failed, List<JournalEntry> history) throws IOException {
		Optional<JournalEntry> before = ClusterChanges.entryBefore(history);
		if (before.isEmpty()) {
			return Optional.empty();
		}
		Design earlier = changes.earlierDesign(failed.design(), history, before.get().number());
		if (!earlier.parsed().errorsBeyond(failed.design().parsed()).isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(changes.plan(earlier, failed.inputs().secrets(), before.get().number()));
	}

	/** Whether the cluster was just as the rollback's entry has it, and can simply return to that. */
	private static boolean isSimple(Proposal failed, Proposal back, List<JournalEntry> history) {
		return history.get(history.size() - 2).number() == back.rollback() && isHarmless(back.plan())
				&& olderFiles(failed, back).isEmpty();
	}

	/** How the user can undo an apply, given the plan of its rollback. */
	public static String advice(Proposal failed, Proposal back) {
		List<String> paths = olderFiles(failed, back);
		if (paths.isEmpty()) {
			return ROLL_BACK;
		}
		return "A rollback would remove " + WordList.of(paths) + ", and would not bring back what the nodes had "
				+ "before. So correct the design, and apply again. Each node keeps the files that an apply has "
				+ "replaced in its backups, below /var/lib/clusterwright.";
	}

	/** The paths that the design has taken over. A rollback removes them, and restores no earlier version. */
	private static List<String> olderFiles(Proposal failed, Proposal back) {
		List<String> added = new Draft(failed.inputs()).files(file -> file.before().isEmpty()).stream()
				.map(FileChange::toString).toList();
		return new Draft(back.inputs()).files(file -> file.isRemoved() && !added.contains(file.toString())).stream()
				.map(FileChange::path).distinct().toList();
	}

	private static boolean hasReload(ChangePlan plan) {
		return plan.steps().stream().flatMap(step -> step.actions().stream()).anyMatch(ServerReload.class::isInstance);
	}

	/** Whether a plan may be carried out without anybody having read it. */
	public static boolean isHarmless(ChangePlan plan) {
		return plan.obstacles().isEmpty() && plan.secrets().isEmpty() && Consent.neededFor(plan).isEmpty()
				&& !plan.review().undoesUnseenWork() && hasReload(plan) && plan.consequences().redefined().isEmpty()
				&& plan.steps().stream().allMatch(step -> step.changes().isEmpty() && step.irreversible().isEmpty()
						&& (step.effect() == Effect.NONE || step.effect() == Effect.RELOAD)
						&& Set.of(StepKind.CHECK, StepKind.FILES, StepKind.SYSTEM).contains(step.kind()));
	}

	private static ApplyOutcome told(ApplyOutcome outcome, String sentence, boolean isResumable) {
		return new ApplyOutcome(outcome.entry(), outcome.failure().map(failure -> failure + "\n" + sentence),
				outcome.warnings(), isResumable, outcome.code(), outcome.clients(), false);
	}

	@Override
	public void stepStarted(int index, Step step) {
		log(step.title());
	}

	@Override
	public void log(String line) {
		progress.log(line);
	}
}
