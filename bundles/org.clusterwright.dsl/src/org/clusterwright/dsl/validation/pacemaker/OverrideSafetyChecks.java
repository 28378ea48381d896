package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.xtext.validation.Check;

/**
 * The fencing and quorum rules judge the design's own statements. These make sure that a {@code configure} block does not undo what those rules have checked,
 * and that the fence devices it adds hit the right node.
 */
@ForStack(family = StackFamily.PACEMAKER)
public class OverrideSafetyChecks extends DslChecks {
	private static final Map<String, Predicate<String>> UNSAFE_PROPERTIES = Map.of("stonith-enabled", CibValues::isFalse, "startup-fencing", CibValues::isFalse, "no-quorum-policy", "ignore"::equals);
	private static final List<String> QUORUM = List.of("two_node", "expected_votes", "wait_for_all", "last_man_standing", "auto_tie_breaker");

	@Check
	public void overridesAreSafe(Configure block) {
		EffectiveCluster cluster = effective(block);
		ConfigFile.of(block).filter(file -> file != ConfigFile.STATUS && cluster.nodes().size() > 1).ifPresent(file -> {
			if (file == ConfigFile.COROSYNC) {
				membership(cluster, CorosyncTree.derived(cluster), CorosyncTree.of(cluster));
				return;
			}
			CibView designed = new CibView(CibTree.derived(cluster));
			CibView actual = CibTree.view(cluster);
			cluster.nodes().stream().filter(node -> designed.levels(node.uname().value()).size() > 1 && actual.section("fencing-topology").isEmpty()).limit(1)
					.forEach(node -> report(Code.CONFIG_HIDES, block, Literals.NAMED__NAME, "the order of the fence methods", "fencing-topology"));
			actual.section("crm_config").stream().flatMap(ConfigElement::all).forEach(this::property);
			cluster.nodes().forEach(node -> fencing(cluster, node, designed.fencing(node.uname().value()), actual.fencing(node.uname().value())));
		});
	}

	/** No rule for fence methods sees these. */
	@Check
	public void statedDevicesHitTheirNodes(Cluster design) {
		EffectiveCluster cluster = effective(design);
		CibTree.view(cluster).fenceDevices().stream().filter(device -> CibStatements.isStated(device.origin())).forEach(device -> cluster.nodes().stream()
				.filter(node -> registered(cluster, device).lists(node.uname().value())).flatMap(node -> wrongHit(cluster, device, node).stream()).findFirst()
				.ifPresent(why -> reportOrigin(Code.FENCE_OPTION_UNSAFE, device.origin(), why)));
	}

	/** Options of the design's own devices reach the CIB unchecked too. */
	@Check
	public void fenceOptionsAreSafe(Cluster design) {
		EffectiveCluster cluster = effective(design);
		CibView cib = CibTree.view(cluster);
		for (ConfigElement device : cib.fenceDevices()) {
			CibView.parameters(device).forEach((name, value) -> {
				if (value.origin() instanceof Origin.Set && !(value.origin().element() instanceof ConfigEntry)) {
					flaw(cluster, device, name, value.value()).ifPresent(why -> reportOrigin(Code.FENCE_OPTION_UNSAFE, value.origin(), why));
				}
			});
		}
	}

	/** Pacemaker turns a reboot by several devices into "off" for all, and then "on". */
	@Check
	public void devicesOfOneLevelStayOff(Cluster design) {
		EffectiveCluster cluster = effective(design);
		CibView cib = CibTree.view(cluster);
		cib.fenceDevices().stream().filter(device -> CibView.parameter(device, "pcmk_off_action").equals(Optional.of("reboot")))
				.filter(device -> cluster.nodes().stream().flatMap(node -> cib.levels(node.uname().value()).stream())
						.anyMatch(level -> level.contains(device.id()) && !level.getLast().equals(device.id())))
				.forEach(device -> reportValue(Code.FENCE_OPTION_UNSAFE, Severity.WARNING, CibView.parameters(device).get("pcmk_off_action"), design, "with pcmk_off_action=reboot, "
						+ device.id() + " restores the power before the next device cuts it, so a node with two supplies keeps running"));
	}

	private static Optional<String> flaw(EffectiveCluster cluster, ConfigElement device, String name, String value) {
		if (StonithDevice.isOtherAction(name, value)) {
			return Optional.of("'" + value + "' does not switch a node off");
		}
		return cluster.nodes().stream().filter(n -> name.matches("pcmk_host_(?:list|map)") && !CibStatements.isStated(device.origin()))
				.filter(n -> CibTree.view(cluster).levels(n.uname().value()).stream().anyMatch(level -> level.contains(device.id())))
				.flatMap(n -> registered(cluster, device).lists(n.uname().value()) ? wrongHit(cluster, device, n).stream()
						: Stream.of("a method of " + n.name().value() + " calls the device, but it does not list " + n.uname().value())).findFirst();
	}

