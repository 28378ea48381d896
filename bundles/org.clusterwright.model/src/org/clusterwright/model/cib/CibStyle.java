package org.clusterwright.model.cib;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;

/** How a tool names the elements of a CIB that the user does not name. */
public enum CibStyle {
	/** As a design's services do. */
	PLAIN, PCS, CRM;

	/** The parameter of the cluster that chooses one. */
	public static final String KEY = "cib-style";

	private static final Pattern NOT_IN_ID = Pattern.compile("^[^\\p{L}_]++|[^\\p{L}\\w.-]");

	public static CibStyle of(Cluster design) {
		String written = Settings.text(design, KEY).map(Effective::value).orElse("");
		return Stream.of(values()).filter(style -> style.word().equals(written)).findFirst().orElse(PLAIN);
	}

	public String word() {
		return name().toLowerCase(Locale.ROOT);
	}

	/** The number that is appended first when an ID is taken. */
	public int firstSuffix() {
		return this == CRM ? 0 : this == PCS ? 1 : 2;
	}

	/** @param owner the nearest element above that has an ID, or else the section */
	public String usualId(ConfigElement element, ConfigElement owner) {
		String id = this == CRM ? crm(element, owner) : pcs(element, owner);
		return NOT_IN_ID.matcher(id).replaceAll("");
	}

	private String crm(ConfigElement element, ConfigElement owner) {
		String above = owner.tag().equals("node") ? get(owner, "uname") : owner.id();
		if (above.isEmpty()) {
			return switch (owner.tag()) {
				case "fencing-topology" -> "fencing";
				case "rsc_defaults" -> "rsc-options";
				case "op_defaults" -> "op-options";
				// crmsh has no names for the rest.
				default -> pcs(element, owner);
			};
		}
		String prefix = above.chars().allMatch(Character::isDigit) ? "num-" + above : above;
		return switch (element.tag()) {
			case "nvpair" -> prefix + "-" + get(element, "name");
			case "op" -> prefix + "-" + get(element, "name") + "-" + get(element, "interval");
			case "date_expression" -> prefix + "-expression";
			case "instance_attributes", "meta_attributes", "utilization", "rule", "expression", "duration",
					"date_spec" -> prefix + "-" + element.tag();
			default -> prefix;
		};
	}

	private String pcs(ConfigElement element, ConfigElement owner) {
		boolean ofNode = owner.tag().equals("node");
		String prefix = ofNode ? "nodes-" + owner.id() : owner.value("id").orElse(owner.tag());
		return switch (element.tag()) {
			case "instance_attributes" -> ofNode ? prefix : prefix + "-instance_attributes";
			case "nvpair" -> prefix + "-" + get(element, "name");
			case "op" -> prefix + "-" + get(element, "name") + element.value("role").filter(_ -> this == PLAIN)
					.map(role -> "-" + role.toLowerCase(Locale.ROOT)).orElse("") + "-interval-"
					+ get(element, "interval");
			case "expression", "date_expression" -> prefix + "-expr";
			case "rsc_expression" -> joined(prefix + "-rsc", element, "class", "provider", "type");
			case "op_expression" -> prefix + "-op-" + get(element, "name");
			case "date_spec" -> prefix + "-datespec";
			case "resource_set" -> prefix + "_set";
			case "port-mapping" -> joined(prefix + "-port-map", element, "port", "range");
			case "storage-mapping" -> prefix + "-storage-map";
			case "acl_permission" -> prefix + "-" + get(element, "kind");
			case "alert" -> "alert";
			case "cluster_property_set" -> "cib-bootstrap-options";
			case "fencing-level" -> joined("fl", element, "target", "target-pattern", "target-attribute", "index");
			case "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket" -> constraint(element);
			default -> prefix + "-" + element.tag();
		};
	}

	private String constraint(ConfigElement constraint) {
		String kind = constraint.tag().substring("rsc_".length());
		if (constraint.child("resource_set").isPresent()) {
			return constraint.all().filter(e -> e.tag().equals("resource_ref") && !e.id().isEmpty()).limit(3)
					.map(ConfigElement::id).map(id -> id.charAt(0) + id.substring(id.length() - 1))
					.collect(Collectors.joining("", kind + "_set_", ""));
		}
		if (kind.equals("ticket")) {
			return joined(kind, constraint, "ticket", "rsc", "rsc-role");
		}
		Optional<String> strength = constraint.value("score").or(() -> constraint.value("kind"))
				.or(() -> Optional.of("mandatory").filter(_ -> kind.equals("order")));
		return joined(kind, constraint, "rsc", "rsc-pattern", "with-rsc", "node", "first", "then")
				+ strength.filter(_ -> this != PLAIN).map(word -> "-" + word).orElse("");
	}

	private static String joined(String start, ConfigElement element, String... attributes) {
		return Stream.concat(Stream.of(start), Stream.of(attributes).map(name -> get(element, name)))
				.filter(part -> !part.isEmpty()).collect(Collectors.joining("-"));
	}

	private static String get(ConfigElement element, String attribute) {
		return element.value(attribute).orElse("");
	}
}
