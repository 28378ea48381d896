package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.PafCopy.Content;
import org.clusterwright.apply.storage.PafCopy.Role;
import org.clusterwright.apply.storage.PafCopy.Setup;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/** Plans the first copies of one database under PAF: when it is new to the cluster, and when nodes join. */
public final class PafPlanner {
	private final Draft draft;
	private final Optional<Shells> shells;
	private final PafDatabase database;
	private final String id;
	private final List<String> nodes;

	private PafPlanner(Draft draft, Optional<Shells> shells, PafDatabase database) {
		this.draft = draft;
		this.shells = shells;
		this.database = database;
		id = database.primitive().id();
		nodes = nodesOf(database);
	}

	private static List<String> nodesOf(PafDatabase database) {
		return database.nodes().stream().map(node -> node.name().value()).toList();
	}

	/** Shell commands for a survey. */
	public static String questions(Design design, String node) {
		StringBuilder script = new StringBuilder();
		for (PafDatabase database : PafSteps.databases(design.cluster())) {
			if (design.manages(ManagedPart.STORAGE) && nodesOf(database).contains(node)) {
				script.append("ask " + ShellQuote.single(PafCopy.heading(database)) + " timeout 60 sh -c "
						+ ShellQuote.single(PafSteps.survey(database)) + "\n");
			}
		}
		return script.toString();
	}

	/** After the firewall admits the new nodes, and before they join. */
	public static void addNewNodes(Draft draft, Optional<Shells> shells) throws IOException {
		for (PafPlanner planner : all(draft, shells)) {
			if (planner.isInCluster()) {
				planner.planNewNodes();
			}
		}
	}

	/** After the storage is there, and before the design is loaded. */
	public static void addNewDatabases(Draft draft, Optional<Shells> shells) throws IOException {
		for (PafPlanner planner : all(draft, shells)) {
			// A restore leaves the database disabled, since a new one would be empty.
			if (!planner.isInCluster() && draft.restoring().isEmpty()) {
				planner.planNewDatabase();
			}
		}
	}

	/** A practice cluster has a stand-in for the agent. */
	private static List<PafPlanner> all(Draft draft, Optional<Shells> shells) {
		return draft.isSimulated() ? List.of() : PafSteps.databases(draft.cluster()).stream()
				.map(database -> new PafPlanner(draft, shells, database)).toList();
	}

	/** By its directory, since the resource may get another name. */
	private boolean isInCluster() {
		return !draft.isBuild() && draft.state().cib().stream().flatMap(cib -> cib.configuration().all("primitive"))
				.anyMatch(this::runsDatabase);
	}

	private boolean runsDatabase(CibElement primitive) {
		String pgdata = primitive.pair("instance_attributes", "pgdata").map(pair -> pair.get("value"))
				.orElse(PafSteps.USUAL_PGDATA);
		return List.of("pgsql", "pgsqlms").contains(primitive.get("type"))
				&& pgdata.replaceFirst("/+$", "").equals(database.pgdata().replaceFirst("/+$", ""));
	}

	private boolean plansStorage() {
		return draft.design().manages(ManagedPart.STORAGE) && !draft.state().skips(Skip.STORAGE);
	}

	/** Empty after a refusal. */
	private Optional<List<PafCopy>> copiesOn(List<String> names) {
		List<PafCopy> copies = new ArrayList<>();
		names.forEach(name -> draft.known(PafCopy.of(draft.node(name), database)).ifPresent(copies::add));
		return copies.size() == names.size() ? Optional.of(copies) : Optional.empty();
	}

	private void planNewDatabase() throws IOException {
		if (!plansStorage()) {
			draft.note("Not checked: the nodes' copies of " + id + ", because this plan leaves storage alone. First "
					+ "follow \"The PostgreSQL database " + id + "\" in the runbook.");
		} else if (!draft.nodes().containsAll(nodes)) {
			draft.refuse(RefusalCode.STORAGE, "The database " + id + " cannot be set up without "
					+ WordList.of(draft.absentNodes()) + ", which may have its newest data.");
		} else if (draft.isOffline()) {
			draft.step(StepKind.CHECK, "Look at the nodes' copies of " + id).require(nodes.subList(1, nodes.size()),
					call("survey") + " | grep -qxE 'content (none|objects)'",
					"If that node has the database, exchange it with " + nodes.getFirst() + " in the steps for " + id
							+ ". If several nodes have one, first move those that you do not want aside.");
			addBuild(nodes.getFirst());
		} else {
			Optional<PafChoice> choice = copiesOn(nodes).map(copies -> PafChoice.forNewDatabase(database, copies));
			if (choice.isPresent() && isPossible(choice.get())) {
				addChosen(choice.get());
			}
		}
	}

	private void addChosen(PafChoice choice) {
		PafCopy source = choice.source();
		if (!choice.hasWork()) {
			draft.note("The replication of " + id + " is set up already, and stays as it is."
					+ (source.role() == Role.STANDBY ? " All nodes are standbys, and none has a later checkpoint than "
							+ source.node() + ". Not checked: whether the agent has a score to promote one by." : ""));
			return;
		}
		StepBuilder step = addBuild(source.node());
		if (source.content() != Content.NONE) {
			step.note(source.description() + ", so it is the source. It keeps its settings and "
					+ "its pg_hba.conf, which gets rules only for replication.");
			if (!source.listenAddresses().equals("*")) {
				step.note("It listens on '" + source.listenAddresses() + "', and will listen on all addresses. Check "
						+ "that its pg_hba.conf admits your clients, and nobody else.");
			}
		}
	}

