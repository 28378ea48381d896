package org.clusterwright.core.editing.forms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

import org.clusterwright.core.editing.forms.FormEdit.Dialog;
import org.clusterwright.core.editing.properties.DiskSizeProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** The Add menu's iSCSI targets and their LUNs. */
final class IscsiEdits {
	private IscsiEdits() {
	}

	static List<FormEdit> all() {
		return List.of(
				FormEdit.of(FormEdit.idOf(Literals.ISCSI_TARGET), "iSCSI Target", Dialog.VALUES, IscsiEdits::addTarget)
						.when((design, _) -> IscsiTargets.isSupported(Stacks.catalog(design))),
				FormEdit.of("add-iscsi-lun", "iSCSI LUN", Dialog.VALUES, IscsiEdits::addLun)
						.when((design, _) -> !Stacks.effective(design).iscsi().all().isEmpty()));
	}

	private static EObject addTarget(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a target that every node logs in to before the cluster starts. Add its LUNs next.");
		IscsiTarget target = DesignFactory.eINSTANCE.createIscsiTarget();
		target.setName(NextFree.unused(design, Literals.ISCSI_TARGET, "san"));
		Insertions.put(design, target);
		entries.field("Name", target, FeatureProperty.name(), "");
		entries.field("Target name (IQN)", target, SettingProperty.of(IscsiTargets.IQN),
				"Such as iqn.2003-01.com.example:array");
		entries.field("Portals", target, SettingProperty.of(IscsiTargets.PORTALS), "Such as 10.10.0.100, 10.11.0.100");
		entries.optionalField("CHAP user", target, SettingProperty.of(IscsiTargets.USER), "Empty for no CHAP");
		entries.complete();
		if (Settings.find(target, IscsiTargets.USER).isPresent()) {
			Parameters.set(target, IscsiTargets.PASSWORD, Parameters.secret(target.getName()));
		}
		return target;
	}

	private static EObject addLun(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a multipath disk that all nodes share. Create the LUN on the array first.");
		SequencedMap<String, IscsiTarget> targets = new LinkedHashMap<>();
		row.filter(IscsiTarget.class::isInstance).map(IscsiTarget.class::cast)
				.ifPresent(selected -> targets.put(selected.getName(), selected));
		Statements.all(design, IscsiTarget.class).forEach(target -> targets.putIfAbsent(target.getName(), target));
		Disk disk = DesignFactory.eINSTANCE.createDisk();
		disk.setName(NextFree.unused(design, Literals.DISK, "mapper/data"));
		Insertions.put(design, disk);
		disk.setTarget(entries.choice("Target", targets));
		entries.field("Name", disk, FeatureProperty.name(), "");
		entries.field("Size", disk, new DiskSizeProperty(), StoragePageEdits.SIZE_HINT);
		entries.optionalField("WWID", disk, SettingProperty.of("wwid"), "As multipath -ll shows it");
		entries.complete();
		return disk;
	}
}
