package org.clusterwright.apply.cib;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;

/**
 * The configuration that a cluster gets from a design: the design's, plus what operators and the cluster itself have
 * set in the live one. It keeps the same things as the bundle's load-cib step.
 */
public final class CibMerge {
	static final String STOP_SUFFIX = "-stopped-for-removal";

	/** @param ruledSet the ID of its set if that has a rule. Tools name and split the other sets as they like. */
	private record Key(String holder, String set, String ruledSet, String name) {
	}

	private final CibElement live;
	private final CibElement merged;
	private final Map<String, CibElement> designIds;
	private final Optional<CibElement> base;
	private final Map<String, CibElement> baseIds;
	private final MergeRules rules;
	private final boolean isWholeCopy;
	private final List<String> unrestored = new ArrayList<>();
	private final Set<String> ignoredEdits = new TreeSet<>();
	private final List<String> lostBans = new ArrayList<>();
	private final List<Hold> holds = new ArrayList<>();
	private final List<Hold> lost = new ArrayList<>();

	/** All three are whole CIBs. A setting that the cluster has from the base, the last design's, is no operator's. */
	public CibMerge(CibElement live, CibElement design, Optional<CibElement> base, MergeRules rules) {
		this.rules = rules;
		this.live = live;
		this.base = base.map(CibElement::configuration);
		merged = design.configuration().copy();
		merged.all("rsc_location").filter(constraint -> CibOwnership.ofConstraint(constraint.id()) != ValueOwner.DESIGN)
				.forEach(CibElement::remove);
		isWholeCopy = isWholeCopy(merged);
		designIds = merged.byId();
		baseIds = this.base.map(CibElement::byId).orElse(Map.of());
		live.configuration().all("node").forEach(this::keepNode);
		mergePairs();
		for (CibElement element : live.configuration().all()) {
			switch (element.tag()) {
				case "op" -> keepDisabled(element);
				case "rsc_location" -> keepConstraint(element);
				default -> { }
			}
		}
		keepOrder();
		merged.layOutLike(live.configuration());
		keepComments(live.configuration(), Optional.of(merged), merged.byId());
	}

	/** crmsh keeps its users' comments in the CIB. They go only with the element that they are in. */
	private static void keepComments(CibElement from, Optional<CibElement> to, Map<String, CibElement> ids) {
		to.ifPresent(element -> element.commentLike(from));
		for (CibElement child : from.children()) {
			keepComments(child, child.hasOwnId() ? Optional.ofNullable(ids.get(child.id()))
					: to.flatMap(element -> element.children(child.tag()).filter(own -> own.id().equals(child.id()))
							.findFirst()), ids);
		}
	}

	/** Where order means nothing, the patch need not move anything. */
	private void keepOrder() {
		Map<String, CibElement> liveIds = live.configuration().byId();
		for (CibElement element : merged.all()) {
			if (element.tag().matches("resources|constraints|nodes")) {
				element.orderLike(live.configuration().section(element.tag()));
			} else if (element.tag().matches("node|crm_config") && element.all("nvpair").count()
					== element.all("nvpair").map(pair -> pair.get("name")).distinct().count()) {
				counterpart(element, live.configuration(), liveIds).ifPresent(element::orderLike);
			} else if (element.children("nvpair").findAny().isPresent() && liveIds.containsKey(element.id())) {
				element.orderLike(liveIds.get(element.id()));
			}
			if (!element.id().isEmpty() && liveIds.containsKey(element.id())) {
				element.layOutLike(liveIds.get(element.id()));
			}
		}
	}

	/** The live CIB, status included, with the merged configuration. */
	public CibElement result() {
		return CibEdits.withConfiguration(live, merged.copy());
	}

	public List<Hold> holds() {
		return List.copyOf(holds);
	}

	/** The same with those that both the cluster and the design have, as after an import. */
	public List<Hold> holdsInForce() {
		Map<String, CibElement> liveIds = live.configuration().byId();
		return Stream.concat(holds.stream(), merged.all("nvpair")
				.filter(pair -> liveIds.containsKey(pair.id())
						&& rules.ownership().of(pair.place()) == ValueOwner.OPERATOR
						&& liveIds.get(pair.id()).get("value").equals(pair.get("value")))
				.flatMap(pair -> hold(pair.parent().parent(), pair).stream())).distinct().toList();
	}

	/** Those on a group or clone that goes away while its members stay. */
	public List<Hold> lostHolds() {
		return List.copyOf(lost);
	}

	/** The resources that go away although DRBD's handler has a ban on them. */
	public List<String> lostBans() {
		return List.copyOf(lostBans);
	}

	/** The names of the values that the design has changed although they are the cluster's. */
	public List<String> ignoredEdits() {
		return List.copyOf(ignoredEdits);
	}

