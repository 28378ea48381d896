package org.clusterwright.formats.corosync;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.pacemaker.Locking;

/** The step that loads the SCTP module, now and at every boot, if the lock manager needs it. */
public final class SctpStep implements NativeFormat {
	private static final String COMMANDS = """
			modprobe sctp || die "cannot load sctp; nothing was changed. On EL9, install kernel-modules-extra-$(uname -r), and check /etc/modprobe.d for 'install sctp'"
			# systemd does not load a blacklisted module at boot.
			for file in /etc/modprobe.d/*.conf; do
				if grep -qs '^blacklist sctp$' "$file"; then
					sed -i 's/^blacklist sctp$/#&/' "$file"
					say "$file: sctp is no longer blacklisted"
				fi
			done
			say sctp > /etc/modules-load.d/sctp.conf
			say "sctp is loaded, and will be at every boot."
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!Locking.usesSctp(cluster)) {
			return List.of();
		}
		Origin fixed = new Origin.Default(cluster.design(), "modprobe.d(5), modules-load.d(5)");
		StepScript script = StepScript.forNodes(Optional.empty(), cluster.nodes(), fixed, List.of("Loads the SCTP module for dlm, now and at every boot."), "");
		script.out().put(fixed, COMMANDS);
		return List.of(script.finish(Procedure.SCTP));
	}
}
