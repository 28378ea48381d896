package org.clusterwright.apply.cib;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A fence device of a CIB, read as Pacemaker's fencer reads it. Nodes have the cluster's names. */
public final class FenceDevice {
	/** An entry of pcmk_host_map. A backslash protects the next character. */
	private static final Pattern MAPPING = Pattern.compile("([^\\s;:=]+)[:=]((?:\\\\.|[^\\s;])++)");

	private final String id;
	private final String agent;
	private final Map<String, String> parameters = new TreeMap<>();
	private final Map<String, String> hostMap = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/** @param ids the elements of its CIB, among which is its template if it has one */
	public FenceDevice(CibElement primitive, Map<String, CibElement> ids) {
		CibElement template = ids.getOrDefault(primitive.get("template"), primitive);
		id = primitive.id();
		agent = template.get("type");
		Stream.of(primitive, template).flatMap(owner -> owner.pairs("instance_attributes"))
				.forEach(pair -> parameters.putIfAbsent(pair.get("name"), pair.get("value")));
		MAPPING.matcher(parameters.getOrDefault("pcmk_host_map", "")).results()
				.forEach(entry -> hostMap.put(entry.group(1), entry.group(2).replace("\\", "")));
	}

	public String id() {
		return id;
	}

	public String agent() {
		return agent;
	}

	/** What the agent is given, without anything that chooses an action. It may hold a password. */
	public Map<String, String> options() {
		Map<String, String> options = new TreeMap<>(parameters);
		options.keySet().removeIf(name -> !name.matches("(?!pcmk_|(action|option|provides)$)[\\w-]+"));
		return options;
	}

	/** Whether only Pacemaker can run its agent, or has its secret. */
	public boolean needsFencer() {
		return !agent.matches("fence_(?!watchdog$)[\\w.-]+") || parameters.containsValue("lrm://");
	}

	/** Whatever the CIB says, it is an action that switches nothing. */
	String monitorAction() {
		String action = parameters.getOrDefault("pcmk_monitor_action", "");
		return action.matches("status|list|metadata") ? action : "monitor";
	}

	/** If it does not, the fencer asks the device whom it can fence. */
	boolean namesTargets() {
		return !hostMap.isEmpty() || !parameters.getOrDefault("pcmk_host_list", "").isBlank();
	}

	/** The option that tells the agent which machine is meant. Empty if there is none. */
	Optional<String> plugOption() {
		return Optional.of(parameters.getOrDefault("pcmk_host_argument",
				parameters.containsKey("plug") ? "plug" : "port"))
				.filter(name -> name.matches("(?i)(?!(none|action|option)$)[\\w-]+"));
	}

	/**
	 * Empty if it is not for that node. Asked for several plugs at once, an agent says "on" if any of them is, so they
	 * are kept apart.
	 */
	public List<String> plugs(String node) {
		String[] listed = parameters.getOrDefault("pcmk_host_list", "").split("[\\s,;]+");
		if (namesTargets() && !hostMap.containsKey(node) && Stream.of(listed).noneMatch(node::equalsIgnoreCase)) {
			return List.of();
		}
		return List.of(plugOption().map(parameters::get).filter(fixed -> !fixed.equalsIgnoreCase("dynamic"))
				.orElse(hostMap.getOrDefault(node, node))
				.split(Pattern.quote(parameters.getOrDefault("plug_separator", ","))));
	}

	@Override
	public String toString() {
		return id;
	}
}
