package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.guesses.ImportGuess;

/** What {@code pcs config} prints, or one of its parts, from pcs 0.9 to 0.12. */
final class PcsListing {
	private static final String HEADINGS = "Cluster Name|(?:Corosync|Pacemaker|Pacemaker Remote) Nodes|Resources"
			+ "|Stonith Devices|Fencing Levels|(?:Location|Ordering|Order|Colocation|Ticket)(?: Set)? Constraints"
			+ "|Alerts"
			+ "|(?:Resources|Operations) Defaults|Cluster Properties|Node (?:Attributes|Utilization)|Tags|Quorum";
	/** A line with which a listing can start. */
	static final Pattern START = Pattern.compile("Cluster (?:Name|Properties):(?: \\S++)?|(?:" + HEADINGS + "):"
			+ "|Resource: \\S++ \\((?:class|provider|type)=.*+|(?:Group|Clone|Master|Bundle): [\\w.-]++"
			+ "|Target(?: \\(\\w++\\))?: \\S++|Meta Attrs: (?:(?:rsc|op)[_-]|build-resource-defaults).*+");
	private static final Pattern HEADING = Pattern.compile(HEADINGS);
	private static final Pattern NOTHING = Pattern.compile("No (?:defaults set|alerts defined|tags defined)"
			+ "|NO (?:stonith devices|resources) configured|(?:Deprecation )?Warning: .*+|CIB has been upgraded .*+"
			+ "|[\\w-]++=.* \\(default\\)");
	private static final Pattern LEVEL = Pattern.compile("Level ([0-9]++)(?: -|:) (.++)");
	private static final int WRAP_INDENT = 4;

	private record Found(String section, Element element) {
	}

	private final TextCib cib;
	private final ClusterNodes nodes;
	private final List<Found> found = new ArrayList<>();
	private final List<Word> members = new ArrayList<>();
	private final Set<String> headings = new HashSet<>();
	private boolean flat;
	/** Whether the lines are from a listing of corosync alone, which has headings of its own. */
	private boolean inCorosync;
	private Consumer<ListedLine> section;
	private String target = "";
	private Element current;
	private Word name;
	private int tagIndent;
	/** The indentation of the last heading. */
	private int margin;

	PcsListing(TextCib cib, ClusterNodes nodes) {
		this.cib = cib;
		this.nodes = nodes;
	}

	/** {@code lines} are not blank. */
	void read(List<ListedLine> lines) {
		flat = lines.stream().allMatch(line -> line.indent() == lines.getFirst().indent());
		String first = lines.getFirst().label();
		section = first.equals("Target") ? this::level : !first.equals("Meta Attrs") ? resources()
				: settings(lines.getFirst().value().startsWith("op") ? "op_defaults" : "rsc_defaults", "");
		if (first.equals("Options")) {
			startCorosync();
		}
		for (ListedLine line : unwrapped(lines)) {
			try {
				read(line);
				cib.remarks().read(line.first(), line.last());
			} catch (NotUnderstood e) {
				cib.remarks().leaveOut(line.first(), line.last(), e.getMessage());
			}
		}
		finish(lines.getFirst().first(), lines.getLast().last());
	}

	/** On a terminal, pcs wraps long lines, also after a hyphen. */
	private static List<ListedLine> unwrapped(List<ListedLine> lines) {
		List<ListedLine> joined = new ArrayList<>();
		for (int i = 0; i < lines.size(); i++) {
			ListedLine line = lines.get(i);
			StringBuilder text = new StringBuilder(line.text());
			while (i + 1 < lines.size() && lines.get(i + 1).indent() == line.indent() + WRAP_INDENT
					&& lines.get(i + 1).label().isEmpty() && !line.text().equals(line.label() + ":")) {
				text.append(text.charAt(text.length() - 1) == '-' ? "" : " ").append(lines.get(++i).text());
			}
			joined.add(new ListedLine(text.toString(), line.indent(), line.first(), lines.get(i).last()));
		}
		return joined;
	}

