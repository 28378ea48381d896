package org.clusterwright.model.stack.pacemaker;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.ServicePrograms;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.linux.Multipath;

/** The units that a node starts at boot. Whatever Pacemaker manages stays disabled. */
final class SystemdUnits implements BootServices {
	private static final String MANAGED = "Pacemaker starts it.";

	private final EffectiveCluster cluster;
	private final Distribution distribution;
	private final Map<String, Service> units = new LinkedHashMap<>();

	SystemdUnits(EffectiveCluster cluster, Distribution distribution) {
		this.cluster = cluster;
		this.distribution = distribution;
		system();
		storage();
		membership();
		programs();
		MailAlerts.of(cluster).ifPresent(a -> add("postfix", usual(true), "It sends Pacemaker's alerts.", true));
	}

	@Override
	public List<Service> of(EffectiveNode node) {
		return List.copyOf(units.values());
	}

	@Override
	public boolean startsAtBoot(String service) {
		return units.values().stream().anyMatch(u -> u.name().equalsIgnoreCase(service) && u.on().value());
	}

	@Override
	public boolean startsStorage(EffectiveNode node) {
		return false;
	}

	@Override
	public boolean needsMultipath() {
		return Multipath.isNeeded(cluster);
	}

	private void system() {
		if (!cluster.networks().all().isEmpty()) {
			if (!NetworkOwner.isAllExternal(cluster.design())
					&& cluster.serves(ManagedPart.BOOT, ManagedPart.NETWORK)) {
				add(distribution.network().unit(), usual(true), "", false);
			}
			if (cluster.firewall().managed().value() && cluster.serves(ManagedPart.BOOT, ManagedPart.FIREWALL)) {
				add(distribution.choose("firewalld", "nftables"), usual(true), "", false);
			}
		}
		if (cluster.serves(ManagedPart.BOOT, ManagedPart.CLOCK)) {
			add(distribution.choose("chronyd", "chrony"), usual(true), "Logs from different nodes only line up if their clocks agree.", true);
		}
		add("pcsd", usual(true), "pcs reaches the other nodes through it.", true);
		if (!cluster.guests().all().isEmpty()) {
			add(distribution.choose("virtqemud", "libvirtd"), usual(true), "", true);
			add("libvirt-guests", usual(false), "It would start and stop guests behind Pacemaker's back.", false);
		}
	}

	private void storage() {
		if (needsMultipath()) {
			add("multipathd", usual(true), "It provides the shared disk's device.", true);
		}
		cluster.replication().design().ifPresent(d -> add("drbd", usual(false), MANAGED, false));
		if (Locking.isNeeded(cluster)) {
			add("dlm", usual(false), MANAGED, false);
		}
		if (Locking.runsVolumeLocks(cluster)) {
			Stream.of("lvmlockd", "lvmlocks").forEach(u -> add(u, usual(false), MANAGED, false));
		}
	}

	private void membership() {
		Effective<Boolean> pacemaker = chosen("pacemaker").orElseGet(() -> usual(false));
		// pacemaker.service requires corosync.service.
		Effective<Boolean> corosync = pacemaker.value() ? pacemaker : chosen("corosync").orElseGet(() -> usual(false));
		add("corosync", corosync, corosync.value() ? "" : "A fenced node should not rejoin until someone has checked it.", false);
		QuorumDevice.of(cluster).ifPresent(d -> add("corosync-qdevice", corosync, "", false));
		add("pacemaker", pacemaker, "", false);
	}

	/** A daemon that one resource starts must not run at boot just because another one needs it. */
	private void programs() {
		for (ServicePrograms.Used used : cluster.servicePrograms().all().stream().sorted(Comparator.comparing(ServicePrograms.Used::mustRun)).toList()) {
			String unit = used.program().script();
			used.program().beside().forEach(b -> add(b, new Effective<>(true, used.origin()), unit + " needs it.", true));
			if (!unit.equals("clvmd")) {
				add(unit, new Effective<>(used.mustRun(), used.origin()), used.mustRun() ? "A cluster service needs it running." : MANAGED, used.mustRun());
			}
			if (unit.equals("postfix@-")) {
				// Debian enables postfix.service, which wants this instance.
				add("postfix", new Effective<>(false, used.origin()), "It would start " + unit + " on every node.",
						false);
			}
		}
		cluster.stack().agentNeeds(cluster).stream().filter(agent -> distribution.family() == PackageFamily.DEBIAN && !distribution.packagesFor(agent.agent()).isEmpty())
				.forEach(agent -> agent.values("unit").forEach(unit -> add(unit.value(), new Effective<>(false, agent.origin()), MANAGED, false)));
		if (units.containsKey("smbd")) {
			add("nmbd", usual(false), "Every node would announce the same NetBIOS name.", false);
		}
	}

	private void add(String unit, Effective<Boolean> on, String reason, boolean now) {
		units.putIfAbsent(unit, new Service(unit, on, reason, now));
	}

	private Optional<Effective<Boolean>> chosen(String unit) {
		return Statements.section(cluster.design(), "boot-services").flatMap(s -> Settings.flag(s, unit));
	}

	private Effective<Boolean> usual(boolean on) {
		return Effective.byDefault(on, cluster.design(), "Clusterwright: Pacemaker starts the storage, and an administrator starts the cluster");
	}
}
