package org.clusterwright.core.editing.crm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlText;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;

/**
 * Turns an edit of a {@link CrmListing} into one of cib.xml. The listing lacks most IDs and the order of resources, so
 * it is read before and after the edit, and only the difference goes into the XML.
 */
public final class CrmEdit {
	private static final Set<String> RESOURCES = Set.of("primitive", "group", "clone");
	private static final Set<String> WITHOUT_NAME = Set.of("instance_attributes", "meta_attributes", "utilization",
			"operations", "rule", "expression");

	/** By ID, since a resource can move into a group or out of it. */
	private final Map<String, Element> generatedResources = new HashMap<>();
	private final Map<String, Element> listedResources = new HashMap<>();
	private final StringBuilder out = new StringBuilder();

	private CrmEdit() {
	}

	/** As {@link EditableDesign#propose(String, NativePath, String, String)}, but {@code base} may be a listing. */
	public static NativeEdit propose(EditableDesign design, String node, NativePath path, String base, String pasted) {
		NativeFile cib = design.file(node, path).orElse(null);
		if (cib == null || !CrmListing.isListing(path, base)) {
			return design.propose(node, path, base, pasted);
		}
		String edited = pasted.replace("\r\n", "\n").stripTrailing() + "\n";
		Optional<String> merged = TextLines.merge(base, edited, new CrmListing(cib).file().content().text());
		Place changed = new Lines(edited).place(Math.max(0, Arrays.mismatch(base.toCharArray(), edited.toCharArray())),
				0);
		if (merged.isEmpty()) {
			return refused(changed, "A change to the design affects the lines you are editing. Your edits are kept; "
					+ "discard them to see the current file.");
		}
		FoundFile file = file(merged.get());
		CibText read = new CibText(List.of(file), List.of());
		for (CibText.Line line : read.lines(file)) {
			if (line.reading() != CibText.Reading.READ) {
				return refused(line.place(), "This line cannot go into the CIB: " + line.why() + ".");
			}
		}
		NativeEdit answer = design.propose(node, path, xml(cib, read));
		return !(answer instanceof NativeEdit.Refused refusal) ? answer : new NativeEdit.Refused(changed,
				refusal.reason(), refusal.design(), refusal.offers().stream().map(offer -> new NativeEdit.Offer(
						offer.kind(), offer.proposal(), listing(cib, offer.text()))).toList());
	}

	private static NativeEdit refused(Place place, String reason) {
		return new NativeEdit.Refused(place, reason, Optional.empty(), List.of());
	}

	private static String listing(NativeFile cib, String xml) {
		TracedText text = new TracedWriter().put(cib.content().originAt(0).orElseThrow(), xml).finish();
		return new CrmListing(new NativeFile.Whole(cib.path(), cib.mode(), cib.syntax(), text, cib.node())).file()
				.content().text();
	}

	private static FoundFile file(String text) {
		return new FoundFile("cib.crm", "/cib.crm", Optional.empty(), text, true);
	}

	static Element root(String xml) {
		return new XmlParser().read(xml).tree().stream().filter(Element.class::isInstance).map(Element.class::cast)
				.findFirst().orElseThrow();
	}

	private static String xml(NativeFile cib, CibText edited) {
		Element generated = root(cib.content().text());
		Element listed = root(new CibText(List.of(file(new CrmListing(cib).file().content().text())), List.of()).xml());
		CrmEdit edit = new CrmEdit();
		index(generated, edit.generatedResources);
		index(listed, edit.listedResources);
		edit.merge(generated, listed, root(edited.xml()), "");
		return edit.out.toString();
	}

	private static void index(Element element, Map<String, Element> resources) {
		if (RESOURCES.contains(element.name())) {
			resources.put(key(element) + 1, element);
		}
		element.elements().forEach(child -> index(child, resources));
	}

	private void merge(Element generated, Element before, Element after, String indent) {
		out.append(indent + "<" + generated.name());
		Stream.of(generated, after).flatMap(one -> one.attributes().stream()).map(XmlTree.Attribute::name).distinct()
				.forEach(name -> (name.equals("id")
						|| before.attribute(name).equals(after.attribute(name)) ? generated : after).attribute(name)
						.ifPresent(value -> out.append(" " + name + "=\"" + XmlText.escape(value) + "\"")));
		Map<String, Element> own = children(generated);
		Map<String, Element> old = children(before);
		Map<String, Element> now = children(after);
		List<String> keys = order(own.keySet(), old.keySet(), now.keySet());
		out.append(keys.isEmpty() ? "/>\n" : ">\n");
		for (String key : keys) {
			Element kept = own.getOrDefault(key, generatedResources.getOrDefault(key, now.get(key)));
			Element listed = old.getOrDefault(key, listedResources.getOrDefault(key, kept));
			merge(kept, listed, now.getOrDefault(key, kept), indent + "  ");
		}
		out.append(keys.isEmpty() ? "" : indent + "</" + generated.name() + ">\n");
	}

	/** The generated order stays unless the user has changed the listed one. */
	private static List<String> order(Set<String> generated, Set<String> before, Set<String> after) {
		boolean isReordered = !before.stream().filter(after::contains).toList()
				.equals(after.stream().filter(before::contains).toList());
		List<String> keys = generated.stream().filter(key -> after.contains(key) ? !isReordered : !before.contains(key))
				.collect(Collectors.toCollection(ArrayList::new));
		int next = 0;
		for (String key : after) {
			if (keys.contains(key)) {
				next = keys.indexOf(key) + 1;
			} else if (generated.contains(key) || !before.contains(key)) {
				keys.add(next++, key);
			}
		}
		return keys;
	}

	private static Map<String, Element> children(Element parent) {
		Map<String, Element> children = new LinkedHashMap<>();
		Map<String, Integer> counts = new HashMap<>();
		parent.elements().forEach(child -> children.put(key(child) + counts.merge(key(child), 1, Integer::sum), child));
		return children;
	}

	/** What tells an element from its siblings, in the XML and in the listing alike. */
	private static String key(Element element) {
		List<String> names = switch (element.name()) {
			case "nvpair", "op" -> List.of("name");
			case "fencing-level" -> List.of("target", "index");
			default -> WITHOUT_NAME.contains(element.name()) ? List.of() : List.of("id");
		};
		return element.name() + names.stream().map(name -> CrmWords.value(element, name)).toList();
	}
}
