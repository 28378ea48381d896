package org.clusterwright.apply;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import org.clusterwright.apply.backup.ClusterBackup;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.drift.FoundDesign;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.BuildProbe;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.CollectedSteps;
import org.clusterwright.apply.plan.FileRenewal;
import org.clusterwright.apply.plan.MembershipSteps;
import org.clusterwright.apply.plan.StackUpgrade;
import org.clusterwright.apply.review.Reviewer;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.ClusterLock;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.run.PlanRun;
import org.clusterwright.apply.run.Preconditions;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.state.NodeSecrets;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.PafPlanner;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.core.bundle.export.CollectedFolder;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.text.WordList;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;

/** Plans and applies changes to one cluster, over one connection for each node. For one thread at a time. */
public final class ClusterChanges implements AutoCloseable {
	private static final Duration SETTLING = Duration.ofSeconds(45);

	/** What a plain yes does not cover. */
	public enum Consent {
		OUTAGE, DESTROYED_DATA, DELETED_SERVICE, UNDONE_CHANGE, UPGRADE;

		public static Set<Consent> neededFor(ChangePlan plan) {
			Set<Consent> needed = EnumSet.noneOf(Consent.class);
			if (plan.isOutage()) {
				needed.add(OUTAGE);
			}
			if (plan.destroysData()) {
				needed.add(DESTROYED_DATA);
			}
			if (plan.steps().stream()
					.anyMatch(step -> step.kind() == StepKind.PACKAGES && !step.irreversible().isEmpty())) {
				needed.add(UPGRADE);
			}
			Review review = plan.review();
			if (review.isProtected() && !plan.consequences().deletedServices().isEmpty()) {
				needed.add(DELETED_SERVICE);
			}
			if (review.isProtected() && review.undoesUnseenWork() && !review.isRollback()) {
				needed.add(UNDONE_CHANGE);
			}
			return needed;
		}

		/** Completes "This". */
		public String phrase(ChangePlan plan) {
			return switch (this) {
				case OUTAGE -> "is an outage";
				case UPGRADE -> "upgrades the operating system";
				case DESTROYED_DATA -> "destroys data";
				case DELETED_SERVICE -> "deletes " + WordList.of(plan.consequences().deletedServices());
				case UNDONE_CHANGE -> WordList.of(plan.review().phrases());
			};
		}
	}

	private final ClusterLanguage language;
	private final Shells shells;
	private final Place place;
	private final Optional<Path> designFile;
	private Set<Skip> skipped = Set.of();
	private List<String> without = List.of();
	private List<String> leftFiles = List.of();
	private Optional<CollectedItems> collected = Optional.empty();
	private Optional<Draft.Renewal> renewing = Optional.empty();
	private Optional<Backup> restoring = Optional.empty();
	private String copy = "";
	private boolean plansUpgrade;
	private ClientOptions clients = ClientOptions.USUAL;

	/** @param designFile identifies the practice cluster, whose simulated hardware follows the design */
	public ClusterChanges(ClusterLanguage language, Shells.Login login, Place place, Optional<Path> designFile) {
		this.language = language;
		this.place = place;
		this.designFile = designFile;
		shells = new Shells(login);
	}

	/** Leaves these out of all later plans. */
	public void skip(Set<Skip> more) {
		skipped = Set.copyOf(more);
	}

	public void checkClients(ClientOptions options) {
		clients = options;
	}

	/** From now on, nodes with the release before the design's get a plan instead of a refusal. */
	public void planUpgrades() {
		plansUpgrade = true;
	}

	/** Goes without these nodes and fence devices from now on. They are not asked. */
	public void leaveOut(List<String> names) {
		without = List.copyOf(names);
	}

	/** From now on, the files at these paths are not copied when their storage changes. */
	public void leaveFiles(List<String> paths) {
		leftFiles = List.copyOf(paths);
	}

	/**
	 * For a change that an export carries. A cluster without a history is taken to have the earlier design, and the
	 * folder's files replace those of the user's own that the nodes have.
	 */
	public void carry(Design earlier, Design later) {
		renewing = Optional.of(new Draft.Renewal(earlier, later));
	}

