package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.placement.Guess;
import org.clusterwright.model.placement.Lapse;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Situation;

/**
 * The statements of a CIB whose effect the design does not determine. A rule among them is tried both ways, so that it
 * makes only those predictions unknown that it changes.
 */
final class OpenStatements {
	/** The scheduler does not read these, so trying a rule both ways would not show their effect. */
	private static final Set<String> OF_FENCING = Set.of("stonith-enabled", "no-quorum-policy", "maintenance-mode",
			"priority-fencing-delay");
	/** How the attributes of well-known agents begin. */
	private static final String OF_AGENTS = "(#health|#is_dc|master-|hana_|runs_|opa-|readable|rmq-|cpu_|ram_).*";

	private record Variant(Scheduler scheduler, Layout before) {
	}

	private record OpenRule(Doubt doubt, boolean dated, List<Variant> variants) {
	}

	private record OpenLapse(List<Doubt> doubts, Scheduler scheduler, Layout before) {
	}

	private final Scheduler scheduler;
	private final ResourceGraph graph;
	private final Monitors monitors;
	private final Situation start;
	private final List<OpenRule> rules = new ArrayList<>();
	private final List<OpenLapse> lapses = new ArrayList<>();
	private final List<Doubt> unsupported = new ArrayList<>();
	private final List<Doubt> onDc = new ArrayList<>();
	private final Set<String> unset = new LinkedHashSet<>();
	private boolean dcDecidesSettings;

	OpenStatements(Scheduler scheduler, Monitors monitors, Situation start) {
		this.scheduler = scheduler;
		this.monitors = monitors;
		this.start = start;
		graph = scheduler.graph();
		graph.locations().stream().map(Location::constraint).distinct().forEach(location -> location.children("rule")
				.forEach(rule -> addRule("location " + location.id(), location, graph.referred(rule))));
		Stream.of("crm_config", "rsc_defaults", "resources").flatMap(name -> graph.cib().section(name).stream())
				.flatMap(ConfigElement::all).filter(set -> set.tag().matches("meta_attributes|cluster_property_set"))
				.forEach(set -> set.child("rule").ifPresent(rule -> addSet(set, graph.referred(rule))));
		graph.cib().section("nodes").stream().flatMap(node -> node.children().stream())
				.forEach(set -> set.child("rule").ifPresent(rule -> addRule(set.id(), rule, graph.referred(rule))));
		addLapse(Lapse.INSIDE_CLONE, "which Pacemaker ignores at a first start because it names a resource inside a"
				+ " clone (name the clone instead)");
		addLapse(Lapse.WITH_BLOCKED_GROUP, "which Pacemaker's versions follow differently when the group cannot start");
	}

	/** The attributes that rules ask for and that nothing in the CIB sets. */
	Set<String> unsetAttributes() {
		return unset;
	}

	/** The DC that the CIB names, if a rule asks for it. */
	Optional<String> dc() {
		return scheduler.nodes().stream().filter(node -> !onDc.isEmpty()
				&& scheduler.attribute(node, "#is_dc").filter(CibResource::isTrue).isPresent()).findFirst();
	}

	/** The situation with each node that may be elected DC. Empty if there is no election, or no rule asks. */
	List<Situation> elections(Situation situation, boolean afterFullStop) {
		if (onDc.isEmpty() || !afterFullStop && dc().filter(situation.online()::contains).isPresent()) {
			return List.of();
		}
		return scheduler.nodes().stream().filter(situation.online()::contains).map(winner -> {
			Map<String, Map<String, String>> attributes = new HashMap<>(situation.attributes());
			attributes.put("#is_dc", scheduler.nodes().stream()
					.collect(Collectors.toMap(node -> node, node -> String.valueOf(node.equals(winner)))));
			return new Situation(situation.online(), attributes, situation.bans(), situation.enabled());
		}).toList();
	}

	/** The rules on the DC, unless the layouts of all {@link #elections} are the same. */
	List<Doubt> afterElection(List<Layout> layouts) {
		return dcDecidesSettings || layouts.stream().anyMatch(other -> differ(layouts.getFirst(), other)) ? onDc
				: List.of();
	}

	/** The constraints that Pacemaker does not always follow, if anything runs elsewhere when it does not. */
	List<Doubt> lapsing(Layout before, Layout after, Situation situation) {
		return lapses.stream().filter(lapse -> {
			Layout from = before == Layout.EMPTY ? before : lapse.before();
			return differ(before, from) || differ(after, lapse.scheduler().next(from, situation));
		}).flatMap(lapse -> lapse.doubts().stream()).toList();
	}

	/** The rules that may change where something runs before the failure. */
	Stream<String> shifting(Layout before) {
		return rules.stream().filter(rule -> rule.variants().stream()
				.anyMatch(variant -> workers().anyMatch(primitive -> !before.agrees(variant.before(), primitive))))
				.map(rule -> rule.doubt().what());
	}

	/** The first start with each rule decided in each way. */
	List<Layout> otherStarts() {
		return rules.stream().flatMap(rule -> rule.variants().stream()).map(Variant::before).toList();
	}

	/** Whether the CIB does not tell the value of a node attribute. A third party's agent may set any. */
	boolean mayBeSetLater(String attribute) {
		return attribute.startsWith("master-") || attribute.contains("%") || !isKnown(attribute)
				&& (isOpen(attribute) || graph.resources().stream()
						.anyMatch(resource -> resource.agent().matches("ocf:(?!heartbeat:|pacemaker:|linbit:).*")));
	}

	/** What any lost node may affect. */
	List<Doubt> unsupported() {
		return unsupported;
	}

