package org.clusterwright.apply.desk;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;

/**
 * A plan with all that is shown of it. The designs in {@code proposal} are for one thread at a time, so the UI thread
 * reads only the other values.
 *
 * @param text        of the design that it leads to
 * @param previous    the text of the design that the nodes had last, if they know it
 * @param secretNames all that the design uses
 * @param unfinished  the latest apply, if it has not come to its end
 * @param isRecorded  whether the history ends with this design
 * @param logins      where the nodes were found, which for a rollback is not what its design says
 */
public record PlanReport(Place place, Proposal proposal, String text, Optional<String> previous, Stack stack,
		List<String> secretNames, Optional<Lock> lock, Optional<JournalEntry> unfinished, boolean isRecorded,
		AffectedServices affected, List<DesignNode> logins) {

	static PlanReport of(Place place, Proposal proposal, List<DesignNode> logins) throws Refusal {
		Design design = proposal.design();
		Optional<Design> previous = proposal.inputs().previous();
		return new PlanReport(place, proposal, design.parsed().text(), previous.map(old -> old.parsed().text()),
				design.cluster().stack(), Secrets.usedIn(design.cluster().design()).keySet().stream().sorted().toList(),
				proposal.state().lock(), proposal.state().lastEntry().filter(entry -> !entry.isComplete()),
				ClusterChanges.isRecorded(proposal), AffectedServices.of(proposal.plan(),
						Stream.concat(previous.stream(), Stream.of(design)).map(Design::cluster).toList()), logins);
	}

	public ChangePlan plan() {
		return proposal.plan();
	}

	/** The number of the journal entry that it goes back to, or 0. */
	public int rollback() {
		return proposal.rollback();
	}

	/** The backup that it restores. */
	public Optional<Backup> backup() {
		return proposal.inputs().restoring();
	}

	/** Whether it leads to the user's design, and not to one from the history or from a backup. */
	public boolean isOfUsersDesign() {
		return rollback() == 0 && backup().isEmpty();
	}

	public Set<Skip> skipped() {
		return Stream.of(Skip.values()).filter(proposal.state()::skips).collect(Collectors.toSet());
	}

	/** The paths whose files it leaves. */
	public List<String> leftFiles() {
		return proposal.inputs().leftFiles();
	}

	/** Those, and the ones for which it is refused. */
	public List<String> leavableFiles() {
		return Stream.concat(leftFiles().stream(), plan().obstacles().stream()
				.flatMap(obstacle -> AdvisedOption.LEAVE_FILES.valuesIn(obstacle).stream())).distinct().toList();
	}

	/** The nodes and fence devices that it goes without. */
	public List<String> without() {
		return proposal.state().without();
	}

	/** The nodes and fence devices that the cluster has. */
	public List<String> parts() {
		ClusterState state = proposal.state();
		return Stream.of(without().stream(), state.unreachable().keySet().stream(),
				state.nodes().stream().map(SurveyedNode::name),
				state.cib().stream().flatMap(cib -> cib.configuration().all("primitive"))
						.filter(CibElement::isFenceDevice).map(CibElement::id))
				.flatMap(Function.identity()).distinct().toList();
	}

	public boolean isCurrent(String designText) {
		return !isOfUsersDesign() || text.equals(designText);
	}

	/** Without steps, an apply only writes the design into the history. */
	public boolean canApply() {
		return plan().obstacles().isEmpty() && lock.isEmpty() && !(plan().steps().isEmpty() && isRecorded);
	}

	/** The secrets that must be given before it can be applied. */
	public List<String> missingSecrets() {
		return plan().steps().isEmpty() ? List.of() : plan().secrets();
	}

	/** The titles of the steps that the other plan does not have. */
	public List<String> stepsMissingFrom(PlanReport other) {
		List<String> theirs = other.plan().steps().stream().map(Step::title).toList();
		return plan().steps().stream().map(Step::title).filter(title -> !theirs.contains(title)).toList();
	}

	/** The texts may hold passwords. */
	@Override
	public String toString() {
		return place + ": " + plan().summary();
	}
}
