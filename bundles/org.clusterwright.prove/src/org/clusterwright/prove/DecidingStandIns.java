package org.clusterwright.prove;

import java.util.List;

import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.practice.PracticePlan;

/** Finds the stand-in agents whose start or stop decides a test. */
final class DecidingStandIns {
	private final Subject subject;
	private final PracticePlan plan;

	DecidingStandIns(Subject subject, PracticePlan plan) {
		this.subject = subject;
		this.plan = plan;
	}

	/** Empty for the tests of fencing and quorum, which are about which node loses power. */
	List<String> deciding(Exercise exercise) {
		return switch (exercise) {
			case Exercise.ColdStart _ -> plan.standIns();
			case Exercise.Move move -> of(List.of(subject.service(move.service())));
			case Exercise.Death death when death.method().isEmpty() -> of(subject.services().stream()
					.filter(service -> service.possible().contains(death.victim().name().value())).toList());
			// A service that leaves a node without its network is stopped there, and a failed stop gets it fenced.
			case Exercise.Outage outage -> named(Forecast.relocated(subject, outage));
			default -> List.of();
		};
	}

	/** The stand-ins of the services with these names. */
	List<String> named(List<String> names) {
		return of(subject.services().stream().filter(service -> names.contains(service.name())).toList());
	}

	private List<String> of(List<Subject.Service> services) {
		synchronized (subject) {
			List<String> agents = plan.cluster().stack().agentsMovingWith(plan.cluster(),
					services.stream().flatMap(s -> s.ids().stream()).toList());
			return plan.standIns().stream().filter(agents::contains).toList();
		}
	}
}
