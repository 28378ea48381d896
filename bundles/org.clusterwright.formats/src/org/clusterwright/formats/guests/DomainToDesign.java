package org.clusterwright.formats.guests;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Changes a guest until it generates a given definition, touching only what differs. Both import and editing in place use it. */
final class DomainToDesign {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	/** Parameters, and where the definition has them. */
	private static final List<String> PARAMETERS = List.of("cpus vcpu", "uuid uuid", "description description", "machine os/type@machine", "cpu-model cpu/model",
			"sockets cpu/topology@sockets", "cores cpu/topology@cores", "threads cpu/topology@threads", "clock clock@offset", "on-poweroff on_poweroff",
			"on-reboot on_reboot", "on-crash on_crash", "cpu-mode cpu@mode");

	private final DesignDraft draft;
	private final Guest guest;
	private final FoundElement domain;
	private final EffectiveCluster cluster;
	private final EffectiveGuest before;
	/** The elements that became {@code volume} and {@code bridge} statements, by their paths. */
	private final Map<String, FoundElement> devices = new HashMap<>();
	private final List<FoundElement> blockDisks = new ArrayList<>();

	/** {@code cluster} is the draft before the change. */
	DomainToDesign(DesignDraft draft, EffectiveCluster cluster, Guest guest, FoundElement domain) {
		this.draft = draft;
		this.guest = guest;
		this.domain = domain;
		this.cluster = cluster;
		this.before = cluster.guests().of(guest).orElseThrow();
	}

	/** First step: everything that the language has words for. */
	void statements() {
		domain.value("memory").filter(m -> m.matches("[0-9]{1,12}") && domain.value("memory@unit").orElse("KiB").equals("KiB"))
				.map(m -> Size.ofBytes(Long.parseLong(m) * Size.KIB)).filter(m -> m.bytes() != before.memory().value().bytes())
				.ifPresent(m -> set("memory", Optional.of(m.toString())));
		PARAMETERS.stream().map(p -> p.split(" ")).forEach(p -> set(p[0], domain.value(p[1])));
		List<String> boot = domain.all("os/boot").stream().flatMap(b -> b.value("@dev").stream()).takeWhile(spec("boot-order").type()::accepts).toList();
		if (!boot.isEmpty() && !boot.equals(before.boot().stream().map(Effective::value).toList())) {
			Parameters.set(guest, "boot-order", boot.stream().map(Parameters::text).toList());
		}
		set("firmware", Optional.of(domain.value("os@firmware").filter("efi"::equals).isPresent() ? "uefi" : "bios"));
		flag("rng", !domain.all("devices/rng").isEmpty());
		tpm();
		disks();
		nics();
		console();
	}

	/** Second step, given the draft after the first: everything else. Returns whether the guest needed new options, raw XML or omissions. */
	boolean overrides(EffectiveCluster after, boolean edited) {
		EffectiveGuest effective = after.guests().of(guest).orElseThrow();
		Iterator<FoundElement> blocks = blockDisks.iterator();
		for (int i = 0; i < effective.hardDisks().size(); i++) {
			EffectiveGuest.Disk disk = effective.disks().get(i);
			Optional<FoundElement> found = disk.image().isEmpty() && blocks.hasNext() ? Optional.of(blocks.next()) : image(disk);
			if (found.isPresent()) {
				devices.put("disk" + i, found.get());
			}
		}
		return new DomainOverrides(draft, effective, devices, edited).write(domain);
	}

	private SettingSpec spec(String key) {
		return cluster.catalog().spec(guest, key).orElseThrow();
	}

	private void set(String key, Optional<String> found) {
		if (cluster.catalog().spec(guest, key).isEmpty()) {
			return;
		}
		Optional<String> value = found.filter(v -> spec(key).type().accepts(v) && !v.contains("<![CDATA["));
		Optional<String> now = key.equals("uuid") ? Optional.of(before.uuid().value()) : before.setting(key).map(Effective::value);
		if (value.isPresent() && !value.equals(now)) {
			Parameters.set(guest, key, value.get());
		} else if (value.isEmpty() && spec(key).defaultText().isEmpty()) {
			Parameters.unset(guest, key);
		}
	}

	private void flag(String key, boolean value) {
		if (before.flag(key).value() != value && cluster.catalog().spec(guest, key).isPresent()) {
			Parameters.set(guest, key, value ? "yes" : "no");
		}
	}

	/** Any other kind of TPM stays raw XML. */
	private void tpm() {
		boolean isOurs = domain.all("devices/tpm/backend").stream().anyMatch(b -> b.isType("emulator") && b.children().isEmpty() && b.value("@version").orElse("2.0").equals("2.0"));
		if (GuestStates.tpm(before).value() != isOurs && cluster.catalog().spec(guest, GuestStates.TPM).isPresent()) {
			Parameters.set(guest, GuestStates.TPM, isOurs ? "yes" : "no");
		}
	}

	private void console() {
		flag("serial", domain.all("devices/serial").stream().limit(1).anyMatch(s -> s.isType("pty")));
		Optional<FoundElement> vnc = domain.all("devices/graphics").stream().filter(g -> g.isType("vnc")).findFirst();
		flag("vnc", vnc.isPresent());
		vnc.ifPresent(graphics -> {
			flag("tablet", domain.all("devices/input").stream().anyMatch(i -> i.isType("tablet")));
			set("vnc-port", graphics.value("@port"));
			set("vnc-listen", graphics.value("@listen"));
			set("keymap", graphics.value("@keymap"));
			set("video", domain.value("devices/video/model@type"));
		});
	}

