package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** Rules of the finished CIB that ask for what does not exist. */
@ForStack(family = StackFamily.PACEMAKER)
public class RuleChecks extends ResultChecks {
	/** A rule about connectivity bans every node if nothing measures it under that name. */
	@Check
	public void connectivityIsMeasured(Cluster design) {
		ResourceGraph graph = graph(design);
		Set<String> measured = new TreeSet<>();
		for (CibResource resource : graph.resources()) {
			switch (Purpose.type(resource)) {
				case "ping", "pingd", "healthLNET" -> measured.add(resource.parameter("name").orElse("pingd"));
				case "ethmonitor" -> measured.add(resource.parameter("name")
						.orElse("ethmonitor-" + resource.parameter("interface").orElse("")));
				default -> {
					// It sets no attribute of this kind.
				}
			}
		}
		Set<String> known = new HashSet<>(measured);
		// Other agents can set an attribute too, and are mostly told its name.
		graph.resources().forEach(resource -> resource.parameter("name").ifPresent(known::add));
		graph.resources().stream().filter(CibResource::isPromotable).forEach(one -> known.add("master-" + one.id()));
		graph.cib().section("nodes").forEach(node -> known.addAll(CibView.parameters(node).keySet()));
		graph.cib().section("constraints").stream().flatMap(ConfigElement::all)
				.map(part -> part.attributes().get("attribute")).filter(Objects::nonNull)
				.filter(name -> name.value().matches("ping.*|ethmonitor.*") && !known.contains(name.value()))
				.forEach(name -> at(Code.ATTRIBUTE_NEVER_SET, name.origin(), name.value(),
						measured.isEmpty() ? "add a clone of ocf:pacemaker:ping or ethmonitor"
								: "the cluster measures " + Wording.list(measured),
						FixArg.of("meant", measured.size() == 1 ? measured : List.of())));
		bansOfAll(effective(design), known);
	}

	private void bansOfAll(EffectiveCluster cluster, Set<String> known) {
		ResourceGraph graph = CibTree.graph(cluster);
		graph.cib().section("constraints").stream().flatMap(constraint -> constraint.children("rule").stream())
				.filter(rule -> Scores.parse(rule.value("score").orElse("")) == -Scores.INFINITY
						&& (rule.children().size() == 1 || rule.value("boolean-op").orElse("").equals("or")))
				.flatMap(rule -> rule.children("expression").stream())
				.filter(test -> test.value("operation").orElse("").matches("not_defined|ne"))
				.map(test -> test.attributes().get("attribute")).filter(Objects::nonNull)
				.filter(name -> !name.value().matches("#.*|ping.*|ethmonitor.*|opa-.*") && !known.contains(name.value())
						&& !CibTree.ownership(cluster).isClustersName(name.value()))
				.forEach(name -> at(Code.ATTRIBUTE_NEVER_SET, graph.resources().stream()
						.anyMatch(agent -> Purpose.of(agent) == Purpose.SERVER && agent.isPrimitive()
								&& agent.isPromotable())
						|| CibOwnership.hasUnknownAgent(graph.cib()) ? Severity.INFO : Severity.WARNING, name.origin(),
						name.value(), "without it, this rule bans every node. If an agent or a script sets it, list "
								+ "it in '"
								+ CibOwnership.KEY + "'", FixArg.of("meant", List.of())));
	}

	@Check
	public void nodesAndDatesExist(Cluster design) {
		if (!CibStatements.isWritten(design)) {
			return;
		}
		ResourceGraph graph = graph(design);
		List<String> nodes = Stream.concat(new AllowedNodes(graph).all().stream(),
				graph.implied().nodes().stream().map(RemoteNode::name)).toList();
		graph.cib().root().all().forEach(part -> {
			if (part.value("attribute").orElse("").equals("#uname") && part.value("value-source").isEmpty()
					&& part.value("operation").orElse("").matches("eq|ne") && !nodes.isEmpty()) {
				part.value("value").filter(name -> nodes.stream().noneMatch(name::equalsIgnoreCase))
						.ifPresent(name -> at(Code.RULE_VALUE, origin(part, "value"), name, "no node"
								+ Spelling.nearest(name, nodes, 1).stream().findFirst()
										.map(meant -> "; did you mean " + meant + "?").orElse("")));
			} else if (part.tag().equals("date_expression")) {
				Stream.of("start", "end").forEach(end -> part.value(end)
						.filter(date -> !date.matches("(?:[0-9]{4}[-0-9W]*|epoch)(?:[ T].*)?|T.*|[0-9]{2}:.*|"))
						.ifPresent(date -> at(Code.RULE_VALUE, origin(part, end), date,
								"no date of ISO 8601, such as 2031-12-24")));
			}
		});
	}
}
