package org.clusterwright.apply.cib;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.model.effective.Span;

/**
 * Does to a simulated status what the agents ping and ethmonitor do: they delete their node attribute when they stop,
 * and set it when they start. Rules keep services off a node without it, and crm_simulate runs no agent.
 */
public final class MonitorAgents {
	private static final String PAIRS = "instance_attributes";
	private static final Duration SLACK = Duration.ofSeconds(2);

	private MonitorAgents() {
	}

	/**
	 * @param touched for a resource's ID, the nodes where the simulation has stopped or started it
	 * @param running the nodes of each resource at the end
	 * @return whether Pacemaker may react
	 */
	static boolean follow(CibElement cib, Function<String, List<String>> touched, Map<String, List<String>> running) {
		Set<String> tested = cib.configuration().all("expression").map(test -> test.get("attribute"))
				.collect(Collectors.toCollection(HashSet::new));
		cib.configuration().all("rule").forEach(rule -> tested.add(rule.get("score-attribute")));
		boolean hasChanged = false;
		for (CibElement monitor : cib.configuration().all("primitive").toList()) {
			Optional<String> name = attribute(monitor).filter(tested::contains);
			for (String uname : name.isEmpty() ? List.<String>of() : touched.apply(monitor.id())) {
				// An empty node has nothing to lose.
				if (running.values().stream().anyMatch(nodes -> nodes.contains(uname))) {
					hasChanged |= set(cib, uname, name.get(), Optional.of(healthyValue(monitor))
							.filter(_ -> running.getOrDefault(monitor.id(), List.of()).contains(uname)));
				}
			}
		}
		return hasChanged;
	}

	/** How long after these changes the cluster looks settled, while a ping's attribute is yet to change. */
	public static Optional<Duration> dampening(CibElement cib, List<ResourceChange> changes) {
		Map<String, CibElement> resources = cib.configuration().byId();
		return changes.stream().map(change -> resources.get(change.resource()))
				.filter(resource -> resource != null && resource.get("type").matches("pingd?"))
				.map(ping -> parameter(ping, "dampen", "5s"))
				.flatMap(time -> Span.millis(time).stream()).max(Long::compare).map(SLACK::plusMillis);
	}

	/** A value that was measured stays. */
	private static boolean set(CibElement cib, String uname, String name, Optional<String> value) {
		Optional<CibElement> own = CibEdits.transientAttributes(cib, uname);
		Optional<CibElement> pair = own.flatMap(set -> set.pair(PAIRS, name));
		if (own.isEmpty() || pair.isPresent() == value.isPresent()) {
			return false;
		}
		pair.ifPresent(CibElement::remove);
		value.ifPresent(text -> own.get().setPair(PAIRS, name, text));
		return true;
	}

	private static Optional<String> attribute(CibElement resource) {
		return switch (resource.get("type")) {
			case "ping", "pingd" -> Optional.of(parameter(resource, "name", "pingd"));
			case "ethmonitor" ->
				Optional.of(parameter(resource, "name", "ethmonitor-" + parameter(resource, "interface", "")));
			default -> Optional.empty();
		};
	}

	private static String healthyValue(CibElement monitor) {
		String multiplier = parameter(monitor, "multiplier", "");
		return String.valueOf((multiplier.matches("\\d{1,9}") ? Long.parseLong(multiplier) : 1)
				* parameter(monitor, "host_list", "").strip().split("\\s+").length);
	}

	private static String parameter(CibElement resource, String name, String otherwise) {
		return resource.pair(PAIRS, name).map(pair -> pair.get("value")).orElse(otherwise);
	}
}
