package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** crmsh's statements that define resources. */
final class CrmResources {
	/** The other pairs of an operation are parameters for the agent. */
	static final Set<String> OPERATION_ATTRIBUTES = Set.of("id", "name", "interval", "timeout", "description",
			"start-delay", "interval-origin", "enabled", "record-pending", "role", "on-fail", "requires");
	private static final Map<String, String> SETS = Map.of("params", "instance_attributes", "meta", "meta_attributes",
			"utilization", "utilization");
	private static final Pattern DESCRIPTION = Pattern.compile("(?s)description=(.++)");

	private record Contents(Element container, List<String> members) {
	}

	private final TextCib cib;
	/** A file for {@code crm configure load} may name a resource before it defines it. */
	private final List<Contents> waiting = new ArrayList<>();

	CrmResources(TextCib cib) {
		this.cib = cib;
	}

	static void description(Element element, CommandWords words) {
		words.take(DESCRIPTION).ifPresent(m -> element.set("description", m.group(1)));
	}

	void primitive(String tag, CommandWords words) {
		Element resource = new Element(tag, words.line()).set("id", words.id("the ID of the resource"));
		String agent = words.next("an agent");
		if (agent.startsWith("@")) {
			resource.set("template", agent.substring(1));
		} else {
			Agents.assign(resource, agent, cib.remarks());
		}
		description(resource, words);
		if (words.atPair() || words.at("rule") || words.peek().matches("@.++|[0-9]++:")) {
			resource.add(CrmAttributes.set("instance_attributes", words));
		}
		while (words.hasMore()) {
			if (words.take("operations")) {
				Element operations = resource.part("operations", words.line());
				words.take(CrmAttributes.ID).ifPresent(id -> operations.set(id.group(1), id.group(2)));
			} else if (words.take("op")) {
				resource.part("operations", words.line()).add(operation(words));
			} else {
				set(resource, words);
			}
		}
		cib.define("resources", resource, IdStyle.CRM);
	}

	private static void set(Element resource, CommandWords words) {
		if (!SETS.containsKey(words.peek())) {
			throw words.expected("NAME=VALUE, params, meta or op");
		}
		resource.add(CrmAttributes.set(SETS.get(words.next("")), words));
	}

	private static Element operation(CommandWords words) {
		Element operation = new Element("op", words.line()).set("name", words.id("an action such as monitor"));
		for (Pair pair : words.pairs()) {
			if (OPERATION_ATTRIBUTES.contains(pair.name().replaceFirst("^\\$", ""))) {
				operation.set(new Pair(pair.name().replaceFirst("^\\$", ""), pair.value(), pair.line()));
			} else {
				operation.part("instance_attributes", pair.line()).add(Element.pair(pair));
			}
		}
		operation.set("interval", operation.has("interval") ? null : "0");
		while (words.at("op_params", "op_meta")) {
			String tag = words.next("").equals("op_meta") ? "meta_attributes" : "instance_attributes";
			operation.add(CrmAttributes.set(tag, words));
		}
		return operation;
	}

	/** {@code monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]}. */
	void monitor(CommandWords words) {
		String[] target = words.next("a resource").split(":", 2);
		String[] times = words.next("an interval").split(":", 2);
		words.end();
		Element operation = cib.get(target[0], "primitive").part("operations", words.line()).add("op", words.line());
		operation.set("name", "monitor").set("role", target.length > 1 ? target[1] : null).set("interval", times[0])
				.set("timeout", times.length > 1 ? times[1] : null);
		cib.name(operation, IdStyle.CRM);
	}

	void container(String tag, CommandWords words) {
		Element container = new Element(tag, words.line()).set("id", words.id("the ID of the " + tag));
		List<String> members = tag.equals("group") ? words.names("params", "meta") : List.of(words.id("a resource"));
		if (members.isEmpty()) {
			throw words.expected("a resource");
		}
		description(container, words);
		if (words.atPair()) {
			container.add(CrmAttributes.set("instance_attributes", words));
		}
		while (words.hasMore()) {
			set(container, words);
		}
		define(container, members);
	}

	void bundle(CommandWords words) {
		Element bundle = new Element("bundle", words.line()).set("id", words.id("the ID of the bundle"));
		List<String> members = new ArrayList<>();
		description(bundle, words);
		while (words.hasMore()) {
			if (words.take("primitive")) {
				members.add(words.id("a resource"));
			} else if (words.at("docker", "podman", "rkt", "network", "storage")) {
				Element part = bundle.part(words.next(""), words.line()).setAll(words.pairs());
				while (words.at("port-mapping", "storage-mapping")) {
					part.add(words.next(""), words.line()).setAll(words.pairs());
				}
			} else {
				set(bundle, words);
			}
		}
		define(bundle, members);
	}

	private void define(Element container, List<String> members) {
		cib.find(container.id()).filter(old -> old.is(container.tag())).ifPresent(old -> {
			old.members().forEach(cib.section("resources")::add);
		});
		cib.define("resources", container, IdStyle.CRM);
		Contents contents = new Contents(container, members);
		if (members.stream().allMatch(id -> cib.find(id).isPresent())) {
			fill(contents);
		} else {
			waiting.add(contents);
		}
	}

	private void fill(Contents contents) {
		Element container = contents.container();
		for (String id : contents.members()) {
			Optional<Element> member = cib.find(id)
					.filter(found -> found.is("primitive") || found.is("group") && container.is("clone", "master"));
			if (member.isEmpty() || member.get().parent().isResource()) {
				cib.remarks().leaveOut(container.line(), container.line(), container.id() + " was imported without "
						+ id + member.map(found -> ", which is in " + found.parent().id() + " already")
								.orElse(", because the text defines no such resource"));
			} else {
				container.add(member.get());
			}
		}
		if (container.members().isEmpty() && !container.is("bundle")) {
			new ResourceEdits(cib, IdStyle.CRM).delete(container);
		}
	}

	/** Groups first, because a clone may hold one. */
	void finish() {
		waiting.sort(Comparator.comparing(contents -> !contents.container().is("group")));
		waiting.stream().filter(contents -> cib.contains(contents.container())).forEach(this::fill);
	}
}
