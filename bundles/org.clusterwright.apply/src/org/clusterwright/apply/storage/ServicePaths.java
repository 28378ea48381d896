package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.state.Design;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServerFiles;

/** The paths that the servers of one version of the CIB are known to use. */
final class ServicePaths {

	private final List<String> named = new ArrayList<>();
	private final Map<String, String> databases = new LinkedHashMap<>();
	private final List<CibMount> mounts;

	/** @param design the one with the servers' configuration files, if it is known */
	ServicePaths(CibElement cib, Optional<Design> design, Origin origin) {
		mounts = CibMount.all(cib);
		for (CibElement primitive : cib.configuration().all("primitive").filter(ServicePaths::mayUseFiles).toList()) {
			Map<String, Effective<String>> parameters = new HashMap<>();
			primitive.pairs("instance_attributes")
					.forEach(pair -> parameters.put(pair.get("name"), new Effective<>(pair.get("value"), origin)));
			AgentNeeds agent = new AgentNeeds((primitive.get("class") + ":" + primitive.get("provider") + ":")
					.replace("::", ":") + primitive.get("type"), parameters, origin);
			List<Effective<String>> data = new ArrayList<>();
			if (design.isPresent()) {
				ServerFiles files = new ServerFiles(design.get().cluster(), agent);
				files.filePaths().forEach(path -> named.add(path.value()));
				data.addAll(agent.dataDirectories().isEmpty() ? List.of() : files.directories());
			}
			parameters.values().forEach(value -> named.add(value.value()));
			if (data.isEmpty()) {
				data.addAll(agent.dataDirectories());
			}
			data.forEach(path -> named.add(path.value()));
			data.stream().map(path -> CibMount.plain(path.value())).filter(path -> holderOf(path).isPresent())
					.findFirst().or(() -> data.stream().map(Effective::value).findFirst())
					.ifPresent(path -> databases.put(primitive.id(), path));
		}
	}

	static boolean mayUseFiles(CibElement primitive) {
		return !primitive.isFenceDevice() && Collections.disjoint(AgentNeeds.facts(primitive.get("type"), "is"),
				List.of("address", "mount", "volume", "drbd", "locking"));
	}

	boolean namesWithin(String directory) {
		return named.stream().anyMatch(path -> AgentNeeds.isWithin(path, directory));
	}

	/** The data directory of each, by the ID of its primitive. */
	Map<String, String> databases() {
		return databases;
	}

	/** The innermost of the cluster's file systems. */
	Optional<CibMount> holderOf(String path) {
		return mounts.reversed().stream().filter(mount -> AgentNeeds.isWithin(path, mount.point())).findFirst();
	}

	/** The device, and the path on it. */
	String placeOf(String path) {
		return holderOf(path).map(mount -> mount.device() + ":" + path.substring(mount.point().length())).orElse(path);
	}
}
