package org.clusterwright.formats.guests;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Size;

/** Builds a guest's definition from its statements and parameters. */
final class DomainWriter {
	private final EffectiveGuest guest;
	private final Origin fixed;
	private final boolean verbose;

	DomainWriter(EffectiveGuest guest) {
		this.guest = guest;
		this.fixed = new Origin.Default(guest.design(), guest.libvirt().source());
		this.verbose = guest.libvirt().spellsOutDefaults();
	}

	DomainElement write() {
		DomainElement domain = DomainElement.root(fixed).set("type", "kvm");
		domain.add("name", guest.name());
		domain.add("uuid", guest.uuid());
		guest.setting("description").ifPresent(d -> domain.add("description", d));
		memory(domain);
		domain.add("vcpu", guest.cpus());
		os(domain.add("os"));
		(verbose ? Stream.of("acpi", "apic", "pae") : Stream.of("acpi", "apic")).forEach(domain.add("features")::add);
		cpu(domain);
		Effective<String> clock = guest.settingOrDefault("clock");
		domain.add("clock", "clock", clock.origin()).set("offset", clock);
		Stream.of("poweroff", "reboot", "crash").forEach(event -> domain.add("on_" + event, guest.settingOrDefault("on-" + event)));
		devices(domain.add("devices"));
		return domain;
	}

	private void memory(DomainElement domain) {
		Effective<Long> kib = guest.memory().map(m -> m.bytes() / Size.KIB);
		DomainElement memory = domain.add("memory", kib);
		if (guest.libvirt().hasUnits()) {
			memory.set("unit", new Effective<>("KiB", fixed));
		}
		if (verbose) {
			domain.add("currentMemory", kib);
		}
	}

	private void os(DomainElement os) {
		guest.uefi().ifPresent(f -> os.set("firmware", f.map(uefi -> "efi")));
		DomainElement type = os.add("type", new Effective<>("hvm", fixed)).set("arch", "x86_64");
		guest.setting("machine").ifPresent(m -> type.set("machine", m));
		guest.boot().forEach(b -> os.add("boot", "boot", b.origin()).set("dev", b));
	}

	private void cpu(DomainElement domain) {
		if (!guest.describesCpu()) {
			return;
		}
		DomainElement cpu = domain.add("cpu");
		guest.setting("cpu-model").ifPresentOrElse(m -> cpu.set("match", "exact").add("model", m), () -> guest.setting("cpu-mode").ifPresent(m -> cpu.set("mode", m)));
		List<String> levels = List.of("sockets", "cores", "threads");
		if (levels.stream().anyMatch(l -> guest.setting(l).isPresent())) {
			DomainElement topology = cpu.add("topology");
			levels.forEach(l -> topology.set(l, guest.setting(l).orElse(Effective.byDefault("1", guest.design(), "unset values default to 1"))));
		}
	}

	private void devices(DomainElement devices) {
		if (verbose) {
			devices.add("emulator", new Effective<>("/usr/libexec/qemu-kvm", fixed));
		}
		for (EffectiveGuest.Disk disk : guest.hardDisks()) {
			DomainElement element = devices.add("disk", "disk" + guest.disks().indexOf(disk), disk.device().origin())
					.set("type", disk.image().isPresent() ? "file" : "block").set("device", "disk");
			DomainElement driver = element.add("driver").set("name", "qemu");
			disk.image().ifPresentOrElse(image -> driver.set("type", image.format()), () -> driver.set("type", "raw"));
			driver.set("cache", guest.settingOrDefault("cache")).set("io", guest.settingOrDefault("io"));
			element.add("source").set(disk.image().isPresent() ? "file" : "dev", disk.device());
			element.add("target").set("dev", disk.target()).set("bus", guest.settingOrDefault("disk-bus"));
		}
		for (EffectiveGuest.Nic nic : guest.nics()) {
			DomainElement element = devices.add("interface", "net" + guest.nics().indexOf(nic), nic.bridge().origin()).set("type", "bridge");
			element.add("mac").set("address", nic.mac().map(Mac::lowerCase));
			element.add("source").set("bridge", nic.bridge());
			element.add("model").set("type", guest.settingOrDefault("nic-model"));
		}
		Effective<Boolean> serial = guest.flag("serial");
		if (serial.value()) {
			DomainElement port = devices.add("serial", "serial", serial.origin()).set("type", "pty");
			DomainElement console = devices.add("console", "console", serial.origin()).set("type", "pty");
			if (verbose) {
				port.add("target").set("port", "0");
				console.add("target").set("type", "serial").set("port", "0");
			}
		}
		if (guest.flag("vnc").value()) {
			screen(devices, guest.flag("vnc").origin());
		}
		devices.add("memballoon").set("model", "virtio");
		if (guest.flag("rng").value()) {
			devices.add("rng", "rng", guest.flag("rng").origin()).set("model", "virtio").add("backend", new Effective<>("/dev/urandom", fixed)).set("model", "random");
		}
		Effective<Boolean> tpm = GuestStates.tpm(guest);
		if (tpm.value()) {
			// Without persistent_state, libvirt deletes the state whenever the cluster stops the guest.
			devices.add("tpm", "tpm", tpm.origin()).set("model", "tpm-crb").add("backend").set("type", "emulator").set("version", "2.0").set("persistent_state", "yes");
		}
	}

	private void screen(DomainElement devices, Origin vnc) {
		if (guest.flag("tablet").value()) {
			devices.add("input", "tablet", guest.flag("tablet").origin()).set("type", "tablet").set("bus", "usb");
		}
		if (verbose) {
			devices.add("input", "mouse", fixed).set("type", "mouse").set("bus", "ps2");
		}
		Optional<Effective<String>> port = guest.setting("vnc-port");
		DomainElement graphics = devices.add("graphics", "graphics", vnc).set("type", "vnc");
		if (verbose || port.isPresent()) {
			graphics.set("port", port.orElse(Effective.byDefault("-1", guest.design(), "the first free port")));
		}
		graphics.set("autoport", new Effective<>(port.isPresent() ? "no" : "yes", fixed)).set("listen", guest.settingOrDefault("vnc-listen"));
		guest.setting("keymap").ifPresent(k -> graphics.set("keymap", k));
		DomainElement card = devices.add("video", "video", vnc).add("model").set("type", guest.settingOrDefault("video"));
		if (verbose) {
			card.set("vram", "9216").set("heads", "1");
		}
	}
}
