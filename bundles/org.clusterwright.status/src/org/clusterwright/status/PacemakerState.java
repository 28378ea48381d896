package org.clusterwright.status;

import java.util.List;
import java.util.Optional;
import org.clusterwright.status.readers.CrmMon;

/** What Pacemaker says beyond where its resources run. */
public record PacemakerState(boolean fencing, boolean maintenance, List<ResourceTrouble> troubles) {
	public PacemakerState {
		troubles = List.copyOf(troubles);
	}

	static PacemakerState of(CrmMon report) {
		return new PacemakerState(report.hasFencing(), report.isInMaintenance(), ResourceTrouble.of(report));
	}

	Optional<ResourceTrouble> trouble(String resource) {
		return troubles.stream().filter(t -> t.name().equals(resource)).findFirst();
	}
}
