package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.KernelModules;
import org.clusterwright.model.stack.pacemaker.MailAlerts;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.stack.pacemaker.Trait;

/** What only the Pacemaker stacks add to a packing list. */
record PacemakerNeeds(EffectiveCluster cluster) {
	static Optional<PacemakerNeeds> of(EffectiveCluster cluster) {
		return cluster.stack().name().family() == StackFamily.PACEMAKER ? Optional.of(new PacemakerNeeds(cluster))
				: Optional.empty();
	}

	Collection<CibResource> resources() {
		return CibTree.graph(cluster).resources();
	}

	Optional<String> resourceId(EffectiveService service) {
		return CibTree.resourceId(cluster, service);
	}

	boolean hasSqv() {
		return Distribution.of(cluster.stack().name()).has(Trait.APT_USES_SQV);
	}

	/** The packages that the runbook installs besides the design's. */
	List<PackingItem> programs() {
		List<PackingItem> items = new ArrayList<>();
		if (!cluster.stack().name().hasSystem()) {
			return items;
		}
		if (!KernelModules.optional(cluster).isEmpty()) {
			items.add(new PackingItem(Kind.PROGRAM, "linux-image-generic", "", "kernel modules",
					PackingList.names(cluster.nodes())));
		}
		if (QuorumDevice.of(cluster).isPresent()) {
			items.add(new PackingItem(Kind.PROGRAM, "corosync-qnetd", "", "the quorum device's host", List.of()));
		}
		return items;
	}

	/** The hosts that the nodes must reach, each with its use. */
	Map<String, String> hosts() {
		Map<String, String> hosts = new HashMap<>();
		MailAlerts.of(cluster).flatMap(MailAlerts::relay)
				.ifPresent(relay -> hosts.put(relay.value().replaceFirst(":\\d+$", ""), "the mail relay"));
		for (ConfigElement device : CibTree.view(cluster).fenceDevices()) {
			CibView.parameter(device, "ip").or(() -> CibView.parameter(device, "ipaddr"))
					.ifPresent(host -> hosts.put(host, "the fence device " + device.id()));
		}
		return hosts;
	}

	/** The file of an agent or a unit for which no package is known. */
	Optional<String> unpackagedAgent(AgentNeeds agent) {
		Distribution distribution = Distribution.of(cluster.stack().name());
		if (!distribution.stack().hasSystem() || PackagedAgents.packageOf(distribution, agent.agent()).isPresent()) {
			return Optional.empty();
		}
		String[] parts = agent.agent().split(":");
		String type = parts[parts.length - 1];
		return Optional.ofNullable(switch (parts[0]) {
			case "ocf" -> parts[1].equals("linbit") ? null : "/usr/lib/ocf/resource.d/" + parts[1] + "/" + type;
			case "stonith" -> type.startsWith("fence_") ? "/usr/sbin/" + type : null;
			case "systemd" -> isUnknownUnit(type) && distribution.packagesFor(agent.agent()).isEmpty()
					? "/etc/systemd/system/" + unitFile(type) : null;
			default -> null;
		});
	}

	private boolean isUnknownUnit(String unit) {
		ServiceProgram unknown = ServiceProgram.unknown(unit.replaceFirst("\\.service$", ""));
		return cluster.servicePrograms().all().stream().anyMatch(used -> used.program().equals(unknown));
	}

	private static String unitFile(String unit) {
		String name = unit.matches(".*\\.(service|socket|mount|timer|path|target)") ? unit : unit + ".service";
		return name.replaceFirst("@.*\\.", "@.");
	}
}
