package org.clusterwright.model.cib;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;

/** Says whose each value in a CIB is. The bundle's merge-cib.awk gets its patterns from here. */
public final class CibOwnership {
	/** The parameter of the cluster that names further values as the cluster's. */
	public static final String KEY = "cluster-owns";
	/** Its value if there are none. */
	public static final String NONE = "none";
	/** A name in which * stands for any text, or RESOURCE:NAME. */
	public static final String NAME_FORM = "[\\w.:#@/*+-]{1,200}";
	/** What holds for any design. */
	public static final CibOwnership BUILT_IN = new CibOwnership(List.of(), Set.of());

	/** Pacemaker's and the agents'. Plain words such as "revision" are left out, since people may use them too. */
	private static final List<String> CLUSTERS_NAMES = Stream.concat(
			Stream.of("dc-version", "cluster-infrastructure", "have-watchdog", "last-lrm-refresh"),
			AgentNeeds.ofAllAgents("writes").stream().filter(fact -> fact.matches("(node|property)/.*[*-].*"))
					.map(fact -> fact.split("/")[1])).toList();
	/** People set these for Pacemaker, and for the agents mysql, mariadb and redis. */
	private static final Pattern READ_NAMES = Pattern
			.compile("site-name|cluster-name|.*_mysql_master_IP|.*-tunnel-port");
	/** The catalog lacks the options that Pacemaker 2 dropped. */
	private static final Set<String> OLD_OPTIONS = Set.of("default-resource-stickiness", "default-action-timeout",
			"is-managed-default");

	private final List<String> named;
	private final Set<String> presumed;

	private CibOwnership(List<String> named, Set<String> presumed) {
		this.named = named;
		this.presumed = presumed;
	}

	/** @param cib the one that the design generates */
	public static CibOwnership of(Cluster design, CibView cib) {
		if (Settings.find(design, KEY).isPresent()) {
			return new CibOwnership(Settings.list(design, KEY).stream().map(Effective::value)
					.filter(name -> !name.equals(NONE) && name.matches(NAME_FORM)).toList(), Set.of());
		}
		// Up to release 1.2.0, an import took every value, and did not write the parameter.
		return CibStatements.addsDefaults(design) ? BUILT_IN : presumedIn(cib);
	}

	/** An unknown agent may have written any node attribute or property that the configuration does not refer to. */
	public static CibOwnership presumedIn(CibView cib) {
		if (!hasUnknownAgent(cib)) {
			return BUILT_IN;
		}
		Set<String> read = cib.root().child("configuration").stream().flatMap(ConfigElement::all)
				.flatMap(element -> element.attributes().entrySet().stream())
				.filter(entry -> entry.getKey().endsWith("attribute")).map(entry -> entry.getValue().value())
				.collect(Collectors.toSet());
		return new CibOwnership(List.of(), PairPlace.in(cib).values().stream()
				.filter(place -> !place.set().equals("utilization")
						&& BUILT_IN.of(place) == ValueOwner.DESIGN_IF_STATED)
				.map(PairPlace::name)
				.filter(name -> !read.contains(name) && !READ_NAMES.matcher(name).matches() && name.matches(NAME_FORM))
				.collect(Collectors.toCollection(TreeSet::new)));
	}

	/** Whether it has an OCF agent that is not in the catalog. */
	public static boolean hasUnknownAgent(CibView cib) {
		return cib.resources().stream().map(CibView::agent)
				.anyMatch(agent -> agent.startsWith("ocf:") && AgentCatalog.of(agent).isEmpty());
	}

	public ValueOwner of(PairPlace place) {
		String name = place.name();
		return switch (place.holder()) {
			case "node" -> name.equals("standby") || name.equals("maintenance") ? ValueOwner.OPERATOR
					: ofAttribute(name, ValueOwner.DESIGN_IF_STATED);
			case "crm_config" -> name.equals("maintenance-mode") || name.equals("stop-all-resources")
					? ValueOwner.OPERATOR
					: ofAttribute(name, isOption(name) ? ValueOwner.DESIGN : ValueOwner.DESIGN_IF_STATED);
			case "primitive", "group", "clone", "master", "bundle", "rsc_defaults", "op_defaults" -> ofResource(place);
			default -> ValueOwner.DESIGN;
		};
	}

	private ValueOwner ofAttribute(String name, ValueOwner otherwise) {
		return clustersNames().stream().anyMatch(pattern -> matches(pattern, name)) ? ValueOwner.CLUSTER
				: presumed.contains(name) ? ValueOwner.PRESUMED_CLUSTER : otherwise;
	}

