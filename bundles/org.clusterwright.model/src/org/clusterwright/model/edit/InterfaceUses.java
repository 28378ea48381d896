package org.clusterwright.model.edit;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/**
 * If an edit puts a network on a bond or a bridge, the resources that name its interface follow. On a member of either,
 * an address is out of reach while its monitor passes.
 */
final class InterfaceUses {
	private static final Pattern NAME = Pattern.compile("(?<![^\\s,])[^\\s,:]+");

	private final Map<Network, String> before;

	InterfaceUses(EffectiveCluster cluster) {
		before = devices(cluster);
	}

	private static Map<Network, String> devices(EffectiveCluster cluster) {
		Map<Network, String> devices = new LinkedHashMap<>();
		cluster.networks().all().forEach(network -> devices.put(network.design(), network.device().value()));
		return devices;
	}

	/** Call it after the edit. */
	void follow(EffectiveCluster cluster) {
		Map<Network, String> now = devices(cluster);
		Map<String, String> moved = new HashMap<>();
		now.forEach((network, device) -> {
			String old = before.getOrDefault(network, "");
			if (!old.isEmpty() && !device.isEmpty() && !now.containsValue(old)) {
				moved.put(old, device);
			}
		});
		if (moved.isEmpty()) {
			return;
		}
		for (CibResource user : Stacks.resources(cluster).map(ResourceGraph::resources).orElse(List.of())) {
			for (Effective<String> names : ParameterKind.INTERFACE.of(user.needs()).values()) {
				// Rules name the attribute that ethmonitor derives from its interface, and it can watch a member too.
				if (names.isSet() && !user.agent().endsWith(":ethmonitor")) {
					rewrite(names, moved);
				}
			}
		}
	}

	private static void rewrite(Effective<String> names, Map<String, String> moved) {
		EObject place = names.origin().element();
		for (EObject part : place instanceof TextValue ? List.of(place) : place.eContents()) {
			if (!(part instanceof TextValue value)) {
				continue;
			}
			// What follows a colon is the label of an address.
			value.setText(NAME.matcher(value.getText()).replaceAll(
					name -> Matcher.quoteReplacement(moved.getOrDefault(name.group(), name.group()))));
		}
	}
}
