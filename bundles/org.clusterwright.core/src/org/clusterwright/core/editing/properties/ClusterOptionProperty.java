package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.edits.CibSlot;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.AgentCatalog.Parameter;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * A cluster property or a default. It is a pair of {@code property}, {@code rsc_defaults} or {@code op_defaults} in a
 * design that uses those, and otherwise a parameter in the section of the same meaning.
 *
 * @param kind one of those three words
 */
public record ClusterOptionProperty(String kind, String key) implements Property {
	/** The parameters of the kind's section, and the pairs that the design has beyond them. */
	static Stream<ParameterRow> rows(Cluster design, String kind) {
		String section = StatedCib.SECTIONS.get(kind);
		return Stream.concat(Stacks.catalog(design).named(section).stream().map(SettingSpec::key),
				pairs(design, kind).map(pair -> FencingProperties.oldName(pair.getKey()))).distinct()
				.map(key -> new ParameterRow(section, key, new ClusterOptionProperty(kind, key), false));
	}

	private static Stream<CibPair> pairs(EObject design, String kind) {
		return Statements.all((Cluster) design, CibClause.class).stream()
				.filter(clause -> kind.equals(clause.getKind()) && clause.getRules().isEmpty())
				.flatMap(clause -> clause.getPairs().stream())
				.filter(pair -> pair.getKey() != null && !pair.getKey().startsWith("set-"));
	}

	private Optional<CibPair> pair(EObject owner) {
		List<CibPair> found = pairs(owner, kind).filter(pair -> FencingProperties.oldName(pair.getKey()).equals(key))
				.toList();
		// Only the CIB can tell which of several wins.
		return found.size() < 2 ? found.stream().findFirst() : inForce(Stacks.effective((Cluster) owner))
				.map(value -> value.origin().element()).filter(found::contains).map(CibPair.class::cast);
	}

	private Optional<Effective<String>> inForce(EffectiveCluster cluster) {
		return Stacks.resources(cluster).flatMap(graph -> isProperty() ? graph.property(key)
				: graph.cib().root().child("configuration").flatMap(all -> all.child(kind))
						.map(section -> graph.values(section, "meta_attributes").get(key)));
	}

	private boolean isProperty() {
		return kind.equals("property");
	}

	private SettingProperty setting() {
		return SettingProperty.in(StatedCib.SECTIONS.get(kind), key);
	}

	private boolean isPair(EObject owner) {
		return setting().written(owner).isEmpty()
				&& (!CibStatements.addsDefaults((Cluster) owner) || pairs(owner, kind).findAny().isPresent());
	}

	private String scope() {
		return isProperty() ? AgentCatalog.PROPERTY
				: kind.equals("op_defaults") ? AgentCatalog.OPERATION : AgentCatalog.RESOURCE;
	}

	private Parameter parameter() {
		return AgentCatalog.parameters(scope()).getOrDefault(key, Parameter.unknown(key));
	}

	@Override
	public Optional<String> written(EObject owner) {
		return setting().written(owner)
				.or(() -> pair(owner).map(pair -> CibProperty.typed(CibStatements.value(pair).value())));
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return !isPair(owner) ? setting().effective(cluster, owner) : inForce(cluster)
				.or(() -> parameter().byDefault().map(text -> Effective.byDefault(text, owner, "Pacemaker")));
	}

	@Override
	public void write(EObject owner, String text) {
		if (!isPair(owner)) {
			setting().write(owner, text);
			return;
		}
		CibSlot slot = new CibSlot.Pair(isProperty() ? "cluster_property_set" : "meta_attributes",
				pair(owner).map(CibPair::getKey).orElse(key));
		CibRewrite.edit((Cluster) owner, cib -> {
			ConfigElement section = CibResourceEdits.section(cib, isProperty() ? "crm_config" : kind);
			slot.set(new ResourceGraph(cib), section, CibResourceEdits.value(key, text));
			if (section.children().isEmpty() && !isProperty()) {
				cib.root().child("configuration").orElseThrow().children().remove(section);
			}
		});
	}

	@Override
	public void erase(EObject owner) {
		if (isPair(owner) && !CibStatements.addsDefaults((Cluster) owner)) {
			write(owner, "");
			return;
		}
		// Only the text loses it, so that a value that the design derives comes back.
		setting().erase(owner);
		pair(owner).ifPresent(pair -> EcoreUtil
				.remove(pair.eContainer().eContents().size() == 1 ? pair.eContainer() : pair));
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return isPair(owner) ? CibProperty.complaint(parameter(), text) : setting().complaint(owner, text);
	}

	@Override
	public List<Region> regions(EObject owner) {
		return isPair(owner) ? pair(owner).flatMap(Regions::of).stream().toList() : setting().regions(owner);
	}

	@Override
	public String help(EObject owner) {
		return isPair(owner) ? AgentFacts.help(KnownAgents.of(owner), scope(), parameter()) : setting().help(owner);
	}

	@Override
	public List<String> choices(EObject owner) {
		return isPair(owner) && !parameter().choices().isEmpty() ? parameter().choices() : setting().choices(owner);
	}

	@Override
	public boolean isOffered(EObject owner) {
		return setting().isOffered(owner) || pair(owner).isPresent();
	}
}
