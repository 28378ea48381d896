package org.clusterwright.model.cibedit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.Mistakes;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Statement;

/** The inverse of {@link StatedElements}. */
final class ElementLifter {
	static final Set<String> RESOURCES = Set.of("primitive", "template", "group", "clone", "master", "bundle");

	/** The element that each statement was made from. */
	final Map<Statement, ConfigElement> sources = new IdentityHashMap<>();
	/** The remote nodes that the resources so far describe. */
	final List<String> providedNodes = new ArrayList<>();

	private final Vocabulary words = ConfigFile.CIB.vocabulary();
	private final Spelled spelled;
	private final List<ConfigElement> remoteNodes;

	ElementLifter(Spelled spelled, CibView cib) {
		this.spelled = spelled;
		remoteNodes = cib.section("nodes").stream()
				.filter(node -> node.value("type").equals(Optional.of("remote")) && Spelled.label(node.id()) != null)
				.toList();
	}

	ResourceStatement resource(ConfigElement wanted) {
		ResourceStatement statement = DesignFactory.eINSTANCE.createResourceStatement();
		sources.put(statement, wanted);
		statement.setKind(wanted.tag());
		statement.setName(wanted.id());
		String agent = CibView.agent(wanted);
		if (wanted.tag().equals("primitive") && agent.equals(StatedElements.REMOTE)) {
			statement.setKind("remote");
		} else if (wanted.tag().equals("primitive") || wanted.tag().equals("template")) {
			statement.setAgent(wanted.value("template").map(id -> "@" + id)
					.orElse(agent.replaceFirst("^" + StatedElements.USUAL_PROVIDER + "(?!fence_)|^stonith:(?=fence_)",
					"")));
		}
		statement.getPairs().addAll(spelled.corrections(reader().resource(statement), wanted));
		statement.getStatements().addAll(clauses(wanted));
		if (wanted.tag().equals("clone")) {
			StatedElements.plainSet(wanted, "meta_attributes").ifPresent(meta -> promote(statement, meta));
		}
		remoteNodes.stream().filter(node -> provides(wanted, node.id()))
				.forEach(node -> statement.getStatements().add(remoteNode(wanted, node)));
		wanted.children().stream().filter(child -> RESOURCES.contains(child.tag()))
				.forEach(child -> statement.getStatements().add(resource(child)));
		return statement;
	}

	private StatedElements reader() {
		return new StatedElements(spelled.style, new Mistakes());
	}

	private void promote(ResourceStatement clone, ConfigElement meta) {
		CibClause clause = (CibClause) clone.getStatements().stream().filter(s -> sources.get(s) == meta).findAny()
				.orElseThrow();
		clause.getPairs().stream().filter(pair -> pair.getKey().equals(StatedElements.PROMOTABLE)
				&& CibStatements.value(pair).value().equals("true")).findAny().ifPresent(pair -> {
					clone.setKind(StatedElements.PROMOTABLE);
					if (pair.getId() == null && clause.getPairs()
							.indexOf(pair) == StatedElements.placeOfPromotable(spelled.style, meta)) {
						clause.getPairs().remove(pair);
					}
					if (clause.getPairs().isEmpty() && clause.getLabel() == null && clone.getStatements().size() == 1) {
						clone.getStatements().clear();
					}
				});
	}

	private static boolean provides(ConfigElement resource, String node) {
		if (resource.tag().equals("bundle")) {
			return node.replaceFirst("-[0-9]+$", "").equals(resource.id());
		}
		return resource.tag().equals("primitive") && (resource.id().equals(node) || Optional
				.ofNullable(CibView.meta(resource).get("remote-node")).filter(n -> n.value().equals(node)).isPresent());
	}

	private CibClause remoteNode(ConfigElement resource, ConfigElement node) {
		providedNodes.add(node.id());
		CibClause clause = clause("node");
		clause.setLabel(node.id().equals(resource.id()) ? null : node.id());
		clause.getPairs().addAll(spelled.corrections(new ConfigElement("node", node.origin()).set("id", node.id())
				.set("uname", node.id()).set("type", "remote"), node));
		clause.getStatements().addAll(clauses(node));
		return clause;
	}

	static CibClause clause(String kind) {
		CibClause clause = DesignFactory.eINSTANCE.createCibClause();
		clause.setKind(kind);
		return clause;
	}

