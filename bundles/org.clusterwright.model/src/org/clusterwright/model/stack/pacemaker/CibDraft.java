package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.text.AsciiWords;

/** A CIB under construction. It gives every element a valid, unique id in the style of pcs. */
final class CibDraft {
	private static final Pattern NOT_IN_ID = Pattern.compile("[^A-Za-z0-9_.-]");

	/** What a resource must start after and run with: another resource, or its promoted instance. */
	record Need(String id, boolean promoted) {
	}

	final EffectiveCluster cluster;
	final boolean addsDefaults;
	final ConfigElement resources;
	final ConfigElement constraints;
	final List<Deviation> deviations = new ArrayList<>();
	final List<HiddenValue> hidden = new ArrayList<>();
	private final Set<String> ids = new HashSet<>();

	CibDraft(EffectiveCluster cluster, Origin origin) {
		this.cluster = cluster;
		addsDefaults = CibStatements.addsDefaults(cluster.design());
		resources = new ConfigElement("resources", origin);
		constraints = new ConfigElement("constraints", origin);
	}

	/** Claims the id nearest to a name. */
	String id(String name) {
		String clean = AsciiWords.isWord(name, "_.-") ? name : NOT_IN_ID.matcher(name).replaceAll("_");
		String wanted = !clean.isEmpty() && (Character.isLetter(clean.charAt(0)) || clean.charAt(0) == '_') ? clean : "_" + clean;
		String id = wanted;
		for (int n = 2; !ids.add(id); n++) {
			id = wanted + "-" + n;
		}
		return id;
	}

	/** The same for a name that people will type into commands, and so should hear about if it changes. */
	Effective<String> id(Effective<String> name) {
		String id = id(name.value());
		if (id.equals(name.value())) {
			return name;
		}
		report(Code.RESOURCE_RENAMED, name.origin(), name.value(), id);
		return Effective.derived(id, name.origin().element(), "the name as a unique XML ID", name.origin());
	}

	Effective<String> id(String name, Origin origin) {
		return new Effective<>(id(name), origin);
	}

	boolean isFree(String id) {
		return !ids.contains(id);
	}

	void report(Code code, Origin origin, String... arguments) {
		deviations.add(new Deviation(code, origin, List.of(arguments)));
	}

	/** {@code agent} is {@code class:type} or {@code class:provider:type}. */
	ConfigElement primitive(ConfigElement parent, Effective<String> id, Effective<String> agent, NameValues parameters) {
		ConfigElement primitive = parent.add("primitive", Origin.derived(id.origin().element(), "a Pacemaker resource")).set("id", id);
		String[] parts = agent.value().split(":", agent.value().startsWith("ocf:") ? 3 : 2);
		primitive.set("class", parts[0]);
		if (parts.length == 3) {
			primitive.set("provider", parts[1]);
		}
		primitive.set("type", agent.map(a -> parts[parts.length - 1]));
		attributes(primitive, "instance_attributes", parameters);
		return primitive;
	}

	ConfigElement cloneOf(String id, Origin origin, NameValues meta) {
		return cloneNamed(id(id + "-clone", origin), origin, meta);
	}

	private ConfigElement cloneNamed(Effective<String> cloneId, Origin origin, NameValues meta) {
		ConfigElement clone = resources.add("clone", origin).set("id", cloneId);
		meta(clone, meta.put("interleave", "true"));
		return clone;
	}

	/** A clone with an instance on each of these nodes, and on no other. */
	ConfigElement cloneOn(List<EffectiveNode> nodes, String id, Origin origin, NameValues meta) {
		return cloneOn(nodes, id(id + "-clone", origin), origin, meta);
	}

	/** The same, with an id that is claimed already. */
	ConfigElement cloneOn(List<EffectiveNode> nodes, Effective<String> cloneId, Origin origin, NameValues meta) {
		if (nodes.size() < cluster.nodes().size()) {
			meta.put("clone-max", String.valueOf(nodes.size()));
		}
		ConfigElement clone = cloneNamed(cloneId, origin, meta);
		confine(clone.id(), nodes, origin);
		return clone;
	}

