package org.clusterwright.model.data;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.data.DataPlace.Kind;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.DataServers;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.stack.Stacks;

/**
 * Says which storage holds a resource's data: a server's directories, a guest's disks, and LUNs. It reads the finished
 * CIB, or a live one, so nothing that generates the CIB may ask it.
 */
public final class DataPlaces {
	/** Each node has its own, whatever a container or a share does with them. */
	private static final Pattern OF_THE_NODE = Pattern.compile(
			"/(dev|etc|lib|proc|run|sys|tmp|usr|var/log|var/run|var/tmp|var/spool/samba|var/lib/samba/printers)(/.*)?");
	private static final Pattern SLASHES = Pattern.compile("/{2,}");

	private final Optional<EffectiveCluster> design;
	/** Several resources may mount one directory, each on its own nodes. */
	private final Map<String, List<DataMount>> mounts = new LinkedHashMap<>();
	private final Map<String, String> links = new HashMap<>();
	private final Map<DataMount, List<EffectiveService>> owners = new HashMap<>();
	private final Map<String, EffectiveGuest> guests = new HashMap<>();

	private DataPlaces(Optional<EffectiveCluster> design) {
		this.design = design;
		design.ifPresent(cluster -> cluster.guests().all().forEach(guest -> guests.put(guest.name().value(), guest)));
	}

	public static DataPlaces of(EffectiveCluster cluster) {
		return cluster.theme(DataPlaces.class, () -> {
			DataPlaces places = new DataPlaces(Optional.of(cluster));
			Stacks.resources(cluster).ifPresentOrElse(graph -> places.addMounts(cluster, graph),
					() -> places.addMountsOfServices(cluster));
			places.addSharedVolumes(cluster);
			return places;
		});
	}

	/**
	 * For any version of a CIB. No mount has a {@linkplain #servicesOf service} then.
	 *
	 * @param primitives by their IDs
	 * @param isCloned   tells of an ID whether its resource runs on several nodes
	 * @param design     the one with the guests and the servers' files, if it is known
	 */
	public static DataPlaces of(Map<String, AgentNeeds> primitives, Predicate<String> isCloned,
			Optional<EffectiveCluster> design) {
		DataPlaces places = new DataPlaces(design);
		primitives.forEach((id, primitive) -> places.add(id, primitive, isCloned.test(id)));
		design.ifPresent(places::addSharedVolumes);
		return places;
	}

	private void addMounts(EffectiveCluster cluster, ResourceGraph graph) {
		Map<String, List<DataMount>> byTop = new HashMap<>();
		for (CibResource resource : graph.resources()) {
			add(resource.id(), resource.needs(), resource.top().hasInstances()).ifPresent(
					mount -> byTop.computeIfAbsent(resource.top().id(), _ -> new ArrayList<>()).add(mount));
		}
		for (EffectiveService service : byTop.isEmpty() ? List.<EffectiveService>of() : cluster.services().all()) {
			for (String id : cluster.stack().resourceIds(cluster, service)) {
				byTop.getOrDefault(id, List.of()).forEach(mount -> addOwner(mount, service));
			}
		}
	}

	private Optional<DataMount> add(String id, AgentNeeds primitive, boolean isCloned) {
		if (primitive.type().equals("symlink")) {
			primitive.parameter("link").ifPresent(link -> primitive.parameter("target")
					.ifPresent(target -> links.put(plain(link), plain(target))));
		}
		for (String made : primitive.filled("makes")) {
			if (made.startsWith("/") && !isDevice(made) && plain(made).length() > 1) {
				return Optional.of(add(new DataMount(id, plain(made), primitive.parameter("device").orElse(""),
						isCloned)));
			}
		}
		return Optional.empty();
	}

	private DataMount add(DataMount mount) {
		List<DataMount> known = mounts.computeIfAbsent(mount.point(), _ -> new ArrayList<>());
		if (!known.contains(mount)) {
			known.add(mount);
		}
		return mount;
	}

	private void addOwner(DataMount mount, EffectiveService service) {
		owners.computeIfAbsent(mount, _ -> new ArrayList<>()).add(service);
	}

	private void addMountsOfServices(EffectiveCluster cluster) {
		for (EffectiveService service : cluster.services().all()) {
			for (EffectiveResource used : service.all()) {
				EffectiveResource resource = cluster.services().definition(used);
				String device = resource.type().equals("netfs")
						? value(resource, "host") + ":" + value(resource, "export") : value(resource, "device");
				resource.parameter("mountpoint").ifPresent(point -> addOwner(add(new DataMount(resource.name().value(),
						plain(point.value().value()), device, service.isPerNode())), service));
			}
		}
	}

	private static String value(EffectiveResource resource, String key) {
		return resource.parameter(key).map(given -> given.value().value()).orElse("");
	}

	private void addSharedVolumes(EffectiveCluster cluster) {
		for (EffectiveVolume volume : cluster.volumes().all()) {
			if (volume.gfs2().isPresent() && volume.mount().isPresent()) {
				String point = plain(volume.mount().get().point().value());
				if (mounts.getOrDefault(point, List.of()).stream().noneMatch(DataMount::isShared)) {
					add(new DataMount(volume.name().value(), point, volume.device().value(), true));
				}
			}
		}
	}

	/** A path without needless slashes. */
	public static String plain(String path) {
		String single = path.contains("//") ? SLASHES.matcher(path).replaceAll("/") : path;
		return single.length() > 1 && single.endsWith("/") ? single.substring(0, single.length() - 1) : single;
	}

	private static boolean isDevice(String path) {
		return path.startsWith("/dev/");
	}

