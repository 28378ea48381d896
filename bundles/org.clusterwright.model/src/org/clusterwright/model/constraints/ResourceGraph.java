package org.clusterwright.model.constraints;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.fencing.FenceWays;
import org.clusterwright.model.fencing.FencingLevel;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.text.CibValues;

/** The resources of a CIB and the constraints between them. References that lead nowhere are left out. */
public final class ResourceGraph {
	private static final Set<String> TAGS = Set.of("primitive", "group", "clone", "master", "bundle");

	private final CibView cib;
	private final Map<String, ConfigElement> elements = new HashMap<>();
	private final Optional<ConfigElement> assumed;
	private final Map<String, Effective<String>> properties;
	private final Map<String, CibResource> resources = new LinkedHashMap<>();
	private final Map<String, List<CibResource>> byTemplate = new HashMap<>();
	private final ImpliedResources implied;
	private final ConstraintReader constraints;
	private final FenceWays fencing;

	public ResourceGraph(CibView cib) {
		this(cib, Optional.empty());
	}

	private ResourceGraph(CibView cib, Optional<ConfigElement> assumed) {
		this.cib = cib;
		this.assumed = assumed;
		cib.root().child("configuration").stream().flatMap(ConfigElement::all)
				.filter(element -> !element.tag().endsWith("_ref"))
				.forEach(element -> element.value("id").ifPresent(id -> elements.putIfAbsent(id, element)));
		properties = values(cib.section("crm_config"), "");
		cib.section("resources").forEach(element -> read(element, Optional.empty()));
		implied = new ImpliedResources(this);
		constraints = new ConstraintReader(this);
		cib.section("constraints").forEach(constraints::read);
		fencing = new FenceWays(resources.values().stream().filter(CibResource::isFenceDevice)
				.map(this::device).toList(),
				cib.section("fencing-topology").stream().map(level -> new FencingLevel(level.attributes())).toList(),
				this::nodeAttributes, property("stonith-watchdog-timeout").map(Effective::value).orElse(""));
	}

	private StonithDevice device(CibResource resource) {
		return new StonithDevice(resource.id(), resource.agent(), resource.parameters(),
				resource.meta("target-role").filter("Stopped"::equalsIgnoreCase).isPresent(),
				property("stonith-action").map(Effective::value).orElse("reboot"));
	}

	private Map<String, Effective<String>> nodeAttributes(String uname) {
		return cib.section("nodes").stream().filter(node -> node.value("uname").equals(Optional.of(uname))).findFirst()
				.map(node -> values(node, "instance_attributes")).orElse(Map.of());
	}

	public FenceWays fencing() {
		return fencing;
	}

	/** The same CIB while a rule holds, so that the set of values under that rule counts. */
	public ResourceGraph assuming(ConfigElement rule) {
		return new ResourceGraph(cib, Optional.of(rule));
	}

	/** A cluster property, if the CIB sets it. */
	public Optional<Effective<String>> property(String name) {
		return FencingProperties.value(properties, name);
	}

	/** The values in an element's sets with this tag, such as {@code utilization}, and in its template's. */
	public Map<String, Effective<String>> values(ConfigElement element, String tag) {
		return values(Stream.concat(element.value("template").map(elements::get).stream(), Stream.of(element))
				.flatMap(owner -> owner.children(tag).stream()).toList(), "");
	}

	/** A resource's own parameters, with the sets whose rule passes a test. */
	public Map<String, Effective<String>> parameters(CibResource resource, Predicate<ConfigElement> holds) {
		return values(resource.element().children("instance_attributes"), holds);
	}

	/** What {@code op_defaults} gives an operation of a resource with this agent. */
	public Map<String, Effective<String>> operationDefaults(String agent, ConfigElement operation) {
		ToLongFunction<ConfigElement> interval = op -> CibValues.millis(op.value("interval").orElse("0")).orElse(-1L);
		return values(cib.section("op_defaults"), rule -> holds(rule, agent,
				asked -> asked.value("name").equals(operation.value("name")) && (asked.value("interval").isEmpty()
						|| interval.applyAsLong(asked) == interval.applyAsLong(operation))));
	}

	public CibView cib() {
		return cib;
	}

	/** In the order of the file, including those inside groups, clones and bundles. */
	public Collection<CibResource> resources() {
		return Collections.unmodifiableCollection(resources.values());
	}

	/** Those that are inside no other. */
	public List<CibResource> tops() {
		return resources.values().stream().filter(resource -> resource.parent().isEmpty()).toList();
	}