	/** From now on, plans restore this backup. They are for the design that {@link ClusterBackup#designIn} gives. */
	public void restore(Backup backup) {
		restoring = Optional.of(backup);
	}

	/** @param given only says where the nodes are, if they know the design that was applied last */
	public ClusterBackup.Result backup(Design given, SecretSource secrets) throws IOException {
		Draft.Inputs inputs = surveyWithoutStorage(given);
		Optional<Design> applied = inputs.previous();
		if (applied.isPresent() && applied.get() != inputs.design()) {
			inputs = surveyWithoutStorage(applied.get().asGenerated());
		}
		return new ClusterBackup(shells, inputs.leavingFiles(leftFiles)).take(secrets);
	}

	/**
	 * From now on, the nodes get packages, images and files from this folder, or from this unpacked bundle.
	 *
	 * @param unsealed has the bundle's sealed files
	 */
	public void useFolder(Path folder, Optional<Path> unsealed, Design design) throws IOException {
		Stack stack = design.cluster().stack();
		if (!Collector.supports(stack.name())) {
			throw new IOException("apply installs no packages with the stack " + stack.name());
		}
		PackingList list = PackingList.of(design.cluster(), design.plan());
		collected = Optional.of(CollectedFolder.isBundle(folder)
				? CollectedFolder.readBundle(folder, unsealed, stack, list)
				: CollectedFolder.read(folder, stack, list));
	}

	private String buildQuestions(Design design, String node) {
		Set<Skip> unasked = new HashSet<>(skipped);
		if (collected.filter(CollectedItems::hasPackages).isPresent()) {
			// The repositories may be out of reach.
			unasked.add(Skip.PACKAGES);
		}
		return BuildProbe.questions(design, node, unasked)
				+ collected.map(folder -> CollectedSteps.question(design, node, folder)).orElse("");
	}

	private String renewalQuestion(String node) {
		return collected.flatMap(folder -> renewing.map(change -> FileRenewal.question(change.later(), node, folder)))
				.orElse("");
	}

	private List<DesignNode> asked(Design design) {
		return DesignNode.of(design.cluster()).stream().filter(node -> !without.contains(node.name())).toList();
	}

	/** Names the user's copy of the design for the journal, which tells their own applies from others' by it. */
	public void setCopy(Path file) {
		copy = file.toAbsolutePath().normalize().toString();
	}

	public Shells shells() {
		return shells;
	}

	/**
	 * Asks the nodes what they have.
	 *
	 * @param secrets new values; the others stay as the nodes have them
	 * @throws IOException if no node answers
	 */
	public Draft.Inputs survey(Design given, SecretSource secrets, boolean isRollback) throws IOException {
		return survey(given, secrets, isRollback, Optional.empty());
	}

	private Draft.Inputs survey(Design given, SecretSource secrets, boolean isRollback, Optional<Design> known)
			throws IOException {
		return survey(given, secrets, isRollback, known, new Survey(shells, place,
				node -> Survey.onRealNodes(buildQuestions(given, node) + (plansUpgrade
						&& DebianUpgrade.endsAt(given.cluster().stack().name().toString())
								? StackUpgrade.question() : ""))
						+ storageQuestions(given, node) + renewalQuestion(node)).alsoInTerminal());
	}

	/** The lock and the history are needed on the day when DRBD is suspended, and LVM's commands hang on it. */
	private Draft.Inputs surveyWithoutStorage(Design design) throws IOException {
		return survey(design, SecretSource.NONE, false, Optional.empty(), new Survey(shells, place, _ -> ""));
	}

