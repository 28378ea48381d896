package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.text.AgentFlags;

/** The systemd units that a design starts on a node: at boot, in a step, or through a resource. */
final class NeededUnits {
	/** What their unit files require. A node can tell that only once it has the package. */
	private static final Map<String, List<String>> REQUIRED = Map.of(
			"pcsd", List.of("pcsd-ruby"),
			"nfs-server", List.of("nfs-mountd", "proc-fs-nfsd.mount"),
			"rpc-statd", List.of("rpcbind.socket"),
			"rpcbind", List.of("rpcbind.socket"),
			"libvirtd", List.of("virtlogd.socket"),
			"virtqemud", List.of("virtqemud.socket", "virtlogd.socket"));
	private static final Pattern WITH_TYPE = Pattern
			.compile(".*\\.(service|socket|target|mount|automount|timer|path|swap)");

	private NeededUnits() {
	}

	/** Their full names, sorted. */
	static List<String> of(Design design, String node) {
		EffectiveCluster cluster = design.cluster();
		List<String> units = new ArrayList<>(List.of("corosync", "pacemaker"));
		QuorumDevice.of(cluster).ifPresent(_ -> units.add("corosync-qdevice"));
		if (Sbd.isUsed(cluster)) {
			units.add("sbd");
		}
		design.bootServices(node).stream().filter(unit -> unit.on().value()).forEach(unit -> units.add(unit.name()));
		CibTree.view(cluster).resources().stream().filter(resource -> resource.tag().equals("primitive"))
				.forEach(resource -> units.addAll(startedBy(resource)));
		return units.stream().map(unit -> unit.replaceFirst("\\.service$", ""))
				.flatMap(unit -> Stream.concat(Stream.of(unit), REQUIRED.getOrDefault(unit, List.of()).stream()))
				.map(unit -> WITH_TYPE.matcher(unit).matches() ? unit : unit + ".service").distinct().sorted().toList();
	}

	/** Other OCF agents start their daemons without systemd. */
	private static List<String> startedBy(ConfigElement resource) {
		String agent = CibView.agent(resource);
		if (agent.equals("ocf:heartbeat:nfsserver")) {
			return AgentFlags.isOn(agent, "nfsv4_only", CibView.parameter(resource, "nfsv4_only").orElse(""))
					? List.of("nfs-server", "nfs-idmapd") : List.of("nfs-server", "nfs-idmapd", "rpcbind", "rpc-statd");
		}
		return agent.matches("(systemd|service):.+") ? List.of(agent.split(":", 2)[1]) : List.of();
	}
}
