package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.failure.StrandedData;

/** Which primitives use storage that others bring up, judged by their parameters and whatever the constraints say. */
final class StorageUses {
	/**
	 * @param providers any one of them will do
	 * @param what the device, path or service that is used
	 */
	record Use(CibResource user, List<CibResource> providers, Effective<String> what, Evidence evidence) {
	}

	enum Evidence {
		/** The design says so. */
		CERTAIN,
		/** It is usual, but rests on something that the design does not show. */
		LIKELY,
		/** It is only text in a file that looks like a path. */
		TEXT
	}

	private static final Pattern BY_RESOURCE = Pattern.compile("/dev/drbd/by-res/([^/]+).*");
	private static final Pattern MAPPED_VOLUME = Pattern.compile("/dev/mapper/((?:[^-]|--)++)-(.+)");
	/** PostgreSQL's home also holds backups and other versions. */
	private static final Pattern BESIDE_INSTANCES = Pattern
			.compile("/var/lib/(?:postgresql|pgsql)/(?!(?:\\d+/)?(?:main|data)(?:/|$)|\\d+$).+");
	private static final Pattern VOLUME = Pattern.compile("/dev/([^/]+)/([^/]+)");

	private final EffectiveCluster cluster;
	private final DataPlaces places;
	private final Map<String, List<CibResource>> providers = new HashMap<>();
	private final Map<String, List<String>> drbdOfGroups = new HashMap<>();
	private final Map<String, String> drbdOfDevices = new HashMap<>();
	private final List<CibResource> primitives;
	private final List<CibResource> mounts;
	private final MadePaths otherVolumes;
	private final List<Use> uses = new ArrayList<>();

	StorageUses(EffectiveCluster cluster, ResourceGraph graph) {
		this.cluster = cluster;
		places = DataPlaces.of(cluster);
		primitives = graph.resources().stream().filter(CibResource::isPrimitive).toList();
		primitives.forEach(this::offer);
		otherVolumes = new MadePaths(primitives.stream()
				.filter(each -> Purpose.of(each) == Purpose.VOLUME && group(each).isEmpty()).toList());
		mounts = primitives.stream()
				.filter(each -> Purpose.of(each) == Purpose.MOUNT && each.parameter("directory").isPresent()).toList();
		cluster.volumes().groups().forEach(group -> drbdOfGroups.put(group.name().value(), group.physicalVolumes()
				.stream().flatMap(volume -> volume.resource().stream()).map(DrbdResource::getName).toList()));
		primitives.stream().filter(primitive -> !primitive.isFenceDevice()).forEach(this::find);
	}

	List<Use> all() {
		return uses;
	}

	private void offer(CibResource primitive) {
		switch (Purpose.of(primitive)) {
			case DRBD -> {
				String name = primitive.parameter("drbd_resource").orElse("");
				offer("drbd " + name, primitive);
				if (cluster.replication().resources().stream().noneMatch(known -> known.name().value().equals(name))) {
					offer("undescribed drbd", primitive);
				}
			}
			case MOUNT -> offer("mount " + primitive.id(), primitive);
			case VOLUME -> group(primitive).ifPresent(group -> offer(
					"lvm " + group.value() + primitive.parameter("lvname").map(name -> "/" + name).orElse(""),
					primitive));
			case LOCKING -> offer(Purpose.type(primitive), primitive);
			default -> {
				// Nothing is stored on it.
			}
		}
	}

	private void offer(String key, CibResource primitive) {
		providers.computeIfAbsent(key, _ -> new ArrayList<>()).add(primitive);
	}

	private void find(CibResource user) {
		Purpose purpose = Purpose.of(user);
		boolean remote = purpose == Purpose.MOUNT && user.parameter("fstype").filter("lustre"::equals).isPresent();
		// A file's first path on each mount is enough.
		Set<List<CibResource>> named = new HashSet<>();
		ServerFiles files = new ServerFiles(cluster, user.needs());
		Stream<Effective<String>> inFiles = files.filePaths().stream()
				.filter(path -> named.add(mountAbove(user, path.value())))
				.map(path -> new Effective<>(path.value(), user.element().origin()));
		for (Effective<String> value : Stream.concat(user.parameters().values().stream(), inFiles).toList()) {
			use(user, value, otherVolumes.providersOf(value.value()));
			if (value.value().startsWith("/dev/")) {
				use(user, value, device(value.value()));
			} else if (value.value().startsWith("/") && !remote && purpose != Purpose.SUPPORT) {
				use(user, value, mountAbove(user, value.value()));
			}
		}
		for (Effective<String> text : purpose == Purpose.SUPPORT ? List.<Effective<String>>of() : files.paths()) {
			List<CibResource> found = mountAbove(user, text.value());
			if (named.add(found) && !found.isEmpty() && !found.contains(user)) {
				uses.add(new Use(user, found, new Effective<>(text.value(), user.element().origin()), Evidence.TEXT));
			}
		}
		group(user).filter(_ -> purpose == Purpose.VOLUME).ifPresent(group -> drbdOfGroups
				.getOrDefault(group.value(), List.of())
				.forEach(name -> use(user, group.map(text -> "the volume group " + text), named("drbd " + name))));
		mountsOfDatabase(user);
		Origin own = user.element().origin();
		if (Purpose.isClusterFileSystem(user) || Set.of("lvmlockd", "clvm").contains(Purpose.type(user))) {
			use(user, new Effective<>("the lock manager", own), named("controld"));
		} else if (user.parameter("vg_access_mode").filter("lvmlockd"::equals).isPresent()) {
			use(user, new Effective<>("lvmlockd", own), named("lvmlockd"));
		}
	}

