package org.clusterwright.core.editing.properties;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;

/** The findings of one snapshot by where they belong: to an area, an element, a property. */
public final class PlacedFindings {
	/** Reported at a node, but fixed among its fence methods. */
	private static final Set<Code> ABOUT_FENCING = Set.of(Code.NOT_FENCED, Code.FENCE_RACE, Code.FENCED_BY_BMC_ALONE,
			Code.FENCED_BY_HYPERVISOR_ALONE);

	/** Reported at the first node, but about all that it names. */
	private static final Set<Code> ABOUT_ALL_NODES = Set.of(Code.FENCED_BY_BMC_ALONE, Code.FENCED_BY_HYPERVISOR_ALONE);

	private final List<Finding> all;
	private final Map<Finding, FormArea> areas = new HashMap<>();
	private final Map<FormArea, List<Finding>> byArea = new EnumMap<>(FormArea.class);

	private PlacedFindings(ClusterSnapshot snapshot) {
		all = snapshot.findings();
		IntFunction<Optional<EObject>> elements = Regions.elementsOf(snapshot.design());
		for (Finding finding : all) {
			FormArea area = ABOUT_FENCING.contains(finding.code()) ? FormArea.FENCING
					: elements.apply(finding.place().offset()).map(FormArea::of).orElse(FormArea.OVERVIEW);
			areas.put(finding, area);
			byArea.computeIfAbsent(area, a -> new ArrayList<>()).add(finding);
		}
	}

	public static PlacedFindings of(ClusterSnapshot snapshot) {
		return new PlacedFindings(snapshot);
	}

	public List<Finding> all() {
		return all;
	}

	public List<Finding> of(FormArea area) {
		return List.copyOf(byArea.getOrDefault(area, List.of()));
	}

	/** Those of an area that concern it whatever is selected there. */
	public List<Finding> ofWhole(FormArea area) {
		return of(area).stream().filter(finding -> ABOUT_ALL_NODES.contains(finding.code())).toList();
	}

	/** The area whose page shows a finding. */
	public FormArea area(Finding finding) {
		return areas.getOrDefault(finding, FormArea.OVERVIEW);
	}

	/** Those anywhere in an element, its block included. */
	public List<Finding> in(EObject element) {
		return all.isEmpty() ? List.of() : Regions.of(element).map(r -> all.stream().filter(f -> r.holds(f.place().offset())).toList()).orElse(List.of());
	}

	/** Those that speak of a property of an element. */
	public List<Finding> of(EObject element, Property property) {
		if (all.isEmpty()) {
			return List.of();
		}
		List<Region> said = property.regions(element);
		Optional<Region> whole = property.codes().isEmpty() ? Optional.empty() : Regions.of(element);
		return all.stream().filter(f -> said.stream().anyMatch(r -> r.holds(f.place().offset()))
				|| property.codes().contains(f.code()) && whole.filter(r -> r.holds(f.place().offset())).isPresent()).toList();
	}

	/** The worst severity of some findings. */
	public static Optional<Severity> worst(List<Finding> findings) {
		return findings.stream().map(Finding::severity).min(Comparator.naturalOrder());
	}
}
