package org.clusterwright.dsl.validation;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.effective.Fencing;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.validation.Check;

/** Whether a node that is to be fenced really loses its power or its access. From fenced(8), and what the tutorial warns of. */
public class FenceMethodChecks extends DslChecks {
	/** In seconds; with the time that an agent itself takes, the 120 s of the fence-peer script are over. */
	private static final long LONGEST_DELAY = 90;
	private static final Set<String> TAKES_AWAY = Set.of("reboot", "off", "disable", "cycle", "poweroff");
	/** Succeeds and does nothing; for tests of fenced itself. */
	private static final String PRETENDS = "fence_dummy";
	/** Succeeds when the node reports that it is writing a crash dump; it never cuts the power. */
	private static final String WAITS = "fence_kdump";

	@Check
	public void everyNodeIsFenced(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			List<EffectiveFenceMethod> methods = effective.fencing().methods(node);
			if (effective.stack().hasRawFencing(node)) {
				report(Code.NOT_CHECKED, node.design(), DesignPackage.Literals.NAMED__NAME, "the fencing of " + node.name().value(), "it is raw text");
			} else if (methods.isEmpty() && effective.nodes().size() > 1 && !effective.stack().hasConfiguredFencing(effective, node)) {
				report(Code.NOT_FENCED, node.design(), DesignPackage.Literals.NAMED__NAME, node.name().value());
			} else if (effective.nodes().size() == 1 && startsNothingWithoutDevice(effective) && !effective.stack().hasConfiguredFencing(effective, node)) {
				reportValue(Code.NOT_FENCED, Severity.WARNING, node.name(), node.design(), node.name().value());
			}
			for (EffectiveFenceMethod method : methods) {
				if (method.calls().isEmpty()) {
					report(Code.METHOD_EMPTY, method.design(), DesignPackage.Literals.NAMED__NAME, method.name().value());
				} else {
					method(effective, node, method);
				}
			}
			effective.fencing().allMethods(node).stream().filter(method -> StandIn.is(method.design()))
					.forEach(method -> power(effective, node, method));
			List<EffectiveFenceCall> calls = methods.stream().flatMap(m -> m.calls().stream()).toList();
			if (!calls.isEmpty() && calls.stream().allMatch(c -> agent(c).equals(WAITS))) {
				report(Code.NO_POWER_OFF, calls.get(0).design(), DesignPackage.Literals.FENCE_CALL__DEVICE, WAITS,
						"it only detects a crash dump in progress. Add a second method that calls a BMC or PDU");
			}
		}
	}

	private void method(EffectiveCluster cluster, EffectiveNode node, EffectiveFenceMethod method) {
		if (method.calls().stream().noneMatch(c -> TAKES_AWAY.contains(action(c)) && !agent(c).equals(PRETENDS))) {
			EffectiveFenceCall call = method.calls().get(0);
			boolean pretends = agent(call).equals(PRETENDS);
			report(Code.NO_POWER_OFF, call.design(), DesignPackage.Literals.FENCE_CALL__DEVICE, pretends ? PRETENDS : "action " + action(call),
					"the cluster would consider it fenced while it is still running. " + (pretends ? "Call a BMC or PDU instead" : "Use 'action reboot'"));
		}
		power(cluster, node, method);
	}

	private void power(EffectiveCluster cluster, EffectiveNode node, EffectiveFenceMethod method) {
		Map<EffectiveFenceCall, FenceTarget.Outlet> outlets = outlets(cluster, method);
		bmcHasPower(node, method, outlets);
		if (!outlets.isEmpty() && outlets.size() == method.calls().size() && outlets.values().stream().allMatch(o -> o.pdu().isPresent())) {
			everyFeedIsCut(node, method, outlets.values());
		}
		if (!outlets.isEmpty() && outlets.size() == method.calls().size() && Statements.first(node.design(), Psu.class)
				.isEmpty()) {
			impliedFeedsAreCut(cluster, node, method, outlets.values());
		}
	}

	/** Only a warning: without 'psu', two devices may be two ways to one outlet, or one may feed the other. */
	private void impliedFeedsAreCut(EffectiveCluster cluster, EffectiveNode node, EffectiveFenceMethod method,
			Collection<FenceTarget.Outlet> cut) {
		Set<String> missed = cluster.fencing().allMethods(node).stream()
				.flatMap(other -> outlets(cluster, other).values().stream()).map(String::valueOf)
				.collect(Collectors.toCollection(TreeSet::new));
		cut.forEach(outlet -> missed.remove(outlet.toString()));
		if (!missed.isEmpty()) {
			reportValue(Code.OUTLETS_MISSED, Severity.WARNING, method.name(), node.design(), node.name().value(),
					String.join(", ", missed));
		}
	}

	/** Once all supplies were cut, the BMC is off or still starting: the call fails, and with it the method. */
	private void bmcHasPower(EffectiveNode node, EffectiveFenceMethod method, Map<EffectiveFenceCall, FenceTarget.Outlet> outlets) {
		Set<String> feeds = Statements.all(node.design(), Psu.class).stream().filter(p -> p.getPdu() != null && p.getOutlet() != null)
				.map(p -> "outlet " + p.getOutlet() + " of " + p.getPdu().getName()).collect(Collectors.toSet());
		Set<String> cut = new HashSet<>();
		for (EffectiveFenceCall call : method.calls()) {
			if (outlets.containsKey(call)) {
				cut.add(TAKES_AWAY.contains(action(call)) ? outlets.get(call).toString() : "");
			} else if (!feeds.isEmpty() && cut.containsAll(feeds) && call.metadata().filter(FenceAgent::isOfOneMachine).isPresent()) {
				report(Code.BMC_WITHOUT_POWER, call.design(), DesignPackage.Literals.FENCE_CALL__DEVICE, node.name().value());
				return;
			}
		}
	}

	/** A method of PDU calls alone must cut every supply that the design knows, or the node lives on. */
	private void everyFeedIsCut(EffectiveNode node, EffectiveFenceMethod method, Collection<FenceTarget.Outlet> cut) {
		List<Psu> feeds = Statements.all(node.design(), Psu.class).stream().filter(p -> p.getPdu() != null && p.getOutlet() != null).toList();
		Set<String> missed = feeds.stream().filter(p -> cut.stream().noneMatch(o -> o.pdu().get() == p.getPdu() && (!o.isDescribed() || o.plug().equals(String.valueOf(p.getOutlet())))))
				.map(p -> "outlet " + p.getOutlet() + " of " + p.getPdu().getName()).collect(Collectors.toCollection(TreeSet::new));
		if (!missed.isEmpty() && missed.size() < feeds.size()) {
			report(Code.OUTLETS_MISSED, method.design(), DesignPackage.Literals.NAMED__NAME, node.name().value(), String.join(", ", missed));
		}
	}

	/** A BMC lives on its node's power: when that is gone, no call reaches it, and fenced tries for ever. */
	@Check
	public void somethingWorksWithoutPower(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		List<EffectiveNode> nodes = effective.nodes().stream().filter(n -> {
			List<EffectiveFenceCall> calls = effective.fencing().allMethods(n).stream().flatMap(m -> m.calls().stream()).toList();
			return !calls.isEmpty() && calls.stream().allMatch(EffectiveFenceCall::isForBmc);
		}).toList();
		if (!nodes.isEmpty() && effective.nodes().size() > 1) {
			report(Code.FENCED_BY_BMC_ALONE, nodes.get(0).design(), DesignPackage.Literals.NAMED__NAME, Wording.nodes(nodes));
		}
	}

	/** Until a node is fenced, nothing that it shared with the others can go on. */
	@Check
	public void fencingBeginsSoon(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			Optional<EffectiveFenceMethod> first = effective.fencing().methods(node).stream().filter(m -> !m.calls().isEmpty()).findFirst();
			long delay = first.stream().flatMap(m -> m.calls().stream()).flatMap(c -> c.parameter("delay").stream()).map(p -> Fencing.nativeValue(p).value()).filter(d -> d.matches("[0-9]{1,9}"))
					.mapToLong(Long::parseLong).sum();
			if (delay > LONGEST_DELAY) {
				boolean frozen = effective.replication().usesFencePeerScript() && effective.replication().resources().stream().anyMatch(r -> r.isOn(node));
				reportValue(Code.FENCE_DELAY_LONG, frozen ? Severity.ERROR : Severity.WARNING, first.get().name(), node.design(), node.name().value(), delay,
						frozen ? ", and DRBD's handler gives up after 120 s, so I/O stays frozen" : "");
			}
		}
	}

	public static String agent(EffectiveFenceCall call) {
		return call.device().map(d -> d.agent().value()).orElse("");
	}

	/** The action of a call: written, or the agent's own, which is reboot for nearly all. */
	public static String action(EffectiveFenceCall call) {
		return call.action();
	}

	/** The calls of a method that switch outlets. */
	public static Map<EffectiveFenceCall, FenceTarget.Outlet> outlets(EffectiveCluster cluster, EffectiveFenceMethod method) {
		Map<EffectiveFenceCall, FenceTarget.Outlet> outlets = new LinkedHashMap<>();
		for (EffectiveFenceCall call : method.calls()) {
			if (call.device().isPresent() && cluster.fenceTargets().of(call) instanceof FenceTarget.Outlet outlet) {
				outlets.put(call, outlet);
			}
		}
		return outlets;
	}

	/** While stonith-enabled is true, Pacemaker wants a fence device even for a single node. */
	private static boolean startsNothingWithoutDevice(EffectiveCluster cluster) {
		return Stacks.resources(cluster).filter(graph -> !graph.resources().isEmpty() && graph.resources().stream().noneMatch(CibResource::isFenceDevice)
				&& graph.property("stonith-enabled").map(on -> CibResource.isTrue(on.value())).orElse(true)).isPresent();
	}
}
