package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.effective.FenceTargets;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.fencing.SharedTargets;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Whether a fence call takes away the node that it stands in: its address and plug against what the design knows about BMCs, outlets and host names. */
public class FenceTargetChecks extends DslChecks {
	/** Something that ends in a number is an address, or meant to be one. */
	private static final Pattern HOST_NAME = Pattern.compile("(?!(.*\\.)?[0-9]+\\.?$)([A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?(\\.(?!$)|\\.?$))++");

	@Check
	public void callsReachTheirNode(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<EObject> reported = new HashSet<>();
		for (EffectiveNode node : effective.nodes()) {
			List<EffectiveFenceCall> calls = new ArrayList<>();
			effective.fencing().methods(node).stream().map(EffectiveFenceMethod::calls).forEach(calls::addAll);
			calls.addAll(effective.fencing().unfence(node));
			effective.fencing().allMethods(node).stream().flatMap(method -> method.calls().stream())
					.filter(call -> StandIn.is(call.design())).forEach(call -> isItsOwn(effective, call));
			Set<FenceTarget> told = new HashSet<>();
			for (EffectiveFenceCall call : calls) {
				if (call.device().isEmpty() || !addressIsFound(effective, call, reported) || isOfTheCluster(effective, call, reported)) {
					continue;
				}
				FenceTarget target = effective.fenceTargets().of(call);
				if (!told.add(target)) {
					continue; // switched off and on again
				}
				switch (target) {
					case FenceTarget.OfNode n -> isTheVictim(effective, call, n);
					case FenceTarget.Outlet o -> feedsTheVictim(call, o);
					case FenceTarget.NoDevice n -> address(call, reported, "that is " + n.owner());
					case FenceTarget.Unknown u -> isItsBmc(effective, call, reported);
					case FenceTarget.Victim v -> {
					}
				}
				// What is wrong already is not compared.
				if (!(target instanceof FenceTarget.Unknown) || isByDns(effective, call)
						|| call.address().filter(p -> reported.contains(p.value().origin().element())).isEmpty()) {
					isItsOwn(effective, call);
				}
			}
		}
	}

	/** Guides give each resource a fixed plug, and rely on bans to have the right one used. That needs two nodes. */
	@Check
	public void resourcesReachTheirNode(Cluster design) {
		EffectiveCluster cluster = effective(design);
		FenceTargets targets = cluster.fenceTargets();
		Set<EObject> reported = new HashSet<>();
		List<EffectiveFenceCall> misdirected = new ArrayList<>();
		for (EffectiveNode victim : cluster.nodes()) {
			List<EffectiveFenceCall> usable = cluster.fencing().allMethods(victim).stream()
					.flatMap(method -> method.calls().stream()).filter(targets::isUsable).toList();
			usable.stream().filter(targets::isMisdirected).forEach(misdirected::add);
			if (!usable.isEmpty() && usable.stream().allMatch(targets::isMisdirected)) {
				// The one that is banned from a node was meant for it.
				EffectiveFenceCall meant = usable.stream().filter(call -> !cluster.failover().mayCall(victim, call))
						.findFirst().orElse(usable.getFirst());
				reported.add(StandIn.source(meant.design()));
				isTheVictim(cluster, meant, (FenceTarget.OfNode) targets.of(meant));
			}
		}
		for (EffectiveFenceCall call : misdirected) {
			if (reported.add(StandIn.source(call.design())) && targets.of(call) instanceof FenceTarget.OfNode hit) {
				report(Code.FENCE_PLUG_FIXED, call.design(), Literals.FENCE_CALL__DEVICE,
						call.design().getDevice().getName(), hit.node().uname().value(), call.victim().uname().value(),
						Stacks.resources(cluster).flatMap(graph -> graph.resource(call.design().getDevice().getName()))
								.map(device -> CibRepair.pair(device, "params", "pcmk_host_list",
										hit.node().uname().value()))
								.orElse(FixArg.of("set", List.of())));
			}
		}
	}

