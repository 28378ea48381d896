package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.data.PackagedDatabases;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.DataServers;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.effective.ServicePrograms;
import org.clusterwright.model.effective.SetupClause;

/** Finds the data that a service leaves behind when it fails over. */
public final class StrandedData {
	/**
	 * @param isUsual   whether the path is only where the server keeps its data unless it is told otherwise
	 * @param isCertain false if a file that the design lacks may put the data onto the service's storage, or if
	 *                  no data is lost
	 */
	public record Place(Effective<String> path, boolean isUsual, boolean isCertain) {
	}

	private static final Map<String, String> UNITS_OF_IMAGES = Map.of("postgres", "postgresql", "mongo", "mongod");

	private final EffectiveCluster cluster;
	private final EffectiveService service;
	private final DataPlaces places;

	private StrandedData(EffectiveCluster cluster, EffectiveService service) {
		this.cluster = cluster;
		this.service = service;
		places = DataPlaces.of(cluster);
	}

	/** Empty for a guest, and for a service that cannot move. */
	public static List<Place> of(EffectiveCluster cluster, EffectiveService service) {
		if (service.isVm() || service.nodes().size() < 2) {
			return List.of();
		}
		List<Place> found = new StrandedData(cluster, service).find();
		found.removeIf(place -> isDeclared(service, place.path().value()));
		return found;
	}

	/** Whether the service says that a path is shared, or may stay behind. */
	public static boolean isDeclared(EffectiveService service, String path) {
		for (String key : List.of(SetupClause.SHARED_PATH, SetupClause.LOCAL_PATH)) {
			if (service.setup(key).stream().anyMatch(declared -> isWithin(path, declared.value()))) {
				return true;
			}
		}
		return false;
	}

	/** The file systems that the service has wherever it runs, its own first. */
	public static List<DataMount> mountsOf(EffectiveCluster cluster, EffectiveService service) {
		return new StrandedData(cluster, service).ownMounts();
	}

	/** Where a database keeps its files unless it is told otherwise, on one distribution or another. */
	public static List<String> usualDirectories(String agent) {
		List<String> packaged = DataServers.facts(agent, "data");
		return (packaged.isEmpty() ? DataServers.facts(agent, "usual-data") : packaged).stream()
				.map(fact -> fact.substring(fact.indexOf(':') + 1)).toList();
	}

	private List<Place> find() {
		List<Place> found = new ArrayList<>();
		List<DataPlace> known = places.of(service);
		List<Effective<String>> packaged = PackagedDatabases.of(cluster, service);
		List<AgentNeeds> agents = agentsOf(service);
		for (DataPlace place : known) {
			if (place.kind() != DataPlace.Kind.DEVICE && !moves(place.path().value())) {
				boolean isUsual = packaged.contains(place.path());
				boolean isHarmless = isReadOnly(place, agents) || isMailQueue(place, agents);
				found.add(new Place(place.path(), isUsual,
						isUsual ? knowsAllFiles() || ownMounts().isEmpty() : !isHarmless));
			}
		}
		for (AgentNeeds agent : agents) {
			usualPlace(agent, known).or(() -> ofStore(agent, known)).or(() -> inContainer(agent)).ifPresent(found::add);
			for (Effective<String> log : logsOf(agent)) {
				if (!moves(log.value()) && !isOfOtherInstance(log)
						&& found.stream().noneMatch(place -> isWithin(log.value(), place.path().value()))) {
					found.add(new Place(log, false, true));
				}
			}
		}
		if (agents.isEmpty()) {
			// Under rgmanager, only the name of an init script tells what a server does.
			for (ServicePrograms.Used used : cluster.servicePrograms().of(service)) {
				ofStore(new AgentNeeds("lsb:" + used.program().script(), Map.of(), used.origin()), known)
						.ifPresent(found::add);
			}
		}
		return found;
	}

	private List<AgentNeeds> agentsOf(EffectiveService owner) {
		List<AgentNeeds> agents = new ArrayList<>();
		for (EffectiveResource used : owner.all()) {
			cluster.stack().agentNeeds(cluster, cluster.services().definition(used)).ifPresent(agents::add);
		}
		return agents;
	}

	/** Whoever fills a read-only share may do so on each node. */
	private boolean isReadOnly(DataPlace place, List<AgentNeeds> agents) {
		return agents.stream().map(agent -> new ServerFiles(cluster, agent))
				.anyMatch(files -> files.isReadOnly() && files.keptDirectories().contains(place.path()));
	}

	private static boolean relays(AgentNeeds agent) {
		return DataServers.facts(agent.agent(), "relays").contains("yes");
	}

	private static boolean isMailQueue(DataPlace place, List<AgentNeeds> agents) {
		return agents.stream().filter(StrandedData::relays)
				.flatMap(agent -> DataServers.facts(agent.agent(), "stores").stream())
				.anyMatch(queue -> isWithin(place.path().value(), queue));
	}

	private List<Effective<String>> logsOf(AgentNeeds agent) {
		return DataServers.facts(agent.agent(), "log-key").isEmpty() ? List.of()
				: new ServerFiles(cluster, agent).logDirectories();
	}

