package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.RepositoryFiles;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.pacemaker.KernelModules;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;

/** The questions about a node's build steps. {@link BuildState} reads the answers. */
public final class BuildProbe {
	static final String STEP = "build-step ";
	static final String MODULE = "module ";
	static final String REPOSITORIES = "repositories";
	static final String NAME_SERVERS = "name-servers";
	static final String MASKED_UNITS = "masked-units";
	static final String FORBIDDEN_MODULES = "forbidden-modules";
	static final String MISSING_DEVICES = "missing-devices";
	static final String OTHER_FIREWALLS = "other-firewalls";
	static final String ROOT_LOGIN = "root-login";

	private BuildProbe() {
	}

	/** Shell commands for a survey. What is skipped is not asked, and so not planned. */
	public static String questions(Design design, String node, Set<Skip> skipped) {
		EffectiveCluster cluster = design.cluster();
		if (!design.software().hasCib() || design.node(node).isEmpty()) {
			return "";
		}
		boolean hasSteps = design.manages(ManagedPart.SYSTEM) && !skipped.contains(Skip.SYSTEM);
		StringBuilder script = new StringBuilder("\n" + DataLines.text(BuildProbe.class, "build.sh"));
		if (hasSteps) {
			tested(cluster, node).forEach(step -> script.append(ask(STEP + step.id(), "show_step", step.test())));
			script.append(systemQuestions(design, node, skipped));
		}
		if (!skipped.contains(Skip.SYSTEM)) {
			script.append(ask(MASKED_UNITS, "show_masked_units", NeededUnits.of(design, node)));
		}
		if (hasSteps && !skipped.contains(Skip.STORAGE)) {
			modules(cluster, node).forEach(module -> script.append(ask(MODULE + module, "show_module", module,
					KernelModules.drbdSigner(cluster).filter(_ -> module.equals("drbd")).orElse(""))));
		}
		if (design.manages(ManagedPart.NETWORK) && !skipped.contains(Skip.DNS)) {
			script.append(ask(NAME_SERVERS, "show_name_servers"));
		}
		if (design.manages(ManagedPart.PACKAGES) && !skipped.contains(Skip.PACKAGES)) {
			String tool = cluster.stack().packaging().format() == Packaging.Format.DEB ? "apt" : "dnf";
			String test = BuildSteps.of(cluster).in(Phase.PACKAGES).getFirst().test();
			script.append(repositoryWriter(cluster));
			script.append(ask(REPOSITORIES, Stream.concat(Stream.of("show_repositories", tool, test),
					cluster.packages().stream().map(RequiredPackage::name)).toArray(String[]::new)));
		}
		return script.toString();
	}

	/** Replaces the function of build.sh that writes the design's repositories into a directory. */
	private static String repositoryWriter(EffectiveCluster cluster) {
		StringBuilder commands = new StringBuilder();
		for (NativeFile.Whole file : RepositoryFiles.of(cluster)) {
			commands.append("write_repository_file " + ShellQuote.single(file.path().text()) + " "
					+ ShellQuote.single(file.content().text()) + " || return\n");
		}
		return commands.isEmpty() ? "" : "has_repositories=1\nwrite_repositories() {\n" + commands + "}\n";
	}

	private static String systemQuestions(Design design, String node, Set<Skip> skipped) {
		EffectiveCluster cluster = design.cluster();
		List<String> modules = new ArrayList<>(usedModules(design, node));
		if (skipped.contains(Skip.STORAGE)) {
			modules.removeAll(KernelModules.needed(cluster));
		}
		StringBuilder script = new StringBuilder(ask(FORBIDDEN_MODULES, "show_forbidden_modules", modules));
		if (design.buildSteps().find(BuildSteps.SBD).isPresent()) {
			List<String> words = new ArrayList<>(List.of(SbdSettings.of(cluster).file(),
					Sbd.options(cluster).getOrDefault(SbdVariable.SBD_WATCHDOG_DEV.name(), "")));
			words.addAll(Sbd.devices(cluster));
			script.append(ask(MISSING_DEVICES, "show_missing_devices", words));
		}
		Stream.of("firewalld", "nftables").filter(cluster.bootServices()::startsAtBoot).findFirst()
				.ifPresent(own -> script.append(ask(OTHER_FIREWALLS, "show_other_firewalls", own)));
		design.buildSteps().find(BuildSteps.SSH).ifPresent(_ -> script.append(ask(ROOT_LOGIN, "show_root_login")));
		return script.toString();
	}

	static List<String> usedModules(Design design, String node) {
		return design.node(node).map(known -> KernelModules.used(design.cluster(), known)).orElse(List.of());
	}

	private static String ask(String heading, String function, List<String> arguments) {
		return ask(heading, Stream.concat(Stream.of(function), arguments.stream()).toArray(String[]::new));
	}

	private static String ask(String heading, String... command) {
		return Stream.concat(Stream.of(heading), Stream.of(command)).map(ShellQuote::single)
				.collect(Collectors.joining(" ", "ask ", "\n"));
	}

	/** Packages and modules have questions of their own, and a new node gets the steps between them in any case. */
	static List<BuildStep> tested(EffectiveCluster cluster, String node) {
		return BuildSteps.of(cluster).all().stream().filter(step -> step.phase().compareTo(Phase.MODULES) > 0
				&& !step.test().isEmpty() && step.nodeNames().contains(node)).toList();
	}

	static List<String> modules(EffectiveCluster cluster, String node) {
		List<String> modules = new ArrayList<>(KernelModules.needed(cluster));
		if (Locking.usesSctp(cluster)) {
			modules.add("sctp");
		}
		return BuildSteps.of(cluster).in(Phase.MODULES).stream().anyMatch(step -> step.nodeNames().contains(node))
				? modules : List.of();
	}

	/** What a node would answer that is exactly as an earlier design has it. */
	static Map<String, String> assumedAnswers(EffectiveCluster earlier, EffectiveCluster later, String node) {
		Map<String, String> answers = new HashMap<>();
		tested(later, node).forEach(step -> answers.put(STEP + step.id(),
				BuildSteps.of(earlier).has(step, node) ? "done\n" : "undone\n"));
		modules(later, node).forEach(module -> answers.put(MODULE + module,
				modules(earlier, node).contains(module) ? "loaded\n" : "ready\n"));
		return answers;
	}
}
