package org.clusterwright.apply.plan;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.core.runbook.DatabaseRules;
import org.clusterwright.formats.setup.PostgresAccessStep;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.WordList;

/**
 * Has the access rules of an existing PostgreSQL database follow its service's clients.
 * <p>
 * No survey reads those rules, since they may be on storage that is not mounted, and an unchanged design must leave
 * alone what a user has made of them. So the step is due when the designs differ. It also leaves a mark with the
 * checksum of its rules, by which a rollback knows of an apply that has failed later, and was never recorded.
 */
public final class DatabaseAccess {
	private static final String CHANGING = "changing the rules in pg_hba.conf";

	private final Draft draft;
	private final DatabaseRules database;
	private final String service;
	private final List<String> wanted;
	private final List<String> nodes;
	private final String markPrefix;
	private final String begun;

	private DatabaseAccess(Draft draft, DatabaseRules database) {
		this.draft = draft;
		this.database = database;
		service = name(database);
		wanted = database.lines();
		markPrefix = "access-" + checksum(database.data()) + "-";
		begun = markPrefix + "begun";
		nodes = draft.members().stream().filter(database.nodes()::contains).toList();
	}

	/**
	 * After the design is loaded, when the cluster runs and has mounted the data wherever it will be.
	 *
	 * @param loaded the resources by then, with what operators have disabled
	 */
	public static void addSteps(Draft draft, Supplier<ResourceGraph> loaded) {
		all(draft).forEach(one -> one.add(loaded));
	}

	/** If a later step has the server read this generated file, returns the mark that says that it is still due. */
	static Optional<Action> markForReload(Draft draft, String path) {
		return all(draft).stream().filter(one -> one.path().equals(path) && one.isReloaded()).findFirst()
				.map(one -> Marks.set(one.nodes, one.begun));
	}

	private static List<DatabaseAccess> all(Draft draft) {
		List<DatabaseRules> databases = databases(draft.design());
		return databases.isEmpty() || draft.isBuild() || draft.isSimulated() ? List.of()
				: databases.stream().map(database -> new DatabaseAccess(draft, database)).toList();
	}

	private static List<DatabaseRules> databases(Design design) {
		return DatabaseRules.all(Manuals.site(design.cluster(), design.generated()));
	}

	private static String name(DatabaseRules database) {
		return ((Named) database.access().service().design()).getName();
	}

	private static String checksum(String text) {
		return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
	}

	/** A change may rename the service, or move its data. */
	private Optional<DatabaseRules> in(Design earlier) {
		List<DatabaseRules> all = databases(earlier);
		return all.stream().filter(old -> old.data().equals(database.data())).findFirst()
				.or(() -> all.stream().filter(old -> name(old).equals(service)).findFirst());
	}

	private void add(Supplier<ResourceGraph> loaded) {
		if (database.access().isGenerated()) {
			addReload();
		} else {
			addUpdate(loaded);
		}
	}

	private List<String> marks() {
		return draft.nodes().stream().flatMap(node -> draft.node(node).lines("marks").stream())
				.filter(mark -> mark.startsWith(markPrefix)).distinct().toList();
	}

	private boolean hasScript() {
		return !nodes.isEmpty() && !draft.state().skips(Skip.STORAGE)
				&& draft.design().step(nodes.getFirst(), PostgresAccessStep.NAME).isPresent();
	}

	private String path() {
		return database.access().directory().orElse(database.data()) + "/pg_hba.conf";
	}

	private boolean isReloaded() {
		return database.access().isGenerated() && draft.allFiles().stream().anyMatch(file -> file.path().equals(path())
				&& nodes.contains(file.node()) && !file.isCosmetic() && file.before().isPresent()) && hasScript();
	}

	private void addReload() {
		List<String> marks = marks();
		if (isReloaded() || !marks.isEmpty() && hasScript()) {
			List<String> options = place().orElseThrow();
			StepBuilder step = draft.step(StepKind.SYSTEM, "Reload PostgreSQL in " + service)
					.reload(Risk.CONNECTIONS.unchecked(CHANGING), nodes, PostgresAccessStep.call("reload", options))
					.add(new QueryWarnings(nodes, PostgresAccessStep.call("remarks", options)))
					.note("Where it runs, it first tests its new pg_hba.conf. Its clients stay connected.");
			clear(step, marks);
		}
	}

	private void clear(StepBuilder step, List<String> marks) {
		Stream.concat(marks.stream(), Stream.of(begun)).distinct()
				.forEach(mark -> step.add(Marks.clear(draft.nodes(), mark)));
	}

