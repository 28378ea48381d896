package org.clusterwright.model.stack.pacemaker;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.values.PortRange;

/** The labels that EL's confined servers need for the directories and ports that the design gives them. */
public final class SelinuxLabels {
	/** The system's own directories keep their labels. */
	private static final String OF_THE_SYSTEM = "/(boot|dev|etc|lib|proc|run|sys|tmp|usr|var/run|var/mnt)(/.*)?"
			+ "|/?|/(home|mnt|opt|root|var|var/lib|var/log|var/spool)";
	/** Confined daemons of every node, or of NFS, Samba, iSCSI, CTDB and booth, would lose these. */
	private static final Set<Integer> TAKEN = Set.of(22, 111, 137, 138, 139, 445, 662, 2049, 3260, 4379, 9929, 20_048);
	private static final int MOST_PORTS = 16;

	private final EffectiveCluster cluster;
	private final Map<String, String> directories = new TreeMap<>();
	private final Map<Integer, String> ports = new TreeMap<>();

	private SelinuxLabels(EffectiveCluster cluster) {
		this.cluster = cluster;
		if (Distribution.of(cluster.stack().name()).family() == PackageFamily.EL) {
			cluster.services().all().forEach(this::add);
			cluster.stack().agentNeeds(cluster).stream().filter(agent -> agent.has("domain", "virsh_t"))
					.forEach(guest -> guest.values("config").forEach(file -> label(guest, parent(file.value()))));
		}
	}

	public static SelinuxLabels of(EffectiveCluster cluster) {
		return cluster.theme(SelinuxLabels.class, () -> new SelinuxLabels(cluster));
	}

	/** The type for each. Outer directories come first, because the last matching rule wins. */
	public Map<String, String> directories() {
		return Collections.unmodifiableMap(directories);
	}

	/** Whether a rule for a directory would relabel the system's files, or override that of a server's directory. */
	public boolean isTaken(String directory) {
		return directory.matches(OF_THE_SYSTEM) || directories.entrySet().stream().anyMatch(
				rule -> !rule.getValue().equals("virt_etc_t") && AgentNeeds.isWithin(rule.getKey(), directory));
	}

	/** The type for each TCP port. */
	public Map<Integer, String> ports() {
		return Collections.unmodifiableMap(ports);
	}

	private void add(EffectiveService service) {
		List<AgentNeeds> agents = cluster.services().agents(service);
		List<String> mounts = agents.stream().filter(agent -> agent.has("is", "mount"))
				.flatMap(agent -> agent.filled("makes").stream()).toList();
		boolean isAlone = agents.stream().filter(agent -> agent.has("is", "server") || agent.values("is").isEmpty())
				.count() == 1;
		for (AgentNeeds server : agents.stream().filter(agent -> !agent.values("domain").isEmpty()).toList()) {
			ServerFiles files = new ServerFiles(cluster, server);
			List<String> own = directories(server, files, mounts);
			// Few servers may search a home directory, or what has no label.
			own.forEach(path -> label(server, mounts.stream().filter(mount -> AgentNeeds.isWithin(path, mount)
					&& mount.matches("/home/.+|/mnt/.+/.+")).findFirst().orElse(path)));
			// The other mounts of a single server are for its data too. Samba and containers name all of theirs.
			mounts.stream().filter(mount -> isAlone && !server.has("domain", "smbd_t", "container_t", "virsh_t")
					&& (own.stream().noneMatch(path -> AgentNeeds.isWithin(path, mount))
							|| files.paths().stream().map(Effective::value).anyMatch(path -> AgentNeeds.isWithin(path,
									mount) && own.stream().noneMatch(data -> AgentNeeds.isWithin(path, data)))))
					.forEach(mount -> label(server, mount));
			Stream.of(Stream.concat(server.clientPorts().stream(), server.ports().stream())
					.map(port -> port.range().value().toString()), files.ports(true).stream(),
					service.setup("tcp-ports").stream().map(Effective::value).filter(_ -> isAlone))
					.flatMap(all -> all).filter(ValueType.PORTS::accepts).map(PortRange::parse)
					.forEach(range -> label(server, range));
		}
	}

	private static List<String> directories(AgentNeeds server, ServerFiles files, List<String> mounts) {
		Stream<String> volumes = ContainerOptions.of(server).stream().flatMap(one -> one.volumes().stream())
				.filter(volume -> !volume.isRelabeled()).map(volume -> volume.source().value())
				.filter(path -> mounts.stream().anyMatch(mount -> AgentNeeds.isWithin(path, mount)));
		return Stream.of(Stream.concat(server.dataDirectories().stream(), files.directories().stream())
				.map(Effective::value), server.parameter("datadir").stream(), volumes,
				server.paths("shared").stream().map(file -> parent(file.value()))).flatMap(all -> all).toList();
	}

	private static String parent(String file) {
		return file.substring(0, Math.max(0, file.lastIndexOf('/')));
	}

	private void label(AgentNeeds server, String path) {
		String directory = path.replaceAll("/+", "/").replaceFirst("/$", "");
		if (directory.matches("/\\P{Cntrl}+") && !directory.matches(OF_THE_SYSTEM) && !directory.contains("/..")
				&& server.values("labeled").stream().noneMatch(usual -> AgentNeeds.isWithin(directory, usual.value()))
				&& NetworkMount.at(cluster, directory + "/").isEmpty()) {
			directories.putIfAbsent(directory, server.values("label").getFirst().value());
		}
	}

	private void label(AgentNeeds server, PortRange range) {
		server.values("port-label").forEach(type -> IntStream.rangeClosed(range.first(), range.last()).limit(MOST_PORTS)
				.filter(port -> !TAKEN.contains(port) && !server.has("binds", String.valueOf(port)))
				.forEach(port -> ports.putIfAbsent(port, type.value())));
	}
}
