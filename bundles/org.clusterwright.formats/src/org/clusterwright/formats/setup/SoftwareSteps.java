package org.clusterwright.formats.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.KernelModules;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.stack.pacemaker.Vendor;
import org.clusterwright.model.text.WordList;

/** Repositories, packages and kernel modules. */
public final class SoftwareSteps {
	/**
	 * Gives the rest of a shell the login's locale back. Our scripts set LC_ALL=C to read what programs print, but what
	 * a package or a user's command creates may keep its locale for good, as a database does.
	 */
	public static final String LOGIN_LOCALE = "unset LC_ALL; export LANG=\"${LANG:-C.UTF-8}\"";

	private static final String SECTION = "Packages";
	private static final String CRB = "crb";
	/** Debian would start a package's services at once, beside Pacemaker. */
	static final String POLICY = "/usr/sbin/policy-rc.d";
	/** DPkg::Lock::Timeout does not cover the lock on the lists, which the daily update takes. */
	static final String APT_UPDATE = "(tries=0; until said=$(apt-get -qq update 2>&1); do echo \"$said\"; "
			+ "tries=$((tries + 1)); [ $tries -lt 120 ] && echo \"$said\" | grep -q lists/lock || exit 1; sleep 5; "
			+ "done)";
	static final String UNATTENDED_APT = "DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -qy "
			+ "-o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold";

	private final EffectiveCluster cluster;
	private final Distribution distribution;
	private final List<BuildStep> steps;

	SoftwareSteps(EffectiveCluster cluster, Distribution distribution, List<BuildStep> steps) {
		this.cluster = cluster;
		this.distribution = distribution;
		this.steps = steps;
	}

	/**
	 * Installs all updates without a question. It removes no package, keeps edited configuration files, and fails if a
	 * repository cannot be reached.
	 */
	public static List<String> updateUnattended(Distribution distribution) {
		return updateUnattended(distribution.family());
	}

	/** The same, for any release of the family. */
	public static List<String> updateUnattended(PackageFamily family) {
		return switch (family) {
			case EL -> List.of(LOGIN_LOCALE, "dnf -y --refresh upgrade");
			// An older apt ignores this setting, but rejects --error-on.
			case DEBIAN -> List.of(APT_UPDATE.replace(" update ", " -o APT::Update::Error-Mode=any update "),
					LOGIN_LOCALE, UNATTENDED_APT + " --with-new-pkgs upgrade");
		};
	}

	private String aptInstall(List<String> packages) {
		List<String> first = PackageStep.withoutRecommended(distribution);
		return (first.isEmpty() ? "" : "apt install --no-install-recommends " + words(first) + " && ") + "apt install "
				+ words(packages);
	}

	/** The command that enables add-ons of RHEL. */
	public static String subscribe(Distribution distribution, List<String> repositories) {
		return "subscription-manager repos" + repositories.stream()
				.map(name -> " --enable=" + onRhel(distribution, name)).collect(Collectors.joining());
	}

	private static String onRhel(Distribution distribution, String repository) {
		return repository.equals(CRB) ? "codeready-builder-for-rhel-" + distribution.release() + "-x86_64-rpms"
				: "rhel-" + distribution.release() + "-for-x86_64-" + repository + "-rpms";
	}

	/** The repositories that a design needs and that are off by default, with their IDs on the rebuilds of RHEL. */
	private static List<String> addOns(EffectiveCluster cluster) {
		List<String> addOns = new ArrayList<>(List.of("highavailability"));
		if (Locking.isNeeded(cluster)) {
			addOns.add("resilientstorage");
		}
		if (usesSource(cluster, "CRB")) {
			addOns.add(CRB);
		}
		return addOns;
	}

	/** The same, with their IDs on RHEL too. */
	public static List<String> addOnIds(EffectiveCluster cluster) {
		Distribution distribution = Distribution.of(cluster.stack().name());
		return addOns(cluster).stream().flatMap(name -> Stream.of(name, onRhel(distribution, name))).toList();
	}

	static String words(List<String> names) {
		return names.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
	}

	void add() {
		List<String> required = cluster.packages().stream().map(RequiredPackage::name).toList();
		String names = words(required);
		BuildStep packages = new BuildStep(PackageStep.ID, Phase.PACKAGES, Handling.RUN, cluster.nodes(), SECTION);
		if (distribution.family() == PackageFamily.EL) {
			addElRepositories();
			steps.add(packages.withCommands("dnf install " + names)
					.withTest("rpm --quiet -q --whatprovides " + names + " || exit 1"));
		} else {
			addDebianRepositories();
			steps.add(packages.withCommands("apt update && " + aptInstall(required))
					.withTest("! dpkg-query -W -f '${db:Status-Status}\\n' " + names + " 2>&1 | grep -vx installed"));
		}
		addModules();
	}

