package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Failover.Action;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.placement.FenceUsers;
import org.eclipse.emf.ecore.EObject;

/**
 * The fencing levels and devices of the final CIB as fence methods, so that a prediction treats a device in
 * {@code configure} like one of the design's own. Those that the design has no statement for get stand-ins.
 */
final class FenceLevels {
	private static final List<String> DELAYS = List.of("pcmk_delay_base", "pcmk_delay_max");

	private record Known(Optional<FenceLevels> levels) {
	}

	private final EffectiveCluster cluster;
	private final ResourceGraph graph;
	private final CibView derived;
	private final FenceWords words;
	private final FenceUsers users;
	private final Map<EffectiveNode, List<EffectiveFenceMethod>> methods = new IdentityHashMap<>();
	private final Map<EffectiveFenceCall, CibResource> devices = new IdentityHashMap<>();

	private FenceLevels(EffectiveCluster cluster) {
		this.cluster = cluster;
		graph = CibTree.graph(cluster);
		words = cluster.catalog().fenceAgents().words();
		derived = new CibView(CibTree.unstated(cluster));
		users = new FenceUsers(graph);
	}

	/** Absent where the levels are exactly the design's methods. */
	static Optional<FenceLevels> of(EffectiveCluster cluster) {
		return cluster.theme(Known.class,
				() -> new Known(Optional.of(cluster).filter(c -> CibStatements.isWritten(c.design()))
						.map(FenceLevels::new)))
				.levels();
	}

	List<EffectiveFenceMethod> methods(EffectiveNode node) {
		return methods.computeIfAbsent(node, this::findMethods);
	}

	/** The fencer of a node does not register a device that is banned from it. */
	boolean mayCall(EffectiveNode node, EffectiveFenceCall call) {
		return !devices.containsKey(call) || users.mayUse(node.uname().value(), devices.get(call).id());
	}

	boolean hasLevels(EffectiveNode node) {
		return !graph.fencing().levels(node.uname().value()).isEmpty();
	}

	private List<EffectiveFenceMethod> findMethods(EffectiveNode node) {
		List<EffectiveFenceMethod> stated = cluster.fencing().methods(node).stream()
				.filter(method -> !calls(method).isEmpty()).toList();
		List<List<String>> statedLevels = derived.levels(node.uname().value());
		Map<String, EffectiveFenceCall> statedCalls = new HashMap<>();
		for (int level = 0; level < Math.min(stated.size(), statedLevels.size()); level++) {
			List<EffectiveFenceCall> calls = calls(stated.get(level));
			for (int i = 0; i < Math.min(calls.size(), statedLevels.get(level).size()); i++) {
				statedCalls.put(statedLevels.get(level).get(i), calls.get(i));
			}
		}
		List<EffectiveFenceMethod> found = new ArrayList<>();
		for (List<CibResource> level : levels(node.uname().value())) {
			List<String> ids = level.stream().map(CibResource::id).toList();
			List<EffectiveFenceCall> calls = level.stream()
					.map(device -> call(device, node, Optional.ofNullable(statedCalls.get(device.id())))).toList();
			int index = statedLevels.indexOf(ids);
			found.add(index >= 0 && index < stated.size()
					? new EffectiveFenceMethod(stated.get(index).design(), stated.get(index).name(), calls)
					: new EffectiveFenceMethod(StandIn.of(level.getFirst().element().origin().element(),
							DesignFactory.eINSTANCE.createFenceMethod()),
							new Effective<>(String.join("+", ids), level.getFirst().element().origin()), calls));
		}
		return List.copyOf(found);
	}

	private static List<EffectiveFenceCall> calls(EffectiveFenceMethod method) {
		return method.calls().stream().filter(call -> call.device().isPresent() && Action.of(call) != Action.ON)
				.toList();
	}

	private List<List<CibResource>> levels(String node) {
		return graph.fencing().of(node).stream()
				.map(way -> way.stream().flatMap(device -> graph.resource(device.id()).stream()).toList()).toList();
	}

	private EffectiveFenceCall call(CibResource device, EffectiveNode victim, Optional<EffectiveFenceCall> stated) {
		EffectiveFenceCall call = stated.map(own -> overridden(own, device)).orElseGet(() -> standIn(device, victim));
		devices.put(call, device);
		return call;
	}

	private static EffectiveFenceCall overridden(EffectiveFenceCall call, CibResource device) {
		List<Parameter> parameters = new ArrayList<>();
		device.parameters().forEach((name, value) -> {
			if (CibStatements.isWritten(value.origin())) {
				parameters.add(new Parameter(name, Optional.empty(), value));
			}
		});
		// 'without' may have taken a delay away.
		Stream.concat(DELAYS.stream(), Stream.of("delay")).filter(name -> call.parameter(name).isPresent())
				.filter(name -> device.parameter(name).isEmpty()
						&& (!name.equals("delay") || device.parameter(DELAYS.getFirst()).isEmpty()))
				.forEach(name -> parameters.add(parameter(name, "0", device)));
		parameters.addAll(call.parameters());
		return new EffectiveFenceCall(call.design(), call.victim(), call.device(), parameters, call.words());
	}

	private EffectiveFenceCall standIn(CibResource device, EffectiveNode victim) {
		EObject statement = device.element().origin().element();
		FenceCall design = StandIn.of(statement, DesignFactory.eINSTANCE.createFenceCall());
		design.setDevice(StandIn.of(statement, DesignFactory.eINSTANCE.createFenceDevice()));
		design.getDevice().setName(device.id());
		String agent = device.agent().substring("stonith:".length());
		List<Parameter> ofDevice = device.parameters().entrySet().stream()
				.map(entry -> new Parameter(entry.getKey(), Optional.empty(), entry.getValue())).toList();
		EffectiveFenceDevice effective = new EffectiveFenceDevice(design.getDevice(), Optional.empty(),
				new Effective<>(device.id(), device.element().origin()),
				new Effective<>(agent, device.element().origin()), cluster.catalog().fenceAgents().of(agent), ofDevice);
		List<Parameter> ofCall = graph.fencing().device(device.id()).orElseThrow().plug(victim.uname().value())
				.map(plug -> parameter(words.plug(), plug, device)).stream().toList();
		return new EffectiveFenceCall(design, victim, Optional.of(effective), ofCall, words);
	}

	private static Parameter parameter(String name, String value, CibResource device) {
		return new Parameter(name, Optional.empty(), new Effective<>(value, device.element().origin()));
	}
}

