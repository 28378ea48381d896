package org.clusterwright.apply.step;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.runbook.NodeDatabase;
import org.clusterwright.core.runbook.RunbookCluster;

/** Decides which services a restore starts. */
record RestoredRoles(Draft draft, Backup backup) {
	private static final String SET = "meta_attributes";
	private static final String ROLE = "target-role";
	private static final String STOPPED = "Stopped";
	/** The agents of databases that replicate by themselves, if they are cloned. */
	private static final Set<String> DATABASES = Set.of("pgsql", "pgsqlms", "galera", "mysql", "mariadb", "redis");

	/** Changes the resources of a design's CIB that the cluster does not have yet. */
	void setIn(CibElement design, CibElement live) {
		Set<String> loaded = live.configuration().byId().keySet();
		Map<String, CibElement> saved = CibElement.parse(backup.cib()).map(cib -> cib.configuration().byId())
				.orElse(Map.of());
		for (CibElement resource : design.configuration().all()) {
			if (resource.isResource() && !resource.isFenceDevice() && !loaded.contains(resource.id())
					&& saved.containsKey(resource.id())) {
				setRole(resource, role(saved.get(resource.id())).orElse("Started"));
			}
		}
		Set<String> services = withOwnDatabases();
		Map<String, String> names = LiveCib.serviceNames(draft);
		for (CibElement primitive : design.configuration().all("primitive").toList()) {
			CibElement top = primitive.topResource();
			boolean isCloned = top.tag().matches("clone|master") && DATABASES.contains(primitive.get("type"));
			if (!loaded.contains(top.id()) && (isCloned || services.contains(names.getOrDefault(top.id(), "")))) {
				top.setPair(SET, ROLE, STOPPED);
				draft.warn(top.id() + " stays disabled, because each node has kept its own copy of that database, "
						+ "which may be lost. Put its data in place, and then enable it.");
			}
		}
	}

	private static Optional<String> role(CibElement resource) {
		return resource.pair(SET, ROLE).map(pair -> pair.get("value"));
	}

	private void setRole(CibElement resource, String role) {
		if (!role(resource).orElse("Started").equalsIgnoreCase(role)) {
			resource.setPair(SET, ROLE, role);
			draft.note(resource.id() + " gets " + ROLE + "=" + role + ", as it had when the backup was taken.");
		}
	}

	private Set<String> withOwnDatabases() {
		RunbookCluster site = Manuals.site(draft.cluster(), draft.design().generated());
		return draft.cluster().services().all().stream().filter(service -> !NodeDatabase.of(site, service).isEmpty())
				.map(service -> service.name().value()).collect(Collectors.toSet());
	}
}
