package org.clusterwright.apply.cib;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.model.text.WordList;

/**
 * Asks a fence device whether the running nodes are on. Nothing is switched. That its monitor passes is not enough: an
 * agent that takes a running node for off reports that it has fenced it, and does nothing.
 */
public final class FenceQuery {
	/** The exit code of "status" in the fence agents' API. */
	private static final int OFF = 2;
	private static final Pattern UNFENCES = Pattern.compile("<action\\s[^>]*automatic=[\"'](1|true)");

	public enum Result {
		ON,
		/** The device answers, but has not told of every node. */
		UNKNOWN,
		FAILED
	}

	/** @param text a sentence without its period, in which the agent may have repeated a password */
	public record Verdict(Result result, String text) {
	}

	/** Runs a script on the node that asks. */
	public interface Runner {
		NodeShell.Result run(String script) throws IOException;
	}

	private record Plug(String node, String name) {
	}

	private final FenceDevice device;
	private final String printOptions;
	private final List<String> running;
	private final List<String> joined;

	/**
	 * @param printOptions a command that prints the device's options as NAME=VALUE
	 * @param running      the cluster's names of the nodes that are known to be on
	 * @param joined       those of them that are in the cluster with this device, so that it has unfenced them
	 */
	public FenceQuery(FenceDevice device, String printOptions, List<String> running, List<String> joined) {
		this.device = device;
		this.printOptions = printOptions;
		this.running = running;
		this.joined = joined;
	}

	/** What {@link #ask} runs if the agent's metadata has a status action. */
	public List<String> commands(boolean isFirst) {
		List<Plug> plugs = plugs(running, isFirst);
		return plugs.isEmpty() ? List.of(command(device.monitorAction(), ""))
				: plugs.stream().map(this::status).toList();
	}

	/** @param isFirst whether to ask for all nodes. From a further node, one shows that it reaches the device. */
	public Verdict ask(String asker, boolean isFirst, Runner runner) throws IOException {
		if (device.needsFencer()) {
			// A last resort: when the monitor fails the fencer tries "list", which succeeds for a dead BMC.
			return unknown(asker, runner.run(twice("stonith_admin --query " + quote(device.id()))),
					"only Pacemaker can run its agent, or has its secret");
		}
		NodeShell.Result metadata = runner.run("echo action=metadata | " + agent());
		if (!metadata.isOk() || !metadata.output().contains("<action")) {
			return new Verdict(Result.FAILED, device + " cannot be asked from " + asker + " ("
					+ (metadata.isOk() ? "its agent does not describe itself" : metadata.lastWords())
					+ "). Check that " + device.agent() + " is installed there");
		}
		if (!hasAction(metadata, "status")) {
			return unknown(asker, monitor(runner), device.agent() + " has no status action");
		}
		List<String> targets = running.stream().filter(node -> !device.plugs(node).isEmpty()).toList();
		if (!device.namesTargets() && hasAction(metadata, "list")) {
			NodeShell.Result list = runner.run(twice(command("list", "")));
			if (!list.isOk()) {
				return silent(asker, list);
			}
			List<String> known = List.of(list.output().split("[\\s,;]+"));
			targets = targets.stream().filter(node -> known.stream().anyMatch(node::equalsIgnoreCase)).toList();
		}
		// A node gets its key, its switch port or its slot on an SBD disk only when it joins.
		boolean needsJoin = UNFENCES.matcher(metadata.output()).find() || device.agent().equals("fence_sbd");
		List<String> waiting = targets.stream().filter(node -> needsJoin && !joined.contains(node)).toList();
		return askPlugs(asker, plugs(targets.stream().filter(node -> !waiting.contains(node)).toList(), isFirst),
				waiting, runner);
	}

	private Verdict askPlugs(String asker, List<Plug> plugs, List<String> waiting, Runner runner) throws IOException {
		String notYet = "it can tell of " + WordList.of(waiting) + " only once the cluster uses it there";
		if (plugs.isEmpty()) {
			return unknown(asker, monitor(runner), waiting.isEmpty() ? "it is for none of the running nodes" : notYet);
		}
		for (Plug plug : plugs) {
			NodeShell.Result status = runner.run(twice(status(plug)));
			String target = plug.node() + (plug.name().equals(plug.node()) ? "" : " (plug " + plug.name() + ")");
			if (status.exit() == OFF) {
				return new Verdict(Result.FAILED, device + " reports " + target + " as off, although it is running ("
						+ status.lastWords() + "). Fencing could succeed without stopping it. Check that the address "
						+ "and plug are that node's, and that the login may read its state");
			}
			if (!status.isOk()) {
				return new Verdict(Result.FAILED, silent(asker, status).text() + ", and that it knows " + target);
			}
		}
		String text = device + " answers " + asker + ", and reports "
				+ WordList.of(plugs.stream().map(Plug::node).distinct().toList()) + " as on";
		return waiting.isEmpty() ? new Verdict(Result.ON, text) : new Verdict(Result.UNKNOWN, text + ", but " + notYet);
	}

	private List<Plug> plugs(List<String> nodes, boolean isAll) {
		return nodes.stream().filter(node -> !device.plugs(node).isEmpty()).limit(isAll ? nodes.size() : 1)
				.flatMap(node -> device.plugs(node).stream().map(name -> new Plug(node, name))).toList();
	}

	private static boolean hasAction(NodeShell.Result metadata, String action) {
		return Pattern.compile("<action\\s[^>]*name=[\"']" + action + "[\"']").matcher(metadata.output()).find();
	}

	private NodeShell.Result monitor(Runner runner) throws IOException {
		return runner.run(twice(command(device.monitorAction(), "")));
	}

	private Verdict unknown(String asker, NodeShell.Result monitor, String why) {
		return monitor.isOk() ? new Verdict(Result.UNKNOWN, device + " answers " + asker
				+ ", but whether it sees a running node as on is not known: " + why) : silent(asker, monitor);
	}

	private Verdict silent(String asker, NodeShell.Result result) {
		return new Verdict(Result.FAILED, device + " does not answer " + asker + " (" + result.lastWords()
				+ "). Check its address, password and network");
	}

	/** The fencer names the target in the same two ways; see make_args in Pacemaker's fencing library. */
	private String status(Plug plug) {
		String name = device.options().containsKey("nodename") ? "" : quote("nodename=" + plug.node()) + " ";
		return command("status",
				name + device.plugOption().map(option -> quote(option + "=" + plug.name()) + " ").orElse(""));
	}

	/** Without an action, an agent reboots. So it comes first, in case the input is cut short, and last, to win. */
	private String command(String action, String words) {
		return "{ echo action=" + action + "; " + printOptions + "; printf '%s\\n' " + words + "action=" + action
				+ "; } | " + agent();
	}

	private String agent() {
		return "PYTHONWARNINGS=ignore timeout 60 " + quote(device.agent());
	}

	/** Many PDUs take one login at a time, and the cluster's own monitor may be in. */
	private static String twice(String command) {
		return "query() { " + command + "; }\nif said=$(query 2> /dev/null); then printf '%s\\n' \"$said\"; "
				+ "else sleep 2; query; fi";
	}

	@Override
	public String toString() {
		return device.id();
	}
}