	/** The designed values that somebody else has changed, and that stay so, such as "rack of node1". */
	public List<String> unrestored() {
		return List.copyOf(unrestored);
	}

	private static Optional<CibElement> counterpart(CibElement element, CibElement in, Map<String, CibElement> ids) {
		if (element.isResource()) {
			return Optional.ofNullable(ids.get(element.id())).filter(CibElement::isResource);
		}
		return element.tag().equals("node")
				? in.section("nodes").children("node").filter(n -> n.get("uname").equals(element.get("uname")))
				.findAny()
				: in.children(element.tag()).findFirst();
	}

	private boolean hasSurvivor(CibElement resource) {
		return resource.all().stream().anyMatch(member -> member.isResource() && designIds.containsKey(member.id()));
	}

	/** Without those that are the design's in any case. */
	private Map<Key, List<CibElement>> pairs(CibElement configuration) {
		Map<Key, List<CibElement>> pairs = new LinkedHashMap<>();
		configuration.all("nvpair").filter(pair -> rules.owner(pair.place(), false) != ValueOwner.DESIGN)
				.forEach(pair -> {
					CibElement set = pair.parent();
					CibElement holder = set.parent();
					Key key = new Key(holder.isResource() ? holder.id() : holder.tag() + " " + holder.get("uname"),
							set.tag(), set.children("rule").findAny().isPresent() ? set.id() : "", pair.get("name"));
					pairs.computeIfAbsent(key, _ -> new ArrayList<>()).add(pair);
				});
		return pairs;
	}

	private void mergePairs() {
		Map<Key, List<CibElement>> found = pairs(live.configuration());
		Map<Key, List<CibElement>> designed = pairs(merged);
		Map<Key, List<CibElement>> earlier = base.map(this::pairs).orElse(Map.of());
		Set<String> liveIds = live.configuration().byId().keySet();
		for (Key key : Stream.concat(found.keySet().stream(), designed.keySet().stream()).distinct().toList()) {
			List<CibElement> theirs = found.getOrDefault(key, List.of());
			List<CibElement> own = designed.getOrDefault(key, List.of());
			CibElement pair = (theirs.isEmpty() ? own : theirs).getFirst();
			CibElement holder = pair.parent().parent();
			MergeRules.Values values = new MergeRules.Values(values(theirs), values(own),
					values(earlier.getOrDefault(key, List.of())));
			if (values.live().equals(values.design()) || holder.isResource() && !liveIds.contains(holder.id())
					|| theirs.stream().anyMatch(other -> other.id().endsWith(STOP_SUFFIX))) {
				continue;
			}
			MergeRules.Choice choice = isImportedHold(pair, !own.isEmpty()) ? MergeRules.Choice.LIVE
					: rules.choose(pair, values);
			if (choice == MergeRules.Choice.LIVE_UNTIL_RESTORED) {
				unrestored.add(key.name() + (holder.id().isEmpty() ? "" : " of " + subject(holder)));
			} else if (choice == MergeRules.Choice.LIVE_DESPITE_EDIT) {
				ignoredEdits.add(key.name());
			}
			if (choice != MergeRules.Choice.DESIGN) {
				theirs.forEach(this::keepPair);
				own.forEach(CibMerge::removePair);
			}
		}
	}

	private static List<String> values(List<CibElement> pairs) {
		return pairs.stream().map(pair -> pair.get("value") + pair.get("id-ref")).toList();
	}

	/** Up to release 1.2.0, an import took the holds. Between such a design and a newer one, they differ unedited. */
	private boolean isImportedHold(CibElement pair, boolean isStated) {
		return rules.ownership().of(pair.place()) == ValueOwner.OPERATOR && !CibOwnership.isStartingValue(pair.place())
				&& pair.parent().children("rule").findAny().isEmpty()
				&& isWholeCopy == isStated && base.filter(other -> isWholeCopy(other) != isStated).isPresent();
	}

	private static boolean isWholeCopy(CibElement configuration) {
		return configuration.children("crm_config")
				.anyMatch(section -> section.pair("cluster_property_set", "dc-version").isPresent());
	}

	private static void removePair(CibElement pair) {
		CibElement set = pair.parent();
		pair.remove();
		if (set.children("nvpair").findAny().isEmpty()) {
			set.remove();
		}
	}

	private void keepPair(CibElement pair) {
		CibElement owner = pair.parent().parent();
		Optional<Hold> hold = hold(owner, pair)
				.filter(_ -> rules.ownership().of(pair.place()) == ValueOwner.OPERATOR);
		Optional<CibElement> target = owner.tag().endsWith("_defaults") ? Optional.of(merged.section(owner.tag()))
				: counterpart(owner, merged, designIds);
		if (target.isPresent()) {
			hold.ifPresent(holds::add);
			setIn(target.get(), pair.parent()).add(pair.copy());
		} else if (hasSurvivor(owner)) {
			hold.ifPresent(lost::add);
		}
	}

