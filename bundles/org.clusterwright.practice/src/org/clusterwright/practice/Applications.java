package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.runbook.NodeDatabase;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.ServiceData;
import org.clusterwright.core.runbook.ServiceDisk;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.text.WordList;

/**
 * Decides which of a design's applications run for real, and says why the others are stand-ins. Some reasons show only
 * when the cluster starts, so an application can still become a stand-in then; never the reverse. For any thread.
 */
final class Applications {
	private static final List<String> SHARED_FILE_SYSTEMS = List.of("clusterfs", "netfs");
	private static final String UNIT = "systemd:";

	private final SortedMap<String, RealAgent> real = new TreeMap<>();
	private final SortedMap<String, String> reasons = new TreeMap<>();

	/** @param resources those of the CIB whose agents could be replaced */
	Applications(RunbookCluster site, List<Primitive> resources) {
		for (String agent : resources.stream().map(Primitive::agent).distinct().toList()) {
			Optional<Server> server = Server.startedBy(agent);
			if (server.isEmpty() && !agent.startsWith(UNIT)) {
				continue;
			}
			String unit = server.map(Server::unit).orElseGet(() -> agent.substring(UNIT.length()));
			List<EffectiveService> services = site.cluster().services().all().stream()
					.filter(service -> starts(site.cluster(), service, agent, unit)).toList();
			List<Primitive> own = resources.stream().filter(resource -> resource.agent().equals(agent)).toList();
			RealAgent application = new RealAgent(agent, server,
					services.stream().flatMap(service -> ServiceData.disks(site, service).stream()).toList(),
					services.stream().filter(_ -> server.equals(Optional.of(Server.POSTGRESQL)))
							.flatMap(service -> NodeDatabase.of(site, service).stream()).distinct().toList(),
					own);
			softwareObstacle(site, server, unit, services).or(() -> dataObstacle(site, application, services))
					.or(() -> unmounted(application, resources))
					.ifPresentOrElse(reason -> reasons.put(agent, reason), () -> real.put(agent, application));
		}
	}

	private static boolean starts(EffectiveCluster cluster, EffectiveService service, String agent, String unit) {
		return cluster.servicePrograms().of(service).stream().anyMatch(used -> used.program().script().equals(unit))
				|| cluster.services().agents(service).stream().anyMatch(used -> used.agent().equals(agent));
	}

	private static Optional<String> softwareObstacle(RunbookCluster site, Optional<Server> server, String unit,
			List<EffectiveService> services) {
		String system = site.system().title();
		if (!system.equals(NodeImage.SYSTEM)) {
			return Optional.of("the design is for " + system + ", and the nodes run " + NodeImage.SYSTEM);
		}
		if (server.isEmpty() && !site.allHave("/etc/systemd/system/" + unit + ".service")) {
			return Optional.of("it is none of the servers that can run here, and the design does not have its unit");
		}
		if (services.isEmpty()) {
			return Optional.of("no service of the design starts it");
		}
		List<String> installed = server.map(Server::packages).orElse(List.of());
		return services.stream().flatMap(service -> service.setup("packages").stream())
				.map(Effective::value).filter(name -> !installed.contains(name) && !NodeImage.has(name)).findFirst()
				.map(name -> "the nodes do not have the package " + name);
	}

	/** A server that ran on the data that its package brings would hide whether the design's own storage works. */
	private static Optional<String> dataObstacle(RunbookCluster site, RealAgent application,
			List<EffectiveService> services) {
		if (application.databases().stream().anyMatch(NodeDatabase::needsEdits)) {
			return Optional.of("its service lists no clients, so replication needs edits by hand");
		}
		if (services.stream().flatMap(service -> service.all().stream())
				.anyMatch(resource -> SHARED_FILE_SYSTEMS.contains(resource.type()))) {
			return Optional.of("its service mounts a file system that the nodes share");
		}
		if (application.agent().equals(Server.GALERA)) {
			return Optional.empty();
		}
		if (application.agent().equals(Server.REDIS_AGENT)
				&& !application.configurations("/etc/redis/redis.conf").stream().allMatch(site::allHave)) {
			return Optional.of("the design does not have its configuration file");
		}
		boolean database = application.server().filter(s -> s == Server.POSTGRESQL || s == Server.MARIADB).isPresent();
		if (database && !services.stream().allMatch(service -> !NodeDatabase.of(site, service).isEmpty()
				|| ServiceData.disks(site, service).stream().anyMatch(ServiceDisk::hasDatabase))) {
			return Optional.of("its database is on none of the design's file systems");
		}
		return Optional.empty();
	}

	/** The stand-in for a file system finds the prepared data by the name of the device. */
	private static Optional<String> unmounted(RealAgent application, List<Primitive> resources) {
		List<String> devices = resources.stream().flatMap(resource -> resource.parameter("device").stream()).toList();
		return application.disks().stream().map(ServiceDisk::device).filter(device -> !devices.contains(device))
				.findFirst().map(device -> "no resource mounts " + device + " under that name");
	}

	/** Sorted by agent. */
	synchronized List<RealAgent> real() {
		return List.copyOf(real.values());
	}

	synchronized boolean isReal(String agent) {
		return real.containsKey(agent);
	}

	/** The servers that the real ones need. */
	List<Server> servers() {
		return real().stream().flatMap(application -> application.server().stream()).distinct().sorted().toList();
	}

	/** Makes one a stand-in; {@code reason} is a clause. */
	synchronized void replace(String agent, String reason) {
		if (real.remove(agent) != null) {
			reasons.put(agent, reason);
		}
	}

	/** Makes stand-ins of all that need a server. */
	void replaceServers(String reason) {
		real().stream().filter(application -> application.server().isPresent())
				.forEach(application -> replace(application.agent(), reason));
	}

	/** What is real, and why the rest is not. */
	synchronized List<String> sentences() {
		List<String> sentences = new ArrayList<>();
		if (!real.isEmpty()) {
			List<String> replicators = real.values().stream().flatMap(each -> each.replicator().stream())
					.map(name -> name + "'s").toList();
			sentences.add("Real applications: " + String.join(", ", real.keySet()) + ". Each node has its own data, "
					+ "prepared with the runbook's commands. Nothing that is written on one node reaches another"
					+ (replicators.isEmpty() ? "." : ", except by " + WordList.of(replicators) + " own replication.")
					+ (real.values().stream().anyMatch(RealAgent::streams)
							? " Choosing its primary takes about two minutes." : ""));
		}
		reasons.forEach((agent, reason) -> sentences.add(agent + " is a stand-in: " + reason + "."));
		return sentences;
	}

	/** A line for each application: its agent and, for a stand-in, the reason. */
	synchronized String save() {
		return String.join("\n", Stream.concat(real.keySet().stream(), reasons.entrySet().stream()
				.map(entry -> entry.getKey() + " " + entry.getValue().replace('\n', ' '))).toList());
	}

	/** Takes over what {@link #save} returned for a running cluster. Only what it lists as real stays real. */
	void restore(String saved) {
		Map<String, String> lines = new TreeMap<>();
		saved.lines().map(line -> (line + " ").split(" ", 2)).forEach(words -> lines.put(words[0], words[1].strip()));
		for (RealAgent application : real()) {
			String reason = lines.getOrDefault(application.agent(), "the cluster was started without it");
			if (!reason.isEmpty()) {
				replace(application.agent(), reason);
			}
		}
	}
}
