package org.clusterwright.core.packing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.packing.PackingItem.Kind;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.ServerFiles;

/** Finds the images, media and files that a design names, and that neither it nor a known package provides. */
final class Supplies {
	private static final Pattern ENVIRONMENT_FILE = Pattern.compile("(?:^|\\s)--env-file[=\\s]+(/\\S+)");
	/** Debian's package ssl-cert makes the "snakeoil" pair on each node. */
	private static final Pattern CERTIFICATE = Pattern.compile("(?!.*snakeoil).*\\.(pem|crt|cer|key)");
	private static final List<String> FENCE_FILES = List.of("identity_file", "password_script", "passwd_script",
			"snmp_priv_passwd_script");

	private final EffectiveCluster cluster;
	private final List<String> allNodes;
	private final List<PackingItem> items = new ArrayList<>();
	private final Set<String> mountPoints = new TreeSet<>(Comparator.reverseOrder());
	private final Set<String> designsFiles = new HashSet<>();

	private Supplies(EffectiveCluster cluster) {
		this.cluster = cluster;
		allNodes = PackingList.names(cluster.nodes());
		cluster.volumes().all().forEach(volume -> volume.mount().ifPresent(at -> addMountPoint(at.point().value())));
		NetworkMount.all(cluster).forEach(mount -> addMountPoint(mount.point().value()));
		Contents.all(cluster, Raw.class).forEach(raw -> designsFiles.add(raw.getPath()));
	}

	static List<PackingItem> of(EffectiveCluster cluster) {
		Supplies supplies = new Supplies(cluster);
		PacemakerNeeds.of(cluster).ifPresent(supplies::addResources);
		cluster.guests().described().forEach(supplies::addMedia);
		return supplies.items;
	}

	private void addMountPoint(String path) {
		if (path.length() > 1) {
			mountPoints.add(path.replaceFirst("/+$", ""));
		}
	}

	private void addResources(PacemakerNeeds cib) {
		Collection<CibResource> resources = cib.resources();
		for (CibResource resource : resources) {
			if (resource.isPrimitive() && resource.agent().equals("ocf:heartbeat:Filesystem")) {
				resource.parameter("directory").ifPresent(this::addMountPoint);
			}
		}
		Map<String, List<String>> nodesOfTop = new HashMap<>();
		for (EffectiveService service : cluster.services().all()) {
			cib.resourceId(service).ifPresent(id -> nodesOfTop.put(id, PackingList.names(service.nodes())));
		}
		for (CibResource resource : resources) {
			List<String> nodes = nodesOfTop.getOrDefault(resource.top().id(), allNodes);
			for (String engine : List.of("podman", "docker")) {
				resource.element().child(engine).flatMap(container -> container.value("image"))
						.ifPresent(name -> items.add(new PackingItem(Kind.IMAGE, name, engine, why(resource), nodes)));
			}
			if (resource.isPrimitive()) {
				cib.unpackagedAgent(resource.needs()).ifPresent(path -> addPath(Kind.FILE, path, why(resource), nodes));
				addPrimitive(resource, nodes);
			}
		}
	}

	private void addPrimitive(CibResource resource, List<String> nodes) {
		AgentNeeds agent = resource.needs();
		List<String> paths = new ArrayList<>();
		if (ContainerOptions.of(agent).isPresent()) {
			agent.parameter("image").ifPresent(
					name -> items.add(new PackingItem(Kind.IMAGE, name, agent.type(), why(resource), nodes)));
			ENVIRONMENT_FILE.matcher(agent.parameter("run_opts").orElse("")).results()
					.forEach(option -> paths.add(option.group(1)));
		}
		if (resource.isFenceDevice()) {
			for (String key : FENCE_FILES) {
				resource.parameter(key).ifPresent(command -> paths.add(command.strip().split("\\s+")[0]));
			}
		} else {
			new ServerFiles(cluster, agent).filePaths().stream().map(Effective::value)
					.filter(CERTIFICATE.asMatchPredicate()).forEach(paths::add);
		}
		paths.forEach(path -> addPath(Kind.FILE, path, why(resource), nodes));
	}

	private void addMedia(EffectiveGuest guest) {
		String why = "the guest " + guest.name().value();
		String source = guest.settingOrDefault("install").value();
		if (source.equals("import")) {
			guest.images().forEach(disk -> addPath(Kind.MEDIUM, disk.device().value(), why, allNodes));
		} else {
			addPath(Kind.MEDIUM, source, why, allNodes);
		}
	}

	private void addPath(Kind kind, String written, String why, List<String> nodes) {
		String path = written.replaceAll("/+", "/").replaceFirst("/$", "");
		if (path.startsWith("/") && !path.startsWith("/dev/") && !designsFiles.contains(path)
				&& BundlePath.complaint("supplied" + path).isEmpty()) {
			String mount = mountPoints.stream().filter(top -> AgentNeeds.isWithin(path, top)).findFirst().orElse("");
			items.add(new PackingItem(kind, path, mount, why, nodes));
		}
	}

	private static String why(CibResource resource) {
		return "the resource " + resource.id();
	}
}
