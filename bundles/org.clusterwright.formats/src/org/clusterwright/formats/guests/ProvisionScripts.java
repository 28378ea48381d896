package org.clusterwright.formats.guests;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Size;

/** A script for each guest that installs it with virt-install and then hands it over to the cluster. */
public final class ProvisionScripts implements NativeFormat {
	static final String COMMAND = "virt-install --connect qemu:///system --hvm --accelerate --noautoconsole --wait -1";

	private static final Pattern IMAGE = Pattern.compile("(?i).*\\.(iso|img)");

	private final RunningGuestCheck check;

	public ProvisionScripts(RunningGuestCheck check) {
		this.check = check;
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		Set<String> managed = cluster.services().all().stream().filter(EffectiveService::isVm).map(s -> s.name().value()).collect(Collectors.toSet());
		for (EffectiveGuest guest : cluster.guests().described()) {
			NativePath path = NativePath.of(cluster.guests().provision().value(), guest.name().value() + ".sh");
			files.add(new NativeFile.Whole(path, 0755, NativeSyntax.SHELL, print(cluster, guest, managed.contains(guest.name().value())), Optional.empty()));
		}
		return files;
	}

	private TracedText print(EffectiveCluster cluster, EffectiveGuest guest, boolean managed) {
		Origin fixed = new Origin.Default(guest.design(), "virt-install(1)");
		String name = guest.name().value();
		boolean imports = guest.settingOrDefault("install").value().equals("import");
		List<String> what = new ArrayList<>(List.of((imports ? "Starts the guest " + name + " from its existing volumes" : "Installs the guest " + name)
				+ (managed ? ", and hands it over to " + cluster.stack().programs().services() + "." : ".")));
		guest.preferred().ifPresent(n -> what.add("Run it on " + n.value().hostName().value() + ", its preferred node, if possible. Its volumes must be active."));
		List<EffectiveGuest.Disk> devices = guest.disks().stream().filter(d -> d.image().isEmpty()).toList();
		String disks = devices.stream().filter(d -> !d.isState()).map(d -> d.device().value()).collect(Collectors.joining(" "));
		StepScript script = StepScript.forNodes(Optional.empty(), guest.nodes().isEmpty() ? cluster.nodes() : guest.nodes(), fixed, what,
				imports ? "" : destroys(guest, disks));
		TracedWriter out = script.out();
		String word = word(guest.name());
		// This comes first, because libvirt also knows a guest that the cluster runs, and the next advice would end that.
		if (managed) {
			check.refuseIfRunning(out, guest, fixed);
		}
		out.put(fixed, "! virsh dominfo ").put(guest.name().origin(), word).put(fixed, " >/dev/null 2>&1 || die \"the guest is already defined here; nothing was changed. After a failed installation: virsh destroy ")
				.put(guest.name().origin(), word).put(fixed, "; virsh undefine ").put(guest.name().origin(), word)
				.line(fixed, (GuestStates.variables(guest).isPresent() ? " --nvram" : "") + "\"");
		guest.replicas().forEach(r -> out.line(r.name().origin(), "drbdadm primary " + word(r.name()) + " || die " + word(r.name())
				+ " 'cannot become primary here: it must be up, and not in use on another node'"));
		guest.images().forEach(image -> checkImage(out, cluster, image, imports));
		for (EffectiveGuest.Disk disk : devices) {
			String device = word(disk.device());
			out.put(fixed, "[ -b ").put(disk.device().origin(), device).put(fixed, " ] || die \"").put(disk.device()).line(fixed, " is not active here; nothing was changed\"");
			if (!imports && !disk.isState()) {
				out.put(fixed, "must_be_blank ").put(disk.device().origin(), device).line(fixed, "");
			}
		}
		Effective<String> install = guest.settingOrDefault("install");
		if (install.value().startsWith("/")) {
			out.put(fixed, "[ -e ").put(install.origin(), word(install)).line(fixed, " ] || die \"the installation source does not exist; nothing was changed\"");
		}
		if (!imports && installsOnRawDisks(guest)) {
			out.line(guest.name().origin(), "confirm " + ShellWords.quote("This installs " + name + "; any data on its disks will be lost. Not checked: whether those in raw XML are blank."));
		} else if (!imports && !disks.isEmpty()) {
			out.put(fixed, "confirm ").put(guest.name().origin(), ShellWords.quote("This installs " + name + "; any data on its volumes will be lost.")).line(fixed, "");
		}
		if (imports) {
			out.line(install.origin(), "say 'Check that the guest boots, then shut it down from inside. This script waits for that.'");
		} else {
			createImages(out, cluster, guest);
		}
		if (!guest.images().isEmpty() && !DataPlaces.of(cluster).storesOf(guest).isEmpty()) {
			// A directory that is added to a file system in use has its parent's label. libvirt labels the images.
			Effective<String> directory = cluster.guests().images(guest.design());
			out.line(directory.origin(), "! selinuxenabled 2>/dev/null || restorecon " + word(directory));
		}
		GuestHandOver handOver = new GuestHandOver(out, cluster, guest, fixed, managed);
		handOver.prepare();
		if (guest.libvirt().installsFromDefinition()) {
			out.line(cluster.guests().definitions(guest.design()).origin(), "virsh define " + ShellWords.quote(definition(cluster, guest)));
			out.put(fixed, COMMAND + " \\\n");
			argument(out, fixed, "--reinstall", guest.name());
			argument(out, fixed, "--os-variant", guest.settingOrDefault("os-variant"));
		} else {
			hardware(out, guest, fixed);
		}
		options(out, guest);
		handOver.addArguments();
		source(out, guest);
		handOver.finish();
		return out.finish();
	}

