package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.apply.storage.StorageChanges.Work;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.text.WordList;

/** Plans the changes to storage. The planner calls the methods in the order in which they stand here. */
public final class StorageSteps {
	/** The options of install.sh for DRBD's files on a node where the cluster is stopped. */
	public static final List<String> WHILE_STOPPED = List.of("--reassign-drbd");

	private static final Pattern RESOURCE = Pattern.compile("(?m)^\\s*resource\\s+\"?([^\\s\"{]+)");

	private final Draft draft;
	/** Absent where storage is not planned: on a practice cluster, on rhcs3, and without a node. */
	private final Optional<StorageSite> site;
	private final List<FileChange> drbdFiles;
	private Optional<DataSteps> data = Optional.empty();
	private boolean needsLockManager;
	/** Also those that a practice cluster only makes in its CIB. */
	private List<DrbdMove> moves = List.of();

	/** A node that stays in the cluster, and loses its copy of a DRBD resource. */
	public record Eviction(String resource, String node) {
	}

	public StorageSteps(Draft draft) {
		this.draft = draft;
		drbdFiles = draft.files(file -> file.kind() == FileKind.DRBD && !file.isCosmetic());
		site = isPlanned(draft.design()) && !draft.state().skips(Skip.STORAGE) && draft.absentNodes().isEmpty()
				? Optional.of(new StorageSite(runbook(draft.design()), answers(draft.isOffline()),
						draft.restoring().isPresent()))
				: Optional.empty();
	}

	private static boolean isPlanned(Design design) {
		// Whoever manages DRBD, no node may stop while it has the only current copy.
		return design.software().changesStorage() && design.practice().isEmpty() && !design.nodeNames().isEmpty()
				&& (design.manages(ManagedPart.STORAGE) || !design.cluster().replication().resources().isEmpty());
	}

	private static RunbookCluster runbook(Design design) {
		return Manuals.site(design.cluster(), design.generated());
	}

	private Map<String, NodeStorage> answers(boolean isAsDesigned) {
		Map<String, NodeStorage> answers = new HashMap<>();
		for (EffectiveNode node : draft.cluster().nodes()) {
			String name = node.name().value();
			answers.put(name, isAsDesigned
					? new NodeStorage(DesignedStorage.answer(runbook(draft.previous().orElseThrow()), name,
							draft.cluster().partitions().of(node)), List.of())
					: NodeStorage.of(draft.node(name)));
		}
		return answers;
	}

	/** Shell commands that change nothing, and print what the planner must know with {@code ask}. */
	public static String questions(Design design, String node) {
		return design.node(node).filter(_ -> isPlanned(design)).map(known -> "show_storage() "
				+ StorageProbe.script(design.cluster(), known) + "ask " + NodeStorage.SECTION + " show_storage\n")
				.orElse("");
	}

	/** Asks the nodes about the paths whose storage changes. */
	public void findMountChanges(PredictedCluster forecast) throws IOException {
		data = Optional.of(new DataSteps(forecast, site.filter(_ -> draft.design().manages(ManagedPart.STORAGE))));
	}

	/**
	 * Refuses what is never done, and asks for a full stop if one is needed. It adds no step, and is also called when
	 * there turns out to be nothing to do.
	 */
	public void check() {
		if (!draft.design().manages(ManagedPart.STORAGE)) {
			site.ifPresent(this::isKnown);
			return;
		}
		if (!draft.absentNodes().isEmpty()) {
			refuseAnyChange();
			return;
		}
		if (draft.state().skips(Skip.STORAGE) && !drbdFiles.isEmpty()) {
			draft.refuse(RefusalCode.STORAGE, "DRBD's files change, which cannot be judged with --skip storage.");
		}
		site.filter(this::isKnown).ifPresent(known -> {
			known.supplies().offer(draft);
			plan(known);
			known.changes().refusals().forEach(why -> draft.refuse(RefusalCode.STORAGE, why));
			known.changes().notes().forEach(draft::note);
			known.changes().nodeByNode().forEach(draft::note);
			known.changes().fullStop().forEach(draft::requireFullStop);
		});
		if (draft.isSimulated() && draft.design().software().changesStorage() && !draft.isBuild()
				&& draft.previous().filter(old -> old != draft.design()).isPresent()) {
			noteWhatPracticeLeavesOut();
		}
	}