	private void disks() {
		List<FoundElement> all = domain.all("devices/disk");
		List<FoundElement> found = new ArrayList<>();
		List<EObject> sources = new ArrayList<>();
		for (FoundElement disk : all) {
			volume(disk).ifPresent(v -> {
				sources.add(v);
				found.add(disk);
			});
			replica(disk).filter(r -> !sources.contains(r.design()) && disksOn(r, all).size() == r.volumes().size()).ifPresent(r -> {
				sources.add(r.design());
				found.addAll(disksOn(r, all));
			});
		}
		List<GuestDisk> disks = resize(GuestDisk.class, sources.size(), d -> sources.contains(d.getVolume()) || sources.contains(d.getResource()), MAKE::createGuestDisk);
		for (int i = 0; i < sources.size(); i++) {
			disks.get(i).setVolume(sources.get(i) instanceof LogicalVolume volume ? volume : null);
			disks.get(i).setResource(sources.get(i) instanceof DrbdResource resource ? resource : null);
		}
		blockDisks.addAll(found);
		Stream.concat(found.stream(), before.images().stream().flatMap(d -> image(d).stream())).findFirst().ifPresent(disk -> {
			set("disk-bus", disk.value("target@bus"));
			set("cache", disk.value("driver@cache"));
			set("io", disk.value("driver@io"));
		});
	}

	private Optional<FoundElement> image(EffectiveGuest.Disk disk) {
		return domain.all("devices/disk").stream().filter(d -> d.value("source@file").filter(disk.device().value()::equals).isPresent()).findFirst();
	}

	/** The DRBD resource that a disk is directly on. */
	Optional<ReplicatedResource> replica(FoundElement disk) {
		return disk.value("source@dev").filter(d -> disk.isType("block")).flatMap(cluster.replication()::at);
	}

	/** In the order of the resource's volumes. */
	private static List<FoundElement> disksOn(ReplicatedResource resource, List<FoundElement> disks) {
		return resource.volumes().stream()
				.flatMap(v -> disks.stream().filter(d -> d.value("source@dev").flatMap(resource::volumeAt).filter(at -> at == v).isPresent()).limit(1)).toList();
	}

	/** The volume of the design that a disk is on. */
	Optional<LogicalVolume> volume(FoundElement disk) {
		String device = disk.value("source@dev").filter(d -> disk.isType("block")).orElse("");
		return Statements.all(draft.design(), VolumeGroup.class).stream().flatMap(group -> Statements.all(group, LogicalVolume.class).stream()
				.filter(v -> device.equals("/dev/" + group.getName() + "/" + v.getName())
						|| device.equals("/dev/mapper/" + group.getName().replace("-", "--") + "-" + v.getName().replace("-", "--")))).findFirst();
	}

	/** The guest numbers its cards in their order, and raw ones come last. So all cards behind a raw one are raw too. */
	private void nics() {
		List<FoundElement> found = domain.all("devices/interface").stream().takeWhile(i -> bridge(i).isPresent()).toList();
		List<Optional<Mac>> macs = found.stream().map(i -> i.value("mac@address").flatMap(m -> NativeValues.parsed(m, Mac::parse))).toList();
		Map<GuestNic, Mac> known = before.nics().stream().collect(Collectors.toMap(EffectiveGuest.Nic::design, n -> n.mac().value()));
		List<GuestNic> nics = resize(GuestNic.class, found.size(), n -> macs.contains(Optional.of(known.get(n))), MAKE::createGuestNic);
		for (int i = 0; i < found.size(); i++) {
			GuestNic nic = nics.get(i);
			// A derived address depends on the position of the card.
			boolean derived = nic.getMac() == null && i < before.nics().size() && macs.get(i).equals(Optional.of(before.nics().get(i).mac().value()))
					&& before.nics().get(i).design() == nic;
			nic.setBridge(bridge(found.get(i)).orElseThrow());
			macs.get(i).filter(m -> !derived && !m.equals(nic.getMac())).ifPresent(nic::setMac);
			devices.put("net" + i, found.get(i));
		}
		found.stream().findFirst().ifPresent(nic -> set("nic-model", nic.value("model@type")));
	}

	private Optional<Bridge> bridge(FoundElement nic) {
		return cluster.networks().bridged().stream().map(n -> n.design().getBridge())
				.filter(b -> nic.isType("bridge") && nic.value("source@bridge").filter(b.getName()::equals).isPresent()).findFirst();
	}

	/** Adds or removes statements until there are {@code count}; those that are not {@code wanted} go first. */
	private <T extends Statement> List<T> resize(Class<T> type, int count, Predicate<T> wanted, Supplier<T> make) {
		List<T> all = seen(type);
		all.reversed().stream().sorted(Comparator.comparing(wanted::test)).limit(Math.max(0, all.size() - count)).forEach(EcoreUtil::remove);
		IntStream.range(all.size(), count).forEach(i -> Insertions.put(guest, make.get()));
		return seen(type);
	}

	/** A definition says nothing about the storage for the guest's state. */
	private <T extends Statement> List<T> seen(Class<T> type) {
		return Statements.all(guest, type).stream().filter(s -> !(s instanceof GuestDisk disk && disk.isState())).toList();
	}
}
