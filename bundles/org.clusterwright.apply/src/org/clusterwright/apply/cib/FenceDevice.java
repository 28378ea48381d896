package org.clusterwright.apply.cib;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.fencing.StonithDevice;


/** How the fencer would call a device's agent. Nodes have the cluster's names. */
public final class FenceDevice {
	private final StonithDevice device;
	private final String id;
	private final String agent;
	private final Map<String, String> parameters;

	public FenceDevice(StonithDevice device) {
		this.device = device;
		id = device.id();
		agent = device.agent();
		parameters = device.parameters();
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

	/** A command that prints them from the live CIB, so that no password is shown or is an argument. */
	public String printLiveOptions() {
		return "for p in " + Scripts.words(List.copyOf(options().keySet())) + "; do printf '%s=%s\\n' $p "
				+ "\"$(crm_resource -r " + ShellWords.quote(id) + " -g $p)\"; done";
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
		return !device.listed().isEmpty();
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
		if (!device.isFor(node) || device.isAsked() && namesTargets() && !device.lists(node)) {
			return List.of();
		}
		return List.of(plugOption().map(parameters::get).filter(fixed -> !fixed.equalsIgnoreCase("dynamic"))
				.orElse(device.plug(node).orElse(node))
				.split(Pattern.quote(parameters.getOrDefault("plug_separator", ","))));
	}

	@Override
	public String toString() {
		return id;
	}
}
