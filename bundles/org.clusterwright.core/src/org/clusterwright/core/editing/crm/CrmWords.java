package org.clusterwright.core.editing.crm;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.xml.XmlTree.Element;

/** crmsh's words for one element of a CIB. */
final class CrmWords {
	private static final String SETS = "instance_attributes meta_attributes utilization";
	private static final Pattern BARE = Pattern.compile("[\\w.,+-]+");
	private static final Pattern UNQUOTABLE = Pattern.compile("[\"\\\\\\p{Cntrl}]");
	/** The attributes and children that have words, besides the ID. */
	private static final Map<String, Set<String>> PARTS = Map.ofEntries(
			parts("node", "uname"), parts("primitive", "class provider type operations " + SETS),
			parts("group", "primitive meta_attributes"), parts("clone", "primitive group meta_attributes"),
			parts("operations", "op"), parts("op", "name interval timeout role on-fail start-delay"),
			parts("instance_attributes", "nvpair"), parts("meta_attributes", "nvpair"), parts("utilization", "nvpair"),
			parts("cluster_property_set", "nvpair"), parts("nvpair", "name value"),
			parts("fencing-topology", "fencing-level"), parts("fencing-level", "index target devices"),
			parts("rsc_location", "rsc node score resource-discovery role rule"),
			parts("rule", "score role boolean-op expression"), parts("expression", "attribute operation value type"),
			parts("rsc_order", "first first-action then then-action kind symmetrical"),
			parts("rsc_colocation", "rsc rsc-role with-rsc with-rsc-role score"));

	private CrmWords() {
	}

	private static Map.Entry<String, Set<String>> parts(String tag, String names) {
		return Map.entry(tag, Set.of(("id " + names).split(" ")));
	}

	static boolean canSay(Element element) {
		Set<String> known = PARTS.getOrDefault(element.name(), Set.of());
		boolean isComplete = switch (element.name()) {
			case "fencing-topology" -> isNumberedInOrder(element.elements());
			case "rsc_colocation", "rule" -> element.attribute("score").isPresent();
			case "nvpair" -> element.attribute("value").isPresent();
			default -> !known.isEmpty() && (!known.contains("nvpair") || !element.elements().isEmpty());
		};
		return isComplete && element.attributes().stream()
				.allMatch(one -> known.contains(one.name()) && !UNQUOTABLE.matcher(one.value()).find())
				&& element.elements().stream().allMatch(child -> known.contains(child.name())
						// A member has a statement of its own, which may be XML.
						&& (child.name().equals("primitive") || canSay(child)));
	}

	/** crmsh numbers the levels of each node from 1. */
	private static boolean isNumberedInOrder(List<Element> levels) {
		String target = "";
		int index = 0;
		for (Element level : levels) {
			index = value(level, "target").equals(target) ? index + 1 : 1;
			target = value(level, "target");
			if (!value(level, "index").equals(String.valueOf(index))) {
				return false;
			}
		}
		return index > 0;
	}

	static List<Element> members(Element resource) {
		return resource.elements().stream()
				.filter(child -> child.name().equals("primitive") || child.name().equals("group")).toList();
	}

	/** What follows the keyword of a statement, without its children. */
	static String head(Element element) {
		return switch (element.name()) {
			case "node" -> words(element, " {id}:", " {uname}");
			case "primitive" -> words(element, " {id}", " {class}", ":{provider}") + ":" + value(element, "type");
			case "group", "clone" -> Stream.concat(Stream.of(element), members(element).stream())
					.map(one -> words(one, " {id}")).collect(Collectors.joining());
			case "rsc_location" -> words(element, " {id}", " {rsc}", " role={role}",
					" resource-discovery={resource-discovery}", " {score}:", " {node}");
			case "rsc_order" -> words(element, " {id}", " {kind}:", " {first}", ":{first-action}", " {then}",
					":{then-action}", " symmetrical={symmetrical}");
			case "rsc_colocation" -> words(element, " {id}", " {score}:", " {rsc}", ":{rsc-role}", " {with-rsc}",
					":{with-rsc-role}");
			case "fencing-topology" -> "";
			default -> words(element, " {id}:");
		};
	}

	/** An element inside a statement, without its children. */
	static String clause(Element element) {
		return switch (element.name()) {
			case "instance_attributes" -> "params";
			case "meta_attributes" -> "meta";
			case "nvpair" -> value(element, "name") + words(element, "={value}");
			case "op" -> words(element, "op {name}", " interval={interval}", " timeout={timeout}", " role={role}",
					" on-fail={on-fail}", " start-delay={start-delay}");
			case "rule" -> "rule" + words(element, " $role={role}", " {score}:");
			case "expression" -> element.attribute("value").isEmpty()
					? words(element, "{operation} ") + value(element, "attribute")
					: value(element, "attribute") + " " + words(element, "{type}:", "{operation}", " {value}");
			default -> element.name();
		};
	}

	static String value(Element element, String attribute) {
		return element.attribute(attribute).orElse("");
	}

	/** Each pattern names an attribute in braces, and is left out if the element lacks that. */
	private static String words(Element element, String... patterns) {
		StringBuilder words = new StringBuilder();
		for (String pattern : patterns) {
			String name = pattern.substring(pattern.indexOf('{') + 1, pattern.indexOf('}'));
			element.attribute(name).map(value -> name.equals("score") ? value.replace("INFINITY", "inf") : value)
					.ifPresent(value -> words.append(pattern.replace("{" + name + "}",
							BARE.matcher(value).matches() ? value : "\"" + value + "\"")));
		}
		return words.toString();
	}
}
