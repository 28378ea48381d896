package org.clusterwright.apply.run;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import org.clusterwright.apply.act.AllServices;
import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Recovery;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/** Performs the steps of an apply, a rollback, a job or an action, and keeps its entry in the journal. */
public final class StepRun {
	@FunctionalInterface
	interface Work {
		ApplyOutcome run() throws IOException;
	}

	@FunctionalInterface
	public interface Verification {
		void run() throws IOException;
	}

	private final Proposal proposal;
	private final ApplyProgress progress;
	private final ClusterLock lock;
	private final LockedSite site;
	private final List<String> nodes;
	private final List<Recovery> recoveries = new ArrayList<>();
	private JournalEntry entry;
	private boolean isHurried;
	private List<ResourceChange> predicted;

	public StepRun(Shells shells, Proposal proposal, ApplyProgress progress, Preconditions checks) {
		this.proposal = proposal;
		this.progress = progress;
		lock = new ClusterLock(shells);
		site = new LockedSite(shells, lock, proposal, progress, checks);
		nodes = proposal.state().nodes().stream().map(SurveyedNode::name).toList();
		predicted = proposal.plan().steps().stream().flatMap(step -> step.changes().stream()).toList();
	}

	/** For an action, whose steps do not say what becomes of the resources. */
	public StepRun predicting(List<ResourceChange> changes) {
		predicted = changes;
		return this;
	}

	/** Has the client checks go by this log's options, and tell it their results. */
	public StepRun checking(ClientLog clients) {
		site.use(clients);
		return this;
	}

	/** For work on a node that may be dying. The services are learned quickly, or not at all. */
	public StepRun hurried() {
		isHurried = true;
		return this;
	}

	/**
	 * @param words    by which a later run knows what it resumes
	 * @param command  the user's own, for an update; or empty
	 * @param isUrgent whether it goes ahead while another holds the lock
	 * @throws Refusal if it does not start. Once it has, a failure is in the outcome.
	 */
	public ApplyOutcome runJob(String words, String command, String title, List<String> without, boolean isUrgent)
			throws IOException {
		Work work = () -> {
			JournalEntry first = entry(proposal.state().nextNumber(), title, words, without);
			begin(first, _ -> Journal.writeCommand(first, command) + Journal.writeEntry(first));
			// The last step of a job reads its result back.
			return attempt(() -> { }, "");
		};
		return isUrgent && proposal.state().lock().isPresent() ? work.run() : underLock(work);
	}

	public ApplyOutcome runAction(String words, String title, Verification readBack) throws IOException {
		lock.giveWay(proposal.state().releasedLocks());
		JournalEntry first = entry(proposal.state().nextNumber(), title, words, List.of());
		begin(first, _ -> Journal.writeEntry(first));
		return attempt(readBack, "");
	}

	static String now() {
		return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
	}

	public Site site() {
		return site;
	}

