package org.clusterwright.core.output.compare;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;

/** Tells with every state of an open design what is numbered otherwise than in the files written last. */
public final class RenumberingWatch {
	private final Supplier<Optional<WrittenPlace>> last;
	private WrittenTree written;

	/** @param last asked in the background */
	public RenumberingWatch(Supplier<Optional<WrittenPlace>> last) {
		this.last = Objects.requireNonNull(last);
	}

	public synchronized List<Finding> findings(ParsedDesign design, EffectiveCluster cluster, Plan plan) {
		Optional<WrittenPlace> place = last.get();
		if (place.isPresent() && (written == null || !written.place().equals(place.get()))) {
			written = new WrittenTree(place.get());
		}
		return place.isEmpty() ? List.of() : Renumbered.findings(design, cluster, plan, written);
	}
}
