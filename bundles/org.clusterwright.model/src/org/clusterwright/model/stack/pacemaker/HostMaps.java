package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.fencing.HostLists;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Compares the pcmk_host_map that a fence device states with the plugs of the methods that call it. */
final class HostMaps {
	private HostMaps() {
	}

	static List<HiddenValue> hiddenPlugs(EffectiveCluster cluster) {
		List<HiddenValue> hidden = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			Map<Effective<String>, List<EffectiveFenceCall>> byMap = new LinkedHashMap<>();
			cluster.fencing().methods(node).stream().flatMap(method -> method.calls().stream())
					.filter(call -> ownPlug(call).isPresent()).forEach(call -> map(call)
							.ifPresent(map -> byMap.computeIfAbsent(map, _ -> new ArrayList<>()).add(call)));
			byMap.forEach((map, calls) -> compare(node, map, calls).ifPresent(hidden::add));
		}
		return hidden;
	}

	private static Optional<Effective<String>> ownPlug(EffectiveFenceCall call) {
		return call.parameters().stream().filter(parameter -> call.words().isPlug(parameter.key()))
				.map(Parameter::value).findFirst();
	}

	private static Optional<Effective<String>> map(EffectiveFenceCall call) {
		return call.device().stream().flatMap(device -> device.parameters().stream())
				.filter(parameter -> parameter.key().equals("pcmk_host_map")).map(Parameter::value).findFirst();
	}

	private static Optional<HiddenValue> compare(EffectiveNode node, Effective<String> map,
			List<EffectiveFenceCall> calls) {
		String plugs = calls.stream().map(call -> ownPlug(call).orElseThrow().value()).distinct()
				.collect(Collectors.joining(","));
		// A node that the map lacks has its own problem.
		return HostLists.plugs(map.value()).entrySet().stream()
				.filter(entry -> entry.getKey().equalsIgnoreCase(node.uname().value())
						&& !parts(entry.getValue()).equals(parts(plugs)))
				.findFirst().map(entry -> new HiddenValue((Statement) map.origin().element(),
						"pcmk_host_map of " + calls.getFirst().device().orElseThrow().name().value() + " for "
								+ node.name().value(),
						ownPlug(calls.getFirst()).orElseThrow().map(_ -> plugs), true,
						() -> setPlug((Statement) map.origin().element(), entry.getKey(), plugs)));
	}

	private static Set<String> parts(String plugs) {
		return Stream.of(plugs.replace("\\", "").split(",")).collect(Collectors.toSet());
	}

	/** The map keeps its spelling, and the machines outside the cluster that it may list. */
	private static void setPlug(Statement map, String host, String plug) {
		List<TextValue> values = map.eContents().stream().filter(TextValue.class::isInstance)
				.map(TextValue.class::cast).toList();
		String text = values.stream().map(TextValue::getText).collect(Collectors.joining(","));
		String entry = "(?<![^\\s;])(" + Pattern.quote(host) + "[:=])(?:\\\\.|[^\\s;])*";
		values.getFirst().setText(text.replaceAll(entry,
				"$1" + Matcher.quoteReplacement(plug.replaceAll("(?<!\\\\)[\\s;:=]", "\\\\$0"))));
		values.stream().skip(1).forEach(EcoreUtil::remove);
	}
}
