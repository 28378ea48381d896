package org.clusterwright.model.cibedit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** The statements that a design needs for a CIB, beside what its services, storage and fence methods generate. */
final class LiftedCib {
	private static final List<String> OPTIONAL_SECTIONS = List.of("fencing-topology", "tags", "alerts", "acls",
			"rsc_defaults", "op_defaults");

	/** For the cluster, and for each node and fence device. */
	final Map<Block, List<CibStatement>> statements = new LinkedHashMap<>();
	final Map<Statement, ConfigElement> sources;

	private final Cluster design;
	private final CibView generated;
	private final CibView wanted;
	private final Spelled spelled;
	private final ElementLifter lifter;
	private final List<CibStatement> top = new ArrayList<>();

	/**
	 * @param generated the design's CIB without these statements and its {@code configure} block
	 * @param isElsewhere whether the design has an element of a section in another way
	 */
	LiftedCib(Cluster design, CibView generated, CibView wanted, Predicate<ConfigElement> isElsewhere) {
		this.design = design;
		this.generated = generated;
		this.wanted = wanted;
		spelled = new Spelled(CibStyle.of(design), wanted.root());
		lifter = new ElementLifter(spelled, wanted);
		sources = lifter.sources;
		statements.put(design, top);
		nodes();
		fenceDevices();
		wanted.section("resources").stream()
				.filter(e -> ElementLifter.RESOURCES.contains(e.tag()) && !isElsewhere.test(e)).map(lifter::resource)
				.forEach(top::add);
		Stream.of("tags", "constraints").flatMap(name -> wanted.section(name).stream()).filter(isElsewhere.negate())
				.forEach(element -> ConstraintLifter.lift(spelled, element).ifPresent(statement -> {
					sources.put(statement, element);
					top.add(statement);
				}));
		levels(isElsewhere);
		section("alerts").filter(clause -> !isElsewhere.test(sources.get(clause))).forEach(top::add);
		List.of("crm_config", "rsc_defaults", "op_defaults").forEach(name -> settings(name, isElsewhere));
		root();
	}

	private Stream<CibClause> section(String name) {
		return wanted.root().child("configuration").flatMap(all -> all.child(name)).stream()
				.flatMap(section -> lifter.clauses(section).stream());
	}

	private void nodes() {
		for (ConfigElement node : generated.section("nodes")) {
			wanted.section("nodes").stream().filter(other -> other.value("uname").equals(node.value("uname")))
					.findFirst().ifPresent(found -> {
						List<CibStatement> own = new ArrayList<>(lifter.clauses(found));
						Optional.of(attributes(node, found)).filter(c -> !c.getPairs().isEmpty()).ifPresent(own::add);
						statements.put(StatedCib.owner(node).orElseThrow(), own);
					});
		}
	}

	/** With defaults, a device's operations are not its clauses alone. */
	private void fenceDevices() {
		Map<String, ConfigElement> found = new HashMap<>();
		wanted.section("resources").forEach(resource -> found.put(resource.id(), resource));
		for (ConfigElement device : generated.section("resources")) {
			StatedCib.owner(device).filter(_ -> !CibStatements.addsDefaults(design) && found.containsKey(device.id()))
					.ifPresent(block -> statements.putIfAbsent(block, lifter.clauses(found.get(device.id())).stream()
							.filter(c -> c.getKind().matches("op|meta")).map(CibStatement.class::cast).toList()));
		}
	}

	/** The levels of fence methods are only mentioned if their IDs or their order need it. */
	private void levels(Predicate<ConfigElement> isElsewhere) {
		List<ConfigElement> ofMethods = generated.section("fencing-topology");
		List<CibClause> levels = section("fencing-topology").toList();
		boolean derived = CibStatements.addsDefaults(design) || CibTree.needsLevels(design) && ofMethods.stream()
				.map(e -> e.id() + level(e)).toList()
				.equals(levels.stream().map(sources::get).map(e -> e.id() + level(e)).toList());
		Set<Object> taken = ofMethods.stream().map(LiftedCib::level).collect(Collectors.toSet());
		for (CibClause clause : levels) {
			boolean isMethod = taken.contains(level(sources.get(clause)));
			clause.getPairs().removeIf(pair -> isMethod && pair.getKey().equals("devices"));
			if (isMethod ? !derived : !isElsewhere.test(sources.get(clause))) {
				top.add(clause);
			}
		}
	}

	private static Object level(ConfigElement level) {
		return List.of(level.value("target"), level.value("index"));
	}

	private void settings(String name, Predicate<ConfigElement> isElsewhere) {
		Map<String, Effective<String>> given = generated.settings(name);
		section(name).forEach(clause -> {
			ConfigElement set = sources.get(clause);
			clause.setKind(name.equals("crm_config") ? "property" : name);
			boolean continues = generated.section(name).stream().anyMatch(other -> other.id().equals(set.id()));
			clause.getPairs().removeIf(pair -> continues && given.containsKey(pair.getKey())
					&& (given.get(pair.getKey()).isSet() || given.get(pair.getKey()).value()
							.equals(CibStatements.value(pair).value())));
			if (continues ? !clause.getPairs().isEmpty() : !isElsewhere.test(set)) {
				top.add(clause);
			}
		});
	}

	private void root() {
		CibClause clause = attributes(generated.root(), wanted.root());
		List<String> members = nodeNames(generated);
		List<String> listed = nodeNames(wanted);
		List<String> usual = Stream.concat(members.stream(), lifter.providedNodes.stream()).filter(listed::contains)
				.toList();
		if (!listed.stream().filter(usual::contains).toList().equals(usual)) {
			clause.getPairs().add(Spelled.pair(StatedElements.NODE_ORDER, String.join(" ", listed)));
		}
		if (wanted.root().child("status").isEmpty()) {
			clause.getPairs().add(Spelled.pair("status", StatedElements.NO_VALUE));
		}
		wanted.root().child("configuration").stream().flatMap(all -> all.children().stream())
				.filter(section -> OPTIONAL_SECTIONS.contains(section.tag()) && section.children().isEmpty())
				.forEach(section -> clause.getStatements().add(ElementLifter.clause(section.tag())));
		if (!clause.eContents().isEmpty()) {
			top.add(clause);
		}
	}

	private static List<String> nodeNames(CibView cib) {
		return cib.section("nodes").stream().flatMap(node -> node.value("uname").stream()).toList();
	}

	private CibClause attributes(ConfigElement implied, ConfigElement element) {
		CibClause clause = ElementLifter.clause("cib");
		clause.getPairs().addAll(spelled.corrections(implied, element));
		return clause;
	}
}
