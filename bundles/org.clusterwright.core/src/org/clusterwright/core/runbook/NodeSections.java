package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.services.TimeZoneStep;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;

/** Sections on the nodes themselves: boot services, keys, SSH, consoles and power. */
public record NodeSections(RunbookCluster site, DocumentBuilder out) {
	public void bootServices() {
		out.section("Services at boot");
		List<List<String>> rows = new ArrayList<>();
		for (BootServices.Service s : site.cluster().bootServices().of(site.first())) {
			rows.add(List.of(RichText.value(s.name()), s.on().value() ? "on" : "off", RichText.plain(s.reason())));
		}
		out.table(List.of("Service", "At boot", "Reason"), rows);
	}

	/** Follows the step for boot services, the reboot and the loading of the firewall. */
	public void verifySteps() {
		out.text("Check that no step was skipped: this compares the services at boot, the running firewall and the "
				+ "host name with the design. After a reboot, first return to the bundle's directory.");
		out.run(site.onAll(), "sh verify.sh --complete");
		out.check(site.boxes(), "it reports no problems. Otherwise run what it says, and check again");
	}

	public void consoles() {
		if (VirtualMachines.areAll(site)) {
			out.table(List.of("Node", "Hypervisor"), site.nodes().stream().map(n -> List.of(RunbookCluster.code(n),
					site.cluster().hypervisors().of(n).map(h -> RichText.value(h.name())).orElse(RunbookCluster.NOTHING))).toList());
			return;
		}
		List<List<String>> rows = new ArrayList<>();
		site.nodes().forEach(n -> rows.add(List.of(RunbookCluster.code(n), site.cluster().hardware().bmc(n).map(Bmc::getAddress).map(RichText::value).orElse(RunbookCluster.NOTHING), power(n))));
		out.table(List.of("Node", "BMC (remote console)", "Power"), rows);
	}

	/** The names by which the cluster reaches a node to move a guest to it: the node's own, and the one on the migration network. */
	Set<String> names(EffectiveNode node) {
		return migrationNames(site, node);
	}

	public static Set<String> migrationNames(RunbookCluster site, EffectiveNode node) {
		Set<String> names = new LinkedHashSet<>(List.of(node.hostName().value()));
		if (site.cluster().hostNames().network(node, node.uname().value()).isPresent()) {
			names.add(node.uname().value());
		}
		Optional<Effective<String>> fixed = site.cluster().networks().migrationNetwork().flatMap(n -> site.cluster().stack().migrationName(node, n));
		if (fixed.isPresent()) {
			names.add(fixed.get().value());
			return names;
		}
		Placement.guests(site).stream().flatMap(s -> s.parameters().stream()).filter(p -> p.key().replace('_', '-').equals("migration-mapping"))
				.flatMap(p -> List.of(p.value().value().split(",")).stream()).filter(m -> m.startsWith(node.hostName().value() + ":")).forEach(m -> names.add(m.substring(m.indexOf(':') + 1)));
		return names;
	}

	public void keys() {
		for (EffectiveNode node : site.withStep(Procedure.KEYS)) {
			out.section("Key files");
			out.table(List.of("File", "For"), site.cluster().keyFiles().stream().map(k -> List.of(RichText.value(k.path().value()), RichText.plain(k.purpose()))).toList());
			out.text("These keys are random and must be identical on " + site.all() + ". They are not part of any package or bundle. The script creates them and copies them over SSH; it never replaces an existing key.");
			site.cluster().keyFiles().stream().filter(k -> k.outside()).forEach(k -> out.text("A machine outside the cluster reads " + RunbookCluster.code(k.path())
					+ " too. If it already has a key, copy that key here before you run the script. Otherwise copy the new one there afterwards."));
			out.run(RunbookCluster.on(node), "sh steps/" + Procedure.KEYS);
		}
	}

	public void ssh() {
		out.section(Headings.SSH);
		out.text("Live migration runs over SSH as root, with no one there to type a password or accept a host key. "
				+ "Every node needs a key that the others accept, and must know their host keys under every name used for migration.");
		String hosts = site.nodes().stream().map(n -> ShellWords.quote(n.hostName().value())).collect(Collectors.joining(" "));
		out.run(site.onAll(), "test -f /root/.ssh/id_rsa || ssh-keygen -t rsa -N '' -f /root/.ssh/id_rsa\nfor name in " + hosts + "; do ssh-copy-id -i /root/.ssh/id_rsa.pub root@$name; done");
		out.text("Then log in using every name, and answer `yes` to accept each host key. Run this twice:");
		out.run(site.onAll(), "for name in " + site.nodes().stream().flatMap(n -> names(n).stream()).map(ShellWords::quote).collect(Collectors.joining(" ")) + "; do ssh root@$name uname -n; done");
		if (site.system().hasSelinux()) {
			out.text("If you are still asked for a password and SELinux is enabled, relabel the new files: `restorecon -R /root/.ssh`.");
		}
		out.check(site.boxes(), "the second run prints every host name without prompting");
	}

	/** Where a node's power comes from. */
	private String power(EffectiveNode node) {
		List<String> feeds = new ArrayList<>();
		for (Psu psu : Statements.all(node.design(), Psu.class)) {
			if (psu.getPdu() != null) {
				feeds.add(RichText.value(psu.getPdu().getName()) + (psu.getOutlet() == null ? "" : " outlet " + psu.getOutlet()));
			}
		}
		return feeds.isEmpty() ? RunbookCluster.NOTHING : RunbookCluster.listed(feeds);
	}

	/** For a design that sets a time zone. */
	public static String timeZoneSentence(RunbookCluster site) {
		return "Set the time zone to " + RunbookCluster.code(TimeZoneStep.zone(site.cluster()).orElseThrow()) + ".";
	}

	/** Empty unless the design sets a time zone. */
	public static String timeZoneCommands(RunbookCluster site) {
		return site.hasStep(Procedure.TIME_ZONE) ? "sh steps/" + Procedure.TIME_ZONE + "\ndate" : "";
	}
}