	private void read(ListedLine line) {
		String label = line.label();
		if (NOTHING.matcher(line.text()).matches()) {
			return;
		}
		if (label.equals("Cluster UUID")) {
			return;
		}
		if (label.equals("Transport") && line.indent() <= margin) {
			headings.remove("Cluster Name");
			startCorosync();
		}
		if (!HEADING.matcher(label).matches() || label.equals("Resources") && !line.value().isEmpty()) {
			if (!flat && !inCorosync && line.indent() <= margin && !START.matcher(line.text()).matches()
					&& !label.equals("Meta Attrs")) {
				throw new NotUnderstood("this is not indented like a part of the listing above");
			}
			section.accept(line);
			return;
		}
		headings.add(label);
		inCorosync = false;
		margin = line.indent();
		current = null;
		section = switch (label) {
			case "Cluster Name" -> {
				name = line.value().isEmpty() ? null : new Word(line.value(), line.first());
				yield resources();
			}
			case "Corosync Nodes" -> next -> names(next).forEach(this::corosyncNode);
			case "Pacemaker Nodes" -> next -> names(next).forEach(nodes::declare);
			case "Pacemaker Remote Nodes" -> next -> cib.remarks().leaveAlone(next.first(), next.last(),
					"remote nodes follow from their resources");
			case "Resources", "Stonith Devices" -> resources();
			case "Fencing Levels" -> this::level;
			case "Alerts" -> new ListedAlerts(alert -> found.add(new Found("alerts", alert)))::read;
			case "Resources Defaults" -> settings("rsc_defaults", "");
			case "Operations Defaults" -> settings("op_defaults", "");
			case "Cluster Properties" -> settings("crm_config", line.value());
			case "Node Attributes" -> next -> node(next, "instance_attributes");
			case "Node Utilization" -> next -> node(next, "utilization");
			case "Tags" -> this::tag;
			case "Quorum" -> new ListedCorosync(cib, nodes)::read;
			default -> new ListedConstraints("rsc_" + label.split("ing| ", 2)[0].toLowerCase(Locale.ROOT),
					constraint -> found.add(new Found("constraints", constraint)))::read;
		};
	}

	private static List<Word> names(ListedLine line) {
		if (!line.text().matches("[\\w. -]++")) {
			throw new NotUnderstood("expected the names of nodes");
		}
		return line.words(line.text()).rest();
	}

	private void corosyncNode(Word node) {
		nodes.number(node.text());
		members.add(node);
		cib.corosync().node(node.text());
	}

	/** {@code pcs stonith config} prints the levels after the devices, without a heading. */
	private Consumer<ListedLine> resources() {
		ListedResources resources = new ListedResources(resource -> found.add(new Found("resources", resource)), flat);
		return line -> {
			if (line.label().matches("Target|Node")) {
				section = this::level;
				level(line);
			} else {
				resources.read(line);
			}
		};
	}

	private void level(ListedLine line) {
		Matcher level = LEVEL.matcher(line.text());
		if (level.matches() && !target.isEmpty()) {
			found.add(new Found("fencing-topology", PcsSettings.level(level.group(1), target, line.first())
					.set("devices", level.group(2).replace(' ', ','))));
		} else if (line.label().matches("Target|Node")) {
			// In older versions, only its characters show that a target is a pattern.
			boolean pattern = line.text().startsWith("Target (regexp)") || !line.value().matches("[\\w.-]*+(?:=.*+)?");
			target = (pattern ? "regexp%" : line.value().contains("=") ? "attrib%" : "") + line.value();
		} else if (ListedResources.STARTS.contains(line.label())) {
			section = resources();
			section.accept(line);
		} else {
			throw new NotUnderstood("this is not a fencing level as pcs prints it");
		}
	}

	/** Pairs are {@code name: value} in older versions, and {@code name=value} in newer ones. */
	private Consumer<ListedLine> settings(String sectionTag, String id) {
		ListedRules rules = new ListedRules();
		String tag = sectionTag.equals("crm_config") ? "cluster_property_set" : "meta_attributes";
		return line -> {
			if (line.label().equals("Meta Attrs")) {
				current = ListedResources.set(new Element(sectionTag, line.first()), tag, line);
				current.detach();
				found.add(new Found(sectionTag, current));
				return;
			}
			if (current == null) {
				String usual = sectionTag.equals("crm_config") ? "cib-bootstrap-options" : sectionTag + "-options";
				current = new Element(tag, line.first()).set("id", id.isEmpty() ? usual : id);
				found.add(new Found(sectionTag, current));
			}
			if (rules.read(line, () -> current)) {
				// A rule comes first in its set.
				current.children("rule").stream().filter(rule -> rule.index() > 0).forEach(rule -> {
					rule.detach();
					current.insert(0, rule);
				});
			} else if (line.text().matches("[\\w.#-]++:(?: .*+)?")) {
				String[] parts = line.text().split(": ?", 2);
				current.add(Element.pair(new Pair(parts[0], parts[1], line.first())));
			} else {
				ListedResources.pairs(current, line, line.text());
			}
		};
	}

