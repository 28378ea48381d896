package org.clusterwright.dsl.validation.pacemaker;

import java.util.Optional;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.eclipse.xtext.validation.Check;

/** SBD without a disk, where the survivors rely on a lost node to reset itself in time. */
@ForStack(family = StackFamily.PACEMAKER)
public class SbdChecks extends DslChecks {
	/** A negative timeout needs no check: Pacemaker then takes twice the watchdog's. */
	@Check
	public void survivorsWaitForTheWatchdog(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Optional<Effective<String>> timeout = timeout(cluster);
		Optional<Long> millis = timeout.map(Effective::value).flatMap(Span::millis);
		if (millis.isEmpty()) {
			return;
		}
		long watchdog = Sbd.watchdogSeconds(cluster);
		if (millis.get() < 2 * watchdog * 1000) {
			// No watchdog timeout at all suits one that is shorter than the quorum device's sync timeout.
			boolean impossible = millis.get() < Sbd.syncSeconds(cluster).orElse(0L) * 1000;
			reportValue(Code.SBD_TIMEOUT, impossible ? Severity.ERROR : Severity.WARNING, timeout.get(), design,
					watchdog, Arg.of("seconds", String.valueOf(2 * watchdog)));
		}
	}

	@Check
	public void oneHalfSurvivesASplit(Cluster design) {
		EffectiveCluster cluster = effective(design);
		timeout(cluster).filter(timeout -> Sbd.needsTieBreaker(cluster) && !hasTieBreaker(cluster))
				.ifPresent(timeout -> reportValue(Code.SBD_EVEN_SPLIT, Severity.WARNING, timeout, design));
	}

	private static boolean hasTieBreaker(EffectiveCluster cluster) {
		return CorosyncTree.of(cluster).child("quorum").flatMap(quorum -> quorum.value("auto_tie_breaker"))
				.filter("1"::equals).isPresent();
	}

	private static Optional<Effective<String>> timeout(EffectiveCluster cluster) {
		return FencingProperties.value(CibTree.view(cluster).settings("crm_config"), "stonith-watchdog-timeout")
				.filter(timeout -> Sbd.isDiskless(cluster));
	}
}
