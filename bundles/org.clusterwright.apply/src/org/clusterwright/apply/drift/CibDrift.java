package org.clusterwright.apply.drift;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;

/** Compares the live CIB with the design's. An item is a resource, a constraint or a section. */
final class CibDrift {
	private final LiveCib cib;
	private final Optional<LiveCib> applied;
	/** For each item, the owners of differences that it stands for, as {@link CibDifference#owner} names them. */
	private final Map<String, Set<String>> ownersById = new LinkedHashMap<>();

	/** @param previous the same cluster with the design that was applied last */
	CibDrift(Draft draft, Optional<Draft> previous, boolean restores) {
		cib = LiveCib.compared(draft, restores);
		applied = previous.map(old -> old == draft ? cib : LiveCib.compared(old, restores));
	}

	LiveCib cib() {
		return cib;
	}

	Map<String, Set<String>> ownersById() {
		return ownersById;
	}

	void find(DriftFindings findings) {
		findings.hide(cib.secrets().values(cib.live()));
		findings.hide(cib.secrets().values(cib.design()));
		List<CibDifference> differences = cib.differences();
		Map<String, String> containers = containers();
		Map<String, List<CibDifference>> items = new LinkedHashMap<>();
		for (CibDifference difference : differences) {
			items.computeIfAbsent(outermost(difference.owner(), containers), _ -> new ArrayList<>()).add(difference);
		}
		Set<String> sinceApplied = applied.map(old -> facts(old == cib ? differences : old.differences()))
				.orElse(Set.of());
		Set<String> inDesign = applied.map(old -> facts(CibDifference.between(old.design(), cib.design(),
				cib.secrets()))).orElse(Set.of());
		items.forEach((owner, own) -> {
			String id = "cib:" + owner.substring(owner.indexOf(' ') + 1);
			Set<String> owners = ownersById.computeIfAbsent(id, _ -> new HashSet<>(Set.of(owner)));
			containers.keySet().stream().filter(o -> outermost(o, containers).equals(owner)).forEach(owners::add);
			Set<String> facts = facts(own);
			Cause cause = applied.isEmpty() ? Cause.UNKNOWN : Cause.ofAll(facts.stream()
					.map(fact -> Cause.of(!inDesign.contains(fact), !sinceApplied.contains(fact))).toList());
			String diff = CibDifference.text(own).replaceFirst("^---.*\n", "");
			findings.add(new Item(Kind.RUNNING, id, title(owner, own), diff, false, cause, ""), facts);
		});
	}

	/** A resource that joins or leaves a group or clone is one change with it. Returns the containers by member. */
	private Map<String, String> containers() {
		Map<String, String> designed = parents(cib.design());
		Map<String, String> live = parents(cib.live());
		Map<String, String> containers = new HashMap<>(designed);
		containers.putAll(live);
		containers.keySet().removeIf(member -> Objects.equals(designed.get(member), live.get(member)));
		return containers;
	}

	private static Map<String, String> parents(CibElement root) {
		Map<String, String> parents = new HashMap<>();
		root.configuration().all().stream().filter(element -> element.isResource() && element.parent().isResource())
				.forEach(member -> parents.put(name(member), name(member.parent())));
		return parents;
	}

	/** A primitive is at most in a group in a clone. */
	private static String outermost(String owner, Map<String, String> containers) {
		String inner = containers.getOrDefault(owner, owner);
		return containers.getOrDefault(inner, inner);
	}

	/** As {@link CibDifference#owner} names an element. */
	static String name(CibElement element) {
		return (element.tag() + " " + (element.tag().equals("node") ? element.get("uname") : element.id())).strip();
	}

	private static String title(String owner, List<CibDifference> differences) {
		String head = "<" + owner.split(" ")[0] + " ";
		Optional<CibDifference> whole = differences.stream().filter(d -> d.owner().equals(owner))
				.filter(d -> (d.before() + d.after()).startsWith(head)).findFirst();
		if (whole.filter(d -> d.after().isEmpty()).isPresent()) {
			return owner + " is in the live CIB, and not in the design";
		}
		return whole.filter(d -> d.before().isEmpty()).isPresent()
				? owner + " is in the design, and not in the live CIB" : owner + " is different in the live CIB";
	}

	/** Without what Pacemaker and its tools choose freely: the order of attributes, and an nvpair's ID. */
	private static Set<String> facts(List<CibDifference> differences) {
		return differences.stream().map(d -> "cib " + d.owner() + " " + meaning(d.before()) + " " + meaning(d.after()))
				.collect(Collectors.toSet());
	}

	private static String meaning(String startTag) {
		return CibElement.parse(startTag.replaceFirst("/?>$", "/>")).map(element -> {
			Map<String, String> attributes = new TreeMap<>(element.attributes());
			attributes.keySet().removeIf(name -> name.equals("id") && element.tag().equals("nvpair"));
			return element.tag() + attributes;
		}).orElse(startTag);
	}
}
