package org.clusterwright.apply.run;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.JournalEntry;

/** One job of an operator's, such as an update. It brings no design to the nodes. */
public final class JobRun {
	private final Proposal proposal;
	private final StepRun steps;

	public JobRun(Shells shells, Proposal proposal, Progress progress, Preconditions checks) {
		this.proposal = proposal;
		steps = new StepRun(shells, proposal, progress, checks);
	}

	/**
	 * @param job      its words, by which a later run knows what it resumes
	 * @param isUrgent whether it goes ahead while another holds the lock
	 * @throws Refusal if it does not start. Once it has, a failure is in the outcome.
	 */
	public Outcome run(String job, String title, List<String> without, boolean isUrgent) throws IOException {
		StepRun.Work work = () -> {
			int last = proposal.state().lastJob().map(JournalEntry::number).orElse(0);
			JournalEntry entry = steps.entry(last + 1, title, job, without);
			steps.begin(entry, node -> Journal.writeEntry(entry));
			// The last step of a job reads its result back.
			return steps.attempt(() -> { }, "");
		};
		return isUrgent && proposal.state().lock().isPresent() ? work.run() : steps.underLock(work);
	}
}
