package org.clusterwright.formats.setup;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.model.agents.NeededPath;
import org.clusterwright.model.agents.NeededPaths;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Guests;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.ServicePrograms;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.SelinuxLabels;
import org.clusterwright.model.stack.pacemaker.Trait;

/** What servers, guests and shared disks need on every distribution. */
public final class WorkloadSteps {
	// The IDs of the steps that the runbook prints among other text.
	public static final String HAPROXY_PORTS = "selinux-haproxy";
	/** With a number after it. */
	public static final String IMAGE = "image-";
	public static final String PGSQL_AGENT = "pgsql-agent";

	public static final String HAPROXY_CFG = "/etc/haproxy/haproxy.cfg";
	public static final String CHECK_HAPROXY = "haproxy -c -f " + HAPROXY_CFG;
	private static final String OCF_FUNCTIONS = "/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs";
	/** The start of the IDs of the steps that compare a multipath disk. */
	public static final String WWID = "wwid-";
	private static final String WWID_TEST = "uuid=$(dmsetup info -c --noheadings -o uuid -- %1$s 2> /dev/null) || "
			+ "exit 1; echo %1$s \"is the LUN ${uuid#mpath-}\"; case $uuid in %2$s) ;; *) exit 1 ;; esac";

	private final EffectiveCluster cluster;
	private final Distribution distribution;
	private final List<BuildStep> steps;

	WorkloadSteps(EffectiveCluster cluster, Distribution distribution, List<BuildStep> steps) {
		this.cluster = cluster;
		this.distribution = distribution;
		this.steps = steps;
	}

	public static String enableMultipath(Distribution distribution) {
		return switch (distribution.family()) {
			case EL -> "mpathconf --enable --with_multipathd y";
			case DEBIAN -> "systemctl enable --now multipathd";
		};
	}

	/** The accounts that own the data of these servers. */
	public static List<String> accounts(List<ServicePrograms.Used> programs) {
		return programs.stream().map(used -> used.program().script().replaceFirst("^postgresql.*", "postgres")
				.replaceFirst("^mariadb|^mysqld", "mysql").replaceFirst("^redis.*", "redis"))
				.filter(user -> user.matches("postgres|mysql|redis|valkey")).distinct().toList();
	}

	/** The file systems with guests' files that get no SELinux label from their mount options. */
	public static List<EffectiveMount> guestMounts(EffectiveCluster cluster) {
		Optional<EffectiveVolume> shared = cluster.volumes().shared();
		if (shared.isEmpty() || cluster.guests().all().isEmpty()) {
			return List.of();
		}
		List<String> points = guestDisks(cluster).flatMap(disk -> disk.mount().stream()).map(DataMount::point).toList();
		return cluster.volumes().all().stream().filter(volume -> volume.gfs2().isPresent() || volume == shared.get())
				.flatMap(volume -> volume.mount().stream().filter(mount -> volume == shared.get()
						|| points.contains(DataPlaces.plain(mount.point().value()))))
				.filter(mount -> !mount.options().value().contains("context=") && !mount.nodes().isEmpty()).toList();
	}

	/** The directories of guests' images on the disks that fail over. A server may have the rest of such a disk. */
	static List<String> imageDirectories(EffectiveCluster cluster) {
		return guestDisks(cluster)
				.filter(disk -> disk.mount().filter(mount -> !mount.isShared() && !isOnServer(mount)).isPresent())
				.map(image -> DataPlaces.of(cluster).resolved(image.path().value()).replaceFirst("/[^/]*$", ""))
				.filter(Guests::isDirectory).distinct()
				.filter(directory -> !SelinuxLabels.of(cluster).isTaken(directory)).toList();
	}

	static boolean hasGuestsOnNfs(EffectiveCluster cluster) {
		return guestDisks(cluster).flatMap(disk -> disk.mount().stream()).anyMatch(WorkloadSteps::isOnServer);
	}

	private static Stream<DataPlace> guestDisks(EffectiveCluster cluster) {
		return cluster.guests().all().stream().flatMap(guest -> DataPlaces.of(cluster).of(guest).stream());
	}

	private static boolean isOnServer(DataMount mount) {
		return mount.device().matches("[^/]+:.*|//.*");
	}

