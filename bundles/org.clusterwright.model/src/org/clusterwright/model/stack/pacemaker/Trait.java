package org.clusterwright.model.stack.pacemaker;

/** What only some releases have or lack, and what their versions alone do not tell. */
public enum Trait {
	/**
	 * Pacemaker writes node states as timestamps since 2.1.7, and drbd-utils reads those since 9.28. This release has
	 * the former without the latter.
	 */
	OLD_FENCE_PEER_HANDLER,
	/** With resource-agents 4.12.0, the pgsql agent cannot set a promotion score of -INFINITY. */
	PGSQL_SCORE_BUG,
	/** The exportfs agent requires fsid before resource-agents 4.13. EL9 has that change as a patch. */
	EXPORTFS_NEEDS_FSID,
	/** Nothing reads /etc/sysctl.conf at boot. */
	IGNORES_SYSCTL_CONF,
	/** It has no dlm, and so neither GFS2 nor shared volume groups. */
	NO_LOCK_MANAGER,
	/** Its images for virtual machines lack modules that a cluster may need. */
	SPLIT_KERNEL_MODULES,
	/** By default it installs updates by itself, and restarts the services that they concern. */
	RESTARTS_AFTER_UPDATES,
	/** Its minor releases may have Pacemaker 3.0.2 or later, which knows fencing-enabled and the like. */
	NEW_FENCING_NAMES,
	/** iptables 1.8.9 and 1.8.10 list tcp as 6, so portblock before resource-agents 4.14 never finds its rule. */
	PORTBLOCK_BUG,
	/** Its SELinux policy confines kernel_t, and has no rule that lets the kernel start drbdadm. */
	CONFINED_KERNEL,
	/** Its SELinux policy knows DRBD only with selinux-policy-targeted-extra, which is in CRB since 10.1. */
	EXTRA_DRBD_POLICY,
	/** Pacemaker recommends every fence agent, and with their cloud libraries come over 2 GB of other packages. */
	RECOMMENDS_ALL_FENCE_AGENTS,
	/** apt checks signatures with sqv, so a minimal system has no gpgv. */
	APT_USES_SQV,
	/** Its IPaddr2 may fail without a link, as that of resource-agents 4.17 does. EL9 has that change as a patch. */
	ADDRESS_CHECKS_LINK,
	/** Its osinfo-db is of 2022, and does not even know Debian 12. */
	OLD_OSINFO
}