	private Draft.Inputs survey(Design given, SecretSource secrets, boolean isRollback, Optional<Design> known,
			Survey survey) throws IOException {
		List<DesignNode> nodes = new ArrayList<>(asked(given));
		if (nodes.isEmpty()) {
			throw new IOException(without.isEmpty() ? "the design has no nodes" : "--without leaves no node");
		}
		ClusterState state = survey.of(given, nodes, List.of());
		if (state.nodes().isEmpty()) {
			throw new IOException("no node can be reached. " + String.join(". ", new LinkedHashSet<>(state.unreachable()
					.values())) + ". If the design renumbers the nodes, give their present addresses in your SSH "
					+ "configuration");
		}
		Design design = given.on(state);
		Optional<Design> previous = known.isPresent() ? known : previous(design, state);
		List<DesignNode> leaving = MembershipSteps.leavingNodes(design, previous, state);
		Set<String> oldPaths = new TreeSet<>();
		previous.filter(old -> old != design).ifPresent(old -> design.nodeNames().forEach(node -> old.files(node)
				.stream().map(NativeFile::pathOnNode).filter(path -> design.file(node, path).isEmpty())
				.forEach(oldPaths::add)));
		if (!leaving.isEmpty() || !oldPaths.isEmpty()) {
			nodes.addAll(leaving);
			state = survey.of(given, nodes, oldPaths);
		}
		if (previous.isPresent() && previous.get() != design) {
			new NodeSecrets(shells.mask()).learn(previous.get(), state.nodes());
		}
		restoring.ifPresent(backup -> backup.secrets().values().forEach(shells.mask()::add));
		if (secrets != SecretSource.NONE) {
			Secrets.usedIn(design.cluster().design()).keySet()
					.forEach(name -> secrets.value(name).ifPresent(shells.mask()::add));
		}
		return new Draft.Inputs(design, previous, state.leavingOut(without), secrets, false, isRollback);
	}

	/** All that a precondition looks at, beside the basics. */
	private String storageQuestions(Design design, String node) {
		return Skip.asSection(skipped)
				+ Survey.onRealNodes(skipped.contains(Skip.STORAGE) ? ""
						: StorageSteps.questions(design, node) + PafPlanner.questions(design, node));
	}

	/** A design that an earlier version accepted may break a newer rule, and is still what the nodes have. */
	private Optional<Design> previous(Design design, ClusterState state) throws IOException {
		// Without a history, the nodes offer the design of whichever bundle lies there, which may be the new one.
		if (renewing.isPresent() && state.lastEntry().isEmpty()
				&& state.nodes().stream().anyMatch(node -> node.runs("corosync") && !node.runsSampleCluster())) {
			return Optional.of(renewing.get().earlier().on(state));
		}
		Optional<String> text = state.appliedDesign();
		if (text.isEmpty() || design.isStoredAs(text.get())) {
			return text.map(_ -> design);
		}
		Optional<Design> previous = Design.despiteErrors(language.validate(text.get()))
				.filter(old -> old.name().equals(design.name()) && old.software().equals(design.software()));
		return previous.isPresent() && state.isSimulated() ? Optional.of(previous.get().simulated()) : previous;
	}

	/**
	 * Changes nothing on the nodes. If the cluster is busy, it waits a little.
	 *
	 * @param rollback the number of the journal entry that the design is from, or 0
	 */
	public Proposal plan(Design design, SecretSource secrets, int rollback) throws IOException {
		long deadline = shells.nanoTime() + SETTLING.toNanos();
		while (true) {
			Draft.Inputs inputs = survey(design, secrets, rollback > 0);
			if (!inputs.state().unreachable().isEmpty() && addPracticeNodes(inputs.design())) {
				continue;
			}
			Proposal proposal = plan(restoring.isPresent() ? inputs : FoundDesign.addedTo(inputs, language), rollback);
			// Under a lock, it is busy with somebody's apply. Of a service that is down, the user hears at once.
			if (!proposal.result().isSettling() || inputs.state().lock().isPresent()
					|| proposal.plan().refusals().containsValue(RefusalCode.NOT_IN_SERVICE)
					|| shells.nanoTime() - deadline > 0) {
				return Reviewer.review(language, shells, proposal);
			}
			shells.pause(Duration.ofSeconds(2));
		}
	}

