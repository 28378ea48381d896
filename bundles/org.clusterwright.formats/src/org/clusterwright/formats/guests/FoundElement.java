package org.clusterwright.formats.guests;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;

/**
 * An element of an existing libvirt definition, without the state that {@code virsh dumpxml} adds for a running guest: its id, device aliases, tap
 * devices, terminals, security labels and automatic ports.
 */
record FoundElement(XmlTree.Element xml, Map<String, String> attributes, String text, List<FoundElement> children) {
	static final String RUNTIME = "runtime state";
	private static final Map<String, Long> KIB = Map.of("k", 1L, "K", 1L, "M", 1L << 10, "MiB", 1L << 10, "G", 1L << 20, "GiB", 1L << 20);

	static Optional<FoundElement> domain(List<XmlTree> tree) {
		return tree.stream().filter(XmlTree.Element.class::isInstance).map(XmlTree.Element.class::cast).findFirst().filter(e -> e.name().equals("domain"))
				.map(e -> of(e, e.attribute("id").isPresent()));
	}

	private static FoundElement of(XmlTree.Element xml, boolean running) {
		Map<String, String> attributes = new LinkedHashMap<>();
		xml.attributes().forEach(a -> attributes.put(a.name(), a.value()));
		if (running) {
			attributes.remove(xml.name().equals("domain") ? "id" : "tty");
			if ("yes".equals(attributes.get("autoport"))) {
				attributes.replace("port", "-1");
			}
		}
		String text = XmlParser.value(xml.body().stream().filter(XmlTree.Text.class::isInstance).map(XmlTree::source).collect(Collectors.joining())).strip();
		if (xml.name().matches("memory|currentMemory") && KIB.containsKey(attributes.getOrDefault("unit", "")) && text.matches("[0-9]{1,12}")) {
			text = String.valueOf(Long.parseLong(text) * KIB.get(attributes.put("unit", "KiB")));
		}
		if (xml.name().equals("mac")) {
			attributes.computeIfPresent("address", (k, mac) -> mac.toLowerCase(Locale.ROOT));
		}
		return new FoundElement(xml, attributes, text, xml.elements().stream().filter(c -> !running || !isRuntime(xml, c)).map(c -> of(c, running)).toList());
	}

	private static boolean isRuntime(XmlTree.Element parent, XmlTree.Element child) {
		return switch (child.name()) {
			case "alias" -> !child.attribute("name").orElse("").startsWith("ua-");
			case "target" -> parent.name().equals("interface") && child.attribute("dev").orElse("").startsWith("vnet");
			case "source" -> parent.attribute("type").orElse("").equals("pty");
			case "label", "imagelabel" -> parent.attribute("type").orElse("").equals("dynamic");
			default -> false;
		};
	}

	String name() {
		return xml.name();
	}

	/** The elements at a path such as {@code devices/disk}. */
	List<FoundElement> all(String path) {
		List<FoundElement> found = List.of(this);
		for (String step : path.split("/")) {
			found = found.stream().flatMap(e -> e.children.stream()).filter(c -> c.name().equals(step)).toList();
		}
		return found;
	}

	/** The text at {@code cpu/model}, or the attribute at {@code clock@offset} or {@code @type}. */
	Optional<String> value(String path) {
		String[] parts = path.split("@");
		Optional<FoundElement> element = parts[0].isEmpty() ? Optional.of(this) : all(parts[0]).stream().findFirst();
		return element.map(e -> parts.length > 1 ? e.attributes.get(parts[1]) : e.text).filter(v -> !v.isEmpty());
	}

	boolean isType(String type) {
		return type.equals(attributes.get("type"));
	}

	/** The element as it was written, less its runtime state. */
	String source() {
		StringBuilder out = new StringBuilder(xml.open());
		int next = 0;
		for (XmlTree piece : xml.body()) {
			if (next < children.size() && children.get(next).xml == piece) {
				out.append(children.get(next++).source());
			} else if (piece instanceof XmlTree.Element) {
				while (Character.isWhitespace(out.charAt(out.length() - 1))) {
					out.setLength(out.length() - 1);
				}
			} else {
				out.append(piece.source());
			}
		}
		return out.append(xml.close()).toString();
	}

	/** Adds a fact for each attribute, text and empty element. */
	void facts(String key, List<NativeFact> facts) {
		// Automatic ports and terminals are ignored when a guest starts.
		xml.attributes().stream().filter(a -> attributes.containsKey(a.name()) && !a.name().equals("tty"))
				.filter(a -> !a.name().equals("port") || !"yes".equals(attributes.get("autoport")))
				.forEach(a -> facts.add(new NativeFact(key + " " + a.name(), attributes.get(a.name()), a.offset(), a.raw().length())));
		if (!text.isEmpty() || attributes.isEmpty() && children.isEmpty()) {
			facts.add(new NativeFact(key, text, xml.offset(), xml.open().length()));
		}
		Map<String, Integer> counts = new HashMap<>();
		for (FoundElement child : children) {
			String name = child.name() + child.value("target@dev").or(() -> child.value("@type")).map(v -> " " + v).orElse("");
			int number = counts.merge(name, 1, Integer::sum);
			child.facts(key + " > " + name + (number > 1 ? " " + number : ""), facts);
		}
		Set<Integer> kept = children.stream().map(c -> c.xml.offset()).collect(Collectors.toSet());
		xml.elements().stream().filter(e -> !kept.contains(e.offset()))
				.forEach(e -> facts.add(new NativeFact(key + " > " + e.name(), RUNTIME, e.offset(), e.open().length())));
	}
}
