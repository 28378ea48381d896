package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.FenceSwitches;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTargets;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.fencing.FenceEffect;
import org.clusterwright.model.fencing.FenceWays;
import org.clusterwright.model.fencing.HostLists;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.placement.FenceUsers;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Fence devices of the finished CIB that would miss their node, or that two nodes would use at the same moment. */
@ForStack(family = StackFamily.PACEMAKER)
public class StonithChecks extends ResultChecks {
	/** With these, the disks or a test of the network let only one node win. */
	private static final Set<String> DECIDING = Set.of("fence_scsi", "fence_mpath", "fence_heuristics_ping");

	@Check
	public void devicesReachTheirNodes(Cluster design) {
		ResourceGraph graph = graph(design);
		AllowedNodes allowed = new AllowedNodes(graph);
		for (CibResource device : graph.resources()) {
			if (!device.isFenceDevice()) {
				continue;
			}
			StonithDevice registered = graph.fencing().device(device.id()).orElseThrow();
			Predicate<String> isListed = registered::lists;
			hostNames(device, allowed.all(), registered);
			if (CibStatements.isWritten(design) && allowed.all().size() > 1) {
				usable(graph, device, allowed, allowed.all().stream().filter(registered::isFor).toList());
			}
			effective(design).nodes().stream().filter(node -> isListed.test(node.uname().value()))
					.forEach(node -> address(effective(design), device, node));
		}
	}

	/** These are warnings, so that a design for a test bed still generates. */
	@Check
	public void devicesReallyFence(Cluster design) {
		ResourceGraph graph = graph(design);
		FenceWays fencing = graph.fencing();
		Set<String> told = new HashSet<>();
		for (EffectiveNode node : effective(design).nodes()) {
			String uname = node.uname().value();
			fencing.unreadTimes(uname).stream().filter(told::add).forEach(why -> at(Code.NOT_CHECKED,
					Severity.WARNING, node.name().origin(), "how long fencing waits", why));
			List<List<StonithDevice>> ways = fencing.of(uname);
			FenceEffect effect = fencing.effect(uname, ways);
			String agents = FenceWays.doubtful(ways);
			// OverrideSafetyChecks has an error for that.
			if (ways.stream().flatMap(List::stream).anyMatch(device -> device.otherAction().isPresent())) {
				continue;
			}
			// A cut also silences the devices of earlier levels, so a later level counts too.
			Optional<StonithDevice> trusting = fencing.trustingSilence(uname);
			trusting.filter(device -> told.add("silence " + device.agent())).ifPresent(device -> at(Code.NO_POWER_OFF,
					Severity.WARNING, graph.resource(device.id()).orElseThrow().element().origin(), device.agent(),
					"it reports success if the node does not answer ping. After a cut, a service can run twice. "
							+ "Use a BMC or PDU"));
			if (trusting.filter(device -> device.agent().equals(agents)).isPresent()) {
				continue;
			}
			if (effect == FenceEffect.UNKNOWN && fencing.isAmbiguous(uname)) {
				at(Code.NOT_CHECKED, Severity.WARNING, node.name().origin(), "the fencing of " + node.name().value(),
						"the levels of several targets match it, and Pacemaker takes those of one by chance");
			} else if (effect != FenceEffect.FENCED && !ways.isEmpty() && told.add(agents)
					&& !(effect == FenceEffect.NONE && fencing.waitsForWatchdog(uname))) {
				doubt(graph.resource(ways.getFirst().getFirst().id()).orElseThrow().element().origin(), effect, agents);
			}
		}
	}

	private void doubt(Origin origin, FenceEffect effect, String agents) {
		// FenceMethodChecks has errors for these two.
		if (agents.equals("fence_kdump") || agents.equals("fence_dummy") && !isConfigured(origin)) {
			return;
		}
		if (effect != FenceEffect.UNKNOWN) {
			at(Code.NO_POWER_OFF, Severity.WARNING, origin, agents, (effect == FenceEffect.PRETENDED
					? "the cluster would consider it fenced while it is still running"
					: "recovery from a node that hangs would wait for a person") + ". Use a BMC or PDU");
		} else if (isConfigured(origin)) {
			at(Code.NOT_CHECKED, origin, "whether " + agents + " fences", "that agent is not known");
		}
	}

	/** Pacemaker gives up a level at the first device that cannot fence the node. */
	@Check
	public void levelsUseDevicesOfTheirNode(Cluster design) {
		ResourceGraph graph = graph(design);
		for (ConfigElement level : graph.cib().section("fencing-topology")) {
			Origin origin = origin(level, "devices");
			String node = level.value("target").orElse("");
			if (!isConfigured(origin) || node.isEmpty()) {
				continue;
			}
			Stream.of(level.value("devices").orElse("").split(",")).flatMap(id -> graph.fencing().device(id).stream())
					.filter(device -> !device.isFor(node)
							&& device.listed().keySet().stream().map(StonithChecks::host)
									.noneMatch(host(node)::equalsIgnoreCase))
					.forEach(device -> at(Code.FENCE_HOST_UNKNOWN, origin, device.id(),
							"is in a fencing level of " + node + ", but does not list that node"));
		}
	}

