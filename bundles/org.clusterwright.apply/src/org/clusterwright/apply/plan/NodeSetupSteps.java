package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.act.Reboot;
import org.clusterwright.apply.act.ReloadFirewall;
import org.clusterwright.apply.act.StopNode;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.text.WordList;

/** The steps that take a freshly installed machine to where it can start the cluster; and packages and keys for all. */
final class NodeSetupSteps {
	private final Draft draft;
	private final List<String> all;
	private final List<String> added;
	private final BuildWork work;
	private List<String> setUp = List.of();

	NodeSetupSteps(Draft draft) {
		this.draft = draft;
		all = draft.nodes();
		added = draft.newNodes();
		work = new BuildWork(draft);
	}

	/** Refuses what would stop the build. */
	void check() {
		new NodeNaming(draft).check();
		work.check();
	}

	static List<String> missingPackages(Draft draft, String node) {
		if (draft.isSimulated() || draft.state().skips(Skip.PACKAGES) || draft.needsUpgrade(node)) {
			return List.of();
		}
		return NeededPackages.lacking(draft.design(), draft.node(node), draft.state().skips(Skip.SYSTEM));
	}

	void addPackages() {
		Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
		all.forEach(node -> nodes.computeIfAbsent(missingPackages(draft, node), _ -> new ArrayList<>()).add(node));
		nodes.remove(List.of());
		if (nodes.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.PACKAGES, "Install packages").outlastsRollback("the new packages");
		nodes.forEach((packages, where) -> {
			step.show("packages on " + WordList.of(where), "", String.join(" ", packages));
			step.run(Risk.SERVICES.unchecked("installing packages"), where, CollectedSteps.install(draft, packages));
		});
		if (draft.cluster().stack().packaging().format() != Packaging.Format.DEB) {
			step.note("If they bring an OpenSSL that sshd cannot run with, openssh-server is upgraded too.");
		}
		if (nodes.values().stream().flatMap(List::stream).anyMatch(added::contains)) {
			step.note("Apply installs only the missing packages. Update and reboot new nodes first, as in the "
					+ "runbook.");
		}
		if (draft.isOffline()) {
			step.note("The script takes them from the bundle's packages/. Only for what is not there must the nodes "
					+ "reach their repositories. " + BuildObstacles.repositoryAdvice(draft.cluster()));
		}
	}

	void addNewNodes() {
		List<FileChange> files = draft.take(file -> added.contains(file.node()) && !file.isOnSharedStorage());
		List<String> nodes = FileChange.nodes(files);
		setUp = nodes.stream().filter(node -> !hasBootedWith(node, files)).toList();
		if (!nodes.isEmpty()) {
			StepBuilder step = draft.step(StepKind.ADD_NODE, "Set up " + WordList.of(nodes));
			if (!setUp.isEmpty()) {
				addFiles(step, setUp, files.stream().filter(file -> setUp.contains(file.node())).toList());
			}
			if (!draft.isSimulated()) {
				step.run(Risk.NONE, nodes, "sh verify.sh --complete");
			}
			step.activated(files);
			Reboot.forget(step, draft.isSimulated() ? List.of() : nodes);
		}
		new RestoreSteps(draft).addFiles(setUp);
	}

	/** Whether an earlier run has set the node up, and has ended with its reboot. */
	private boolean hasBootedWith(String node, List<FileChange> files) {
		return Reboot.hasHappened(draft.node(node), Reboot.FOR_SET_UP)
				&& files.stream().filter(file -> file.node().equals(node)).allMatch(FileChange::isWritten);
	}

	private void addFiles(StepBuilder step, List<String> nodes, List<FileChange> files) {
		StopNode.addOnBlankNodes(draft, step, nodes);
		Reboot.forget(step, draft.isSimulated() ? List.of() : nodes);
		work.addTo(step, BuildStep.Phase.BEFORE_FILES, nodes);
		// The newest CIB wins when a node joins, even one from another cluster.
		step.run(Risk.NONE, nodes, "for file in /var/lib/pacemaker/cib/cib*; "
				+ "do [ ! -f \"$file\" ] || mv --backup=numbered \"$file\" /var/lib/pacemaker/; done");
		step.install(files, "--older");
		if (draft.isSimulated()) {
			step.run(Risk.NONE, nodes, "systemctl daemon-reload");
			new ReloadFirewall(draft).addLoad(step, nodes.stream()
					.filter(node -> draft.design().file(node, ReloadFirewall.NFTABLES).isPresent()).toList());
		} else {
			addFirstBoot(step, nodes);
		}
	}

