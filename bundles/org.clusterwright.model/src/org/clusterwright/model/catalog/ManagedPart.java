package org.clusterwright.model.catalog;

import java.util.Locale;
import java.util.stream.Stream;

/** A part of a cluster that a design can manage. What it does not manage, it only describes. */
public enum ManagedPart {
	/** The CIB, or cluster.conf. */
	RESOURCES,
	/** corosync.conf and its key, and the section {@code sbd}. */
	COROSYNC,
	/** Disks, DRBD, LVM, the lock manager and file systems. */
	STORAGE,
	/** NICs, addresses, routes, name servers and the host name. */
	NETWORK,
	/** /etc/hosts. */
	HOSTS,
	FIREWALL,
	PACKAGES,
	/** The time servers and the time zone. */
	CLOCK,
	/** Which units start at boot. */
	BOOT,
	/** All other files, such as units and guests' definitions, and the build steps. */
	SYSTEM;

	/** The cluster's parameter that lists them. */
	public static final String KEY = "manages";

	public static SettingSpec setting() {
		return SettingSpec.of(KEY, new ValueType.Word(Stream.of(values()).map(ManagedPart::word).toList()),
				"What plan, apply and drift look after; by default, everything. The rest is only described",
				"Clusterwright").many();
	}

	/** Whether only a stack that knows the operating system can manage it. */
	public boolean needsSystem() {
		return this != RESOURCES && this != COROSYNC;
	}

	/** As a design writes it. */
	public String word() {
		return name().toLowerCase(Locale.ROOT);
	}
}
