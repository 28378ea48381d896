package org.clusterwright.formats.cib;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.config.Lifting;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cibedit.DeviceParameters;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTargets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** Turns stonith resources into fence devices, and fencing levels into methods. That puts them under the fencing rules. If they would not come out as they are, they stay primitives. */
final class StonithImport {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final String DELAY = "pcmk_delay_base";
	private static final int MOST_DEVICES = 200;

	private final Lifting lifting;
	private final CibView cib;
	private final EffectiveCluster cluster;
	private final FenceAgents agents;
	private final Map<String, FenceDevice> devices = new HashMap<>();

	StonithImport(Lifting lifting, CibView cib) {
		this.lifting = lifting;
		this.cib = cib;
		cluster = lifting.draft().effective();
		agents = cluster.catalog().fenceAgents();
	}

	void read() {
		List<ConfigElement> plain = cib.section("resources").stream().filter(this::isPlainDevice).limit(MOST_DEVICES).toList();
		Map<EffectiveNode, List<List<ConfigElement>>> methods = new LinkedHashMap<>();
		cluster.nodes().forEach(n -> methods.put(n, cib.fencing(n.uname().value()).stream().filter(level -> !level.isEmpty() && plain.containsAll(level)
				&& level.stream().allMatch(device -> CibView.targets(device).containsKey(n.uname().value()))).toList()));
		Set<ConfigElement> called = methods.values().stream().flatMap(List::stream).flatMap(List::stream).collect(Collectors.toSet());
		Runnable back = lifting.tentatively(() -> {
			plain.stream().filter(called::contains).forEach(this::device);
			methods.forEach((node, levels) -> levels.forEach(level -> method(node, level)));
		});
		DeviceParameters.arrange(cluster.design(), cib);
		if (isExact(called)) {
			called.forEach(resource -> lifting.comment(devices.get(resource.id()), resource, ""));
		} else {
			back.run();
		}
	}

	private boolean isExact(Set<ConfigElement> called) {
		CibView generated = new CibView(CibTree.unstated(lifting.draft().effective()));
		boolean sameLevels = cib.section("fencing-topology").isEmpty() ? !CibTree.needsLevels(cluster.design()) : levels(cib).equals(levels(generated));
		return sameLevels && parameters(generated.fenceDevices()).equals(parameters(called));
	}

	private static List<String> levels(CibView cib) {
		return cib.section("fencing-topology").stream().map(level -> Stream.of("target", "index", "devices").map(level::value).toList().toString()).sorted().toList();
	}

	/** All that a device's clauses cannot say. */
	private static Set<Object> parameters(Collection<ConfigElement> devices) {
		Predicate<ConfigElement> isClause = part -> part.tag().equals("meta_attributes") || part.child("op").isPresent() && part.attributes().isEmpty();
		return devices.stream().map(device -> Stream.concat(Stream.of(device), device.children().stream().filter(isClause.negate()).flatMap(ConfigElement::all))
				.map(part -> part.attributes().keySet().stream().sorted().map(name -> name + "=" + part.value(name)).toList()).toList()).collect(Collectors.toSet());
	}

	/** Which nodes any other device can fence is only known at run time. */
	private boolean isPlainDevice(ConfigElement resource) {
		return resource.tag().equals("primitive") && resource.id().matches("[A-Za-z][\\w.-]*") && CibView.agent(resource).startsWith("stonith:")
				&& !CibView.targets(resource).isEmpty() && resource.value("type").flatMap(agents::of).filter(agent -> hasPlugs(resource, agent)).isPresent();
	}

	/** Where a plug is needed and none is given, Pacemaker uses the node's name; a call would have to spell it out. */
	private boolean hasPlugs(ConfigElement resource, FenceAgent agent) {
		return !CibView.targets(resource).containsValue("") || agent.needs().stream().filter(need -> need.stream().anyMatch(agents.words()::isPlug))
				.allMatch(need -> need.stream().anyMatch(CibView.parameters(resource)::containsKey));
	}

	private void device(ConfigElement resource) {
		FenceDevice device = lifting.add(cluster.design(), MAKE.createFenceDevice());
		device.setName(resource.id());
		device.setAgent(resource.value("type").orElseThrow());
		devices.put(resource.id(), device);
		Map<String, Effective<String>> parameters = CibView.parameters(resource);
		parameters.keySet().removeAll(List.of("pcmk_host_list", "pcmk_host_map"));
		delay(resource).ifPresent(delay -> parameters.remove(DELAY));
		parameters.forEach((name, value) -> {
			if (!isWrittenAsItIs(device, name, value.value()) || !lifting.set(device, name, value.value())) {
				Option option = DesignFactory.eINSTANCE.createOption();
				option.setKey(name);
				option.getValues().add(Parameters.text(value.value()));
				device.getStatements().add(option);
			}
			// Their order is that of the CIB, whether they are options or not.
			Settings.find(device, name).ifPresent(setting -> device.getStatements().move(device.getStatements().size() - 1, setting));
		});
	}

	/** The writer modernizes names and flags; an option keeps them as they are. */
	private boolean isWrittenAsItIs(FenceDevice device, String name, String value) {
		return agents.words().current(name).equals(name) && !name.matches("action|option|delay")
				&& cluster.catalog().spec(device, name).filter(spec -> spec.type() instanceof ValueType.Flag && !value.matches("[01]")).isEmpty();
	}

	/** The head start of one node belongs to its call, so that the devices of all nodes are alike. */
	private static Optional<String> delay(ConfigElement resource) {
		return CibView.parameter(resource, DELAY).filter(delay -> delay.matches("[1-9][0-9]{0,2}s") && CibView.targets(resource).size() == 1);
	}

	private void method(EffectiveNode node, List<ConfigElement> level) {
		FenceAgent agent = agents.of(devices.get(level.getFirst().id()).getAgent()).orElseThrow();
		String name = FenceTargets.isOfPdus(agent) ? "pdu" : agent.name().replace("fence_", "").replace("ipmilan", "ipmi");
		List<FenceMethod> earlier = Statements.all(node.design(), FenceMethod.class);
		FenceMethod method = lifting.add(node.design(), MAKE.createFenceMethod());
		method.setName(earlier.stream().anyMatch(m -> m.getName().equals(name)) ? name + "-" + (earlier.size() + 1) : name);
		for (ConfigElement resource : level) {
			FenceCall call = lifting.add(method, MAKE.createFenceCall());
			call.setDevice(devices.get(resource.id()));
			Optional.of(CibView.targets(resource).get(node.uname().value())).filter(plug -> !plug.isEmpty()).ifPresent(plug -> Parameters.set(call, plugKey(call), plug));
			delay(resource).ifPresent(delay -> Parameters.set(call, "delay", delay));
		}
	}

	private String plugKey(FenceCall call) {
		String usual = call.getDevice().getAgent().equals("fence_mpath") ? "key" : agents.words().plug();
		return Stream.of(usual, "port").filter(key -> cluster.catalog().spec(call.getDevice(), key).isPresent()).findFirst().orElse(usual);
	}
}
