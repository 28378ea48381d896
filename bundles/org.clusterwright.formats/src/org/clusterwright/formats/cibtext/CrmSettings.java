package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** crmsh's statements for nodes, properties, defaults, fencing levels, tags, alerts and ACLs. */
final class CrmSettings {
	private static final Pattern NODE_ID = Pattern.compile("\\$id=(.++)|([\\w.-]++):");
	private static final Pattern NODE = Pattern.compile("(\\w[\\w.-]*+)(?::(normal|member|ping|remote))?");
	private static final Pattern TARGET = Pattern.compile("attr:([^=]++)=(.++)|pattern:(.++)|([^:]++):");
	private static final Pattern PERMISSION = Pattern
			.compile("(xpath|ref|reference|tag|type|attribute|attr):(.++)");
	private static final String PAIR_PATH = "/nvpair[@name='%s']";
	/** What crmsh prints for certain paths: the steps, each for one more argument. */
	private static final Map<String, List<String>> SHORTCUTS = Map.of("cib", List.of("/cib"),
			"status", List.of("/cib/status"),
			"meta", List.of("", "//primitive[@id='%s']/meta_attributes", PAIR_PATH),
			"params", List.of("", "//primitive[@id='%s']/instance_attributes", PAIR_PATH),
			"utilization", List.of("", "//primitive[@id='%s']/utilization"),
			"location", List.of("", "//rsc_location[@id='cli-prefer-%s' and @rsc='%s']"),
			"property", List.of("//crm_config/cluster_property_set", PAIR_PATH),
			"nodeattr", List.of("//nodes/node/instance_attributes", PAIR_PATH),
			"nodeutil", List.of("//nodes/node/utilization", "[@uname='%s']"),
			"node", List.of("//nodes/node", "[@uname='%s']"));
	private static final Map<String, String> PERMISSION_ATTRIBUTES = Map.of("ref", "reference", "tag", "object-type",
			"type", "object-type", "attr", "attribute");

	private final TextCib cib;
	/** Levels without a target, which are for every node. */
	private final List<Word> levelsOfAll = new ArrayList<>();

	CrmSettings(TextCib cib) {
		this.cib = cib;
	}

	void node(CommandWords words) {
		Element read = new Element("node", words.line());
		Optional<String> id = words.take(NODE_ID).map(m -> m.group(m.group(1) == null ? 2 : 1));
		MatchResult name = words.take(NODE).orElseThrow(() -> words.expected("the name of a node"));
		read.set("id", id.orElse(name.group(1))).set("type", name.group(2));
		CrmResources.description(read, words);
		while (words.at("attributes", "utilization") || words.atPair()) {
			String tag = words.take("utilization") ? "utilization" : "instance_attributes";
			words.take("attributes");
			read.add(CrmAttributes.set(tag, words));
		}
		words.end();
		Element node = cib.node(name.group(1), read.line());
		List.copyOf(node.children()).forEach(cib::remove);
		node.attributes().putAll(read.attributes());
		List.copyOf(read.children()).forEach(node::add);
		cib.name(node, IdStyle.CRM);
	}

	/** The pairs join those that the set has already. */
	void options(String section, String usualId, CommandWords words) {
		String tag = section.equals("crm_config") ? "cluster_property_set" : "meta_attributes";
		Optional<String> id = words.take(NODE_ID).map(m -> m.group(m.group(1) == null ? 2 : 1));
		Element read = CrmAttributes.set(tag, words);
		words.end();
		read.set("id", read.has("id-ref") ? null : id.orElse(usualId));
		Optional<Element> old = cib.find(read.id()).filter(found -> found.is(tag));
		if (old.isEmpty() || read.child("rule").isPresent()) {
			cib.define(section, read, IdStyle.CRM);
		} else {
			read.children().forEach(pair -> cib.update(old.get(), pair.asPair(), IdStyle.CRM));
		}
	}

	void levels(CommandWords words) {
		List.copyOf(cib.section("fencing-topology").children()).forEach(cib::remove);
		levelsOfAll.clear();
		Map<String, Integer> counts = new HashMap<>();
		MatchResult target = null;
		while (words.hasMore()) {
			target = words.take(TARGET).orElse(target);
			Word devices = new Word(words.peek(), words.line());
			words.next("fence devices");
			if (target == null) {
				levelsOfAll.add(devices);
			} else {
				cib.add("fencing-topology", level(devices, counts.merge(target.group(), 1, Integer::sum))
						.set("target", target.group(4)).set("target-pattern", target.group(3))
						.set("target-attribute", target.group(1)).set("target-value", target.group(2)), IdStyle.CRM);
			}
		}
	}