	private void node(ListedLine line, String set) {
		String[] parts = line.text().split(": ", 2);
		List<Pair> pairs = line.pairs(parts.length > 1 ? parts[1] : line.text());
		cib.update(cib.node(parts[0], line.first()), set, pairs, IdStyle.PCS);
	}

	private void tag(ListedLine line) {
		CommandWords words = line.words(line.text());
		String id = words.id("an ID");
		words.end();
		if (flat) {
			throw new NotUnderstood("without indentation, a tag cannot be told from its resources");
		}
		if (current == null || line.indent() <= tagIndent) {
			tagIndent = line.indent();
			current = new Element("tag", line.first()).set("id", id);
			found.add(new Found("tags", current));
		} else {
			current.add("obj_ref", line.first()).set("id", id);
		}
	}

	private void startCorosync() {
		inCorosync = true;
		section = new ListedCorosync(cib, nodes)::read;
	}

	private void finish(int first, int last) {
		for (Found next : found) {
			Element element = next.element();
			element.all().stream().filter(e -> e.tag().endsWith("_attributes") && e.children().isEmpty()
					&& !e.has("id"))
					.forEach(Element::detach);
			try {
				requireComplete(element);
				if (headings.stream().anyMatch(heading -> heading.contains(" Set ")) && element.tag()
						.startsWith("rsc_")) {
					SortedSets.restore(element, cib.remarks());
				}
				Optional<Element> set = cib.find(element.id()).filter(old -> old.is(element.tag())
						&& old.is("cluster_property_set", "meta_attributes"));
				if (set.isPresent()) {
					// pcs may have been asked for only some of the pairs.
					element.children("nvpair").forEach(pair -> cib.update(set.get(), pair.asPair(), IdStyle.PCS));
				} else if (element.has("id") || !cib.hasTheLikeOf(element)) {
					cib.define(next.section(), element, IdStyle.PCS);
				}
			} catch (NotUnderstood e) {
				element.all().forEach(part -> cib.remarks().leaveOut(part.line(), part.line(), e.getMessage()));
			}
		}
		if (cib.section("nodes").children().isEmpty()) {
			members.forEach(nodes::declare);
		}
		if (name != null && cib.section("crm_config").all().stream().noneMatch(e -> e.get("name")
				.equals("cluster-name"))) {
			nodes.name(name.text(), name.line());
		}
		if (headings.contains("Cluster Name") && !headings.contains("Cluster Properties")) {
			cib.remarks().note(last, Kind.TRUNCATED, "the text is truncated: the output of pcs config goes on to"
					+ " \"Cluster Properties\"; copy all of it");
		}
		if (flat && found.stream().anyMatch(next -> next.element().is("group"))) {
			cib.remarks().guess(first, ImportGuess.GROUP_MEMBERS, "the text has lost its indentation, so each group"
					+ " was given all the resources up to the next group or clone; check its members");
		}
		if (inCorosync && found.isEmpty()) {
			return;
		}
		cib.remarks().miss(Unimported.NODE_ATTRIBUTES);
		cib.remarks().noteOnce(first, Kind.MISSING, "pcs does not print everything, such as the order of the resources"
				+ " and the attributes of nodes; for an exact copy, import the output of pcs cluster cib");
	}

	private static void requireComplete(Element element) {
		boolean hollow = element.is("rsc_location") && !element.has("node") && element.child("rule").isEmpty()
				|| element.all().stream().anyMatch(e -> e.is("group", "clone", "master") && e.members().isEmpty()
						|| e.is("rule", "resource_set") && e.children().isEmpty());
		if (hollow) {
			throw new NotUnderstood("this " + element.tag().replace("rsc_", "") + " is incomplete");
		}
	}
}