	/**
	 * Asks the nodes, and changes nothing.
	 *
	 * @throws IOException if no node answers; a {@code Refusal} if the nodes are not those of the design
	 */
	public Drift drift(Design design) throws IOException {
		return Drift.of(survey(design, SecretSource.NONE, false), Optional.of(shells));
	}

	private Proposal plan(Draft.Inputs surveyed, int rollback) throws IOException {
		Draft.Inputs given = surveyed.leavingFiles(leftFiles).with(collected, renewing);
		Draft.Inputs inputs = restoring.map(given::from).orElse(given);
		return new Proposal(UUID.randomUUID().toString(), inputs, ChangePlanner.plan(inputs, Optional.of(shells)),
				rollback, copy);
	}

	/** A node that the design adds is put into the practice cluster's rack, blank. */
	private boolean addPracticeNodes(Design design) throws IOException {
		Optional<PracticeCluster> practice = practice(design);
		if (practice.isEmpty() || !practice.get().lacksNodes(design.practice().orElseThrow())) {
			return false;
		}
		practice.get().change(design.practice().orElseThrow(), Map.of());
		return true;
	}

	private Optional<PracticeCluster> practice(Design design) throws IOException {
		return place == Place.PRACTICE && design.practice().isPresent() && designFile.isPresent()
				? PracticeCluster.of(designFile.get(), () -> language) : Optional.empty();
	}

	/** @throws Refusal if it does not start. Once it has, a failure is in the outcome. */
	public ApplyOutcome apply(Proposal proposal, Set<Consent> consents, ApplyProgress progress) throws IOException {
		ChangePlan plan = proposal.plan();
		if (!plan.obstacles().isEmpty()) {
			throw Refusal.of(plan.refusals());
		}
		if (!consents.containsAll(Consent.neededFor(plan))) {
			throw new Refusal(RefusalCode.CONSENT,
					"an outage, destroying data, deleting a service and undoing another's change must each "
					+ "be agreed to");
		}
		if (!plan.steps().isEmpty() && !plan.secrets().isEmpty()) {
			throw new Refusal(RefusalCode.NOT_READY,
					"the cluster has no value for the secret " + WordList.of(plan.secrets()));
		}
		restoring = proposal.inputs().restoring();
		Design design = proposal.design();
		SecretSource secrets = proposal.inputs().secrets();
		Optional<PracticeCluster> practice = practice(design);
		PlanRun.Planning readBack = () -> plan(surveyAgain(proposal).asReadBack(), proposal.rollback());
		Survey fresh = new Survey(shells, place, node -> storageQuestions(design, node));
		Preconditions checks = new Preconditions(asked(design).stream().map(DesignNode::name).toList(),
				() -> fresh.of(design, asked(design), List.of()));
		ApplyOutcome outcome = new PlanRun(shells, proposal, progress, readBack, checks).checking(clients).run(() -> {
			// The user may have taken a while to answer.
			Proposal now = plan(surveyAgain(proposal), proposal.rollback());
			if (!now.plan().obstacles().isEmpty()) {
				throw Refusal.of(now.plan().refusals());
			}
			SavedPlan.of(proposal, place, designFile).check(now);
			if (practice.isPresent()) {
				Map<String, String> values = new HashMap<>();
				Secrets.usedIn(design.cluster().design()).keySet()
						.forEach(name -> secrets.value(name).ifPresent(value -> values.put(name, value)));
				practice.get().change(design.practice().orElseThrow(), values);
			}
			return now;
		});
		if (practice.isPresent() && outcome.failure().isEmpty()) {
			practice.get().applied(design.practice().orElseThrow());
		}
		return new ReloadRevert(this, progress).after(proposal, outcome);
	}

	private Draft.Inputs surveyAgain(Proposal proposal) throws IOException {
		Draft.Inputs inputs = proposal.inputs();
		return survey(inputs.design().asGenerated(), inputs.secrets(), proposal.rollback() > 0, inputs.previous());
	}

	/** Tells a practice cluster of the design that its nodes have, in case an apply has died just before that. */
	public void updatePractice(Design design) throws IOException {
		Optional<PracticeCluster> practice = practice(design);
		if (practice.isPresent() && !practice.get().isOf(design.parsed().text())) {
			practice.get().applied(design.practice().orElseThrow());
		}
	}