	/** A node that is away cannot be asked, so the design is compared with the last one. */
	private void refuseAnyChange() {
		boolean isSame = drbdFiles.isEmpty() && draft.previous().isPresent();
		if (isSame && draft.previous().get() != draft.design()) {
			StorageSite designed = new StorageSite(runbook(draft.design()), answers(true));
			plan(designed);
			isSame = designed.changes().work().isEmpty() && designed.changes().refusals().isEmpty();
		}
		if (!draft.cluster().replication().resources().isEmpty()) {
			draft.warn("Not checked: the disks and DRBD's copies. A replaced disk is filled only by an apply with "
					+ "all nodes.");
		}
		if (!isSame) {
			draft.refuse(RefusalCode.STORAGE,
					"The storage cannot change without " + WordList.of(draft.absentNodes()) + ", and "
					+ (draft.previous().isPresent() ? "this design changes it. Leave that out until all nodes are back."
							: "no earlier design shows that it stays. Take storage out of the line 'manages'."));
		}
	}

	/** Without this, a larger disk would look like no change, and one that real nodes refuse like a good one. */
	private void noteWhatPracticeLeavesOut() {
		StorageSite real = new StorageSite(runbook(draft.design()), answers(true));
		plan(real);
		needsLockManager = false;
		List<String> work = real.changes().work().stream()
				.filter(one -> one.kind() == Kind.GROW || one.kind() == Kind.CREATE || one.kind() == Kind.FILL)
				.map(one -> ShellLines.asPhrase(one.title())).distinct()
				.collect(Collectors.toCollection(ArrayList::new));
		moves.forEach(move -> move.gone().forEach(
				host -> work.add("giving up the copy of " + move.name() + " on " + DrbdMove.shortName(host))));
		moves.forEach(move -> DrbdMove.names(move.coming())
				.forEach(node -> work.add("copying all data of " + move.name() + " to " + node)));
		if (!real.changes().refusals().isEmpty()) {
			real.changes().refusals().forEach(draft::refuseOnRealNodes);
			moves = List.of();
		} else if (!work.isEmpty()) {
			// What the user has to do comes before the list of what apply does, which can fill the screen.
			real.changes().notes().forEach(note -> draft.note("On real nodes: " + note));
			draft.noteWorkOnRealNodes(work);
		}
	}

	private boolean isKnown(StorageSite known) {
		List<String> gaps = draft.cluster().nodes().stream()
				.flatMap(node -> known.on(node).whyUnknown(node.name().value()).stream()).toList();
		gaps.forEach(why -> draft.refuse(RefusalCode.UNSEEN, why));
		return gaps.isEmpty();
	}

	/** From the bottom up, and then back down for what had to be started by hand. */
	private void plan(StorageSite known) {
		known.blank().recall(draft.state());
		DrbdLayer drbd = new DrbdLayer(known, draft);
		LvmLayer lvm = new LvmLayer(known, drbd);
		FileSystemLayer fileSystems = new FileSystemLayer(known, lvm);
		new LunGrowth(known).plan();
		new DiskLayer(known).plan();
		lvm.plan(true);
		drbd.plan(drbdFiles.stream().map(FileChange::path).collect(Collectors.toSet()));
		lvm.plan(false);
		fileSystems.plan();
		noteGrownGuests(known);
		if (!known.keepsData()) {
			new FirstData(known, data).plan();
			data.ifPresent(steps -> steps.planDiskCopies(known));
		}
		fileSystems.release();
		lvm.release();
		drbd.release();
		needsLockManager = lvm.needsLockManager();
		moves = known.moves();
	}

	private static void noteGrownGuests(StorageSite known) {
		for (EffectiveGuest guest : known.cluster().guests().described()) {
			if (guest.hardDisks().stream()
					.flatMap(disk -> Stream.concat(Stream.of(disk.device()),
							disk.replica().map(resource -> resource.volume().device()).stream()))
					.anyMatch(device -> known.cluster().nodes().stream()
							.anyMatch(node -> known.grows(node, device.value())))) {
				known.note("The guest " + guest.name().value() + " is not told that its disk has grown. Afterward, "
						+ "restart it through the cluster or use virsh blockresize, and grow its own file systems.");
			}
		}
	}

	public FirstSupplies supplies() {
		return site.map(StorageSite::supplies).orElseGet(FirstSupplies::new);
	}

