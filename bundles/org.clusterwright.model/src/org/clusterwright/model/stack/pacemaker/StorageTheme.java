package org.clusterwright.model.stack.pacemaker;

import static org.clusterwright.model.catalog.SettingSpec.of;
import static org.clusterwright.model.catalog.ValueType.FLAG;
import static org.clusterwright.model.catalog.ValueType.TEXT;
import static org.clusterwright.model.catalog.ValueType.number;
import static org.clusterwright.model.catalog.ValueType.word;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.DeviceNames.MapInfix;
import org.clusterwright.model.effective.LibvirtDialect;
import org.clusterwright.model.effective.RaidDialect;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.StorageTools;
import org.clusterwright.model.stack.linux.DrbdSettings;
import org.clusterwright.model.stack.linux.GuestSettings;
import org.clusterwright.model.stack.linux.StorageSettings;
import org.clusterwright.model.stack.linux.VolumeSettings;

/** DRBD, LVM and guests. */
final class StorageTheme {
	static final List<String> SECTIONS = List.of("lvm", "drbd.options", "drbd.split-brain", "drbd.handlers", "drbd.disk", "drbd.net", "drbd.global", "drbd.startup",
			"drbd.syncer");
	private static final String DOMAIN = LibvirtDialect.V9.source();

	private StorageTheme() {
	}

	static Stream<Map<String, List<SettingSpec>>> settings(Distribution distribution) {
		return Stream.of(StorageSettings.BLOCKS, VolumeSettings.BLOCKS, volumes(distribution), inherited(GuestSettings.BLOCKS, DOMAIN), Map.of("guest", guests(), "raidarray", arrays()),
				Map.of("disk", disks()),
				inherited(DrbdSettings.BLOCKS, "drbd.conf(5)"), DrbdChanges.blocks(distribution.drbd()));
	}

	private static Map<String, List<SettingSpec>> inherited(Map<String, List<SettingSpec>> blocks, String source) {
		return blocks.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
				b -> b.getValue().stream().map(s -> new SettingSpec(s.key(), s.type(), s.list(), s.defaultText(), s.doc(), source)).toList()));
	}

	private static Map<String, List<SettingSpec>> volumes(Distribution distribution) {
		return Map.of(
				"lvm", List.of(
						of("use-devicesfile", FLAG, "Whether LVM uses only the devices listed by lvmdevices(8), and ignores the filter. Setting a filter turns it off"
								+ ", and so does a volume group on DRBD",
								"lvm.conf(5)").orElse(distribution.choose("yes", "no")),
						of("global-filter", TEXT, "Like filter, but it also applies to udev and LVM's daemons", "lvm.conf(5)").many(),
						of("use-lvmlockd", FLAG, "Whether LVM takes cluster-wide locks. Default: yes if a volume group is clustered", "lvmlockd(8)"),
						of("system-id-source", word("none", "uname", "lvmlocal", "machineid", "appmachineid", "file"),
								"How a node identifies itself as the owner of a volume group. Default: uname if a group fails over", "lvmsystemid(7)"),
						of("locking-dir", ValueType.PATH, "The directory of the local lock files", "lvm.conf(5)")),
				"volumegroup", List.of(
						of("clustered", FLAG, "Whether nodes share the group through lvmlockd. Default: yes if several nodes reach it, unless a single service activates all of it with 'start lvm'", "vgcreate(8) --shared")),
				"logicalvolume", List.of(
						of("mounted-by", word("pacemaker", "init", "rgmanager"), "What mounts the file system: the cluster, or init from /etc/fstab. "
								+ "Default: the cluster for GFS2, otherwise init", "gfs2(5)")));
	}

	private static List<SettingSpec> disks() {
		ValueType name = new ValueType.Form(StableName.FORM, "a name of up to 32 letters, digits, - and _");
		return List.of(of(StableName.KEY, name, "Names the partitions in the partition table, so that the generated "
				+ "files do not depend on the order in which the kernel finds disks. Partition 1 becomes "
				+ "/dev/disk/by-partlabel/NAME-1, or with an msdos table /dev/disk/by-partuuid/ID-01", "udev(7)"));
	}

	private static List<SettingSpec> arrays() {
		return List.of(of("bitmap", word("internal", "none"), "The write-intent bitmap. Default: internal for members of 100 GiB or more", "mdadm(8)"));
	}

	private static List<SettingSpec> guests() {
		return List.of(
				of("cpus", number(1, 255), "The number of virtual CPUs", DOMAIN).orElse("1"),
				of("cpu-mode", word("host-model", "host-passthrough", "maximum"), "How the guest's CPU is derived from the node's, unless cpu-model is set", DOMAIN)
						.orElse("host-model"),
				of("cpu-model", TEXT, "A CPU from virsh cpu-models x86_64. If the nodes' CPUs differ, live migration needs one that all of them support", DOMAIN),
				of("machine", TEXT, "The machine type: q35, pc, or a fixed version such as pc-q35-7.2", DOMAIN).orElse("q35"),
				of("firmware", word("bios", "uefi"), "The firmware", DOMAIN).orElse("bios"),
				of("tpm", FLAG, "Whether the guest has an emulated TPM 2.0. With os-variant win11, the default is yes", DOMAIN).orElse("no"),
				of("os-variant", TEXT, "The guest's operating system, from virt-install --osinfo list", "virt-install(1)").orElse("linux2022"),
				of("autostart", FLAG, "Whether libvirt starts the guest at boot. Not for guests that Pacemaker manages", "virsh(1) autostart").orElse("no"),
				of("disk-bus", word("virtio", "scsi", "sata", "ide"), "The disk bus; q35 has no IDE", DOMAIN).orElse("virtio"),
				of("cache", word("none", "directsync", "writethrough", "writeback"), "The disk cache mode; live migration needs none or directsync", DOMAIN)
						.orElse("none"),
				of("nic-model", word("virtio", "e1000e", "e1000", "rtl8139"), "The NIC model", DOMAIN).orElse("virtio"),
				of("keymap", TEXT, "A fixed VNC keymap, such as de. Current viewers work best without one", DOMAIN),
				of("video", word("virtio", "vga", "bochs", "cirrus"), "The video card", DOMAIN).orElse("virtio"),
				of("rng", FLAG, "Whether the guest gets random numbers from the node", DOMAIN).orElse("yes"));
	}

	static StorageTools tools(Distribution distribution) {
		return new StorageTools("pgrep -x dlm_controld >/dev/null || die \"dlm is not running: start the cluster and load its fencing configuration first\"",
				"drbdadm up all", "pcs resource disable SERVICE", "pcs cluster stop", "sfdisk --part-type",
				distribution.choose("/etc/mdadm.conf", "/etc/mdadm/mdadm.conf"), RaidDialect.MDADM_4, distribution.choose(MapInfix.LIKE_THE_KERNEL, MapInfix.PART),
				"/var/lib/libvirt/cluster", 30, LibvirtDialect.V9, true, true);
	}
}
