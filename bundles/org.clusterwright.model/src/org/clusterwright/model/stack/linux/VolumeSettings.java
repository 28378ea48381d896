package org.clusterwright.model.stack.linux;

import static org.clusterwright.model.catalog.SettingSpec.of;
import static org.clusterwright.model.catalog.ValueType.FLAG;
import static org.clusterwright.model.catalog.ValueType.PATH;
import static org.clusterwright.model.catalog.ValueType.TEXT;
import static org.clusterwright.model.catalog.ValueType.WRITTEN;
import static org.clusterwright.model.catalog.ValueType.number;
import static org.clusterwright.model.catalog.ValueType.word;

import java.util.List;
import java.util.Map;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;

/** Parameters of LVM and GFS2. */
public final class VolumeSettings {
	private static final long KIB = 1L << 10;
	private static final long MIB = 1L << 20;
	private static final long GIB = 1L << 30;
	private static final String LVM_CONF = "lvm.conf(5)";
	private static final String VGCREATE = "vgcreate(8)";
	private static final String LVCREATE = "lvcreate(8)";
	private static final String MKFS = "mkfs.gfs2(8)";

	public static final Map<String, List<SettingSpec>> BLOCKS = Map.of(
			"lvm", List.of(
					of("filter", TEXT, "Which devices LVM scans: a|REGEX| accepts, r|REGEX| rejects, and the first match wins. The default accepts the design's physical "
							+ "volumes and rejects DRBD backing disks", LVM_CONF).many(),
					of("locking-type", number(0, 4), "0 none, 1 local files, 2 external library, 3 clvmd, 4 read-only. The default is 3 if any volume group is clustered, "
							+ "otherwise 1", LVM_CONF),
					of("fallback-to-local-locking", FLAG, "Whether LVM uses local locking when clvmd is unavailable. Never enable this with clustered volume groups", LVM_CONF),
					of("fallback-to-clustered-locking", FLAG, "Whether LVM may use built-in cluster locking when the external library is missing", LVM_CONF),
					of("wait-for-locks", FLAG, "Whether a command waits for a lock instead of failing immediately", LVM_CONF),
					of("locking-dir", PATH, "The lock file directory for locking type 1", LVM_CONF),
					of("scan", PATH, "The directories that LVM scans for devices", LVM_CONF).many(),
					of("preferred-names", TEXT, "Regular expressions that choose which name LVM shows for a device with several", LVM_CONF).many(),
					of("write-cache-state", FLAG, "Whether the list of devices is kept in /etc/lvm/cache/.cache", LVM_CONF),
					of("md-component-detection", FLAG, "Whether to skip members of software RAID arrays", LVM_CONF),
					of("ignore-suspended-devices", FLAG, "Whether to skip suspended device-mapper devices", LVM_CONF),
					of("volume-list", TEXT, "The volume groups, volumes and @tags that may be activated on a node", LVM_CONF).many(),
					of("log-level", number(0, 7), "The log level, 0 to 7", LVM_CONF),
					of("log-syslog", FLAG, "Whether messages go to syslog", LVM_CONF),
					of("log-file", WRITTEN, "The path of the log file", LVM_CONF),
					of("backup", FLAG, "Whether to back up the metadata after each change", LVM_CONF),
					of("archive", FLAG, "Whether to archive the metadata before each change", LVM_CONF),
					of("retain-days", number(0, 36500), "The minimum number of days to keep archives", LVM_CONF),
					of("stock-settings", TEXT, "The settings that an imported lvm.conf lists with their stock values, or none. Only generate --for-comparison uses this", LVM_CONF).many(),
					of("spelling", TEXT, "Settings that have nonstandard spacing or quoting in an imported lvm.conf. Only generate --for-comparison uses this", LVM_CONF).many()),
			"volumegroup", List.of(
					of("clustered", FLAG, "Whether the group uses cluster locking. The default is yes if several nodes can access its physical volumes", VGCREATE + " -c"),
					of("extent-size", new ValueType.Bytes(KIB, KIB, 16 * GIB), "The allocation unit, a power of two", VGCREATE + " -s").orElse("4MiB"),
					of("max-volumes", number(0, 65535), "The maximum number of logical volumes; 0 means no limit", VGCREATE + " -l"),
					of("max-physical-volumes", number(0, 65535), "The maximum number of physical volumes; 0 means no limit", VGCREATE + " -p"),
					of("allocation", word("contiguous", "cling", "normal", "anywhere"), "The extent allocation policy", VGCREATE + " --alloc"),
					of("data-alignment", new ValueType.Bytes(KIB, KIB, GIB), "The alignment of the data area on each physical volume", "pvcreate(8) --dataalignment")),
			"logicalvolume", List.of(
					of("stripes", number(1, 128), "The number of physical volumes to stripe across", LVCREATE + " -i"),
					of("stripe-size", new ValueType.Bytes(KIB, 4 * KIB, 512 * KIB), "The size of one stripe, a power of two", LVCREATE + " -I"),
					of("contiguous", FLAG, "Whether the volume's extents must be contiguous", LVCREATE + " -C"),
					of("permission", word("rw", "r"), "Read-write or read-only", LVCREATE + " -p"),
					of("journals", number(1, 255), "The number of GFS2 journals; each mounting node needs one. The default is one per node with access to the volume group", MKFS + " -j"),
					of("journal-size", new ValueType.Bytes(MIB, 8 * MIB, GIB), "The size of each journal", MKFS + " -J").orElse("128MiB"),
					of("block-size", new ValueType.Bytes(1, 512, 4 * KIB), "The file system block size: 512B, 1KiB, 2KiB or 4KiB", MKFS + " -b").orElse("4KiB"),
					of("resource-group-size", new ValueType.Bytes(MIB, 32 * MIB, 2 * GIB), "The resource group size. By default mkfs.gfs2 chooses it", MKFS + " -r"),
					of("quota-change-size", new ValueType.Bytes(MIB, MIB, 64 * MIB), "The size of each journal's quota change file", MKFS + " -c").orElse("1MiB"),
					of("lock-protocol", word("lock_dlm", "lock_nolock"), "The locking protocol. The default is lock_dlm, or lock_nolock on a single node without a clustered group",
							MKFS + " -p"),
					of("lock-table", TEXT, "CLUSTER:FILESYSTEM. By default it is derived from the cluster and file system names", MKFS + " -t"),
					of("mounted-by", word("rgmanager", "init"), "What mounts the file system: an rgmanager service (clusterfs), or init from /etc/fstab. The default is "
							+ "rgmanager for GFS2, otherwise init", "mount.gfs2(8)"),
					of("mount-options", TEXT, "Options for mount(8)", "mount(8)").many().orElse("rw, suid, dev, exec, nouser, async")));

	private VolumeSettings() {
	}
}