	/** Before a new node joins, and while the cluster still runs. */
	public void prepareJoin() {
		site.filter(_ -> draft.design().manages(ManagedPart.STORAGE)).ifPresent(known -> {
			new SharedDiskCheck(known, draft).add();
			new Gfs2Journals(known, draft).add();
		});
	}

	/**
	 * Takes the files that a node can only get while the cluster is stopped there. The planner installs them during
	 * the full stop, or else one node at a time.
	 */
	public List<FileChange> takeFilesForStoppedNodes() {
		boolean needsStop = site.map(StorageSite::changes)
				.filter(changes -> !changes.fullStop().isEmpty() || !changes.nodeByNode().isEmpty()).isPresent();
		return draft.take(file -> needsStop && file.kind() == FileKind.DRBD && !file.isRemoved());
	}

	/** Whether {@link #addSteps} needs dlm and lvmlockd to be running. */
	public boolean needsLockManager() {
		return needsLockManager;
	}

	/** Where Pacemaker must stop DRBD before {@link #addSteps}. */
	public List<Eviction> evictions() {
		return moves.stream().flatMap(move -> draft.cluster().nodes().stream()
				.filter(node -> move.gone().contains(node.systemName().value()))
				.map(node -> new Eviction(move.name(), node.name().value()))).toList();
	}

	/**
	 * Installs the remaining files of DRBD and LVM, adjusts, grows and creates. The cluster runs with its fencing, and
	 * has the old resources that stay. New nodes have all their files but those on shared storage. After a full stop,
	 * or in a build, no service runs and DRBD is down.
	 */
	public void addSteps() throws IOException {
		List<Work> late = site.map(known -> known.changes().late()).orElse(List.of());
		data.ifPresent(steps -> steps.refuseOtherWork(!late.isEmpty()));
		if (data.isPresent() && site.isPresent()) {
			draft.firstStep(StepKind.PACKAGES)
					.ifPresent(step -> data.get().firstFiles().markEmptyPoints(site.get(), step));
		}
		site.ifPresent(known -> moves.forEach(move -> new DrbdMoveWork(known, move).addRelease(draft)));
		List<FileChange> files = draft.take(file -> !file.isRemoved()
				&& (file.kind() == FileKind.DRBD || file.kind() == FileKind.LVM));
		if (!files.isEmpty()) {
			// They count as in effect at once, because a later plan asks DRBD itself whether it agrees with them.
			draft.step(StepKind.FILES, "Install the storage's files").install(files, "--live-drbd").activated(files);
		}
		List<Work> all = site.map(known -> known.changes().work()).orElse(List.of());
		boolean isStopped = !draft.fullStopReasons().isEmpty();
		if (isStopped && all.stream().anyMatch(work -> work.kind() == Kind.GROW)) {
			draft.refuse(RefusalCode.STORAGE,
					"Storage only grows while it is in use, but this change stops the cluster. Apply the new "
					+ "sizes in a change of their own.");
		}
		// Options come first: a resync follows them, and nothing delays DRBD's resize once its disks have grown.
		for (Work work : all.stream().filter(one -> one.kind() == Kind.RELOAD && !isStopped).toList()) {
			add(work);
		}
		if (data.isPresent()) {
			data.get().addCopiesBack();
		}
		for (Work work : all.stream().filter(one -> one.kind() != Kind.RELOAD && !late.contains(one)).toList()) {
			add(work);
		}
		if (data.isPresent()) {
			data.get().addHandover();
			for (Work work : late) {
				add(work);
			}
			data.get().addSwitch();
		}
	}

	/** Right after the step that loads the design. */
	public void finishLoad() {
		data.ifPresent(DataSteps::finishLoad);
	}

	private void add(Work work) throws IOException {
		StepBuilder step = draft.step(work.stepKind(), work.title()).because(work.origin().element());
		work.preconditions().forEach(step::requires);
		for (StorageChanges.Part part : work.parts()) {
			part.addTo(step);
		}
		if (work.kind() == Kind.GROW || work.kind() == Kind.CREATE || work.kind() == Kind.FILL) {
			step.irreversible(ShellLines.asPhrase(work.title()));
		}
	}

	/** Whether a DRBD copy has been lost with its disk or its node, and is made anew. */
	public boolean refills() {
		return site.filter(known -> !known.refills().isEmpty()).isPresent();
	}

