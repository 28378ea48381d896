package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.runbook.HardwareSetup;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.PostgresAccess;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.text.WordList;

/** Names what a person must do for a changed cluster to equal one that is built from its new design. */
record SiteWork(Draft draft) {
	/** Empty unless the plan changes the design of a cluster that runs. A practice cluster has no site. */
	private Optional<Design> earlier() {
		return draft.previous().filter(old -> old != draft.design() && !draft.isBuild() && !draft.isSimulated()
				&& draft.isNewWork(_ -> true));
	}

	/** Once the nodes have their new networks, and before the CIB has guests migrate over them. */
	void addLogins() {
		earlier().ifPresent(old -> MigrationLogins.addForNewNames(draft, old));
	}

	/** Once all steps are known. */
	void add() {
		Optional<Design> earlier = earlier();
		if (earlier.isEmpty()) {
			return;
		}
		List<String> added = draft.nodes().stream().filter(node -> earlier.get().node(node).isEmpty()).toList();
		if (!added.isEmpty()) {
			draft.firstStep(StepKind.ADD_NODE).ifPresent(step -> step.note("First install and connect "
					+ WordList.of(added) + " as in the runbook's chapter \"" + HardwareSetup.TITLE + "\"."));
		}
		List<String> tasks = siteTasks(earlier.get());
		tasks.addAll(accountTasks(earlier.get().cluster()));
		if (draft.stepCount() > 0) {
			tasks.forEach(draft::note);
			return;
		}
		// Without them, the cluster is not as designed.
		tasks.forEach(draft::warn);
		if (!tasks.isEmpty() && draft.isOffline() && !draft.isEstimate()) {
			// A procedure without steps has no way back.
			tasks.forEach(draft.step(StepKind.CHECK, "Do the work by hand")::note);
		}
	}

	private List<String> siteTasks(Design earlier) {
		List<String> staying = draft.design().nodeNames().stream().filter(earlier.nodeNames()::contains).toList();
		Map<String, SiteDemand> before = SiteDemands.of(earlier.cluster(), earlier.cluster(), staying);
		Map<String, List<String>> details = new LinkedHashMap<>();
		for (SiteDemand demand : SiteDemands.of(draft.cluster(), earlier.cluster(), staying).values()) {
			SiteDemand old = before.get(demand.subject());
			if (old == null ? !demand.isOnlyCorrected() : !old.value().equals(demand.value())) {
				details.computeIfAbsent(demand.task(), _ -> new ArrayList<>()).add(demand.detail());
			}
		}
		List<String> tasks = new ArrayList<>();
		details.forEach((task, all) -> tasks.add(task + ": " + String.join("; ", all) + "."));
		return tasks;
	}

	/** Accounts are in the databases, which a plan does not log in to. */
	private List<String> accountTasks(EffectiveCluster earlier) {
		Map<String, String> before = accounts(earlier);
		List<String> tasks = new ArrayList<>();
		accounts(draft.cluster()).forEach((subject, task) -> {
			if (before.containsKey(subject) && !before.get(subject).equals(task) && !task.isEmpty()) {
				tasks.add(task);
			}
		});
		return tasks;
	}

	/** What makes each database's accounts as the design needs them. */
	private static Map<String, String> accounts(EffectiveCluster cluster) {
		Map<String, String> tasks = new LinkedHashMap<>();
		for (EffectiveService service : cluster.services().all()) {
			if (service.isVm()) {
				continue;
			}
			String name = ((Named) service.design()).getName();
			List<String> clients = service.clients().stream().map(Effective::value).sorted().toList();
			if (cluster.servicePrograms().of(service).stream()
					.anyMatch(used -> used.program().script().matches("mariadb|mysqld"))) {
				tasks.put("mariadb " + name, "Afterward, match the hosts of the database's accounts in " + name
						+ " to its clients, with CREATE USER and DROP USER: "
						+ (clients.isEmpty() ? "none" : WordList.of(clients)) + ".");
			}
			PostgresAccess.ofServer(cluster, service).ifPresent(access -> tasks.put("replication " + name,
					access.replicationUser().map(user -> "Before you begin, let " + user + " replicate " + name
							+ ": create that role, and add it to pg_hba.conf and ~postgres/.pgpass on every node.")
							.orElse("")));
		}
		for (PafDatabase database : PafSteps.databases(cluster)) {
			String id = database.primitive().id();
			tasks.put("paf " + id, "Afterward, if no line in the pg_hba.conf of " + id + " ends in '# from the "
					+ "design', have it admit only these clients, on every node: "
					+ WordList.of(PafSteps.clients(cluster, database).stream().sorted().toList()) + ".");
		}
		return tasks;
	}
}
