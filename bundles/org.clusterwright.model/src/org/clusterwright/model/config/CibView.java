package org.clusterwright.model.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.fencing.FenceWays;
import org.clusterwright.model.fencing.FencingLevel;
import org.clusterwright.model.fencing.StonithDevice;

/** Answers questions about any CIB, whether it was generated or read. */
public record CibView(ConfigElement root) {
	private static final Set<String> RESOURCES = Set.of("primitive", "group", "clone", "master", "bundle", "template");

	/** The children of a section such as {@code resources}. */
	public List<ConfigElement> section(String tag) {
		return root.child("configuration").flatMap(c -> c.child(tag)).map(ConfigElement::children).orElse(List.of());
	}

	/** Including those in groups, clones and bundles. */
	public List<ConfigElement> resources() {
		return section("resources").stream().flatMap(ConfigElement::all).filter(e -> RESOURCES.contains(e.tag())).toList();
	}

	/** The pairs of {@code crm_config}, {@code rsc_defaults} or {@code op_defaults}. */
	public Map<String, Effective<String>> settings(String section) {
		return pairs(section(section));
	}

	public static Map<String, Effective<String>> parameters(ConfigElement resource) {
		return pairs(resource.children("instance_attributes"));
	}

	public static Optional<String> parameter(ConfigElement resource, String name) {
		return Optional.ofNullable(parameters(resource).get(name)).map(Effective::value);
	}

	public static Map<String, Effective<String>> meta(ConfigElement resource) {
		return pairs(resource.children("meta_attributes"));
	}

	/** The first set that has a name wins. Sets that apply only under a rule are skipped. */
	private static Map<String, Effective<String>> pairs(List<ConfigElement> sets) {
		Map<String, Effective<String>> pairs = new LinkedHashMap<>();
		sets.stream().filter(set -> set.child("rule").isEmpty()).flatMap(set -> set.children(Vocabulary.PAIR).stream()).filter(pair -> pair.value("value").isPresent())
				.forEach(pair -> pair.value("name").ifPresent(name -> pairs.putIfAbsent(name, pair.attributes().get("value"))));
		return pairs;
	}

	/** Such as {@code ocf:heartbeat:IPaddr2}. */
	public static String agent(ConfigElement primitive) {
		StringJoiner agent = new StringJoiner(":");
		List.of("class", "provider", "type").forEach(part -> primitive.value(part).ifPresent(agent::add));
		return agent.toString();
	}

	public List<ConfigElement> fenceDevices() {
		List<ConfigElement> resources = resources();
		Set<String> stonith = resources.stream().filter(r -> agent(r).startsWith("stonith:")).map(ConfigElement::id).collect(Collectors.toSet());
		return resources.stream().filter(r -> r.tag().equals("primitive") && stonith.contains(r.value("template").orElse(r.id()))).toList();
	}

	/** The nodes that a fence device lists, each with its plug or an empty text. If it lists none, Pacemaker asks the device. */
	public static Map<String, String> targets(ConfigElement device) {
		return new LinkedHashMap<>(new StonithDevice(device.id(), agent(device), parameters(device), false).listed());
	}

	/** The devices of each fencing level of a node, in the order in which they are tried. */
	public List<List<String>> levels(String node) {
		return ways(List.of()).levels(node);
	}

	/** The sets of devices that can fence a node: its levels or, without levels, each device on its own. */
	public List<List<ConfigElement>> fencing(String node) {
		Map<String, ConfigElement> byId = new HashMap<>();
		resources().forEach(resource -> byId.put(resource.id(), resource));
		List<StonithDevice> devices = new ArrayList<>();
		for (ConfigElement device : fenceDevices()) {
			ConfigElement template = byId.get(device.value("template").orElse(device.id()));
			Map<String, Effective<String>> parameters = parameters(template);
			parameters.putAll(parameters(device));
			devices.add(new StonithDevice(device.id(), agent(template), parameters, isStopped(device)));
		}
		return ways(devices).of(node).stream().map(way -> way.stream().map(device -> byId.get(device.id())).toList()).toList();
	}

	private FenceWays ways(List<StonithDevice> devices) {
		return new FenceWays(devices, section("fencing-topology").stream().map(level -> new FencingLevel(level.attributes())).toList(),
				name -> section("nodes").stream().filter(node -> node.value("uname").equals(Optional.of(name))).findFirst().map(CibView::parameters).orElse(Map.of()), "");
	}

	private static boolean isStopped(ConfigElement resource) {
		return Optional.ofNullable(meta(resource).get("target-role")).filter(role -> role.value().equalsIgnoreCase("Stopped")).isPresent();
	}
}
