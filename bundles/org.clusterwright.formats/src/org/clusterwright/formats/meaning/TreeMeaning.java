package org.clusterwright.formats.meaning;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;

/** The meaning of files that are trees: the CIB, corosync.conf, cluster.conf and other XML. */
public final class TreeMeaning {
	/** The attributes that tell siblings apart where that is not the ID or the name. Their IDs mean nothing. */
	private static final Map<String, List<String>> IDENTITIES = Map.of("nvpair", List.of("name"),
			"op", List.of("name", "role"), "instance_attributes", List.of(), "meta_attributes", List.of(),
			"fencing-level", List.of("target", "index"));
	private static final List<String> NAMES = List.of("id", "nodeid", "linknumber", "subsys", "name", "ref", "address");
	/** These say nothing while they are empty. */
	private static final Set<String> WRAPPERS = Set.of("instance_attributes", "meta_attributes", "operations",
			"fencing-topology", "failoverdomains", "fencedevices", "resources");
	/** What the programs take one after the other. So does rgmanager with everything in a service. */
	private static final Set<String> ORDERED = Set.of("group/primitive", "resource_set/resource_ref",
			"rsc_order/resource_set", "rsc_colocation/resource_set", "fence/method", "method/device", "unfence/device",
			"crm_config/cluster_property_set");

	private TreeMeaning() {
	}

	/** Empty unless the text is well-formed. */
	public static Optional<Map<String, String>> ofXml(String text) {
		ReadResult<XmlTree> read = new XmlParser().read(text);
		ConfigElement root = new ParsedConfig(ConfigFile.CIB, "").root();
		fill(root, read.tree());
		return read.errors().isEmpty() ? Optional.of(facts(root)) : Optional.empty();
	}

	private static void fill(ConfigElement parent, List<XmlTree> body) {
		for (XmlTree piece : body) {
			if (piece instanceof XmlTree.Element element) {
				ConfigElement child = parent.add(element.name(), parent.origin());
				element.attributes().forEach(attribute -> child.set(attribute.name(), attribute.value()));
				fill(child, element.body());
			} else if (piece instanceof XmlTree.Text && !piece.source().isBlank()) {
				parent.set("#text", parent.value("#text").orElse("") + piece.source().strip());
			}
		}
	}

	public static Map<String, String> facts(ConfigElement root) {
		Map<String, String> facts = new TreeMap<>();
		collect("", root, facts);
		return facts;
	}

	private static void collect(String path, ConfigElement element, Map<String, String> facts) {
		if (!WRAPPERS.contains(element.tag())) {
			facts.put(path, "");
		}
		values(element).forEach((name, value) -> facts.put(path + "@" + name, value));
		String previous = "";
		for (Map.Entry<String, ConfigElement> child : children(element).entrySet()) {
			collect(path + "/" + child.getKey(), child.getValue(), facts);
			if (isOrdered(element, child.getValue()) || path.contains("/rm/service ")) {
				facts.put(path + "/" + child.getKey() + " follows", previous);
				previous = child.getKey();
			}
		}
	}

	private static boolean isOrdered(ConfigElement parent, ConfigElement child) {
		return ORDERED.contains(parent.tag() + "/" + child.tag());
	}

	/** The keys that only one has, or that have different values. */
	public static Set<String> differences(Map<String, String> one, Map<String, String> other) {
		return Stream.concat(one.keySet().stream(), other.keySet().stream())
				.filter(key -> !Objects.equals(one.get(key), other.get(key)))
				.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	/** The attributes that mean something, each in one spelling. */
	public static Map<String, String> values(ConfigElement element) {
		Map<String, String> values = new LinkedHashMap<>();
		element.attributes().forEach((name, value) -> values.put(name, value.value()));
		if (IDENTITIES.containsKey(element.tag())) {
			values.remove("id");
		}
		if (element.tag().equals("op")) {
			Stream.of("timeout", "interval").forEach(name -> values.computeIfPresent(name, (_, time) ->
					SuggestedOperations.seconds(time) < 0 ? time : SuggestedOperations.seconds(time) + "s"));
		} else if (List.of("resource-stickiness", "priority").contains(values.getOrDefault("name", ""))) {
			values.computeIfPresent("value", (_, score) -> score.replaceFirst("^\\+?INFINITY$", "1000000"));
		}
		return values;
	}

	/** By keys that are the same in another version of the file. */
	public static Map<String, ConfigElement> children(ConfigElement parent) {
		Map<String, ConfigElement> children = new LinkedHashMap<>();
		Map<String, Integer> uses = new HashMap<>();
		for (ConfigElement child : parent.children()) {
			String key = (child.tag() + " " + identity(parent, child)).strip();
			int use = uses.merge(key, 1, Integer::sum);
			children.put(use == 1 ? key : key + " #" + use, child);
		}
		return children;
	}

	private static String identity(ConfigElement parent, ConfigElement child) {
		// firewalld's rules have no names, and it sorts them itself.
		if (parent.tag().equals("zone") || parent.tag().equals("policy")) {
			return facts(child).toString();
		}
		return IDENTITIES.getOrDefault(child.tag(), NAMES).stream().flatMap(name -> child.value(name).stream())
				.limit(IDENTITIES.containsKey(child.tag()) ? 2 : 1).collect(Collectors.joining(" "));
	}

	/** Makes the edit from {@code base} to {@code typed} in a third version, which otherwise stays as it is. */
	public static ConfigElement repeat(ConfigElement base, ConfigElement typed, ConfigElement third) {
		Set<String> edited = differences(values(base), values(typed));
		edited.retainAll(differences(values(third), values(typed)));
		edited.forEach(name -> third.attributes().compute(name, (_, _) -> typed.attributes().get(name)));
		Map<String, ConfigElement> was = children(base);
		Map<String, ConfigElement> wanted = children(typed);
		Map<String, ConfigElement> result = children(third);
		result.keySet().removeIf(key -> was.containsKey(key) && !wanted.containsKey(key));
		wanted.forEach((key, child) -> {
			if (result.containsKey(key)) {
				repeat(was.getOrDefault(key, new ConfigElement(child.tag(), child.origin())), child, result.get(key));
			} else if (!was.containsKey(key) || !facts(was.get(key)).equals(facts(child))) {
				result.put(key, child);
			}
		});
		List<ConfigElement> ordered = wanted.keySet().stream().map(result::get)
				.filter(child -> child != null && isOrdered(third, child)).toList();
		Iterator<ConfigElement> next = ordered.iterator();
		third.children().clear();
		result.values().forEach(child -> third.children().add(ordered.contains(child) ? next.next() : child));
		return third;
	}
}
