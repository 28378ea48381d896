package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.Volumes;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** DRBD's resources: hosts, numbers, addresses and disks, as drbdadm and the cluster's other programs allow them. */
public class DrbdChecks extends DslChecks {
	@Check
	public void thereIsOneBlock(Cluster cluster) {
		Statements.all(cluster, Drbd.class).stream().skip(1).forEach(d -> report(Code.DRBD_TWICE, d, null));
	}

	@Check
	public void fileIsOneOfDrbds(Setting setting) {
		if (DrbdFiles.KEY.equals(setting.getKey()) && (setting.eContainer() instanceof Drbd || setting.eContainer() instanceof DrbdResource)
				&& setting.getValues().stream().map(Settings::text).anyMatch(path -> path.startsWith("/") && !DrbdFiles.isAllowed(path))) {
			report(Code.BAD_VALUE, setting, Literals.SETTING__VALUES, Arg.of("parameter", DrbdFiles.KEY), "it must be /etc/drbd.conf or a file in /etc/drbd.d");
		}
	}

	@Check
	public void nameSuitsDrbd(DrbdResource resource) {
		String name = resource.getName();
		if (name == null) {
			return;
		}
		if (name.equals("all")) {
			report(Code.DRBD_NAME, resource, Literals.NAMED__NAME, name, "drbdadm uses that name for all resources");
		} else if (name.matches("minor-.*")) {
			report(Code.DRBD_NAME, resource, Literals.NAMED__NAME, name, "drbdadm would read it as a minor number");
		} else if (!name.matches("[A-Za-z0-9_.-]*")) {
			report(Code.DRBD_NAME, resource, Literals.NAMED__NAME, name, "use only letters, digits, _ . and -");
		}
	}

	@Check
	public void resourceHasItsHosts(DrbdResource resource) {
		String name = String.valueOf(resource.getName());
		Set<Node> seen = new HashSet<>();
		for (int i = 0; i < resource.getHosts().size(); i++) {
			Node node = resource.getHosts().get(i);
			if (!node.eIsProxy() && !seen.add(node)) {
				reportAt(Code.DRBD_HOST_TWICE, resource, Literals.DRBD_RESOURCE__HOSTS, i, name, node.getName());
			}
		}
		int nodes = effective(resource).nodes().size();
		DrbdDialect dialect = effective(resource).replication().dialect();
		int most = dialect.hosts();
		if (resource.getHosts().isEmpty() && (nodes < 2 || nodes > most)) {
			report(Code.DRBD_BETWEEN, resource, Literals.NAMED__NAME, nodes, name);
		} else if (!resource.getHosts().isEmpty() && (resource.getHosts().size() < 2 || resource.getHosts().size() > most)) {
			report(Code.DRBD_HOSTS, resource, Literals.DRBD_RESOURCE__HOSTS, name, resource.getHosts().size(), dialect.version(), most == 2 ? "exactly two" : "2 to " + most);
		}
		Optional<ReplicatedResource> planned = planned(resource);
		for (DrbdPeer peer : Statements.all(resource, DrbdPeer.class)) {
			boolean host = planned.isEmpty() || peer.getNode() == null || planned.get().hosts().stream().anyMatch(h -> h.node().design() == peer.getNode());
			if (!host && !planned.get().hosts().isEmpty()) {
				report(Code.DRBD_PEER_NOT_HOST, peer, Literals.DRBD_PEER__NODE, name, peer.getNode().getName());
			}
		}
	}

	@Check
	public void volumesArePossible(DrbdVolume volume) {
		if (!effective(volume).replication().dialect().volumes()) {
			report(Code.DRBD_VOLUMES, volume, Literals.DRBD_VOLUME__NUMBER, volume.getNumber());
		}
	}

	@Check
	public void hostsHaveDiskAndAddress(DrbdResource resource) {
		planned(resource).ifPresent(r -> {
			boolean mayBeDiskless = effective(resource).replication().dialect().hasMesh() && !r.volume().copies().isEmpty();
			Optional<ReplicaDisk> bare = r.volume().disks().stream().filter(d -> d.disk().isEmpty() && !(d.host().isDiskless() && mayBeDiskless)).findFirst();
			bare.ifPresent(d -> report(Code.DRBD_NO_DISK, resource, Literals.NAMED__NAME, r.name().value(), d.host().node().name().value()));
			Optional<ReplicaHost> mute = r.hosts().stream().filter(h -> h.address().isEmpty()).findFirst();
			mute.ifPresent(h -> report(Code.DRBD_NO_ADDRESS, resource, Literals.NAMED__NAME, r.name().value(), h.node().name().value()));
			metaDisks(r);
		});
	}