	public Optional<CibResource> resource(String id) {
		return Optional.ofNullable(resources.get(id));
	}

	public ImpliedResources implied() {
		return implied;
	}

	/** Without the order that a group implies. */
	public List<Ordering> orderings() {
		return Collections.unmodifiableList(constraints.orderings);
	}

	/** Without the colocation that a group implies. */
	public List<Colocation> colocations() {
		return Collections.unmodifiableList(constraints.colocations);
	}

	public List<Location> locations() {
		return Collections.unmodifiableList(constraints.locations);
	}

	/** A constraint can name a resource, a template or a tag. */
	public List<CibResource> named(String id) {
		ConfigElement element = elements.get(id);
		if (element != null && element.tag().equals("tag")) {
			return element.children("obj_ref").stream().flatMap(member -> resource(member.id()).stream()).toList();
		}
		return resource(id).or(() -> implied.resource(id)).map(List::of).orElse(byTemplate.getOrDefault(id, List.of()));
	}

	private void read(ConfigElement element, Optional<CibResource> parent) {
		if (!TAGS.contains(element.tag())) {
			return;
		}
		CibResource resource = create(element, parent);
		parent.ifPresent(owner -> owner.add(resource));
		resources.putIfAbsent(resource.id(), resource);
		element.value("template").filter(elements::containsKey)
				.ifPresent(used -> byTemplate.computeIfAbsent(used, _ -> new ArrayList<>()).add(resource));
		element.children().forEach(child -> read(child, Optional.of(resource)));
	}

	CibResource create(ConfigElement element, Optional<CibResource> parent) {
		Optional<ConfigElement> template = element.value("template").map(elements::get);
		Map<String, Effective<String>> parameters = values(element, "instance_attributes");
		parent.ifPresent(owner -> owner.parameters().forEach(parameters::putIfAbsent));
		Map<String, Effective<String>> meta = values(element, "meta_attributes");
		for (Optional<CibResource> owner = parent; owner.isPresent(); owner = owner.get().parent()) {
			values(owner.get().element(), "meta_attributes").forEach(meta::putIfAbsent);
		}
		String agent = CibView.agent(template.orElse(element));
		values(cib.section("rsc_defaults"), agent).forEach(meta::putIfAbsent);
		return new CibResource(element, parent, agent, parameters, meta);
	}

	/**
	 * The set cib-bootstrap-options wins, then the one with the highest score, then the last, as in Pacemaker 2.1.5.
	 * {@code agent} is for the rules that choose defaults by a resource's type.
	 */
	private Map<String, Effective<String>> values(List<ConfigElement> sets, String agent) {
		return values(sets, rule -> holds(rule, agent, _ -> false));
	}

	private Map<String, Effective<String>> values(List<ConfigElement> sets, Predicate<ConfigElement> holds) {
		Map<String, Effective<String>> values = new LinkedHashMap<>();
		sets.reversed().stream().map(this::referred)
				.filter(set -> set.child("rule").map(rule -> holds.test(referred(rule))).orElse(true))
				.sorted(Comparator.<ConfigElement, Boolean>comparing(set -> !set.id().equals("cib-bootstrap-options"))
						.thenComparingInt(set -> -Scores.parse(set.value("score").orElse(""))))
				.flatMap(set -> set.children(Vocabulary.PAIR).stream()).forEach(pair -> {
					ConfigElement source = referred(pair);
					pair.value("name").or(() -> source.value("name")).filter(_ -> source.value("value").isPresent())
							.ifPresent(name -> values.putIfAbsent(name, source.attributes().get("value")));
				});
		return values;
	}

	private boolean holds(ConfigElement rule, String agent, Predicate<ConfigElement> isOperation) {
		Predicate<ConfigElement> test = part -> part.tag().equals("rule") ? holds(part, agent, isOperation)
				: part.tag().equals("op_expression") ? isOperation.test(part)
				: part.tag().equals("rsc_expression") && !agent.isEmpty()
						&& part.value("class").map(name -> agent.startsWith(name + ":")).orElse(true)
						&& part.value("provider").map(name -> agent.contains(":" + name + ":")).orElse(true)
						&& part.value("type").map(name -> agent.endsWith(":" + name)).orElse(true);
		return assumed.orElse(null) == rule || (rule.value("boolean-op").filter("or"::equals).isPresent()
				? rule.children().stream().anyMatch(test) : rule.children().stream().allMatch(test));
	}

	/** The element that an {@code id-ref} names, or else the element itself. */
	public ConfigElement referred(ConfigElement element) {
		return element.value("id-ref").map(elements::get).orElse(element);
	}
}