	/** Whose software a machine trusts is for its owner to say. Plan checks that the packages can be had. */
	private BuildStep repository(String id) {
		return new BuildStep(id, Phase.REPOSITORIES, Handling.CHECK, cluster.nodes(), SECTION);
	}

	private static boolean usesSource(EffectiveCluster cluster, String source) {
		return cluster.packages().stream().anyMatch(required -> required.source().equals(source));
	}

	private void addElRepositories() {
		List<String> addOns = addOns(cluster);
		String text = "The cluster packages are in " + (Locking.isNeeded(cluster) ? "two repositories that are"
				: "a repository that is") + " disabled by default.";
		if (addOns.contains(CRB)) {
			text += " SELinux's rules for DRBD are in CRB, from " + distribution.title() + ".1 on.";
		}
		steps.add(repository("add-ons").onlyWith("AlmaLinux or Rocky Linux").withText(text)
				.withCommands("dnf install dnf-plugins-core", "dnf config-manager --set-enabled " + words(addOns)));
		steps.add(repository("add-ons-rhel").onlyWith("RHEL").withCommands(subscribe(distribution, addOns)));
		if (usesSource(cluster, "ELRepo")) {
			steps.add(repository("elrepo").withCommands("dnf install elrepo-release").withText(distribution.title()
					+ " does not ship DRBD; it comes from ELRepo. On RHEL, download `elrepo-release` from the ELRepo "
					+ "site, and give dnf that file instead."));
		}
		List<String> fromEpel = cluster.packages().stream().filter(required -> required.source().equals("EPEL"))
				.map(required -> "`" + required.name() + "`").toList();
		if (!fromEpel.isEmpty()) {
			steps.add(repository("epel").withCommands("dnf install epel-release").withText(distribution.title()
					+ " does not ship " + WordList.of(fromEpel) + "; use EPEL. On RHEL, download `epel-release` from "
					+ "the EPEL site first."));
		}
	}

	private void addDebianRepositories() {
		if (usesSource(cluster, "LINBIT")) {
			steps.add(repository("linbit").withText(distribution.vendor().label() + "'s kernel only has DRBD 8.4. Add "
					+ "LINBIT's repository for `drbd-dkms` first."));
		}
		if (distribution.vendor() == Vendor.UBUNTU) {
			steps.add(repository("universe").withText("Some of the packages are in the `universe` component. If you "
					+ "have turned it off, run `add-apt-repository universe`."));
		}
	}

	private void addModules() {
		List<String> modules = KernelModules.needed(cluster);
		List<EffectiveNode> nodes = cluster.nodes().stream().filter(node -> modules.stream().anyMatch(module -> !module
				.equals("drbd") || cluster.replication().resources().stream().anyMatch(r -> r.isOn(node)))).toList();
		List<String> commands = new ArrayList<>(List.of(KernelModules.check(modules)));
		if (BuildSteps.hasPackage(cluster, "drbd-dkms")) {
			// If DKMS has built nothing, the kernel's own 8.4 would load.
			commands.add("modinfo -F version drbd | grep '^9'");
		}
		commands.add("modprobe -a " + words(modules));
		steps.add(new BuildStep("modules", Phase.MODULES, Handling.RUN, nodes, KernelModules.SECTION)
				.withText("Try the modules before any disk is touched." + KernelModules.drbdSigner(cluster)
						.map(signer -> " If DRBD's is missing, reboot into the newest kernel. If Secure Boot rejects "
								+ "it, enroll the " + signer + " key with `mokutil --import`, and reboot.").orElse(""))
				.withCommands(commands.toArray(String[]::new)).withTest(modules.stream()
						.map(module -> "[ -d /sys/module/" + module + " ]").collect(Collectors.joining(" && "))));
		if (Locking.usesSctp(cluster)) {
			steps.add(new BuildStep("lock-manager", Phase.SYSTEM, Handling.RUN, cluster.nodes(),
					"SCTP for the lock manager").withCommands("sh steps/" + Procedure.SCTP)
					.withText("`dlm` uses SCTP in this cluster. Without that kernel module, no shared volume group or "
							+ "GFS2 file system starts.")
					.withTest("! grep -sHx 'blacklist sctp' /etc/modprobe.d/*.conf | grep . || exit 1\n"
							+ "grep -qsx sctp /etc/modules-load.d/*.conf || exit 1\n[ -d /sys/module/sctp ]"));
		}
	}
}
