package org.clusterwright.formats.cibtext;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The resources that pcs printed: with their pairs on one line up to pcs 0.10, and on many from 0.11. */
final class ListedResources {
	static final Set<String> STARTS = Set.of("Resource", "Group", "Clone", "Master", "Bundle");
	private static final Pattern PRIMITIVE = Pattern.compile("(\\S++) \\(([^()]*+)\\)");
	/** The last word is an ID in parentheses. */
	private static final Pattern WITH_ID = Pattern.compile("(.*?) ?\\(([^\\s()]++)\\)");
	private static final Pattern OPERATION = Pattern.compile("([\\w-]++):(?: (\\S++))?");

	private record Open(int indent, Element element) {
	}

	private final Consumer<Element> found;
	private final boolean flat;
	private final Deque<Open> open = new ArrayDeque<>();
	private final Map<Element, Integer> indentOfMembers = new IdentityHashMap<>();
	/** Reads the lines that have no label. */
	private Consumer<ListedLine> below = ListedResources::unexpected;
	private ListedRules rules = new ListedRules();
	private Element set;

	/** @param flat whether the text has lost its indentation */
	ListedResources(Consumer<Element> found, boolean flat) {
		this.found = found;
		this.flat = flat;
	}

	private static void unexpected(ListedLine line) {
		throw new NotUnderstood("this is no part of a resource as pcs prints it");
	}

	void read(ListedLine line) {
		if (STARTS.contains(line.label())) {
			below = ListedResources::unexpected;
			set = null;
			start(line);
			return;
		}
		if (set != null && rules.read(line, () -> set)) {
			return;
		}
		switch (line.label()) {
			case "Attributes" -> set(line, "instance_attributes");
			case "Meta Attrs", "Meta Attributes" -> set(line, "meta_attributes");
			case "Utilization" -> set(line, "utilization");
			case "Description" -> owner(line).set("description", line.value());
			case "Operations" -> {
				Element operations = owner(line).part("operations", line.first());
				below = next -> operation(next, next.text(), operations);
				if (!line.value().isEmpty()) {
					operation(line, line.value(), operations);
				}
			}
			case "Docker", "Podman", "Rkt", "Network" ->
				owner(line).part(line.label().toLowerCase(Locale.ROOT), line.first()).setAll(line.pairs(line.value()));
			case "Port Mapping" -> mappings(owner(line).part("network", line.first()), "port-mapping");
			case "Storage Mapping" -> mappings(owner(line).part("storage", line.first()), "storage-mapping");
			default -> {
				// After the pairs of one operation comes the next operation.
				boolean next = OPERATION.matcher(line.text()).matches() && !open.isEmpty() && open.peek().element()
						.is("op");
				if (next) {
					operation(line, line.text(), open.peek().element().parent());
				} else {
					below.accept(line);
				}
			}
		}
	}

	private void start(ListedLine line) {
		String tag = line.label().equals("Resource") ? "primitive" : line.label().toLowerCase(Locale.ROOT);
		Element resource = new Element(tag, line.first());
		while (!open.isEmpty() && !holds(open.peek(), resource, line)) {
			open.pop();
		}
		Optional<Element> parent = Optional.ofNullable(open.peek()).map(Open::element);
		Matcher primitive = PRIMITIVE.matcher(line.value());
		if (tag.equals("primitive") && !primitive.matches()) {
			// Its attributes must not go to the resource above it.
			open.push(new Open(line.indent(), new Element("unread", line.first())));
			throw new NotUnderstood("expected an ID, then the class and type in parentheses");
		}
		resource.set("id", line.words(line.value()).id("an ID"));
		resource.setAll(tag.equals("primitive") ? line.pairs(primitive.group(2)) : List.of());
		parent.ifPresentOrElse(container -> container.add(resource), () -> found.accept(resource));
		open.push(new Open(line.indent(), resource));
	}

	private boolean holds(Open outer, Element inner, ListedLine line) {
		Element container = outer.element();
		boolean fits = container.is("group") ? inner.is("primitive")
				: container.is("clone", "master", "bundle") && container.members().isEmpty() && inner.is("primitive",
				"group");
		return fits && (flat || outer.indent() < line.indent()
				&& indentOfMembers.computeIfAbsent(container, _ -> line.indent()) <= line.indent());
	}

	private Element owner(ListedLine line) {
		while (!open.isEmpty() && (flat ? open.peek().element().is("op") : open.peek().indent() >= line.indent())) {
			open.pop();
		}
		if (open.isEmpty() || open.peek().element().is("unread")) {
			below = ListedResources::unexpected;
			throw new NotUnderstood("this belongs to no resource that was read");
		}
		return open.peek().element();
	}

	private void set(ListedLine line, String tag) {
		Element added = set(owner(line), tag, line);
		set = added;
		rules = new ListedRules();
		below = next -> pairs(added, next, next.text());
	}

	/** The label is followed by the ID of the set, or by its pairs. */
	static Element set(Element owner, String tag, ListedLine line) {
		Element set = new Element(tag, line.first());
		String[] head = line.value().split(" ", 2);
		if (head[0].isEmpty() || head[0].contains("=")) {
			pairs(set, line, line.value());
		} else {
			set.set("id", head[0]).setAll(line.pairs(head.length > 1 ? head[1] : ""));
		}
		return owner.add(set);
	}

	static void pairs(Element set, ListedLine line, String text) {
		int id = text.endsWith(")") ? text.lastIndexOf(" (id:") : -1;
		for (Pair pair : line.pairs(id < 0 ? text : text.substring(0, id))) {
			set.add(Element.pair(pair)).set("id",
					id < 0 ? null : text.substring(id + " (id:".length(), text.length() - 1).strip());
		}
	}

	private void operation(ListedLine line, String text, Element operations) {
		Element operation = new Element("op", line.first());
		Matcher named = OPERATION.matcher(text);
		Matcher oneLine = WITH_ID.matcher(text);
		if (named.matches()) {
			operation.set("name", named.group(1)).set("id", named.group(2));
			below = next -> options(operation, next.pairs(next.text()));
			open.push(new Open(line.indent(), operation));
		} else {
			String[] parts = (oneLine.matches() ? oneLine.group(1) : text).split(" ", 2);
			operation.set("name", line.words(parts[0]).id("an action"));
			options(operation.set("id", oneLine.matches() ? oneLine.group(2) : null),
					line.pairs(parts.length > 1 ? parts[1] : ""));
		}
		operations.add(operation);
	}

	private static void options(Element operation, List<Pair> pairs) {
		for (Pair pair : pairs) {
			if (CrmResources.OPERATION_ATTRIBUTES.contains(pair.name())) {
				operation.set(pair);
			} else {
				operation.part("instance_attributes", pair.line()).add(Element.pair(pair));
			}
		}
	}

	private void mappings(Element parent, String tag) {
		below = line -> {
			Matcher named = WITH_ID.matcher(line.text());
			parent.add(new Element(tag, line.first()).setAll(line.pairs(named.matches() ? named.group(1) : line.text()))
					.set("id", named.matches() ? named.group(2) : null));
		};
	}
}