	/** A plug can be any name. It is suspect where those of the same agent are the names of nodes. */
	@Check
	public void plugsNameNodes(Cluster design) {
		EffectiveCluster cluster = effective(design);
		List<EffectiveFenceCall> calls = cluster.nodes().stream().map(cluster.fencing()::allMethods)
				.flatMap(List::stream).flatMap(method -> method.calls().stream())
				.filter(call -> StandIn.is(call.design()) && call.plug().isPresent()).toList();
		Set<String> agents = calls.stream()
				.filter(call -> cluster.fenceTargets().of(call) instanceof FenceTarget.OfNode)
				.map(call -> call.device().orElseThrow().agent().value()).collect(Collectors.toSet());
		for (EffectiveFenceCall call : calls) {
			if (agents.contains(call.device().orElseThrow().agent().value())
					&& cluster.fenceTargets().of(call) instanceof FenceTarget.Unknown
					&& call.parameter("pcmk_host_list").or(() -> call.parameter("pcmk_host_map")).isEmpty()
					&& !cluster.failover().mayCall(call.victim(), call)) {
				report(Code.FENCE_HOST_UNKNOWN, call.design(), Literals.FENCE_CALL__DEVICE,
						call.design().getDevice().getName(), "has the plug '" + call.plug().get().value().value()
								+ "', which is no node; did you mean " + call.victim().uname().value() + "?",
						FixArg.of("meant", List.of()));
			}
		}
	}

	private void isItsOwn(EffectiveCluster cluster, EffectiveFenceCall call) {
		SharedTargets.of(cluster).earlier(call).ifPresent(first -> {
			// Release 1.5.0 did not compare names in DNS, and a design that was valid stays so.
			Severity severity = isByDns(cluster, first) || isByDns(cluster, call)
					|| !areSpelledAlike(cluster, first, call) ? Severity.WARNING : Severity.ERROR;
			reportValue(Code.FENCE_TARGET_TWICE, severity, Effective.set("", call.design(), Literals.FENCE_CALL__DEVICE),
					call.design(), first.victim().name().value(), call.victim().name().value());
		});
	}

	/** Release 1.5.0 saw neither one outlet in two lists, nor a default port that only one call states. */
	private static boolean areSpelledAlike(EffectiveCluster cluster, EffectiveFenceCall one, EffectiveFenceCall other) {
		FenceTarget target = cluster.fenceTargets().of(one);
		boolean statePortsAlike = one.parameter("ipport").isPresent() == other.parameter("ipport").isPresent()
				&& one.parameter("udpport").isPresent() == other.parameter("udpport").isPresent();
		return target.equals(cluster.fenceTargets().of(other))
				&& (statePortsAlike || !(target instanceof FenceTarget.Unknown));
	}

	private static boolean isByDns(EffectiveCluster cluster, EffectiveFenceCall call) {
		return cluster.fenceTargets().of(call) instanceof FenceTarget.Unknown
				&& call.address().filter(address -> !isKnownAddress(cluster, address.value().value())).isPresent();
	}

	/** What a node or a service carries is gone when it is needed, whichever the agent. */
	private boolean isOfTheCluster(EffectiveCluster cluster, EffectiveFenceCall call, Set<EObject> reported) {
		Optional<String> written = call.address().map(a -> a.value().value());
		Optional<AddressOwners.Owner> owner = written.flatMap(cluster.addressOwners()::of);
		Optional<Address> address = written.flatMap(AddressOwners::address).or(() -> owner.map(AddressOwners.Owner::address));
		if (address.filter(cluster.services().floatingAddresses()::containsValue).isPresent()) {
			address(call, reported, "that is a floating address of a cluster service");
			return true;
		}
		if (owner.filter(o -> o.kind() == AddressOwners.Kind.NODE).isEmpty()) {
			return false;
		}
		address(call, reported, owner.get().node().filter(call.victim()::equals).isPresent() ? "that is the node itself, which cannot respond once it has failed" : "that is " + owner.get());
		return true;
	}

