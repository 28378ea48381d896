package org.clusterwright.formats.services;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;

/** What must be right before the cluster first starts: what a node starts when it boots and in which order, the password of ricci, and the cluster's keys. */
public final class ServiceSteps implements NativeFormat {

	private static final String AT_BOOT = """
			missing=
			at_boot() { # init script, on or off, now
				if [ ! -x "/etc/init.d/$1" ]; then
					[ "$2" = off ] || missing="$missing $1"
					return 0
				fi
				chkconfig "$1" "$2"
				say "$1 $2"
				case $2${3:-} in
				onnow) service "$1" status >/dev/null 2>&1 || service "$1" start ;;
				offnow) ! service "$1" status >/dev/null 2>&1 || service "$1" stop ;;
				esac
			}
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			files.add(boot(cluster, node));
			files.add(ricci(cluster, node));
		}
		files.addAll(BootOrder.of(cluster));
		files.addAll(KeySteps.of(cluster));
		return files;
	}

	private static NativeFile boot(EffectiveCluster cluster, EffectiveNode node) {
		Origin fixed = new Origin.Default(cluster.design(), "chkconfig(8)");
		StepScript script = StepScript.beforeRenaming(node, fixed, List.of("Sets which services start at boot, and starts those that the cluster relies on.",
				"It does not start or stop the network, the cluster or its storage. Services that are not installed are listed at the end."));
		script.out().put(fixed, AT_BOOT);
		for (BootServices.Service service : cluster.bootServices().of(node)) {
			Effective<Boolean> on = service.on();
			if (!service.reason().isEmpty()) {
				script.out().put(on.origin(), "# ").line(on.origin(), ShellWords.comment(service.reason()));
			}
			script.out().put(on.origin(), "at_boot ").put(on.origin(), ShellWords.quote(service.name()))
					.put(on.origin(), on.value() ? " on" : " off").line(on.origin(), service.now() ? " now" : "");
		}
		script.line("[ -z \"$missing\" ] || die \"not installed:$missing. The others are set; install these and run it again\"");
		return script.finish(Procedure.BOOT_SERVICES);
	}

	private static NativeFile ricci(EffectiveCluster cluster, EffectiveNode node) {
		Origin fixed = new Origin.Default(cluster.design(), "ricci(8)");
		StepScript script = new StepScript(node, fixed,
				List.of("Sets the ricci user's password and starts ricci, which cman_tool version -r and ccs use to send cluster.conf", "to the other nodes."),
				"ricci's current password.");
		script.line("id ricci >/dev/null || die \"ricci is not installed: yum install ricci\"");
		script.line("confirm 'This sets a new password for the user ricci.'");
		script.line("passwd ricci");
		script.line("chkconfig ricci on");
		script.line("service ricci start");
		return script.finish(Procedure.RICCI);
	}
}
