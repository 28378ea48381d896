package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.fencing.HostLists;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/** Holds the parameters of the finished CIB against their kinds. */
@ForStack(family = StackFamily.PACEMAKER)
public class ParameterKindChecks extends ResultChecks {
	private static final Pattern VERSION = Pattern.compile("/(?:pgsql|postgresql)[-/]([0-9]+)(?:/|$)");

	@Check
	public void valuesFitTheirKinds(Cluster design) {
		EffectiveCluster cluster = effective(design);
		AllowedNodes allowed = new AllowedNodes(graph(design));
		for (CibResource resource : graph(design).resources()) {
			if (resource.isPrimitive() && !resource.isFenceDevice()) {
				nodes(cluster, resource, allowed);
				forms(resource.needs());
				versions(cluster, resource.needs());
				replicationPort(cluster, resource);
			}
		}
	}

	private void nodes(EffectiveCluster cluster, CibResource resource, AllowedNodes allowed) {
		AgentNeeds needs = resource.needs();
		ParameterKind.NODE_MAP.of(needs).forEach((name, map) -> nodeNames(cluster, resource, allowed, name,
				map.map(text -> List.copyOf(HostLists.plugs(text).keySet()))));
		Map<String, String> aliases = new HashMap<>();
		for (Effective<String> map : ParameterKind.ALIASES.of(needs).values()) {
			HostLists.plugs(map.value()).forEach((node, alias) -> aliases.put(alias, node));
		}
		ParameterKind.NODE_LIST.of(needs).forEach((name, list) -> nodeNames(cluster, resource, allowed, name,
				list.map(text -> Stream.of(text.replaceAll("^\\w+://|\\?.*", "").split("[\\s,]+"))
						.filter(word -> !word.isEmpty()).map(word -> aliases.getOrDefault(word, word)).toList())));
	}

	private void nodeNames(EffectiveCluster cluster, CibResource resource, AllowedNodes allowed, String parameter,
			Effective<List<String>> names) {
		Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		known.addAll(allowed.all());
		cluster.nodes().forEach(node -> known.add(node.uname().value()));
		for (String name : cluster.nodes().isEmpty() ? List.<String>of() : names.value()) {
			if (!known.contains(name)) {
				String meant = cluster.addressOwners().of(name).flatMap(AddressOwners.Owner::node)
						.map(node -> "; Pacemaker calls it " + node.uname().value()).orElse("");
				at(Code.AGENT_MISUSED, names.origin(), resource.agent(),
						"has '" + name + "' in its " + parameter + ", which is no node of the cluster" + meant);
				return;
			}
		}
		// Where rules or a number of instances decide, only the running cluster knows the nodes.
		CibResource top = resource.top();
		boolean hasRules = graph(cluster.design()).locations().stream()
				.anyMatch(location -> location.resource().top() == top && !location.rules().isEmpty());
		if (top.isClone() && !hasRules && !allowed.isOptIn()) {
			List<String> missing = new ArrayList<>(allowed.of(new Ties.Unit(top, false)));
			missing.removeIf(node -> names.value().stream().anyMatch(node::equalsIgnoreCase));
			if (!missing.isEmpty() && top.meta("clone-max").isEmpty()) {
				at(Code.AGENT_MISUSED, names.origin(), resource.agent(),
						"also runs on " + WordList.of(missing) + "; add that to its " + parameter);
			}
		}
	}

	private void forms(AgentNeeds needs) {
		ParameterKind.BRACKETED.of(needs).forEach((name, value) -> {
			String wanted = ParameterKind.bracketed(value.value());
			if (!wanted.equals(value.value())) {
				at(Code.AGENT_MISUSED, value.origin(), needs.agent(),
						"needs brackets around an IPv6 address in " + name + "; write \"" + wanted + "\"");
			}
		});
		ParameterKind.PORT.of(needs).forEach((name, value) -> {
			if (!Stream.of(value.value().strip().split("[\\s,]+")).allMatch(ValueType.PORTS::accepts)) {
				at(Code.AGENT_MISUSED, value.origin(), needs.agent(), "needs a port from 1 to 65535 in " + name);
			}
		});
	}

	private void versions(EffectiveCluster cluster, AgentNeeds needs) {
		Map<String, String> parameterOfVersion = new LinkedHashMap<>();
		ParameterKind.VERSIONED.of(needs).forEach((name, path) -> {
			Matcher version = VERSION.matcher(path.value());
			if (path.isSet() && version.find() && parameterOfVersion.putIfAbsent(version.group(1), name) == null
					&& parameterOfVersion.size() == 2) {
				Map.Entry<String, String> first = parameterOfVersion.entrySet().iterator().next();
				at(Code.VALUES_DISAGREE, path.origin(), name + " is a path of version " + version.group(1),
						first.getValue() + " one of version " + first.getKey());
			}
		});
		if (parameterOfVersion.size() == 1) {
			String version = parameterOfVersion.keySet().iterator().next();
			List<String> servers = cluster.packages().stream().map(RequiredPackage::name)
					.filter(name -> name.matches("postgresql[0-9]+-server|postgresql-[0-9]+")).toList();
			if (!servers.isEmpty() && servers.stream().noneMatch(name -> name.contains(version))) {
				at(Code.VALUES_DISAGREE, needs.origin(), parameterOfVersion.get(version) + " is a path of version "
						+ version, "the design installs " + WordList.of(servers));
			}
		}
	}

	/** The agent only tells the replicas that port. The server takes its own from its file. */
	private void replicationPort(EffectiveCluster cluster, CibResource resource) {
		for (String fact : resource.isPromotable() ? AgentNeeds.facts(resource.agent(), "nodes") : List.<String>of()) {
			String[] parts = fact.split("[/:]");
			List<String> configured = new ServerFiles(cluster, resource.needs()).ports(true);
			String port = resource.parameter(parts[1]).orElse(parts[parts.length - 1]);
			if (parts.length == 3 && !configured.isEmpty() && !configured.contains(port)) {
				at(Code.VALUES_DISAGREE, resource.element().origin(), "'" + resource.id() + "' has " + parts[1] + " "
						+ port, "its configuration file has " + configured.getLast());
			}
		}
	}

	@Check
	public void agentsOfOneSystemAgree(Cluster design) {
		Map<List<String>, CibResource> firsts = new HashMap<>();
		for (CibResource resource : graph(design).resources()) {
			for (String fact : AgentNeeds.facts(resource.agent(), "agrees")) {
				String[] names = fact.split("\\+");
				Optional<String> system = resource.parameter(names[0]);
				Effective<String> value = resource.parameters().get(names[1]);
				if (system.isEmpty() || value == null) {
					continue;
				}
				CibResource first = firsts.computeIfAbsent(List.of(fact, system.get()), _ -> resource);
				String expected = first.parameter(names[1]).orElseThrow();
				if (!expected.equals(value.value())) {
					at(Code.VALUES_DISAGREE, value.origin(),
							"'" + resource.id() + "' has " + names[1] + " " + value.value(),
							"'" + first.id() + "' has " + expected + " for the same " + names[0]);
				}
			}
		}
	}
}
