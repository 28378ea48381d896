package org.clusterwright.practice;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.formats.xml.XmlTree.Element;

/** A resource, or a template for resources, in the CIB that the nodes get. {@code provider} is empty outside the class ocf. */
record Primitive(String id, String standard, String provider, String type, Map<String, String> parameters) {
	static List<Primitive> in(String cib) {
		return below(new XmlParser().read(cib).tree()).map(Primitive::of).filter(p -> !p.type().isEmpty()).toList();
	}

	/** As pcs writes it: {@code ocf:heartbeat:IPaddr2}, {@code systemd:smb}. */
	String agent() {
		return standard + ":" + (provider.isEmpty() ? "" : provider + ":") + type;
	}

	/** The value of a parameter that goes by several names. */
	Optional<String> parameter(String... names) {
		return Stream.of(names).filter(parameters::containsKey).findFirst().map(parameters::get);
	}

	private static Stream<Element> below(List<? extends XmlTree> trees) {
		return trees.stream().filter(Element.class::isInstance).map(Element.class::cast).flatMap(e -> switch (e.name()) {
			case "primitive", "template" -> Stream.of(e);
			case "cib", "configuration", "resources", "clone", "master", "group" -> below(e.body());
			default -> Stream.empty();
		});
	}

	private static Primitive of(Element element) {
		Map<String, String> parameters = new HashMap<>();
		element.elements("instance_attributes").stream().flatMap(a -> a.elements("nvpair").stream()).forEach(p -> parameters.putIfAbsent(text(p, "name"), text(p, "value")));
		return new Primitive(text(element, "id"), text(element, "class"), text(element, "provider"), text(element, "type"), parameters);
	}

	private static String text(Element element, String attribute) {
		return element.attribute(attribute).orElse("");
	}
}
