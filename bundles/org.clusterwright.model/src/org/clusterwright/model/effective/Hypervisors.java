package org.clusterwright.model.effective;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Node;
import org.eclipse.emf.ecore.EObject;

/** The hypervisors that nodes run on, and what else runs on them. A hypervisor is known by its name alone. */
public final class Hypervisors {
	/** The parameter of a node. */
	public static final String KEY = "hypervisor";
	/** The parameter of the cluster that places other machines, each as {@code MACHINE@HYPERVISOR}. */
	public static final String HOSTED = "hosted";

	/** {@code design} is the first statement that names it. */
	public record Hypervisor(String name, EObject design) {
	}

	/** A machine outside the cluster that runs on a hypervisor, by its name or address. */
	public record Hosted(Effective<String> machine, Hypervisor hypervisor) {
	}

	private final EffectiveCluster cluster;
	private final Map<String, Hypervisor> byMachine = new LinkedHashMap<>();
	private final Map<Node, Hypervisor> byNode = new IdentityHashMap<>();
	private final Map<String, Hosted> hosted = new LinkedHashMap<>();

	Hypervisors(EffectiveCluster cluster) {
		this.cluster = cluster;
		for (EffectiveNode node : cluster.nodes()) {
			Settings.list(node.design(), KEY).stream().findFirst()
					.ifPresent(name -> byNode.put(node.design(), named(name.value(), name.origin())));
		}
		for (Effective<String> entry : Settings.list(cluster.design(), HOSTED)) {
			String[] parts = entry.value().split("@");
			if (parts.length == 2) {
				hosted.putIfAbsent(identity(parts[0]),
						new Hosted(entry.map(_ -> parts[0]), named(parts[1], entry.origin())));
			}
		}
	}

	private Hypervisor named(String name, Origin origin) {
		return byMachine.computeIfAbsent(identity(name), _ -> new Hypervisor(name, origin.element()));
	}

	/** The same for a machine's address and all its names in /etc/hosts, with or without the cluster's domain. */
	private String identity(String machine) {
		String domain = "." + cluster.domain().map(Effective::value).orElse("").toLowerCase(Locale.ROOT);
		String name = machine.toLowerCase(Locale.ROOT);
		String bare = name.endsWith(domain) ? name.substring(0, name.length() - domain.length()) : name;
		return cluster.addressOwners().of(name).or(() -> cluster.addressOwners().of(bare))
				.map(owner -> owner.address().toString()).orElse(bare);
	}

	/** In the order in which the design names them. */
	public List<Hypervisor> all() {
		return List.copyOf(byMachine.values());
	}

	/** The machines outside the cluster that could be hypervisors: the hosts, and what virtual fencing logs in to. */
	public List<String> candidates() {
		Stream<String> asked = cluster.nodes().stream().flatMap(node -> cluster.fencing().allMethods(node).stream())
				.flatMap(method -> method.calls().stream()).filter(Hypervisors::isAsked)
				.flatMap(call -> call.address().stream()).map(address -> address.value().value());
		return Stream.concat(Statements.all(cluster.design(), Host.class).stream().map(Host::getName), asked)
				.filter(Objects::nonNull).distinct().toList();
	}

	public Optional<Hypervisor> of(EffectiveNode node) {
		return Optional.ofNullable(byNode.get(node.design()));
	}

	public List<EffectiveNode> nodesOn(Hypervisor hypervisor) {
		return cluster.nodes().stream().filter(node -> byNode.get(node.design()) == hypervisor).toList();
	}

	public List<Hosted> hosted() {
		return List.copyOf(hosted.values());
	}

	/** The hypervisor with this name or address. */
	public Optional<Hypervisor> at(String machine) {
		return byMachine.isEmpty() ? Optional.empty() : Optional.ofNullable(byMachine.get(identity(machine)));
	}

	/** The hypervisor that a machine fails with: the one that it is, or the one that it runs on. */
	public Optional<Hypervisor> under(String machine) {
		return byMachine.isEmpty() ? Optional.empty()
				: at(machine).or(() -> Optional.ofNullable(hosted.get(identity(machine))).map(Hosted::hypervisor));
	}

	/** Whether the design says that a node is a virtual machine, by its hypervisor or by how it is fenced. */
	public boolean isVirtual(EffectiveNode node) {
		return of(node).isPresent() || cluster.fencing().allMethods(node).stream().flatMap(m -> m.calls().stream())
				.anyMatch(Hypervisors::isAsked);
	}

	/** Whether a node is in a cloud, whose users know neither its hypervisors nor its cables. */
	public boolean isInCloud(EffectiveNode node) {
		return Cloud.of(cluster).isPresent() || cluster.fencing().allMethods(node).stream()
				.flatMap(method -> method.calls().stream()).anyMatch(call -> call.goesThrough("cloud"));
	}

	/** Whether the call asks a hypervisor, or what manages it, to switch a virtual machine. */
	public static boolean isAsked(EffectiveFenceCall call) {
		return call.goesThrough("hypervisor");
	}

	/** The hypervisor that the call's device is or runs on. */
	public Optional<Hypervisor> under(EffectiveFenceCall call) {
		return call.address().flatMap(address -> under(address.value().value()));
	}

	/** The hypervisor that fence_virsh logs in to, if the victim is on another. virsh sees only its own guests. */
	public Optional<Hypervisor> wronglyAsked(EffectiveFenceCall call) {
		return call.device().filter(device -> device.agent().value().equals("fence_virsh"))
				.flatMap(_ -> call.address()).flatMap(address -> at(address.value().value()))
				.filter(asked -> of(call.victim()).filter(own -> own != asked).isPresent());
	}
}