	private void isTheVictim(EffectiveCluster cluster, EffectiveFenceCall call, FenceTarget.OfNode target) {
		EffectiveNode victim = call.victim();
		if (target.node() != victim) {
			Optional<String> device = cluster.fencing().callable().stream()
					.filter(d -> !StandIn.is(call.design()) && reaches(cluster, d, call))
					.findFirst().map(d -> d.design().getName());
			String cure = device.map(d -> "; call " + d)
					.or(() -> cluster.hostNames().bmcName(victim).filter(b -> call.plug().isEmpty()).map(b -> "; its own is " + b.value())).orElse("");
			String hit = target.node().name().value();
			List<String> plug = target.through().equalsIgnoreCase(hit) ? List.of(victim.name().value()) : List.of();
			report(Code.FENCE_OTHER_NODE, call.design(), Literals.FENCE_CALL__DEVICE, victim.name().value(), hit,
					target.through(), cure, FixArg.of("device", device.stream().toList()), FixArg.of("plug", plug));
		}
	}

	/** Whether the same call of another device would take the victim away. */
	private static boolean reaches(EffectiveCluster cluster, EffectiveFenceDevice device, EffectiveFenceCall call) {
		EffectiveFenceCall other = new EffectiveFenceCall(call.design(), call.victim(), Optional.of(device), call.parameters(), call.words());
		return device.node().filter(n -> n != call.victim()).isEmpty() && cluster.fenceTargets().of(other) instanceof FenceTarget.OfNode n && n.node() == call.victim();
	}

	private void feedsTheVictim(EffectiveFenceCall call, FenceTarget.Outlet outlet) {
		if (!outlet.isDescribed() || outlet.fed().contains(call.victim())) {
			return;
		}
		Optional<Effective<Long>> count = Settings.parsed(outlet.pdu().get(), "outlets", Counts::parse);
		if (count.isPresent() && (Long.parseLong(outlet.plug()) > count.get().value() || outlet.plug().equals("0"))) {
			report(Code.OUTLET_BEYOND_COUNT, call.design(), Literals.FENCE_CALL__PARAMETERS, outlet.unit(), count.get().value(), outlet.plug());
			return;
		}
		String own = Statements.all(call.victim().design(), Psu.class).stream().filter(p -> p.getPdu() != null && p.getOutlet() != null)
				.map(p -> "outlet " + p.getOutlet() + " of " + p.getPdu().getName()).collect(Collectors.joining(" and "));
		if (!outlet.fed().isEmpty() || !own.isEmpty()) {
			String fed = outlet.fed().isEmpty() ? "nothing in the design" : outlet.fed().stream().map(n -> n.name().value()).sorted().collect(Collectors.joining(" and "));
			report(Code.OUTLET_OF_OTHER, call.design(), Literals.FENCE_CALL__PARAMETERS, outlet.unit(), outlet.plug(), call.victim().name().value(), fed,
					own.isEmpty() ? "" : ", which is on " + own);
		}
	}

	/** An unknown address is wrong where the design knows that of the node's BMC. */
	private void isItsBmc(EffectiveCluster cluster, EffectiveFenceCall call, Set<EObject> reported) {
		Optional<Effective<String>> bmc = cluster.hostNames().bmcName(call.victim());
		if (isOfOneMachine(call) && bmc.isPresent() && isKnownAddress(cluster, call.address().orElseThrow().value().value())) {
			address(call, reported, "its BMC is " + bmc.get().value() + " at " + cluster.hardware().bmc(call.victim()).orElseThrow().getAddress());
		}
	}

	private static boolean isOfOneMachine(EffectiveFenceCall call) {
		return call.plug().isEmpty() && call.metadata().filter(FenceAgent::isOfOneMachine).isPresent();
	}

	private static boolean isKnownAddress(EffectiveCluster cluster, String written) {
		return AddressOwners.address(written).isPresent() || cluster.addressOwners().of(written).isPresent();
	}