	/** Whether an apply without steps has anything to write into the journal. */
	public static boolean isRecorded(Proposal proposal) throws Refusal {
		return proposal.state().lastEntry().filter(JournalEntry::isComplete).isPresent()
				&& proposal.state().behind().isEmpty()
				&& proposal.state().appliedDesign().equals(Optional.of(proposal.design().textWithoutPasswords()));
	}

	/** @throws Refusal if the lock has another ID */
	public void breakLock(Design design, String id) throws IOException {
		ClusterState state = surveyWithoutStorage(design).state();
		Optional<Lock> other = state.lock().filter(lock -> !lock.id().equals(id));
		if (other.isPresent()) {
			throw new Refusal(RefusalCode.LOCKED, "the lock's ID is not " + id + ". " + other.get().sentence());
		}
		ClusterLock.breakLock(shells, state.nodes().stream().map(SurveyedNode::name).toList(), id);
	}

	/** Oldest first. */
	public List<JournalEntry> history(Design design) throws IOException {
		return Journal.entries(shells, reachable(design));
	}

	/** The applies and the operators' jobs, oldest first. */
	public List<JournalEntry> historyWithJobs(Design design) throws IOException {
		List<String> nodes = reachable(design);
		List<JournalEntry> all = new ArrayList<>(Journal.entries(shells, nodes));
		// The times are those of the users' machines, so they only say where a job goes.
		for (JournalEntry job : Journal.jobs(shells, nodes)) {
			all.add((int) all.stream().takeWhile(entry -> entry.started().compareTo(job.started()) <= 0).count(), job);
		}
		return all;
	}

	/** The text of the design of a journal entry. */
	public String designOf(Design design, int number) throws IOException {
		return Journal.design(shells, reachable(design), number)
				.orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME, "the history has no entry " + number));
	}

	private List<String> reachable(Design design) throws IOException {
		Draft.Inputs inputs = surveyWithoutStorage(design);
		Draft draft = new Draft(inputs);
		for (SurveyedNode node : inputs.state().nodes()) {
			Optional<String> other = draft.clusterName(node).filter(name -> !name.equals(design.name()));
			if (other.isPresent()) {
				throw new Refusal(RefusalCode.WRONG_MACHINE,
						node.name() + " belongs to the cluster " + other.get() + ", not to " + design.name());
			}
		}
		return inputs.state().nodes().stream().map(SurveyedNode::name).toList();
	}

	/**
	 * The entry to go back to if the user names none: the last complete one before the latest. After a rollback that
	 * has not finished, that would be the design which it was to undo.
	 */
	public static Optional<JournalEntry> entryBefore(List<JournalEntry> history) {
		int resumed = history.isEmpty() || history.getLast().isComplete() ? 0 : history.getLast().rollback();
		return history.reversed().stream().skip(1)
				.filter(entry -> resumed > 0 ? entry.number() == resumed : entry.isComplete()).findFirst();
	}

	/** The design of a journal entry, ready to be planned. cman only takes a higher version, so it gets one. */
	public Design earlierDesign(Design design, List<JournalEntry> history, int number) throws IOException {
		String text = designOf(design, number);
		if (design.software().needsHigherVersion()) {
			long next = history.stream().mapToLong(JournalEntry::designVersion).max().orElse(0) + 1;
			text = withVersion(text, next);
		}
		return Design.of(language.validate(text)).orElseThrow(() -> new Refusal(RefusalCode.DESIGN,
				"the design of entry " + number
				+ " has errors in this version of Clusterwright. Print it with history --design, correct it and apply "
				+ "it"));
	}

	/** The text of a design, with another version. */
	public static String withVersion(String text, long version) {
		return text.replaceFirst("(?m)^(\\s*cluster\\s+\\S+)(\\s+version\\s+\\d+)?", "$1 version " + version);
	}

	@Override
	public void close() {
		shells.close();
	}
}
