package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Fencing;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.findings.Code;

/**
 * Fence devices as stonith resources, and methods as fencing levels. A level names resources and passes them nothing, so calls of one device that differ in more
 * than the plug get a resource each.
 */
final class FenceResources {
	private static final int LEVELS = 9;
	private static final Set<String> ACTION = Set.of("action", "option");
	private static final Set<String> ON = Set.of("on", "enable");
	private static final Set<String> OFF = Set.of("off", "disable", "poweroff");
	/** What else these agents call the plug. */
	private static final Map<String, String> PLUGS = Map.of("fence_mpath", "key");
	/** Names of EL6 that today's metadata no longer mentions, and their successors. */
	private static final Map<String, String> DROPPED = Map.of("udpport", "ipport", "timeout", "ipmitool_timeout", "nodename", "plug", "corosync-cmap_path", "corosync_cmap_path");
	private static final Pattern MAPPABLE = Pattern.compile("[A-Za-z0-9_./,-]+");

	/** A stonith resource, and for each node that it fences the plug. Either all have one or none has. */
	private record Instance(Effective<String> id, NameValues parameters, Map<EffectiveNode, Optional<Effective<String>>> targets) {
		boolean serves(NameValues others, EffectiveNode node, Optional<Effective<String>> plug) {
			return texts(parameters).equals(texts(others)) && targets.values().stream().allMatch(p -> p.isPresent() == plug.isPresent())
					&& targets.getOrDefault(node, plug).map(Effective::value).equals(plug.map(Effective::value));
		}

