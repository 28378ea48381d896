package org.clusterwright.formats.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.catalog.AgentSection;
import org.clusterwright.model.effective.Secrets;

/**
 * An agent's OCF metadata as entries of the {@link AgentSection}. Anybody may have written the metadata, so only plain
 * names and short, plain texts are taken from it.
 */
final class AgentDescription {
	private static final int MOST_ENTRIES = 200;
	private static final int LONGEST_TEXT = 120;
	private static final String NAME = "\\w[\\w.-]{0,63}";
	private static final String ACTIONS = "start|stop|monitor|promote|demote|notify|reload|reload-agent|migrate_to"
			+ "|migrate_from";

	private final Element root;
	private final boolean fences;

	private AgentDescription(Element root, boolean fences) {
		this.root = root;
		this.fences = fences;
	}

	/** Absent unless the metadata is whole: with a part of it, real parameters would be called unknown. */
	static Optional<AgentDescription> read(String agent, String xml) {
		return new XmlParser().read(xml).tree().stream().filter(Element.class::isInstance).map(Element.class::cast)
				.filter(root -> root.name().equals("resource-agent") && isWhole(root)).findFirst()
				.map(root -> new AgentDescription(root, agent.startsWith("stonith:")))
				.filter(found -> found.children("parameters", "parameter").count() <= MOST_ENTRIES);
	}

	/** Help texts often hold a stray {@code <word>}, which does no harm. */
	private static boolean isWhole(Element root) {
		return !root.close().isEmpty() && root.elements("parameters").stream()
				.flatMap(list -> list.body().stream()).noneMatch(piece -> piece instanceof XmlTree.Other
						|| piece instanceof Element parameter && parameter.element("parameter").isPresent());
	}

	/** All that the agent says. */
	List<String> entries() {
		List<String> entries = new ArrayList<>();
		entries.add("# " + root.attribute("shortdesc").map(AgentDescription::plain).filter(text -> !text.isEmpty())
				.or(() -> help(root)).orElse("An agent on the nodes"));
		entries.addAll(parameters().values());
		children("actions", "action").filter(action -> !fences && action.attribute("name").orElse("").matches(ACTIONS))
				.map(AgentDescription::operation).distinct().limit(MOST_ENTRIES).forEach(entries::add);
		return entries;
	}

	/** The entries of those of these parameters that the agent has. */
	List<String> parameters(Set<String> names) {
		Map<String, String> entries = parameters();
		entries.keySet().retainAll(names);
		return List.copyOf(entries.values());
	}

	private Map<String, String> parameters() {
		Map<String, String> entries = new LinkedHashMap<>();
		children("parameters", "parameter").forEach(parameter -> parameter.attribute("name")
				.filter(name -> name.matches(NAME))
				.ifPresent(name -> entries.putIfAbsent(name, parameter(name, parameter))));
		return entries;
	}

	private Stream<Element> children(String list, String item) {
		return root.elements(list).stream().flatMap(element -> element.elements(item).stream());
	}

	private String parameter(String name, Element parameter) {
		Optional<Element> content = parameter.element("content");
		return name + (isRequired(name, parameter) ? "!" : "")
				+ content.flatMap(AgentDescription::type).map(type -> ":" + type).orElse("")
				+ content.flatMap(found -> found.attribute("default"))
						.filter(value -> !value.isEmpty() && value.equals(plain(value)) && !value.contains("#")
								&& !Secrets.isPassword(name, value))
						.map(value -> "=" + value).orElse("")
				+ help(parameter).map(text -> " # " + text).orElse("");
	}

	/** Either an old name or its successor will do. Pacemaker gives a fence agent the action and the plug. */
	private boolean isRequired(String name, Element parameter) {
		return parameter.attribute("required").orElse("").matches("1|true")
				&& !parameter.attribute("deprecated").orElse("").matches("1|true")
				&& parameter.element("deprecated").isEmpty() && parameter.attribute("obsoletes").isEmpty()
				&& !(fences && name.matches("action|plug|port"));
	}

	private static Optional<String> type(Element content) {
		List<String> options = content.elements("option").stream().map(option -> option.attribute("value").orElse(""))
				.toList();
		if (options.size() > 1 && options.size() <= MOST_ENTRIES && options.stream().allMatch(o -> o.matches(NAME))) {
			return Optional.of(String.join("|", options));
		}
		return content.attribute("type").filter(type -> type.matches("integer|boolean"));
	}

	/** Only a monitor recurs, whatever the metadata says. */
	private static String operation(Element action) {
		String name = action.attribute("name").orElseThrow();
		return "op " + name + (name.equals("monitor") ? Stream.of("role", "interval", "timeout") : Stream.of("timeout"))
				.flatMap(key -> action.attribute(key).filter(value -> value.matches(NAME))
						.map(value -> " " + key + "=" + value).stream())
				.collect(Collectors.joining());
	}

	/** The short description, or else the start of the long one; in English if there is a choice. */
	private static Optional<String> help(Element element) {
		return Stream.concat(element.elements("shortdesc").stream(), element.elements("longdesc").stream())
				.sorted(Comparator.comparing(text -> !text.attribute("lang").orElse("en").startsWith("en")))
				.map(text -> plain(text.body().stream().filter(XmlTree.Text.class::isInstance).map(XmlTree::source)
						.map(source -> source.startsWith("<![CDATA[") ? source.substring(9, source.length() - 3)
								: XmlParser.value(source))
						.collect(Collectors.joining())).replaceFirst("(?<!\\.)\\.$", ""))
				.filter(text -> !text.isEmpty()).findFirst();
	}

	/** One short line, without anything that a design takes for a placeholder. */
	private static String plain(String text) {
		String line = text.replaceAll("[\\p{C}\\p{Z}]+", " ").replaceAll("@(?=SECRET|ADDRESS)", "@ ").strip();
		return line.codePointCount(0, line.length()) <= LONGEST_TEXT ? line
				: line.substring(0, line.offsetByCodePoints(0, LONGEST_TEXT)).replaceFirst(" \\S*$", "") + " ...";
	}
}
