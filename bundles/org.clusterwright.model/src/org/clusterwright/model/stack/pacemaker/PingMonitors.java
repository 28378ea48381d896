package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.pacemaker.ResourceType.Timing;

/** The {@code ping} parameter: a clone for each list of targets, and a rule that draws a service to the nodes that reach one of them. */
final class PingMonitors {
	private static final Timing TIMING = new Timing("60s", "20s", "10s", "60s");
	/** Longer than the monitor's interval and its pings, so that all nodes report a dead target together and nothing moves. */
	private static final String DAMPEN = "20s";
	/** Outweighs stickiness. A bonus, not a ban: if no node reaches a target, the service keeps running. */
	private static final String BONUS = "100000";

	private final CibDraft cib;
	private final Map<String, String> attributes = new HashMap<>();

	PingMonitors(CibDraft cib) {
		this.cib = cib;
	}

	void write(EffectiveService service, String id) {
		List<Effective<String>> targets = Settings.list(service.design(), "ping");
		if (targets.isEmpty()) {
			return;
		}
		Origin origin = Origin.derived(targets.getFirst().origin().element(), "ping", targets.getFirst().origin());
		String attribute = attributes.computeIfAbsent(targets.stream().map(Effective::value).collect(Collectors.joining(" ")),
				hosts -> monitor(new Effective<>(hosts, targets.getFirst().origin()), origin));
		ConfigElement location = cib.constraints.add("rsc_location", origin).set("id", cib.id("location-" + id + "-" + attribute)).set("rsc", id);
		ConfigElement rule = location.add("rule", origin).set("id", cib.id(location.id() + "-rule")).set("score", BONUS);
		rule.add("expression", origin).set("id", cib.id(rule.id() + "-expr")).set("attribute", attribute).set("operation", "gt").set("value", "0");
	}

	/** Returns the node attribute that it keeps. */
	private String monitor(Effective<String> hosts, Origin origin) {
		Effective<String> id = cib.id("ping", origin);
		ConfigElement primitive = cib.primitive(cib.cloneOf(id.value(), origin, new NameValues(origin)), id, new Effective<>("ocf:pacemaker:ping", origin),
				new NameValues(origin).put("name", id.value()).put("host_list", hosts).put("dampen", DAMPEN).put("timeout", "2"));
		cib.operations(primitive, Operation.usual(origin.element(), TIMING, List.of(), Map.of()));
		return id.value();
	}
}
