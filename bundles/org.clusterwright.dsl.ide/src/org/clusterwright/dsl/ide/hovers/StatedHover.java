package org.clusterwright.dsl.ide.hovers;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;

/** What a resource, a constraint or one of their pairs means. */
final class StatedHover {
	private StatedHover() {
	}

	static String describe(CibPart part, EffectiveCluster cluster, HoverCardBuilder facts) {
		if (part instanceof CibPair pair && pair.eContainer() instanceof CibClause clause) {
			return pair(String.valueOf(pair.getKey()), clause, facts);
		}
		if (part instanceof CibClause op && op.eContainer() instanceof ResourceStatement owner) {
			facts.add("The agent suggests", KnownAgents.of(cluster).suggestion(
					StatedElements.fullAgent(String.valueOf(owner.getAgent())), String.valueOf(op.getAction())));
		}
		Stacks.resources(cluster).stream().flatMap(graph -> graph.cib().root().all())
				.filter(element -> element.origin().element() == part).forEach(element -> {
					if (element.tag().equals("op")) {
						facts.add(element.value("name").orElse(""), Stream.of("role", "interval", "timeout")
								.flatMap(name -> element.value(name).map(value -> name + " " + value).stream())
								.collect(Collectors.joining(", ")));
					} else if (element.tag().startsWith("rsc_")) {
						element.attributes().forEach((name, value) -> facts.add(name, value.value()));
					}
				});
		if (part instanceof ResourceStatement statement) {
			Optional<CibResource> resource = Stacks.resources(cluster)
					.flatMap(graph -> graph.resource(statement.getName()));
			resource.ifPresent(known -> known.meta().forEach(facts::add));
			return resource.filter(CibResource::isPrimitive)
					.map(known -> known.agent()
							+ KnownAgents.of(cluster).help(known.agent()).map(help -> ": " + help).orElse(""))
					.orElseGet(() -> "It holds "
					+ WordList.of(Statements.all(statement, ResourceStatement.class).stream().map(CibStatements::title)
					.toList()));
		}
		return "What the CIB gets from this line.";
	}

	private static String pair(String name, CibClause clause, HoverCardBuilder facts) {
		List<String> scopes = clause.eContainer() instanceof ResourceStatement resource
				? CibStatements.scopes(clause.getKind(), resource.getKind(), String.valueOf(resource.getAgent()))
				: CibStatements.scopes(clause.getKind(), "", "");
		KnownAgents known = KnownAgents.of(clause);
		scopes.stream().map(scope -> known.parameters(scope).get(name)).filter(Objects::nonNull).limit(1)
				.forEach(parameter -> {
			facts.add("Type", parameter.type() + (parameter.required() ? ", required" : ""));
			parameter.byDefault().ifPresent(value -> facts.add("Default", value));
		});
		return scopes.stream().flatMap(scope -> known.help(scope, name).stream()).findFirst()
				.orElse("It reaches the CIB as it is written") + ".";
	}
}
