package org.clusterwright.dsl.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import java.util.stream.Stream;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Votes;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** What fails together with a hypervisor. */
public class HypervisorChecks extends DslChecks {
	@Check
	public void nodesAreApart(Cluster design) {
		Hypervisors hypervisors = effective(design).hypervisors();
		for (Hypervisors.Hypervisor hypervisor : hypervisors.all()) {
			List<EffectiveNode> nodes = hypervisors.nodesOn(hypervisor);
			if (nodes.size() > 1) {
				report(Code.NODES_ON_ONE_HYPERVISOR, placement(nodes.get(1)), DesignPackage.Literals.SETTING__VALUES,
						Wording.nodes(nodes), hypervisor.name());
			}
		}
	}

	@Check
	public void somethingWorksWithoutTheHypervisor(Cluster design) {
		EffectiveCluster cluster = effective(design);
		List<EffectiveNode> nodes = cluster.nodes().stream().filter(node -> isStuckWithIt(cluster, node)).toList();
		if (!nodes.isEmpty()) {
			report(Code.FENCED_BY_HYPERVISOR_ALONE, nodes.getFirst().design(), DesignPackage.Literals.NAMED__NAME,
					Wording.nodes(nodes));
		}
	}

	/** Where all nodes share the hypervisor, none is left to fence. */
	private static boolean isStuckWithIt(EffectiveCluster cluster, EffectiveNode node) {
		Hypervisors hypervisors = cluster.hypervisors();
		Optional<Hypervisors.Hypervisor> own = hypervisors.of(node);
		List<EffectiveFenceMethod> methods = cluster.fencing().allMethods(node);
		return own.filter(h -> hypervisors.nodesOn(h).size() < cluster.nodes().size()).isPresent()
				&& !methods.isEmpty() && methods.stream().allMatch(method -> method.calls().stream()
						.anyMatch(call -> Hypervisors.isAsked(call) || hypervisors.under(call).equals(own)));
	}

	@Check
	public void libvirtIsAskedWhereTheNodeRuns(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveNode node : cluster.nodes()) {
			cluster.fencing().allMethods(node).stream().flatMap(method -> method.calls().stream())
					.forEach(call -> cluster.hypervisors().wronglyAsked(call).ifPresent(asked -> report(
							Code.WRONG_HYPERVISOR, call.design(), DesignPackage.Literals.FENCE_CALL__DEVICE,
							node.name().value(), cluster.hypervisors().of(node).orElseThrow().name(), asked.name())));
		}
	}

	@Check
	public void theQuorumDeviceIsApart(Cluster design) {
		EffectiveCluster cluster = effective(design);
		quorumHost(cluster).flatMap(cluster.hypervisors()::under).ifPresent(hypervisor -> cluster.hypervisors()
				.nodesOn(hypervisor).stream().findFirst().ifPresent(node -> report(Code.QNETD_ON_NODE_HYPERVISOR,
						placement(node), DesignPackage.Literals.SETTING__VALUES, node.name().value(),
						hypervisor.name())));
	}

	/** A misspelled name would hide what fails with the hypervisor. */
	@Check
	public void hostedMachinesAreKnown(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Set<String> used = new HashSet<>();
		quorumHost(cluster).ifPresent(used::add);
		cluster.nodes().stream().flatMap(node -> cluster.fencing().allMethods(node).stream())
				.flatMap(method -> method.calls().stream()).flatMap(call -> call.address().stream())
				.forEach(address -> used.add(address.value().value()));
		for (Hypervisors.Hosted hosted : cluster.hypervisors().hosted()) {
			String name = hosted.machine().value();
			if (cluster.addressOwners().of(name).isEmpty() && used.stream().noneMatch(name::equalsIgnoreCase)) {
				reportOrigin(Code.BAD_VALUE, hosted.machine().origin(), Hypervisors.HOSTED,
						"'" + name + "' is not a host, a qnetd host or the address of a fence device");
			}
		}
	}

	/** Where the design names its hypervisors elsewhere too, a name that stands alone is probably misspelled. */
	@Check
	public void hypervisorsAreKnown(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Hypervisors hypervisors = cluster.hypervisors();
		if (hypervisors.all().isEmpty()) {
			return;
		}
		List<String> candidates = hypervisors.candidates();
		List<String> unused = candidates.stream().filter(name -> hypervisors.under(name).isEmpty()).toList();
		Set<Hypervisors.Hypervisor> known = new HashSet<>();
		candidates.forEach(name -> hypervisors.at(name).ifPresent(known::add));
		for (Hypervisors.Hypervisor hypervisor : hypervisors.all()) {
			String name = hypervisor.name();
			if (known.contains(hypervisor)) {
				continue;
			}
			List<EffectiveNode> nodes = hypervisors.nodesOn(hypervisor);
			// fence_virsh has to log in to the node's own hypervisor.
			Stream<String> asked = nodes.stream().flatMap(node -> cluster.fencing().allMethods(node).stream())
					.flatMap(method -> method.calls().stream())
					.filter(call -> call.device().filter(d -> d.agent().value().equals("fence_virsh")).isPresent())
					.flatMap(call -> call.address().stream()).map(address -> address.value().value())
					.filter(host -> hypervisors.under(host).isEmpty()
							&& (!host.matches("[0-9.]+|.*:.*") || cluster.addressOwners().of(host).isPresent()));
			// Only a machine without a role is suggested. For an entry of 'hosted', so is a node's hypervisor.
			Stream<String> near = Stream.concat(unused.stream(), hypervisors.all().stream()
					.filter(other -> nodes.isEmpty() && !hypervisors.nodesOn(other).isEmpty())
					.map(Hypervisors.Hypervisor::name)).filter(other -> isSlip(name, other));
			Stream.concat(near, asked).findFirst().ifPresent(meant -> report(Code.HYPERVISOR_UNKNOWN,
					hypervisor.design(), DesignPackage.Literals.SETTING__VALUES, name, meant));
		}
	}

	/** Machines that differ only in their number, such as esx1 and esx3, are different machines. */
	private static boolean isSlip(String name, String other) {
		return Spelling.distance(name, other) <= 1
				&& !name.replaceAll("[0-9]", "0").equals(other.replaceAll("[0-9]", "0"));
	}

	private static Optional<String> quorumHost(EffectiveCluster cluster) {
		return Votes.of(cluster).device().flatMap(device -> device.host());
	}

	private static Setting placement(EffectiveNode node) {
		return Settings.find(node.design(), Hypervisors.KEY).orElseThrow();
	}
}
