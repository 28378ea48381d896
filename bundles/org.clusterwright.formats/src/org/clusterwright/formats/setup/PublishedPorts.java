package org.clusterwright.formats.setup;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.stack.pacemaker.CibTree;

/**
 * Keeps the ports of podman's containers through a reload of firewalld, which drops rules that podman has added.
 * Since version 1.9.0, netavark has a unit that adds them again.
 */
public record PublishedPorts(EffectiveCluster cluster) {
	static final String STEP = "container-ports";
	private static final String UNIT = "netavark-firewalld-reload";

	/**
	 * The commands that must follow a reload. "podman network reload" takes each container off its network for a
	 * moment, so it is only for nodes where the unit does not run, or podman uses CNI.
	 */
	public List<String> afterReload() {
		if (!BuildSteps.hasPackage(cluster, "podman")) {
			return List.of();
		}
		return List.of("if command -v podman > /dev/null; then systemctl --quiet is-active " + UNIT
				+ " && [ \"$(podman info --format '{{.Host.NetworkBackend}}')\" = netavark ]"
				+ " || podman network reload --all; fi");
	}

	/** A node that lacks the unit, or has masked it, has nothing to do. One without podman is about to get both. */
	void addStep(List<BuildStep> steps) {
		if (!BuildSteps.hasPackage(cluster, "podman") || !cluster.firewall().managed().value()
				|| !cluster.manages(ManagedPart.FIREWALL)) {
			return;
		}
		steps.add(new BuildStep(STEP, BuildStep.Phase.SYSTEM, BuildStep.Handling.RUN, nodes(),
				"Containers and firewalld")
				.withText("A reload of firewalld drops podman's rules, and Pacemaker does not notice. This unit adds "
						+ "them again. With netavark before 1.9, or with CNI, run `podman network reload --all` after "
						+ "each reload instead.")
				.withCommands("systemctl enable --now " + UNIT).withTest("""
						command -v podman > /dev/null || exit 1
						case $(systemctl is-enabled %s 2> /dev/null) in disabled | enabled-runtime) exit 1 ;; esac
						""".formatted(UNIT)));
	}

	/** Those that may run a container with a network of its own. */
	private List<EffectiveNode> nodes() {
		if (CibTree.view(cluster).resources().stream().anyMatch(bundle -> bundle.child("podman").isPresent())) {
			return cluster.nodes();
		}
		Set<EffectiveNode> hosts = new HashSet<>();
		for (EffectiveService service : cluster.services().all()) {
			if (cluster.services().agents(service).stream().anyMatch(PublishedPorts::hasOwnNetwork)) {
				hosts.addAll(service.nodes());
			}
		}
		return cluster.nodes().stream().filter(hosts::contains).toList();
	}

	private static boolean hasOwnNetwork(AgentNeeds agent) {
		return agent.type().equals("podman")
				&& ContainerOptions.of(agent).filter(options -> !options.usesHostNetwork()).isPresent();
	}
}