	private void property(ConfigElement pair) {
		String name = pair.value("name").orElse("");
		Predicate<String> unsafe = UNSAFE_PROPERTIES.get(FencingProperties.oldName(name));
		Effective<String> value = pair.attributes().get("value");
		if (value != null && value.origin().element() instanceof ConfigEntry && unsafe != null && unsafe.test(value.value())) {
			unsafe(Stream.of(value), "it sets " + name + " to " + value.value());
		}
	}

	private void fencing(EffectiveCluster cluster, EffectiveNode node, List<List<ConfigElement>> designed, List<List<ConfigElement>> actual) {
		Function<List<ConfigElement>, Set<Object>> effect = level -> level.stream().map(d -> aim(cluster, d, node)).collect(Collectors.toSet());
		List<Set<Object>> checked = designed.stream().map(effect).toList();
		List<List<ConfigElement>> others = actual.stream().filter(level -> !checked.contains(effect.apply(level))).toList();
		Set<ConfigElement> wrong = others.stream().flatMap(List::stream).distinct().filter(d -> hitsAnother(cluster, d, node)).collect(Collectors.toSet());
		List<Set<Object>> kept = actual.stream().map(effect).toList();
		designed.stream().filter(level -> wrong.isEmpty() && !kept.contains(effect.apply(level))).limit(1)
				.forEach(level -> unsafe(others.stream().flatMap(List::stream).flatMap(d -> CibView.parameters(d).values().stream()), node.name().value()
						+ " is no longer fenced through " + Wording.list(level.stream().map(ConfigElement::id).toList()) + " as its method says"));
		others.stream().filter(level -> kept.containsAll(checked) && checked.stream().anyMatch(whole -> whole.containsAll(effect.apply(level)))).limit(1)
				.forEach(level -> unsafe(Stream.empty(), "a fencing level of " + node.name().value() + " has only some of the devices of its method"));
	}

	/** A device that is only derived has no template. */
	private static StonithDevice registered(EffectiveCluster cluster, ConfigElement device) {
		ResourceGraph graph = CibTree.graph(cluster);
		return graph.resource(device.id()).filter(resource -> resource.element() == device).flatMap(same -> graph.fencing().device(device.id()))
				.orElseGet(() -> new StonithDevice(device.id(), CibView.agent(device), CibView.parameters(device), false));
	}

	/** What decides which machine a device switches off. */
	private static Map<String, String> aim(EffectiveCluster cluster, ConfigElement device, EffectiveNode victim) {
		FenceWords words = cluster.catalog().fenceAgents().words();
		Map<String, String> aim = new HashMap<>();
		registered(cluster, device).plug(victim.uname().value()).ifPresent(plug -> aim.put(words.plug(), plug));
		registered(cluster, device).parameters().forEach((name, value) -> aim.put(words.current(name), value));
		aim.keySet().retainAll(List.of(words.address(), words.plug(), "ipport", "switch", "nodename", "pcmk_host_argument"));
		Stream.of("pcmk_reboot_action", "pcmk_off_action")
				.forEach(key -> CibView.parameter(device, key).filter(action -> !action.matches("off|reboot")).ifPresent(action -> aim.put(key, action)));
		aim.put("agent", registered(cluster, device).agent());
		return aim;
	}

	private boolean hitsAnother(EffectiveCluster cluster, ConfigElement device, EffectiveNode victim) {
		Optional<String> hit = wrongHit(cluster, device, victim);
		hit.ifPresent(why -> unsafe(CibView.parameters(device).values().stream(), why));
		return hit.isPresent();
	}

	private static Optional<String> wrongHit(EffectiveCluster cluster, ConfigElement device, EffectiveNode victim) {
		Optional<String> hit = registered(cluster, device).listed().isEmpty() ? Optional.empty() : switch (cluster.fenceTargets().of(asCall(cluster, device, victim))) {
			case FenceTarget.OfNode target when target.node() != victim -> Optional.of(target.node().name().value());
			case FenceTarget.Outlet outlet when !outlet.fed().isEmpty() && !outlet.fed().contains(victim) ->
				Optional.of(outlet + ", which feeds " + Wording.list(outlet.fed().stream().map(n -> n.name().value()).sorted().toList()));
			// A method that names a plug has the checks of methods.
			case FenceTarget.Outlet outlet when outlet.fed().isEmpty() && outlet.isDescribed() && !namesPlug(cluster, device, victim)
					&& Statements.all(victim.design(), Psu.class).stream().anyMatch(cord -> cord.getPdu() == outlet.pdu().get() && cord.getOutlet() != null) ->
				Optional.of(outlet + ", although its cord is in another outlet");
			default -> Optional.empty();
		};
		return hit.map(what -> "to fence " + victim.name().value() + ", " + device.id() + " would switch off " + what);
	}

