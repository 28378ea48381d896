package org.clusterwright.formats.systemd;

import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.pacemaker.CibTree;

/**
 * Lets Pacemaker stop the NFS server.
 * <p>
 * The agent ocf:heartbeat:nfsserver stops the unit nfs-server and the daemons that it knows, and then unmounts
 * /var/lib/nfs. If another one has a file open there, the stop fails and the node is fenced. Which ones are left
 * depends on the versions of the agent and nfs-utils, so they are found by their open files. PartOf= would end them
 * only after the agent's call has returned, so the unit waits for them instead.
 */
public final class NfsServerDropIn implements NativeFormat {
	private static final NativePath PATH = new NativePath("/etc/systemd/system/nfs-server.service.d/cluster-stop.conf");
	private static final String TEXT = """
			# If Pacemaker cannot unmount /var/lib/nfs, the node is fenced. So a stop, but not a restart, ends the
			# daemons that still use it, such as nfsdcld and fsidd. While it is mounted, other programs are ended too.
			[Service]
			ExecStopPost=/bin/sh -c 'systemctl list-jobs nfs-server.service | grep -qw restart && exit; \\
			    for signal in TERM 0 0 0 0 KILL KILL KILL; do \\
			        busy=; \\
			        for pid in $$(find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \\
			                -lname /var/lib/nfs -o -lname "/var/lib/nfs/*" 2> /dev/null | cut -d/ -f3 | sort -u); do \\
			            grep -qs /system.slice/ /proc/$$pid/cgroup || mountpoint -q /var/lib/nfs || continue; \\
			            kill -s $$signal $$pid; busy=yes; \\
			        done; \\
			        [ -n "$$busy" ] || break; \\
			        sleep 1; \\
			    done'
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return CibTree.of(cluster).all().filter(NfsServerDropIn::isNfsServer).limit(1)
				.map(server -> file(server.origin())).toList();
	}

	private static boolean isNfsServer(ConfigElement element) {
		return element.value("type").filter("nfsserver"::equals).isPresent();
	}

	private static NativeFile file(Origin origin) {
		TracedWriter out = new TracedWriter();
		out.put(origin, TEXT);
		return new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, out.finish(), Optional.empty());
	}
}