	void meta(ConfigElement owner, NameValues values) {
		attributes(owner, "meta_attributes", values);
	}

	private void attributes(ConfigElement owner, String tag, NameValues values) {
		values.replaced().forEach((name, old) -> Optional.ofNullable(values.pairs().get(name))
				.flatMap(value -> OverriddenValues.ofOption(cluster, name, owner.id(), old, value))
				.ifPresent(hidden::add));
		if (!values.pairs().isEmpty()) {
			pairs(owner.add(tag, owner.origin()).set("id", id(owner.id() + "-" + tag)), values);
		}
	}

	void pairs(ConfigElement set, NameValues values) {
		values.pairs().forEach((name, value) -> set.add("nvpair", value.origin()).set("id", id(set.id() + "-" + name)).set("name", name).set("value", value));
	}

	void operations(ConfigElement primitive, List<Operation> operations) {
		ConfigElement list = primitive.add("operations", primitive.origin());
		for (Operation operation : operations) {
			String role = operation.more().containsKey("role") ? "-" + operation.more().get("role").toLowerCase(Locale.ROOT) : "";
			ConfigElement op = list.add("op", primitive.origin()).set("id", id(primitive.id() + "-" + operation.name() + role + "-interval-" + operation.interval().value()))
					.set("name", operation.name()).set("interval", operation.interval()).set("timeout", operation.timeout());
			operation.more().forEach(op::set);
		}
	}

	ConfigElement order(Need first, String then, Origin origin) {
		return constraints.add("rsc_order", origin).set("id", id("order-" + first.id() + "-" + then)).set("first", first.id())
				.set("first-action", first.promoted() ? "promote" : "start").set("then", then).set("then-action", "start");
	}

	void colocate(String resource, Need with, String score, Origin origin) {
		ConfigElement colocation = constraints.add("rsc_colocation", origin).set("id", id("colocation-" + resource + "-" + with.id())).set("rsc", resource).set("with-rsc", with.id());
		if (with.promoted()) {
			colocation.set("with-rsc-role", "Promoted");
		}
		colocation.set("score", score);
	}

	void require(String resource, Collection<Need> needs, Origin origin) {
		needs.forEach(n -> order(n, resource, origin));
		needs.forEach(n -> colocate(resource, n, "INFINITY", origin));
	}

	ConfigElement locate(String resource, EffectiveNode node, String score, Origin origin) {
		return locate("location-" + resource + "-" + node.name().value(), resource, node, score, origin);
	}

	ConfigElement locate(String id, String resource, EffectiveNode node, String score, Origin origin) {
		return constraints.add("rsc_location", origin).set("id", id(id)).set("rsc", resource).set("node", node.uname()).set("score", score);
	}

	/** Bans a resource from all other nodes, and does not probe for it there: they lack its devices, or run the same daemon for someone else. */
	void confine(String resource, List<EffectiveNode> nodes, Origin origin) {
		cluster.nodes().stream().filter(n -> !nodes.contains(n)).forEach(n -> locate(resource, n, "-INFINITY", origin).set("resource-discovery", "never"));
	}

	/** Removes those of some resources that no other starts after, directly or not, and their constraints. */
	void dropUnlessNeeded(List<ConfigElement> optional) {
		Set<String> unneeded = new HashSet<>(optional.stream().map(ConfigElement::id).toList());
		int before;
		do {
			before = unneeded.size();
			constraints.children("rsc_order").stream().filter(order -> !unneeded.contains(order.value("then").orElseThrow()))
					.forEach(order -> unneeded.remove(order.value("first").orElseThrow()));
		} while (unneeded.size() < before);
		resources.children().removeIf(resource -> unneeded.contains(resource.id()));
		constraints.children().removeIf(c -> c.value("rsc").or(() -> c.value("then")).filter(unneeded::contains).isPresent());
	}
}
