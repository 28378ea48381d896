package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.PasswordFinder;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Fence devices and the parameters of devices and calls, against the agents' own metadata. */
public class FenceDeviceChecks extends DslChecks {
	/** cluster.rng: a fencedevice's name is an XML ID. */
	private static final Pattern TIME_LIMIT = Pattern.compile("((power|shell|login)_)?timeout");
	private static final Pattern XML_ID = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]*");

	@Check
	public void agentIsKnown(FenceDevice device) {
		if (device.getAgent() == null) {
			report(Code.NO_FENCE_AGENT, device, DesignPackage.Literals.NAMED__NAME, device.getName());
			return;
		}
		Optional<FenceAgent> agent = catalog(device).fenceAgents().of(device.getAgent());
		if (agent.isEmpty()) {
			String hint = catalog(device).fenceAgents().of("fence_" + device.getAgent()).map(a -> "; did you mean " + a.name() + "?").orElse("");
			report(Code.UNKNOWN_FENCE_AGENT, device, DesignPackage.Literals.FENCE_DEVICE__AGENT, Arg.of("agent", device.getAgent()), hint);
		} else if (!agent.get().supported()) {
			report(Code.FENCE_AGENT_NOT_ON_EL6, device, DesignPackage.Literals.FENCE_DEVICE__AGENT, Arg.of("agent", device.getAgent()));
		}
	}

	@Check
	public void deviceNamesAreUniqueIds(Cluster cluster) {
		Map<String, EffectiveFenceDevice> seen = new HashMap<>();
		Set<EObject> reported = new HashSet<>();
		for (EffectiveFenceDevice device : effective(cluster).fencing().devices()) {
			String name = device.name().value();
			EffectiveFenceDevice same = seen.putIfAbsent(name, device);
			var feature = device.node().isPresent() && device.design().getPattern() != null ? DesignPackage.Literals.FENCE_DEVICE__PATTERN : DesignPackage.Literals.NAMED__NAME;
			// Two plain devices of one name are reported as such already.
			if (same != null && (same.node().isPresent() || device.node().isPresent()) && reported.add(device.design())) {
				report(Code.DUPLICATE_FENCE_DEVICE, device.design(), feature, name);
			}
			if (!XML_ID.matcher(name).matches() && reported.add(device.design())) {
				report(Code.FENCE_DEVICE_NAME, device.design(), feature, name.replaceAll("[\\x00-\\x1f\\x7f]", "?"));
			}
		}
	}

	/** Some agents do not insist on one, but hardly any device lets a user in without it. */
	@Check
	public void aLoginHasAPassword(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		effective.nodes().stream().flatMap(n -> effective.fencing().allMethods(n).stream()).flatMap(m -> m.calls().stream())
				.filter(call -> call.device().filter(d -> d.agent().value().matches("fence_(?:ipmilan.*|idrac|ilo[345]|imm)")).isPresent())
				.filter(call -> Stream.of("login", "username").anyMatch(key -> call.parameter(key).isPresent()))
				.filter(call -> Stream.of("passwd", "password", "passwd_script", "password_script").noneMatch(key -> call.parameter(key).isPresent()))
				.map(call -> call.design().getDevice()).distinct()
				.forEach(device -> report(Code.FENCE_PASSWORD_MISSING, device, DesignPackage.Literals.NAMED__NAME, device.getName(), catalog(cluster).fenceAgents().words().password()));
	}

	@Check
	public void deviceIsCalled(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<FenceDevice> called = new HashSet<>();
		for (EffectiveNode node : effective.nodes()) {
			effective.fencing().methods(node).forEach(m -> m.calls().forEach(c -> called.add(c.design().getDevice())));
			effective.fencing().unfence(node).forEach(c -> called.add(c.design().getDevice()));
		}
		Statements.all(cluster, FenceDevice.class).stream().filter(d -> !called.contains(d) && effective.nodes().stream().noneMatch(effective.stack()::hasRawFencing))
				.forEach(d -> report(Code.UNUSED_FENCE_DEVICE, d, DesignPackage.Literals.NAMED__NAME, d.getName()));
		// Pacemaker starts and monitors it all the same.
		for (EffectiveFenceDevice device : effective.fencing().devices()) {
			if (!called.contains(device.design()) && effective.failover().placesByCib() && device.node().isEmpty()) {
				device.metadata().stream().flatMap(agent -> agent.needs().stream()).map(List::getFirst)
						.filter(catalog(cluster).fenceAgents().words()::isAddress).limit(1)
						.filter(address -> device.parameters().stream()
								.noneMatch(given -> catalog(cluster).fenceAgents().words().isAddress(given.key())))
						.forEach(address -> reportValue(Code.MISSING_FENCE_PARAMETER, Severity.WARNING, device.name(),
								device.design(), Arg.of("parameter", address), device.agent().value()));
			}
		}
	}

	@Check
	public void parameterIsTheAgents(Setting setting) {
		FenceDevice device = switch (setting.eContainer()) {
			case FenceDevice d -> d;
			case FenceCall c -> c.getDevice();
			case null, default -> null;
		};
		if (device == null || device.getAgent() == null || setting.getKey() == null) {
			return;
		}
		Optional<FenceAgent> agent = catalog(device).fenceAgents().of(device.getAgent());
		if (agent.isPresent()) {
			FenceAgent.Parameter parameter = agent.get().parameters().get(setting.getKey());
			if (parameter == null || !parameter.supported()) {
				unknown(setting, agent.get(), parameter);
			} else {
				values(setting, parameter, agent.get());
			}
		}
		literal(setting, setting.getKey(), setting.getValues());
	}

	@Check
	public void passwordIsASecret(Option option) {
		if ((option.eContainer() instanceof FenceDevice || isResource(option.eContainer())) && option.getKey() != null) {
			literal(option, option.getKey(), option.getValues());
		}
	}

	private void unknown(Setting setting, FenceAgent agent, FenceAgent.Parameter parameter) {
		String key = setting.getKey();
		if (parameter == null) {
			String similar = key.replace('-', '_');
			String hint = agent.parameters().containsKey(similar) ? "; did you mean " + similar + "?" : "";
			report(Code.UNKNOWN_FENCE_PARAMETER, setting, DesignPackage.Literals.SETTING__KEY, Arg.of("parameter", key), agent.name(), hint);
		} else if (parameter.was().isPresent()) {
			report(Code.MODERN_FENCE_PARAMETER, setting, DesignPackage.Literals.SETTING__KEY, key, agent.name(), Arg.of("before", parameter.was().get()));
		} else if (agent.supported()) {
			report(Code.NEWER_FENCE_PARAMETER, setting, DesignPackage.Literals.SETTING__KEY, Arg.of("parameter", key), agent.name());
		}
	}

	private void values(Setting setting, FenceAgent.Parameter parameter, FenceAgent agent) {
		if (setting.getValues().size() > 1) {
			report(Code.ONE_VALUE_ONLY, setting, DesignPackage.Literals.SETTING__VALUES, setting.getKey());
		}
		for (Value value : setting.getValues()) {
			if (!(value instanceof TextValue text) || text.getText() == null) {
				continue;
			}
			if (setting.getKey().equals("action")) {
				if (!agent.actions().isEmpty() && !agent.actions().contains(text.getText())) {
					report(Code.UNKNOWN_FENCE_ACTION, setting, DesignPackage.Literals.SETTING__VALUES, Arg.of("action", text.getText()), agent.name(), String.join(", ", agent.actions()));
				}
				continue;
			}
			try {
				parameter.type().check(text.getText());
				if (TIME_LIMIT.matcher(setting.getKey()).matches() && text.getText().matches("0+s?")) {
					report(Code.FENCE_VALUE, setting, DesignPackage.Literals.SETTING__VALUES, setting.getKey(), "0 gives the device no time to respond");
				}
			} catch (IllegalArgumentException e) {
				report(Code.FENCE_VALUE, setting, DesignPackage.Literals.SETTING__VALUES, setting.getKey(), e.getMessage());
			}
		}
	}

	@Check
	public void resourcePasswordIsASecret(Setting setting) {
		if ((isResource(setting.eContainer()) || setting.eContainer() instanceof IscsiTarget) && setting.getKey() != null
				|| (IscsiTargets.OF_NODE + IscsiTargets.PASSWORD).equals(setting.getKey()) || CheckCommand.KEY.equals(setting.getKey())) {
			literal(setting, setting.getKey(), setting.getValues());
		}
	}

	private static boolean isResource(EObject block) {
		return block instanceof ServiceResource || block instanceof ResourceDefinition;
	}

	private void literal(EObject statement, String key, List<Value> values) {
		if (values.stream().anyMatch(v -> v instanceof TextValue text && text.getText() != null
				&& PasswordFinder.holds(key, text.getText()))) {
			report(Code.LITERAL_PASSWORD, statement, statement instanceof Option ? DesignPackage.Literals.OPTION__VALUES
					: DesignPackage.Literals.SETTING__VALUES, key);
		}
	}

	/** What an agent cannot do without may stand on the device or on the call; each call is looked at with its device. */
	@Check
	public void nothingIsMissing(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<List<Object>> reported = new HashSet<>();
		for (EffectiveNode node : effective.nodes()) {
			List<EffectiveFenceCall> calls = new ArrayList<>(effective.fencing().unfence(node));
			effective.fencing().methods(node).stream().map(EffectiveFenceMethod::calls).forEach(calls::addAll);
			for (EffectiveFenceCall call : calls) {
				FenceAgent agent = call.metadata().filter(FenceAgent::supported).orElse(null);
				if (agent != null) {
					missing(agent, call).forEach(m -> reportMissing(call, m, agent, reported));
					slotIsTheNodes(call);
				}
			}
		}
	}

	private void slotIsTheNodes(EffectiveFenceCall call) {
		String name = call.victim().uname().value();
		call.plug().filter(p -> call.isForSbd() && !p.value().value().equals(name)).ifPresent(p -> report(Code.FENCE_VALUE, call.design(), DesignPackage.Literals.FENCE_CALL__DEVICE, p.key(),
				"the SBD slot of this node is '" + name + "', not '" + p.value().value() + "'. Remove '" + p.key() + "'; fence_sbd gets the node's name from the cluster"));
	}

	/** A need that the stack's agent has no word for is one of newer agents. */
	private static List<String> missing(FenceAgent agent, EffectiveFenceCall call) {
		return agent.needs().stream().filter(n -> n.stream().anyMatch(p -> agent.parameters().get(p).supported())).filter(n -> n.stream().noneMatch(p -> call.parameter(p).isPresent())).map(n -> n.get(0)).toList();
	}

	/** A plug belongs to the call, everything else to the device, where it is reported once. */
	private void reportMissing(EffectiveFenceCall call, String parameter, FenceAgent agent, Set<List<Object>> reported) {
		if (parameter.equals(call.words().plug()) || parameter.equals("key")) {
			report(Code.MISSING_FENCE_PARAMETER, call.design(), DesignPackage.Literals.FENCE_CALL__DEVICE, Arg.of("parameter", parameter), agent.name());
		} else if (call.words().isAddress(parameter) && call.design().getDevice().isPerNode()) {
			report(Code.BMC_MISSING, call.design(), DesignPackage.Literals.FENCE_CALL__DEVICE, call.victim().name().value(), call.design().getDevice().getName());
		} else if (reported.add(List.of(call.design().getDevice(), parameter))) {
			report(Code.MISSING_FENCE_PARAMETER, call.design().getDevice(), DesignPackage.Literals.NAMED__NAME, Arg.of("parameter", parameter), agent.name());
		}
	}

	@Check
	public void agentsWaitUntilTheNodeIsOff(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Set<EObject> reported = new HashSet<>();
		cluster.nodes().stream().flatMap(node -> cluster.fencing().allMethods(node).stream())
				.flatMap(method -> method.calls().stream())
				// These agents wait in that mode too, and it is their default.
				.filter(call -> !call.isForSbd() && !call.goesThrough("cloud")).flatMap(call -> call.parameter("method")
						.stream())
				.map(Parameter::value)
				.filter(method -> method.value().equals("cycle") && reported.add(method.origin().element()))
				.forEach(method -> reportOrigin(Code.UNSAFE_PROPERTY, method.origin(), "method cycle",
						"the agent reports success before the node is off"));
	}
}
