package org.clusterwright.formats.cibtext;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One line of crmsh, at whichever of its levels it was typed. */
final class CrmCommands {
	private static final Set<String> LEAVE_ALONE = Set.of("", "commit", "verify", "show", "status", "end", "up", "back",
			"cd", "quit", "bye", "exit", "help", "ra", "cib", "history", "options", "ptest", "simulate", "refresh",
			"save",
			"cleanup", "restart", "reprobe", "failcount", "list", "locate", "report", "graph", "get_property", "ls");
	private static final Set<String> NODE_COMMANDS = Set.of("standby", "online", "maintenance", "ready", "attribute",
			"utilization", "delete", "show", "status", "fence", "clearstate", "list");

	private final TextCib cib;
	private final CrmResources resources;
	private final CrmSettings settings;
	private final ResourceEdits edits;

	CrmCommands(TextCib cib) {
		this.cib = cib;
		resources = new CrmResources(cib);
		settings = new CrmSettings(cib);
		edits = new ResourceEdits(cib, IdStyle.CRM);
	}

	/** Returns whether the command changes the configuration. */
	boolean run(CommandWords words) {
		while (words.peek().startsWith("-")) {
			if (words.at("-f", "--file")) {
				throw new NotUnderstood("this reads another file; import that one too");
			}
			if (words.next("").matches("-[cDH]")) {
				words.next("the value of an option");
			}
		}
		if (words.take("resource")) {
			return resource(words);
		}
		if (words.take("cluster")) {
			return cluster(words);
		}
		if (words.at("corosync") && words.peek(1).matches("show|status")) {
			return false;
		}
		if (words.at("node") && (words.remaining() == 1 || NODE_COMMANDS.contains(words.peek(1)))) {
			words.expect("node");
			return node(words);
		}
		words.take("configure", "conf", "config");
		return !LEAVE_ALONE.contains(words.peek()) && configure(words);
	}

	private boolean configure(CommandWords words) {
		String command = words.id("a command").toLowerCase(Locale.ROOT);
		switch (command) {
			case "primitive" -> resources.primitive(command, words);
			case "rsc_template" -> resources.primitive("template", words);
			case "group", "clone", "master" -> resources.container(command, words);
			case "ms" -> resources.container("master", words);
			case "bundle" -> resources.bundle(words);
			case "monitor" -> resources.monitor(words);
			case "location" -> constraint(CrmConstraints.location(words));
			case "colocation", "collocation" -> constraint(CrmConstraints.colocation(words));
			case "order" -> constraint(CrmConstraints.order(words));
			case "rsc_ticket" -> constraint(CrmConstraints.ticket(words));
			case "node" -> settings.node(words);
			case "property" -> settings.options("crm_config", "cib-bootstrap-options", words);
			case "rsc_defaults" -> settings.options(command, "rsc-options", words);
			case "op_defaults" -> settings.options(command, "op-options", words);
			case "fencing_topology", "fencing-topology" -> settings.levels(words);
			case "tag" -> settings.tag(words);
			case "alert" -> settings.alert(words);
			case "role" -> settings.role(words);
			case "acl_target", "acl_group" -> settings.user(command, words);
			case "xml" -> CrmXml.read(words.rest().stream().map(Word::text).collect(Collectors.joining(" ")),
					words.line(), cib);
			case "delete", "del", "rm" -> delete(words);
			case "rename" -> rename(cib.resource(words.id("a resource")), words.id("the new ID"));
			case "modgroup" -> modifyGroup(cib.get(words.id("a group"), "group"), words);
			case "edit" -> throw new NotUnderstood("the text does not show what was changed in the editor");
			case "load" -> throw new NotUnderstood("this reads another file; import that one too");
			default -> throw new NotUnderstood("\"" + command + "\" is not a crm command that import reads");
		}
		return true;
	}

	private void constraint(Element constraint) {
		cib.define("constraints", constraint, IdStyle.CRM);
	}

	private void delete(CommandWords words) {
		words.take("--force");
		for (String id : words.names()) {
			Element element = cib.find(id).orElseGet(() -> cib.resource(id));
			if (element.is("primitive")) {
				edits.delete(element);
			} else if (element.isResource()) {
				// crmsh hands the constraints on to the first member.
				element.members().stream().limit(1).forEach(member -> edits.redirect(id, member.id()));
				edits.dissolve(element);
			} else {
				cib.remove(element);
			}
		}
	}

