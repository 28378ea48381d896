package org.clusterwright.apply.offline;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.EarlierVersion;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.model.effective.EffectiveCluster;

/** @param obstacles why the change cannot be made, in sentences; if there are any, the document has no steps */
public record ChangeProcedure(BundledChange change, List<String> obstacles) {
	public ChangeProcedure {
		obstacles = List.copyOf(obstacles);
	}

	public EarlierVersion earlier() {
		return change.earlier();
	}

	/** For bundles that carry only the generated files. */
	public Document document(EffectiveCluster cluster, Plan plan) {
		Shipment shipment = Shipment.empty(cluster, PackingList.of(Optional.of(earlier()), cluster, plan));
		return change.procedure().apply(new PackingText(cluster, shipment, BundleFormat.TAR_GZ));
	}
}
