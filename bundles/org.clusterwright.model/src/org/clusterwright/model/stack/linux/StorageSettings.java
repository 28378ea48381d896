package org.clusterwright.model.stack.linux;

import java.util.List;
import java.util.Map;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.values.Size;

/** Parameters of disks, partitions and RAID arrays. */
public final class StorageSettings {
	private static final String SFDISK = "sfdisk(8)";
	private static final String MDADM = "mdadm(8)";

	public static final Map<String, List<SettingSpec>> BLOCKS = Map.of(
			"disk", List.of(
					SettingSpec.of("shared", ValueType.FLAG, "Whether all nodes see the same disk, as on a SAN; it is then partitioned only once. The default is yes for a "
							+ "multipath disk without system partitions, otherwise no.", "Red Hat Cluster Administration, shared storage"),
					SettingSpec.of("nominal-size", ValueType.FLAG, "Whether the size is the one on the label. The real disk may then be up to 1% larger; the excess stays unused. "
							+ "The default is yes unless the size is in sectors or bytes.", "IDEMA LBA1-03"),
					SettingSpec.of("wwid", ValueType.TEXT, "The WWID of a multipath disk, as multipath -ll shows it. It gives the disk the same name on every node.", "multipath.conf(5)"),
					SettingSpec.of("id", ValueType.TEXT, "The disk identifier for a new msdos partition table: eight hexadecimal digits, such as 0x00056856.", SFDISK),
					SettingSpec.of("model", ValueType.TEXT, "The disk model. For documentation only.", "hardware inventory"),
					SettingSpec.of("serial", ValueType.TEXT, "The serial number. For documentation only.", "hardware inventory"),
					SettingSpec.of("geometry", ValueType.TEXT, "Heads and sectors per track, as shown by fdisk. For documentation only.", "fdisk(8)")),
			"partition", List.of(
					SettingSpec.of("note", ValueType.TEXT, "What the partition is for. For documentation only.", "Clusterwright")),
			"raidarray", List.of(
					SettingSpec.of("metadata", ValueType.word("0.90", "1.0", "1.1", "1.2"), "The superblock format. 0.90 and 1.0 are stored at the end of each member.", MDADM).orElse("1.2"),
					SettingSpec.of("chunk", new ValueType.Bytes(Size.KIB, 4 * Size.KIB, Size.GIB), "The chunk size, for levels 0, 4, 5, 6 and 10.", MDADM).orElse("512KiB"),
					SettingSpec.of("bitmap", ValueType.word("internal", "none"), "The write-intent bitmap.", MDADM).orElse("none"),
					SettingSpec.of("spares", ValueType.number(0, 64), "The number of spares, counted from the end of the member list.", MDADM).orElse("0"),
					SettingSpec.of("measured-sectors", ValueType.number(1, 1L << 53), "The actual size of the array in 512-byte sectors, once it has been created: cat /sys/block/md0/size.", MDADM),
					SettingSpec.of("label", ValueType.word("msdos", "gpt"), "The partition table of a partitioned array.", SFDISK).orElse("msdos")));

	private StorageSettings() {
	}
}
