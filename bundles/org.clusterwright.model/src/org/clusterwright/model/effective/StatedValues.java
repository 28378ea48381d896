package org.clusterwright.model.effective;

import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;

/** Reads statements in Pacemaker's words, for the few values that the CIB itself depends on. */
final class StatedValues {

	private StatedValues() {
	}

	/** The primitives in a block whose agent has this type, such as {@code drbd}. */
	static Stream<ResourceStatement> primitives(Block block, String type) {
		return Statements.all(block, ResourceStatement.class).stream().flatMap(resource ->
				(":" + resource.getAgent()).endsWith(":" + type) ? Stream.of(resource) : primitives(resource, type));
	}

	static boolean isCloned(ResourceStatement resource) {
		return resource.eContainer() instanceof ResourceStatement outer
				&& (!"group".equals(outer.getKind()) || isCloned(outer));
	}

	/** The value of a pair in the clauses of one kind, leaving out those under a rule. */
	static Optional<Effective<String>> value(Block block, String kind, String key) {
		return Statements.all(block, CibClause.class).stream()
				.filter(clause -> kind.equals(clause.getKind()) && clause.getRules().isEmpty())
				.flatMap(clause -> clause.getPairs().stream())
				.filter(pair -> key.equals(pair.getKey()) && !pair.getValues().isEmpty()).findFirst()
				.map(pair -> Effective.set(Settings.text(pair.getValues().getFirst()), pair,
						Literals.CIB_PAIR__VALUES));
	}
}
