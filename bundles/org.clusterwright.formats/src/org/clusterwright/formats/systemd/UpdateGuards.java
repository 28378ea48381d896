package org.clusterwright.formats.systemd;

import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Trait;

/**
 * Keeps automatic updates from restarting the cluster.
 * <p>
 * Ubuntu's servers install security updates every day. Since 24.04, needrestart then restarts every service that uses
 * an updated library, without asking. Pacemaker takes such a restart for a failure, and one of dlm costs the node.
 */
public final class UpdateGuards implements NativeFormat {
	private static final String NEEDRESTART = """
			# Only list the services that need a restart. Restart them with the node in standby.
			$nrconf{restart} = 'l';
			""";
	private static final String UNATTENDED = """
			// An update of these restarts their daemons. Install it by the runbook, one node at a time.
			Unattended-Upgrade::Package-Blacklist {
				"corosync";
				"dlm-controld";
				"lvm2-lockd";
				"pacemaker";
				"sbd$";
			};
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Distribution distribution = Distribution.of(cluster.stack().name());
		if (!distribution.has(Trait.RESTARTS_AFTER_UPDATES)) {
			return List.of();
		}
		Origin origin = new Origin.Default(cluster.design(), distribution.title() + " updates itself");
		return List.of(file("/etc/needrestart/conf.d/cluster-updates.conf", NEEDRESTART, origin),
				file("/etc/apt/apt.conf.d/51cluster-updates", UNATTENDED, origin));
	}

	private static NativeFile file(String path, String text, Origin origin) {
		return new NativeFile.Whole(new NativePath(path), 0644, NativeSyntax.PLAIN,
				new TracedWriter().put(origin, text).finish(), Optional.empty());
	}
}
