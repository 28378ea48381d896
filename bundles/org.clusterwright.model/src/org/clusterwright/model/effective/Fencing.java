package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Unfence;

/** Fence devices and the nodes' methods as fenced will see them: devices for each node written out, addresses filled in. */
public final class Fencing {
	private record Key(FenceDevice device, Optional<Node> node) {
		static Key of(FenceDevice device, Optional<EffectiveNode> node) {
			return new Key(device, node.map(EffectiveNode::design));
		}
	}

	private final EffectiveCluster cluster;
	private final FenceWords words;
	private final List<String> first;
	private final Map<Key, EffectiveFenceDevice> devices = new LinkedHashMap<>();
	private final Map<Node, List<EffectiveFenceMethod>> methods = new HashMap<>();
	private List<EffectiveFenceDevice> generated;

	Fencing(EffectiveCluster cluster) {
		this.cluster = cluster;
		words = cluster.catalog().fenceAgents().words();
		first = List.of(words.address(), words.user(), words.password());
		for (FenceDevice device : Statements.all(cluster.design(), FenceDevice.class)) {
			if (device.isPerNode()) {
				cluster.nodes().forEach(n -> add(device, Optional.of(n)));
			} else {
				add(device, Optional.empty());
			}
		}
	}

	/** The devices of the generated files. A per-node device that only some nodes call exists only for those. */
	public List<EffectiveFenceDevice> devices() {
		if (generated == null) {
			generated = devices.values().stream().filter(this::isGenerated).toList();
		}
		return generated;
	}

	/** All that a node could call, in the author's order; those of one design device in the order of the nodes. */
	public List<EffectiveFenceDevice> callable() {
		return List.copyOf(devices.values());
	}

	private boolean isGenerated(EffectiveFenceDevice device) {
		return device.node().map(n -> calls(n, device.design())).orElse(true) || cluster.nodes().stream().noneMatch(n -> calls(n, device.design()));
	}

	private boolean calls(EffectiveNode node, FenceDevice device) {
		return Stream.concat(methods(node).stream().flatMap(m -> m.calls().stream()), unfence(node).stream()).anyMatch(c -> c.design().getDevice() == device);
	}

	/** The device that a call for this node means. */
	public Optional<EffectiveFenceDevice> device(FenceDevice design, EffectiveNode node) {
		return design == null ? Optional.empty() : Optional.ofNullable(devices.get(Key.of(design, Optional.of(node).filter(n -> design.isPerNode()))));
	}

	/** The node's methods, in the order in which fenced tries them. */
	public List<EffectiveFenceMethod> methods(EffectiveNode node) {
		return methods.computeIfAbsent(node.design(), n -> Statements.all(n, FenceMethod.class).stream().map(m -> method(m, node)).toList());
	}

	/** The node's methods, and {@link StandIn}s for the ways to fence it that are written as resources. */
	public List<EffectiveFenceMethod> allMethods(EffectiveNode node) {
		List<EffectiveFenceMethod> own = methods(node);
		if (!cluster.stack().hasWrittenFenceDevices(cluster)) {
			return own;
		}
		List<EffectiveFenceMethod> finished = cluster.failover().methods(node).orElse(List.of());
		return Stream.concat(finished.stream().map(method -> own.stream()
				.filter(same -> same.design() == method.design()).findFirst().orElse(method)), own.stream())
				.distinct().toList();
	}

	/** Whether the cluster has a fence device with this agent, however it is written. */
	public boolean uses(String agent) {
		return cluster.stack().agentNeeds(cluster).stream().anyMatch(needs -> needs.type().equals(agent));
	}

	/** What lets the node back in. */
	public List<EffectiveFenceCall> unfence(EffectiveNode node) {
		return Statements.all(node.design(), Unfence.class).stream().flatMap(u -> Statements.all(u, FenceCall.class).stream()).map(c -> call(c, node)).toList();
	}

	/**
	 * What fenced writes to the agent's standard input for a call, as names and native values: the call's parameters, the victim, the agent and
	 * the device's parameters. Order means nothing to agents.
	 */
	public Map<String, Effective<String>> input(EffectiveFenceCall call) {
		Map<String, Effective<String>> input = new LinkedHashMap<>();
		call.parameters().forEach(p -> input.put(p.key(), nativeValue(p)));
		if (call.isForSbd() && call.plug().isEmpty()) {
			input.put(words.plug(), call.victim().uname());
		}
		input.put("nodename", call.victim().hostName());
		call.device().ifPresent(d -> {
			input.put("agent", d.agent());
			d.parameters().forEach(p -> input.putIfAbsent(p.key(), nativeValue(p)));
		});
		return input;
	}

	/** A parameter's value as agents take it: seconds without a unit, 1 and 0 for yes and no. */
	public static Effective<String> nativeValue(Parameter parameter) {
		return parameter.value().map(v -> parameter.type().map(t -> t.nativeText(v, "1", "0")).orElse(v));
	}

	private void add(FenceDevice device, Optional<EffectiveNode> node) {
		Effective<String> agent = device.getAgent() == null ? Effective.byDefault("", device, "no agent is set")
				: Effective.set(device.getAgent(), device, DesignPackage.Literals.FENCE_DEVICE__AGENT);
		devices.put(Key.of(device, node), new EffectiveFenceDevice(device, node, name(device, node), agent, cluster.catalog().fenceAgents().of(agent.value()), parameters(device, node)));
	}

