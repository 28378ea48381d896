package org.clusterwright.model.cib;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;

/** Questions about the statements in Pacemaker's own words. */
public final class CibStatements {
	/** The parameter of the cluster that, with {@code no}, keeps out of the CIB what the design does not ask for. */
	public static final String DEFAULTS = "cib-defaults";
	/** The parameter of a service or vm that asks for the constraints between its DRBD resources. */
	public static final String PROMOTE_TOGETHER = "promote-together";

	private CibStatements() {
	}

	/** Whether properties, storage resources and the monitors and bans of fence devices are added unasked. */
	public static boolean addsDefaults(Cluster design) {
		return Settings.flag(design, DEFAULTS).map(Effective::value).orElse(true);
	}

	/** Whether the author wrote this in Pacemaker's terms, in such a statement or in a {@code configure} block. */
	public static boolean isWritten(Origin origin) {
		return isStated(origin) || origin.element() instanceof ConfigEntry;
	}

	/** Whether it comes from such a statement. */
	public static boolean isStated(Origin origin) {
		return origin.element() instanceof CibPart || origin.element().eContainer() instanceof CibPart;
	}

	/** Whether the CIB may be other than what the services, storage and fence methods alone would give. */
	public static boolean isWritten(Cluster design) {
		return ConfigFile.CIB.block(design).isPresent() || !addsDefaults(design) || all(design).findAny().isPresent();
	}

	/** The outermost ones: those of the cluster, of its nodes and of its fence devices. */
	public static Stream<CibStatement> all(Cluster design) {
		return design.getStatements().stream()
				.flatMap(s -> s instanceof Node || s instanceof FenceDevice ? ((Block) s).getStatements().stream()
						: Stream.of(s))
				.filter(CibStatement.class::isInstance).map(CibStatement.class::cast);
	}

	/** A secret gives its placeholder. */
	public static Effective<String> value(CibPair pair) {
		return Effective.set(String.join(",", pair.getValues().stream().map(Settings::text).toList()), pair,
				Literals.CIB_PAIR__VALUES);
	}

	/** Such as "group web", "op monitor" or "order db then web". */
	public static String title(CibStatement statement) {
		Stream<String> words = switch (statement) {
			case ResourceStatement resource -> Stream.of(resource.getName());
			case CibClause clause -> Stream.of(clause.getAction(), clause.getLabel());
			case ConstraintStatement constraint -> constraint.getLabel() != null ? Stream.of(constraint.getLabel())
					: constraint.getTerms().stream()
							.flatMap(term -> Stream.concat(Stream.of(term.getLink()), term.getNames().stream()
							.map(TextValue::getText)));
			default -> Stream.empty();
		};
		return Stream.concat(Stream.of(statement.getKind()), words).filter(Objects::nonNull)
				.collect(Collectors.joining(" "));
	}

	/** The scopes of {@link AgentCatalog} that the pairs of a clause come from. {@code agent} is as it is written. */
	public static List<String> scopes(String clause, String resourceKind, String agent) {
		String full = resourceKind.equals("remote") ? StatedElements.REMOTE : StatedElements.fullAgent(agent);
		return switch (clause) {
			case "params" -> full.startsWith("stonith:") ? List.of(full, AgentCatalog.FENCER) : List.of(full);
			case "meta", "rsc_defaults" -> resourceKind.matches("clone|promotable|master")
					? List.of(AgentCatalog.CLONE, AgentCatalog.RESOURCE) : List.of(AgentCatalog.RESOURCE);
			case "op", "op_defaults" -> List.of(AgentCatalog.OPERATION);
			case "property" -> List.of(AgentCatalog.PROPERTY);
			default -> List.of();
		};
	}
}