	private static boolean installsOnRawDisks(EffectiveGuest guest) {
		return guest.libvirt().installsFromDefinition() && guest.hasRawDisks();
	}

	private static String destroys(EffectiveGuest guest, String devices) {
		String raw = installsOnRawDisks(guest) ? "all data on its disks in raw XML" : "";
		return devices.isEmpty() ? raw + (raw.isEmpty() ? "" : ".")
				: (raw.isEmpty() ? "" : raw + ", and ") + "all data on " + devices + ". It refuses volumes that are not blank.";
	}

	private static void checkImage(TracedWriter out, EffectiveCluster cluster, EffectiveGuest.Disk image, boolean imports) {
		// An image that was created below an empty mount point would be on one node only, and hidden later.
		DataPlaces.of(cluster).mountOf(image.device().value()).map(mount -> ShellWords.quote(mount.point())).ifPresent(
				point -> out.line(image.device().origin(), "mountpoint -q " + point + " || die " + point + " 'is not mounted here; nothing was changed'"));
		String path = word(image.device());
		out.line(image.device().origin(), imports ? "[ -f " + path + " ] || die " + path + " 'does not exist; copy the image there first'"
				: "[ ! -e " + path + " ] || die " + path + " 'already exists; nothing was changed. If you no longer need it, remove it'");
	}

	private static void createImages(TracedWriter out, EffectiveCluster cluster, EffectiveGuest guest) {
		Effective<String> directory = cluster.guests().images(guest.design());
		guest.images().stream().findFirst().ifPresent(first -> out.line(directory.origin(), "mkdir -p " + word(directory)));
		for (EffectiveGuest.Disk disk : guest.images()) {
			EffectiveGuest.Image image = disk.image().orElseThrow();
			out.line(image.size().origin(), "(umask 077 && qemu-img create -f " + word(image.format()) + " " + word(disk.device()) + " "
					+ image.size().value().bytes() / Size.MIB + "M)");
		}
	}

	static String definition(EffectiveCluster cluster, EffectiveGuest guest) {
		return cluster.guests().definitions(guest.design()).value() + "/" + guest.name().value() + ".xml";
	}

