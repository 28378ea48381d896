package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.xtext.validation.Check;

/** One node must keep all dual-primary resources when their replication link fails. */
@ForStack(family = StackFamily.PACEMAKER)
public class DrbdRaceChecks extends DslChecks {
	@Check
	public void oneNodeWinsEveryResource(Drbd drbd) {
		EffectiveCluster cluster = effective(drbd);
		if (cluster.replication().design().orElse(null) != drbd) {
			return;
		}
		for (List<ReplicatedResource> group : RaceWinners.of(cluster.replication()).undecided()) {
			ReplicatedResource first = group.getFirst();
			report(Code.DUAL_PRIMARY_RACE, first.design(), Literals.NAMED__NAME, first.name().value(),
					group.get(1).name().value(), Arg.of("node", first.hosts().getFirst().node().name().value()));
		}
	}

	@Check
	public void winnersAreNodes(Drbd drbd) {
		EffectiveCluster cluster = effective(drbd);
		for (Effective<String> winner : Settings.list(drbd, RaceWinners.KEY)) {
			if (cluster.nodes().stream().noneMatch(node -> node.name().value().equals(winner.value()))) {
				reportValue(Code.BAD_VALUE, Severity.ERROR, winner, drbd, Arg.of("parameter", RaceWinners.KEY),
						"there is no node called '" + winner.value() + "'");
			}
		}
	}
}
