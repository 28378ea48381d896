package org.clusterwright.apply.drift;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.effective.Secrets;

/**
 * Writes the CIB that a design must generate to agree with parts of the live one. Only what differs is taken from
 * the cluster, so placeholders stay, and so does what a practice cluster has adapted. Holds, what the cluster writes
 * as it runs, and the values of passwords are never taken.
 */
final class CibTakeover {
	private static final Pattern SET = Pattern
			.compile("instance_attributes|meta_attributes|utilization|cluster_property_set|operations");

	private final LiveCib cib;
	private final CibElement generated;
	private final Map<String, CibElement> generatedIds;
	private final Set<String> owners;
	private final boolean takesHolds;

	private CibTakeover(LiveCib cib, CibElement generated, Set<String> owners, boolean takesHolds) {
		this.takesHolds = takesHolds;
		this.cib = cib;
		this.generated = generated;
		this.owners = owners;
		generatedIds = generated.byId();
	}

	/**
	 * @param generated the design's CIB, with its placeholders
	 * @param owners    what to take, as {@link CibDrift#name} names it
	 * @param takesHolds whether to take those that an apply would not keep, as on a resource that it deletes
	 */
	static String text(LiveCib cib, String generated, Set<String> owners, boolean takesHolds) {
		return new CibTakeover(cib, cib.withLiveIds(CibElement.parse(generated).orElseThrow()), owners, takesHolds)
				.text();
	}

	private String text() {
		CibElement live = cib.withoutOwnHolds();
		CibElement expected = cib.merge(live, cib.design()).result();
		CibElement result = generated.withoutChildren();
		for (CibElement child : generated.children()) {
			result.add(child.tag().equals("configuration")
					? blend(child, expected.configuration(), live.configuration(), false) : child.copy());
		}
		return indented(result.xml());
	}

	/**
	 * @param own      the element as it is generated
	 * @param expected as the cluster would have it after an apply
	 * @param live     as the cluster has it
	 */
	private CibElement blend(CibElement own, CibElement expected, CibElement live, boolean isTaken) {
		CibElement result = isTaken ? blendAttributes(own, expected, live) : own.withoutChildren();
		Set<String> shared = expected.children().stream().map(CibElement::id).collect(Collectors.toSet());
		shared.retainAll(live.children().stream().map(CibElement::id).collect(Collectors.toSet()));
		Map<String, CibElement> owns = byKey(own, shared);
		Map<String, CibElement> expecteds = byKey(expected, shared);
		Map<String, CibElement> lives = byKey(live, shared);
		Map<String, CibElement> children = new LinkedHashMap<>();
		owns.forEach((key, child) -> {
			if (lives.containsKey(key) && expecteds.containsKey(key)) {
				children.put(key, blend(child, expecteds.get(key), lives.get(key), isTaken(child, isTaken)));
			} else if (!expecteds.containsKey(key) || !isTaken(child, isTaken)) {
				children.put(key, child.copy());
			}
		});
		lives.forEach((key, child) -> {
			if (owns.containsKey(key)) {
				return;
			}
			if (expecteds.containsKey(key) || live.tag().equals("configuration")) {
				// It is there for a hold, or is a new section. Something in it may be wanted.
				CibElement empty = child.withoutChildren();
				Optional.of(blend(empty, expecteds.getOrDefault(key, empty), child, isTaken(child, isTaken)))
						.filter(blended -> !blended.children().isEmpty()).ifPresent(b -> children.put(key, b));
			} else if (isTaken(child, isTaken)) {
				fresh(child).ifPresent(added -> children.put(key, added));
			}
		});
		if (isTaken) {
			// The order of members is the cluster's. So is that of operations, or "op defaults" would not fit.
			lives.keySet().stream().filter(key -> children.containsKey(key) && isMember(lives.get(key)))
					.forEach(key -> children.put(key, children.remove(key)));
		}
		children.values().forEach(result::add);
		return result;
	}

