package org.clusterwright.formats.setup;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.model.text.DataLines;

/** Where EL's defaults do not suit a cluster: SELinux, firewalld, the journal, libvirt and Apache. */
record ElSteps(EffectiveCluster cluster, Distribution distribution, List<BuildStep> steps) {
	static final String UNLESS_DISABLED = "[ \"$(getenforce 2> /dev/null)\" != Disabled ] || exit 0\n";
	static final String LIBVIRT = "libvirt-sockets";
	/** The tests read the policy store, since semanage takes a second to start. */
	static final String STORE = "/var/lib/selinux/*/active";
	private static final String HANDLER_MODULE = "clusterwright_drbd";
	private static final String HOOK_MODULE = "clusterwright_guest_state";
	/** RPM labels files by the policy from before its transaction, and the package with DRBD's rules relabels none. */
	private static final String RELABEL_DRBD = "restorecon -Ri /usr/sbin/drbdadm /usr/sbin/drbdsetup "
			+ "/usr/lib/ocf/resource.d/linbit /var/lib/drbd";
	/** Each of libvirt's drivers has a daemon of its own, which its socket starts. */
	private static final List<String> LIBVIRT_DRIVERS = List.of("qemu", "storage", "network", "nodedev", "nwfilter",
			"secret", "interface");

	void add() {
		steps.add(step("journal", "Keep the journal").withCommands("mkdir -p /var/log/journal", "journalctl --flush")
				.withText("By default " + distribution.title() + " discards the journal at every reboot. Keep it, so "
						+ "that you can read what a node logged before it was fenced:")
				.withTest("[ -d /var/log/journal ]"));
		if (!cluster.replication().resources().isEmpty()) {
			addDrbd();
		}
		if (BuildSteps.hasProgram(cluster, "smb")) {
			steps.add(withBoolean(step("selinux-samba", "SELinux and Samba"), "samba_export_all_rw")
					.withText("SELinux keeps Samba out of directories that are not labeled for it, although Pacemaker "
							+ "reports it as started. Allow it to share them:"));
		}
		if (WorkloadSteps.configuresHaproxy(cluster)) {
			steps.add(withBoolean(new BuildStep(WorkloadSteps.HAPROXY_PORTS, Phase.SERVICES, Handling.RUN,
					cluster.nodes(), "HAProxy"), "haproxy_connect_any"));
		}
		if (BuildSteps.hasPackage(cluster, "libvirt")) {
			addLibvirt();
		}
		addGuests();
		new LabelSteps(cluster, steps).add();
		new PublishedPorts(cluster).addStep(steps);
		if (cluster.services().defined().stream().anyMatch(resource -> resource.type().equals("apache"))) {
			steps.add(step("apache-status", "Apache's status page")
					.withText("The resource agent checks Apache through `/server-status`, and reports a failure if "
							+ "that page is missing. Keep the rest of `/etc/httpd` the same on every node too.")
					.withCommands("printf '%s\\n' '' '<Location /server-status>' 'SetHandler server-status' "
							+ "'Require local' '</Location>' >> /etc/httpd/conf.d/status.conf")
					.withTest("grep -rqsiE --include='*.conf' '^[^#]*SetHandler[[:space:]\"]+server-status' "
							+ "/etc/httpd/ || exit 1"));
		}
	}

	private BuildStep step(String id, String section) {
		return new BuildStep(id, Phase.SYSTEM, Handling.RUN, cluster.nodes(), section);
	}

	/** A boolean that was set without -P is off again after a reboot. */
	private static BuildStep withBoolean(BuildStep step, String name) {
		return step.withCommands("setsebool -P " + name + " on").withTest(UNLESS_DISABLED + """
				command -v getsebool > /dev/null || exit 1
				now=$(getsebool %1$s) || exit 2
				echo "$now"
				[ "${now##* }" = on ] || exit 1
				grep -qsx %1$s=1 %2$s/booleans.local || exit 1
				""".formatted(name, STORE));
	}

	private static String hasModule(String name) {
		return UNLESS_DISABLED + "ls -d " + STORE + "/modules/[0-9]*/" + name + " > /dev/null 2>&1 ||\n"
				+ "\tsemodule -l 2> /dev/null | grep -qw " + name;
	}

