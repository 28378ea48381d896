package org.clusterwright.formats.guests;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Size;

/** Builds a guest's definition from its statements and parameters, in the elements that libvirt 0.8 and 0.9 of EL6 know. */
final class DomainWriter {
	private final EffectiveGuest guest;
	private final Origin fixed;

	DomainWriter(EffectiveGuest guest) {
		this.guest = guest;
		this.fixed = new Origin.Default(guest.design(), "libvirt 0.9, domain XML");
	}

	DomainElement write() {
		DomainElement domain = DomainElement.root(fixed).set("type", "kvm");
		domain.add("name", guest.name());
		domain.add("uuid", guest.uuid());
		guest.setting("description").ifPresent(d -> domain.add("description", d));
		// In KiB: the attribute unit came with libvirt 0.9.11.
		Stream.of("memory", "currentMemory").forEach(name -> domain.add(name, guest.memory().map(m -> m.bytes() / Size.KIB)));
		domain.add("vcpu", guest.cpus());
		os(domain.add("os"));
		Stream.of("acpi", "apic", "pae").forEach(domain.add("features")::add);
		cpu(domain);
		Effective<String> clock = guest.settingOrDefault("clock");
		domain.add("clock", "clock", clock.origin()).set("offset", clock);
		Stream.of("poweroff", "reboot", "crash").forEach(event -> domain.add("on_" + event, guest.settingOrDefault("on-" + event)));
		devices(domain.add("devices"));
		return domain;
	}

	private void os(DomainElement os) {
		DomainElement type = os.add("type", new Effective<>("hvm", fixed)).set("arch", "x86_64");
		guest.setting("machine").ifPresent(m -> type.set("machine", m));
		guest.boot().forEach(b -> os.add("boot", "boot", b.origin()).set("dev", b));
	}

	private void cpu(DomainElement domain) {
		if (!guest.anchors().contains("cpu")) {
			return;
		}
		DomainElement cpu = domain.add("cpu");
		guest.setting("cpu-model").ifPresent(m -> cpu.set("match", "exact").add("model", m));
		List<String> levels = List.of("sockets", "cores", "threads");
		if (levels.stream().anyMatch(l -> guest.setting(l).isPresent())) {
			DomainElement topology = cpu.add("topology");
			levels.forEach(l -> topology.set(l, guest.setting(l).orElse(Effective.byDefault("1", guest.design(), "one of each that is not written"))));
		}
	}

	private void devices(DomainElement devices) {
		devices.add("emulator", new Effective<>("/usr/libexec/qemu-kvm", fixed));
		for (EffectiveGuest.Disk disk : guest.disks()) {
			DomainElement element = devices.add("disk", "disk" + guest.disks().indexOf(disk), disk.device().origin()).set("type", "block").set("device", "disk");
			element.add("driver").set("name", "qemu").set("type", "raw").set("cache", guest.settingOrDefault("cache")).set("io", guest.settingOrDefault("io"));
			element.add("source").set("dev", disk.device());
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
			devices.add("serial", "serial", serial.origin()).set("type", "pty").add("target").set("port", "0");
			devices.add("console", "console", serial.origin()).set("type", "pty").add("target").set("type", "serial").set("port", "0");
		}
		if (guest.flag("vnc").value()) {
			screen(devices, guest.flag("vnc").origin());
		}
		devices.add("memballoon").set("model", "virtio");
	}

	private void screen(DomainElement devices, Origin vnc) {
		if (guest.flag("tablet").value()) {
			devices.add("input", "tablet", guest.flag("tablet").origin()).set("type", "tablet").set("bus", "usb");
		}
		devices.add("input", "mouse", fixed).set("type", "mouse").set("bus", "ps2");
		Optional<Effective<String>> port = guest.setting("vnc-port");
		devices.add("graphics", "graphics", vnc).set("type", "vnc").set("port", port.orElse(Effective.byDefault("-1", guest.design(), "the first free port")))
				.set("autoport", new Effective<>(port.isPresent() ? "no" : "yes", fixed))
				.set("listen", guest.settingOrDefault("vnc-listen")).set("keymap", guest.settingOrDefault("keymap"));
		devices.add("video", "video", vnc).add("model").set("type", guest.settingOrDefault("video")).set("vram", "9216").set("heads", "1");
	}
}
