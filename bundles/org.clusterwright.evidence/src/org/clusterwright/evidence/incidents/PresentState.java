package org.clusterwright.evidence.incidents;

import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.incidents.Verdict;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.Judgement;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.why.BlockKind;

/** What the running cluster refutes is over, and what it shows to be wrong is told even if no log has it. */
record PresentState(ClusterStatus status) {
	private static final int MOST_NAMED = 3;

	Verdict revised(Verdict verdict) {
		return verdict.isOver() || !refutes(verdict) ? verdict : verdict.with(new Verdict.Course(verdict.time(),
				verdict.end(), verdict.end(), "The cluster's status shows that it is over.", verdict.course().times()));
	}

	private boolean refutes(Verdict verdict) {
		String resource = verdict.subject().resource();
		if (!resource.isEmpty()) {
			return status.why(resource, Optional.empty()).filter(why -> why.isInService()
					&& why.chains().stream().noneMatch(chain -> chain.cause().kind() == BlockKind.FAILED)).isPresent();
		} else if (verdict.subject().isMembership()) {
			return isWell(Judgement.Thing.NODE);
		}
		return verdict.kind().matches("replication|split-brain|drbd-(?:unrelated|secret|quorum)")
				&& !status.isPractice() && !status.design().replicas().isEmpty()
				&& isWell(Judgement.Thing.REPLICA) && isWell(Judgement.Thing.NODE);
	}

	private boolean isWell(Judgement.Thing thing) {
		return status.isCertain() && status.judgements().stream()
				.noneMatch(found -> found.thing() == thing && found.severity() != Severity.INFO);
	}

	String sentence() {
		return "Now: " + status.summary() + "." + status.causes().stream()
				.filter(cause -> cause.severity() != Severity.INFO).limit(MOST_NAMED)
				.map(cause -> " " + cause.says() + ".").collect(Collectors.joining());
	}
}