		private static Map<String, String> texts(NameValues values) {
			return values.pairs().entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().value()));
		}
	}

	private final CibDraft cib;
	private final EffectiveCluster cluster;
	private final Map<EffectiveFenceDevice, Effective<String>> ids = new IdentityHashMap<>();
	private final Map<EffectiveFenceDevice, List<Instance>> instances = new IdentityHashMap<>();
	private final Set<FenceDevice> unfencing = new HashSet<>();

	FenceResources(CibDraft cib) {
		this.cib = cib;
		cluster = cib.cluster;
		for (EffectiveFenceDevice device : cluster.fencing().devices()) {
			ids.put(device, cib.id(device.name()));
			instances.put(device, new ArrayList<>());
			if (AgentNeeds.fencesThrough(device.agent().value(), "keys")) {
				unfencing.add(device.design());
			}
		}
		cluster.nodes().forEach(n -> cluster.fencing().unfence(n).forEach(c -> unfencing.add(c.design().getDevice())));
	}

	void write(ConfigElement topology) {
		cluster.nodes().forEach(n -> levels(n, topology));
		for (EffectiveFenceDevice device : cluster.fencing().devices()) {
			if (instances.get(device).isEmpty()) {
				Instance unused = add(device, ids.get(device), parameters(device, List.of()));
				device.node().ifPresent(n -> unused.targets().put(n, Optional.empty()));
			}
			instances.get(device).forEach(i -> write(device, i));
		}
	}

	private void levels(EffectiveNode node, ConfigElement topology) {
		int index = 0;
		for (EffectiveFenceMethod method : cluster.fencing().methods(node)) {
			// Pacemaker itself turns all devices of a level off, and then on again.
			List<EffectiveFenceCall> calls = method.calls().stream().filter(c -> c.device().isPresent() && !does(c, ON)).toList();
			if (calls.isEmpty()) {
				continue;
			}
			Origin origin = Origin.derived(method.design(), "a method is a fencing level");
			if (++index > LEVELS) {
				cib.report(Code.CIB_IMPOSSIBLE, origin, "A node can have at most " + LEVELS + " fence methods");
			}
			if (calls.size() > 1 && calls.stream().anyMatch(c -> staysOff(method, c) && !unfencing.contains(c.design().getDevice()))) {
				cib.report(Code.NO_EQUIVALENT, origin, "Leaving several devices off", "Pacemaker turns them on again unless you set 'pacemaker { stonith-action off }'.");
			}
			String devices = calls.stream().map(c -> instance(method, c).id().value()).distinct().collect(Collectors.joining(","));
			boolean ownId = cib.addsDefaults || CibStyle.of(cluster.design()) == CibStyle.PLAIN;
			topology.add("fencing-level", origin).set("id", ownId ? cib.id("fl-" + node.name().value() + "-" + index) : "").set("target", node.uname())
					.set("index", String.valueOf(index)).set("devices", devices);
		}
		for (EffectiveFenceCall call : cluster.fencing().unfence(node)) {
			if (call.device().filter(d -> instances.get(d).stream().noneMatch(i -> i.targets().containsKey(node))).isPresent()) {
				cib.report(Code.NO_EQUIVALENT, Origin.derived(call.design(), "unfencing"), "Unfencing with a device that none of the node's methods calls",
						"Pacemaker uses the same device for fencing and unfencing.");
			}
		}
	}

	private static boolean does(EffectiveFenceCall call, Set<String> actions) {
		return call.parameter("action").or(() -> call.parameter("option")).filter(a -> actions.contains(a.value().value())).isPresent();
	}

	private static boolean staysOff(EffectiveFenceMethod method, EffectiveFenceCall call) {
		return does(call, OFF) && method.calls().stream().noneMatch(c -> does(c, ON) && c.design().getDevice() == call.design().getDevice());
	}

	private Instance instance(EffectiveFenceMethod method, EffectiveFenceCall call) {
		EffectiveFenceDevice device = call.device().orElseThrow();
		Predicate<Parameter> isPlug = p -> call.words().isPlug(p.key()) || p.key().equals(PLUGS.get(device.agent().value()));
		// A plug on the device would win over the host map.
		Optional<Parameter> mapped = call.parameters().stream().filter(isPlug).findFirst()
				.filter(p -> MAPPABLE.matcher(p.value().value()).matches() && device.parameters().stream().noneMatch(isPlug));
		NameValues parameters = parameters(device, call.parameters().stream().filter(p -> p != mapped.orElse(null)).toList());
		if (staysOff(method, call)) {
			parameters.put("pcmk_reboot_action", Effective.derived("off", call.design(), "the method leaves the node off"));
		}
		Optional<Effective<String>> plug = mapped.map(Parameter::value);
		List<Instance> known = instances.get(device);
		Instance instance = known.stream().filter(i -> i.serves(parameters, call.victim(), plug)).findFirst()
				.orElseGet(() -> add(device, known.isEmpty() ? ids.get(device) : furtherId(device, call), parameters));
		instance.targets().put(call.victim(), plug);
		return instance;
	}

	private Effective<String> furtherId(EffectiveFenceDevice device, EffectiveFenceCall call) {
		return cib.id(device.name().value() + "-" + call.victim().shortName().value(), Origin.derived(call.design(), "this call needs a resource of its own"));
	}

	private Instance add(EffectiveFenceDevice device, Effective<String> id, NameValues parameters) {
		instances.get(device).add(new Instance(id, parameters, new LinkedHashMap<>()));
		return instances.get(device).getLast();
	}

	private NameValues parameters(EffectiveFenceDevice device, List<Parameter> ofCall) {
		NameValues values = new NameValues(Origin.derived(device.design(), "the nodes whose methods call the device"));
		List<Parameter> parameters = new ArrayList<>(device.parameters());
		if (!cib.addsDefaults) {
			parameters.sort(Comparator.comparingInt(p -> device.design().getStatements().indexOf(p.value().origin().element())));
		}
		for (Parameter parameter : parameters) {
			if (parameter.isOption()) {
				values.put(parameter.key(), parameter.value());
			} else {
				translate(device, parameter, values);
			}
		}
		ofCall.forEach(p -> translate(device, p, values));
		return values;
	}

	private void translate(EffectiveFenceDevice device, Parameter parameter, NameValues values) {
		Effective<String> value = Fencing.nativeValue(parameter);
		if (parameter.key().equals("delay")) {
			values.put("pcmk_delay_base", value.map(v -> v.matches("[0-9]+") ? v + "s" : v));
		} else if (parameter.key().matches("inet[46]_only") && !knows(device, "identity_file")) {
			cib.report(Code.NO_EQUIVALENT, value.origin(), "'" + parameter.key() + "'", "Only agents that use SSH still take it; set the device's address instead of its name.");
		} else if (DROPPED.containsKey(parameter.key()) && knows(device, DROPPED.get(parameter.key()))) {
			values.put(DROPPED.get(parameter.key()), value);
		} else if (!ACTION.contains(parameter.key())) {
			values.put(device.metadata().stream().flatMap(a -> a.parameters().values().stream()).filter(p -> p.was().filter(parameter.key()::equals).isPresent())
					.map(FenceAgent.Parameter::name).findFirst().orElse(parameter.key()), value);
		}
	}

	private static boolean knows(EffectiveFenceDevice device, String parameter) {
		return device.metadata().filter(a -> a.parameters().containsKey(parameter)).isPresent();
	}

	private void write(EffectiveFenceDevice device, Instance instance) {
		Map<EffectiveNode, Optional<Effective<String>>> targets = instance.targets();
		NameValues parameters = instance.parameters();
		boolean mapped = targets.values().stream().anyMatch(Optional::isPresent);
		String key = mapped ? "pcmk_host_map" : "pcmk_host_list";
		if (!targets.isEmpty() && !parameters.pairs().containsKey(key) && !parameters.pairs().containsKey("pcmk_host_map")) {
			String hosts = targets.entrySet().stream().map(t -> t.getKey().uname().value() + t.getValue().map(p -> ":" + p.value()).orElse(""))
					.collect(Collectors.joining(mapped ? ";" : " "));
			Origin[] inputs = targets.entrySet().stream().map(t -> t.getValue().orElse(t.getKey().uname()).origin()).toArray(Origin[]::new);
			parameters.put(key, Effective.derived(hosts, device.design(), "the nodes whose methods call the device", inputs));
		}
		ConfigElement primitive = cib.primitive(cib.resources, instance.id(), device.agent().map(a -> "stonith:" + a), parameters);
		if (!cib.addsDefaults) {
			checkHosts(instance, primitive);
			if (cluster.nodes().stream().flatMap(n -> cluster.fencing().unfence(n).stream()).anyMatch(c -> c.design().getDevice() == device.design())) {
				cib.meta(primitive, new NameValues(primitive.origin()).put("provides", "unfencing"));
			}
			return;
		}
		if (unfencing.contains(device.design())) {
			cib.meta(primitive, new NameValues(primitive.origin()).put("provides", "unfencing"));
		} else if (targets.size() == 1 && cluster.nodes().size() > 1 && (device.node().isPresent() || device.metadata().filter(FenceAgent::isOfOneMachine).isPresent())) {
			cib.locate("location-" + primitive.id(), primitive.id(), targets.keySet().iterator().next(), "-INFINITY",
					Origin.derived(device.design(), "on its own node, the device would delay recovery from a power failure by 20 s"));
		}
		if (Statements.all(device.design(), CibClause.class).stream().noneMatch(clause -> "monitor".equals(clause.getAction()))) {
			cib.operations(primitive, List.of(new Operation("monitor", Operation.advised(device.design(), "60s"), Operation.advised(device.design(), "20s"), Map.of())));
		}
	}

	/** An import writes the hosts as an option to keep their spelling. A later change of the calls must not be lost. */
	private void checkHosts(Instance instance, ConfigElement primitive) {
		StonithDevice listed = new StonithDevice(primitive.id(), CibView.agent(primitive), CibView.parameters(primitive), false);
		instance.targets().forEach((node, plug) -> {
			// Another plug is for HostMaps to find.
			if (!listed.lists(node.uname().value()) || plug.isPresent() != listed.plug(node.uname().value()).isPresent()) {
				cib.report(Code.CIB_IMPOSSIBLE, primitive.origin(), "The hosts of " + primitive.id() + " do not agree with the fence methods of "
						+ node.name().value() + "; correct its option pcmk_host_list or pcmk_host_map, or remove that to have it derived");
			}
		});
	}
}
