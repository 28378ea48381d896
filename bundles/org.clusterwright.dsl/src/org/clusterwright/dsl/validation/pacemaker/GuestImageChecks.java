package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.xtext.validation.Check;

/** Guests whose image files lie on a file system that another resource mounts. */
@ForStack(family = StackFamily.PACEMAKER)
public class GuestImageChecks extends ResultChecks {
	/** For {@link MissingConstraints}. No parameter of a guest's resource names its images. */
	static List<StorageUses.Use> uses(EffectiveCluster cluster) {
		List<StorageUses.Use> uses = new ArrayList<>();
		ResourceGraph graph = CibTree.graph(cluster);
		for (CibResource domain : domains(graph)) {
			DataPlaces places = DataPlaces.of(cluster);
			for (DataPlace disk : places.of(domain.needs())) {
				List<CibResource> mounts = places.mountsOf(disk.path().value()).stream()
						.flatMap(mount -> graph.resource(mount.id()).stream())
						.filter(mount -> Purpose.of(mount) == Purpose.MOUNT).toList();
				if (!mounts.isEmpty()) {
					uses.add(new StorageUses.Use(domain, mounts, disk.path(), StorageUses.Evidence.CERTAIN));
				}
			}
		}
		return uses;
	}

	private static List<CibResource> domains(ResourceGraph graph) {
		return graph.resources().stream().filter(resource -> Purpose.type(resource).equals("VirtualDomain")).toList();
	}

	@Check
	public void guestsStayWithTheirImages(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (cluster.nodes().size() < 2 || cluster.guests().all().isEmpty()) {
			return;
		}
		DataPlaces places = DataPlaces.of(cluster);
		for (CibResource domain : domains(graph(design))) {
			List<DataMount> stores = places.guestOf(domain.needs()).map(places::storesOf).orElse(List.of());
			if (!stores.isEmpty() && Instances.isOn(domain, "allow-migrate")) {
				Origin origin = domain.meta().get("allow-migrate").origin();
				at(Code.GUEST_IMAGE_MIGRATION, origin, domain.id(), stores.getFirst().point(),
						origin.element() instanceof VmService ? CibRepair.none()
								: CibRepair.pair(domain, "meta", "allow-migrate", "false"));
			}
		}
	}
}
