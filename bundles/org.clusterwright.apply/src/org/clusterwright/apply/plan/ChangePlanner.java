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
import org.clusterwright.apply.step.Forecast;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.storage.PafPlanner;
import org.clusterwright.apply.storage.StorageSteps;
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

	private final Draft draft;
	private final Optional<Shells> shells;
	private final LiveCib cib;
	private final StorageSteps storage;
	private final Membership membership;
	private final CorosyncChange corosync;
	private final Forecast forecast;
	private final NodeOutages outages;
	private final SbdChange sbd;
	private final StackUpgrade upgrade;

	private ChangePlanner(Draft draft, Optional<Shells> shells) {
		this.draft = draft;
		this.shells = shells;
		upgrade = new StackUpgrade(draft);
		cib = new LiveCib(draft);
		storage = new StorageSteps(draft);
		membership = new Membership(draft, cib.live());
		corosync = new CorosyncChange(draft);
		forecast = new Forecast(draft, cib, shells);
		outages = new NodeOutages(draft, forecast);
		sbd = new SbdChange(forecast);
	}

	/** @param shells empty if the state is only what an earlier design generates */
	public static Result plan(Draft.Inputs inputs, Optional<Shells> shells) throws IOException {
		Draft draft = new Draft(inputs);
		new IdentityCheck(draft).run();
		if (!draft.isRefused()) {
			new KnowledgeCheck(draft).run();
			new ScopeCheck(draft).check();
			new MissingParts(draft).check();
			inputs.state().behind().forEach(draft::bringBack);
		}
		boolean isKnown = !draft.isRefused();
		inputs.state().nodes().forEach(node -> node.answer(Survey.SUDO_OBSTACLE).ifKnown()
				.ifPresent(why -> draft.refuse(RefusalCode.NOT_READY, why + ".")));
		if (isKnown && draft.design().software().hasCib()) {
			return new ChangePlanner(draft, shells).plan();
		}
		if (!draft.isRefused()) {
			new CmanSteps(draft).add();
			new ScopeCheck(draft).noteWhatCannotBeUndone();
			new ScopeCheck(draft).warnOfReturningDangers();
		}
		return new Result(draft.build(List.of()), Fingerprint.of(inputs.state(), Optional.empty()), Set.of(),
				draft.isSettling());
	}

	private Result plan() throws IOException {
		NodeSetup setup = new NodeSetup(draft);
		membership.check();
		if (draft.design().manages(ManagedPart.COROSYNC)) {
			corosync.check();
		}
		storage.findMountChanges(forecast);
		storage.check();
		sbd.check(corosync);
		new FirewallSteps(draft).check();
		new FileSteps(draft).refuseNewExposure();
		new MissingParts(draft).refuseFullStop();
		boolean isPossible = !draft.isRefused();
		// The steps are worth reading while a repository or a module is still missing.
		setup.check();
		if (isPossible) {
			addSteps(setup);
			new SiteWork(draft).add();
			new MissingParts(draft).finish();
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

	private void addSteps(NodeSetup setup) throws IOException {
		FileSteps files = new FileSteps(draft);
		FenceSteps fencing = new FenceSteps(draft, cib);
		CorosyncSteps corosyncSteps = new CorosyncSteps(draft, corosync);
		CargoSteps cargo = new CargoSteps(draft);
		cargo.addUpload();
		membership.addLeave(forecast);
		new NodeNaming(draft).addSteps();
		files.addRepositories();
		setup.addPackages();
		cargo.addSupplies();
		setup.addNewNodes();
		setup.addKeys();
		files.addPlainFiles();
		// The members find a new node by their new /etc/hosts, and their new firewall lets it in.
		boolean admitsNodes = !draft.isBuild() && !draft.newNodes().isEmpty();
		FirewallSteps firewall = new FirewallSteps(draft);
		if (admitsNodes) {
			firewall.open();
		}
		setup.addAuthentication();
		setup.addBuildSteps();
		files.addBootServices();
		TimeZoneChange.add(draft);
		if (!admitsNodes) {
			firewall.open();
		}
		PafPlanner.addNewNodes(draft, shells);
		storage.prepareJoin();
		List<FileChange> restarting = new ArrayList<>(storage.takeFilesForStoppedNodes());
		restarting.addAll(files.takeFilesReadAtBoot());
		sbd.addSteps();
		addRestarts(restarting, corosyncSteps, firewall);
		sbd.addStepAfterRestarts();
		membership.addForget(forecast);
		ResourceSteps resources = new ResourceSteps(draft, cib, forecast);
		fencing.addLateCheck();
		resources.addFoundation(storage.needsLockManager());
		for (StorageSteps.Eviction eviction : storage.evictions()) {
			resources.addEviction(eviction.resource(), eviction.node());
		}
		storage.addSteps();
		PafPlanner.addNewDatabases(draft, shells);
		resources.addLoad();
		storage.finishLoad();
		if (!membership.replaced().isEmpty() || !draft.state().behind().isEmpty()) {
			fencing.addCleanup();
		}
		if (isRepair()) {
			addReturn();
		}
		storage.addRemovals();
		firewall.close();
		files.addRest();
		files.addReloads();
		upgrade.addSteps(forecast, fencing);
		fencing.addFirstCheck();
	}

	/** Only at the end of a repair does the node have its disks, and the cluster its fence devices. */
	private void addReturn() throws IOException {
		membership.addRejoin(forecast);
		outages.addRolling(List.of(), List.of());
		storage.addRefills(node -> cib.operatorHas(Hold.Kind.STANDBY, draft.uname(node)));
	}

	/** @param restarting the files that take effect only while the cluster is stopped on their node */
	private void addRestarts(List<FileChange> restarting, CorosyncSteps corosyncSteps, FirewallSteps firewall)
			throws IOException {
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
			outages.addFullStop(restarting, sbd, firewall);
		} else {
			// A new link needs its network, and a network can only go after its link.
			if (corosync.addsLink()) {
				outages.addRolling(restarting, sbd.restartingNodes());
			}
			membership.addMaintenance(cib, forecast);
			if (draft.design().manages(ManagedPart.COROSYNC)) {
				corosyncSteps.add();
				corosync.noteWhatLingers();
			}
			membership.addJoin(forecast);
			if (!corosync.addsLink()) {
				outages.addRolling(restarting, sbd.restartingNodes());
			}
		}
	}
}