	void addAuthentication() {
		if (!added.isEmpty() && !draft.isSimulated() && draft.cluster().bootServices().startsAtBoot("pcsd")) {
			draft.step(StepKind.SYSTEM, "Authenticate pcs").add(new PcsAuthentication(added, all, unames(added)))
					.outlastsRollback("the logins of pcs")
					.note(draft.isOffline() ? "Use the same password everywhere."
							: "The user hacluster gets a random password on " + WordList.of(added)
							+ ", which is not kept.");
		}
	}

	private void addFirstBoot(StepBuilder step, List<String> nodes) {
		work.addTo(step, BuildStep.Phase.BEFORE_REBOOT, nodes);
		for (BuildStep network : BuildSteps.of(draft.cluster()).in(BuildStep.Phase.BEFORE_REBOOT)) {
			step.note(network.handling() == BuildStep.Handling.RUN
					? "The installer's network settings are set aside, and the machine reboots with the design's. "
							+ "You must be able to reach it then."
					: "The machine keeps its own network settings. They must not cover the NICs that the design "
							+ "configures.");
		}
		step.run(Risk.SERVICES, nodes, "sh steps/" + Procedure.BOOT_SERVICES);
		Reboot.addForFiles(draft, step, nodes, Optional.of(Reboot.FOR_SET_UP));
	}

	private List<String> unames(List<String> nodes) {
		return nodes.stream().map(name -> draft.design().node(name).orElseThrow().uname().value()).toList();
	}

	void addKeys() {
		for (KeyFile key : draft.design().keyFiles()) {
			String path = key.path().value();
			List<String> holders = draft.members().stream().filter(node -> draft.node(node).key(path).isPresent())
					.toList();
			if (holders.stream().map(node -> draft.node(node).key(path)).distinct().count() > 1) {
				draft.refuse(RefusalCode.NOT_READY, WordList.of(holders) + " do not have the same " + path
						+ ". Copy the right one to all of them.");
			}
			if (holders.size() < all.size() && !new RestoreSteps(draft).brings(path)) {
				String source = holders.isEmpty() ? all.getFirst() : holders.getFirst();
				StepBuilder step = draft.step(StepKind.SYSTEM, (holders.isEmpty() ? "Create " : "Copy ") + path)
						.outlastsRollback(path);
				if (holders.isEmpty()) {
					String file = quote(path);
					step.run(Risk.NONE, List.of(source), "[ -s " + file + " ] || (mkdir -p \"$(dirname " + file
							+ ")\" && umask 077 && head -c " + key.bytes() + " /dev/urandom > " + file + ".new && mv "
							+ file + ".new " + file + ")");
				}
				step.add(new NodeCopy(path, source,
						all.stream().filter(node -> !node.equals(source) && !holders.contains(node)).toList()));
			}
		}
	}

	/** Runs what apply can, and then checks what needs a person. */
	void addBuildSteps() {
		boolean hadSbd = draft.previous().map(p -> Sbd.isUsed(p.cluster())).orElse(Sbd.isUsed(draft.cluster()));
		// It may have been turned on by hand, or have been unknown to the last design.
		boolean runsAsDesigned = Sbd.isUsed(draft.cluster()) && draft.members().stream()
				.allMatch(node -> draft.node(node).sbd().filter(SbdState::isRunning).isPresent());
		if (!draft.isBuild() && hadSbd != Sbd.isUsed(draft.cluster()) && !runsAsDesigned) {
			draft.refuseOnRealNodes("SBD is not turned on or off by apply, since a mistake makes the nodes reset "
					+ "themselves. Follow \"SBD\" in the runbook, or run \"pcs stonith sbd disable\", and install the "
					+ "bundle by hand.");
		}
		if (draft.isSimulated() || !draft.design().manages(ManagedPart.SYSTEM)) {
			return;
		}
		work.addSteps();
		QuorumCertificates.add(draft, setUp);
		addChecks(work.checks(false));
	}

	void addChecksAfterRestarts() {
		if (!draft.isSimulated() && draft.design().manages(ManagedPart.SYSTEM)) {
			addChecks(work.checks(true));
		}
	}

	private void addChecks(Map<Action, String> checks) {
		if (!checks.isEmpty()) {
			checks.keySet().forEach(draft.step(StepKind.CHECK, "Check what is set up by hand")
					.note((draft.isOffline() ? "Go on only if" : "Apply stops here unless")
							+ " this work in the runbook is done: " + WordList.of(checks.values()
							.stream().distinct().map(section -> "\"" + section + "\"").toList()) + ".")::add);
		}
	}

	static String runbook(String section) {
		return "Follow \"" + section + "\" in the runbook, then apply again.";
	}
}