	/** EL6's virt-install cannot read a definition. */
	private static void hardware(TracedWriter out, EffectiveGuest guest, Origin fixed) {
		out.put(fixed, COMMAND + " \\\n");
		argument(out, fixed, "--name", guest.name());
		argument(out, fixed, "--uuid", guest.uuid());
		argument(out, fixed, "--ram", guest.memory().map(m -> m.bytes() / Size.MIB));
		vcpus(out, guest, fixed);
		guest.setting("cpu-model").or(() -> guest.setting("cpu-mode")).ifPresent(m -> argument(out, fixed, "--cpu", m));
		guest.setting("description").ifPresent(d -> argument(out, fixed, "--description", d));
		argument(out, fixed, "--os-variant", guest.settingOrDefault("os-variant"));
		for (EffectiveGuest.Disk disk : guest.disks()) {
			argument(out, fixed, "--disk", new Effective<>("path=" + disk.device().value() + ",bus=" + guest.settingOrDefault("disk-bus").value() + ",cache="
					+ guest.settingOrDefault("cache").value() + disk.image().map(i -> ",format=" + i.format().value()).orElse(""), disk.device().origin()));
		}
		if (guest.disks().isEmpty()) {
			out.put(fixed, "\t--nodisks \\\n");
		}
		for (EffectiveGuest.Nic nic : guest.nics()) {
			argument(out, fixed, "--network", new Effective<>("bridge=" + nic.bridge().value() + ",model=" + guest.settingOrDefault("nic-model").value() + ",mac="
					+ nic.mac().value().lowerCase(), nic.bridge().origin()));
		}
		if (guest.nics().isEmpty()) {
			out.put(fixed, "\t--nonetworks \\\n");
		}
		graphics(out, guest, fixed);
	}

	private static void options(TracedWriter out, EffectiveGuest guest) {
		for (Option option : Statements.all(guest.design(), Option.class).stream().filter(o -> !EffectiveGuest.isAttribute(o.getKey())).toList()) {
			Origin origin = new Origin.Set(option, DesignPackage.Literals.OPTION__KEY);
			out.put(origin, "\t" + ShellWords.quote(String.valueOf(option.getKey())));
			option.getValues().forEach(v -> out.put(origin, " " + ShellWords.quote(Settings.text(v))));
			out.put(origin, " \\\n");
		}
	}

	private static void vcpus(TracedWriter out, EffectiveGuest guest, Origin fixed) {
		StringBuilder text = new StringBuilder(String.valueOf(guest.cpus().value()));
		for (String key : List.of("sockets", "cores", "threads")) {
			guest.setting(key).ifPresent(v -> text.append(",").append(key).append("=").append(v.value()));
		}
		argument(out, fixed, "--vcpus", new Effective<>(text.toString(), guest.cpus().origin()));
	}

	private static void graphics(TracedWriter out, EffectiveGuest guest, Origin fixed) {
		Effective<Boolean> vnc = guest.flag("vnc");
		if (!vnc.value()) {
			argument(out, fixed, "--graphics", new Effective<>("none", vnc.origin()));
			return;
		}
		String text = "vnc,listen=" + guest.settingOrDefault("vnc-listen").value() + guest.setting("vnc-port").map(p -> ",port=" + p.value()).orElse("")
				+ guest.setting("keymap").map(k -> ",keymap=" + k.value()).orElse("");
		argument(out, fixed, "--graphics", new Effective<>(text, vnc.origin()));
	}

	/** The last argument: where the system comes from. */
	static void source(TracedWriter out, EffectiveGuest guest) {
		Effective<String> install = guest.settingOrDefault("install");
		String text = switch (install.value()) {
			case "import" -> "--import";
			case "pxe" -> "--pxe";
			default -> install.value().startsWith("/") && IMAGE.matcher(install.value()).matches()
					? "--cdrom " + ShellWords.quote(install.value())
					: "--location " + ShellWords.quote(install.value())
							+ guest.setting("install-args").map(a -> " --extra-args " + ShellWords.quote(a.value())).orElse("");
		};
		out.line(install.origin(), "\t" + text);
	}

	private static void argument(TracedWriter out, Origin fixed, String option, Effective<?> value) {
		out.put(fixed, "\t").put(fixed, option).put(fixed, " ").put(value.origin(), ShellWords.quote(String.valueOf(value.value()))).put(fixed, " \\\n");
	}

	private static String word(Effective<String> text) {
		return ShellWords.quote(text.value());
	}
}
