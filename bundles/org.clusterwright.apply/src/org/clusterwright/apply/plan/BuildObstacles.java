package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.plan.BuildState.ModuleState;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.RepositoryFiles;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.stack.pacemaker.KernelModules;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.NodeMask;

/** Says before anything is changed what would stop the build halfway. */
public final class BuildObstacles {
	/** In the files of ifupdown, NetworkManager and netplan, so that native options and raw lines count too. */
	private static final Pattern NAME_SERVERS = Pattern.compile("(?m)^\\s*(dns[-_]nameserver|dns=\\w|nameservers:"
			+ "|nameserver |iface .* dhcp|method=auto|dhcp[46]: (true|yes))");
	private static final Pattern WATCHDOG_DRIVER = Pattern.compile("dog|wdt|_tco|i6300esb");

	private final Draft draft;
	private final BuildState state;
	private final BuildSteps steps;

	BuildObstacles(Draft draft, BuildState state) {
		this.draft = draft;
		this.state = state;
		steps = BuildSteps.of(draft.cluster());
	}

	/** @param tryingModules the nodes on which this plan loads the modules */
	void check(List<String> tryingModules) {
		state.unknowns().forEach(draft::known);
		List<String> all = draft.nodes();
		report(all, this::packages, why -> draft.refuse(RefusalCode.NOT_READY, why));
		List<String> loading = all.stream().filter(node -> tryingModules.contains(node) || loadsNewModule(node))
				.toList();
		report(loading, this::modules, why -> draft.refuse(RefusalCode.NOT_READY, why));
		report(all.stream().filter(node -> !loading.contains(node)).toList(), this::modules, draft::warn);
		List<String> starting = all.stream().filter(this::startsMaskedUnit).toList();
		report(starting, this::maskedUnits, why -> draft.refuse(RefusalCode.NOT_READY, why));
		report(all.stream().filter(node -> !starting.contains(node)).toList(), this::maskedUnits, draft::note);
		report(draft.newNodes().stream().filter(node -> !mayGetWatchdog(node)).toList(), this::watchdog,
				why -> draft.refuse(RefusalCode.NOT_READY, why));
		report(all, node -> unchecked(node, BuildProbe.MASKED_UNITS), draft::warn);
		report(draft.newNodes(), this::doubts, draft::warn);
		report(draft.newNodes(), this::nameServers, why -> draft.refuse(RefusalCode.NOT_READY, why));
	}

	private static void report(List<String> nodes, Function<String, List<String>> find, Consumer<String> to) {
		Map<String, List<String>> found = new LinkedHashMap<>();
		nodes.forEach(node -> find.apply(node)
				.forEach(text -> found.computeIfAbsent(text, _ -> new ArrayList<>()).add(node)));
		found.forEach((text, where) -> to.accept("On " + WordList.of(where) + ", " + text));
	}

	private List<String> packages(String node) {
		List<String> missing = NodeSetupSteps.missingPackages(draft, node);
		List<String> found = new ArrayList<>();
		boolean getsRepository = RepositoryFiles.of(draft.cluster()).stream().anyMatch(
				file -> !file.content().text().equals(draft.node(node).file(file.path().text()).orElse("")));
		state.repositories(node).filter(_ -> !missing.isEmpty() || getsRepository).ifPresent(answer -> {
			if (!answer.errors().isEmpty()) {
				found.add("the package manager fails. Correct its repositories, or install the packages yourself. It "
						+ "says: " + new NodeMask().hide(String.join(" ", answer.errors())));
			}
			List<String> lacking = missing.stream().filter(answer.lacking()::contains).toList();
			if (!lacking.isEmpty()) {
				found.add("no enabled repository has " + WordList.of(lacking) + ". "
						+ repositoryAdvice(draft.cluster()));
			}
		});
		return found;
	}