	/** Returns the first step. */
	private StepBuilder addBuild(String source) {
		StepBuilder first = step("Make the primary of " + id).requires(new PafSourceHolds(database, nodes, source))
				.run(Risk.DATA, List.of(source), call("primary"))
				.outlastsRollback("the copies of " + id + ", and their settings for replication");
		List<String> others = nodes.stream().filter(node -> !node.equals(source)).toList();
		if (!others.isEmpty()) {
			step("Copy " + id + " to its standbys").add(password(source, others))
					.run(Risk.DATA, others, call("standby"));
		}
		step("Hand " + id + " over to the cluster").run(Risk.DATA, List.of(source), call("stop"));
		return first;
	}

	private void planNewNodes() throws IOException {
		List<String> members = nodes.stream().filter(draft.members()::contains).toList();
		List<String> added = nodes.stream().filter(draft.newNodes()::contains).toList();
		noteUnequalLimits(members);
		if (added.isEmpty()) {
			return;
		}
		if ((draft.isOffline() || !plansStorage()) && !members.isEmpty()) {
			// The script still finds the primary itself, and keeps a node's tables.
			addCopy(members.getFirst(), members, added);
			return;
		}
		Optional<List<PafCopy>> old = copiesOn(members);
		Optional<List<PafCopy>> coming = copiesOn(added);
		if (old.isEmpty() || coming.isEmpty() || coming.get().stream().allMatch(copy -> copy.setup() == Setup.HAND)) {
			return;
		}
		Optional<PafChoice> choice = PafChoice.forNewNodes(database, old.get(), coming.get());
		if (choice.isEmpty()) {
			draft.refuse(RefusalCode.NOT_RUNNING, id + " is copied to " + WordList.of(added) + " only while exactly "
					+ "one member runs as its primary. Correct that, and plan again.");
		} else if (isPossible(choice.get())) {
			addCopy(choice.get().source().node(), members, added);
		}
	}

	/** All members share their configuration, because the primary may change before the copy. */
	private void addCopy(String source, List<String> members, List<String> added) {
		draft.step(StepKind.SYSTEM, "Copy " + id + " to " + WordList.of(added)).about(added)
				.run(Risk.NONE, members, call("share")).add(password(source, added))
				.run(Risk.SERVICES.unchecked("copying the database"), added, call("standby"));
	}

	private void noteUnequalLimits(List<String> members) {
		List<PafCopy> copies = members.stream().flatMap(name -> PafCopy.of(draft.node(name), database).ifKnown()
				.stream()).filter(copy -> copy.role() != Role.NONE).toList();
		List<String> unequal = new ArrayList<>();
		for (PafCopy copy : copies) {
			copy.limits().stream().filter(limit -> !copies.stream().allMatch(other -> other.limits().contains(limit)))
					.forEach(limit -> unequal.add(limit + " on " + copy.node()));
		}
		if (!unequal.isEmpty()) {
			draft.note("A standby of " + id + " cannot start with a lower limit than its primary. Make these the same: "
					+ WordList.of(unequal) + ".");
		}
	}

	private boolean isPossible(PafChoice choice) throws IOException {
		List<String> obstacles = new ArrayList<>(choice.obstacles());
		for (String node : choice.running()) {
			if (draft.newNodes().contains(node)) {
				draft.note("PostgreSQL runs on " + node + ". It is down from that node's reboot until the cluster "
						+ "starts it. If it still runs when " + id + " is copied, apply stops there.");
			} else {
				obstacles.add(PafChoice.adviceToStop(node));
			}
		}
		if (obstacles.isEmpty()) {
			for (PafCopy target : choice.replaced()) {
				checkDirectories(choice.source(), target, obstacles);
			}
		}
		obstacles.forEach(sentences -> draft.refuse(RefusalCode.STORAGE, sentences));
		return obstacles.isEmpty();
	}

	/** They are usually on disks of their own, so making them would put the data on the wrong one. */
	private void checkDirectories(PafCopy source, PafCopy target, List<String> obstacles) throws IOException {
		for (String directory : source.tablespaces()) {
			String test = "cd " + ShellQuote.single(directory) + " && all=$(ls -A) && [ -z \"$all\" ]";
			if (!shells.orElseThrow().query(target.node(), test).isOk()) {
				obstacles.add(source.node() + " has a tablespace of " + id + " in " + directory + ". Make that an "
						+ "empty directory on " + target.node() + ", with the same owner.");
			}
		}
		if (!source.walDirectory().isEmpty() && target.walDirectory().isEmpty()) {
			draft.note(source.node() + " keeps the WAL of " + id + " in " + source.walDirectory() + ". Unless "
					+ target.node() + " has an empty directory of that name and owner, its WAL stays with the data.");
		}
		if (target.role() != Role.NONE) {
			draft.note("The database in " + database.data() + " on " + target.node() + " has no tables, and is moved "
					+ "aside.");
		}
	}

	private PafPassword password(String source, List<String> targets) {
		return new PafPassword(source, targets, call("show-password"), call("save-password"));
	}

	private StepBuilder step(String title) {
		return draft.step(StepKind.STORAGE, title).because(database.primitive().element().origin().element());
	}

	private String call(String mode) {
		return PafSteps.call(database, mode);
	}
}
