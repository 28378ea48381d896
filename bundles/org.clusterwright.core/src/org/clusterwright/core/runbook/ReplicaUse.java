package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;

/** What is stored on the DRBD resources and who uses it, for split-brain recovery. */
public record ReplicaUse(RunbookCluster site) {
	/** Writes which side of each resource is usually the one to keep. */
	public void table(DocumentBuilder out) {
		List<List<String>> rows = new ArrayList<>();
		for (ReplicatedResource r : site.replicated()) {
			rows.add(List.of(RunbookCluster.code(r.name()), holds(r), preferred(r).map(n -> RunbookCluster.code(n) + ", where its guests normally run")
					.orElse(site.cluster().guests().on(r).isPresent() ? "the side where the guest ran last" : "the side that clients wrote to last; back up the other first")));
		}
		out.table(List.of("Resource", "Holds", "Usually keep"), rows);
	}

	private String holds(ReplicatedResource resource) {
		List<String> groups = groups(resource).stream().map(g -> RunbookCluster.code(g.name())).toList();
		return groups.isEmpty() ? RunbookCluster.code(resource.volume().device()) : RunbookCluster.listed(groups);
	}

	public List<EffectiveVolumeGroup> groups(ReplicatedResource resource) {
		return site.cluster().volumes().groups().stream().filter(g -> g.physicalVolumes().stream().anyMatch(p -> p.resource().filter(r -> r == resource.design()).isPresent())).toList();
	}

	public Optional<EffectiveNode> preferred(ReplicatedResource resource) {
		return groups(resource).stream().flatMap(g -> g.preferred().stream()).map(p -> p.value()).filter(resource::isOn).findFirst();
	}

	/** The services that need the resource, or what lies on it. */
	public List<EffectiveService> users(ReplicatedResource resource) {
		return site.cluster().services().all().stream().filter(s -> s.all().stream().map(site.cluster().services()::definition).anyMatch(r -> r.type().equals("drbd")
				? r.parameter("resource").filter(p -> p.value().value().equals(resource.name().value())).isPresent()
				: r.parameter("device").map(p -> p.value().value()).filter(d -> isOn(d, resource)).isPresent())).toList();
	}

	private boolean isOn(String device, ReplicatedResource resource) {
		return site.cluster().replication().at(device).filter(r -> r == resource).isPresent()
				|| site.cluster().volumes().at(device).flatMap(site.cluster().volumes()::groupOf).filter(groups(resource)::contains).isPresent();
	}
}