	static boolean configuresHaproxy(EffectiveCluster cluster) {
		return BuildSteps.hasProgram(cluster, "haproxy") && BuildSteps.hasRaw(cluster, HAPROXY_CFG);
	}

	void add() {
		if (cluster.bootServices().needsMultipath()) {
			steps.add(step("multipath", Handling.RUN, "The shared disks").withCommands(enableMultipath(distribution))
					.withTest("systemctl --quiet is-active multipathd || exit 1"));
			addMultipathNames();
			steps.add(step("storage-paths", Handling.NAME, "The shared disks"));
		}
		if (configuresHaproxy(cluster)) {
			steps.add(step("haproxy", Handling.CHECK, "HAProxy").withCommands(CHECK_HAPROXY)
					.withTest(CHECK_HAPROXY + " > /dev/null 2>&1 || exit 1"));
		}
		if (cluster.services().all().stream().anyMatch(service -> service.isVm() && service.nodes().size() > 1)) {
			steps.add(step(BuildSteps.SSH, Handling.NAME, "SSH between the nodes"));
		}
		if (!cluster.guests().described().isEmpty()) {
			steps.add(new BuildStep("guests", Phase.HAND_OVER, Handling.NAME, cluster.nodes(), "Install the guests"));
		}
		cluster.services().all().stream().filter(service -> service.nodes().size() > 1)
				.filter(service -> cluster.guests().runBy(service).stream()
						.allMatch(guest -> DataPlaces.of(cluster).storesOf(guest).isEmpty())).findFirst()
				.ifPresent(service -> steps.add(new BuildStep("move", Phase.HAND_OVER, Handling.NAME, cluster.nodes(),
						service.isVm() ? "Move a running guest" : "Move a service")));
		PafSteps.databases(cluster).forEach(database -> steps.add(PafSteps.update(cluster, database)));
		addImages();
		addOwnFiles();
		addAccounts();
		addReplication();
	}

	private BuildStep step(String id, Handling handling, String section) {
		return new BuildStep(id, Phase.SERVICES, handling, cluster.nodes(), section);
	}

