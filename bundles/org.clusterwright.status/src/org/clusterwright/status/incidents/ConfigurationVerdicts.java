package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.saved.SavedStatus;

/** Gives each verdict the settings and problems that bear on it, and adds the configuration's own faults. */
record ConfigurationVerdicts(EvidenceSet evidenceSet) {
	/** A cluster runs with these, until a node is lost. */
	private static final Set<String> LATENT = Set.of("fencing-off", "not-fenced", "two-node-lost");
	/** The agent controld refuses to start without fencing. */
	private static final Pattern NEEDS_FENCING = Pattern.compile("(?i)dlm|:controld|stonith-enabled|fencing-enabled");
	private static final int MOST_PROBLEMS = 2;

	/** A fault that keeps the cluster from working comes first, since the rest may follow from it. */
	void addTo(List<IncidentVerdict> verdicts) {
		evidenceSet.configuration.ifPresent(known -> verdicts.replaceAll(known::explain));
		evidenceSet.saved.ifPresent(saved -> evidenceSet.corosyncFile.ifPresent(
				file -> verdicts.replaceAll(each -> Configuration.explainByCorosync(each, saved.cluster(), file))));
		if (verdicts.stream().anyMatch(each -> !each.subject().resource().isEmpty())) {
			List<Finding> problems = evidenceSet.problems.get();
			verdicts.replaceAll(each -> withProblems(each, problems));
		}
		Map<String, String> agents = evidenceSet.agents();
		List<IncidentVerdict> locks = verdicts.stream().filter(each -> each.kind().matches("start-failed|agent-error")
				&& NEEDS_FENCING.matcher(each.subject().resource() + " " + each.cause() + " "
						+ agents.getOrDefault(each.subject().resource(), "")).find()).toList();
		evidenceSet.saved.stream().flatMap(saved -> saved.faults().stream()).forEach(fault -> {
			boolean stopsLocks = !locks.isEmpty() && fault.code().equals("fencing-off");
			boolean isLatent = LATENT.contains(fault.code()) && !stopsLocks;
			verdicts.add(isLatent ? verdicts.size() : 0, IncidentVerdict.ofConfiguration(VisibleText.of(fault.file())
					+ (isLatent ? " is not ready for the loss of a node." : " keeps the cluster from working."),
					(stopsLocks ? "The lock manager does not start without fencing. " : "") + fault.message(),
					!isLatent));
			if (stopsLocks) {
				String advice = "Give every node a fence device, and set stonith-enabled to true. "
						+ SavedStatus.cleanup(locks.getFirst().subject().resource());
				verdicts.set(0, verdicts.getFirst().withAdvice(advice));
				verdicts.replaceAll(each -> locks.contains(each) ? each.withAdvice(advice) : each);
			}
		});
	}

	private static IncidentVerdict withProblems(IncidentVerdict verdict, List<Finding> problems) {
		String resource = verdict.subject().resource();
		return verdict.with(Stream.concat(verdict.settings().stream(), problems.stream()
				.filter(problem -> problem.severity() != Severity.INFO && problem.code() != Code.MONITOR_MISSING
						&& !resource.isEmpty() && problem.args().contains(resource))
				.map(problem -> VisibleText.of(problem.message()) + " (" + problem.code().id() + ").").distinct()
				.limit(MOST_PROBLEMS)).toList());
	}
}
