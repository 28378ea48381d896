package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.placement.Scheduler;
import org.eclipse.emf.ecore.EObject;

/** The constraints that let DRBD be promoted where everything on it can run. ReplicaTiesTest asks crm_simulate. */
final class ReplicaTies {
	static final SettingSpec SETTING = SettingSpec.of(CibStatements.PROMOTE_TOGETHER, ValueType.FLAG,
			"Whether the DRBD resources below it are promoted together, on the node with the best copies. The default"
					+ " is yes, except in an imported design", "Clusterwright");
	private static final String PROMOTED = "Promoted";

	private final CibDraft cib;
	/** By the IDs of their clones. */
	private final Map<String, ConfigElement> replicas = new HashMap<>();
	/** What each generated resource must run with. */
	private final Map<String, List<ConfigElement>> colocations = new LinkedHashMap<>();
	private final List<ConfigElement> written;

	ReplicaTies(CibDraft cib, Optional<StatedCib> stated) {
		this.cib = cib;
		written = stated.map(StatedCib::constraints).orElse(List.of());
		Stream.concat(cib.resources.children().stream(), stated.stream().flatMap(all -> all.resources().stream()))
				.filter(top -> top.child("primitive").map(CibView::agent).filter("ocf:linbit:drbd"::equals).isPresent())
				.forEach(clone -> replicas.put(clone.id(), clone));
		cib.constraints.children("rsc_colocation").stream().filter(one -> has(one, "score", "INFINITY")).forEach(
				one -> colocations.computeIfAbsent(value(one, "rsc"), id -> new ArrayList<>()).add(one));
	}

	void write() {
		Map<String, Set<String>> users = new LinkedHashMap<>();
		for (ConfigElement top : replicas.isEmpty() ? List.<ConfigElement>of() : cib.resources.children()) {
			if (!top.tag().equals("clone") && isWanted(top.origin().element())) {
				users.put(top.id(), below(top.id()));
			}
		}
		List<Set<String>> sets = new ArrayList<>();
		for (Set<String> used : users.values().stream().filter(clones -> clones.size() > 1).toList()) {
			Set<String> joined = new LinkedHashSet<>();
			sets.stream().filter(set -> !Collections.disjoint(set, used)).forEach(joined::addAll);
			sets.removeIf(set -> !Collections.disjoint(set, used));
			joined.addAll(used);
			sets.add(joined);
		}
		sets.forEach(set -> tie(set, users.values()));
		users.forEach((id, clones) -> followLeaders(id, clones, users));
		if (!Scheduler.seesThroughGroups(StatedVersions.of(cib.cluster))) {
			Set<String> groups = cib.resources.children("group").stream().map(ConfigElement::id)
					.collect(Collectors.toSet());
			users.keySet().forEach(id -> followDirectly(id, groups));
		}
	}

	private boolean isWanted(EObject source) {
		return Stream.iterate(source, Objects::nonNull, EObject::eContainer)
				.filter(owner -> owner instanceof Service || owner instanceof VmService).findFirst()
				.flatMap(service -> Settings.flag((Block) service, SETTING.key())).map(Effective::value)
				.orElse(cib.addsDefaults);
	}