	/** The files of two instances lie in one directory, so each seems to have the settings of both. */
	private boolean isOfOtherInstance(Effective<String> log) {
		return places.mountsOf(log.value()).stream().flatMap(mount -> places.servicesOf(mount).stream())
				.flatMap(owner -> agentsOf(owner).stream()).anyMatch(other -> logsOf(other).contains(log));
	}

	/**
	 * For a server that stores what clients write, in directories that the design does not name. Any storage of its
	 * service may hold them, and so may any path that the service declares. An import may have missed both.
	 */
	private Optional<Place> ofStore(AgentNeeds agent, List<DataPlace> known) {
		List<String> customary = DataServers.facts(agent.agent(), "stores");
		if (customary.isEmpty() || known.stream().anyMatch(place -> place.kind() == DataPlace.Kind.FILES)
				|| !ownMounts().isEmpty() || !service.setup(SetupClause.SHARED_PATH).isEmpty()
				|| !service.setup(SetupClause.LOCAL_PATH).isEmpty()) {
			return Optional.empty();
		}
		if (agent.has("blocks", "yes") && hasCommonDevices()) {
			return Optional.empty();
		}
		boolean isCertain = knowsAllFiles() && !relays(agent) && !new ServerFiles(cluster, agent).isReadOnly();
		return Optional.of(new Place(new Effective<>(customary.getFirst(), agent.origin()), true, isCertain));
	}

	private boolean hasCommonDevices() {
		return !cluster.replication().resources().isEmpty()
				|| agentsOf(service).stream().anyMatch(agent -> agent.has("is", "drbd", "volume"))
				|| cluster.nodes().stream().flatMap(node -> cluster.partitions().of(node).disks().stream())
						.anyMatch(disk -> disk.shared().value());
	}

	/** For a server whose directory the design does not name. Without any storage, it is lost wherever it lies. */
	private Optional<Place> usualPlace(AgentNeeds agent, List<DataPlace> known) {
		List<String> packaged = DataServers.facts(agent.agent(), "data");
		List<String> usual = new ArrayList<>(usualDirectories(agent.agent()));
		if (cluster.stack().name().hasSystem()) {
			String foreign = cluster.stack().packaging().format() == Packaging.Format.DEB ? "rpm:" : "deb:";
			usual.removeIf(path -> DataServers.facts(agent.agent(), "usual-data").contains(foreign + path));
		}
		boolean isPostgres = usual.stream().anyMatch(path -> path.startsWith("/var/lib/pgsql"));
		if (usual.isEmpty() || places.of(agent).stream().anyMatch(place -> place.path().isSet())
				|| known.stream().anyMatch(place -> usual.stream().anyMatch(at -> isWithin(place.path().value(), at))
						|| isPostgres && place.path().value().startsWith("/var/lib/postgresql/"))) {
			return Optional.empty();
		}
		String directory = isPostgres ? cluster.stack().conventions().postgresql().directory() : usual.getFirst();
		Effective<String> path = new Effective<>(directory, agent.origin());
		List<DataMount> own = ownMounts();
		if (own.isEmpty()) {
			return Optional.of(new Place(path, true, true));
		}
		usual.add(directory);
		boolean mayBeMounted = usual.stream()
				.anyMatch(at -> moves(at) || own.stream().anyMatch(mount -> isWithin(mount.point(), at)));
		if (mayBeMounted || PackagedDatabases.mayBeElsewhere(cluster, service)
				|| !new ServerFiles(cluster, agent).directories().isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(new Place(path, true, !packaged.isEmpty() && knowsAllFiles()));
	}

	/** Only the name of its image suggests that a container without volumes is a database. */
	private static Optional<Place> inContainer(AgentNeeds agent) {
		if (ContainerOptions.of(agent).filter(container -> container.volumes().isEmpty()).isEmpty()) {
			return Optional.empty();
		}
		String image = agent.parameter("image").orElse("").replaceFirst(".*/", "").replaceFirst("[:@].*", "");
		List<String> usual = usualDirectories("systemd:" + UNITS_OF_IMAGES.getOrDefault(image, image));
		return usual.isEmpty() ? Optional.empty()
				: Optional.of(new Place(new Effective<>(usual.getLast(), agent.origin()), true, false));
	}

	/** An imported design lacks the servers' own files. */
	private boolean knowsAllFiles() {
		return cluster.unmanaged().isEmpty();
	}

	private boolean moves(String path) {
		return places.mountsOf(path).stream().anyMatch(mount -> mount.isShared() || follows(mount));
	}

	private List<DataMount> ownMounts() {
		List<DataMount> own = new ArrayList<>(places.mounts().stream().filter(this::isMountedByIt).toList());
		places.mounts().stream().filter(mount -> !own.contains(mount) && follows(mount)).forEach(own::add);
		places.mounts().stream().filter(mount -> !own.contains(mount) && mount.isShared()).forEach(own::add);
		return own;
	}

	private boolean isMountedByIt(DataMount mount) {
		return places.servicesOf(mount).stream().anyMatch(owner -> owner.design() == service.design());
	}

	private boolean follows(DataMount mount) {
		return isMountedByIt(mount)
				|| places.servicesOf(mount).stream().anyMatch(owner -> Companions.in(cluster).areTied(service, owner));
	}

	private static boolean isWithin(String path, String directory) {
		String above = DataPlaces.plain(directory);
		return (DataPlaces.plain(path) + "/").startsWith(above.endsWith("/") ? above : above + "/");
	}
}