	/** Names of BMCs and of nodes on a network are known to /etc/hosts alone; DNS may know any other. */
	private boolean addressIsFound(EffectiveCluster cluster, EffectiveFenceCall call, Set<EObject> reported) {
		Optional<Parameter> address = call.address();
		if (address.isEmpty() || isKnownAddress(cluster, address.get().value().value())) {
			return true;
		}
		String name = address.get().value().value();
		String last = name.substring(name.lastIndexOf('.') + 1);
		String own = cluster.hostNames().bmcName(call.victim()).filter(b -> isOfOneMachine(call)).map(b -> "; the BMC of " + call.victim().name().value() + " is " + b.value()).orElse("");
		// Otherwise the nodes keep their own /etc/hosts, which may well have the name.
		boolean describesHosts = cluster.manages(ManagedPart.HOSTS) ? !cluster.networks().all().isEmpty() || !cluster.hostNames().isEmpty()
				: cluster.addressOwners().all().stream().anyMatch(owner -> owner.kind() != AddressOwners.Kind.NODE && owner.kind() != AddressOwners.Kind.GATEWAY);
		if (!HOST_NAME.matcher(name).matches()) {
			address(call, reported, "that is neither an address nor a host name");
		} else if (describesHosts && name.contains(".") && (last.equals("ipmi") || cluster.networks().all().stream().anyMatch(n -> cluster.networks().suffix(n).value().equals(last)))) {
			address(call, reported, "that name is not in /etc/hosts" + own);
		} else {
			Origin origin = address.get().value().origin();
			if (!describesHosts && !cluster.manages(ManagedPart.HOSTS) && reported.add(origin.element())) {
				reportValue(Code.NOT_CHECKED, Severity.INFO, address.get().value(), origin.element(), "whether " + name + " resolves without DNS", "the design does not describe /etc/hosts");
			} else if (reported.add(origin.element())) {
				Severity severity = describesHosts || CibStatements.addsDefaults(cluster.design()) ? Severity.WARNING : Severity.INFO;
				reportValue(Code.FENCE_BY_DNS, severity, address.get().value(), origin.element(), name, own);
			}
			return true;
		}
		return false;
	}

	/** Reports at the address, once for all nodes whose calls use it. */
	private void address(EffectiveFenceCall call, Set<EObject> reported, String why) {
		Effective<String> address = call.address().orElseThrow().value();
		if (reported.add(address.origin().element())) {
			boolean set = address.origin() instanceof Origin.Set;
			report(Code.FENCE_ADDRESS, set ? address.origin().element() : call.design(), address.origin() instanceof Origin.Set s ? s.feature() : Literals.FENCE_CALL__DEVICE,
					address.value(), call.victim().name().value(), why);
		}
	}

	/** fenced hands an agent the call's parameters first and the device's behind them, and of two values agents take the last. */
	@Check
	public void deviceDoesNotOverrideTheCall(FenceCall call) {
		EffectiveCluster cluster = effective(call);
		Optional<EffectiveFenceDevice> device = cluster.fencing().devices().stream().filter(d -> d.design() == call.getDevice()).findFirst();
		for (int i = 0; device.isPresent() && i < call.getParameters().size(); i++) {
			var setting = call.getParameters().get(i);
			Set<String> same = Set.of("action", "option").contains(setting.getKey()) ? Set.of("action", "option") : Set.of(String.valueOf(setting.getKey()));
			String here = setting.getValues().stream().map(Settings::text).collect(Collectors.joining(","));
			device.get().parameters().stream().filter(p -> same.contains(p.key()) && p.value().isSet() && !p.value().value().equals(here)).findFirst()
					.ifPresent(p -> report(Code.FENCE_PARAMETER_TWICE, setting, Literals.SETTING__VALUES, Arg.of("parameter", setting.getKey()), here, call.getDevice().getName(), p.value().value()));
		}
	}
}
