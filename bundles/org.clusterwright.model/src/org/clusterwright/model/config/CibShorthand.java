package org.clusterwright.model.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;

/** What a design need not spell out in the CIB. An empty id stands for the one pcs would choose, and {@code agent} for class, provider and type. */
final class CibShorthand {
	private static final Set<String> USUAL_IDS = Set.of("cluster_property_set", "instance_attributes", "meta_attributes", "utilization", "nvpair", "op", "rule",
			"expression", "date_expression", "rsc_expression", "op_expression", "date_spec", "duration", "resource_set", "recipient");
	private static final Set<String> WITH_AGENT = Set.of("primitive", "template", "lrm_resource");
	private static final List<String> AGENT = List.of("class", "provider", "type");
	private static final Pattern NOT_IN_ID = Pattern.compile("[^\\p{L}\\p{N}_.-]");

	private CibShorthand() {
	}

	static boolean hasUsualId(String tag) {
		return USUAL_IDS.contains(tag);
	}

	static void shorten(ConfigElement root) {
		ids(root, "", (id, usual) -> id.equals(usual) ? "" : id);
		root.all().filter(e -> WITH_AGENT.contains(e.tag())).forEach(CibShorthand::joinAgent);
	}

	static void expand(ConfigElement root) {
		ids(root, "", (id, usual) -> id.isEmpty() ? usual : id);
		root.all().filter(e -> WITH_AGENT.contains(e.tag()) && e.value("agent").isPresent()).forEach(CibShorthand::splitAgent);
	}

	/** {@code owner} is the full id of the parent, or of the nearest element above it that has one. */
	private static void ids(ConfigElement parent, String owner, BinaryOperator<String> rewrite) {
		Map<String, Integer> uses = new HashMap<>();
		for (ConfigElement child : parent.children()) {
			String id = child.tag().equals("operations") ? owner : child.value("id").orElse(child.tag());
			if (hasUsualId(child.tag())) {
				String first = NOT_IN_ID.matcher(usualId(parent, owner, child)).replaceAll("");
				int use = uses.merge(first, 1, Integer::sum);
				String usual = use == 1 ? first : first + "-" + (use - 1);
				child.attributes().computeIfPresent("id", (name, value) -> value.map(v -> rewrite.apply(v, usual)));
				id = id.isEmpty() ? usual : id;
			}
			ids(child, id, rewrite);
		}
	}

	private static String usualId(ConfigElement parent, String owner, ConfigElement element) {
		String name = element.value("name").orElse("");
		if (parent.tag().equals("node") || parent.tag().equals("transient_attributes")) {
			return (parent.tag().equals("node") ? "nodes-" : "status-") + owner + (element.tag().equals("utilization") ? "-utilization" : "");
		}
		return switch (element.tag()) {
			case "cluster_property_set" -> "cib-bootstrap-options";
			case "nvpair" -> owner + "-" + name;
			case "op" -> owner + "-" + name + "-interval-" + element.value("interval").orElse("0s");
			case "expression", "date_expression" -> owner + "-expr";
			case "resource_set" -> owner + "_set";
			default -> owner + "-" + element.tag();
		};
	}

	private static void joinAgent(ConfigElement element) {
		Map<String, String> parts = new LinkedHashMap<>();
		AGENT.forEach(part -> element.value(part).ifPresent(value -> parts.put(part, value)));
		String agent = String.join(":", parts.values());
		if (parts.size() > 1 && parts(agent).equals(parts)) {
			Origin origin = element.attributes().get("type").origin();
			rebuild(element, (name, value) -> {
				boolean part = AGENT.contains(name);
				element.set(part ? "agent" : name, part ? new Effective<>(agent, origin) : value);
			});
		}
	}

	private static void splitAgent(ConfigElement element) {
		rebuild(element, (name, value) -> {
			if (name.equals("agent")) {
				Map<String, String> parts = parts(value.value());
				AGENT.stream().filter(parts::containsKey).forEach(part -> element.attributes().putIfAbsent(part, value.map(v -> parts.get(part))));
			} else {
				element.set(name, value);
			}
		});
	}

	/** Only OCF agents have a provider; the name of a systemd unit may contain a colon. */
	private static Map<String, String> parts(String agent) {
		String[] parts = agent.split(":", agent.startsWith("ocf:") ? 3 : 2);
		return switch (parts.length) {
			case 3 -> Map.of("class", parts[0], "provider", parts[1], "type", parts[2]);
			case 2 -> Map.of("class", parts[0], "type", parts[1]);
			default -> Map.of("type", agent);
		};
	}

	/** Keeps the order of the attributes. */
	private static void rebuild(ConfigElement element, BiConsumer<String, Effective<String>> put) {
		Map<String, Effective<String>> before = new LinkedHashMap<>(element.attributes());
		element.attributes().clear();
		before.forEach(put);
	}
}