	ApplyOutcome underLock(Work work) throws IOException {
		try {
			lock.take(nodes, Lock.holder(PlanRun.who()), now(), proposal.state().releasedLocks());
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
		site.use(AllServices.learn(site, new Draft(proposal.inputs()), proposal.plan(), first, predicted, isHurried));
		entry = first;
		// Under another's lock, a mark may be a moment ahead of the fact.
		write(node -> logLine("begins") + scripts.apply(node) + proposal.state().node(node).orElseThrow().staleMarks()
				.stream()
				.filter(_ -> proposal.state().lock().isEmpty()).map(mark -> "\nrm -f " + Marks.path(mark))
				.collect(Collectors.joining()));
	}

	/** @param whenComplete commands for every node, once all of the work is in place */
	ApplyOutcome attempt(Verification verification, String whenComplete) {
		try {
			List<Step> steps = proposal.plan().steps();
			for (int i = 0; i < steps.size(); i++) {
				if (progress.isCancelled()) {
					throw new InterruptedIOException("cancelled");
				}
				perform(i, steps.get(i));
				if (i < steps.size() - 1) {
					site.allServices().afterStep(steps.get(i), false);
				}
			}
			site.heartbeat().start("Reading the result back");
			verification.run();
			if (!steps.isEmpty()) {
				site.allServices().afterStep(steps.getLast(), true);
			}
			site.allServices().atEnd();
			entry = entry.endedAs(JournalEntry.DONE, now());
			record(whenComplete);
			return new ApplyOutcome(entry, Optional.empty(), site.warnings(), false, Optional.empty(),
					site.clients().results(), false);
		} catch (IOException e) {
			boolean isCancelled = e instanceof InterruptedIOException;
			String message = isCancelled ? "cancelled" : explained(recovered(e));
			Thread.interrupted();
			RefusalCode code = e instanceof Refusal refusal ? refusal.code() : RefusalCode.FAILED;
			String ending = code == RefusalCode.HAND_OVER ? JournalEntry.UNFINISHED : JournalEntry.FAILED;
			entry = entry.endedAs(isCancelled ? JournalEntry.CANCELLED : ending, now());
			try {
				record(e instanceof ServiceFailure failure && failure.isComplete() ? whenComplete : "");
			} catch (IOException unrecorded) {
				site.log("Not every node has the end of this in its journal: " + unrecorded.getMessage());
			}
			return new ApplyOutcome(entry, Optional.of(site.withoutSecrets(message)),
					site.warnings(), !(e instanceof ServiceFailure), Optional.of(code), site.clients().results(),
					false);
		} finally {
			site.heartbeat().stop();
		}
	}

	/** Ends what the steps so far have left for later ones, and adds to the failure's message what became of that. */
	private String recovered(IOException failure) {
		String message = failure.getMessage();
		if (failure instanceof Refusal refusal && refusal.code() == RefusalCode.LOCKED) {
			return message;
		}
		for (Recovery recovery : recoveries.reversed()) {
			Optional<String> result;
			try {
				result = recovery.recover(site);
			} catch (IOException second) {
				return message.replaceFirst("\\.?$", ".") + " The service may still be stopped, so apply again or "
						+ "roll back. It could not be started: " + second.getMessage();
			}
			if (result.isPresent()) {
				message = message.replaceFirst("\\.?$", ". ") + result.get();
			}
		}
		return message;
	}

	private String explained(String failure) {
		Set<String> lost = site.lostNodes();
		LostNodes witnesses = new LostNodes(site.shells(), proposal.design(),
				nodes.stream().filter(node -> !lost.contains(node)).toList());
		String more = lost.stream().sorted().map(witnesses::explain).collect(Collectors.joining());
		return more.isEmpty() ? failure : failure.replaceFirst("\\.?$", ".") + more;
	}

	private void perform(int index, Step step) throws IOException {
		progress.stepStarted(index, step);
		site.heartbeat().start(step.title());
		site.allServices().beforeStep(step);
		for (Action action : step.actions()) {
			// New packages or settings may take a node's network away for a while.
			site.shells().expectPromptAnswers(entry.job().isEmpty() ? step.kind() == StepKind.RESOURCES
					|| action.parts().stream().anyMatch(part -> part.commandLines().contains(CibPush.SETTLE))
					: step.kind() != StepKind.PACKAGES);
			if (action instanceof Recovery recovery) {
				recoveries.add(recovery);
			}
			site.allServices().before(action);
			action.perform(site);
		}
		entry = entry.withStepDone(index);
		record("");
		progress.stepDone(index, step);
	}

	private void record(String more) throws IOException {
		String end = entry.outcome().equals(JournalEntry.UNFINISHED) ? "" : logLine("ends as " + entry.outcome());
		write(_ -> end + more + Journal.writeEntry(entry));
	}

	private void write(UnaryOperator<String> scripts) throws IOException {
		Set<String> lost = site.lostNodes();
		Shells.inParallel(nodes.stream().filter(node -> !lost.contains(node)).toList(), node -> {
			if (!entry.isAction()) {
				site.run(node, scripts.apply(node));
			} else if (!isWritten(node, scripts.apply(node))) {
				// A full disk is a reason to move a service away, and must not prevent that.
				site.log("The history on " + node + " could not be written.");
			}
			return node;
		});
	}

	private boolean isWritten(String node, String script) throws InterruptedIOException {
		Optional<NodeShell.Result> result = site.shells().onAny(List.of(node), "set -e; umask 077\n" + script,
				Duration.ofSeconds(20));
		if (result.isEmpty() && entry.stepsDone() > 0) {
			site.noteLost(node, "the connection was lost");
		}
		return result.filter(NodeShell.Result::isOk).isPresent();
	}

	/** For whoever reads the node's log later, and for the verdicts: see [operator-began] in history.txt. */
	private String logLine(String what) {
		String work = !entry.job().isEmpty() ? entry.job() : proposal.rollback() > 0 ? "rollback" : "apply";
		return "timeout 5 logger -t clusterwright " + ShellQuote.single("Entry " + entry.number() + " by "
				+ entry.who() + " " + what + ": " + work) + " 2> /dev/null || :\n";
	}
}