	/** A device can list machines outside the cluster too, so an unknown name alone is not a problem. */
	private void hostNames(CibResource device, List<String> nodes, StonithDevice registered) {
		Optional<Effective<String>> list = Stream.of("pcmk_host_map", "pcmk_host_list").map(device.parameters()::get)
				.filter(value -> value != null && isConfigured(value.origin())).findFirst();
		List<String> missed = nodes.stream().filter(node -> !registered.lists(node)).toList();
		if (list.isEmpty() || missed.isEmpty()) {
			return;
		}
		String text = list.get().value();
		if (missed.stream().anyMatch(node -> text.contains("," + node + ":"))) {
			at(Code.FENCE_HOST_UNKNOWN, list.get().origin(), device.id(),
					"separates nodes with commas, which separate one node's plugs; use semicolons",
					FixArg.of("meant", List.of(text.replaceAll(", *(?=[^,;: ]+:)", ";"))));
			return;
		}
		for (String name : registered.listed().keySet()) {
			List<String> near = nodes.stream().anyMatch(name::equalsIgnoreCase) ? List.of() : similar(name, missed);
			if (!near.isEmpty()) {
				// Another host name may be another machine, and the device would then switch off the wrong one.
				boolean safe = near.size() == 1 && host(name).equalsIgnoreCase(host(near.getFirst()));
				String fixed = text.replaceAll("(?<![^\\s,;])" + Pattern.quote(name) + "(?![^\\s,;:=])",
						Matcher.quoteReplacement(near.getFirst()));
				at(Code.FENCE_HOST_UNKNOWN, list.get().origin(), device.id(),
						"lists '" + name + "', which is no node; did you mean " + String.join(" or ", near) + "?",
						FixArg.of("meant", safe ? List.of(fixed) : List.of()));
				return;
			}
		}
		if (missed.size() == nodes.size() && !registered.isAsked() && nodes.stream().noneMatch(registered::isFor)) {
			at(Code.FENCE_HOST_UNKNOWN, list.get().origin(), device.id(),
					"lists none of the nodes, which are " + Wording.list(nodes), FixArg.of("meant", List.of()));
		}
	}

	/** With or without a domain, or mistyped. Machines often differ by a digit or their last letter. */
	private static List<String> similar(String name, List<String> nodes) {
		List<String> same = nodes.stream().filter(node -> host(node).equalsIgnoreCase(host(name))).toList();
		return !same.isEmpty() ? same : nodes.stream().filter(node -> Spelling.distance(name, node) <= 1
				&& !name.replaceAll("[0-9]|.$", "").equals(node.replaceAll("[0-9]|.$", ""))).toList();
	}

	private static String host(String name) {
		return name.split("\\.", 2)[0];
	}

	/** A node can use a device only if the device is allowed to run there. */
	private void usable(ResourceGraph graph, CibResource device, AllowedNodes allowed, List<String> victims) {
		Ties.Unit unit = Ties.Unit.of(device, false);
		List<String> users = allowed.of(unit);
		// Only a finite score needs the scheduler, which is slow to load.
		if (graph.locations().stream().anyMatch(location -> location.resource().top() == device.top()
				&& location.score() < 0 && location.score() > -Scores.INFINITY)) {
			FenceUsers scored = new FenceUsers(graph);
			users = users.stream().filter(node -> scored.mayUse(node, device.id())).toList();
		}
		if (users.isEmpty() || users.size() == 1 && victims.equals(users)) {
			Origin origin = blame(Stream.concat(allowed.bans(unit).reversed().stream(), Stream.of(device.element()))
					.map(ConfigElement::origin).toList());
			boolean isBanned = allowed.bans(unit).stream().anyMatch(ban -> isConfigured(ban.origin()));
			at(Code.FENCE_DEVICE_BANNED, origin, device.id(), users.isEmpty() ? "on no node"
					: "only on " + users.getFirst() + ", the node that it fences",
					FixArg.of("allow", isBanned ? List.of() : List.of(device.id())));
		}
	}

