package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.properties.AmountProperty;
import org.clusterwright.core.editing.properties.ByKindProperty;
import org.clusterwright.core.editing.properties.DiskSizeProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.PlacedFindings;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.core.editing.properties.WordProperty;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.eclipse.emf.ecore.EObject;

/** The fields whose value reaches beyond one statement. */
public final class FormFields {
	private static final Property SIZES = new ByKindProperty(Map.of(Literals.DISK, new DiskSizeProperty(),
			Literals.PARTITION, AmountProperty.of(Literals.PARTITION__AMOUNT, PercentBase.REST, PercentBase.DISK),
			Literals.LOGICAL_VOLUME,
			AmountProperty.of(Literals.LOGICAL_VOLUME__AMOUNT, PercentBase.GROUP, PercentBase.FREE)));
	private static final Property PREFERS = ReferenceProperty.of(Literals.GUEST__PREFERS)
			.derivedBy((cluster, guest) -> preferred(cluster, (Guest) guest));

	/** Of any row that has one. */
	public static final Property NAME = new PartProperty(
			row -> Optional.of(row).filter(Named.class::isInstance).map(CompoundRows::namesake), FeatureProperty.name(),
			FormFields::rename);
	/** Of a volume, a guest's disk, or a layer of storage. */
	public static final Property SIZE = new PartProperty(CompoundRows::sized, SIZES,
			(row, text) -> SIZES.write(CompoundRows.sized(row).orElseThrow(), text));
	public static final Property PREFERRED_NODE = new PartProperty(
			row -> Optional.of(row).filter(Guest.class::isInstance), PREFERS, (row, text) -> prefer((Guest) row, text));
	public static final Property DEPEND = ofService("depend", ServiceEdits::dependencies);
	public static final Property RUNS_WITH = ofService("runs-with", ServiceEdits::companions);
	public static final Property AVOID = ofService("avoid", ServiceEdits::dependencies);
	public static final List<Property> ALL = List.of(NAME, SIZE, PREFERRED_NODE, DEPEND, RUNS_WITH, AVOID);
	/** Which one a service promotes. */
	public static final Property DRBD_RESOURCE = new WordProperty(FeatureProperty.name(),
			row -> NextFree.names(row, Literals.DRBD_RESOURCE).stream().sorted().toList());

	private FormFields() {
	}

	private static Property ofService(String key, Function<EObject, List<String>> others) {
		Property property = new WordProperty(SettingProperty.of(key), others);
		return new PartProperty(row -> Optional.of(row)
				.filter(one -> one instanceof Service || one instanceof VmService),
				property, property::write);
	}

	/** What is wrong with a row's {@link #SIZE}. Volumes that do not fit are reported at their group. */
	public static List<Finding> sizeProblems(PlacedFindings findings, EObject row) {
		List<Finding> problems = new ArrayList<>(findings.of(row, SIZE));
		if (CompoundRows.sized(row).orElse(null) instanceof LogicalVolume volume) {
			findings.in(volume.eContainer()).stream().filter(problem -> problem.code() == Code.VOLUMES_TOO_LARGE)
					.forEach(problems::add);
		}
		return problems;
	}

	/** The name of some resources says what they run. */
	public static String nameLabel(EObject row) {
		return isNamedAfter(row, "ip", "") ? "Address" : isNamedAfter(row, "systemd", "unit") ? "Unit"
				: isNamedAfter(row, "drbd", "resource") ? "DRBD resource" : "Name";
	}

	private static boolean isNamedAfter(EObject row, String type, String key) {
		return row instanceof ServiceResource resource && type.equals(resource.getType())
				&& Settings.find(resource, key).isEmpty();
	}

	private static void rename(EObject row, String name) {
		Named storage = (Named) CompoundRows.namesake(row);
		if (storage != row && ((Named) row).getName().equals(storage.getName() + "_fs")
				&& !name.equals(storage.getName())) {
			Renames.rename((Named) row, NextFree.unused(row, Literals.SERVICE_RESOURCE, name + "_fs"));
		}
		Renames.rename(storage, name);
	}

	/** A failover domain decides, where there is one. */
	private static Optional<Effective<String>> preferred(EffectiveCluster cluster, Guest guest) {
		return GuestServices.vm(guest).filter(vm -> vm.getDomain() != null && guest.getPrefers() == null).stream()
				.flatMap(vm -> cluster.services().instances(vm).stream())
				.flatMap(service -> service.preferred().stream())
				.findFirst().map(node -> Effective.derived(node, guest, "the first choice of its failover domain"))
				.or(() -> cluster.guests().of(guest).flatMap(EffectiveGuest::preferred))
				.map(node -> node.map(one -> one.name().value()));
	}

	private static void prefer(Guest guest, String name) {
		PREFERS.write(guest, name);
		GuestServices.vm(guest).filter(vm -> vm.getDomain() != null)
				.ifPresent(vm -> GuestServices.prefer(vm, guest.getPrefers()));
	}
}
