package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.NodeFiles;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.stack.linux.AddedCommands;
import org.clusterwright.model.stack.linux.CommandParameters;
import org.clusterwright.model.stack.linux.OwnFiles;
import org.clusterwright.model.stack.linux.RootCommands;
import org.clusterwright.model.stack.linux.StorageGuards;
import org.eclipse.emf.ecore.EObject;

/** The files of a Pacemaker node. */
final class Files implements NodeFiles {
	private static final String WHOLE = "/etc/(?:hosts|lvm/lvm\\.conf|drbd\\.conf|drbd\\.d/[^/]+|corosync/corosync\\.conf|systemd/network/[\\w.-]+\\.link|%s)";
	private static final String ZONES = "/etc/firewalld/zones/";

	private final EffectiveCluster cluster;
	private final Distribution distribution;
	private final NetworkSystem network;

	Files(EffectiveCluster cluster, Distribution distribution) {
		this.cluster = cluster;
		this.distribution = distribution;
		network = distribution.network();
	}

	@Override
	public Set<String> rawPaths(EObject block) {
		Set<String> paths = new TreeSet<>();
		switch (block) {
			case Cluster design -> {
				system(cluster.nodes().stream(), paths);
				paths.addAll(cluster.replication().files());
			}
			case Node node -> system(cluster.node(node).stream(), paths);
			case Network any -> system(cluster.nodes().stream(), paths);
			case Nic nic -> paths.addAll(rawPaths(nic.eContainer()));
			case Section section when section.eContainer() instanceof Network -> system(cluster.nodes().stream(), paths);
			case null, default -> {
				// a file of its own, or none: the rules report the latter
			}
		}
		return paths;
	}

	private void system(Stream<EffectiveNode> nodes, Set<String> paths) {
		paths.addAll(List.of("/etc/hosts", "/etc/sysctl.conf"));
		paths.addAll(distribution.choose(firewalld(), List.of("/etc/nftables.conf")));
		paths.addAll(network.sharedFiles());
		nodes.flatMap(n -> cluster.interfaces().of(n).stream()).forEach(device -> {
			paths.add(network.file(device));
			device.nic().filter(n -> cluster.nicNames().isPinned(n.design()) && !(network instanceof Netplan)).ifPresent(n -> paths.add("/etc/systemd/network/10-" + device.device().value() + ".link"));
		});
	}

	private List<String> firewalld() {
		Networks networks = cluster.networks();
		Map<EffectiveNetwork, String> zones = new HashMap<>();
		networks.clusterNetwork().ifPresent(n -> zones.put(n, "cluster"));
		networks.withRole(NetworkRole.RING1).ifPresent(n -> zones.putIfAbsent(n, "ring1"));
		networks.migrationNetwork().ifPresent(n -> zones.putIfAbsent(n, "migration"));
		networks.replicationNetwork().ifPresent(n -> zones.putIfAbsent(n, "replication"));
		return Stream.concat(zones.values().stream().map(z -> ZONES + z + ".xml"), Stream.of("/etc/firewalld/policies/cluster-services.xml")).toList();
	}

	@Override
	public boolean canBeWhole(String path) {
		return OwnFiles.accepts(path) || path.matches(WHOLE.formatted(network.wholeFiles() + "|"
				+ distribution.choose("firewalld/(?:zones|policies)/[\\w-]+\\.xml", "nftables\\.conf")));
	}

	@Override
	public boolean isMentioned(String name) {
		return false;
	}

	@Override
	public Optional<String> rootCommand(Raw raw) {
		if (raw.getText() == null) {
			return Optional.empty();
		} else if (raw.eContainer() instanceof Guest) {
			return CommandParameters.inGuest(raw.getText());
		} else if (OwnFiles.isOwn(raw)) {
			return OwnFiles.rootCommand(raw);
		} else if (DrbdRaw.isForDrbd(raw)) {
			return CommandParameters.inDrbd(raw.getText());
		} else if ((raw.getPath() + "/").startsWith(network.directory())) {
			return network.rootCommand(raw.getPath(),
					network instanceof Netplan ? LineAnchor.withYamlParents(raw) : raw.getText());
		} else if (LineAnchor.isOn(raw)) {
			return AddedCommands.first(raw);
		}
		return RootCommands.first(String.valueOf(raw.getPath()), raw.getText());
	}

	@Override
	public Optional<String> rootCommand(EObject block, String parameter, String value) {
		if (block instanceof Section section && "handlers".equals(section.getName())) {
			return CommandParameters.shell(value);
		}
		return network.isCommand(parameter) && isInterfaceVariable(parameter, value) ? Optional.of(value) : CommandParameters.command(parameter, value);
	}

	@Override
	public boolean isInterfaceVariable(String name, String value) {
		return value.chars().noneMatch(Character::isISOControl) && network.isOption(name, value);
	}

	/** Pacemaker does not read cib.xml from /etc, so that file needs no guard. */
	@Override
	public Optional<String> guard(String path) {
		return path.startsWith("/etc/corosync/") ? Optional.of("cluster") : StorageGuards.of(cluster, path);
	}
}
