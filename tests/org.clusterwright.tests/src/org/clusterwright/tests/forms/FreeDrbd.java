package org.clusterwright.tests.forms;

import java.util.Optional;

import org.clusterwright.core.editing.edits.DrbdEdits;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** Adds a DRBD resource on the first free partition, which a user would choose in the dialog. */
public final class FreeDrbd {
	private FreeDrbd() {
	}

	public static DrbdResource add(Cluster cluster, Optional<EObject> beside) {
		if (new NextFree(cluster).partitions().isEmpty()) {
			Statements.all(cluster, Disk.class).reversed().stream().filter(DrbdEdits::isBlank).findFirst()
					.ifPresent(StorageEdits::addPartition);
		}
		return DrbdEdits.add(cluster, new NextFree(cluster).partitions().stream().findFirst()
				.orElseThrow(() -> new RefusedEdit("Every partition is in use.")), beside);
	}
}
