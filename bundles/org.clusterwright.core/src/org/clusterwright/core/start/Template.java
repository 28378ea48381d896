package org.clusterwright.core.start;

import java.util.Locale;
import java.util.Set;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.StackName;

/** The kinds of cluster that a new design can start as. The last two are about quorum, and run the workload of one of the others. */
public enum Template {
	GUESTS, GFS2, NFS, POSTGRESQL, MARIADB, APACHE, CUSTOM, HAPROXY, ISCSI, DRBD_QUORUM, QNETD;

	public String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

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

	/** Whether it has served a client on machines with this stack. A test holds this against docs/tested.md. */
	public boolean hasRunOn(StackName stack) {
		Set<StackName> stacks = switch (this) {
		case NFS, POSTGRESQL -> Set.of(StackName.DEBIAN12, StackName.DEBIAN13);
		case GFS2 -> Set.of(StackName.DEBIAN13);
		default -> Set.of(StackName.DEBIAN12);
		};
		return stacks.contains(stack);
	}

	/** The answer to the question "storage" in those runs. */
	String testedStorage() {
		return this == GFS2 ? "san" : "drbd";
	}

	boolean isWorkload() {
		return this != DRBD_QUORUM && this != QNETD;
	}

	boolean hasGuests() {
		return this == GUESTS || this == GFS2;
	}
}
