package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.failure.NeverStarts;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.validation.Check;

/** What is enabled must start while nothing has failed. */
public class FirstStartChecks extends DslChecks {
	@Check
	public void servicesStart(Cluster design) {
		List<NeverStarts.Stopped> all;
		try {
			all = NeverStarts.stopped(effective(design));
		} catch (StackOverflowError e) {
			// The scheduler follows colocations by recursion. A chain of thousands must not fail the design.
			reportValue(Code.CHECK_FAILED, Severity.WARNING, Effective.set("", design, Literals.NAMED__NAME), design,
					"a chain of colocations is too long to tell whether all resources start");
			return;
		}
		// A fence device can be used without having started.
		for (NeverStarts.Stopped stopped : all) {
			reportStopped(design, stopped, stopped.isService() && isExact(design) ? Severity.ERROR : Severity.WARNING);
		}
		NeverStarts.waitingForDisabled(effective(design))
				.forEach(stopped -> reportStopped(design, stopped, Severity.INFO));
	}

	/** Our scheduler is known to differ from Pacemaker's where something avoids a cloned group. */
	private boolean isExact(Cluster design) {
		return Stacks.resources(effective(design)).stream().flatMap(graph -> graph.colocations().stream())
				.filter(tie -> tie.score() < 0).flatMap(tie -> Stream.of(tie.dependent().top(), tie.primary().top()))
				.noneMatch(top -> top.hasInstances() && top.primitives().size() > 1);
	}

	private void reportStopped(Cluster design, NeverStarts.Stopped stopped, Severity severity) {
		FixArg stop = Stacks.resources(effective(design))
				.flatMap(graph -> graph.resource(stopped.resources().getFirst()))
				.map(first -> CibRepair.stop(stopped.subject().equals(stopped.name()) ? first.top() : first))
				.orElse(FixArg.of("stop", List.of(stopped.name())));
		// A message ends without a period.
		reportOrigin(Code.NEVER_STARTS, severity, stopped.origin(), stopped.subject(), stopped.reason(),
				stopped.advice().replaceFirst("\\.$", ""),
				severity == Severity.INFO ? FixArg.of("stop", List.of()) : stop);
	}
}