	private Effective<String> name(FenceDevice device, Optional<EffectiveNode> node) {
		String written = device.getName() == null ? "" : device.getName();
		if (node.isEmpty()) {
			return Effective.set(written, device, DesignPackage.Literals.NAMED__NAME);
		}
		EffectiveNode n = node.get();
		String pattern = device.getPattern() == null ? NodePattern.usual(written) : device.getPattern();
		String name = NodePattern.expand(pattern, written, n);
		return Effective.derived(name, device, "one device per node, named by the pattern " + pattern, n.shortName().origin());
	}

	private List<Parameter> parameters(FenceDevice device, Optional<EffectiveNode> node) {
		List<Parameter> all = new ArrayList<>();
		for (Setting setting : Statements.all(device, Setting.class)) {
			if (setting.getKey() != null && !setting.getValues().isEmpty()) {
				all.add(Parameter.of(setting, type(device, setting.getKey())));
			}
		}
		all.addAll(Parameter.options(device));
		if (all.stream().noneMatch(p -> words.isAddress(p.key()))) {
			address(device, node).ifPresent(a -> all.add(new Parameter(words.address(), Optional.of(ValueType.TEXT), a)));
		}
		if ("fence_sbd".equals(device.getAgent()) && Parameter.find(all, "devices").isEmpty()) {
			sbdDisks(device).ifPresent(disks -> all.add(new Parameter("devices", Optional.of(ValueType.TEXT), disks)));
		}
		if (AgentNeeds.fencesThrough(String.valueOf(device.getAgent()), "keys") && Parameter.find(all, "devices").isEmpty()) {
			FencedDisks.of(cluster, device).ifPresent(disks -> all.add(new Parameter("devices", Optional.of(ValueType.TEXT), disks)));
		}
		all.sort(Comparator.comparingInt(p -> first.contains(words.current(p.key())) ? first.indexOf(words.current(p.key())) : first.size()));
		return all;
	}

	private Optional<Effective<String>> sbdDisks(FenceDevice device) {
		return cluster.daemons().section("sbd").filter(sbd -> !Settings.flag(cluster.design(), "cib-defaults")
				.map(on -> !on.value()).orElse(false)).stream().flatMap(sbd -> Settings.list(sbd, "devices").stream())
				.map(Effective::value).filter(disk -> disk.startsWith("/")).reduce((a, b) -> a + "," + b)
				.map(disks -> Effective.derived(disks, device, "the disks of SBD"));
	}

	/** The PDU's host name, or the alias of the BMC of the node that the device is for. */
	private Optional<Effective<String>> address(FenceDevice device, Optional<EffectiveNode> node) {
		if (device.getPdu() != null) {
			return Optional.of(hostName(device, device.getPdu()));
		}
		Optional<FenceAgent> agent = device.getAgent() == null ? Optional.empty() : cluster.catalog().fenceAgents().of(device.getAgent());
		boolean addressed = agent.isEmpty() || Optional.ofNullable(agent.get().parameters().get(words.address()))
				.filter(address -> address.supported() || !agent.get().supported()).isPresent();
		return node.filter(n -> addressed).flatMap(cluster.hostNames()::bmcName);
	}

	private Effective<String> hostName(FenceDevice device, Pdu pdu) {
		Effective<String> name = Effective.set(pdu.getName() == null ? "" : pdu.getName(), device, DesignPackage.Literals.FENCE_DEVICE__PDU);
		return cluster.domain().filter(d -> !name.value().contains("."))
				.map(d -> Effective.derived(name.value() + "." + d.value(), device, "the PDU's name and the domain", name.origin(), d.origin())).orElse(name);
	}

	private EffectiveFenceMethod method(FenceMethod method, EffectiveNode node) {
		Effective<String> name = Effective.set(method.getName() == null ? "" : method.getName(), method, DesignPackage.Literals.NAMED__NAME);
		return new EffectiveFenceMethod(method, name, Statements.all(method, FenceCall.class).stream().map(c -> call(c, node)).toList());
	}

	private EffectiveFenceCall call(FenceCall call, EffectiveNode node) {
		List<Parameter> parameters = call.getParameters().stream().filter(s -> s.getKey() != null && !s.getValues().isEmpty())
				.map(s -> Parameter.of(s, type(call.getDevice(), s.getKey()))).toList();
		EffectiveFenceCall written = new EffectiveFenceCall(call, node, device(call.getDevice(), node), parameters, words);
		if (!lacksKey(written)) {
			return written;
		}
		Parameter key = new Parameter("key", Optional.of(ValueType.TEXT),
				Effective.derived(Long.toHexString(node.id().value()), call, "the node's ID", node.id().origin()));
		return new EffectiveFenceCall(call, node, written.device(), Stream.concat(parameters.stream(), Stream.of(key)).toList(), words);
	}

	/** Only where the multipath configuration gets the same key. */
	private boolean lacksKey(EffectiveFenceCall call) {
		return call.device().filter(device -> AgentNeeds.facts(device.agent().value(), "key").contains("plug")).isPresent()
				&& FencedDisks.areDerived(cluster) && Stream.of("key", "plug", "pcmk_host_map").allMatch(name -> call.parameter(name).isEmpty());
	}

	private ValueType type(FenceDevice device, String key) {
		return device == null || device.getAgent() == null ? ValueType.TEXT
				: cluster.catalog().fenceAgents().of(device.getAgent()).map(a -> a.parameters().get(key)).map(FenceAgent.Parameter::type).orElse(ValueType.TEXT);
	}
}
