package org.clusterwright.core.runbook.pacemaker;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.values.IpVersion;

/** RHEL 9 and later, and their rebuilds: dnf, firewalld, SELinux. */
record El9(Distribution release) implements SystemdLinux {
	@Override
	public String title() {
		return release.title() + " (RHEL, AlmaLinux or Rocky Linux " + release.release() + ")";
	}

	@Override
	public void prepare(RunbookCluster site, DocumentBuilder out) {
		SystemdLinux.clocks(site, out, "/etc/chrony.conf", "chronyd");
	}

	@Override
	public Optional<FirewallRules> firewall(IpVersion version) {
		return Optional.of(new FirewallRules("/etc/firewalld", "firewall-cmd --reload && firewall-cmd --get-active-zones")).filter(r -> version == IpVersion.V4);
	}

	@Override
	public Optional<String> alsoOpens() {
		return Optional.of("Each zone but `replication` also lets its sources use SSH. "
				+ "A zone for a corosync link opens all of firewalld's `high-availability` service to the nodes; "
				+ "`firewall-cmd --info-service=high-availability` lists its ports.");
	}

	@Override
	public String installQnetd() {
		return "# With RHEL, replace the next two commands with:\n"
				+ "# " + SoftwareSteps.subscribe(release, List.of("highavailability")) + "\n"
				+ "dnf install dnf-plugins-core\ndnf config-manager --set-enabled highavailability\n"
				+ "dnf install pcs corosync-qnetd\npcs qdevice setup model net --enable --start\n"
				+ "firewall-cmd --permanent --add-service=high-availability\nfirewall-cmd --reload";
	}

	@Override
	public String update() {
		return "dnf --refresh upgrade";
	}

	@Override
	public List<CibSyntax> shells() {
		return List.of(new PcsSyntax());
	}

	@Override
	public List<String> relabel(String mountPoint) {
		return List.of("restorecon -R " + mountPoint);
	}

	@Override
	public String postgresData() {
		return "/var/lib/pgsql/data";
	}

	@Override
	public List<String> initPostgres(String data, String mountPoint) {
		return List.of("restorecon -R " + mountPoint, "runuser -u postgres -- " + INITDB + data);
	}

	@Override
	public void labelForGuests(RunbookCluster site, DocumentBuilder out, EffectiveMount mount) {
		String point = mount.point().value().replaceFirst("/+$", "");
		if (mount.options().value().contains("context=") || mount.nodes().isEmpty()) {
			return;
		}
		out.text("SELinux keeps guests out of a new file system until it is labeled. Label it before any guest runs; from then on libvirt labels each image itself.");
		out.run(RunbookCluster.on(mount.nodes().getFirst()), "restorecon -R " + ShellWords.quote(point));
	}
}