	private CibElement blendAttributes(CibElement own, CibElement expected, CibElement live) {
		Map<String, String> attributes = new LinkedHashMap<>(own.attributes());
		Stream.of(live, expected).flatMap(element -> element.attributes().keySet().stream())
				.filter(name -> !live.get(name).equals(expected.get(name)))
				.filter(name -> !name.equals("id") || !own.tag().equals("nvpair") && !isSet(own))
				.forEach(name -> attributes.compute(name,
						(_, _) -> live.attributes().containsKey(name) ? value(live, name) : null));
		CibElement result = new CibElement(own.tag());
		attributes.forEach(result::set);
		return result;
	}

	/** A copy of what the design lacks here; empty if nothing is left of it. */
	private Optional<CibElement> fresh(CibElement live) {
		if (live.tag().equals("nvpair") && (live.mayBeClusters(cib.ownership()) || !takesHolds && isHold(live))
				|| live.tag().equals("rsc_location") && CibOwnership.ofConstraint(live.id()) != ValueOwner.DESIGN) {
			return Optional.empty();
		}
		CibElement copy = new CibElement(live.tag());
		live.attributes().keySet().forEach(name -> copy.set(name, value(live, name)));
		live.children().forEach(child -> fresh(child).ifPresent(copy::add));
		return Optional.of(copy).filter(c -> !isSet(c) || !c.children().isEmpty() || !c.get("id-ref").isEmpty());
	}

	private boolean isHold(CibElement pair) {
		return cib.ownership().of(pair.place()) == ValueOwner.OPERATOR;
	}

	/** A password becomes a secret, whose value apply finds in the live CIB. */
	private String value(CibElement live, String attribute) {
		String value = live.get(attribute);
		String name = live.tag().equals("nvpair") && attribute.equals("value") ? live.get("name") : attribute;
		if (value.isEmpty() || !cib.secrets().isSecret(live, attribute) && !NativePasswords.in(name, value)
				&& Passwords.masked(value).equals(value)) {
			return value;
		}
		Optional<String> known = Optional.ofNullable(generatedIds.get(live.id())).map(own -> own.get(attribute))
				.filter(pattern -> pattern.contains(Secrets.MARK) && !CibSecrets.valuesIn(pattern, value).isEmpty());
		String owner = (live.tag().equals("nvpair") ? live.parent().parent() : live).id();
		return known.orElse(Secrets.placeholder((owner + "_" + name).replaceAll("[^A-Za-z0-9]+", "_")
				.replaceFirst("^_", "")));
	}

	/** An element that owns no differences goes with the one around it. */
	private boolean isTaken(CibElement element, boolean isParentTaken) {
		boolean isOwner = element.isResource()
				|| element.parent().tag().matches("configuration|constraints|nodes|alerts|tags|acls");
		return isOwner ? owners.contains(CibDrift.name(element)) : isParentTaken;
	}

	private static boolean isSet(CibElement element) {
		return SET.matcher(element.tag()).matches();
	}

	private static boolean isMember(CibElement element) {
		return element.isResource() || element.tag().matches("resource_ref|resource_set|op");
	}

	/** Tools name sets and pairs as they like, so pairs go by their name, and renamed sets by their position. */
	private static Map<String, CibElement> byKey(CibElement parent, Set<String> sharedIds) {
		Map<String, CibElement> children = new LinkedHashMap<>();
		for (CibElement child : parent.children()) {
			String key = child.tag().equals("nvpair") ? "nvpair " + child.get("name")
					: isSet(child) && !sharedIds.contains(child.id()) ? child.tag() : CibDrift.name(child);
			while (children.containsKey(key)) {
				key += "'";
			}
			children.put(key, child);
		}
		return children;
	}

	/** As the generated file is, so that an edit can be traced to the line of the design behind it. */
	private static String indented(String xml) {
		StringBuilder text = new StringBuilder();
		int depth = 0;
		for (String line : xml.lines().toList()) {
			depth -= line.startsWith("</") ? 1 : 0;
			text.append("  ".repeat(depth)).append(line).append('\n');
			depth += line.matches("<[^/!].*(?<!/)>") ? 1 : 0;
		}
		return text.toString();
	}
}
