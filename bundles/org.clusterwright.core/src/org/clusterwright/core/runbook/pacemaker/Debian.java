package org.clusterwright.core.runbook.pacemaker;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.WorkloadSteps;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.model.values.IpVersion;

/** Debian and its relatives: apt, nftables, and packages that start their services when they are installed. */
record Debian(Distribution release) implements SystemdLinux {
	@Override
	public String title() {
		return release.title();
	}

	@Override
	public void prepare(RunbookCluster site, DocumentBuilder out) {
		SystemdLinux.clocks(site, out, "/etc/chrony/chrony.conf", "chrony");
		if (release.has(Trait.RESTARTS_AFTER_UPDATES)) {
			UbuntuText.updates(out);
		}
	}

	@Override
	public Optional<FirewallRules> firewall(IpVersion version) {
		return Optional.of(new FirewallRules("/etc/nftables.conf", "systemctl reload-or-restart nftables && nft list ruleset")).filter(r -> version == IpVersion.V4);
	}

	@Override
	public String installQnetd() {
		return "apt install corosync-qnetd\nsystemctl enable --now corosync-qnetd";
	}

	@Override
	public String update() {
		return "apt update\napt full-upgrade";
	}

	@Override
	public List<CibSyntax> shells() {
		return List.of(new PcsSyntax(), new CrmSyntax());
	}

	@Override
	public String postgresData() {
		return release.postgresData();
	}

	@Override
	public List<String> initPostgres(String data, String mountPoint) {
		return List.of("runuser -u postgres -- " + release.postgresPrograms() + "/" + INITDB + data);
	}

	@Override
	public void preparePostgresReplication(RunbookCluster site, DocumentBuilder out, List<EffectiveNode> nodes) {
		BuildSteps.of(site.cluster()).find(WorkloadSteps.PGSQL_AGENT).ifPresent(new BuildStepText(site, out)::write);
	}

	@Override
	public boolean hasSelinux() {
		return false;
	}

	@Override
	public boolean opensSshToAll() {
		return true;
	}

	/** nfsnotify looks in statd/, as on Red Hat's systems, but Debian's statd keeps its records one level up. */
	@Override
	public List<String> prepareNfsState(String directory) {
		return List.of("mkdir -p " + directory, "ln -s . " + directory + "/statd");
	}
}