	private void rename(Element resource, String id) {
		cib.requireFree(id);
		Element parent = resource.parent();
		int index = resource.index();
		cib.remove(resource);
		edits.redirect(resource.id(), id);
		cib.name(parent.insert(index, resource.set("id", id)), IdStyle.CRM);
	}

	private void modifyGroup(Element group, CommandWords words) {
		if (words.take("remove")) {
			Element member = cib.get(words.id("a resource"), "primitive");
			if (member.parent() != group || group.members().size() == 1) {
				throw new NotUnderstood(member.id() + " is not one of several members of " + group.id());
			}
			cib.section("resources").add(member);
			return;
		}
		words.expect("add");
		Element member = cib.get(words.id("a resource"), "primitive");
		Optional<String> before = words.take("before") ? Optional.of(words.id("a member")) : Optional.empty();
		Optional<String> after = words.take("after") ? Optional.of(words.id("a member")) : Optional.empty();
		edits.join(group, member, before, after);
	}

	private boolean resource(CommandWords words) {
		if (LEAVE_ALONE.contains(words.peek())) {
			return false;
		}
		String command = words.id("a command");
		Element resource = cib.resource(words.id("a resource"));
		int line = words.line();
		switch (command) {
			case "param" -> {
				return attribute(resource, "instance_attributes", words, IdStyle.PCS);
			}
			case "meta" -> {
				return attribute(resource, "meta_attributes", words, IdStyle.PCS);
			}
			case "utilization" -> {
				return attribute(resource, command, words, IdStyle.PCS);
			}
			case "start", "stop" -> Stream.concat(Stream.of(resource), words.names().stream().map(cib::resource))
					.toList()
					.forEach(each -> edits.meta(each, "target-role", command.equals("stop") ? "Stopped" : "Started",
					line));
			case "manage", "unmanage" -> edits.meta(resource, "is-managed", "" + command.equals("manage"), line);
			case "maintenance" -> edits.meta(resource, command, "" + !words.take("off", "false"), line);
			case "move", "migrate", "ban" -> {
				String node = words.next("a node, because the text does not say where the resource runs,");
				words.take("force");
				words.end();
				edits.pin(resource.id(), node, command.equals("ban"), "Started", line);
			}
			case "clear", "unmove", "unmigrate", "unban" -> edits.unpin(resource.id(), "");
			default -> throw new NotUnderstood("\"resource " + command + "\" is not a crm command that import reads");
		}
		return true;
	}

	/** {@code set NAME VALUE}, {@code delete NAME} or {@code show NAME}. Pacemaker names these as pcs does. */
	private boolean attribute(Element owner, String set, CommandWords words, IdStyle style) {
		if (words.take("show")) {
			return false;
		}
		boolean deleted = words.take("delete");
		if (!deleted) {
			words.expect("set");
		}
		Pair pair = new Pair(words.next("a name"), deleted ? "" : words.next("a value"), words.line());
		words.end();
		cib.update(owner, set, List.of(pair), style);
		return true;
	}

	private boolean node(CommandWords words) {
		if (words.at("", "show", "status", "fence", "clearstate", "list")) {
			return false;
		}
		String command = words.next("");
		String name = words.next("a node, because the text does not say where this ran,");
		if (command.equals("delete")) {
			cib.removeNode(name);
			return true;
		}
		Element node = cib.node(name, words.line());
		if (command.matches("attribute|utilization")) {
			return attribute(node, command.equals("attribute") ? "instance_attributes" : command, words, IdStyle.PCS);
		}
		if (words.take("reboot")) {
			return false;
		}
		Pair pair = new Pair(command.matches("standby|online") ? "standby" : "maintenance",
				command.matches("standby|maintenance") ? "on" : "off", words.line());
		cib.update(node, "instance_attributes", List.of(pair), IdStyle.PCS);
		return true;
	}

	private boolean cluster(CommandWords words) {
		if (words.at("init", "join", "add", "remove", "rename", "geo_init", "geo_join")) {
			throw new NotUnderstood("this sets up corosync, and the text does not show how; import corosync.conf too");
		}
		return false;
	}

	void finishResources() {
		resources.finish();
	}

	void finishLevels() {
		settings.finish();
	}
}
