package org.clusterwright.apply.cib;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.cib.StoredCib;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.PairPlace;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.XmlEscape;

/** An element of a CIB, to be edited in place. */
public final class CibElement {
	private static final String COMMENT = "#comment";
	private static final Set<String> RESOURCES = Set.of("primitive", "group", "clone", "master", "bundle");
	/** They have the ID of the element that they point to. */
	private static final Set<String> REFERENCES = Set.of("resource_ref", "obj_ref", "role");

	private final String tag;
	private final Map<String, String> attributes = new LinkedHashMap<>();
	private final List<CibElement> children = new ArrayList<>();
	private CibElement parent;

	public CibElement(String tag) {
		this.tag = tag;
	}

	/** Empty unless the text is well-formed XML. */
	public static Optional<CibElement> parse(String text) {
		ReadResult<XmlTree> read = new XmlParser().read(text);
		return read.tree().stream().filter(node -> node instanceof XmlTree.Element && read.errors().isEmpty())
				.findFirst().map(node -> of((XmlTree.Element) node));
	}

	private static CibElement of(XmlTree.Element xml) {
		// A plan keeps the CIB of each of its states, and they consist of nearly the same words.
		CibElement element = new CibElement(xml.name().intern());
		xml.attributes().forEach(attribute -> element.set(attribute.name().intern(), attribute.value().intern()));
		for (XmlTree node : xml.body()) {
			if (node instanceof XmlTree.Element child) {
				element.add(of(child));
			} else if (node instanceof XmlTree.Comment comment) {
				element.add(new CibElement(COMMENT).set("source", comment.source()));
			}
		}
		return element;
	}

	public String tag() {
		return tag;
	}

	public String id() {
		return get("id");
	}

	/** Empty if there is no such attribute. */
	public String get(String attribute) {
		return attributes.getOrDefault(attribute, "");
	}

	public CibElement set(String attribute, String value) {
		attributes.put(attribute, value);
		return this;
	}

	void unset(String attribute) {
		attributes.remove(attribute);
	}

	public Map<String, String> attributes() {
		return Collections.unmodifiableMap(attributes);
	}

	/** Null for the root. */
	public CibElement parent() {
		return parent;
	}

	public List<CibElement> children() {
		return children.stream().filter(child -> !child.tag.equals(COMMENT)).toList();
	}

	public Stream<CibElement> children(String childTag) {
		return children.stream().filter(child -> child.tag.equals(childTag));
	}

	/** The first child with that tag, which is added if there is none. */
	public CibElement section(String childTag) {
		return children(childTag).findFirst().orElseGet(() -> add(new CibElement(childTag)));
	}

	/** Of a whole CIB. */
	public CibElement configuration() {
		return section("configuration");
	}

	/** This element and all below it, in the order of the text. */
	public List<CibElement> all() {
		List<CibElement> all = new ArrayList<>();
		collect(all);
		return all;
	}

	private void collect(List<CibElement> all) {
		all.add(this);
		for (CibElement child : children) {
			if (!child.tag.equals(COMMENT)) {
				child.collect(all);
			}
		}
	}

	public Stream<CibElement> all(String wantedTag) {
		return all().stream().filter(element -> element.tag.equals(wantedTag));
	}

	public Map<String, CibElement> byId() {
		Map<String, CibElement> elements = new HashMap<>();
		all().stream().filter(CibElement::hasOwnId).forEach(element -> elements.putIfAbsent(element.id(), element));
		return elements;
	}

	boolean hasOwnId() {
		return !id().isEmpty() && !REFERENCES.contains(tag);
	}

	/** Returns the child. */
	public CibElement add(CibElement child) {
		child.parent = this;
		children.add(child);
		return child;
	}

	/** Puts the children in the order of another element's. Those that it lacks come last. */
	void orderLike(CibElement other) {
		Map<String, Integer> positions = new HashMap<>();
		other.children.forEach(child -> positions.putIfAbsent(child.id(), positions.size()));
		children.sort(Comparator.comparing(child -> positions.getOrDefault(child.id(), Integer.MAX_VALUE)));
	}

	/** Takes another element's order of attributes, and of kinds of children. Those of one kind keep their order. */
	void layOutLike(CibElement other) {
		Map<String, String> own = new LinkedHashMap<>(attributes);
		attributes.clear();
		other.attributes.keySet().stream().filter(own::containsKey).forEach(name -> set(name, own.get(name)));
		attributes.putAll(own);
		Map<String, Deque<CibElement>> byTag = new HashMap<>();
		children.forEach(child -> byTag.computeIfAbsent(child.tag, _ -> new ArrayDeque<>()).add(child));
		// The schema fixes the order of some kinds, and the other's order says nothing about a new one.
		if (tags().equals(other.tags())) {
			children.clear();
			other.children().forEach(child -> children.add(byTag.get(child.tag).remove()));
		}
	}

