package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.model.agents.NeededPath;
import org.clusterwright.model.agents.NeededPath.Provider;
import org.clusterwright.model.agents.NeededPath.Use;
import org.clusterwright.model.agents.NeededPaths;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.stack.Stacks;

/** Finds the images, media and files that a design names, and that neither it nor a known package provides. */
final class Supplies {
	private static final List<String> FENCE_FILES = List.of("identity_file", "password_script", "passwd_script",
			"snmp_priv_passwd_script");

	private final EffectiveCluster cluster;
	private final List<String> allNodes;
	private final List<PackingItem> items = new ArrayList<>();
	private final NeededPaths paths;
	private final Set<String> designsFiles = new HashSet<>();

	private Supplies(EffectiveCluster cluster) {
		this.cluster = cluster;
		allNodes = PackingList.names(cluster.nodes());
		paths = NeededPaths.of(cluster, Stacks.resources(cluster));
		Contents.all(cluster, Raw.class).forEach(raw -> designsFiles.add(raw.getPath()));
	}

	static List<PackingItem> of(EffectiveCluster cluster) {
		Supplies supplies = new Supplies(cluster);
		PacemakerNeeds.of(cluster).ifPresent(supplies::addResources);
		supplies.paths.all().forEach(supplies::addNeeded);
		cluster.guests().described().forEach(supplies::addMedia);
		return supplies.items;
	}

	/** The build fills a new file system with directories and databases, but not with certificates. */
	private void addNeeded(NeededPath needed) {
		if (needed.provider() == Provider.USER || needed.provider() == Provider.MOUNT && needed.use() == Use.FILE) {
			add(Kind.FILE, needed.path().value(), why(needed.resource().primitive()),
					PackingList.names(needed.lacking()));
		}
	}

	private void addResources(PacemakerNeeds cib) {
		Collection<CibResource> resources = cib.resources();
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
		if (ContainerOptions.of(agent).isPresent()) {
			agent.parameter("image").ifPresent(
					name -> items.add(new PackingItem(Kind.IMAGE, name, agent.type(), why(resource), nodes)));
		} else if (resource.isFenceDevice()) {
			for (String key : FENCE_FILES) {
				resource.parameter(key).ifPresent(
						command -> addPath(Kind.FILE, command.strip().split("\\s+")[0], why(resource), nodes));
			}
		}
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
		if (path.startsWith("/") && !path.startsWith("/dev/") && !designsFiles.contains(path)) {
			add(kind, path, why, nodes);
		}
	}

	private void add(Kind kind, String path, String why, List<String> nodes) {
		if (BundlePath.complaint("supplied" + path).isEmpty()) {
			items.add(new PackingItem(kind, path, paths.mountOf(path).orElse(""), why, nodes));
		}
	}

	private static String why(CibResource resource) {
		return "the resource " + resource.id();
	}
}
