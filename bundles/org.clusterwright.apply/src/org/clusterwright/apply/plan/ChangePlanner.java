package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.ColdStartCheck;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.storage.PafPlanner;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.apply.walk.PlanWalk;
import org.clusterwright.model.catalog.ManagedPart;

/** Plans a change. It runs nothing on the nodes but Pacemaker's simulator. */
public final class ChangePlanner {
	/**
	 * @param secretValues what must stay out of the log
	 * @param isSettling   whether the cluster is busy, so that a later plan may not be refused
	 */
	public record Result(ChangePlan plan, Fingerprint fingerprint, Set<String> secretValues, boolean isSettling) {
		@Override
		public String toString() {
			return plan.summary();
		}
	}

	/** When the nodes get the files that they read only at boot. A plan takes the first order that works. */
	private enum Order {
		/** One node at a time, after corosync has its new settings and before the resources have theirs. */
		USUAL,
		/** Before /etc/hosts and corosync change, which may name addresses on a new network. */
		NODES_FIRST,
		/** After the resources have changed, which may have needed an old network. */
		NODES_LAST,
		FULL_STOP
	}

	private final Draft draft;
	private final Order order;
	private final Optional<Shells> shells;
	private final LiveCib cib;
	private final StorageSteps storage;
	private final MembershipSteps membership;
	private final CorosyncChange corosync;
	private final PredictedCluster forecast;
	private final NodeOutages outages;
	private final SbdChange sbd;
	private final StackUpgrade upgrade;
	private boolean hasSteps;

	private ChangePlanner(Draft draft, Order order, Optional<Shells> shells) {
		this.draft = draft;
		this.order = order;
		this.shells = shells;
		upgrade = new StackUpgrade(draft);
		cib = new LiveCib(draft);
		storage = new StorageSteps(draft);
		membership = new MembershipSteps(draft, cib.live());
		corosync = new CorosyncChange(draft);
		forecast = new PredictedCluster(draft, cib, shells);
		outages = new NodeOutages(draft, forecast);
		sbd = new SbdChange(forecast);
	}

	/** @param shells empty if the state is only what an earlier design generates */
	public static Result plan(Draft.Inputs inputs, Optional<Shells> shells) throws IOException {
		Draft draft = begin(inputs);
		boolean isKnown = !draft.isRefused();
		inputs.state().nodes().forEach(node -> node.answer(Survey.SUDO_OBSTACLE).ifKnown()
				.ifPresent(why -> draft.refuse(RefusalCode.NOT_READY, why + ".")));
		if (isKnown && draft.design().software().hasCib()) {
			return inWorkingOrder(new ChangePlanner(draft, Order.USUAL, shells), inputs).finish();
		}
		if (!draft.isRefused()) {
			new CmanSteps(draft).add();
			new ScopeCheck(draft).noteWhatCannotBeUndone();
			new ScopeCheck(draft).warnOfReturningDangers();
		}
		return new Result(draft.build(List.of()), Fingerprint.of(inputs.state(), Optional.empty()), Set.of(),
				draft.isSettling());
	}

	private static Draft begin(Draft.Inputs inputs) throws IOException {
		Draft draft = new Draft(inputs);
		new IdentityCheck(draft).run();
		if (!draft.isRefused()) {
			new KnowledgeCheck(draft).run();
			new ScopeCheck(draft).check();
			new AbsentParts(draft).check();
			new RestoreSteps(draft).check();
			inputs.state().behind().forEach(draft::bringBack);
		}
		return draft;
	}

	/** Returns a planner whose steps each leave a cluster that works, or else one that refuses. */
	private static ChangePlanner inWorkingOrder(ChangePlanner usual, Draft.Inputs inputs) throws IOException {
		Optional<String> fault = usual.draftSteps();
		if (fault.isEmpty()) {
			return usual;
		}
		for (Order order : usual.otherOrders()) {
			ChangePlanner other = new ChangePlanner(begin(inputs), order, usual.shells);
			if (order == Order.FULL_STOP) {
				other.draft.requireFullStop("otherwise " + fault.get() + " for a while");
			}
			Optional<String> left = other.draftSteps();
			if (left.isEmpty() && (other.hasSteps || order == Order.FULL_STOP)) {
				return other;
			}
			fault = order == Order.FULL_STOP ? left : fault;
		}
		usual.draft.refuse(RefusalCode.UNSUPPORTED, "In every order of this change's steps, " + fault.get()
				+ " for a while. Make its edits in separate changes.");
		return usual;
	}

