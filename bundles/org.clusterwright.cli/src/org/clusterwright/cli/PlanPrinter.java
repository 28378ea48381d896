package org.clusterwright.cli;

import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.apply.PlanJson;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.text.WordList;

import com.google.gson.Gson;

/** Shows a plan. */
final class PlanPrinter {
	static final String DIFF = "--diff";
	private static final String INDENT = "     ";

	private PlanPrinter() {
	}

	/** Adds it to the JSON too. */
	static void print(ChangeSession session, Proposal proposal, Consumer<String> out) throws Refusal {
		ChangePlan plan = proposal.plan();
		PlanJson.of(plan).entrySet().forEach(member -> session.json().add(member.getKey(), member.getValue()));
		Optional<Lock> lock = proposal.state().lock();
		Optional<JournalEntry> unfinished = proposal.state().lastEntry().filter(entry -> !entry.isComplete());
		session.json().add("without", new Gson().toJsonTree(proposal.state().without()));
		session.json().add("lock", new Gson().toJsonTree(lock.orElse(null)));
		session.json().add("unfinished", new Gson().toJsonTree(unfinished.orElse(null)));
		out.accept(session.place() + " " + plan.cluster() + ", design version " + proposal.design().cluster().version()
				.value());
		plan.practiceWarning().ifPresent(warning -> out.accept("Warning: " + warning));
		printChanges(plan, out);
		boolean isWhole = session.call().has(DIFF);
		for (int i = 0; i < plan.steps().size(); i++) {
			out.accept("");
			print(i + 1, plan.steps().get(i), isWhole, out);
		}
		out.accept("");
		if (!isWhole && plan.steps().stream().anyMatch(step -> !step.shortDiff().equals(step.diff()))) {
			out.accept("Note: " + DIFF + " shows in full what is new or removed.");
		}
		plan.holds().forEach(hold -> out.accept("Kept: " + hold.sentence() + "."));
		plan.notes().forEach(note -> out.accept("Note: " + note));
		unfinished.ifPresent(entry -> out.accept("Note: Apply " + entry.number() + ", by " + entry.who() + ", has done "
				+ entry.stepsDone() + " of " + entry.steps().size() + " steps (" + entry.outcome()
				+ "). This plan is from the cluster as it is now."));
		lock.ifPresent(held -> out.accept("Note: " + held.sentence()));
		if (!plan.secrets().isEmpty() && !plan.steps().isEmpty()) {
			out.accept("Note: Apply needs a value for the secret " + WordList.of(plan.secrets()) + ".");
		}
		plan.obstacles().forEach(obstacle -> out.accept((plan.isOnlyUnwell() ? "Problem: " : "Refused: ") + obstacle));
		out.accept(plan.summary());
		if (plan.obstacles().isEmpty() && !plan.steps().isEmpty()) {
			out.accept(plan.undoSentence());
			// The top of a long plan has scrolled away by the time that apply asks.
			plan.practiceWarning().ifPresent(_ -> out.accept("Real nodes would refuse it; see the top."));
		}
	}

	private static void printChanges(ChangePlan plan, Consumer<String> out) {
		if (plan.steps().isEmpty()) {
			return;
		}
		out.accept("");
		out.accept(plan.summary());
		out.accept("Changes:");
		plan.changes().forEach(change -> out.accept("  " + change));
		for (Review.Undone work : plan.review().undone()) {
			out.accept(work.heading() + (work.changes().isEmpty() ? "." : ":"));
			work.changes().forEach(change -> out.accept("  " + change));
		}
	}

	private static void print(int number, Step step, boolean isWhole, Consumer<String> out) {
		out.accept("%3d. %s".formatted(number, step.title()));
		out.accept(INDENT + "Effect: " + step.effectText() + (step.isOutage() && step.effect() != Effect.FULL_STOP
				? " (an outage)" : ""));
		String diff = isWhole ? step.diff() : step.shortDiff();
		// The design's lines explain a diff, so they go where that does.
		if (diff.equals(step.diff()) || diff.lines().anyMatch(line -> line.matches("@@ .*|\\+\\w+ \\S+"))) {
			step.lines().forEach(line -> out.accept(INDENT + "Design, line " + line.number() + ": " + line.text()));
		}
		step.changes().forEach(change -> out.accept(INDENT + "Pacemaker will " + change.text()));
		step.preconditions().forEach(condition -> out.accept(INDENT + "Checks that " + condition.text()));
		step.notes().forEach(note -> out.accept(INDENT + note));
		diff.lines().forEach(line -> out.accept(INDENT + "| " + line));
	}
}