	private List<String> tags() {
		return children().stream().map(CibElement::tag).sorted().toList();
	}

	/** Takes another element's comments. Each stays above the next child that both have, or else comes last. */
	void commentLike(CibElement other) {
		Map<String, List<CibElement>> above = new HashMap<>();
		List<CibElement> own = children();
		own.forEach(child -> above.put(child.tag + " " + child.id(), new ArrayList<>()));
		List<CibElement> comments = new ArrayList<>();
		for (CibElement child : other.children) {
			if (child.tag.equals(COMMENT)) {
				comments.add(child.copy());
			} else if (above.containsKey(child.tag + " " + child.id())) {
				above.get(child.tag + " " + child.id()).addAll(comments);
				comments.clear();
			}
		}
		children.clear();
		for (CibElement child : own) {
			above.put(child.tag + " " + child.id(), List.of()).forEach(this::add);
			add(child);
		}
		comments.forEach(this::add);
	}

	public void remove() {
		parent.children.remove(this);
	}

	public CibElement copy() {
		CibElement copy = withoutChildren();
		children.forEach(child -> copy.add(child.copy()));
		return copy;
	}

	public CibElement withoutChildren() {
		CibElement copy = new CibElement(tag);
		copy.attributes.putAll(attributes);
		return copy;
	}

	/** The meaning of a whole CIB's configuration. */
	public ResourceGraph graph() {
		return StoredCib.read("<cib>" + configuration().xml() + "</cib>").orElseThrow();
	}

	public boolean isResource() {
		return RESOURCES.contains(tag);
	}

	public boolean isFenceDevice() {
		return tag.equals("primitive") && get("class").equals("stonith");
	}

	/** The IDs of a CIB's primitives, but for fencing and the lock manager, which a build loads before all storage. */
	public List<String> services() {
		return configuration().all("primitive")
				.filter(resource -> !resource.isFenceDevice() && !resource.get("type").matches("controld|lvmlockd"))
				.map(CibElement::id).toList();
	}

	/** Of an nvpair. */
	public PairPlace place() {
		CibElement holder = parent.parent;
		return new PairPlace(holder.tag, holder.id(), holder.get("type"), parent.tag, get("name"));
	}

	/** Whether the cluster may write this element as it runs. */
	public boolean mayBeClusters(CibOwnership ownership) {
		if (tag.equals("nvpair")) {
			ValueOwner owner = ownership.of(place());
			return owner.isClusters() || owner == ValueOwner.DESIGN_IF_STATED;
		}
		return tag.equals("rsc_location") ? CibOwnership.ofConstraint(id()) == ValueOwner.CLUSTER
				: parent != null && parent.mayBeClusters(ownership);
	}

	/** The outermost group or clone that this resource is in, or itself. */
	public CibElement topResource() {
		return parent != null && parent.isResource() ? parent.topResource() : this;
	}

	/** The nvpairs in this element's sets of a kind, such as {@code meta_attributes}. */
	public Stream<CibElement> pairs(String setTag) {
		return children(setTag).flatMap(set -> set.children("nvpair"));
	}

	public Optional<CibElement> pair(String setTag, String name) {
		return pairs(setTag).filter(pair -> pair.get("name").equals(name)).findFirst();
	}

	/** Sets an nvpair, in the first set of that kind unless it is in another. */
	public void setPair(String setTag, String name, String value) {
		String setId = (id().isEmpty() ? tag : id()).replaceFirst("^\\d", "nodes-$0") + "-" + setTag;
		pair(setTag, name).orElseGet(() -> {
			CibElement set = children(setTag).findFirst().orElseGet(() -> add(new CibElement(setTag).set("id", setId)));
			return set.add(new CibElement("nvpair").set("id", set.id() + "-" + name).set("name", name));
		}).set("value", value);
	}

	/** Whether Pacemaker reads a value as true. */
	public static boolean isTrue(String value) {
		return CibValues.isTrue(value);
	}

	/** The start tag alone. */
	public String head() {
		StringBuilder text = new StringBuilder("<" + tag);
		attributes.forEach((name, value) -> text.append(' ').append(name).append("=\"")
				.append(XmlEscape.ATTRIBUTE.escape(value)).append('"'));
		return text.append(children.isEmpty() ? "/>" : ">").toString();
	}

	public String xml() {
		StringBuilder text = new StringBuilder();
		write(text);
		return text.toString();
	}

	private void write(StringBuilder text) {
		text.append(tag.equals(COMMENT) ? get("source") : head()).append('\n');
		if (!children.isEmpty()) {
			children.forEach(child -> child.write(text));
			text.append("</").append(tag).append(">\n");
		}
	}
}