	private ValueOwner ofResource(PairPlace place) {
		if (place.set().equals("meta_attributes") && place.name().matches("target-role|is-managed|maintenance")) {
			return ValueOwner.OPERATOR;
		}
		if (named.stream().anyMatch(name -> name.contains(":") && matches(name, place.id() + ":" + place.name()))) {
			return ValueOwner.CLUSTER;
		}
		return place.set().equals("utilization") && AgentNeeds.facts(place.type(), "writes")
				.contains("utilization/" + place.name()) ? ValueOwner.DESIGN_IF_STATED : ValueOwner.DESIGN;
	}

	/** Whether an agent or its hooks are known to set a node attribute. */
	public static boolean isWrittenBy(AgentNeeds agent, String attribute) {
		return agent.filled("writes").stream()
				.anyMatch(fact -> matches(fact, "status/" + attribute) || matches(fact, "node/" + attribute));
	}

	/** A regular expression could take exponential time for a pattern with many stars. */
	private static boolean matches(String pattern, String name) {
		String[] parts = pattern.split("\\*", -1);
		int end = name.startsWith(parts[0]) ? parts[0].length() : -1;
		for (int i = 1; i < parts.length - 1 && end >= 0; i++) {
			int start = name.indexOf(parts[i], end);
			end = start < 0 ? -1 : start + parts[i].length();
		}
		return parts.length == 1 ? pattern.equals(name)
				: end >= 0 && name.substring(end).endsWith(parts[parts.length - 1]);
	}

	/** Of a node attribute or property. */
	public boolean isClustersName(String name) {
		return ofAttribute(name, ValueOwner.DESIGN).isClusters();
	}

	/** The nvpairs that are the cluster's, and the constraints that are not the design's. */
	public List<ConfigElement> stateIn(CibView cib) {
		return Stream.concat(PairPlace.in(cib).entrySet().stream().filter(pair -> of(pair.getValue()).isClusters())
				.map(Map.Entry::getKey), cib.section("constraints").stream()
						.filter(constraint -> ofConstraint(constraint.id()) != ValueOwner.DESIGN)).toList();
	}

	/** The IDs of the location rules that read only node attributes which the design sets. */
	public Set<String> rulesOnDesignedAttributes(CibView cib) {
		Set<String> designed = PairPlace.in(cib).values().stream().filter(place -> place.holder().equals("node")
				&& of(place) == ValueOwner.DESIGN_IF_STATED).map(PairPlace::name).collect(Collectors.toSet());
		return cib.section("constraints").stream().filter(location -> ofConstraint(location.id()) == ValueOwner.DESIGN)
				.flatMap(location -> location.children("rule").stream())
				.filter(rule -> rule.all().filter(part -> part.children().isEmpty())
						.allMatch(test -> test.value("attribute").filter(designed::contains).isPresent()))
				.map(ConfigElement::id).collect(Collectors.toSet());
	}

	public static ValueOwner ofConstraint(String id) {
		return id.startsWith("drbd-fence-by-handler") ? ValueOwner.CLUSTER
				: id.startsWith("cli-ban-") || id.startsWith("cli-prefer-") ? ValueOwner.OPERATOR : ValueOwner.DESIGN;
	}

	/**
	 * Whether a location is the ban that stands in for a failure which a way back has cleared. It allows no probe,
	 * since one that fails like the start could stop the resource on every node.
	 *
	 * @param discovery its resource-discovery
	 * @param role      is added when an operator bans the resource there too, and the ban is then theirs
	 */
	public static boolean isBanAfterFailure(String id, String discovery, String role) {
		return id.startsWith("cli-ban-") && discovery.equals("never") && role.isEmpty();
	}

	/** Of the operator's values, an import keeps only the one that says whether a new cluster starts a resource. */
	public static boolean isStartingValue(PairPlace place) {
		return place.name().equals("target-role");
	}

	/** Pacemaker copies cluster-name from corosync. */
	private static boolean isOption(String name) {
		return !name.equals("cluster-name") && (AgentCatalog.properties().contains(name) || OLD_OPTIONS.contains(name));
	}

	/** The properties that Pacemaker reads, sorted. */
	public static List<String> options() {
		return Stream.concat(AgentCatalog.properties().stream(), OLD_OPTIONS.stream()).filter(CibOwnership::isOption)
				.sorted().toList();
	}

	/** The built-in ones and the design's, each in {@link #NAME_FORM}. */
	public List<String> clustersNames() {
		return Stream.concat(CLUSTERS_NAMES.stream(), named.stream()).toList();
	}

	/** Sorted. */
	public List<String> presumedNames() {
		return List.copyOf(presumed);
	}
}
