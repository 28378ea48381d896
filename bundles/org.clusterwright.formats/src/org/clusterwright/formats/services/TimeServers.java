package org.clusterwright.formats.services;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;

/** The time daemon's configuration, for a design that names its servers. {@code rest} is what the distribution's own file needs besides its pool. */
public record TimeServers(NativePath path, String rest) implements NativeFormat {
	public static final TimeServers NTPD = new TimeServers(new NativePath("/etc/ntp.conf"), """
			driftfile /var/lib/ntp/drift
			restrict default kod nomodify notrap nopeer noquery
			restrict -6 default kod nomodify notrap nopeer noquery
			restrict 127.0.0.1
			restrict -6 ::1
			""");
	public static final TimeServers EL = chrony("/etc/chrony.conf", "drift");
	public static final TimeServers DEBIAN = chrony("/etc/chrony/chrony.conf", "chrony.drift");

	private static TimeServers chrony(String path, String driftFile) {
		return new TimeServers(new NativePath(path), "driftfile /var/lib/chrony/" + driftFile + "\nlogdir /var/log/chrony\nmakestep 1 3\nrtcsync\n");
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<Effective<String>> servers = Settings.list(cluster.design(), "ntp");
		if (servers.isEmpty()) {
			return List.of();
		}
		TracedWriter out = new TracedWriter();
		servers.forEach(s -> out.line(s.origin(), "server " + s.value() + " iburst"));
		out.put(new Origin.Default(cluster.design(), "the distribution's own " + path), rest);
		return List.of(new NativeFile.Whole(path, 0644, NativeSyntax.PLAIN, out.finish(), Optional.empty()));
	}
}
