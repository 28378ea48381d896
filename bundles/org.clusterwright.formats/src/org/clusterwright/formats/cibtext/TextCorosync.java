package org.clusterwright.formats.cibtext;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.config.ConfigElement;

/** What the texts of pcs say about corosync.conf. As in pcs, an empty value removes its option. */
final class TextCorosync {
	/** corosync.conf has no quoting, and a dollar sign is what is left of a variable that the text does not set. */
	private static final Pattern PLAIN = Pattern.compile("[^${}`\\p{Cntrl}]*+");
	private static final Pattern OF_KNET = Pattern
			.compile("link_priority|ping_(?:interval|precision|timeout)|pong_count|transport");

	private final Map<String, Element> nodes = new LinkedHashMap<>();
	private final Set<Integer> lines = new TreeSet<>();
	private Element root = new Element("", Element.NO_LINE);
	private boolean hasWholeTotem;
	private boolean hasWholeQuorum;
	private boolean hasGaps;

	/** From here on, an option that the text does not name is not set. */
	void startFile() {
		root = new Element("", Element.NO_LINE);
		nodes.clear();
		hasWholeTotem = true;
		hasWholeQuorum = true;
	}

	/** The same for the quorum section alone. */
	void startQuorum() {
		section("quorum").detach();
		hasWholeQuorum = true;
	}

	/** Records that something about corosync was not understood. */
	void markGap() {
		hasGaps = true;
	}

	/** Empty if the texts tell the whole file. */
	Optional<Unimported> unread() {
		if (hasGaps || !hasWholeQuorum) {
			return Optional.of(Unimported.COROSYNC_CONF);
		}
		return hasWholeTotem ? Optional.empty() : Optional.of(Unimported.TOTEM);
	}

	boolean isEmpty() {
		return !hasWholeQuorum && lines.isEmpty();
	}

	/** The lines that set an option or an address. */
	Set<Integer> lines() {
		return lines;
	}

	/** Adds the section if it is new. */
	Element section(String... path) {
		Element section = root;
		for (String name : path) {
			section = section.part(name, Element.NO_LINE);
		}
		return section;
	}

	Optional<Element> device() {
		return section("quorum").child("device");
	}

	Map<String, Element> nodes() {
		return nodes;
	}

	Element node(String name) {
		return nodes.computeIfAbsent(name, _ -> new Element("node", Element.NO_LINE));
	}

	void set(Element section, String name, Pair option) {
		if (PLAIN.matcher(option.value()).matches()) {
			section.set(new Pair(name, option.value(), option.line()));
			lines.add(option.line());
		} else {
			markGap();
		}
	}

	void setAll(Element section, String prefix, List<Pair> options) {
		options.forEach(option -> set(section, prefix + option.name(), option));
	}

	void setAddress(String node, String link, Pair address) {
		set(node(node), "ring" + link + "_addr", address);
	}

	Element link(String number) {
		for (Element link : section("totem").children("interface")) {
			if (link.get("linknumber").equals(number)) {
				return link;
			}
		}
		return section("totem").add("interface", Element.NO_LINE).set("linknumber", number);
	}

	/** Takes the option as pcs names it. */
	void setOnLink(String number, Pair option) {
		String name = option.name();
		if (name.equals("broadcast")) {
			set(link(number), name, new Pair(name, option.value().equals("1") ? "yes" : "", option.line()));
		} else if (!name.equals("linknumber")) {
			set(link(number), OF_KNET.matcher(name).matches() ? "knet_" + name : name, option);
		}
	}

	/** Drops what pcs cannot have written, because a part of it is missing. Call this after the last text. */
	void finish() {
		if (device().isPresent()) {
			Element net = section("quorum", "device", "net");
			if (!device().get().has("model") || net.get("host").isEmpty() || net.get("algorithm").isEmpty()) {
				device().get().detach();
				markGap();
			}
		}
		if (nodes.values().stream().map(TextCorosync::furtherLinks).distinct().count() > 1) {
			nodes.values().forEach(node -> node.attributes().keySet().removeAll(furtherLinks(node)));
			markGap();
		}
	}

	private static Set<String> furtherLinks(Element node) {
		Set<String> keys = new HashSet<>(node.attributes().keySet());
		keys.removeIf(key -> key.equals("ring0_addr") || node.get(key).isEmpty());
		return keys;
	}

	/** Changes the file that a design generates so far. Logging stays, because it depends on how pcs was built. */
	void applyTo(ConfigElement file) {
		ConfigElement quorum = file.child("quorum").orElseThrow();
		if (hasWholeQuorum) {
			quorum.attributes().keySet().retainAll(Set.of("provider"));
		}
		copy(section("totem"), file.child("totem").orElseThrow());
		copy(section("quorum"), quorum);
		List<ConfigElement> members = file.child("nodelist").orElseThrow().children();
		for (ConfigElement member : members) {
			member.value("name").map(nodes::get).ifPresent(node -> copy(node, member));
		}
		// pcs neither takes nor prints two_node, but sets it by this rule.
		if (members.size() == 2 && device().isEmpty() && !quorum.value("auto_tie_breaker").orElse("").equals("1")) {
			quorum.set("two_node", "1");
		} else {
			quorum.attributes().remove("two_node");
		}
	}

	private static void copy(Element from, ConfigElement to) {
		from.attributes().forEach((name, value) -> {
			if (value.text().isEmpty()) {
				to.attributes().remove(name);
			} else {
				to.set(name, value.text());
			}
		});
		for (Element child : from.children()) {
			ConfigElement added = to.add(child.tag(), to.origin());
			copy(child, added);
			if (added.attributes().isEmpty()) {
				to.children().remove(added);
			}
		}
	}
}
