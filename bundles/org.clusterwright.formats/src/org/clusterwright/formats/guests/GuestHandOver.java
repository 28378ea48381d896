package org.clusterwright.formats.guests;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.text.DataLines;

/**
 * The parts of a provision script around virt-install, which exits with 0 however the guest has stopped. They find out
 * whether it is installed, and only then leave it to the cluster or to libvirt.
 */
final class GuestHandOver {
	private static final String CHECKS = DataLines.text(GuestHandOver.class, "installation-checks.sh");
	private static final String NO_REBOOT = "--noreboot";

	private final TracedWriter out;
	private final EffectiveCluster cluster;
	private final EffectiveGuest guest;
	private final Origin fixed;
	private final boolean imports;
	private final boolean isForCluster;

	GuestHandOver(TracedWriter out, EffectiveCluster cluster, EffectiveGuest guest, Origin fixed, boolean managed) {
		this.out = out;
		this.cluster = cluster;
		this.guest = guest;
		this.fixed = fixed;
		// A live CD installs nothing either.
		imports = guest.settingOrDefault("install").value().equals("import") || hasOption("--livecd");
		isForCluster = managed && !guest.flag("autostart").value();
	}

	void prepare() {
		List<String> commands = new ArrayList<>();
		for (Effective<String> command : lastCommands()) {
			commands.add(command.value());
		}
		String advice = commands.isEmpty() ? "keep it"
				: (isForCluster ? "shut it down and run: " : "run: ") + String.join("; ", commands);
		out.line(fixed, "if_complete=" + quote(advice)).put(fixed, CHECKS);
		checksum("before");
	}

	/** If virt-install started the guest again, libvirt would forget why it had stopped. */
	void addArguments() {
		if (startsGuest()) {
			out.put(fixed, "\t" + NO_REBOOT + " \\\n");
		}
	}

	void finish() {
		withName("must_be_sound ", "");
		if (checksum("after")) {
			out.line(fixed, "[ \"$after\" != \"$before\" ] || give_up 'the installer wrote nothing to the disks of "
					+ "the guest'");
		} else if (!imports && hasOtherDisks()) {
			out.line(fixed, "say 'Not checked: whether the installer has written to a disk.'");
		}
		if (startsGuest()) {
			withName("virsh start ", "");
		}
		if (isForCluster) {
			awaitShutdown();
		}
		lastCommands().forEach(command -> out.line(command.origin(), command.value()));
		if (isForCluster) {
			out.put(fixed, "say ").put(cluster.guests().definitions(guest.design()).origin(), quote(
					"The cluster can run it now; its definition is " + ProvisionScripts.definition(cluster, guest)))
					.line(fixed, "");
		}
	}

	private boolean startsGuest() {
		return !imports && !hasOption(NO_REBOOT);
	}

	/** The system may go onto such a disk, whose path only libvirt knows. */
	private boolean hasOtherDisks() {
		return guest.libvirt().installsFromDefinition() ? guest.hasRawDisks() : hasOption("--disk");
	}

	private boolean hasOption(String key) {
		return Statements.all(guest.design(), Option.class).stream().anyMatch(option -> key.equals(option.getKey()));
	}

	/** @return whether there is anything to compare */
	private boolean checksum(String variable) {
		List<EffectiveGuest.Disk> disks = guest.disks().stream().filter(disk -> !disk.isState()).toList();
		if (imports || hasOtherDisks() || disks.isEmpty()) {
			return false;
		}
		out.put(fixed, variable + "=$(checksum_of_disks");
		for (EffectiveGuest.Disk disk : disks) {
			out.put(fixed, " ").put(disk.device().origin(), quote(disk.device().value()));
		}
		out.line(fixed, ")");
		return true;
	}

	private void awaitShutdown() {
		out.line(fixed, "# " + cluster.stack().programs().services() + " defines the guest from its file each time it "
				+ "starts it: libvirt must not keep a definition of its own.");
		// virt-install returns at the first reboot, when Windows Setup is only half done.
		boolean patient = guest.isWindows() && !imports;
		if (patient) {
			out.line(fixed, "say 'Finish Windows Setup, then shut the guest down from inside. This script waits for up "
					+ "to four hours.'");
		}
		out.line(fixed, patient ? "tries=2880" : "tries=60");
		withName("while [ \"$(virsh domstate ", ")\" != \"shut off\" ]; do");
		out.line(fixed, "\t[ \"$tries\" -gt 0 ] || give_up 'the guest does not shut down; look at its console'");
		if (!patient) {
			withName("\tvirsh shutdown ", " >/dev/null 2>&1 || true");
		}
		out.line(fixed, "\tsleep 5").line(fixed, "\ttries=$((tries - 1))").line(fixed, "done");
		withName("must_be_sound ", "");
	}

	private List<Effective<String>> lastCommands() {
		String name = quote(guest.name().value());
		if (!isForCluster) {
			Effective<Boolean> autostart = guest.flag("autostart");
			return autostart.value() ? List.of(autostart.map(_ -> "virsh autostart " + name)) : List.of();
		}
		String keep = GuestStates.variables(guest).isPresent() ? " --keep-nvram" : "";
		List<Effective<String>> commands = new ArrayList<>();
		commands.add(guest.name().map(_ -> "virsh undefine " + name + keep));
		guest.replicas().stream()
				.filter(resource -> !cluster.replication().isDualPrimary(resource) || resource.hosts().size() > 2)
				.forEach(resource -> commands.add(resource.name().map(text -> "drbdadm secondary " + quote(text))));
		return commands;
	}

	private void withName(String before, String after) {
		out.put(fixed, before).put(guest.name().origin(), quote(guest.name().value())).line(fixed, after);
	}
}
