package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Commands;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.netplan.NetplanFile;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.KernelModules;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.text.WordList;

/** The steps that take a freshly installed machine to where it can start the cluster; and packages and keys for all. */
final class NodeSetup {
	private static final String INTERFACES = "/etc/network/interfaces";
	private static final String CERTIFICATES = "/etc/corosync/qdevice/net/nssdb";
	/** Debian would start a package's services at once, beside Pacemaker. */
	private static final String POLICY = "/usr/sbin/policy-rc.d";

	private final Draft draft;
	private final List<String> all;
	private final List<String> added;
	private final boolean isDebian;

	NodeSetup(Draft draft) {
		this.draft = draft;
		all = draft.design().nodeNames();
		added = draft.newNodes();
		isDebian = draft.cluster().stack().packaging().format() == Packaging.Format.DEB;
	}

	static List<String> missingPackages(Draft draft, String node) {
		Set<String> installed = draft.node(node).packages().ifKnown().orElse(Map.of()).keySet();
		return draft.cluster().packages().stream().map(RequiredPackage::name)
				.filter(name -> !draft.isSimulated() && !draft.state().skips(Skip.PACKAGES))
				.filter(name -> !installed.contains(name)).toList();
	}

	void addPackages() {
		Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
		all.forEach(node -> nodes.computeIfAbsent(missingPackages(draft, node), k -> new ArrayList<>()).add(node));
		nodes.remove(List.of());
		if (nodes.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.PACKAGES, "Install packages");
		nodes.forEach((packages, where) -> {
			step.show("packages on " + WordList.of(where), "", String.join(" ", packages));
			if (isDebian) {
				step.run(where, "apt-get -qq update", "([ -e " + POLICY + " ] || { trap 'rm -f " + POLICY + "' EXIT; "
						+ "printf '#!/bin/sh\\nexit 101\\n' > " + POLICY + "; chmod 755 " + POLICY + "; }; "
						+ "DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -qy -o "
						+ "Dpkg::Options::=--force-confold install " + Scripts.words(packages) + ")");
			} else {
				step.run(where, "dnf -y install " + Scripts.words(packages));
			}
		});
		step.note("The nodes must reach the repositories that \"Packages\" in the runbook names.");
	}

	void addNewNodes() {
		List<FileChange> files = draft.take(file -> added.contains(file.node()) && !file.isOnSharedStorage());
		List<String> nodes = FileChange.nodes(files);
		if (!nodes.isEmpty()) {
			StepBuilder step = draft.step(StepKind.ADD_NODE, "Set up " + WordList.of(nodes));
			ClusterStop.onBlankNodes(draft, step, nodes);
			if (isDebian && !draft.isSimulated()) {
				step.run(nodes, "! { grep -qs 'cluster_name: debian' " + CorosyncSettings.PATH + " && grep -q "
						+ "'ring0_addr: 127.0.0.1' " + CorosyncSettings.PATH + "; } || pcs cluster destroy");
			}
			// The newest CIB wins when a node joins, even one from another cluster.
			step.run(nodes, "for file in /var/lib/pacemaker/cib/cib*; "
					+ "do [ ! -f \"$file\" ] || mv --backup=numbered \"$file\" /var/lib/pacemaker/; done");
			if (draft.cluster().packages().stream().anyMatch(p -> p.name().equals("lvm2-lockd"))
					&& !draft.isSimulated()) {
				step.run(nodes, "systemctl stop lvmlocks lvmlockd");
			}
			step.install(files, "--older");
			if (draft.isSimulated()) {
				step.run(nodes, "systemctl daemon-reload", "[ ! -f /etc/nftables.conf ] || nft -f /etc/nftables.conf");
			} else {
				addFirstBoot(step, nodes);
			}
			step.activated(files);
		}
		if (!added.isEmpty() && !draft.isSimulated() && draft.cluster().bootServices().startsAtBoot("pcsd")) {
			draft.step(StepKind.SYSTEM, "Authenticate pcs").add(new PcsAuthentication(added, all, unames(added)))
					.note(draft.isOffline() ? "Use the same password everywhere."
							: "The user hacluster gets a random password on " + WordList.of(added)
							+ ", which is not kept.");
		}
	}

