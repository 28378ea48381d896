package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.placement.Traits;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.WordList;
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
						FixArg.of("meant", measured.size() == 1 ? measured : List.of()),
						FixArg.of("name", List.of(name.value()))));
		for (ConfigElement constraint : graph.cib().section("constraints")) {
			constraint.children("rule").forEach(rule -> unsetAttributes(effective(design), constraint, rule, known));
		}
	}

	private void unsetAttributes(EffectiveCluster cluster, ConfigElement constraint, ConfigElement rule,
			Set<String> known) {
		ResourceGraph graph = CibTree.graph(cluster);
		boolean bans = Scores.parse(rule.value("score").orElse("")) == -Scores.INFINITY
				&& (rule.children().size() == 1 || rule.value("boolean-op").orElse("").equals("or"));
		for (ConfigElement test : rule.all().toList()) {
			Effective<String> name = test.attributes().get(test.tag().equals("rule") ? "score-attribute" : "attribute");
			if (name == null || name.value().matches("#.*|ping.*|ethmonitor.*|opa-.*") || known.contains(name.value())
					|| CibTree.ownership(cluster).isClustersName(name.value())) {
				continue;
			}
			boolean bansAll = bans && rule.children().contains(test)
					&& test.value("operation").orElse("").matches("not_defined|ne");
			String effect = bansAll ? "without it, this rule bans every node. " : "this rule treats all nodes alike. ";
			if (name.value().startsWith("master-")) {
				at(Code.ATTRIBUTE_NEVER_SET, name.origin(), name.value(), effect
						+ "No promotable resource has that name",
						FixArg.of("meant", constraint.value("rsc").flatMap(graph::resource).stream()
								.flatMap(clone -> clone.primitives().stream()).filter(CibResource::isPromotable)
								.map(scored -> "master-" + scored.id()).toList()),
								FixArg.of("name", List.of(name.value())));
			} else if (bansAll || CibStatements.addsDefaults(cluster.design())) {
				// An import leaves out the attributes that operators have set.
				at(Code.ATTRIBUTE_NEVER_SET, mayBeOfAnAgent(graph) ? Severity.INFO : Severity.WARNING, name.origin(),
						name.value(), effect + "If an agent or a script sets it, list it in '" + CibOwnership.KEY + "'",
						FixArg.of("meant", List.of()));
			}
		}
	}

	private static boolean mayBeOfAnAgent(ResourceGraph graph) {
		return CibOwnership.hasUnknownAgent(graph.cib()) || graph.resources().stream()
				.anyMatch(agent -> Purpose.of(agent) == Purpose.SERVER && agent.isPrimitive() && agent.isPromotable());
	}

	/** The generator ties the DRBD resources of a service, but leaves alone what is in Pacemaker's own words. */
	@Check
	public void replicasChooseTogether(Cluster design) {
		ResourceGraph graph = graph(design);
		Map<CibResource, Set<CibResource>> below = new LinkedHashMap<>();
		graph.colocations().stream().filter(tie -> tie.isMandatory() && !tie.dependent().top().isClone()
				&& Purpose.in(tie.primary().top()).contains(Purpose.DRBD) && tie.primary().top().isPromotable()
				&& Traits.count(tie.primary().top(), "promoted-max", 1) == 1).forEach(tie -> below
						.computeIfAbsent(tie.dependent().top(), _ -> new LinkedHashSet<>()).add(tie.primary().top()));
		// The generator has seen to these. A follower's own DRBD is meant to have no say.
		Set<CibResource> tied = new HashSet<>();
		graph.colocations().stream().filter(tie -> !isConfigured(tie.constraint().origin()))
				.forEach(tie -> tied.add(tie.dependent().top()));
		below.values().forEach(clones -> clones.removeAll(tied));
		below.forEach((user, clones) -> {
			if (clones.size() > 1 && graph.locations().stream().flatMap(location -> location.rules().stream())
					.flatMap(rule -> rule.value("score-attribute").stream())
					.flatMap(name -> graph.resource(name.replaceFirst("^master-", "")).stream())
					.noneMatch(scored -> clones.contains(scored.top()))) {
				at(Code.DRBD_PROMOTED_APART, user.element().origin(), user.id(),
						WordList.of(clones.stream().map(CibResource::id).toList()));
			}
		});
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
