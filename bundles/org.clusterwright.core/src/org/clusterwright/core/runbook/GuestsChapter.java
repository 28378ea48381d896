package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.NetworkMount;

/** Installing the guests, before the cluster manages them: it would boot them empty. */
public final class GuestsChapter {
	private GuestsChapter() {
	}

	public static void write(RunbookCluster site, DocumentBuilder out) {
		List<EffectiveGuest> guests = site.cluster().guests().described();
		if (guests.isEmpty()) {
			return;
		}
		boolean clustered = !Placement.guests(site).isEmpty();
		GuestStores stores = new GuestStores(site);
		if (!stores.isEmpty()) {
			out.chapter("Create the services' file systems");
			ServiceData.writeNow(site, out);
		}
		out.chapter("Install the guests");
		out.table(List.of("Guest", "Memory", "CPUs", "Disks", "Network", "Normally on"), guests.stream().map(g -> List.of(RunbookCluster.code(g.name()),
				RichText.plain(g.memory().value().text()), String.valueOf(g.cpus().value()),
				disks(g),
				g.nics().isEmpty() ? RunbookCluster.NOTHING : g.nics().stream().map(n -> RunbookCluster.code(n.bridge()) + ", " + RichText.value(n.mac().value().lowerCase()))
						.collect(Collectors.joining("; ")), home(site, g).map(RunbookCluster::code).orElse("any node"))).toList());
		List<String> points = guests.stream().flatMap(g -> DataPlaces.of(site.cluster()).of(g).stream()).flatMap(d -> d.mount().stream()).map(DataMount::point).toList();
		NetworkMount.all(site.cluster()).stream().filter(m -> points.contains(DataPlaces.plain(m.point().value()))).forEach(m -> mount(site, out, m));
		stores.mount(out);
		List<String> images = guests.stream().flatMap(GuestsChapter::sources).distinct().toList();
		if (!images.isEmpty()) {
			out.text("First put " + RunbookCluster.listed(images.stream().map(RichText::value).toList()) + " in place.");
		}
		if (guests.stream().anyMatch(g -> !g.images().isEmpty())) {
			out.note("Image files start small and grow as the guest writes. Watch the free space: a guest is paused when its file system is full.");
		}
		List<String> existing = guests.stream().filter(g -> g.settingOrDefault("install").value().equals("import") && g.hardDisks().size() > g.images().size())
				.map(g -> RunbookCluster.code(g.name())).toList();
		if (!existing.isEmpty()) {
			out.warn("No operating system is installed in " + RunbookCluster.listed(existing) + " (`install import`). First copy each old disk to its device above, with "
					+ "`qemu-img convert -n -O raw OLD DEVICE`." + (site.hasDrbd() ? " DRBD must be primary for that. Its metadata makes the device a little smaller than "
							+ "the backing disk; if the old disk does not fit, grow the backing disk on every node and run `drbdadm resize`." : ""));
			out.note("To keep a guest's identity, first copy `uuid`, `firmware` and each NIC's `mac` from its old definition into the design, and export again.");
		}
		String directories = guests.stream().map(g -> RunbookCluster.code(site.cluster().guests().definitions(g.design()))).distinct().collect(Collectors.joining(" or "));
		boolean installs = guests.stream().anyMatch(g -> !g.settingOrDefault("install").value().equals("import"));
		out.text("Each script runs `virt-install`. Watch the " + (installs ? "installation" : "guest")
				+ " with a VNC viewer through SSH; `virsh vncdisplay` shows the port. "
				+ (guests.stream().anyMatch(g -> g.isWindows() || g.settingOrDefault("install").value().equals("import"))
						? "Shut an imported or Windows guest down yourself when it is ready; the script does that for any other. It then undefines the guest in libvirt"
						: "When it finishes, the script shuts the guest down and undefines it in libvirt")
				+ (clustered ? ": from then on only " + site.manager() + " starts it, from its definition in " + directories + "." : "."));
		firmware(site, out, guests);
		site.runEach(out, n -> guests.stream().filter(g -> stores.nodeOf(g).orElseGet(() -> installedOn(site, g)) == n).map(g -> "sh " + ShellWords.quote(site.cluster().guests().provision().value() + "/" + g.name().value() + ".sh")).toList());
		guests.forEach(g -> out.check(List.of(RichText.plain(g.name().value())), "installed, shut off, and gone from `virsh list --all`"));
		stores.release(out);
		if (clustered) {
			out.note("To install a guest that the cluster already manages, disable it first: " + RichText.value(site.commands().disable()) + ".");
			out.warn("Never start a cluster-managed guest with `virsh`. A guest that runs on two nodes destroys its disk.");
		} else {
			out.text("The cluster does not manage any of these guests. Start each by hand (" + RichText.value("virsh create " + site.cluster().guests().definitions(guests.get(0).design()).value() + "/" + guests.get(0).name().value() + ".xml")
					+ "), and on one node only: a guest that runs on two nodes destroys its disk.");
		}
	}