	/** Its logs and table spaces can be anywhere, and no parameter names them. */
	private void mountsOfDatabase(CibResource user) {
		List<String> data = new ArrayList<>();
		user.needs().dataDirectories().forEach(path -> data.add(withoutSlash(path.value()) + "/"));
		if (data.isEmpty()) {
			StrandedData.usualDirectories(user.agent()).forEach(path -> data.add(path + "/"));
		}
		if (data.isEmpty()) {
			return;
		}
		List<CibResource> group = user.top().primitives();
		// In a service, ResourceOrderChecks reports a program that comes before all mounts.
		if (!ResultChecks.isConfigured(user.element().origin()) && group.stream().anyMatch(mounts::contains)
				&& group.subList(0, group.indexOf(user)).stream().noneMatch(mounts::contains)) {
			return;
		}
		boolean isSet = user.needs().dataDirectories().stream().anyMatch(Effective::isSet);
		boolean isLastServer = group.stream().skip(group.indexOf(user) + 1L)
				.noneMatch(later -> Purpose.of(later) == Purpose.SERVER);
		for (CibResource mount : mounts) {
			String path = withoutSlash(mount.parameter("directory").orElseThrow());
			boolean isBeside = mount.top() == user.top();
			boolean holdsIt = data.stream().flatMap(directory -> places.mountsOf(directory).stream())
					.anyMatch(holder -> holder.point().equals(path));
			if (holdsIt || isBeside && isLastServer || data.stream().anyMatch(
					directory -> (path + "/").startsWith(directory) || isBeside && directory.startsWith(path + "/"))) {
				use(user, new Effective<>(path, user.element().origin()), providersOf(places.mountsOf(path)),
						holdsIt || data.stream().anyMatch((path + "/")::startsWith) && isOnlyDatabase(user)
								&& (isSet || !BESIDE_INSTANCES.matcher(path).matches()));
			}
		}
	}

	/** A mount below the packaged directory may be that of another instance. */
	private boolean isOnlyDatabase(CibResource user) {
		List<String> usual = StrandedData.usualDirectories(user.agent());
		return primitives.stream().noneMatch(other -> other != user
				&& !Collections.disjoint(usual, StrandedData.usualDirectories(other.agent())));
	}

	private void use(CibResource user, Effective<String> what, List<CibResource> found) {
		use(user, what, found, true);
	}

	private void use(CibResource user, Effective<String> what, List<CibResource> found, boolean isNamed) {
		if (!found.isEmpty() && !found.contains(user)) {
			boolean isCertain = isNamed && found != providers.get("undescribed drbd");
			uses.add(new Use(user, found, what, isCertain ? Evidence.CERTAIN : Evidence.LIKELY));
		}
	}

	private List<CibResource> device(String path) {
		if (path.startsWith("/dev/drbd") && !path.startsWith("/dev/drbdpool")) {
			String name = drbdOfDevices.computeIfAbsent(path, this::drbdAt);
			if (!name.isEmpty() || path.matches("/dev/drbd_?[0-9]+")) {
				// Without the DRBD files, a minor can belong to any resource.
				return named(name.isEmpty() ? "undescribed drbd" : "drbd " + name);
			}
		}
		return Stream.of(MAPPED_VOLUME, VOLUME).map(form -> form.matcher(path)).filter(Matcher::matches).findFirst()
				.map(parts -> volume(parts.group(1).replace("--", "-"), parts.group(2).replace("--", "-")))
				.orElse(List.of());
	}

	private String drbdAt(String path) {
		Matcher link = BY_RESOURCE.matcher(path);
		return link.matches() ? link.group(1)
				: cluster.replication().at(path).map(resource -> resource.name().value()).orElse("");
	}

	private List<CibResource> volume(String group, String volume) {
		return Stream.concat(named("lvm " + group + "/" + volume).stream(), named("lvm " + group).stream()).toList();
	}

	/** The innermost. A mount is not inside another of the same directory. */
	private List<CibResource> mountAbove(CibResource user, String path) {
		List<DataMount> found = places.mountsOf(path);
		Optional<String> own = user.parameter("directory").filter(_ -> Purpose.of(user) == Purpose.MOUNT)
				.map(DataPlaces::plain);
		if (!found.isEmpty() && own.equals(Optional.of(found.getFirst().point()))) {
			found = places.mountsOf(own.get().substring(0, own.get().lastIndexOf('/')));
		}
		return providersOf(found);
	}

	private List<CibResource> providersOf(List<DataMount> found) {
		return found.stream().flatMap(mount -> named("mount " + mount.id()).stream()).toList();
	}

	private List<CibResource> named(String key) {
		return providers.getOrDefault(key, List.of());
	}

	private static Optional<Effective<String>> group(CibResource primitive) {
		return Stream.of("vgname", "volgrpname").map(primitive.parameters()::get).filter(Objects::nonNull).findFirst();
	}

	private static String withoutSlash(String path) {
		return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
	}
}