	/** For all children but resources: parameters first, and operations last. */
	List<CibClause> clauses(ConfigElement parent) {
		Vocabulary.Kind kind = words.kind(parent.tag());
		List<CibClause> clauses = new ArrayList<>();
		for (String tag : kind.isSet() ? List.<String>of() : kind.children()) {
			for (ConfigElement child : RESOURCES.contains(tag) ? List.<ConfigElement>of() : parent.children(tag)) {
				if (!kind.wrappers().contains(tag)) {
					clauses.add(clause(parent, child));
					continue;
				}
				if (child.children().isEmpty() || !child.attributes().isEmpty()) {
					clauses.add(clause(tag));
					child.attributes().forEach((name, value) -> clauses.getLast().getPairs()
							.add(Spelled.pair(name, value.value())));
				}
				clauses.addAll(tag.equals("operations") ? operations(parent, child) : clauses(child));
			}
		}
		return clauses;
	}

	private CibClause clause(ConfigElement parent, ConfigElement wanted) {
		Vocabulary.Kind kind = words.kind(wanted.tag());
		CibClause clause = clause(parent.tag().equals("node") && kind.word().equals("params") ? "attributes"
				: kind.word());
		sources.put(clause, wanted);
		if (kind.tag().equals("op")) {
			clause.setAction(wanted.value("name").orElse(""));
		} else {
			// Without its label, it would continue the first set.
			boolean second = kind.isSet() && wanted.child("rule").isEmpty()
					&& StatedElements.plainSet(parent, kind.tag()).orElse(wanted) != wanted;
			clause.setLabel(second ? Spelled.label(wanted.id()) : spelled.label(wanted));
		}
		ConfigElement scratch = new ConfigElement(parent.tag(), parent.origin());
		reader().add(scratch, kind.word(), clause);
		ConfigElement implied = scratch.children().getFirst();
		if ("monitor".equals(clause.getAction()) && wanted.value("interval").isPresent()) {
			implied.attributes().remove("interval");
		}
		clause.getPairs().addAll(spelled.corrections(implied, wanted));
		if (kind.isSet()) {
			clause.getPairs().addAll(pairs(kind, wanted));
			clause.getRules().addAll(spelled.rules(wanted));
		}
		List<CibClause> inner = clauses(wanted);
		if (clause.getAction() != null && inner.size() == 1 && isCheckLevel(inner.getFirst())) {
			clause.getPairs().add(inner.getFirst().getPairs().getFirst());
		} else {
			clause.getStatements().addAll(inner);
		}
		return clause;
	}

	private static boolean isCheckLevel(CibClause set) {
		return set.getKind().equals("params") && set.getLabel() == null && set.getRules().isEmpty()
				&& set.getPairs().stream().map(CibPair::getKey).toList().equals(List.of(StatedElements.CHECK_LEVEL));
	}

	private List<CibPair> pairs(Vocabulary.Kind kind, ConfigElement set) {
		Map<String, CibPair> pairs = new LinkedHashMap<>();
		for (ConfigElement element : set.children(Vocabulary.PAIR)) {
			String name = element.value("name").orElse("");
			if (Spelled.isPairName(name) && words.attribute(kind, name).isEmpty() && element.value("id").isPresent()) {
				CibPair pair = Spelled.pair(name, element.value("value").orElse(StatedElements.NO_VALUE));
				pair.setId(spelled.hasUsualId(element) ? null : element.id());
				pairs.putIfAbsent(name, pair);
			}
		}
		return List.copyOf(pairs.values());
	}

	/** The actions that are as pcs adds them become {@code op defaults}, if that is shorter and exact. */
	private List<CibClause> operations(ConfigElement resource, ConfigElement list) {
		List<CibClause> all = clauses(list);
		List<String> actions = all.stream().map(CibClause::getAction).toList();
		Map<String, List<Map<String, String>>> suggested = SuggestedOperations.of(CibView.agent(resource))
				.orElse(List.of()).stream().collect(Collectors.groupingBy(operation -> operation.get("name")));
		if (!actions.containsAll(suggested.keySet()) || !actions.equals(actions.stream().sorted().toList())) {
			return all;
		}
		Map<String, List<Map<String, String>>> found = all.stream()
				.collect(Collectors.groupingBy(CibClause::getAction,
				Collectors.mapping(clause -> values(sources.get(clause)), Collectors.toList())));
		List<CibClause> own = new ArrayList<>(all);
		if (own.removeIf(clause -> found.get(clause.getAction()).equals(suggested.get(clause.getAction())))) {
			own.add(clause("op"));
			own.getLast().setAction(SuggestedOperations.WORD);
		}
		return own;
	}

	private Map<String, String> values(ConfigElement operation) {
		Map<String, String> values = new HashMap<>();
		operation.attributes().forEach((name, value) -> values.put(name, value.value()));
		if (spelled.hasUsualId(operation) && operation.children().isEmpty()) {
			values.remove("id");
		}
		return values;
	}
}