	private List<Order> otherOrders() {
		if (!draft.fullStopReasons().isEmpty() || isRepair()) {
			return List.of();
		}
		List<FileChange> files = draft.allFiles();
		boolean isFree = !membership.changes() && sbd.restartingNodes().isEmpty()
				&& files.stream().anyMatch(FileSteps::isReadAtBoot)
				&& files.stream().noneMatch(file -> file.kind() == FileKind.DRBD || file.kind() == FileKind.SBD);
		if (!isFree) {
			return List.of(Order.FULL_STOP);
		}
		// A node that is out has to come back before the resources change.
		return draft.hasNodeOut() ? List.of(Order.NODES_FIRST, Order.FULL_STOP)
				: List.of(Order.NODES_FIRST, Order.NODES_LAST, Order.FULL_STOP);
	}

	/** Returns what would not work between two of the steps. */
	private Optional<String> draftSteps() throws IOException {
		NodeSetupSteps setup = new NodeSetupSteps(draft);
		membership.check();
		if (draft.design().manages(ManagedPart.COROSYNC)) {
			corosync.check();
		}
		storage.findMountChanges(forecast);
		storage.check();
		sbd.check(corosync);
		new ReservationSteps(draft, cib).check();
		SharedDiskSteps.refuseLostNames(draft);
		new FileSteps(draft).refuseNewExposure();
		new AbsentParts(draft).refuseFullStop();
		hasSteps = !draft.isRefused();
		// The steps are worth reading while a repository or a module is still missing.
		setup.check();
		if (!hasSteps) {
			return Optional.empty();
		}
		addSteps(setup);
		return PlanWalk.firstFault(draft, cib.live());
	}

	private Result finish() throws IOException {
		if (hasSteps) {
			new SiteWork(draft).add();
			new AbsentParts(draft).finish();
			new GuessCheck(draft).checkSystem();
			new ScopeCheck(draft).noteWhatCannotBeUndone();
			new ScopeCheck(draft).warnOfReturningDangers();
			if (!draft.isOffline()) {
				boolean runAnyway = ColdStartCheck.isPossible(draft.design(), draft.state())
						|| draft.state().lastEntry().filter(entry -> !entry.isComplete()).isPresent();
				OwnCheck.sentences(ClientOptions.USUAL, draft.cluster(), draft.steps().stream()
						.flatMap(step -> step.changes().stream()).toList(), runAnyway).forEach(draft::note);
				draft.markCompared();
				new HealthCheck(draft, cib, membership, forecast, storage).run();
			}
		}
		return new Result(draft.build(cib.holds()), Fingerprint.of(draft.state(), Optional.of(cib)),
				cib.secretValues(), draft.isSettling());
	}

	/** Whether a node or a disk has been replaced. */
	private boolean isRepair() {
		return !membership.replaced().isEmpty() || storage.refills();
	}

	private void addSteps(NodeSetupSteps setup) throws IOException {
		FileSteps files = new FileSteps(draft);
		FenceSteps fencing = new FenceSteps(draft, cib);
		CollectedSteps collected = new CollectedSteps(draft, storage.supplies());
		addFirstSteps(setup, files, collected);
		HostsSteps hosts = new HostsSteps(draft, cib);
		List<FileChange> restarting = new ArrayList<>(addHosts(hosts));
		GuestStateSteps guestStates = new GuestStateSteps(draft);
		SharedDiskSteps sharedDisks = new SharedDiskSteps(draft);
		files.addPlainFiles();
		files.addRenewal();
		collected.addUploadForStorage();
		// The members find a new node by their new /etc/hosts, and their new firewall lets it in.
		boolean admitsNodes = !draft.isBuild() && !draft.newNodes().isEmpty();
		FirewallSteps firewall = new FirewallSteps(draft);
		if (admitsNodes) {
			firewall.open();
		}
		setup.addAuthentication();
		sharedDisks.addFirst();
		setup.addBuildSteps();
		guestStates.addHook();
		files.addBootServices();
		TimeZoneChange.add(draft);
		if (!admitsNodes) {
			firewall.open();
		}
		PafPlanner.addNewNodes(draft, shells);
		storage.prepareJoin();
		restarting.addAll(storage.takeFilesForStoppedNodes());
		restarting.addAll(files.takeFilesReadAtBoot());
		sbd.addSteps();
		addRestarts(restarting, hosts);
		sbd.addStepAfterRestarts();
		sharedDisks.addAfterRestarts();
		if (order != Order.NODES_LAST) {
			setup.addChecksAfterRestarts();
		}
		new SiteWork(draft).addLogins();
		membership.addForget(forecast);
		addStorageAndResources(fencing);
		guestStates.addStores();
		collected.addLastStep();
		if (!membership.replaced().isEmpty() || !draft.state().behind().isEmpty()) {
			fencing.addCleanup();
		}
		if (isRepair()) {
			addReturn();
		}
		storage.addRemovals();
		new ReservationSteps(draft, cib).addRelease();
		sharedDisks.addLast();
		if (order == Order.NODES_LAST) {
			outages.addRolling(restarting, List.of());
			setup.addChecksAfterRestarts();
		}
		firewall.close();
		hosts.addLast();
		addLastSteps(files, fencing);
	}

