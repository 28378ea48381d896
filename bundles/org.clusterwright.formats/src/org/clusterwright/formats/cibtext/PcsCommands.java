package org.clusterwright.formats.cibtext;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

import org.clusterwright.formats.imports.ImportNote.Kind;

/** One pcs command. Commands on a file, with {@code -f}, change the same CIB as those on the cluster. */
final class PcsCommands {
	private static final Pattern LEAVE_ALONE = Pattern.compile("|(?:status|help|pcsd|client|host|dr)(?: .*+)?"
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
	/** The files that were changed and not pushed, each with the line of its first change. */
	private final Map<String, Integer> unpushed = new LinkedHashMap<>();

	PcsCommands(TextCib cib, ClusterNodes nodes) {
		this.cib = cib;
		this.nodes = nodes;
	}

	/** Returns whether the command changes the configuration. */
	boolean run(Words all) {
		PcsOptions options = new PcsOptions(all);
		Words words = options.words();
		int line = words.line();
		String start = String.join(" ", words.peek(), words.peek(1), words.peek(2), words.peek(3)).strip();
		if (start.matches("(?:host|cluster) auth .*+")) {
			words.next("");
			words.next("");
			words.rest().stream().filter(word -> !word.isPair()).forEach(nodes::mention);
			return false;
		}
		if (options.has("--help") || options.has("-h") || LEAVE_ALONE.matcher(start).matches()) {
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
		Words words = options.words();
		String command = words.id("a command");
		switch (command) {
			case "resource", "stonith" -> {
				if (words.take("defaults")) {
					settings.defaults("rsc_defaults");
				} else if (words.peek(1).equals("defaults") && words.take("op") && words.take("defaults")) {
					settings.defaults("op_defaults");
				} else if (words.take("level")) {
					settings.level();
				} else if (words.at("sbd")) {
					throw new NotUnderstood("this changes sbd's own file or disks; import that file, and the output "
							+ "of sbd dump");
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
			case "quorum" -> throw new NotUnderstood("this changes corosync.conf; import that file too");
			default -> throw new NotUnderstood("\"" + command + "\" is not a pcs command that import reads");
		}
	}

	private void cluster(PcsOptions options, PcsSettings settings) {
		Words words = options.words();
		if (words.take("setup")) {
			nodes.name(options.value("--name").orElseGet(() -> words.next("the name of the cluster")), words.line());
			addNodes(options);
		} else if (words.at("standby", "unstandby")) {
			settings.node();
		} else if (words.peek(1).equals("add") && words.take("node") && words.take("add")) {
			addNodes(options);
		} else if (words.peek(1).matches("remove|delete") && words.take("node") && words.take("remove", "delete")) {
			words.names().forEach(cib::removeNode);
		} else {
			throw new NotUnderstood("import does not read this pcs cluster command");
		}
	}

	private void addNodes(PcsOptions options) {
		Words words = options.words();
		boolean more = options.hasOther("--name", "--start", "--enable", "--force", "--wait", "--local", "-f");
		while (words.hasMore() && !words.at("transport", "totem", "quorum")) {
			int line = words.line();
			String node = words.next("");
			more |= node.contains("=") || node.contains(",");
			if (!node.contains("=")) {
				nodes.declare(new Word(node.split(",", 2)[0], line));
			}
		}
		if (more || words.hasMore()) {
			cib.remarks().note(words.line(), Kind.LEFT_OUT,
					"only the names were read, not the addresses and options of corosync; import corosync.conf too");
		}
	}

	void finish() {
		unpushed.forEach((file, line) -> cib.remarks().note(line, Kind.MISSING, "the text does not push " + file
				+ " to the cluster; its changes were imported all the same"));
	}
}