	private void addUpdate(Supplier<ResourceGraph> loaded) {
		String mark = markPrefix + checksum(String.join("\n", wanted));
		List<String> otherMarks = without(marks(), List.of(mark));
		boolean isChanged = draft.isNewWork(old -> old != draft.design()
				&& in(old).filter(before -> !before.lines().equals(wanted)).isPresent());
		if (!isChanged && otherMarks.isEmpty()) {
			return;
		}
		List<String> earlier = draft.previous().flatMap(this::in).map(DatabaseRules::lines).orElse(wanted);
		Optional<List<String>> place = place();
		if (place.isEmpty() || !hasScript() || isUnmounted(place.get(), loaded.get())) {
			if (isChanged) {
				draft.warn(byHand("", earlier));
			}
			return;
		}
		List<String> options = new ArrayList<>(place.get());
		// A file that the change has reached has marks. Any other is still as the design before that change has it.
		List<String> unmarked = draft.isRollback() && database.access().directory().isEmpty() ? wanted : earlier;
		unmarked.forEach(rule -> options.addAll(List.of("--was", rule)));
		wanted.forEach(rule -> options.addAll(List.of("--rule", rule)));
		Risk risk = wanted.containsAll(earlier) && isChanged ? Risk.CONNECTIONS : Risk.CONNECTIONS.unchecked(CHANGING);
		StepBuilder step = draft.step(StepKind.SYSTEM, "Give PostgreSQL in " + service + " its access rules")
				.add(Marks.set(nodes, begun)).reload(risk, nodes, PostgresAccessStep.call("update", options))
				.add(new QueryWarnings(nodes, PostgresAccessStep.call("remarks", options))).add(Marks.set(nodes, mark));
		clear(step, otherMarks);
		describe(step, earlier, place.get().contains("--mount"));
	}

	/** Whether the rules are on storage that no node will have. It stays mounted if only the server is disabled. */
	private static boolean isUnmounted(List<String> place, ResourceGraph loaded) {
		return place.contains("--mount") && loaded.resources().stream()
				.anyMatch(resource -> resource.id().equals(place.getLast()) && resource.isDisabled());
	}

	/** The script's options that say where the rules are. Empty if a first build would not write them. */
	private Optional<List<String>> place() {
		Optional<String> directory = database.access().directory();
		if (directory.isPresent()) {
			return Optional.of(List.of("--data", database.data(), "--config", directory.get()));
		}
		Optional<String> point = database.mountPoint();
		if (point.isEmpty()) {
			return Optional.of(List.of("--data", database.data())).filter(_ -> database.isOnEachNode());
		}
		return Stacks.resources(draft.cluster()).stream().flatMap(graph -> graph.resources().stream())
				.filter(one -> one.isPrimitive() && one.agent().endsWith(":Filesystem")
						&& one.parameter("directory").equals(point))
				.findFirst().map(mount -> List.of("--data", database.data(), "--mount", point.get(), mount.id()));
	}

	private void describe(StepBuilder step, List<String> earlier, boolean failsOver) {
		database.access().service().clients().forEach(client -> step.because(client.origin().element()));
		boolean isAgain = earlier.equals(wanted);
		step.show(path(), String.join("\n-", without(earlier, wanted)),
				String.join("\n+", isAgain ? wanted : without(wanted, earlier)));
		step.note("Your own lines stay where they are. PostgreSQL is reloaded, and its clients stay connected.");
		List<String> absent = draft.absentNodes().stream().filter(database.nodes()::contains).toList();
		if (failsOver) {
			step.note("The service must be running, since the file is on its storage.");
		} else if (!absent.isEmpty()) {
			draft.warn(byHand(" on " + WordList.of(absent), earlier));
		}
		if (earlier.isEmpty() && !wanted.isEmpty()) {
			draft.note("PostgreSQL in " + service + " takes its new listen_addresses only when it starts. Afterward, "
					+ "restart " + service + (draft.isOffline() ? "" : " with "
							+ AdvisedCommand.operate("restart", service)) + ", unless it listens for clients already.");
		}
	}

	private String byHand(String where, List<String> earlier) {
		List<String> edits = new ArrayList<>();
		without(wanted, earlier).forEach(rule -> edits.add("add '" + rule + "'"));
		without(earlier, wanted).forEach(rule -> edits.add("remove '" + rule + "'"));
		return "Edit the pg_hba.conf of " + service + where + " yourself, and reload PostgreSQL"
				+ (edits.isEmpty() ? "" : ": " + WordList.of(edits)) + "."
				+ (earlier.isEmpty() ? " Check its listen_addresses too." : "");
	}

	private static List<String> without(List<String> rules, List<String> others) {
		return rules.stream().filter(rule -> !others.contains(rule)).toList();
	}
}
