package org.clusterwright.core.editing.properties;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.edits.CibSlot;
import org.clusterwright.core.editing.edits.OperationSlot;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.AgentCatalog.Parameter;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/** Everything that can be set on a stated resource, as rows under the words of its text: params, op and meta. */
public final class CibRows {
	/** The words for the sets of pairs. */
	public static final List<String> SETS = List.of("params", "meta", "utilization");
	private static final List<String> TAGS = List.of("instance_attributes", "meta_attributes", "utilization");
	private static final Set<String> COMMON = Set.of("target-role", "resource-stickiness", "clone-max", "interleave",
			"notify", "image", "replicas", "cidr_netmask", "server");

	private final ResourceGraph graph;
	private final ConfigElement element;
	private final List<ParameterRow> rows = new ArrayList<>();

	private CibRows(ResourceGraph graph, ConfigElement element) {
		this.graph = graph;
		this.element = element;
	}

	public static List<ParameterRow> of(EffectiveCluster cluster, ResourceStatement resource) {
		return Stacks.resources(cluster).flatMap(graph -> graph.cib().resources().stream()
				.filter(element -> element.id().equals(resource.getName())).findFirst()
				.map(element -> new CibRows(graph, element).all(cluster))).orElse(List.of());
	}

	/** The operations and meta attributes of a fence device; none on a stack without a CIB. */
	public static List<ParameterRow> of(EffectiveCluster cluster, FenceDevice device) {
		return Stacks.resources(cluster).stream().flatMap(graph -> CibResourceEdits.generated(device, graph.cib())
				.stream().limit(1).flatMap(element -> new CibRows(graph, element).all(cluster).stream()))
				.filter(row -> row.section().matches("op .*|meta")).map(row -> new ParameterRow(row.section(),
						row.key(), row.property(), row.common() && row.section().startsWith("op monitor")))
				.toList();
	}

	/** Sets a pair that may have no row yet, in one of {@link #SETS}. */
	public static void addPair(ResourceStatement resource, String set, String name, String text) {
		if (!name.matches("[\\w.:-]+")) {
			throw new RefusedEdit("A name has only letters, digits and _ . : -");
		}
		if (set.equals("utilization") && !resource.getKind().matches("primitive|template|remote")) {
			throw new RefusedEdit("Only a primitive has utilization.");
		}
		new CibProperty(new CibSlot.Pair(TAGS.get(SETS.indexOf(set)), name), "", Parameter.unknown(name),
				Optional.empty()).write(resource, text);
	}

	/** Adds an operation after checking its attributes as their rows would. */
	public static void addOperation(ResourceStatement resource, String action, Map<String, String> attributes) {
		attributes.forEach((name, text) -> CibProperty
				.complaint(AgentCatalog.parameters(AgentCatalog.OPERATION).get(name), text).ifPresent(reason -> {
					throw new RefusedEdit(reason);
				}));
		CibResourceEdits.addOperation(resource, action, attributes);
	}

	/** The operation of a row, unless it is one that Pacemaker runs without being told. */
	public static Optional<OperationSlot> operation(List<ParameterRow> all, ParameterRow row) {
		return row.property() instanceof CibProperty property && property.slot() instanceof OperationSlot slot
				&& all.stream().anyMatch(other -> other.id().equals(row.section() + ".interval")) ? Optional.of(slot)
						: Optional.empty();
	}

	private List<ParameterRow> all(EffectiveCluster cluster) {
		Optional<CibResource> resource = graph.resource(element.id());
		String agent = resource.map(CibResource::agent).orElseGet(() -> CibView.agent(element));
		boolean hasAgent = element.tag().matches("primitive|template");
		if (hasAgent) {
			add("", new CibSlot.Agent(), agent, Parameter.unknown("agent"), true);
		}
		add("", new CibSlot.Attribute(element.tag(), 0, "description"), "", Parameter.unknown("description"), false);
		pairs("params", agent, AgentFacts.parameters(cluster, agent));
		otherPairs("params");
		if (hasAgent) {
			operations(resource.filter(CibResource::isPromotable).isPresent());
		} else if (element.tag().equals("bundle")) {
			List.of("podman", "docker", "rkt", "network", "port-mapping", "storage-mapping").forEach(this::parts);
		} else if (!element.tag().equals("group")) {
			pairs("meta", AgentCatalog.CLONE, AgentCatalog.parameters(AgentCatalog.CLONE).values().stream()
					.filter(one -> !element.tag().equals("master") || !one.name().equals("promotable")).toList());
		}
		pairs("meta", AgentCatalog.RESOURCE, AgentCatalog.parameters(AgentCatalog.RESOURCE).values());
		otherPairs("meta");
		otherPairs("utilization");
		return rows;
	}

	private void pairs(String set, String scope, Collection<Parameter> parameters) {
		parameters.forEach(parameter -> add(set, new CibSlot.Pair(TAGS.get(SETS.indexOf(set)), parameter.name()), scope,
				parameter, parameter.required() || COMMON.contains(parameter.name())));
	}

	/** A member inherits its clone's meta attributes, but they would do nothing if they were set on it. */
	private void otherPairs(String set) {
		String tag = TAGS.get(SETS.indexOf(set));
		Set<String> names = new LinkedHashSet<>(
				(set.equals("meta") ? graph.values(element, tag) : CibSlot.Pair.all(graph, element, tag)).keySet());
		rows.stream().filter(row -> row.section().equals(set)).map(ParameterRow::key).forEach(names::remove);
		pairs(set, "", names.stream().map(Parameter::unknown).toList());
	}

	private void operations(boolean promotable) {
		Map<String, List<ConfigElement>> byAction = new LinkedHashMap<>();
		Stream.of("start", "stop", "promote", "demote").limit(promotable ? 4 : 2)
				.forEach(action -> byAction.put(action, new ArrayList<>()));
		OperationSlot.all(graph, element)
				.forEach(op -> byAction.computeIfAbsent(OperationSlot.action(op), _ -> new ArrayList<>()).add(op));
		byAction.forEach((action, found) -> {
			for (int i = 0; i < Math.max(1, found.size()); i++) {
				for (Parameter parameter : AgentCatalog.parameters(AgentCatalog.OPERATION).values()) {
					if (!found.isEmpty() || parameter.name().matches("timeout|on-fail")) {
						add("op " + action + (found.size() > 1 ? " " + (i + 1) : ""),
								new OperationSlot(action, i, parameter.name()), AgentCatalog.OPERATION, parameter,
								parameter.name().matches(action.equals("monitor") ? "timeout|interval" : "timeout"));
					}
				}
			}
		});
	}

	private void parts(String tag) {
		long count = tag.equals("network") ? 1 : element.all().filter(part -> part.tag().equals(tag)).count();
		for (int i = 0; i < count; i++) {
			for (String name : ConfigFile.CIB.vocabulary().kind(tag).attributes().keySet()) {
				if (!name.equals("id")) {
					add(tag + (count > 1 ? " " + (i + 1) : ""), new CibSlot.Attribute(tag, i, name), "",
							Parameter.unknown(name), COMMON.contains(name));
				}
			}
		}
	}

	private void add(String section, CibSlot slot, String scope, Parameter parameter, boolean common) {
		// Every start and stop has an interval of 0, which is not worth a row until it is asked for.
		Optional<Effective<String>> value = slot.value(graph, element)
				.filter(found -> !(slot instanceof OperationSlot op && !common && op.name().equals("interval")
						&& SuggestedOperations.seconds(found.value()) == 0));
		rows.add(new ParameterRow(section, parameter.name(), new CibProperty(slot, scope, parameter, value), common));
	}
}