	private void metaDisks(ReplicatedResource resource) {
		Set<EObject> reported = new HashSet<>();
		for (ReplicaVolume volume : resource.volumes()) {
			for (ReplicaDisk disk : volume.disks()) {
				EObject place = disk.metaDisk().origin().element();
				boolean owned = disk.metaDisk().isSet() && !(place.eContainer() instanceof Drbd && resource != effective(place).replication().resources().get(0));
				if (owned && !disk.metaDisk().value().matches("internal|/dev/[A-Za-z0-9_./:+-]+( ?\\[[0-9]{1,3}\\])?") && reported.add(place)) {
					report(Code.DRBD_META_DISK, place, Literals.SETTING__VALUES, disk.metaDisk().value());
				}
			}
		}
	}

	@Check
	public void numbersAndDevicesAreUnique(Drbd drbd) {
		Replication replication = effective(drbd).replication();
		if (replication.design().orElse(null) != drbd) {
			return;
		}
		Map<Long, ReplicatedResource> minors = new HashMap<>();
		Map<String, ReplicatedResource> devices = new HashMap<>();
		long room = replication.minorCount();
		for (ReplicatedResource resource : replication.resources()) {
			for (ReplicaVolume volume : resource.volumes()) {
				ReplicatedResource first = minors.putIfAbsent(volume.minor().value(), resource);
				ReplicatedResource same = devices.putIfAbsent(volume.device().value(), resource);
				if (first != null) {
					reportValue(Code.DRBD_MINOR_TWICE, volume.minor(), resource, volume.minor().value(), first.name().value(), resource.name().value());
				} else if (same != null) {
					reportValue(Code.DRBD_DEVICE_TWICE, volume.device(), resource, volume.device().value(), same.name().value(), resource.name().value());
				}
				if (volume.minor().value() >= room) {
					reportValue(Code.DRBD_MINOR_COUNT, volume.minor(), resource, volume.minor().value(), room, room - 1);
				}
				if (same == null && !volume.device().value().matches("/dev/drbd(_[A-Za-z0-9_-]*|0*" + volume.minor().value() + ")")) {
					reportValue(Code.DRBD_DEVICE, volume.device(), resource, volume.device().value(), String.valueOf(volume.minor().value()));
				}
			}
		}
		ports(replication);
	}

	private void ports(Replication replication) {
		Map<String, ReplicatedResource> ends = new HashMap<>();
		for (ReplicatedResource resource : replication.resources()) {
			Set<EObject> reported = new HashSet<>();
			for (ReplicaHost host : resource.hosts()) {
				long port = host.port().value();
				EObject place = element(host.port(), resource);
				Optional<String> owner = port > 65535 ? Optional.empty() : effective(resource.design()).stack().portOwner((int) port);
				if (port > 65535 && reported.add(place)) {
					reportValue(Code.DRBD_PORT_RANGE, host.port(), resource, port);
				} else if (owner.isPresent() && reported.add(place)) {
					reportValue(Code.DRBD_PORT_RESERVED, host.port(), resource, port, owner.get());
				}
				if (host.address().isEmpty()) {
					continue;
				}
				String end = host.address().get().value() + ":" + port;
				ReplicatedResource other = ends.putIfAbsent(end, resource);
				if (other != null && other != resource && reported.add(place)) {
					reportValue(Code.DRBD_PORT_TWICE, host.port(), resource, host.node().name().value(), end, other.name().value(), resource.name().value());
				}
			}
		}
	}

	private Optional<ReplicatedResource> planned(DrbdResource resource) {
		return effective(resource).replication().resource(resource);
	}

	/** At the setting that says the value, else at the resource's name. */
	private void reportValue(Code code, Effective<?> value, ReplicatedResource resource, Object... args) {
		EObject element = element(value, resource);
		EStructuralFeature feature = element instanceof Setting ? Literals.SETTING__VALUES : Literals.NAMED__NAME;
		report(code, element, feature, args);
	}

	private static EObject element(Effective<?> value, ReplicatedResource resource) {
		return value.origin() instanceof Origin.Set set && set.element() instanceof Setting ? set.element() : resource.design();
	}

	@Check
	public void backingVolumesExist(DrbdResource design) {
		EffectiveCluster cluster = effective(design);
		// Such designs have always generated on rhcs3, and their volumes may have been made by hand.
		Severity severity = cluster.stack().name().family() == StackFamily.RHCS ? Severity.WARNING : Severity.ERROR;
		cluster.replication().resource(design).stream().flatMap(resource -> resource.volumes().stream())
				.flatMap(volume -> volume.disks().stream()).flatMap(disk -> disk.disk().stream()).distinct()
				.filter(disk -> isMissingVolume(cluster.volumes(), disk.value()))
				.forEach(disk -> reportValue(Code.DRBD_BACKING_VOLUME, severity, disk, design, disk.value()));
	}

	/** The system's group may have volumes that the design does not list. */
	private static boolean isMissingVolume(Volumes volumes, String path) {
		return volumes.groups().stream().filter(g -> path.startsWith("/dev/" + g.name().value() + "/"))
				.anyMatch(g -> !g.local() || volumes.at(path).isEmpty() && !volumes.isInstalled(g));
	}
}
