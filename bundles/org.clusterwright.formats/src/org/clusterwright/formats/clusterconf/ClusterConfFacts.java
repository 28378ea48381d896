package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.formats.xml.XmlTree.Element;

/** What a cluster.conf says, with keys such as {@code clusternode n1 > fence > method 1 > device 1 > port}. */
final class ClusterConfFacts {
	/** Their order matters, so they go by position. */
	private static final Set<String> ORDERED = Set.of("method", "device");
	/** They only group other elements and would lengthen every key. */
	private static final Set<String> GROUPS = Set.of("cluster", "clusternodes", "fencedevices", "rm", "failoverdomains");

	private final List<NativeFact> facts = new ArrayList<>();

	private ClusterConfFacts() {
	}

	static List<NativeFact> of(Element root) {
		ClusterConfFacts found = new ClusterConfFacts();
		found.add(root.name(), root);
		return found.facts;
	}

	private void add(String key, Element element) {
		for (XmlTree.Attribute attribute : element.attributes()) {
			// The name in a call is traced to the fence device, but the line belongs to the call.
			boolean call = element.name().equals("device") && attribute.name().equals("name");
			facts.add(new NativeFact(key + " > " + attribute.name(), attribute.value(), call ? element.offset() : attribute.offset(), call ? 1 : attribute.raw().length()));
		}
		if (element.attributes().isEmpty()) {
			facts.add(new NativeFact(key, "", element.offset(), element.open().length()));
		}
		for (XmlTree piece : element.body()) {
			if (piece instanceof XmlTree.Text text && !text.source().isBlank()) {
				String words = text.source().strip();
				facts.add(new NativeFact(key + " > text", words.replaceAll("\\s+", " "), text.offset() + text.source().indexOf(words), words.length()));
			}
		}
		String prefix = GROUPS.contains(key) ? "" : key + " > ";
		Map<String, Integer> seen = new HashMap<>();
		for (Element child : element.elements()) {
			boolean ordered = ORDERED.contains(child.name());
			String label = child.name() + (ordered ? "" : identity(child));
			int position = seen.merge(label, 1, Integer::sum);
			add(prefix + label + (ordered || position > 1 ? " " + position : ""), child);
		}
	}

	private static String identity(Element element) {
		return Stream.of("name", "ref", "address").flatMap(a -> element.attribute(a).stream()).filter(v -> v.length() < 256).findFirst().map(v -> " " + v).orElse("");
	}
}
