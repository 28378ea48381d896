package org.clusterwright.model.config;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version of the CIB's schema. A cluster keeps its own through every update, until somebody raises it. */
public record CibSchema(int major, int minor) implements Comparable<CibSchema> {
	/** The attribute of the CIB's root that names it. */
	public static final String KEY = "validate-with";
	/** The first that has the roles Promoted and Unpromoted. Every schema has Master and Slave. */
	public static final CibSchema NEW_ROLES = new CibSchema(3, 7);
	/** It has everything but the {@link #FEATURES}. */
	public static final CibSchema OLDEST = new CibSchema(1, 2);

	private static final Pattern NAME = Pattern.compile("pacemaker-([0-9]{1,3})\\.([0-9]{1,3})");

	/**
	 * @param tags      a pattern
	 * @param attribute a pattern; empty if the element itself is new
	 * @param value     a pattern
	 */
	private record Feature(CibSchema since, Pattern tags, Pattern attribute, Pattern value) {
		Feature(int major, int minor, String tags, String attribute, String value) {
			this(new CibSchema(major, minor), Pattern.compile(tags), Pattern.compile(attribute),
					Pattern.compile(value));
		}

		boolean isIn(String tag, Map<String, String> attributes) {
			return tags.matcher(tag).matches() && (attribute.pattern().isEmpty() || attributes.entrySet().stream()
					.anyMatch(one -> attribute.matcher(one.getKey()).matches()
							&& value.matcher(one.getValue()).matches()));
		}
	}

	private static final String WITH_ROLES = "op|rsc_location|rsc_colocation|rsc_ticket|resource_set";
	/** From Pacemaker's xml folder, the newest first. */
	private static final List<Feature> FEATURES = List.of(
			new Feature(3, 8, "acl_target|acl_group", "name", ".*"),
			new Feature(3, 7, WITH_ROLES, ".*role", "Promoted|Unpromoted"),
			new Feature(3, 6, "rsc_colocation", "influence", ".*"),
			new Feature(3, 5, "expression", "type", "integer"),
			new Feature(3, 4, "rsc_expression|op_expression", "", ""),
			new Feature(3, 4, "op", "on-fail", "demote"),
			new Feature(3, 2, "podman", "", ""),
			new Feature(3, 0, "docker|rkt", "promoted-max", ".*"),
			new Feature(3, 0, "network", "add-host", ".*"),
			new Feature(2, 10, "select|rkt", "", ""),
			new Feature(2, 9, "expression", "value-source", ".*"),
			new Feature(2, 8, "bundle", "", ""),
			new Feature(2, 6, "rsc_location", "rsc-pattern", ".*"),
			new Feature(2, 5, "alert", "", ""),
			new Feature(2, 4, "fencing-level", "target-pattern|target-attribute", ".*"),
			new Feature(2, 2, "rsc_location", "resource-discovery", ".*"),
			new Feature(1, 3, "tag", "", ""));

	/** Empty for a CIB that is not validated. */
	public static Optional<CibSchema> parse(String name) {
		Matcher version = NAME.matcher(name);
		return !version.matches() ? Optional.empty()
				: Optional.of(new CibSchema(Integer.parseInt(version.group(1)), Integer.parseInt(version.group(2))));
	}

	/** The first that has an element with these attributes. */
	public static CibSchema neededBy(String tag, Map<String, String> attributes) {
		for (Feature feature : FEATURES) {
			if (feature.isIn(tag, attributes)) {
				return feature.since();
			}
		}
		return OLDEST;
	}

	public static CibSchema neededBy(ConfigElement element) {
		Map<String, String> attributes = new HashMap<>();
		element.attributes().forEach((name, value) -> attributes.put(name, value.value()));
		return neededBy(element.tag(), attributes);
	}

	/** The first that has all of a CIB's configuration. */
	public static CibSchema neededByAll(ConfigElement cib) {
		return cib.children("configuration").stream().flatMap(ConfigElement::all).map(CibSchema::neededBy)
				.max(Comparator.naturalOrder()).orElse(OLDEST);
	}

	/** Whether the schema checks the roles of such an element. */
	public static boolean checksRolesOf(String tag) {
		return tag.matches(WITH_ROLES);
	}

	public boolean isBefore(CibSchema other) {
		return compareTo(other) < 0;
	}

	/** Between major versions, a CIB has to be transformed, which is left to {@code cibadmin --upgrade}. */
	public boolean canBeRaisedTo(CibSchema other) {
		return isBefore(other) && major == other.major;
	}

	@Override
	public int compareTo(CibSchema other) {
		return major != other.major ? Integer.compare(major, other.major) : Integer.compare(minor, other.minor);
	}

	@Override
	public String toString() {
		return "pacemaker-" + major + "." + minor;
	}
}