	static String repositoryAdvice(EffectiveCluster cluster) {
		List<String> sentences = new ArrayList<>();
		for (BuildStep step : BuildSteps.of(cluster).in(Phase.REPOSITORIES)) {
			if (step.handling() == BuildStep.Handling.RUN) {
				continue; // Apply adds the design's own repositories.
			}
			sentences.add(step.text().replace('`', '"'));
			if (!step.commands().isEmpty()) {
				sentences.add(step.onlyWith().map(systems -> "With " + systems + ", run").orElse("Run") + " \""
						+ String.join(" && ", step.commands()) + "\".");
			}
		}
		if (cluster.stack().packaging().format() == Packaging.Format.DEB) {
			sentences.add("Check the names, and the sources in /etc/apt: \"apt update && apt policy NAME\" must show "
					+ "a candidate.");
		}
		sentences.removeIf(String::isEmpty);
		return String.join(" ", sentences);
	}

	private Map<String, ModuleState> unusableModules(String node) {
		Map<String, ModuleState> found = new TreeMap<>(state.modules(node));
		state.listed(node, BuildProbe.FORBIDDEN_MODULES, "").forEach(name -> found.put(name, ModuleState.FORBIDDEN));
		found.values().removeAll(List.of(ModuleState.LOADED, ModuleState.READY));
		found.entrySet().removeIf(module -> mayCome(node, module.getKey(), module.getValue()));
		return found;
	}

	private boolean loadsNewModule(String node) {
		return unusableModules(node).keySet().stream().anyMatch(module -> draft.newNodes().contains(node)
				|| draft.isNewWork(old -> !BuildProbe.usedModules(old, node).contains(module)
						&& BuildProbe.usedModules(draft.design(), node).contains(module)));
	}

	private List<String> modules(String node) {
		return unusableModules(node).entrySet().stream()
				.flatMap(module -> whyNot(draft.cluster(), module.getKey(), module.getValue()).stream()).toList();
	}

	/** With a package or a new node's reboot. On EL, packages pull in the modules that they need. */
	private boolean mayCome(String node, String module, ModuleState found) {
		boolean isRpm = draft.cluster().stack().packaging().format() != Packaging.Format.DEB;
		boolean getsPackage = NodeSetupSteps.missingPackages(draft, node).stream()
				.anyMatch(name -> module.equals("drbd") ? name.matches("kmod-drbd.*|drbd-dkms") : isRpm);
		boolean reboots = draft.newNodes().contains(node) && !draft.files(file -> file.node().equals(node)).isEmpty();
		return found == ModuleState.MISSING && getsPackage
				|| found == ModuleState.OTHER_KERNEL && (getsPackage || reboots);
	}

	/** Why a module cannot be loaded, and what to do. It completes "On this node,". */
	public static Optional<String> whyNot(EffectiveCluster cluster, String module, ModuleState found) {
		return Optional.ofNullable(switch (found) {
			case LOADED, READY -> null;
			case MISSING -> "the running kernel has no module " + module + ". "
					+ (KernelModules.optional(cluster).isEmpty() ? "Install it, or boot a kernel that has it."
							: "Run: " + KernelModules.INSTALL_OPTIONAL);
			case OTHER_KERNEL -> "the module " + module + " is installed only for another kernel than the running "
					+ "one. Reboot into that kernel, one node at a time, or install the module for this one.";
			case FORBIDDEN -> "loading the module " + module + " is forbidden. Remove the \"install\" and "
					+ "\"blacklist\" lines for it, and for the modules that it needs, from /etc/modprobe.d; or boot "
					+ "without module_blacklist and kernel.modules_disabled.";
			case REJECTED -> "Secure Boot would reject the module " + module + ". Enroll the "
					+ KernelModules.drbdSigner(cluster).orElse("signer's") + " key with \"mokutil --import FILE\", "
					+ "reboot, and confirm it at the console; or turn Secure Boot off.";
		});
	}