	private static boolean namesPlug(EffectiveCluster cluster, ConfigElement device, EffectiveNode victim) {
		return cluster.fencing().methods(victim).stream().flatMap(method -> method.calls().stream()).anyMatch(call -> call.plug().isPresent()
				&& call.device().filter(called -> device.id().startsWith(called.name().value())).isPresent());
	}

	private static EffectiveFenceCall asCall(EffectiveCluster cluster, ConfigElement device, EffectiveNode victim) {
		FenceAgents agents = cluster.catalog().fenceAgents();
		FenceCall call = DesignFactory.eINSTANCE.createFenceCall();
		call.setDevice(DesignFactory.eINSTANCE.createFenceDevice());
		Function<String, Effective<String>> value = text -> new Effective<>(text, device.origin());
		List<Parameter> parameters = aim(cluster, device, victim).entrySet().stream().map(p -> new Parameter(p.getKey(), Optional.empty(), value.apply(p.getValue()))).toList();
		String agent = registered(cluster, device).agent();
		EffectiveFenceDevice called = new EffectiveFenceDevice(call.getDevice(), Optional.empty(), value.apply(device.id()), value.apply(agent), agents.of(agent), parameters);
		return new EffectiveFenceCall(call, victim, Optional.of(called), List.of(), agents.words());
	}

	private void membership(EffectiveCluster cluster, ConfigElement designed, ConfigElement actual) {
		actual.children("quorum").forEach(quorum -> QUORUM.forEach(key -> same(designed.child("quorum").orElseThrow(), quorum, key)));
		actual.children("totem").forEach(totem -> same(designed.child("totem").orElseThrow(), totem, "cluster_name"));
		List<ConfigElement> nodes = designed.child("nodelist").orElseThrow().children();
		for (ConfigElement list : actual.children("nodelist")) {
			if (list.children("node").size() != nodes.size()) {
				unsafe(list.children().stream().flatMap(n -> n.attributes().values().stream()), "corosync.conf would not list the design's nodes");
				continue;
			}
			for (ConfigElement node : list.children("node")) {
				nodes.stream().filter(n -> n.origin().element() == node.origin().element()).forEach(own -> {
					Stream.of("name", "nodeid", "quorum_votes").forEach(key -> same(own, node, key));
					// A host name may well resolve to the designed address.
					if (cluster.networks().clusterNetwork().isPresent() && node.value("ring0_addr").flatMap(AddressOwners::address).filter(a -> !isOwnIpv6(cluster, own, a)).isPresent()) {
						same(own, node, "ring0_addr");
					}
				});
			}
		}
	}

	/** On the same network, so that predictions hold. A generated firewall would block it. */
	private static boolean isOwnIpv6(EffectiveCluster cluster, ConfigElement section, Address address) {
		return !cluster.firewall().managed().value() && cluster.node((Node) section.origin().element())
				.flatMap(node -> cluster.networks().address(node, cluster.networks().clusterNetwork().orElseThrow(), IpVersion.V6)).filter(own -> own.value().equals(address)).isPresent();
	}

	private void same(ConfigElement designed, ConfigElement actual, String key) {
		String expected = designed.value(key).orElse(key.equals("two_node") ? "0" : "");
		actual.value(key).filter(value -> !value.equals(expected)).ifPresent(value -> unsafe(Stream.of(actual.attributes().get(key)),
				"the rest of the design is not aware that " + key + " is " + value + "; set it there instead"
						+ (key.equals("two_node") && value.equals("0")
								? ". Without two_node, losing either node loses quorum" : "")));
	}

	/** Reports at the first of the values that the block sets, or else at the block. */
	private void unsafe(Stream<Effective<String>> values, String why) {
		values.map(v -> v.origin().element()).filter(ConfigEntry.class::isInstance).findFirst().ifPresentOrElse(
				entry -> report(Code.CONFIG_UNSAFE, entry, Literals.CONFIG_ENTRY__VALUES, why), () -> report(Code.CONFIG_UNSAFE, getCurrentObject(), Literals.NAMED__NAME, why));
	}
}
