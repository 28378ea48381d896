package org.clusterwright.core.editing.start;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.text.Identified;

/** The kinds of cluster that a new design can start as. DRBD_QUORUM and QNETD are about quorum, and run the workload of one of the others. */
public enum Template implements Identified {
	GUESTS, GFS2, NFS, POSTGRESQL, MARIADB, APACHE, CUSTOM, HAPROXY, ISCSI, DRBD_QUORUM, QNETD, SERVICE;


	public String label() {
		return QuestionTexts.text("choice." + id());
	}

	public String description() {
		return QuestionTexts.text("template." + id() + ".help");
	}

	/** Whether the stack's language has the words for it. */
	public boolean isAvailable(Catalog catalog) {
		return switch (this) {
			case GUESTS, DRBD_QUORUM -> catalog.spec("drbd", "version").isPresent();
			case CUSTOM, HAPROXY, ISCSI -> catalog.spec("service", "tcp-ports").isPresent();
			case QNETD -> catalog.sections("").contains("qdevice");
			default -> true;
		};
	}

	boolean isWorkload() {
		return this != DRBD_QUORUM && this != QNETD;
	}

	boolean hasStorage() {
		return this != HAPROXY && this != SERVICE;
	}

	boolean hasGuests() {
		return this == GUESTS || this == GFS2;
	}
}