	private void addDrbd() {
		steps.add(step("selinux-drbd", "SELinux").withCommands("semanage permissive -a drbd_t")
				.withText("Leave SELinux enforcing, but exempt DRBD. The policy keeps Pacemaker from starting it, and "
						+ "if it blocks the fence-peer handler, DRBD can freeze I/O at the first failure.")
				.withTest(hasModule("permissive_drbd_t")));
		if (distribution.has(Trait.CONFINED_KERNEL)) {
			// A confined semodule may not read files in /run.
			String file = "/var/lib/selinux/" + HANDLER_MODULE + ".cil";
			steps.add(step("selinux-handlers", "SELinux").withTest(hasModule(HANDLER_MODULE))
					.withText("It is the kernel that starts DRBD's handlers. Let it start them with that exemption:")
					.withCommands(RELABEL_DRBD, "printf '%s\\n' '(typetransition kernel_t drbd_exec_t process drbd_t)' "
							+ "'(allow kernel_t drbd_exec_t (file (getattr open read map execute)))' "
							+ "'(allow kernel_t drbd_t (process (transition noatsecure rlimitinh siginh)))' > "
							+ file, "semodule -i " + file));
		}
	}

	/** A node that still runs the single libvirtd has all drivers, and these sockets would displace it. */
	private void addLibvirt() {
		String sockets = LIBVIRT_DRIVERS.stream().map(driver -> "virt" + driver + "d.socket")
				.collect(Collectors.joining(" "));
		steps.add(step(LIBVIRT, "libvirt's daemons").withCommands("systemctl start " + sockets)
				.withText("The packages enable libvirt's sockets, but leave their start to the next boot. No guest "
						+ "can be installed without them:")
				.withTest("""
						! systemctl --quiet is-active libvirtd.socket libvirtd.service || exit 0
						for unit in %s; do
							systemctl --quiet is-active "$unit" || exit 1
						done
						""".formatted(sockets)));
	}

	private void addGuests() {
		String section = "SELinux and the guests";
		if (WorkloadSteps.hasGuestsOnNfs(cluster)) {
			steps.add(withBoolean(step("selinux-guests-nfs", section), "virt_use_nfs")
					.withText("Let the guests use disk images on NFS:"));
		}
		if (cluster.guests().described().stream().anyMatch(guest -> GuestStates.store(cluster, guest).isPresent())) {
			String file = "/var/lib/selinux/" + HOOK_MODULE + ".cil";
			String lines = DataLines.text(ElSteps.class, "guest-state.cil").lines()
					.filter(line -> !line.startsWith(";")).map(line -> quote(line.strip()))
					.collect(Collectors.joining(" "));
			steps.add(step("selinux-guest-state", section).withTest(hasModule(HOOK_MODULE))
					.withText("Let libvirt run the hook that brings a guest its UEFI variables and its TPM's state:")
					.withCommands("printf '%s\\n' " + lines + " > " + file, "semodule -i " + file,
							"restorecon -i " + GuestStateFiles.HOOK));
		}
		// The policy already has a rule for libvirt's own directory.
		List<String> rules = Stream.concat(WorkloadSteps.guestMounts(cluster).stream()
				.map(mount -> mount.point().value().replaceFirst("/+$", "")),
				WorkloadSteps.imageDirectories(cluster).stream().map(directory -> directory.replace("+", "[+]")))
				.filter(point -> !(point + "/").startsWith("/var/lib/libvirt/images/")).map(point -> point + "(/.*)?")
				.distinct().toList();
		for (int i = 0; i < rules.size(); i++) {
			// A rule that the site has for the same path stays, whatever its type.
			steps.add(step("selinux-guests-" + (i + 1), section)
					.withText(i > 0 ? "" : "Tell SELinux where the guests' files will be:")
					.withCommands("semanage fcontext -a -t virt_image_t " + quote(rules.get(i)))
					.withTest(UNLESS_DISABLED + "cut -d ' ' -f 1 /etc/selinux/*/contexts/files/file_contexts.local "
							+ "2> /dev/null | grep -qxF " + quote(rules.get(i))));
		}
	}
}