	/**
	 * Each node names its maps by itself, and an administrator's entry in multipath.conf wins over the design's. With
	 * another LUN under the same name, a failover would mount or overwrite the wrong disk.
	 */
	private void addMultipathNames() {
		Map<String, Set<EffectiveNode>> users = new TreeMap<>();
		Map<String, String> wwids = new TreeMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			for (PlannedDisk disk : cluster.partitions().of(node).disks()) {
				if (disk.isMultipath() && disk.shared().value()) {
					users.computeIfAbsent(disk.device(), _ -> new LinkedHashSet<>()).add(node);
					disk.wwid().ifPresent(wwid -> wwids.put(disk.device(), wwid.value()));
				}
			}
		}
		users.forEach((device, nodes) -> {
			String name = device.substring(device.lastIndexOf('/') + 1);
			String wanted = wwids.containsKey(device) ? ShellWords.quote("mpath-" + wwids.get(device)) : "?*";
			steps.add(new BuildStep(WWID + name.replaceAll("[^\\w.-]", "_"), Phase.SERVICES, Handling.COMPARE,
					List.copyOf(nodes), "The shared disks")
					.withTest(WWID_TEST.formatted(ShellWords.quote(name), wanted)));
		});
	}

	/** The agent would pull an image only at a failover, within its start timeout, and while the registry is up. */
	private void addImages() {
		Map<List<String>, Set<EffectiveNode>> images = new LinkedHashMap<>();
		Set<String> pulled = new HashSet<>();
		for (EffectiveService service : cluster.services().all()) {
			cluster.services().agents(service).stream().filter(agent -> ContainerOptions.of(agent).isPresent())
					.forEach(agent -> agent.parameter("image").ifPresent(image -> {
						images.computeIfAbsent(List.of(agent.type(), image), _ -> new LinkedHashSet<>())
								.addAll(service.nodes());
						agent.parameter("allow_pull").filter(CibResource::isTrue).ifPresent(_ -> pulled.add(image));
					}));
		}
		int number = 0;
		for (List<String> key : images.keySet()) {
			boolean pulls = pulled.contains(key.getLast());
			String image = " -- " + ShellWords.quote(key.getLast());
			String test = key.getFirst() + " image inspect --format '{{.Id}}'" + image;
			steps.add(new BuildStep(IMAGE + ++number, Phase.SYSTEM, pulls ? Handling.RUN : Handling.CHECK,
					List.copyOf(images.get(key)), "Container images")
					.withText((key.getFirst().equals("podman") ? "Unless the resource has a `monitor_cmd`, the image "
							+ "must contain `/bin/true`; the agent can neither watch nor stop it otherwise. " : "")
							+ (pulls ? "Pull the image now, so that a failover does not wait for the registry:"
									: "The agent may not pull it. Load or build it; this must then print its ID:"))
					.withCommands(pulls ? key.getFirst() + " pull" + image : test)
					.withTest(test + " > /dev/null 2>&1 || exit 1"));
		}
	}

	/** Apply only names them here. Each node's check of readiness decides, just before the resources start. */
	private void addOwnFiles() {
		Map<List<EffectiveNode>, Set<String>> paths = new LinkedHashMap<>();
		for (NeededPath needed : NeededPaths.of(cluster, Stacks.resources(cluster)).ofUser()) {
			paths.computeIfAbsent(needed.lacking(), _ -> new TreeSet<>()).add(needed.path().value());
		}
		int number = 0;
		for (List<EffectiveNode> nodes : paths.keySet()) {
			steps.add(new BuildStep("own-files-" + ++number, Phase.SYSTEM, Handling.NAME, nodes, "Your own files")
					.withText("The resources need these paths, and the design does not provide them. Put them in "
							+ "place now, and on every node that you add. Each command must then list its path.")
					.withCommands(paths.get(nodes).stream().map(path -> "ls -dlL " + ShellWords.quote(path))
							.toArray(String[]::new)));
		}
	}

	private void addAccounts() {
		Map<String, Set<EffectiveNode>> users = new TreeMap<>();
		for (EffectiveService service : cluster.services().all()) {
			if (service.nodes().size() > 1 && service.all().stream().anyMatch(r -> r.type().equals("fs"))) {
				accounts(cluster.servicePrograms().of(service)).forEach(
						user -> users.computeIfAbsent(user, _ -> new LinkedHashSet<>()).addAll(service.nodes()));
			}
		}
		users.forEach((user, nodes) -> steps.add(new BuildStep("ids-" + user, Phase.SERVICES, Handling.COMPARE,
				List.copyOf(nodes), "Service data").withCommands("id " + user).withTest(
						"uid=$(id -u %1$s 2> /dev/null) && echo \"%1$s has UID $uid and GID $(id -g %1$s)\""
								.formatted(user))));
	}

	private void addReplication() {
		List<String> sections = cluster.services().defined().stream()
				.filter(resource -> cluster.nodes().size() > 1 && resource.type().equals("pgsql") && resource
						.parameter("rep-mode").filter(mode -> mode.value().value().matches("a?sync")).isPresent())
				.map(database -> "The PostgreSQL database " + database.name().value()).distinct().toList();
		if (!sections.isEmpty() && distribution.has(Trait.PGSQL_SCORE_BUG)) {
			addPgsqlAgent(sections.getFirst());
		}
		for (int i = 0; i < sections.size(); i++) {
			steps.add(step("replication-" + (i + 1), Handling.NAME, sections.get(i)));
		}
	}

	/**
	 * With resource-agents 4.12.0, crm_attribute takes the agent's "-v -INFINITY" for other options, and the start
	 * times out. Release 4.13.0 has this same change. No other agent sets a score of -INFINITY that way.
	 */
	private void addPgsqlAgent(String section) {
		steps.add(step(PGSQL_AGENT, Handling.RUN, section)
				.withText("A bug in " + distribution.title() + "'s `resource-agents` keeps a replicated "
						+ "database from starting. Correct it now, on every node that you add or reinstall, "
						+ "and after every update of that package.")
				.withCommands("sed -i \"s/crm_attribute -p [$]@/crm_attribute -p \\${OCF_RESOURCE_INSTANCE} "
						+ "\\$@/\" " + OCF_FUNCTIONS)
				.withTest("[ -f " + OCF_FUNCTIONS + " ] && ! grep 'crm_attribute -p [$]@' " + OCF_FUNCTIONS));
	}
}
