package org.clusterwright.apply.cib;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import org.clusterwright.model.cib.CibOwnership;

/**
 * One element that two configurations do not have in common. Passwords are hidden.
 *
 * @param owner  the resource, constraint or section that it is in, such as "primitive files_fs"
 * @param id     the element's ID, or that of the nearest one around it
 * @param before its start tag; empty if it is new
 * @param after  its start tag; empty if it goes away
 * @param clause what crmsh writes before it, such as "meta "
 */
public record CibDifference(String owner, String id, String before, String after, String clause) {
	/** Stands for a password that gets another value. */
	public static final String CHANGED = "(changed)";
	static final String MEMBERS = "members: ";
	static final String HEADING = "--- the live CIB\n";
	private static final Pattern SET = Pattern
			.compile("instance_attributes|meta_attributes|utilization|cluster_property_set|operations");

	/** {@code exact} has the secrets, and is only compared. */
	private record Fact(CibElement element, String shown, String exact) {
	}

	/** Whether it is about which members a group, clone or set has, or about their order. */
	public boolean isOfMembers() {
		return before.startsWith(MEMBERS) || after.startsWith(MEMBERS);
	}

	/** Order counts only where it means something: in groups and in the sets of constraints. */
	public static List<CibDifference> between(CibElement before, CibElement after, CibSecrets secrets) {
		Map<String, Fact> old = facts(before, secrets);
		Map<String, Fact> next = facts(after, secrets);
		List<CibDifference> differences = new ArrayList<>();
		old.forEach((key, fact) -> {
			if (!next.containsKey(key)) {
				differences.add(of(fact.element(), fact.shown(), ""));
			}
		});
		next.forEach((key, fact) -> {
			Fact was = old.get(key);
			if (was == null) {
				differences.add(of(fact.element(), "", fact.shown()));
			} else if (!was.exact().equals(fact.exact())) {
				String shown = fact.shown();
				differences.add(of(fact.element(), was.shown(), !shown.equals(was.shown()) ? shown
						: shown.contains(CibSecrets.HIDDEN) ? shown.replace(CibSecrets.HIDDEN, CHANGED)
								: shown + " " + CHANGED));
			}
		});
		return differences;
	}

	/** What the configuration says, without passwords and without what the cluster writes as it runs. */
	public static Map<String, String> contents(CibElement cib, CibSecrets secrets, CibOwnership ownership) {
		Map<String, String> contents = new TreeMap<>();
		facts(cib, secrets).values().stream()
				.filter(fact -> !fact.element().mayBeClusters(ownership))
				.forEach(fact -> contents.merge(owner(fact.element()), fact.shown(), String::concat));
		return contents;
	}

	private static CibDifference of(CibElement element, String before, String after) {
		CibElement named = element;
		while (!named.hasOwnId() && named.parent() != null) {
			named = named.parent();
		}
		return new CibDifference(owner(element), named.id(), before, after, CrmDifference.clause(element));
	}

	private static String owner(CibElement element) {
		CibElement owner = element;
		while (!owner.isResource() && !owner.parent().tag().equals("configuration")
				&& !owner.parent().tag().matches("constraints|nodes|alerts|tags|acls")) {
			owner = owner.parent();
		}
		return (owner.tag() + " " + (owner.tag().equals("node") ? owner.get("uname") : owner.id())).strip();
	}

	private static Map<String, Fact> facts(CibElement cib, CibSecrets secrets) {
		Map<String, Fact> facts = new LinkedHashMap<>();
		cib.configuration().children().forEach(section -> collect(section, section.tag(), secrets, facts));
		return facts;
	}

	private static void collect(CibElement parent, String path, CibSecrets secrets, Map<String, Fact> facts) {
		Map<String, Integer> seen = new HashMap<>();
		for (CibElement element : parent.children()) {
			// A set without a rule only holds its pairs, and tools differ in how they name and split such sets.
			if (SET.matcher(element.tag()).matches() && element.children("rule").findAny().isEmpty()
					&& element.get("id-ref").isEmpty()) {
				collect(element, path + "/" + element.tag(), secrets, facts);
				continue;
			}
			boolean isPair = element.tag().equals("nvpair");
			String name = isPair ? element.get("name") : element.tag() + " " + element.id();
			String key = element.isResource() ? name : path + "/" + name;
			while (facts.containsKey(key)) {
				key += "#" + seen.merge(name, 1, Integer::sum);
			}
			Map<String, String> attributes = new TreeMap<>(element.attributes());
			if (isPair) {
				attributes.remove("id");
			}
			facts.put(key, new Fact(element, secrets.shown(element), attributes.toString()));
			collect(element, key, secrets, facts);
			List<String> members = element.children().stream()
					.filter(child -> child.isResource() || child.tag().matches("resource_ref|resource_set"))
					.map(CibElement::id).toList();
			if (!members.isEmpty()) {
				String order = MEMBERS + String.join(", ", members);
				facts.put(key + " members", new Fact(element, order, order));
			}
		}
	}

	/**
	 * Like {@link #text}, with one line for each owner that comes or goes as a whole.
	 *
	 * @param isNew whether all of it is new, so that the owners are only counted
	 */
	public static String shortText(List<CibDifference> differences, boolean isNew) {
		if (isNew && !differences.isEmpty()) {
			return "--- the live CIB (" + differences.size() + " new or changed elements)\n";
		}
		Map<String, String> whole = new LinkedHashMap<>();
		differences.stream().filter(d -> d.before.isEmpty() != d.after.isEmpty()
				&& (d.before + d.after).startsWith("<" + d.owner.split(" ")[0] + " "))
				.forEach(d -> whole.put(d.owner, (d.before.isEmpty() ? "+" : "-") + d.owner + "\n"));
		String rest = text(differences.stream().filter(d -> !whole.containsKey(d.owner)).toList());
		return whole.isEmpty() ? rest : HEADING + String.join("", whole.values()) + rest.replace(HEADING, "");
	}

	/** In the form of a unified diff, with each owner as the heading of a hunk. */
	public static String text(List<CibDifference> differences) {
		Map<String, StringBuilder> hunks = new LinkedHashMap<>();
		for (CibDifference difference : differences) {
			StringBuilder hunk = hunks.computeIfAbsent(difference.owner, o -> new StringBuilder("@@ " + o + "\n"));
			if (!difference.before.isEmpty()) {
				hunk.append('-').append(difference.before).append('\n');
			}
			if (!difference.after.isEmpty()) {
				hunk.append('+').append(difference.after).append('\n');
			}
		}
		return hunks.isEmpty() ? "" : HEADING + String.join("", hunks.values());
	}
}