	private void addFirstBoot(StepBuilder step, List<String> nodes) {
		// What a node has is not set aside if it also configures a network that the design leaves alone.
		boolean shared = draft.cluster().networks().all().stream().anyMatch(n -> NetworkOwner.isExternal(n.design()));
		if (shared && !NetworkOwner.isAllExternal(draft.cluster().design())) {
			step.note("The machine keeps its own network settings. They must not cover the NICs that the design "
					+ "configures.");
		}
		List<String> managed = nodes.stream().filter(node -> !shared).filter(node -> draft.design().files(node).stream()
				.anyMatch(file -> Design.target(file)
						.matches("/etc/(network/interfaces\\.d|netplan|NetworkManager)/.*")))
				.toList();
		if (Distribution.of(draft.cluster().stack().name()).network() instanceof Netplan) {
			step.run(managed, NetplanFile.SET_ASIDE);
		} else if (isDebian) {
			String own = "'source " + INTERFACES + ".d/*\\nauto lo\\niface lo inet loopback\\n'";
			step.run(managed.stream().filter(node -> draft.design().file(node, INTERFACES).isEmpty()).toList(),
					"printf " + own + " | cmp -s - " + INTERFACES + " || { mv --backup=numbered " + INTERFACES + " "
							+ INTERFACES + ".before-cluster && printf " + own + " > " + INTERFACES + "; }");
		} else {
			String profiles = "/etc/NetworkManager/system-connections";
			step.run(managed, "mkdir -p " + profiles + ".before-cluster", "for file in " + profiles
					+ "/*; do [ -e \"files$file\" ] || mv --backup=numbered \"$file\" " + profiles
					+ ".before-cluster; done");
			step.run(nodes, "mkdir -p /var/log/journal");
		}
		if (!managed.isEmpty()) {
			step.note("The installer's network settings are set aside, and the machine reboots with the design's. "
					+ "You must be able to reach it then.");
		}
		step.run(nodes, "sh steps/" + Procedure.BOOT_SERVICES);
		step.run(nodes.stream().filter(node -> draft.design().step(node, Procedure.SCTP).isPresent()).toList(),
				"sh steps/" + Procedure.SCTP);
		Reboot.add(draft, step, nodes);
		step.run(nodes, "sh verify.sh --complete");
	}

	private List<String> unames(List<String> nodes) {
		return nodes.stream().map(name -> draft.design().node(name).orElseThrow().uname().value()).toList();
	}

	void addKeys() {
		for (KeyFile key : draft.cluster().keyFiles()) {
			String path = key.path().value();
			List<String> holders = draft.members().stream().filter(node -> draft.node(node).key(path).isPresent())
					.toList();
			if (holders.stream().map(node -> draft.node(node).key(path)).distinct().count() > 1) {
				draft.refuse(WordList.of(holders) + " do not have the same " + path
						+ ". Copy the right one to all of them.");
			}
			if (holders.size() < all.size()) {
				String source = holders.isEmpty() ? all.getFirst() : holders.getFirst();
				StepBuilder step = draft.step(StepKind.SYSTEM, (holders.isEmpty() ? "Create " : "Copy ") + path);
				if (holders.isEmpty()) {
					String file = quote(path);
					step.run(List.of(source), "[ -s " + file + " ] || (mkdir -p \"$(dirname " + file
							+ ")\" && umask 077 && head -c " + key.bytes() + " /dev/urandom > " + file + ".new && mv "
							+ file + ".new " + file + ")");
				}
				step.add(new NodeCopy(path, source,
						all.stream().filter(node -> !node.equals(source) && !holders.contains(node)).toList()));
			}
		}
	}

	/** What needs a person, or a host that is no node. Apply checks that it has been done. */
	void addRequirements() {
		boolean hadSbd = draft.previous().map(p -> Sbd.isUsed(p.cluster())).orElse(Sbd.isUsed(draft.cluster()));
		if (!draft.isBuild() && hadSbd != Sbd.isUsed(draft.cluster())) {
			draft.refuseOnRealNodes("SBD is not turned on or off by apply, since a mistake makes the nodes reset "
					+ "themselves. Follow \"SBD\" in the runbook, or run \"pcs stonith sbd disable\", and install the "
					+ "bundle by hand.");
		}
		if (draft.isSimulated()) {
			return;
		}
		List<Action> checks = new ArrayList<>();
		addCertificates(checks);
		List<String> modules = KernelModules.optional(draft.cluster());
		boolean needsOthers = draft.previous().filter(p -> !KernelModules.optional(p.cluster()).containsAll(modules))
				.isPresent();
		if (!modules.isEmpty() && (needsOthers || !added.isEmpty())) {
			checks.add(new Commands.Require(needsOthers ? all : added, KernelModules.check(modules),
					runbook(KernelModules.SECTION)));
		}
		if (!added.isEmpty()) {
			if (Sbd.isUsed(draft.cluster())) {
				checks.add(new Commands.Require(added, "systemctl --quiet is-enabled sbd", runbook("SBD")));
			}
			if (all.size() > 1 && draft.cluster().services().all().stream().anyMatch(EffectiveService::isVm)) {
				draft.note("Guests migrate only after \"" + Headings.SSH
						+ "\" in the runbook; until then they restart.");
			}
		}
		if (!checks.isEmpty()) {
			checks.forEach(draft.step(StepKind.CHECK, "Check what is set up by hand")::add);
		}
	}

	private void addCertificates(List<Action> checks) {
		CorosyncSettings wanted = CorosyncSettings.parse(draft.design().text(all.getFirst(), CorosyncSettings.PATH));
		List<String> lacking = all.stream().filter(node -> draft.node(node).fact("qdevice-certificates").isEmpty())
				.toList();
		if (wanted.hasQuorumDevice() && !wanted.get("quorum.device.net.tls").equals("off") && !lacking.isEmpty()) {
			checks.add(all.stream().filter(node -> !lacking.contains(node)).findFirst()
					.<Action>map(source -> new NodeCopy(CERTIFICATES, source, lacking))
					.orElse(new Commands.Require(lacking, "test -d " + CERTIFICATES, runbook("The quorum device"))));
		}
	}

	private static String runbook(String section) {
		return "Follow \"" + section + "\" in the runbook, then apply again.";
	}
}
