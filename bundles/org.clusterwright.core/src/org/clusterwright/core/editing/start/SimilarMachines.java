package org.clusterwright.core.editing.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.text.AgentFlags;

/** The answers that put a second cluster on the hypervisors of an existing one, fenced in the same way. */
final class SimilarMachines {
	private SimilarMachines() {
	}

	/** What identifies one virtual machine or disk is not taken. */
	static void adapt(EffectiveCluster cluster, Map<String, String> answers) {
		answers.put("machines", "virtual");
		List<String> targets = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			answers.put("node." + (cluster.nodes().indexOf(node) + 1) + ".hypervisor",
					cluster.hypervisors().of(node).map(Hypervisors.Hypervisor::name).orElse(""));
			List<EffectiveFenceCall> calls = cluster.fencing().methods(node).stream().flatMap(m -> m.calls().stream())
					.toList();
			if (calls.stream().skip(1).anyMatch(EffectiveFenceCall::isForSbd)) {
				answers.put("hypervisor-only", "sbd");
			}
			calls.stream().findFirst().ifPresent(call -> device(cluster, call, targets, answers));
		}
	}

	private static void device(EffectiveCluster cluster, EffectiveFenceCall call, List<String> targets,
			Map<String, String> answers) {
		String agent = call.device().map(device -> device.agent().value()).orElse("");
		VirtualFenceQuestions.AGENTS.entrySet().stream().filter(way -> way.getValue().equals(agent))
				.forEach(way -> answers.put("fencing", way.getKey()));
		call.parameter("username").ifPresent(user -> answers.put("fence-user", user.value().value()));
		call.parameter("identity_file").ifPresent(key -> answers.putAll(
				Map.of("fence-login", "key", "fence-key", key.value().value())));
		// Without the agent's class, "no" stays off. A new design must not give up a check that its model asked for.
		call.parameter("ssl_insecure").filter(flag -> AgentFlags.isOn(agent, "ssl_insecure", flag.value().value()))
				.ifPresent(_ -> answers.put("fence-verify", "no"));
		call.address().map(address -> address.value().value()).filter(target -> !targets.contains(target))
				.ifPresent(target -> {
					targets.add(target);
					Optional<AddressOwners.Owner> host = cluster.addressOwners().of(target);
					host.ifPresent(h -> answers.put("hv." + targets.size() + ".address", h.address().toString()));
					String name = host.map(AddressOwners.Owner::name).orElse(target);
					answers.putAll(Map.of("vcenter", name, "proxmox-host", name));
				});
	}
}
