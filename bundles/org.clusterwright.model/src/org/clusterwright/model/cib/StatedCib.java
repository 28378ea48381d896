package org.clusterwright.model.cib;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** Adds the statements in Pacemaker's own words to what the rest of a design generates. */
public final class StatedCib {
	/** The sections of a design that hold the same values as a clause. */
	public static final Map<String,
			String> SECTIONS = Map.of("property", "pacemaker", "rsc_defaults", "resource-defaults", "op_defaults",
			"op-defaults");

	private final Cluster design;
	private final CibStyle style;
	private final Mistakes mistakes = new Mistakes();
	private final StatedElements elements;
	private final List<ConfigElement> resources;

	public StatedCib(Cluster design) {
		this.design = design;
		style = CibStyle.of(design);
		elements = new StatedElements(style, mistakes);
		resources = Statements.all(design, ResourceStatement.class).stream().map(elements::resource).toList();
	}

	/** The outermost ones. */
	public List<ConfigElement> resources() {
		return resources;
	}

	/** For reading only; {@link #addTo} reports their mistakes. */
	public List<ConfigElement> constraints() {
		return Statements.all(design, ConstraintStatement.class).stream()
				.flatMap(constraint -> StatedConstraint.of(constraint, style, new Mistakes()).stream()).toList();
	}

	/** Call it once. */
	public Collection<Mistakes.Mistake> addTo(ConfigElement root) {
		ConfigElement configuration = StatedElements.part(root, "configuration");
		List<ConfigElement> nodes = StatedElements.part(configuration, "nodes").children();
		List<ConfigElement> tops = StatedElements.part(configuration, "resources").children();
		Stream.concat(nodes.stream(), tops.stream())
				.forEach(element -> owner(element).ifPresent(block -> elements.fill(element, block)));
		nodes.addAll(elements.remoteNodes());
		tops.addAll(resources);
		for (Statement statement : design.getStatements()) {
			if (statement instanceof ConstraintStatement constraint) {
				StatedConstraint.of(constraint, style, mistakes).ifPresent(element -> StatedElements
						.part(configuration, element.tag().equals("tag") ? "tags" : "constraints").children()
						.add(element));
			} else if (statement instanceof CibClause clause) {
				add(root, configuration, clause);
			}
		}
		configuration.child("fencing-topology").ifPresent(this::joinLevels);
		if (!CibStatements.addsDefaults(design)) {
			sortAsWritten(tops);
		}
		UsualIds.fill(style, root);
		return mistakes.all();
	}

	/** The node or fence device that an element is generated from, and whose clauses it gets. */
	public static Optional<Block> owner(ConfigElement element) {
		return switch (element.origin().element()) {
			case Node node -> Optional.of(node);
			case FenceDevice device -> Optional.of(device);
			case FenceCall call -> Optional.ofNullable(call.getDevice());
			default -> Optional.empty();
		};
	}

	private void add(ConfigElement root, ConfigElement configuration, CibClause clause) {
		String kind = String.valueOf(clause.getKind());
		if (kind.endsWith("_defaults")) {
			elements.add(StatedElements.part(configuration, kind), "meta", clause);
		} else {
			elements.add(root, kind, clause);
		}
		Optional.ofNullable(SECTIONS.get(kind)).flatMap(name -> Statements.section(design, name))
				.filter(_ -> clause.getRules().isEmpty()).ifPresent(section -> clause.getPairs().stream()
						.filter(pair -> Settings.text(section, String.valueOf(pair.getKey())).isPresent())
						.forEach(pair -> mistakes.add(pair, "'" + section.getName() + "' sets it too; keep one")));
	}

	/** A level without devices gives the level of a fence method its ID and its place. */
	private void joinLevels(ConfigElement topology) {
		Map<Object, ConfigElement> ofMethods = new HashMap<>();
		for (ConfigElement level : List.copyOf(topology.children())) {
			Object key = List.of(level.value("target"), level.value("index"));
			if (!(level.origin().element() instanceof CibClause clause)) {
				ofMethods.put(key, level);
			} else if (ofMethods.containsKey(key)) {
				if (level.value("devices").isPresent()) {
					mistakes.add(clause, "a fence method of the node is this level; change that method");
				}
				level.set("devices", ofMethods.get(key).attributes().get("devices"));
				topology.children().remove(ofMethods.remove(key));
			}
		}
	}

	/** Pacemaker places resources in the order of the file. What services add comes last. */
	private void sortAsWritten(List<ConfigElement> tops) {
		Map<EObject, Integer> places = new HashMap<>();
		design.getStatements().stream().filter(s -> s instanceof FenceDevice || s instanceof ResourceStatement)
				.forEach(statement -> places.put(statement, places.size()));
		tops.sort(Comparator.comparingInt(top -> places.getOrDefault(
				owner(top).map(EObject.class::cast).orElse(top.origin().element()), places.size())));
	}
}
