package org.clusterwright.formats.systemd;

import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;

/** The step that enables and disables a node's systemd units. */
public final class UnitSteps implements NativeFormat {
	private static final String AT_BOOT = """
			missing=
			at_boot() { # unit, on or off, now
				if ! systemctl cat -- "$1" >/dev/null 2>&1; then
					systemctl list-unit-files >/dev/null || die "systemd does not say whether $1 is installed"
					[ "$2" = off ] || missing="$missing $1"
					return 0
				fi
				if [ "$2" = on ]; then verb=enable; else verb=disable; fi
				systemctl --quiet "$verb" ${3:+--now} -- "$1" || die "systemctl $verb ${3:+--now }$1 has failed; see journalctl -u $1"
				say "$1: ${verb}d"
				if [ "$2" = off ] && systemctl --quiet is-active -- "$1"; then
					say "  It is still running. On a new node, reboot or stop it before the cluster first starts."
				fi
			}
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return cluster.nodes().stream().map(n -> step(cluster, n)).toList();
	}

	private static NativeFile step(EffectiveCluster cluster, EffectiveNode node) {
		Origin fixed = new Origin.Default(cluster.design(), "systemctl(1)");
		StepScript script = StepScript.beforeRenaming(node, fixed, List.of("Sets which units start at boot, and starts those that the cluster relies on.",
				"It stops nothing, and does not start the network, the firewall, the cluster or its storage."));
		script.out().put(fixed, AT_BOOT);
		for (BootServices.Service unit : cluster.bootServices().of(node)) {
			script.line(unit.on().origin(), "at_boot " + ShellWords.quote(unit.name()) + (unit.on().value() ? " on" : " off") + (unit.now() ? " now" : "")
					+ (unit.reason().isEmpty() ? "" : " # " + ShellWords.comment(unit.reason())));
		}
		script.line("[ -z \"$missing\" ] || die \"not installed:$missing. Install them and run this script again\"");
		return script.finish(Procedure.BOOT_SERVICES);
	}
}
