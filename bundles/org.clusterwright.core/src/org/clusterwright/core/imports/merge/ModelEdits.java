package org.clusterwright.core.imports.merge;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.Settings;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Suggests every small edit that would make the existing design read more like the imported one. Most only change the wording and are discarded later. */
final class ModelEdits {

	/** Cabling, descriptions and preferences, which no configuration file states; and lists whose members are compared one by one. */
	private static final Set<EStructuralFeature> SKIPPED = Set.of(Literals.PLUGGED__SWITCH, Literals.PLUGGED__SWITCH_PORT, Literals.PSU__PDU,
			Literals.PSU__OUTLET, Literals.SWITCH__STACKED_WITH, Literals.FENCE_DEVICE__PDU, Literals.NETWORK__LABEL, Literals.DRBD_RESOURCE__LABEL,
			Literals.VOLUME_GROUP__PREFERS, Literals.GUEST__PREFERS, Literals.BLOCK__STATEMENTS, Literals.FENCE_CALL__PARAMETERS, Literals.BONDS__BONDS);

	private final Map<EObject, EObject> counterparts;
	private final Set<EObject> paired;
	private final List<Edit> changes = new ArrayList<>();
	private final List<Edit> additions = new ArrayList<>();
	private final List<Edit> removals = new ArrayList<>();
	private final List<Edit> coarse = new ArrayList<>();

	private ModelEdits(Map<EObject, EObject> counterparts) {
		this.counterparts = counterparts;
		this.paired = new HashSet<>(counterparts.values());
	}

	static List<Edit> of(Map<EObject, EObject> counterparts) {
		ModelEdits edits = new ModelEdits(counterparts);
		counterparts.forEach(edits::compare);
		return Stream.of(edits.changes, edits.additions, edits.removals, edits.coarse).flatMap(List::stream).toList();
	}

	/** Only the changes of values. They name no element of {@code design}, so they can be replayed even if that is a temporary copy. */
	static List<Edit> values(Cluster imported, Cluster design) {
		ModelEdits edits = new ModelEdits(Counterparts.of(imported, design));
		edits.counterparts.forEach(edits::compareValues);
		return edits.changes;
	}

	private void compareValues(EObject imported, EObject own) {
		for (EStructuralFeature feature : own.eClass().getEAllStructuralFeatures()) {
			if (!SKIPPED.contains(feature) && !isSame(imported.eGet(feature), own.eGet(feature))) {
				changes.add(new Edit("Change " + name(feature, own), copy -> copy.assign(imported, feature)));
			}
		}
	}

	private void compare(EObject imported, EObject own) {
		compareValues(imported, own);
		if (imported instanceof Bonds bonds) {
			coarse.add(new Edit("Change the settings of " + name(own), copy -> WorkingCopy.adopt((Bonds) copy.require(bonds), bonds)));
		} else if (imported instanceof Bond bond) {
			coarse.add(new Edit("Change the settings of " + bond.getName(), copy -> copy.separate(bond)));
		}
		Counterparts.children(imported).stream().filter(s -> !counterparts.containsKey(s)).forEach(this::add);
		Counterparts.children(own).stream().filter(s -> !paired.contains(s)).forEach(this::remove);
		List<EObject> order = Counterparts.children(imported).stream().map(counterparts::get).filter(WorkingCopy::isOrdered).toList();
		if (!order.equals(Counterparts.children(own).stream().filter(order::contains).toList())) {
			changes.add(new Edit("Change the order in " + name(own), copy -> copy.reorder(order)));
		}
	}

	private boolean isSame(Object imported, Object own) {
		if (imported instanceof List<?> left && own instanceof List<?> right) {
			return left.size() == right.size() && IntStream.range(0, left.size()).allMatch(i -> isSame(left.get(i), right.get(i)));
		}
		if (imported instanceof EObject left && own instanceof EObject right) {
			return left instanceof Named ? counterparts.get(left) == right : EcoreUtil.equals(left, right);
		}
		return Objects.equals(imported, own);
	}

	private void add(Statement imported) {
		if (imported instanceof Section section && !section.getStatements().isEmpty()) {
			section.getStatements().forEach(this::add);
		} else {
			additions.add(new Edit((isParameter(imported) ? "Set " : "Add ") + name(imported), copy -> copy.require(imported)));
		}
	}

	private void remove(Statement own) {
		if (own instanceof Section section) {
			section.getStatements().forEach(this::remove);
		}
		if (!WorkingCopy.isPermanent(own)) {
			removals.add(new Edit("Remove " + name(own), copy -> copy.find(own).ifPresent(own instanceof Node ? Removal::remove : EcoreUtil::remove)));
		}
	}

	private String name(EStructuralFeature feature, EObject own) {
		String words = feature.getName().replaceAll("([a-z])([A-Z])", "$1 $2").toLowerCase(Locale.ROOT);
		String term = Map.of("mac", "MAC address", "amount", "size", "boot", "boot flag", "local", "locking",
				"ordered", "ordering", "restricted", "restriction", "no failback", "failback").getOrDefault(words, words);
		return isParameter(own) ? name(own) : "the " + term + " of " + name(own);
	}

	/** Uses the existing design's names where it has any. */
	private String name(EObject element) {
		return switch (counterparts.getOrDefault(element, element)) {
			case Setting s -> s.getKey() + within(s);
			case Option o -> o.getKey() + within(o);
			case Section s -> s.getName() + within(s);
			case CibPair p -> p.getKey() + within(p);
			case CibStatement s -> CibStatements.title(s) + (s instanceof CibClause ? within(s) : "");
			case CibPart p -> name(p.eContainer());
			case Configure c -> "configure " + c.getName();
			case ConfigEntry e -> e.getKey() + (e.getStatements().isEmpty() || e.getValues().isEmpty() ? "" : " " + Settings.text(e.getValues().getFirst())) + within(e);
			case Raw r -> "raw text for " + r.getPath() + within(r);
			case NodeAddress a -> "the address on " + name(a.getNetwork()) + within(a);
			case Bonds b -> b.getBonds().stream().map(Bond::getName).collect(Collectors.joining(", "));
			case Partition p -> "partition " + p.getNumber() + " of " + ElementNames.name(p.eContainer());
			case EObject other -> ElementNames.of(other);
		};
	}

	private String within(EObject element) {
		return element.eContainer() instanceof Cluster ? "" : " in " + name(element.eContainer());
	}

	private static boolean isParameter(EObject element) {
		return element instanceof CibPair || element instanceof Setting || element instanceof Option || element instanceof ConfigEntry entry && entry.getStatements().isEmpty();
	}
}