	private static void mount(RunbookCluster site, DocumentBuilder out, NetworkMount mount) {
		String share = mount.value("host") + ":" + mount.value("export");
		String point = ShellWords.quote(mount.point().value());
		out.text("The guests' disks are on " + RichText.value(share) + ". Export it to " + site.all() + " with `rw,sync,no_root_squash`: libvirt changes the owner of each image.");
		List<String> lines = new ArrayList<>();
		lines.add("mkdir -p " + point);
		lines.add("mount -t " + ShellWords.quote(mount.value("fstype").isEmpty() ? "nfs" : mount.value("fstype"))
				+ (mount.value("options").isEmpty() ? "" : " -o " + ShellWords.quote(mount.value("options"))) + " " + ShellWords.quote(share) + " " + point);
		out.run("Mount it by hand for now, and leave it mounted; " + site.manager() + " takes it over later. " + site.onAll(), RunbookCluster.lines(lines));
	}

	private static String disks(EffectiveGuest guest) {
		List<String> disks = guest.diskPaths().stream().filter(path -> guest.stateDisk().filter(d -> d.device().equals(path)).isEmpty()).map(RunbookCluster::code).toList();
		return !disks.isEmpty() ? String.join(", ", disks) : guest.hasRawDisks() ? "in raw XML" : RunbookCluster.NOTHING;
	}

	private static void firmware(RunbookCluster site, DocumentBuilder out, List<EffectiveGuest> guests) {
		List<String> stored = guests.stream().flatMap(g -> GuestStates.store(site.cluster(), g).stream().map(store -> RunbookCluster.code(store) + " for " + RunbookCluster.code(g.name()))).toList();
		if (!stored.isEmpty()) {
			out.note("UEFI variables and the state of a TPM follow their guest in " + RunbookCluster.listed(stored) + ". Back that up with the guest's disks: an encrypted disk may not open without it.");
		}
		List<String> uefi = guests.stream().filter(g -> g.uefi().isPresent() && GuestStates.losingService(site.cluster(), g).isPresent()).map(g -> RunbookCluster.code(g.name())).toList();
		if (!uefi.isEmpty()) {
			out.warn("Without `state-on`, UEFI boot entries stay on the node that made them, so " + RunbookCluster.listed(uefi) + " must be able to boot from `EFI/BOOT/BOOTX64.EFI`. "
					+ "In a Debian guest, run `grub-install --force-extra-removable`. Test it with a cold start on each other node **before** the first live migration, which copies the entries.");
		}
	}

	/** The file system of its images outranks its failover domain, and that the guest's own preference. */
	private static Optional<EffectiveNode> home(RunbookCluster site, EffectiveGuest guest) {
		return Stream.concat(Placement.store(site, guest).stream(), Placement.guests(site).stream().filter(s -> s.name().value().equals(guest.name().value())))
				.flatMap(s -> s.preferred().stream()).filter(guest.nodes()::contains)
				.findFirst().or(() -> guest.preferred().map(Effective::value));
	}

	private static EffectiveNode installedOn(RunbookCluster site, EffectiveGuest guest) {
		return home(site, guest).orElse(guest.nodes().isEmpty() ? site.first() : guest.nodes().get(0));
	}

	/** The files that must exist before the guest's script runs. */
	private static Stream<String> sources(EffectiveGuest guest) {
		String install = guest.settingOrDefault("install").value();
		return install.equals("import") ? guest.images().stream().map(d -> d.device().value()) : Stream.of(install).filter(i -> i.startsWith("/"));
	}
}
