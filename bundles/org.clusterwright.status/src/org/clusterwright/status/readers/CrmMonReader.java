package org.clusterwright.status.readers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.status.readers.CrmMon.Ban;
import org.clusterwright.status.readers.CrmMon.FailCount;
import org.clusterwright.status.readers.CrmMon.Failure;
import org.clusterwright.status.readers.CrmMon.Fencing;
import org.clusterwright.status.readers.CrmMon.Instance;
import org.clusterwright.status.readers.CrmMon.Kind;
import org.clusterwright.status.readers.CrmMon.Node;
import org.clusterwright.status.readers.CrmMon.Resource;

/** Reads the output of {@code crm_mon --output-as=xml}, and of the older {@code --as-xml}. */
final class CrmMonReader {
	private static final Map<String, Kind> KINDS = Map.of("resource", Kind.PRIMITIVE, "group", Kind.GROUP, "clone",
			Kind.CLONE, "bundle", Kind.BUNDLE);

	private record Element(String name, Map<String, String> attributes, List<XmlTree> body) {
		static Stream<Element> in(List<XmlTree> nodes) {
			return nodes.stream().filter(XmlTree.Element.class::isInstance).map(XmlTree.Element.class::cast)
					.map(xml -> {
						Map<String, String> attributes = new HashMap<>();
						xml.attributes().forEach(attribute -> attributes.put(attribute.name(), attribute.value()));
						return new Element(xml.name(), attributes, xml.body());
					});
		}

		Stream<Element> children(String tag) {
			return in(body).filter(child -> child.name.equals(tag));
		}

		Stream<Element> children(String section, String tag) {
			return children(section).flatMap(child -> child.children(tag));
		}

		String get(String attribute) {
			return attributes.getOrDefault(attribute, "");
		}

		boolean is(String attribute) {
			return get(attribute).equals("true");
		}

		Set<String> flags() {
			return attributes.keySet().stream().filter(this::is).collect(Collectors.toUnmodifiableSet());
		}

		String id() {
			return CrmMon.withoutNumber(get("id"));
		}

		boolean isDisabled() {
			return is("disabled") || get("target_role").equalsIgnoreCase("Stopped");
		}
	}

	private CrmMonReader() {
	}

	static Optional<CrmMon> read(String text) {
		return element(text, "pacemaker-result").or(() -> element(text, "crm_mon"))
				.filter(root -> root.children("status").allMatch(status -> status.get("code").equals("0")))
				// A cluster without resources has no such element.
				.filter(root -> root.children("resources").findAny().isPresent()
						|| root.children("summary", "resources_configured").anyMatch(n -> n.get("number").equals("0")))
				.flatMap(root -> root.children("summary", "current_dc").findFirst().map(dc -> report(root, dc)));
	}

	static Optional<List<Resource>> readResources(String text) {
		return text.contains("<resources/>") ? Optional.of(List.of())
				: element(text, "resources").map(CrmMonReader::resources);
	}

	private static Optional<Element> element(String text, String name) {
		String endTag = "</" + name + ">";
		int start = Pattern.compile("<" + name + "[\\s>]").matcher(text).results().mapToInt(MatchResult::start)
				.findFirst().orElse(-1);
		int end = text.indexOf(endTag);
		if (start < 0 || end < start) {
			return Optional.empty();
		}
		ReadResult<XmlTree> read = new XmlParser().read(text.substring(start, end + endTag.length()));
		return read.errors().isEmpty() ? Element.in(read.tree()).findFirst() : Optional.empty();
	}

	private static CrmMon report(Element root, Element controller) {
		return new CrmMon(controller.is("present"), controller.is("with_quorum"),
				root.children("summary", "cluster_options").findFirst().map(Element::attributes).orElse(Map.of()),
				root.children("nodes", "node").map(n -> new Node(n.get("name"), n.get("id"), n.flags(),
						n.get("type").equals("remote"), FeatureSet.read(n.get("feature_set")),
						attributes(root, n.get("name")))).toList(),
				root.children("resources").flatMap(section -> resources(section).stream()).toList(),
				root.children("failures", "failure").map(CrmMonReader::failure).toList(),
				root.children("node_history", "node").flatMap(CrmMonReader::failCounts).toList(),
				root.children("bans", "ban").map(ban -> new Ban(ban.get("id"), ban.get("resource"), ban.get("node"),
						Scores.parse(ban.get("weight")), ban.is("promoted-only") || ban.is("master_only"))).toList(),
				Element.in(root.body()).flatMap(section -> section.children("fence_event"))
						.map(event -> new Fencing(event.get("target"), event.get("action"),
								event.attributes().getOrDefault("status", event.get("state")),
								event.get("delegate"), event.get("completed"), event.get("exit-reason"))).toList());
	}

	private static List<Resource> resources(Element section) {
		return Element.in(section.body()).filter(top -> KINDS.containsKey(top.name())).map(top -> {
			Resource resource = new Resource(top.get("id"), KINDS.get(top.name()), top.is("multi_state"),
					top.isDisabled(), new LinkedHashSet<>(), new ArrayList<>());
			collect(top, "", false, resource);
			return resource;
		}).toList();
	}

	private static void collect(Element element, String group, boolean isParentDisabled, Resource top) {
		boolean isDisabled = isParentDisabled || element.isDisabled();
		if (KINDS.containsKey(element.name())) {
			top.ids().add(element.id());
		}
		if (element.name().equals("resource")) {
			top.instances().add(new Instance(element.get("id"), top.id(), group,
					element.get("resource_agent").replace("::", ":"), element.get("role"),
					element.children("node").map(node -> node.get("name")).toList(),
					element.get("target_role"), element.get("pending"), isDisabled,
					!element.get("managed").equals("false") && !element.is("maintenance"), element.flags()));
		} else {
			String innerGroup = element.name().equals("group") ? element.id() : group;
			Element.in(element.body()).forEach(child -> collect(child, innerGroup, isDisabled, top));
		}
	}

	/** The exit status of an operation that did not complete, as after a timeout, is only "error". */
	private static Failure failure(Element failure) {
		String operation = failure.attributes().getOrDefault("op_key", failure.get("id"));
		String reason = Stream.of("exitreason", "status", "exitstatus").map(failure::get)
				.filter(words -> !words.matches("(?i)complete|done|\\s*")).findFirst().orElse("unknown error");
		return new Failure(operation + " " + failure.get("node") + " " + failure.get("call"),
				CrmMon.withoutNumber(operation.replaceFirst("_(migrate_to|migrate_from|last_failure|[a-z-]+)_\\d+$",
						"")), failure.get("task"), failure.get("node"), reason, failure.attributes());
	}

	private static Stream<FailCount> failCounts(Element node) {
		return node.children("resource_history").map(history -> new FailCount(history.id(), node.get("name"),
				Scores.parse(history.get("fail-count")), Scores.parse(history.get("migration-threshold"))))
				.filter(count -> count.count() > 0);
	}

	private static Map<String, String> attributes(Element root, String node) {
		return root.children("node_attributes", "node").filter(owner -> owner.get("name").equals(node))
				.flatMap(owner -> owner.children("attribute"))
				.collect(Collectors.toMap(pair -> pair.get("name"), pair -> pair.get("value"), (a, _) -> a));
	}
}
