package org.clusterwright.formats.cibtext;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.formats.imports.ImportNote.Kind;

/** The CIB that the texts build, with an index of its IDs. */
final class TextCib {
	/** The attributes by which a constraint names a resource. */
	static final List<String> REFERENCES = List.of("rsc", "with-rsc", "first", "then");
	private static final Set<String> NOT_INDEXED = Set.of("resource_ref", "obj_ref", "role", "node", "acl_target",
			"acl_group");
	private static final int MOST_SUFFIXES_TRIED = 100;
	private static final int MOST_PAIRS = 500;

	private final Element root = new Element("cib", Element.NO_LINE);
	private final Element configuration = root.add("configuration", Element.NO_LINE);
	private final Map<String, Element> byId = new HashMap<>();
	private final Map<String, Element> byMeaning = new HashMap<>();
	private final Map<String, Element> nodes = new HashMap<>();
	/** The elements that name each resource. Some may have been removed since. */
	private final Map<String, Set<Element>> referrers = new HashMap<>();
	private final Remarks remarks;
	private final TextCorosync corosync = new TextCorosync();
	private final PcsSbd sbd;

	TextCib(Remarks remarks, boolean takesSettings) {
		sbd = new PcsSbd(this, takesSettings);
		this.remarks = remarks;
		// No text has a version, so these are the values that a design has by default.
		root.set("validate-with", "pacemaker-3.7").set("crm_feature_set", "3.13.0").set("admin_epoch", "0")
				.set("epoch", "1").set("num_updates", "0").add("status", Element.NO_LINE);
		List.of("crm_config", "nodes", "resources", "constraints").forEach(this::section);
	}

	Element root() {
		return root;
	}

	TextCorosync corosync() {
		return corosync;
	}

	PcsSbd sbd() {
		return sbd;
	}

	Remarks remarks() {
		return remarks;
	}

	Element section(String tag) {
		return configuration.part(tag, Element.NO_LINE);
	}

	Optional<Element> find(String id) {
		return Optional.ofNullable(byId.get(id));
	}

	/** What a command changes must have been defined above it. */
	Element get(String id, String... tags) {
		return find(id).filter(found -> found.is(tags)).orElseThrow(() -> undefined(id));
	}

	Element resource(String id) {
		return find(id).filter(Element::isResource).orElseThrow(() -> undefined(id));
	}

	private NotUnderstood undefined(String id) {
		return new NotUnderstood(byId.containsKey(id) ? "this does not apply to the " + byId.get(id).tag() + " " + id
				: id.replaceFirst("(?s)=.*", "") + " is not defined above this line");
	}

	void requireFree(String id) {
		if (byId.containsKey(id)) {
			throw new NotUnderstood(id + " exists already");
		}
	}

	/** The node of this name, which is added if it is new. It gets its ID from {@link ClusterNodes}. */
	Element node(String name, int line) {
		return nodes.computeIfAbsent(name, _ -> section("nodes").add("node", line).set("uname", name));
	}

	void removeNode(String name) {
		corosync.nodes().remove(name);
		Optional.ofNullable(nodes.remove(name)).ifPresent(this::remove);
	}

	Element add(String section, Element element, IdStyle style) {
		if (section.matches("constraints|fencing-topology")) {
			byMeaning.put(element.meaning(), element);
		}
		return name(section(section).add(element), style);
	}

	/** Whether the CIB has a constraint or fencing level that differs from this one only in its IDs. */
	boolean hasTheLikeOf(Element element) {
		Element other = byMeaning.get(element.meaning());
		return other != null && contains(other) && other.meaning().equals(element.meaning());
	}

	/** Gives IDs to an element of the CIB and to those below it, and puts them into the index. */
	Element name(Element element, IdStyle style) {
		List<Element> all = element.all();
		all.stream().filter(e -> e.has("id") && !NOT_INDEXED.contains(e.tag())).forEach(e -> byId.put(e.id(), e));
		for (Element next : all) {
			if (IdStyle.needsId(next)) {
				byId.put(next.set("id", free(style.wanted(next), style)).id(), next);
			}
			references(next).forEach(id -> referrers.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(next));
		}
		return element;
	}

	String free(String wanted, IdStyle style) {
		String id = wanted;
		for (int i = style.firstSuffix(); byId.containsKey(id); i++) {
			id = wanted + "-" + (i < MOST_SUFFIXES_TRIED ? i : byId.size() + i);
		}
		return id;
	}

	/** The resources that an element names. */
	static List<String> references(Element element) {
		return element.is("resource_ref", "obj_ref") ? List.of(element.id())
				: REFERENCES.stream().filter(element::has).map(element::get).toList();
	}

	List<Element> referrers(String resource) {
		Set<Element> found = referrers.getOrDefault(resource, new HashSet<>());
		found.removeIf(element -> !contains(element) || !references(element).contains(resource));
		return List.copyOf(found);
	}

	boolean contains(Element element) {
		return element == root || element.parent() != null && contains(element.parent());
	}

	void remove(Element element) {
		element.all().forEach(e -> byId.remove(e.id(), e));
		element.detach();
	}

	/** Sets pairs in the first set of a kind. An empty value removes its pair. */
	void update(Element owner, String set, List<Pair> pairs, IdStyle style) {
		for (Pair pair : pairs) {
			if (!pair.value().isEmpty() && owner.child(set).isEmpty()) {
				// The IDs below a node follow from the node's, which may not be known yet.
				nameIfPossible(owner.add(set, pair.line()), style);
			}
			owner.child(set).ifPresent(found -> update(found, pair, style));
		}
	}

	void update(Element set, Pair pair, IdStyle style) {
		if (set.children().size() > MOST_PAIRS) {
			throw new NotUnderstood("a set with more than " + MOST_PAIRS + " pairs cannot be changed");
		}
		Optional<Element> old = set.children().stream().filter(e -> e.get("name").equals(pair.name())).findFirst();
		if (pair.value().isEmpty()) {
			old.ifPresent(this::remove);
		} else if (old.isPresent()) {
			old.get().set(new Pair("value", pair.value(), pair.line()));
		} else {
			nameIfPossible(set.add(Element.pair(pair)), style);
		}
	}

	private void nameIfPossible(Element element, IdStyle style) {
		if (element.parent().has("id") || element.parent().parent() == configuration) {
			name(element, style);
		}
	}

	/** Adds what a listing shows. It takes the place of an earlier definition, and says so if that differs. */
	void define(String section, Element element, IdStyle style) {
		Optional<Element> old = find(element.id());
		if (old.isPresent() && !old.get().is(element.tag())) {
			throw new NotUnderstood(element.id() + " exists already");
		}
		if (old.isPresent() && !old.get().meaning().equals(element.meaning())) {
			remarks.note(element.line(), Kind.CONTRADICTED, element.id() + " is defined twice; this one was used");
		}
		element.all().stream().skip(1).filter(Element::isResource).flatMap(e -> find(e.id()).stream())
				.filter(Element::isResource).toList().forEach(this::remove);
		if (old.isPresent() && contains(old.get())) {
			old.get().parent().insert(old.get().index(), element);
			remove(old.get());
			name(element, style);
		} else {
			add(section, element, style);
		}
	}
}