	/** Addresses that the design knows as something else have errors of their own. */
	private void address(EffectiveCluster cluster, CibResource device, EffectiveNode node) {
		Optional<FenceAgent> agent = cluster.catalog().fenceAgents().of(Purpose.type(device));
		Effective<String> address = Stream.of("ip", "ipaddr").map(device.parameters()::get).filter(Objects::nonNull)
				.findFirst().orElse(null);
		if (address == null) {
			return;
		}
		boolean configured = isConfigured(address.origin());
		List<EObject> feeding;
		if (agent.filter(FenceTargets::isOfPdus).isPresent()) {
			feeding = List.copyOf(cluster.hardware().pdus(node));
		} else if (configured && (agent.filter(FenceAgent::isOfOneMachine).isPresent()
				|| agent.isEmpty() && AgentNeeds.fencesThrough(device.agent(), "bmc"))) {
			feeding = List.copyOf(cluster.hardware().bmc(node).stream().toList());
		} else {
			return;
		}
		Origin origin = address.origin();
		new FenceSwitches(cluster, node, feeding).missedBy(device.id(), address.value(), configured)
				.filter(_ -> getContext().put(List.of(Code.FENCE_ADDRESS_UNKNOWN, origin.element()), true) == null)
				.ifPresent(args -> at(Code.FENCE_ADDRESS_UNKNOWN, origin, args));
	}

	/** {@link CibChecks} judges a design whose fencing is all in its own statements. */
	@Check
	public void onlyOneNodeWinsTheRace(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (!CibChecks.isRace(cluster) || !isFencingConfigured(cluster)) {
			return;
		}
		ResourceGraph graph = graph(design);
		List<String> nodes = cluster.nodes().stream().map(node -> node.uname().value()).toList();
		List<List<CibResource>> first = nodes.stream().map(node -> firstDevices(graph, node)).toList();
		if (first.stream().anyMatch(List::isEmpty) || first.stream().flatMap(List::stream)
				.anyMatch(device -> DECIDING.contains(Purpose.type(device)))) {
			return;
		}
		CibResource device = first.getFirst().getFirst();
		boolean shared = first.getLast().contains(device);
		long longer = delay(device, nodes.getFirst()) / 1000 + 15;
		boolean isLimited = device.parameter("pcmk_delay_max").flatMap(CibValues::millis).orElse(0L) > 0;
		String name = shared || isLimited ? "pcmk_delay_max" : "pcmk_delay_base";
		at(Code.STONITH_RACE, blame(first.stream().flatMap(List::stream).flatMap(StonithChecks::delayOrigins).toList()),
				device.id(), name, CibRepair.pair(device, "params", name, longer + "s"));
	}

	@Check
	public void theBusyNodeWins(Cluster design) {
		EffectiveCluster cluster = effective(design);
		long head = graph(design).property("priority-fencing-delay")
				.flatMap(delay -> CibValues.millis(delay.value())).orElse(0L);
		if (cluster.quorum().twoNode().value() && graph(design).tops().stream()
				.anyMatch(top -> !top.isFenceDevice() && (!top.hasInstances() || top.isPromotable()))) {
			graph(design).resources().stream().filter(device -> device.isFenceDevice() && hasRandomDelay(device))
					.map(device -> device.parameters().get("pcmk_delay_max")).limit(1)
					.forEach(most -> CibValues.millis(most.value()).filter(millis -> head < millis)
							.ifPresent(millis -> at(Code.FENCE_BY_CHANCE, most.origin(), millis / 1000)));
		}
	}

	/** Whether a {@code configure} block adds a fence device or sets a delay. */
	static boolean isFencingConfigured(EffectiveCluster cluster) {
		return CibTree.graph(cluster).resources().stream().filter(CibResource::isFenceDevice)
				.flatMap(StonithChecks::delayOrigins).anyMatch(ResultChecks::isConfigured);
	}

	/** Those of its delays, then its own. */
	private static Stream<Origin> delayOrigins(CibResource device) {
		return Stream.concat(Stream.of("pcmk_delay_base", "pcmk_delay_max", "delay").map(device.parameters()::get)
				.filter(Objects::nonNull).map(Effective::origin), Stream.of(device.element().origin()));
	}

	/** Those of the first level that switches the node off or, without levels, all that can. */
	private static List<CibResource> firstDevices(ResourceGraph graph, String node) {
		return graph.fencing().of(node).stream().filter(way -> FenceEffect.of(way) != FenceEffect.NONE)
				.limit(graph.fencing().levels(node).isEmpty() ? Long.MAX_VALUE : 1).flatMap(List::stream)
				.flatMap(device -> graph.resource(device.id()).stream()).toList();
	}

	private static boolean hasRandomDelay(CibResource device) {
		long most = device.parameter("pcmk_delay_max").flatMap(CibValues::millis).orElse(0L);
		return most > device.parameter("pcmk_delay_base").flatMap(CibValues::millis).orElse(0L);
	}

	/** In milliseconds. pcmk_delay_base can give each node a delay of its own. */
	private static long delay(CibResource device, String node) {
		long base = device.parameter("pcmk_delay_base").flatMap(text -> HostLists.delay(text, node)).orElse(0L);
		long most = device.parameter("pcmk_delay_max").flatMap(CibValues::millis).filter(millis -> millis > 0)
				.orElse(base);
		return device.parameter("delay").flatMap(CibValues::millis).orElse(0L) + Math.min(base, most);
	}
}
