package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The pcs commands for properties, defaults, nodes, fencing levels, tags, alerts and ACLs. */
final class PcsSettings {
	private final TextCib cib;
	private final CommandWords words;
	private final int line;

	PcsSettings(TextCib cib, CommandWords words) {
		this.cib = cib;
		this.words = words;
		line = words.line();
	}

	/** pcs 0.9 sets the attributes of a node with {@code --node}. */
	void property(Optional<String> node) {
		List<Pair> pairs;
		if (words.take("unset")) {
			pairs = words.names().stream().map(name -> new Pair(name, "", line)).toList();
		} else {
			words.expect("set");
			pairs = words.pairs();
		}
		words.end();
		cib.update(node.map(name -> cib.node(name, line)).orElse(cib.section("crm_config")),
				node.isPresent() ? "instance_attributes" : "cluster_property_set", pairs, IdStyle.PCS);
	}

	void defaults(String section) {
		if (!words.take("set")) {
			words.take("update");
			cib.update(cib.section(section), "meta_attributes", words.lastPairs(), IdStyle.PCS);
		} else if (words.take("create")) {
			Element set = new Element("meta_attributes", line).setAll(words.pairs());
			List<Pair> pairs = words.take("meta") ? words.pairs() : List.of();
			if (words.take("rule")) {
				PcsRules.fill(set.add("rule", words.line()).set("boolean-op", "and").set("score", "INFINITY"), words);
			}
			words.end();
			Pair.sorted(pairs).forEach(pair -> set.add(Element.pair(pair)));
			cib.requireFree(set.id());
			cib.add(section, set, IdStyle.PCS);
		} else if (words.take("update")) {
			Element set = cib.get(words.id("a set"), "meta_attributes");
			words.expect("meta");
			words.lastPairs().forEach(pair -> cib.update(set, pair, IdStyle.PCS));
		} else if (words.take("remove", "delete")) {
			words.names().stream().map(id -> cib.get(id, "meta_attributes")).toList().forEach(cib::remove);
		} else {
			throw words.expected("create, update or remove");
		}
	}

	void node() {
		String command = words.id("a command");
		if (command.matches("attribute|utilization")) {
			cib.update(cib.node(words.next("a node"), line), command.equals("attribute") ? "instance_attributes"
					: command,
					words.lastPairs(), IdStyle.PCS);
			return;
		}
		if (!command.matches("(?:un)?(?:standby|maintenance)")) {
			throw new NotUnderstood("\"" + command + "\" is not a pcs command that import reads");
		}
		Pair pair = new Pair(command.replaceFirst("^un", ""), command.startsWith("un") ? "" : "on", line);
		do {
			cib.update(cib.node(words.next("the name of a node"), line), "instance_attributes", List.of(pair),
					IdStyle.PCS);
		} while (words.hasMore());
	}

	void level() {
		if (words.take("add")) {
			String index = words.next("a level");
			Element level = level(index, words.next("a node"), line);
			level.set("devices", words.next("a fence device") + words.names().stream().map(device -> "," + device)
					.collect(Collectors.joining()));
			cib.add("fencing-topology", level.setAll(words.lastPairs()), IdStyle.PCS);
			return;
		}
		boolean clear = words.take("clear");
		if (!clear && !words.take("remove", "delete")) {
			throw words.expected("add, remove or clear");
		}
		String index = clear ? "" : words.next("a level");
		List<String> names = new ArrayList<>();
		words.rest().forEach(word -> names.addAll(List.of(word.text().replaceFirst("^\\w++%", "").split(","))));
		names.removeAll(List.of("target", "stonith"));
		List.copyOf(cib.section("fencing-topology").children()).stream()
				.filter(level -> clear || level.get("index").equals(index))
				.filter(level -> List.of((level.get("devices") + "," + level.get("target") + level.get("target-pattern")
				+ ","
						+ level.get("target-attribute") + "=" + level.get("target-value")).split(","))
						.containsAll(names))
				.forEach(cib::remove);
	}

	/** The target is {@code [node%]NAME}, {@code regexp%PATTERN} or {@code attrib%NAME=VALUE}. */
	static Element level(String index, String target, int line) {
		if (!index.matches("[0-9]{1,2}")) {
			throw new NotUnderstood("expected the number of a level");
		}
		Element level = new Element("fencing-level", line).set("index", index);
		String value = target.replaceFirst("^(?:node|regexp|attrib)%", "");
		if (target.startsWith("attrib%") && value.indexOf('=') > 0) {
			Pair attribute = new Word(value, line).pair();
			return level.set("target-attribute", attribute.name()).set("target-value", attribute.value());
		}
		return level.set(target.startsWith("regexp%") ? "target-pattern" : "target", value);
	}

	void tag() {
		if (words.take("remove", "delete")) {
			words.names().stream().map(id -> cib.get(id, "tag")).toList().forEach(cib::remove);
			return;
		}
		words.expect("create");
		Element tag = new Element("tag", line).set("id", words.id("the ID of the tag"));
		cib.requireFree(tag.id());
		do {
			tag.add("obj_ref", line).set("id", words.id("a resource"));
		} while (words.hasMore());
		cib.add("tags", tag, IdStyle.PCS);
	}

	void alert() {
		boolean recipient = words.take("recipient");
		if (words.take("remove", "delete")) {
			words.names().stream().map(id -> cib.get(id, "alert", "recipient")).toList().forEach(cib::remove);
			return;
		}
		words.expect(recipient ? "add" : "create");
		Optional<Element> alert = recipient ? Optional.of(cib.get(words.id("an alert"), "alert")) : Optional.empty();
		Element element = new Element(recipient ? "recipient" : "alert", line).setAll(words.pairs());
		while (words.at("options", "meta")) {
			String tag = words.next("").equals("meta") ? "meta_attributes" : "instance_attributes";
			Element set = element.insert(0, new Element(tag, line));
			Pair.sorted(words.pairs()).forEach(pair -> set.add(Element.pair(pair)));
		}
		words.end();
		cib.requireFree(element.id());
		cib.name(alert.orElseGet(() -> cib.section("alerts")).add(element), IdStyle.PCS);
	}

	void acl() {
		if (words.at("enable", "disable")) {
			Pair pair = new Pair("enable-acl", String.valueOf(words.take("enable")), line);
			cib.update(cib.section("crm_config"), "cluster_property_set", List.of(pair), IdStyle.PCS);
			return;
		}
		if (!words.at("role", "user", "group") || !words.peek(1).equals("create")) {
			throw new NotUnderstood("of the pcs acl commands, import reads only enable, disable and create");
		}
		Element element = new Element("acl_" + words.next("").replace("user", "target"), line);
		words.expect("create");
		element.set("id", words.next("a name")).setAll(words.pairs());
		while (element.is("acl_role") && words.at("read", "write", "deny")) {
			element.add("acl_permission", line).set("kind", words.next(""))
					.set(words.next("xpath or id").equals("id") ? "reference" : "xpath", words.next("a path or an ID"));
		}
		if (!element.is("acl_role")) {
			words.names().forEach(role -> element.add("role", line).set("id", role));
		}
		words.end();
		cib.add("acls", element, IdStyle.PCS);
	}
}
