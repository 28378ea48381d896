package org.clusterwright.model.catalog;

import java.util.stream.Stream;

/** A part of a cluster that was not among the files of an import. A design lists them after {@code not-imported}. */
public enum Unimported {
	CIB("cib.xml", "fencing and resources are unknown", "cibadmin --query > cib.xml"),
	CLUSTER_CONF("cluster.conf", "fencing and services are unknown", "cp /etc/cluster/cluster.conf ."),
	COROSYNC_CONF("corosync.conf", "the design has defaults for links and quorum, not the cluster's settings",
			"cp /etc/corosync/corosync.conf ."),
	NICS("nics", "", ""),
	DRBD_COMMON("global_common.conf", "DRBD's fencing and other common options are unknown",
			"cp /etc/drbd.d/global_common.conf ."),
	/** All of corosync.conf but the nodes' names and quorum, which pcs config shows. */
	TOTEM("totem", "the design has defaults for links and timeouts, not the cluster's settings",
			"cp /etc/corosync/corosync.conf ."),
	/** The timeouts in sbd's file, or on its disks. */
	SBD("sbd", "", ""),
	/** Lines that were cut off or not understood. */
	LINES("lines", "", ""),
	/** The nodes' attributes, and with them utilization and ACLs, which the listings of pcs omit. */
	NODE_ATTRIBUTES("node-attributes", "", ""),
	/** Those that pcs adds for an agent whose metadata we do not have. */
	OPERATIONS("operations", "", ""),
	/** Commands and here-documents that configure something other than the cluster, such as packages or a server. */
	OTHER_COMMANDS("other-commands", "", "");

	public static final String KEY = "not-imported";

	private final String word;
	private final String consequence;
	private final String command;

	Unimported(String word, String consequence, String command) {
		this.word = word;
		this.consequence = consequence;
		this.command = command;
	}

	public static SettingSpec setting(Unimported... parts) {
		return SettingSpec.of(KEY, new ValueType.Word(Stream.of(parts).map(Unimported::word).toList()),
				"What was not among the imported files. It is reported as unknown, not as absent from the cluster",
				"clusterwright import").many();
	}

	/** As a design writes it. */
	public String word() {
		return word;
	}

	/** For a file: what its absence means, and how to get it. */
	public String advice() {
		return (this == TOTEM ? COROSYNC_CONF.word : word) + " was not imported, so " + consequence
				+ ". Run '" + command + "' on a node, and import that file together with the others";
	}
}