	/** A mask that the cluster has run with must not keep it from being changed. */
	private boolean startsMaskedUnit(String node) {
		List<String> masked = new ArrayList<>(masked(node, false));
		masked.addAll(masked(node, true));
		return !masked.isEmpty() && (draft.newNodes().contains(node) || draft.isNewWork(old -> {
			List<String> before = NeededUnits.of(old, node);
			return !before.containsAll(masked) && !before.containsAll(NeededUnits.of(draft.design(), node));
		}));
	}

	private List<String> maskedUnits(String node) {
		List<String> found = new ArrayList<>();
		for (boolean atRuntime : List.of(false, true)) {
			List<String> units = masked(node, atRuntime);
			if (!units.isEmpty()) {
				found.add("the design needs " + WordList.of(units) + ", which " + (units.size() == 1 ? "is" : "are")
						+ " masked. Run: systemctl unmask " + (atRuntime ? "--runtime " : "") + Scripts.words(units));
			}
		}
		return found;
	}

	private List<String> masked(String node, boolean atRuntime) {
		return state.listed(node, BuildProbe.MASKED_UNITS, atRuntime ? "run " : "etc ");
	}

	private List<String> watchdog(String node) {
		return state.listed(node, BuildProbe.MISSING_DEVICES, "watchdog ").stream()
				.map(device -> "SBD's watchdog " + device + " is missing. Turn it on in the firmware or add one to the "
						+ "virtual machine, and have its driver loaded at boot.").toList();
	}

	/** Whether the node or the design has a driver loaded at the next boot. */
	private boolean mayGetWatchdog(String node) {
		return Stream.concat(state.listed(node, BuildProbe.MISSING_DEVICES, "at-boot ").stream(),
				draft.design().files(node).stream().filter(file -> file.pathOnNode().startsWith("/etc/modules"))
						.map(file -> file.content().text())).anyMatch(WATCHDOG_DRIVER.asPredicate());
	}

	/** The reboot, or the site's own rules, may set these right. */
	private List<String> doubts(String node) {
		List<String> found = new ArrayList<>(mayGetWatchdog(node) ? watchdog(node) : List.of());
		state.listed(node, BuildProbe.MISSING_DEVICES, "disk ").stream()
				.filter(disk -> draft.cluster().iscsi().under(disk).isEmpty())
				.forEach(disk -> found.add("the SBD disk " + disk
						+ " is missing. Unless it comes with the design's network or multipath, attach it first."));
		state.listed(node, BuildProbe.OTHER_FIREWALLS, "").forEach(unit -> found.add(unit + " starts beside the "
				+ "design's firewall, and may block the cluster. To leave it off from the next boot, run: systemctl "
				+ "disable " + unit));
		state.listed(node, BuildProbe.ROOT_LOGIN, "").forEach(line -> found.add("sshd has \"" + line + "\", and guests "
				+ "migrate live as root. Let root in with a key from the other nodes, in a Match block of "
				+ "sshd_config."));
		found.addAll(unchecked(node, BuildProbe.OTHER_FIREWALLS));
		found.addAll(unchecked(node, BuildProbe.ROOT_LOGIN));
		return found;
	}

	private List<String> unchecked(String node, String heading) {
		return state.unchecked(node, heading).stream().map(what -> "it was not checked " + what + ".").toList();
	}

	private List<String> nameServers(String node) {
		boolean isReplaced = steps.in(Phase.BEFORE_REBOOT).stream()
				.anyMatch(step -> step.handling() == Handling.RUN && step.nodeNames().contains(node));
		List<String> lost = state.listed(node, BuildProbe.NAME_SERVERS, "");
		if (!isReplaced || lost.isEmpty() || draft.design().files(node).stream()
				.filter(file -> file.pathOnNode().matches("/etc/(network/|netplan/|NetworkManager/|resolv).*"))
				.anyMatch(file -> NAME_SERVERS.matcher(file.content().text()).find())) {
			return List.of();
		}
		return List.of("the name servers would be lost with the installer's network settings, and the design has "
				+ "none. Add \"dns " + String.join(", ", lost) + "\" to a network, or go without them with --skip "
				+ Skip.DNS.word() + ".");
	}
}
