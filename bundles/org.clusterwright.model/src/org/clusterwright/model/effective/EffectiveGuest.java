package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Size;

/**
 * A guest with what follows for it. {@code memory} is in bytes, {@code nodes} are those that reach all its volumes, {@code preferred} is written at the
 * guest or at the volume group of its first disk. {@code definition} and {@code provision} are the names of its files in their directories.
 */
public record EffectiveGuest(Catalog catalog, LibvirtDialect libvirt, Guest design, Effective<String> name, Effective<String> uuid, Effective<Size> memory, Effective<Long> cpus, List<Disk> disks,
		List<Nic> nics, List<EffectiveNode> nodes, Optional<Effective<EffectiveNode>> preferred) {

	/** A disk on a logical volume, directly on a DRBD resource or in an image file: its path on the node, and the guest's name for it (vda, hda, sda). */
	public record Disk(Statement design, Optional<EffectiveVolume> volume, Optional<ReplicatedResource> replica, Optional<Image> image, Effective<String> device,
			Effective<String> target) {
		/** Whether it holds the UEFI variables and the TPM's state. The guest does not see such a disk. */
		public boolean isState() {
			return design instanceof GuestDisk disk && disk.isState();
		}
	}

	/** The size that the guest sees, and the format as qemu names it. */
	public record Image(Effective<Size> size, Effective<String> format) {
	}

	/** A network card: the node's bridge and the card's address. */
	public record Nic(GuestNic design, Effective<String> bridge, Effective<Mac> mac) {
	}

	public EffectiveGuest {
		disks = List.copyOf(disks);
		nics = List.copyOf(nics);
		nodes = List.copyOf(nodes);
	}

	/** A parameter of the guest as written, else its default; absent where it has none. */
	public Optional<Effective<String>> setting(String key) {
		Optional<Effective<String>> written = Settings.text(design, key);
		SettingSpec spec = written.isPresent() ? null : catalog.spec(design, key).orElse(null);
		return spec == null || spec.defaultText().isEmpty() ? written
				: Optional.of(Effective.byDefault(spec.defaultText().get(), design, source(spec)));
	}

	/** A parameter that has a default. */
	public Effective<String> settingOrDefault(String key) {
		return setting(key).orElseThrow(() -> new IllegalArgumentException("no default: " + key));
	}

	public Effective<Boolean> flag(String key) {
		return Settings.flag(design, key).orElseGet(() -> {
			SettingSpec spec = catalog.spec(design, key).orElse(null);
			return Effective.byDefault(spec != null && "yes".equals(spec.defaultText().orElse("no")), design, spec == null ? "" : source(spec));
		});
	}

	/** The DRBD resources that the guest uses directly. */
	public List<ReplicatedResource> replicas() {
		return disks.stream().flatMap(d -> d.replica().stream()).distinct().toList();
	}

	/** The disks that the guest sees. They come first in {@link #disks}. */
	public List<Disk> hardDisks() {
		return disks.stream().filter(d -> !d.isState()).toList();
	}

	/** The storage of {@code state-on}. */
	public Optional<Disk> stateDisk() {
		return disks.stream().filter(Disk::isState).findFirst();
	}

	/** The disks that are image files. */
	public List<Disk> images() {
		return disks.stream().filter(d -> d.image().isPresent()).toList();
	}

	/** The files and devices of all its disks, including those in raw XML. */
	public List<Effective<String>> diskPaths() {
		return Stream.concat(disks.stream().map(Disk::device), RawDisks.paths(design).stream()).toList();
	}

	/** Whether it has a hard disk in raw XML, of whatever kind. */
	public boolean hasRawDisks() {
		return RawDisks.exist(design);
	}

	/** Like {@link #diskPaths}, for any definition, such as one that a node has. */
	public static List<String> diskPathsIn(String xml) {
		return RawDisks.paths(xml).toList();
	}

	/** The firmware, if it is UEFI. */
	public Optional<Effective<String>> uefi() {
		return setting("firmware").filter(f -> f.value().equals("uefi"));
	}

	public boolean isWindows() {
		return setting("os-variant").filter(os -> os.value().startsWith("win")).isPresent();
	}

	/** The operating system, if it is Windows 11, which needs UEFI and a TPM. */
	public Optional<Effective<String>> windows11() {
		return setting("os-variant").filter(os -> os.value().equals("win11"));
	}

	/** What the guest boots from, in order. */
	public List<Effective<String>> boot() {
		List<Effective<String>> written = Settings.list(design, "boot-order");
		return written.isEmpty() ? List.of(settingOrDefault("boot-order")) : written;
	}

	/** Whether the definition has a {@code cpu} element. */
	public boolean describesCpu() {
		return setting("cpu-mode").isPresent() || setting("cpu-model").isPresent() || setting("sockets").isPresent()
				|| setting("cores").isPresent() || setting("threads").isPresent();
	}

	/** The elements of the definition that take raw XML, and that the paths of options and of {@code leave-out} start with. */
	public Set<String> anchors() {
		Set<String> anchors = new TreeSet<>(List.of("domain", "devices", "memory", "vcpu", "os", "features", "clock", "memballoon"));
		IntStream.range(0, hardDisks().size()).forEach(i -> anchors.add("disk" + i));
		IntStream.range(0, nics.size()).forEach(i -> anchors.add("net" + i));
		if (describesCpu()) {
			anchors.add("cpu");
		}
		if (flag("serial").value()) {
			anchors.addAll(List.of("serial", "console"));
		}
		if (flag("vnc").value()) {
			anchors.addAll(flag("tablet").value() ? List.of("graphics", "video", "tablet") : List.of("graphics", "video"));
		}
		if (libvirt.spellsOutDefaults()) {
			anchors.addAll(flag("vnc").value() ? List.of("currentMemory", "mouse") : List.of("currentMemory"));
		}
		if (flag("rng").value()) {
			anchors.add("rng");
		}
		if (GuestStates.tpm(this).value()) {
			anchors.add("tpm");
		}
		return anchors;
	}

	/** Whether an option sets an attribute of the definition, such as {@code vcpu/placement}, instead of being passed to virt-install. */
	public static boolean isAttribute(String option) {
		return option != null && option.matches("\\w+(?:/(?:type|boot|model|topology|driver|source|target|mac|acpi|apic|pae|backend))?/[A-Za-z_][\\w:.-]*");
	}

	private static String source(SettingSpec spec) {
		return spec.source();
	}
}
