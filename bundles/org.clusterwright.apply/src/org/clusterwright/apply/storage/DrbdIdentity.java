package org.clusterwright.apply.storage;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.apply.state.NodeDrbd;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.values.Address;

/** Compares what identifies a DRBD resource in the design with a node's files: addresses, minors and disks. */
record DrbdIdentity(StorageSite site, ReplicatedResource resource) {
	/** DRBD 9 changes these only by disconnecting. The values are their defaults. */
	static final Map<String, String> CONNECTION_OPTIONS = new TreeMap<>(
			Map.of("transport", "tcp", "load-balance-paths", "no"));

	/** A host's settings in the words of {@link NodeDrbd#hosts}. */
	static Map<String, String> of(ReplicatedResource resource, ReplicaHost host) {
		Map<String, String> settings = new TreeMap<>();
		host.address().ifPresent(address -> settings.put("address", address.value() + " " + host.port().value()));
		for (ReplicaVolume volume : resource.volumes()) {
			Optional<ReplicaDisk> copy = volume.on(host.node());
			settings.put(volume.number() + " minor", String.valueOf(volume.minor().value()));
			settings.put(volume.number() + " backing",
					copy.flatMap(ReplicaDisk::disk).map(Effective::value).orElse(ReplicaHost.NO_DISK));
			settings.put(volume.number() + " meta-disk", copy.flatMap(ReplicaDisk::metaDevice).orElse("internal"));
		}
		return settings;
	}

	/** Whether only options can differ, so that a running resource can be adjusted. */
	boolean compare() {
		boolean isSame = true;
		for (ReplicaHost host : resource.hosts()) {
			NodeDrbd drbd = site.on(host.node()).drbd();
			Map<String, Map<String, String>> installed = drbd.hosts(name());
			if (installed.containsKey(host.name().value())) {
				isSame &= compare(host, installed.get(host.name().value())) & compareConnection(drbd);
			} else {
				refuseTaken(host, drbd);
			}
		}
		return isSame;
	}

	/** A new resource must not get what another one has on the node, even if that one is leaving the design. */
	private void refuseTaken(ReplicaHost host, NodeDrbd drbd) {
		List<String> designed = identities(of(resource, host));
		for (String other : drbd.configuredResources()) {
			identities(drbd.hosts(other).getOrDefault(host.name().value(), Map.of())).stream()
					.filter(designed::contains).findFirst()
					.ifPresent(taken -> site.refuse("The new DRBD resource " + name() + " would get the " + taken
							+ " of " + other + ". Give it another, or remove " + other + " in a change of its own. "
							+ "Apply does not rename a DRBD resource; if you have, give it its old name back."));
		}
	}

	private static List<String> identities(Map<String, String> settings) {
		return settings.entrySet().stream()
				.filter(setting -> !setting.getKey().endsWith("meta-disk") && !setting.getValue().equals("none"))
				.map(setting -> setting.getKey().replaceFirst("^\\d+ ", "").replace("backing", "disk") + " "
						+ setting.getValue()).toList();
	}

	private String name() {
		return resource.name().value();
	}

	private boolean compare(ReplicaHost host, Map<String, String> installed) {
		Map<String, String> designed = of(resource, host);
		if (!volumes(installed).equals(volumes(designed))) {
			site.refuse("The design changes the volumes of the DRBD resource " + name() + ". Apply does not add or "
					+ "remove a volume; add a resource instead.");
			return false;
		}
		List<String> changed = designed.keySet().stream().filter(installed::containsKey)
				.filter(key -> !isEqual(key, installed.get(key), designed.get(key))).toList();
		changed.forEach(key -> differs(host.node(), key, installed.get(key), designed.get(key)));
		return changed.isEmpty();
	}

	private static List<String> volumes(Map<String, String> settings) {
		return settings.keySet().stream().filter(key -> key.endsWith(" minor")).toList();
	}

	private static boolean isEqual(String key, String installed, String designed) {
		if (!key.equals("address")) {
			return installed.equals(designed);
		}
		String[] words = installed.split(" ");
		try {
			return designed.equals(Address.parseAny(words[0]) + " " + words[1]);
		} catch (IllegalArgumentException e) {
			return false;
		}
	}

	private void differs(EffectiveNode node, String key, String installed, String designed) {
		String subject = "The DRBD resource " + name();
		if (key.equals("address")) {
			site.changes().fullStop().add("the DRBD resource " + name() + " gets another address or port");
		} else if (key.endsWith("minor")) {
			site.refuse(subject + " has the minor " + installed + ", but in the design " + designed + ". Whatever "
					+ "uses its device would find other data there. Write \"minor " + installed + "\" in the design.");
		} else if (site.kernelPath(node, installed).filter(path -> site.kernelPath(node, designed)
				.filter(path::equals).isPresent()).isPresent()) {
			site.changes().nodeByNode().add(subject + " gets another name for its disk, and has to attach it again.");
		} else {
			site.refuse(subject + " has its " + (key.endsWith("backing") ? "data" : "metadata") + " on " + installed
					+ " on " + StorageSite.name(node) + ", but in the design on " + designed + ". Apply does not "
					+ "move data to another disk. Keep the disk, or add a new resource and copy the data.");
		}
	}

	private boolean compareConnection(NodeDrbd drbd) {
		List<String> changed = CONNECTION_OPTIONS.keySet().stream().filter(option -> {
			String byDefault = CONNECTION_OPTIONS.get(option);
			return !drbd.connectionOption(name(), option).orElse(byDefault).equals(site.cluster().replication()
					.option(resource, "net", option).map(Effective::value).orElse(byDefault));
		}).toList();
		changed.forEach(option -> site.changes().fullStop()
				.add("the DRBD resource " + name() + " has to disconnect to change " + option));
		return changed.isEmpty();
	}
}
