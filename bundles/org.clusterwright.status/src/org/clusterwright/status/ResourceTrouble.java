package org.clusterwright.status;

import java.util.Comparator;
import java.util.List;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.state.ReportedState;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ResourceState.Trait;

/**
 * A resource that Pacemaker should run and does not, or may not run on some node because it failed there too often.
 *
 * @param fence   it is a fence device: without it nodes cannot be fenced, and nobody sees a difference until one must be
 * @param running it runs somewhere
 * @param blocked nodes in the cluster where its fail count forbids it, by the cluster's names
 * @param why     it failed last, as Pacemaker says; empty where it did not fail
 */
public record ResourceTrouble(String name, boolean fence, boolean running, List<String> blocked, String why) {
	public ResourceTrouble {
		blocked = List.copyOf(blocked);
	}

	static List<ResourceTrouble> of(CrmMon report) {
		if (report.stopsAllResources()) {
			return List.of();
		}
		ReportedState reported = new ReportedState(report);
		// A failure that bars a resource outlasts maintenance mode.
		return report.resources().stream().flatMap(reported::primitives)
				.filter(one -> one.isMeantToRun() && !one.barred().isEmpty() || one.isMissing() && one.active().isEmpty()
						&& !one.is(Trait.UNMANAGED) && !report.isInMaintenance())
				.map(one -> new ResourceTrouble(one.id(), one.isFenceDevice(), !one.active().isEmpty(),
						List.copyOf(one.barred()), why(one, report))).toList();
	}

	/** The failure that bars it from a node matters more than one that it has recovered from. */
	private static String why(ResourceState one, CrmMon report) {
		return report.failures().reversed().stream().filter(failure -> failure.resource().equals(one.id()))
				.max(Comparator.comparing(failure -> one.barred().contains(failure.node())))
				.map(CrmMon.Failure::reason).orElse("");
	}
}