	private void addFirstSteps(NodeSetupSteps setup, FileSteps files, CollectedSteps collected) throws IOException {
		collected.addUpload();
		membership.addLeave(forecast);
		new NodeNaming(draft).addSteps();
		new RestoreSteps(draft).addAccounts();
		files.addRepositories();
		setup.addPackages();
		collected.addSupplies();
		setup.addNewNodes();
		setup.addKeys();
	}

	private void addLastSteps(FileSteps files, FenceSteps fencing) throws IOException {
		files.addRest();
		files.addReloads(cib);
		upgrade.addSteps(forecast, fencing);
		fencing.addFirstCheck();
		new RestoreSteps(draft).addEnd();
	}

	private void addStorageAndResources(FenceSteps fencing) throws IOException {
		ResourceSteps resources = new ResourceSteps(draft, cib, forecast);
		fencing.addLateCheck();
		resources.addNewReservations();
		resources.addFoundation(storage.needsLockManager());
		for (StorageSteps.Eviction eviction : storage.evictions()) {
			resources.addEviction(eviction.resource(), eviction.node());
		}
		storage.addSteps();
		PafPlanner.addNewDatabases(draft, shells);
		resources.addLoad();
		storage.finishLoad();
	}

	/** Returns the files that have to wait until the cluster has stopped. A new node is called by name before that. */
	private List<FileChange> addHosts(HostsSteps hosts) {
		if (!draft.fullStopReasons().isEmpty() && draft.newNodes().isEmpty()) {
			return hosts.takeChanging();
		}
		if (order == Order.NODES_FIRST) {
			hosts.hold();
		} else {
			hosts.addFirst();
		}
		return List.of();
	}

	/** Only at the end of a repair does the node have its disks, and the cluster its fence devices. */
	private void addReturn() throws IOException {
		membership.addRejoin(forecast);
		outages.addRolling(List.of(), List.of());
		storage.addRefills(node -> cib.operatorHas(Hold.Kind.STANDBY, draft.uname(node)));
	}

	/** @param restarting the files that take effect only while the cluster is stopped on their node */
	private void addRestarts(List<FileChange> restarting, HostsSteps hosts) throws IOException {
		if (draft.isBuild()) {
			outages.addStart();
		} else if (isRepair()) {
			if (!restarting.isEmpty() || !corosync.keys().isEmpty() || !draft.fullStopReasons().isEmpty()
					|| membership.changes() || !sbd.restartingNodes().isEmpty()) {
				draft.refuse(RefusalCode.UNSUPPORTED,
						"While a node or a disk is replaced, the others must run on undisturbed. First apply a "
						+ "design that changes neither their network or boot settings, nor corosync's.");
			}
		} else if (!draft.fullStopReasons().isEmpty()) {
			restarting.addAll(draft.take(file -> file.kind() == FileKind.COROSYNC));
			outages.addFullStop(restarting, sbd);
		} else {
			// A new link needs its network, and a network can only go after its link.
			boolean isFirst = order == Order.USUAL ? corosync.addsLink() : order == Order.NODES_FIRST;
			if (isFirst) {
				outages.addRolling(restarting, sbd.restartingNodes());
			}
			if (order == Order.NODES_FIRST) {
				hosts.addFirst();
			}
			membership.addMaintenance(cib, forecast);
			if (draft.design().manages(ManagedPart.COROSYNC)) {
				new CorosyncSteps(draft, corosync).add();
				corosync.noteWhatLingers();
			}
			membership.addJoin(forecast);
			if (!isFirst && order == Order.USUAL) {
				outages.addRolling(restarting, sbd.restartingNodes());
			}
		}
	}
}