	/** Once the cluster runs on all nodes. */
	public void addRefills(Predicate<String> isInStandby) {
		site.ifPresent(known -> known.refills().forEach(refill -> refill.addSync(isInStandby)));
	}

	/** Takes down storage that has left the design, after its resources have left the CIB. */
	public void addRemovals() {
		for (DrbdMove move : site.isPresent() ? moves : List.<DrbdMove>of()) {
			for (String node : DrbdMove.names(move.coming())) {
				StepBuilder step = draft.step(StepKind.DRBD_COPIES,
						"Check the new copy of " + move.name() + " on " + node);
				step.aboutReplicas(List.of(move.name())).add(AwaitSync.of(List.of(node), move.resource()));
				step.add(Marks.clear(List.of(node), CopyMarks.move(move.resource())));
			}
		}
		site.filter(_ -> draft.stepCount() > 0).ifPresent(known -> new CopyMarks(known, draft).clearFinished());
		Set<String> staying = draft.cluster().replication().resources().stream()
				.map(resource -> resource.name().value()).collect(Collectors.toSet());
		List<String> leaving = drbdFiles.stream().flatMap(file -> file.before().stream())
				.flatMap(text -> RESOURCE.matcher(text).results()).map(match -> match.group(1)).distinct()
				.filter(name -> !staying.contains(name)).toList();
		List<FileChange> files = draft.take(file -> file.kind() == FileKind.DRBD);
		if (files.isEmpty() && leaving.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.DRBD_COPIES, leaving.isEmpty() ? "Remove files of DRBD"
				: "Take down the DRBD resource" + (leaving.size() == 1 ? " " : "s ") + WordList.of(leaving));
		for (String name : site.isPresent() ? leaving : List.<String>of()) {
			// drbdsetup needs no file, and refuses a device that is in use.
			step.run(Risk.DATA, FileChange.nodes(drbdFiles),
					"now=$([ ! -e /proc/drbd ] || drbdsetup events2 --now)", "if echo \"$now\" | grep -Fq "
					+ quote("exists resource name:" + name + " ") + "; then drbdsetup down " + quote(name) + "; fi")
					.note("The data of " + name + " stays on its disks.");
		}
		step.aboutReplicas(leaving).install(files).activated(files);
	}

	/** Refuses unless DRBD is in sync. Called only if the plan has steps, and no node is out through an apply. */
	public void checkHealth() {
		faults().forEach(fault -> draft.refuse(RefusalCode.NOT_IN_SYNC,
				fault + " Wait until it is in sync; see drbdadm status."));
	}

	/**
	 * Whether a constraint of DRBD's fence handler belongs to a resource whose hosts change. A primary sets one when
	 * its peer has gone, and the new copy removes it.
	 *
	 * @param id what follows the handler's prefix
	 */
	public boolean isFenceOfMove(String id) {
		return moves.stream().anyMatch(move -> id.startsWith(move.name() + "-"));
	}

	/** For a plan without steps. A resync or a standby ends, but a resource that is StandAlone stays so. */
	public void reportFaults() {
		boolean isSplit = site.map(DrbdHealth::new).filter(DrbdHealth::hasStandAlone).isPresent();
		faults().forEach(isSplit ? fault -> draft.refuse(RefusalCode.NOT_IN_SYNC,
				fault + " See " + command("status") + ".") : draft::warn);
	}

	/** Whether the nodes have shown each DRBD resource of the CIB up and in sync. */
	public boolean isAllInSync(Collection<String> resources) {
		List<String> running = site.stream().flatMap(known -> new DrbdHealth(known).running().stream())
				.map(resource -> resource.name().value()).toList();
		return !resources.isEmpty() && running.containsAll(resources) && moves.isEmpty() && faults().isEmpty();
	}

	private List<String> faults() {
		return site.map(DrbdHealth::new).map(DrbdHealth::faults).orElse(List.of());
	}

	/** Why a node's storage is not known, in a sentence. */
	public Optional<String> whyUnknown(String node) {
		return site.flatMap(known -> known.on(draft.design().node(node).orElseThrow()).whyUnknown(node));
	}

	/** Where the running DRBD differs from the files, for drift: sentences that name the node. */
	public List<String> runningDifferences() {
		return site.map(DrbdHealth::new).map(DrbdHealth::differences).orElse(List.of());
	}
}