	/** AGENT:PARAMETER for each parameter that names the device or file of a LUN. */
	public static List<String> lunParameters() {
		List<String> found = new ArrayList<>();
		AgentNeeds.table(Set.of("uses")).forEach((fact, parameters) -> {
			String agent = fact.split(" ")[0];
			if (AgentNeeds.facts(agent, "is").contains("server")) {
				parameters.forEach(parameter -> found.add(agent + ":" + parameter));
			}
		});
		return found;
	}

	public List<DataMount> mounts() {
		return mounts.values().stream().flatMap(List::stream).toList();
	}

	/** The services that mount it: one for each node if it is a clone's, and none if no service does. */
	public List<EffectiveService> servicesOf(DataMount mount) {
		return owners.getOrDefault(mount, List.of());
	}

	/** The innermost file system that holds a path. */
	public Optional<DataMount> mountOf(String path) {
		return mountsOf(path).stream().findFirst();
	}

	/** The same, with all resources that mount that directory. */
	public List<DataMount> mountsOf(String path) {
		for (String above = resolved(path); above.contains("/"); above = parent(above)) {
			if (mounts.containsKey(above)) {
				return List.copyOf(mounts.get(above));
			}
		}
		return List.of();
	}

	/** Where a path leads, through a link that the cluster makes. */
	public String resolved(String path) {
		String whole = plain(path);
		for (String above = whole; !links.isEmpty() && above.contains("/"); above = parent(above)) {
			if (links.containsKey(above)) {
				return links.get(above) + whole.substring(above.length());
			}
		}
		return whole;
	}

	private static String parent(String path) {
		return path.substring(0, path.lastIndexOf('/'));
	}

	/** Its hard disks, in the order in which it sees them. */
	public List<DataPlace> of(EffectiveGuest guest) {
		return guest.diskPaths().stream().filter(path -> path.value().startsWith("/")).map(this::disk).toList();
	}

	/** The file systems with its image files that are mounted on one node at a time, so that it must follow them. */
	public List<DataMount> storesOf(EffectiveGuest guest) {
		return of(guest).stream().flatMap(disk -> disk.mount().stream())
				.filter(mount -> mounts.get(mount.point()).stream().noneMatch(DataMount::isShared)).distinct().toList();
	}

	/** Only for a design. Of a database's default directories, it has the one of this stack. */
	public List<DataPlace> of(EffectiveService service) {
		EffectiveCluster cluster = design.orElseThrow();
		List<DataPlace> places = new ArrayList<>();
		cluster.guests().runBy(service).ifPresent(guest -> places.addAll(of(guest)));
		for (EffectiveResource used : service.all()) {
			EffectiveResource resource = cluster.services().definition(used);
			// The root of NFSv4's tree holds only the mount points of the real exports.
			if (resource.parameter("fsid").filter(id -> id.value().value().matches("0|root")).isPresent()) {
				continue;
			}
			if (resource.type().equals("nfsexport")) {
				resource.parameter("path").ifPresent(path -> places.add(place(Kind.FILES, path.value())));
			} else {
				cluster.stack().agentNeeds(cluster, resource).stream().flatMap(agent -> of(agent).stream())
						.filter(place -> place.kind() != Kind.DATABASE || place.path().isSet()).forEach(places::add);
			}
		}
		PackagedDatabases.of(cluster, service).forEach(path -> places.add(place(Kind.DATABASE, path)));
		return places;
	}

	/** A database's directory is where its agent or its package has it by default, unless something sets it. */
	public List<DataPlace> of(AgentNeeds resource) {
		if (resource.type().equals("VirtualDomain")) {
			return guestOf(resource).map(this::of).orElse(List.of());
		}
		List<DataPlace> places = new ArrayList<>();
		databases(resource).forEach(path -> places.add(place(Kind.DATABASE, path)));
		resource.paths("keeps").forEach(path -> places.add(place(Kind.FILES, path)));
		List<Effective<String>> shares = new ArrayList<>();
		ContainerOptions.of(resource).ifPresent(container -> container.volumes().stream()
				.filter(volume -> !volume.isReadOnly()).forEach(volume -> shares.add(volume.source())));
		if (design.isPresent() && (!DataServers.facts(resource.agent(), "keeps-key").isEmpty()
				|| resource.has("files", "/etc/exports"))) {
			shares.addAll(new ServerFiles(design.get(), resource).keptDirectories());
		}
		shares.stream().filter(path -> !OF_THE_NODE.matcher(path.value()).matches())
				.forEach(path -> places.add(place(Kind.FILES, path)));
		if (resource.has("is", "server")) {
			resource.paths("uses").forEach(path -> places.add(disk(path)));
		}
		return places;
	}

	private List<Effective<String>> databases(AgentNeeds resource) {
		List<Effective<String>> usual = resource.dataDirectories();
		List<Effective<String>> set = new ArrayList<>(usual.stream().filter(Effective::isSet).toList());
		if (design.isPresent() && !usual.isEmpty()) {
			set.addAll(0, new ServerFiles(design.get(), resource).directories());
		}
		if (!resource.paths("tables").isEmpty()) {
			return resource.paths("tables");
		}
		return set.isEmpty() ? usual : set;
	}

	/** The guest of a VirtualDomain resource, which is named like its definition. */
	public Optional<EffectiveGuest> guestOf(AgentNeeds domain) {
		return domain.parameter("config").filter(file -> file.endsWith(".xml"))
				.map(file -> guests.get(file.substring(file.lastIndexOf('/') + 1, file.length() - ".xml".length())));
	}

	/** @param path of a device or an image file */
	public DataPlace disk(Effective<String> path) {
		return isDevice(path.value()) ? new DataPlace(Kind.DEVICE, path, Optional.empty()) : place(Kind.IMAGE, path);
	}

	private DataPlace place(Kind kind, Effective<String> path) {
		return new DataPlace(kind, path, mountOf(path.value()));
	}
}
