package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.state.Design;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServerFiles;

/** The paths that the servers and guests of one version of the CIB are known to use. */
final class ServicePaths {
	/** The data directories of Debian's, Red Hat's and PGDG's packages, what lies in them, and a version's parent. */
	private static final Pattern STANDARD_POSTGRESQL = Pattern.compile(
			"/var/lib/(postgresql/[\\d.]+(/main(/.*)?)?|pgsql/([\\d.]+|([\\d.]+/)?data(/.*)?))");

	private final EffectiveCluster cluster;
	private final Origin origin;
	private final Map<String, CibElement> primitives = new LinkedHashMap<>();
	private final Map<String, AgentNeeds> agents = new LinkedHashMap<>();
	private final Map<String, List<DataPlace>> data = new LinkedHashMap<>();
	private final List<String> named = new ArrayList<>();
	private final List<CibMount> mounts;
	private final DataPlaces places;

	/** @param design the one with the guests and the servers' configuration files */
	ServicePaths(CibElement cib, Design design) {
		cluster = design.cluster();
		origin = new Origin.Default(cluster.design(), "the CIB");
		mounts = CibMount.all(cib);
		for (CibElement primitive : cib.configuration().all("primitive").toList()) {
			primitives.put(primitive.id(), primitive);
			agents.put(primitive.id(), agent(primitive));
		}
		places = DataPlaces.of(agents, id -> primitives.get(id).topResource().tag().matches("clone|master"),
				Optional.of(cluster));
		agents.forEach((id, agent) -> {
			if (mayUseFiles(primitives.get(id))) {
				data.put(id, places.of(agent));
				data.get(id).forEach(place -> named.add(place.path().value()));
				new ServerFiles(cluster, agent).filePaths().forEach(path -> named.add(path.value()));
				agent.parameters().values().forEach(value -> named.add(value.value()));
			}
		});
	}

	private AgentNeeds agent(CibElement primitive) {
		Map<String, Effective<String>> parameters = new HashMap<>();
		primitive.pairs("instance_attributes")
				.forEach(pair -> parameters.put(pair.get("name"), new Effective<>(pair.get("value"), origin)));
		String prefix = (primitive.get("class") + ":" + primitive.get("provider") + ":").replace("::", ":");
		return new AgentNeeds(prefix + primitive.get("type"), parameters, origin);
	}

	static boolean mayUseFiles(CibElement primitive) {
		return !primitive.isFenceDevice() && Collections.disjoint(AgentNeeds.facts(primitive.get("type"), "is"),
				List.of("address", "mount", "volume", "drbd", "locking"));
	}

	EffectiveCluster cluster() {
		return cluster;
	}

	/** Its primitives, by their IDs. */
	Map<String, AgentNeeds> agents() {
		return agents;
	}

	CibElement primitive(String id) {
		return primitives.get(id);
	}

	boolean namesWithin(String directory) {
		return named.stream().anyMatch(path -> AgentNeeds.isWithin(path, directory));
	}

	List<DataPlace> dataOf(String id) {
		return data.getOrDefault(id, List.of());
	}

	/** The guests and LUNs that have an image file in a directory, whatever their constraints say. */
	List<String> keepersIn(String directory) {
		return data.keySet().stream().filter(id -> data.get(id).stream().anyMatch(place -> place.isDisk()
				&& AgentNeeds.isWithin(places.resolved(place.path().value()), directory))).toList();
	}

	/** The databases that have all their files in a directory, or may have some there because it lies in theirs. */
	List<String> databasesAt(String directory) {
		List<String> databases = new ArrayList<>();
		for (String id : data.keySet()) {
			if (data.get(id).stream().filter(place -> place.kind() == DataPlace.Kind.DATABASE)
					.map(place -> places.resolved(place.path().value()))
					.anyMatch(own -> AgentNeeds.isWithin(own, directory) || AgentNeeds.isWithin(directory, own))) {
				databases.add(id);
			}
		}
		return databases;
	}

	/**
	 * Of PostgreSQL's unit, we know the directories in which distributions keep all of their databases, and which one
	 * in them is the standard. Whether a database has files anywhere else in them is a guess.
	 */
	boolean mayLieElsewhere(String database, String directory) {
		if (STANDARD_POSTGRESQL.matcher(directory).matches()) {
			return false;
		}
		List<DataPlace> known = dataOf(database).stream().filter(place -> place.kind() == DataPlace.Kind.DATABASE)
				.toList();
		return known.size() > 1 && known.stream().noneMatch(
				place -> place.path().isSet() || AgentNeeds.isWithin(places.resolved(place.path().value()), directory));
	}

	/** The same resource in another version: by its ID, or else by what no two of its kind may have in common. */
	Optional<String> successorIn(ServicePaths later, String id) {
		AgentNeeds agent = agents.get(id);
		if (later.agents.containsKey(id)) {
			return Optional.of(id);
		}
		for (String fact : AgentNeeds.facts(agent.agent(), "unique")) {
			List<String> names = List.of(fact.split("\\+"));
			for (Map.Entry<String, AgentNeeds> other : later.agents.entrySet()) {
				if (!agents.containsKey(other.getKey()) && other.getValue().agent().equals(agent.agent())
						&& names.stream().allMatch(name -> agent.parameter(name).isPresent()
								&& agent.parameter(name).equals(other.getValue().parameter(name)))) {
					return Optional.of(other.getKey());
				}
			}
		}
		return Optional.empty();
	}

	/** @param path of a device or an image file */
	DataPlace disk(String path) {
		return places.disk(new Effective<>(path, origin));
	}

	/** The innermost of the cluster's file systems. */
	Optional<CibMount> holderOf(String path) {
		return places.mountOf(path).flatMap(holder -> mounts.stream()
				.filter(mount -> mount.primitive().id().equals(holder.id())).findFirst());
	}

	/** The device, and the path on it. */
	String placeOf(String path) {
		String resolved = places.resolved(path);
		return places.mountOf(path).filter(mount -> !mount.device().isEmpty())
				.map(mount -> ManagedStorage.usualPath(cluster, mount.device()) + ":"
						+ resolved.substring(mount.point().length())).orElse(resolved);
	}
}