	/** The DRBD clones with one primary that a resource runs with, directly or not. */
	private Set<String> below(String id) {
		return reached(id, any -> true).stream().filter(replicas::containsKey).filter(clone -> Stream
				.of("promoted-max", "master-max").map(CibView.meta(replicas.get(clone))::get).filter(Objects::nonNull)
				.allMatch(most -> most.value().equals("1"))).collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private Set<String> reached(String id, Predicate<String> passes) {
		Set<String> found = new LinkedHashSet<>();
		List<String> open = new ArrayList<>(List.of(id));
		while (!open.isEmpty()) {
			colocations.getOrDefault(open.removeLast(), List.of()).stream().map(one -> value(one, "with-rsc"))
					.filter(found::add).filter(passes).forEach(open::add);
		}
		return found;
	}

	/** A service that runs with one without DRBD needs its own DRBD promoted there, unless others use that too. */
	private void followLeaders(String id, Set<String> clones, Map<String, Set<String>> users) {
		for (ConfigElement tie : colocations.getOrDefault(id, List.of())) {
			String leader = value(tie, "with-rsc");
			for (String clone : Set.of().equals(users.get(leader)) ? clones : Set.<String>of()) {
				if (!isWritten(clone, leader) && !isWritten(leader, clone) && users.keySet().stream().allMatch(
						user -> !users.get(user).contains(clone) || reached(user, any -> true).contains(leader))) {
					cib.constraints.add("rsc_colocation", origin(clone))
							.set("id", cib.id("promote-" + clone + "-with-" + leader))
							.set("rsc", clone).set("rsc-role", PROMOTED).set("with-rsc", leader)
							.set("score", "INFINITY");
					// Only a preference, so that the leader also runs while no copy is current.
					rule(leader, "counts", clone, "defined").set("score-attribute", attribute(clone)).attributes()
							.remove("role");
					if (clones.size() == 1) {
						needScore(clone, clone);
					}
				}
			}
		}
	}

	/** Before 2.1.6, what is colocated with a group has no say in where the group's DRBD is promoted. */
	private void followDirectly(String id, Set<String> groups) {
		Set<String> heard = reached(id, other -> !groups.contains(other));
		Set<String> below = below(id);
		if (below.stream().noneMatch(clone -> heard.contains(clone) || isWritten(id, clone))) {
			below.forEach(clone -> cib.colocate(id, new CibDraft.Need(clone, true), "INFINITY", Origin.derived(
					colocations.get(id).getFirst().origin().element(), "so that it can move the DRBD below it")));
		}
	}

	/** Pacemaker promotes one clone after the other. So the first chooses for all, by the sum of their scores. */
	private void tie(Set<String> clones, Collection<Set<String>> users) {
		Predicate<String> follows = clone -> clones.stream().anyMatch(other -> isWritten(clone, other));
		String first = clones.stream().filter(follows.negate()).findFirst().orElse(clones.iterator().next());
		needScore(first, first);
		for (String other : clones.stream().filter(clone -> !clone.equals(first)).toList()) {
			if (!follows.test(other)) {
				cib.constraints.add("rsc_colocation", origin(other))
						.set("id", cib.id("promote-" + other + "-with-" + first))
						.set("rsc", other).set("rsc-role", PROMOTED).set("with-rsc", first)
						.set("with-rsc-role", PROMOTED).set("score", "INFINITY");
			}
			needScore(other, other);
			rule(first, "counts", other, "defined").set("score-attribute", attribute(other));
			// A service that uses only the first must not stop for the other's sake.
			if (users.stream().allMatch(used -> used.contains(other) || !used.contains(first))) {
				needScore(first, other);
			}
		}
	}

	/** The agent gives no score to a copy that may be stale, but a colocation or another's score would promote it. */
	private void needScore(String clone, String scored) {
		if (written.stream().filter(one -> has(one, "rsc", clone)).flatMap(ConfigElement::all).noneMatch(
				part -> has(part, "attribute", attribute(scored)) && has(part, "operation", "not_defined"))) {
			rule(clone, "needs", scored, "not_defined").set("score", "-INFINITY");
		}
	}

	private ConfigElement rule(String clone, String verb, String scored, String operation) {
		Origin origin = origin(scored);
		String id = cib.id("promote-" + clone + "-" + verb + "-" + attribute(scored));
		ConfigElement rule = cib.constraints.add("rsc_location", origin).set("id", id).set("rsc", clone)
				.add("rule", origin).set("id", cib.id(id + "-rule")).set("role", PROMOTED);
		rule.add("expression", origin).set("id", cib.id(rule.id() + "-expr")).set("attribute", attribute(scored))
				.set("operation", operation);
		return rule;
	}

	private boolean isWritten(String dependent, String primary) {
		return written.stream().anyMatch(one -> has(one, "rsc", dependent) && has(one, "with-rsc", primary));
	}

	private String attribute(String clone) {
		return "master-" + replicas.get(clone).child("primitive").orElseThrow().id();
	}

	private Origin origin(String clone) {
		Origin own = replicas.get(clone).origin();
		return Origin.derived(CibStatements.isWritten(own) ? cib.cluster.design() : own.element(),
				"the DRBD resources of one service are promoted together");
	}

	private static String value(ConfigElement element, String name) {
		return element.value(name).orElse("");
	}

	private static boolean has(ConfigElement element, String name, String value) {
		return value(element, name).equals(value);
	}
}