	private static String subject(CibElement owner) {
		return owner.tag().equals("node") ? owner.get("uname") : owner.isResource() ? owner.id() : "cluster";
	}

	private static CibElement setIn(CibElement owner, CibElement set) {
		return owner.children(set.tag()).filter(s -> s.id().equals(set.id())).findFirst().orElseGet(() -> {
			CibElement added = owner.add(set.withoutChildren());
			set.children("rule").forEach(rule -> added.add(rule.copy()));
			return added;
		});
	}

	/** Empty for a value that holds nothing, such as standby=off. */
	private static Optional<Hold> hold(CibElement owner, CibElement pair) {
		String value = pair.get("value");
		boolean isOn = CibElement.isTrue(value);
		Hold.Kind kind = switch (pair.get("name")) {
			case "standby" -> isOn ? Hold.Kind.STANDBY : null;
			case "maintenance", "maintenance-mode" -> isOn ? Hold.Kind.MAINTENANCE : null;
			case "stop-all-resources" -> isOn ? Hold.Kind.DISABLED : null;
			case "is-managed" -> isOn ? null : Hold.Kind.UNMANAGED;
			case "target-role" -> value.matches("(?i)Stopped|Unpromoted|Slave") ? Hold.Kind.DISABLED : null;
			default -> null;
		};
		return Optional.ofNullable(kind)
				.map(k -> new Hold(k, subject(owner), pair.get("name") + "=" + value, pair.id()));
	}

	/** "pcs resource unmanage --monitor" disables operations. */
	private void keepDisabled(CibElement op) {
		CibElement own = designIds.get(op.id());
		String enabled = op.get("enabled");
		boolean isFromBase = baseIds.containsKey(op.id()) && baseIds.get(op.id()).get("enabled").equals(enabled);
		if (own != null && enabled.isEmpty() && rules.isImported() && rules.knowsBase() && baseIds.containsKey(op.id())
				&& baseIds.get(op.id()).get("enabled").equals(own.get("enabled"))) {
			own.unset("enabled");
		} else if (own != null && !enabled.isEmpty() && own.get("enabled").isEmpty() && !isFromBase) {
			own.set("enabled", enabled);
			if (!CibElement.isTrue(enabled)) {
				holds.add(new Hold(Hold.Kind.UNMONITORED, op.parent().parent().id(), "enabled=" + enabled, op.id()));
			}
		}
	}

	private void keepConstraint(CibElement constraint) {
		String id = constraint.id();
		String resource = constraint.get("rsc");
		ValueOwner owner = CibOwnership.ofConstraint(id);
		if (owner == ValueOwner.DESIGN) {
			return;
		}
		// A constraint with a lifetime names its node in a rule.
		String node = constraint.all().stream().map(e -> e.tag().equals("expression") ? e.get("value") : e.get("node"))
				.filter(name -> !name.isEmpty()).findFirst().orElse("");
		Optional<Hold> hold = Optional.of(new Hold(id.startsWith("cli-ban") ? Hold.Kind.BAN : Hold.Kind.MOVE, resource,
				node, id)).filter(_ -> owner == ValueOwner.OPERATOR && !hasExpired(constraint));
		if (designIds.containsKey(resource)) {
			merged.section("constraints").add(constraint.copy());
			hold.ifPresent(holds::add);
		} else if (owner == ValueOwner.CLUSTER) {
			lostBans.add(resource);
		} else if (live.configuration().all().stream().anyMatch(r -> r.id().equals(resource) && hasSurvivor(r))) {
			hold.ifPresent(lost::add);
		}
	}

	/** crm_resource ends a lifetime at a time such as "2026-03-02 10:00:00Z" or "2026-03-02 10:00:00 +01:00". */
	public static boolean hasExpired(CibElement constraint) {
		try {
			return constraint.all("date_expression").filter(date -> date.get("operation").equals("lt"))
					.map(date -> OffsetDateTime.parse(date.get("end").replaceFirst(" ", "T").replace(" ", "")))
					.anyMatch(end -> end.toInstant().isBefore(Instant.now()));
		} catch (DateTimeException otherForm) {
			return false;
		}
	}

	/** Pacemaker adds an entry for a remote node when it gets an attribute, and for a member when it joins. */
	private void keepNode(CibElement node) {
		CibElement nodes = merged.section("nodes");
		boolean isMember = live.section("status").children("node_state")
				.anyMatch(state -> state.get("uname").equals(node.get("uname")) && !state.get("in_ccm")
				.matches("0|false|"));
		boolean isKnown = nodes.children("node")
				.anyMatch(own -> own.id().equals(node.id()) || own.get("uname").equals(node.get("uname")));
		if (!isKnown && (isMember || node.get("type").equals("remote"))) {
			nodes.add(node.withoutChildren());
		}
	}
}