	private static Element level(Word devices, int index) {
		return new Element("fencing-level", devices.line()).set("index", String.valueOf(index)).set("devices",
				devices.text());
	}

	/** Call this once the nodes are known. */
	void finish() {
		List<Element> nodes = cib.section("nodes").children();
		if (nodes.isEmpty() || (long) nodes.size() * levelsOfAll.size() > 10_000) {
			levelsOfAll.forEach(devices -> cib.remarks().leaveOut(devices.line(), devices.line(),
					"these levels are for every node, but the text names none, or too many"));
			return;
		}
		for (Element node : nodes) {
			for (int i = 0; i < levelsOfAll.size(); i++) {
				cib.add("fencing-topology", level(levelsOfAll.get(i), i + 1).set("target", node.get("uname")),
						IdStyle.CRM);
			}
		}
	}

	void tag(CommandWords words) {
		Element tag = new Element("tag", words.line()).set("id", words.id("the ID of the tag").replaceFirst(":$", ""));
		do {
			tag.add("obj_ref", words.line()).set("id", words.id("a resource"));
		} while (words.hasMore());
		cib.define("tags", tag, IdStyle.CRM);
	}

	void alert(CommandWords words) {
		Element alert = new Element("alert", words.line()).set("id", words.id("the ID of the alert"));
		CrmResources.description(alert.set("path", words.next("a path")), words);
		alertSets(alert, words);
		for (int recipients = 1; words.hasMore(); alertSets(alert, words)) {
			if (words.take("select")) {
				select(alert.add("select", words.line()), words);
				continue;
			}
			words.expect("to");
			boolean braces = words.take("{");
			Element recipient = alert.add("recipient", words.line()).set("id", alert.id() + "-recipient-"
					+ recipients++);
			CrmResources.description(recipient.set("value", words.next("a recipient")), words);
			alertSets(recipient, words);
			if (braces) {
				words.expect("}");
			}
		}
		cib.define("alerts", alert, IdStyle.CRM);
	}

	private static void alertSets(Element owner, CommandWords words) {
		while (words.at("attributes", "meta")) {
			String tag = words.next("").equals("meta") ? "meta_attributes" : "instance_attributes";
			owner.add(CrmAttributes.set(tag, words));
		}
	}

	private static void select(Element select, CommandWords words) {
		while (words.at("nodes", "fencing", "resources") || words.at("attributes") && words.peek(1).equals("{")) {
			Element kind = select.add("select_" + words.next(""), words.line());
			if (words.take("{")) {
				words.names("}").forEach(name -> kind.add("attribute", words.line()).set("name", name));
				words.expect("}");
			}
		}
	}

	void role(CommandWords words) {
		Element role = new Element("acl_role", words.line()).set("id", words.id("the ID of the role"));
		CrmResources.description(role, words);
		while (words.at("read", "write", "deny")) {
			Element permission = role.add("acl_permission", words.line()).set("kind", words.next(""));
			words.take(NODE_ID).ifPresent(m -> permission.set("id", m.group(m.group(1) == null ? 2 : 1)));
			CrmResources.description(permission, words);
			do {
				words.take(PERMISSION).ifPresentOrElse(
						m -> permission.set(PERMISSION_ATTRIBUTES.getOrDefault(m.group(1), m.group(1)), m.group(2)),
						() -> permission.set("xpath", shortcut(words)));
			} while (words.hasMore() && !words.at("read", "write", "deny"));
		}
		words.end();
		cib.define("acls", role, IdStyle.CRM);
	}

	private static String shortcut(CommandWords words) {
		String[] parts = words.peek().split(":", -1);
		List<String> steps = SHORTCUTS.getOrDefault(parts[0], List.of());
		if (parts.length > steps.size() || parts.length == 1 && steps.getFirst().isEmpty()) {
			throw words.expected("xpath:, ref: or type:");
		}
		words.next("");
		return IntStream.range(0, parts.length).mapToObj(i -> steps.get(i).replace("%s", parts[i]))
				.collect(Collectors.joining());
	}

	void user(String tag, CommandWords words) {
		Element user = new Element(tag, words.line()).set("id", words.next("a name"));
		words.names().forEach(role -> user.add("role", words.line()).set("id", role));
		words.end();
		cib.add("acls", user, IdStyle.CRM);
	}
}
