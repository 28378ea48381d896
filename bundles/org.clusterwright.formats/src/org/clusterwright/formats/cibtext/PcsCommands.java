package org.clusterwright.formats.cibtext;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

import org.clusterwright.model.guesses.ImportGuess;

/** One pcs command. Commands on a file, with {@code -f}, change the same CIB as those on the cluster. */
final class PcsCommands {
	private static final Pattern LEAVE_ALONE = Pattern.compile("|(?:status|help|pcsd|client|host|dr|qdevice)(?: .*+)?"
			+ "|cluster config(?: show.*+)?|quorum device status.*+|stonith sbd (?:watchdog .*+|device message)"
			+ "|config(?: (?:show|backup|export|checkpoint(?: view| diff|$)).*+| checkpoint)?"
			+ "|cluster (?:auth|start|stop|enable|disable|status|sync|verify|report|kill|corosync|reload|pcsd-status"
			+ "|cib-upgrade)(?: .*+)?"
			+ "|(?:resource|stonith|constraint|property|node|tag|alert|acl|quorum)"
			+ "(?: (?:location|order|colocation|ticket|level|group|defaults|op defaults|attribute|utilization|sbd))?"
			+ "(?: (?:show|config|list|status|describe|verify|ref|help)(?: .*+)?)?"
			+ "|(?:resource|stonith) (?:cleanup|refresh|restart|failcount|agents|standards|providers|relations|history"
			+ "|fence|confirm|debug-\\w++)(?: .*+)?|quorum (?:unblock|expected-votes)(?: .*+)?");

	private final TextCib cib;
	private final ClusterNodes nodes;
	private final PcsCorosync corosync;
	/** The files that were changed and not pushed, each with the line of its first change. */
	private final Map<String, Integer> unpushed = new LinkedHashMap<>();
	private String last = "";
	private boolean hasActed;

	PcsCommands(TextCib cib, ClusterNodes nodes) {
		this.cib = cib;
		this.nodes = nodes;
		corosync = new PcsCorosync(cib.corosync(), nodes);
	}

	/** The first words of the latest command, which tell what its output is. */
	String last() {
		return last;
	}

	/** Whether a command has had an effect, if only on the commands after it. */
	boolean hasActed() {
		return hasActed;
	}

	/** Returns whether the command changes the configuration. */
	boolean run(CommandWords all) {
		PcsOptions options = new PcsOptions(all);
		CommandWords words = options.words();
		int line = words.line();
		String start = String.join(" ", words.peek(), words.peek(1), words.peek(2), words.peek(3)).strip();
		last = start;
		if (start.matches("(?:host|cluster) auth .*+")) {
			words.next("");
			words.next("");
			corosync.auth(words);
			hasActed = true;
			return false;
		}
		if (options.has("--help") || options.has("-h") || LEAVE_ALONE.matcher(start).matches()) {
			return false;
		}
		hasActed |= !start.matches("cluster cib(?: .*+)?");
		if (start.equals("cluster destroy") && cib.root().all().stream().allMatch(e -> e.line() == Element.NO_LINE)) {
			return false;
		}
		if (start.matches("cluster cib(?:-push)?(?: .*+)?")) {
			if (start.startsWith("cluster cib-push")) {
				words.rest().forEach(word -> unpushed.remove(word.text()));
			}
			return false;
		}
		change(options, new PcsSettings(cib, words));
		options.value("-f").ifPresent(file -> unpushed.putIfAbsent(file, line));
		return true;
	}

	private void change(PcsOptions options, PcsSettings settings) {
		CommandWords words = options.words();
		String command = words.id("a command");
		switch (command) {
			case "resource", "stonith" -> {
				if (words.take("defaults")) {
					settings.defaults("rsc_defaults");
				} else if (words.peek(1).equals("defaults") && words.take("op") && words.take("defaults")) {
					settings.defaults("op_defaults");
				} else if (words.take("level")) {
					settings.level();
				} else if (words.take("sbd")) {
					cib.sbd().run(options);
				} else {
					new PcsResources(cib, options).run(command.equals("stonith"));
				}
			}
			case "constraint" -> new PcsConstraints(cib, options).run();
			case "property" -> settings.property(options.value("--node"));
			case "node" -> settings.node();
			case "cluster" -> cluster(options, settings);
			case "tag" -> settings.tag();
			case "alert" -> settings.alert();
			case "acl" -> settings.acl();
			case "quorum" -> corosync.quorum(words);
			default -> throw new NotUnderstood("\"" + command + "\" is not a pcs command that import reads");
		}
	}

	private void cluster(PcsOptions options, PcsSettings settings) {
		CommandWords words = options.words();
		if (words.take("setup")) {
			nodes.name(options.value("--name").orElseGet(() -> words.next("the name of the cluster")), words.line());
			corosync.setup(options);
		} else if (words.peek(1).equals("update") && words.take("config") && words.take("update")) {
			corosync.update(words);
		} else if (words.take("link")) {
			corosync.link(words);
		} else if (words.at("standby", "unstandby")) {
			settings.node();
		} else if (words.peek(1).equals("add") && words.take("node") && words.take("add")) {
			corosync.addNode(words);
		} else if (words.peek(1).matches("remove|delete") && words.take("node") && words.take("remove", "delete")) {
			words.names().forEach(cib::removeNode);
		} else {
			throw new NotUnderstood("import does not read this pcs cluster command");
		}
	}

	void finish() {
		unpushed.forEach((file, line) -> cib.remarks().guess(line, ImportGuess.PUSHED, "the text does not push "
				+ file + " to the cluster; its changes were imported all the same"));
	}
}
