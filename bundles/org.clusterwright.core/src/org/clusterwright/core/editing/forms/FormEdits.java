package org.clusterwright.core.editing.forms;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.editing.forms.FormEdit.Dialog;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** The menus of the form pages and diagrams, apart from Remove, Move Up and Move Down. */
public final class FormEdits {
	/** For where a name cannot be typed over, as it can in a form. */
	public static final FormEdit RENAME = FormEdit.of("rename", "Rename", Dialog.VALUES, FormEdits::rename)
			.when((_, row) -> row.filter(FormFields.NAME::appliesTo).isPresent());

	private FormEdits() {
	}

	/** In the order of the menus. */
	public static List<FormEdit> of(FormArea page) {
		return switch (page) {
			case OVERVIEW -> List.of();
			case NETWORK -> NetworkPageEdits.all();
			case FENCING -> withChanges(FencingPageEdits.all());
			case STORAGE -> StoragePageEdits.disks();
			case DRBD -> StoragePageEdits.drbd();
			case VOLUMES -> StoragePageEdits.volumes();
			case SERVICES -> withChanges(ServicePageEdits.all()).stream().map(FormEdit::safe).toList();
		};
	}

	private static List<FormEdit> withChanges(List<FormEdit> additions) {
		return Stream.concat(additions.stream(), StatedResourceEdits.changes().stream()).toList();
	}

	/** The disk or array that a row is, or is a partition of. */
	public static Optional<Block> diskOf(EObject row) {
		return row instanceof Partition ? diskOf(row.eContainer())
				: row instanceof Disk || row instanceof RaidArray ? Optional.of((Block) row) : Optional.empty();
	}

	private static EObject rename(Cluster design, Optional<EObject> row, Entries entries) {
		EObject element = row.orElseThrow();
		entries.explain("Renames " + CompoundRows.title(element) + " in all places that refer to it."
				+ (element instanceof Pdu ? " A fence device of the same name is renamed too." : "")
				+ (element instanceof Guest guest ? keptStorage(guest) : ""));
		entries.field(FormFields.nameLabel(element), element, FormFields.NAME, "");
		return element;
	}

	private static String keptStorage(Guest guest) {
		return Statements.first(guest, GuestDisk.class).map(disk -> disk.getResource() != null
				? " Its DRBD resource keeps its name, since apply cannot rename one. Before you install, rename it on "
						+ "the DRBD tab."
				: " Its volumes keep their names, since they may hold data. Rename them on the LVM tab.").orElse("");
	}
}