	/** The rules with which a transition would move other resources, or move them elsewhere. */
	List<Doubt> affecting(Layout before, Layout after, Situation situation) {
		return rules.stream().filter(rule -> rule.variants().stream().anyMatch(variant -> {
			Layout other = variant.scheduler().next(variant.before(), situation);
			return workers().anyMatch(primitive -> {
				boolean stays = after.agrees(before, primitive);
				boolean staysToo = other.agrees(variant.before(), primitive);
				return after.agrees(other, primitive) ? rule.dated() && stays != staysToo : !(stays && staysToo);
			});
		})).map(OpenRule::doubt).toList();
	}

	/** The rules with which a start after a full stop would place something elsewhere. */
	List<Doubt> affectingStart(Layout after, Situation situation) {
		return rules.stream().filter(rule -> rule.variants().stream()
				.map(variant -> variant.scheduler().next(Layout.EMPTY, situation))
				.anyMatch(other -> workers().anyMatch(primitive -> !after.agrees(other, primitive))))
				.map(OpenRule::doubt).toList();
	}

	private Stream<CibResource> workers() {
		return Stream.concat(graph.resources().stream(), graph.implied().primitives().stream())
				.filter(resource -> resource.isPrimitive() && !resource.isFenceDevice());
	}

	private static boolean differ(Layout one, Layout other) {
		return !one.running().equals(other.running()) || !one.promoted().equals(other.promoted());
	}

	private void addLapse(Lapse lapse, String why) {
		List<Doubt> doubts = lapse.constraints(graph).stream()
				.map(constraint -> doubt("the constraint " + constraint.id(), constraint, why)).toList();
		if (!doubts.isEmpty()) {
			Scheduler lapsing = scheduler.with(lapse);
			lapses.add(new OpenLapse(doubts, lapsing, lapsing.first(start)));
		}
	}

	private void addSet(ConfigElement set, ConfigElement rule) {
		if (set.children(Vocabulary.PAIR).stream().map(pair -> pair.value("name").orElse(""))
				.map(FencingProperties::oldName).anyMatch(OF_FENCING::contains)) {
			unsupported.add(doubt("the rule in " + set.id(), rule, "which decides how the cluster fences"));
		} else {
			addRule(set.id(), rule, rule);
		}
	}

	private void addRule(String owner, ConfigElement statement, ConfigElement rule) {
		if (isKnown("#is_dc") && rule.all().anyMatch(part -> part.value("attribute").orElse("").equals("#is_dc"))) {
			onDc.add(doubt("the rule in " + owner, statement, "which asks which node is elected DC"));
			// Only the rules of locations are evaluated again for each winner.
			dcDecidesSettings |= !statement.tag().equals("rsc_location");
		}
		List<String> asked = rule.all().filter(part -> scheduler.assumed(part).isEmpty())
				.flatMap(part -> Stream.of("attribute", "score-attribute").flatMap(name -> part.value(name).stream()))
				.filter(name -> !isKnown(name)).toList();
		Optional<String> changing = asked.stream().filter(this::isOpen).findFirst();
		asked.stream().filter(name -> !isOpen(name) && !name.startsWith("#")).forEach(unset::add);
		Set<ConfigElement> open = rule.all().filter(part -> part.tag().equals("date_expression")
				|| part.value("attribute").filter(asked::contains).filter(this::isOpen).isPresent())
				.collect(Collectors.toSet());
		if (changing.isEmpty() && open.isEmpty()) {
			return;
		}
		List<Set<String>> guesses = new ArrayList<>(List.of(Set.of(), Set.copyOf(scheduler.allNodes())));
		if (changing.isPresent()) {
			scheduler.nodes().forEach(node -> guesses.add(Set.of(node)));
		}
		rules.add(new OpenRule(doubt("the rule in " + owner, statement, changing
				.map(name -> "which asks for the node attribute " + name
						+ (isKeptByAnAgent(name) ? " that is set at run time" : " that was not imported"))
				.orElse("which depends on the date")), changing.isEmpty(), guesses.stream()
						.map(nodes -> scheduler.guessing(new Guess(rule, open, nodes)))
						.map(guessing -> new Variant(guessing, guessing.first(start))).toList()));
	}

	private boolean isKnown(String attribute) {
		return monitors.keeps(attribute) || scheduler.isDrbdScore(attribute)
				|| scheduler.allNodes().stream().anyMatch(node -> scheduler.attribute(node, attribute).isPresent());
	}

	private boolean isOpen(String attribute) {
		return monitors.lacksAttributes() && !attribute.startsWith("#") || isKeptByAnAgent(attribute);
	}

	/** Agents name their attributes after the resource or after themselves, or take the name as a parameter. */
	private boolean isKeptByAnAgent(String attribute) {
		List<String> words = List.of(attribute.toLowerCase(Locale.ROOT).split("[-_.]"));
		return attribute.matches(OF_AGENTS) || graph.resources().stream()
				.filter(r -> r.agent().startsWith("ocf:") && !r.agent().matches(".*:(pingd?|ethmonitor)"))
				.anyMatch(r -> attribute.startsWith(r.id() + "-") || attribute.endsWith("-" + r.id())
						|| CibOwnership.isWrittenBy(r.needs(), attribute)
						|| words.contains(r.agent().replaceFirst(".*:", "").toLowerCase(Locale.ROOT))
						|| r.parameters().values().stream().anyMatch(value -> value.value().equals(attribute)));
	}

	private static Doubt doubt(String what, ConfigElement statement, String why) {
		return new Doubt(what, statement.origin().element(), why);
	}
}
