package org.clusterwright.model.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names by which a design chooses its stack: {@code stack rhcs3}. docs/develop/extending.md says how to add one.
 */
public enum StackName {
	/** EL6 with cman, rgmanager and DRBD 8.3: the tutorial's stack, and that of a design that names none. */
	RHCS3(StackFamily.RHCS),
	/** RHEL 9 and its rebuilds, with corosync 3 and Pacemaker. */
	EL9(StackFamily.PACEMAKER),
	/** Debian 12 with corosync 3 and Pacemaker. */
	DEBIAN12(StackFamily.PACEMAKER),
	/** Debian 13 with corosync 3 and Pacemaker 3. */
	DEBIAN13(StackFamily.PACEMAKER),
	/** RHEL 10 and its rebuilds, with corosync 3 and Pacemaker 3. */
	EL10(StackFamily.PACEMAKER),
	/** Ubuntu 24.04 with corosync 3 and Pacemaker. */
	UBUNTU2404(StackFamily.PACEMAKER),
	/** Any other system that runs Pacemaker already. The design states the versions of Pacemaker and corosync. */
	OTHER(StackFamily.PACEMAKER);

	private final StackFamily family;

	StackName(StackFamily family) {
		this.family = family;
	}

	/** The cluster software that it runs, which decides most of its checks. */
	public StackFamily family() {
		return family;
	}

	/** Whether the packages, paths and units of its operating system are known, so that nodes can be built. */
	public boolean hasSystem() {
		return this != OTHER;
	}

	/** The stacks on which a new cluster can be built. */
	public static List<StackName> withSystem() {
		return Stream.of(values()).filter(StackName::hasSystem).toList();
	}

	/** As a design writes it. */
	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

	public static Optional<StackName> of(String written) {
		return Stream.of(values()).filter(n -> n.toString().equals(written)).findFirst();
	}

	/** All names, as designs write them. */
	public static String[] all() {
		return Stream.of(values()).map(StackName::toString).toArray(String[]::new);
	}
}
