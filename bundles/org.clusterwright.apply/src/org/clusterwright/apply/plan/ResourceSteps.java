package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.ReadyToStart;
import org.clusterwright.apply.act.RenewContainers;
import org.clusterwright.apply.act.SchemaRaise;
import org.clusterwright.apply.act.StopCluster;
import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.WordList;

/** The steps that load the design's CIB. */
final class ResourceSteps {
	private static final String LOAD = LoadCommand.SCRIPT;

	private final Draft draft;
	private final LiveCib cib;
	private final PredictedCluster forecast;
	private final List<String> nodes;
	private final String speaker;

	ResourceSteps(Draft draft, LiveCib cib, PredictedCluster forecast) {
		this.draft = draft;
		this.cib = cib;
		this.forecast = forecast;
		nodes = draft.nodes();
		speaker = (draft.isBuild() ? nodes : draft.members()).stream().min(Comparator.comparing(draft::isOut))
				.orElseThrow();
	}

	/** Fencing comes before any data, and shared volume groups can only be created under the lock manager. */
	void addFoundation(boolean needsLockManager) throws IOException {
		Optional<String> locking = CibTree.lockingId(draft.cluster());
		CibElement foundation = CibEdits.foundation(cib.design(),
				CibTree.fencingOnly(draft.cluster()).all().map(ConfigElement::id).collect(Collectors.toSet()));
		if (draft.isBuild()) {
			StepBuilder step = draft.step(StepKind.RESOURCES, "Load the fencing configuration");
			// After an interrupted build, the cluster may have more than this already.
			push(step, live -> CibEdits.removedResources(live, foundation).isEmpty()
					? cib.merge(live, foundation).result() : live, LOAD + " fencing");
			new ReservationSteps(draft, cib).addWait(step);
			step.add(Marks.clear(nodes, Marks.NEW));
		} else if (needsLockManager && locking.filter(id -> !forecast.cib().byId().containsKey(id)).isPresent()) {
			if (!forecast.ownProperties().isEmpty() || draft.isOffline() && !draft.isEstimate()) {
				draft.refuse(RefusalCode.UNSUPPORTED,
						"The cluster has no lock manager yet. Add its first shared volume group with apply, in a "
						+ "change that neither adds a node nor stops the cluster.");
			}
			push(draft.step(StepKind.RESOURCES, "Start the lock manager"),
					live -> CibEdits.withResourcesOf(live, foundation), "");
		}
	}

	/** Before anything is written to them. */
	void addNewReservations() throws IOException {
		ReservationSteps reservations = new ReservationSteps(draft, cib);
		List<String> disks = reservations.newDisks();
		if (disks.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.RESOURCES, "Fence " + WordList.of(disks) + " too");
		if (!draft.isSimulated()) {
			// Pacemaker would stop all services, fail to unfence, and start none again.
			disks.forEach(disk -> step.require(nodes, "sg_persist --no-inquiry --readonly --in --read-keys --device "
					+ quote(disk) + " || sg_persist --no-inquiry --readonly --in --read-keys --device " + quote(disk),
					"Attach " + disk + ". It must support SCSI-3 persistent reservations."));
		}
		List<ResourceChange> changes = push(step, reservations::withNewDisks,
				"pcs stonith update DEVICE devices=DISK,...", true);
		step.note("Pacemaker restarts the resources when the disks of a fence device change.");
		if (forecast.isPossible()) {
			judge(step, joined(changes), List.of());
		} else {
			step.mayRestart();
		}
		reservations.addWait(step);
	}

	/** Has Pacemaker stop a DRBD resource on a node that stays in the cluster. Loading the design ends the ban. */
	void addEviction(String resource, String node) throws IOException {
		String uname = draft.design().node(node).orElseThrow().uname().value();
		Optional<CibElement> agent = forecast.cib().configuration().all("primitive").filter(primitive -> primitive
				.pair("instance_attributes", "drbd_resource").filter(pair -> pair.get("value").equals(resource))
				.isPresent()).findFirst();
		Optional<String> clone = agent.map(primitive -> primitive.topResource().id())
				.filter(id -> !CibEdits.isBanned(forecast.cib(), id, uname));
		if (clone.isEmpty()) {
			return;
		}
		StopCluster.refuseIfFrozen(forecast, "stop " + resource + " on " + node);
		StepBuilder step = draft.step(StepKind.DRBD_COPIES, "Stop the DRBD resource " + resource + " on " + node)
				.about(List.of(node)).aboutReplicas(List.of(resource));
		List<ResourceChange> changes = push(step, live -> CibEdits.withBan(live, clone.get(), uname),
				"pcs constraint location " + quote(clone.get()) + " avoids " + quote(uname), true);
		if (forecast.isPossible()) {
			// The copy on this node is not a service that clients would miss.
			judge(step, changes.stream().filter(change -> !change.resource().equals(agent.get().id())).toList(),
					List.of());
		} else {
			step.mayRestart();
		}
	}

	void addLoad() throws IOException {
		cib.reportMerge();
		RenewContainers containers = new RenewContainers(forecast, speaker);
		containers.warnOfUnreadFiles();
		Map<String, String> own = forecast.ownProperties();
		UnaryOperator<CibElement> load = live -> {
			CibElement merged = cib.merge(live, cib.design()).result();
			for (String property : own.keySet()) {
				merged = CibEdits.withProperty(merged, property, false);
			}
			return merged;
		};
		CibElement before = forecast.cib();
		List<CibDifference> differences = CibDifference.between(before, load.apply(before), cib.secrets());
		if (differences.isEmpty() && own.isEmpty()) {
			return;
		}
		new GuessCheck(draft).checkLoad(before, load.apply(before));
		StepBuilder step = draft.step(StepKind.RESOURCES, forecast.isStopped() ? "Start the services"
				: "Change the cluster's resources");
		List<CibDifference> designed = differences.stream().filter(difference -> own.keySet().stream()
				.noneMatch(name -> difference.before().contains(" name=\"" + name + "\""))).toList();
		step.show(designed, LiveCib.PATH);
		cib.merge(before, cib.design()).lostHolds().forEach(hold -> draft.refuse(RefusalCode.HELD, hold.sentence()
				+ ". That would end, because " + hold.subject() + " goes away while its members stay. End it first, "
				+ "or keep the resource's ID with 'id' or 'clone-id'."));
		// The copy on the nodes is the base of the next merge, so it stays pending until the cluster has it.
		List<FileChange> copies = draft.take(file -> file.kind() == FileKind.CIB);
		step.install(copies);
		SchemaRaise.addIfNeeded(forecast, step, speaker, load);
		ReadyToStart.addBeforeLoad(forecast, step, load);
		List<ResourceChange> changes = new ArrayList<>(stopRemoved(step));
		changes.addAll(containers.add(step));
		String manual = (draft.isBuild() ? LOAD : replaceByHand()) + own.keySet().stream()
				.map(name -> "\n" + CibPush.endByHand(name)).collect(Collectors.joining());
		changes.addAll(push(step, load, manual, false));
		containers.addStartByHand(step);
		own.values().forEach(mark -> step.add(Marks.clear(nodes, mark)));
		if (own.containsKey(LiveCib.MAINTENANCE_MODE)) {
			step.note("This turns maintenance mode off again.");
		}
		step.activated(copies);
		ResourceNames names = new ResourceNames(cib);
		names.addDeletions(step, before);
		Set<String> known = before.configuration().byId().keySet();
		if (forecast.isPossible()) {
			judge(step, joined(changes), differences);
			names.addStarts(step, joined(changes));
			new FirstPromotions(forecast).addTo(step, known, joined(changes));
		} else if (!forecast.isStopped()) {
			estimate(step, before, load.apply(before), designed);
		}
		if (cib.holdsInForce().stream().noneMatch(hold -> hold.subject().equals("cluster"))) {
			names.addFirstPromotions(step, known);
			if (!forecast.isPossible()) {
				names.addStarts(step, r -> !known.contains(r.topResource().id()) && !CibPush.isDisabled(r));
			}
		}
	}

	private String replaceByHand() {
		return draft.previous().filter(_ -> draft.isOffline())
				.map(old -> new LoadCommand(old, draft.design(), draft.isRollback()).replace())
				.orElse(LOAD + " --replace");
	}

	private List<ResourceChange> stopRemoved(StepBuilder step) throws IOException {
		List<String> removed = CibEdits.removedResources(forecast.cib(), cib.design()).stream().map(CibElement::id)
				.toList();
		if (removed.isEmpty() || !forecast.isPossible()) {
			return List.of();
		}
		List<ResourceChange> changes = push(step, live -> CibEdits.stopRemoved(live, cib.design()), "", false, removed);
		List<String> active = removed.stream().filter(forecast::runs).toList();
		if (!active.isEmpty()) {
			draft.refuse(RefusalCode.HELD,
					"Pacemaker would not stop " + WordList.of(active) + " before the removal. " + (forecast
					.ownProperties().isEmpty()
					? "End maintenance mode, manage them again or clear their failures first."
							: "Add the node and remove resources in separate changes."));
		}
		return changes;
	}

	private void push(StepBuilder step, UnaryOperator<CibElement> edit, String manual) throws IOException {
		step.causes(push(step, edit, manual, true));
	}

	private List<ResourceChange> push(StepBuilder step, UnaryOperator<CibElement> edit, String manual, boolean isShown)
			throws IOException {
		return push(step, edit, manual, isShown, List.of());
	}

	private List<ResourceChange> push(StepBuilder step, UnaryOperator<CibElement> edit, String manual, boolean isShown,
			List<String> mustStop) throws IOException {
		if (isShown) {
			step.show(CibDifference.between(forecast.cib(), edit.apply(forecast.cib()), cib.secrets()), LiveCib.PATH);
		}
		return CibPush.add(forecast, step, speaker, edit, manual, mustStop);
	}

	/** A resource that stops for a removal and starts after it has restarted. */
	private static List<ResourceChange> joined(List<ResourceChange> changes) {
		List<ResourceChange> joined = new ArrayList<>();
		for (ResourceChange change : changes) {
			Optional<ResourceChange> stop = joined.stream().filter(earlier -> change.kind() == ResourceChange.Kind.START
					&& earlier.kind() == ResourceChange.Kind.STOP && earlier.resource().equals(change.resource()))
					.findAny();
			if (stop.isPresent()) {
				boolean moves = Collections.disjoint(stop.get().from(), change.to());
				joined.set(joined.indexOf(stop.get()), new ResourceChange(
						moves ? ResourceChange.Kind.MOVE : ResourceChange.Kind.RESTART, change.resource(),
						stop.get().service(), change.isFenceDevice(), stop.get().from(), change.to(),
						change.promoted()));
			} else {
				joined.add(change);
			}
		}
		return joined;
	}

	private void judge(StepBuilder step, List<ResourceChange> changes, List<CibDifference> differences)
			throws IOException {
		step.causes(changes);
		boolean unfences = differences.stream().anyMatch(d -> d.after().contains("value=\"unfencing\""));
		if (unfences && changes.stream().anyMatch(ResourceChange::interrupts)) {
			step.outage().note("A device that unfences makes Pacemaker restart the resources on every node.");
		}
		List<Hold> frozen = cib.holdsInForce().stream().filter(Hold::freezes).toList();
		if (!frozen.isEmpty()) {
			List<String> later = ResourceChange.interruptedServices(forecast.supposing(c -> CibEdits.without(c,
					frozen)));
			if (!later.isEmpty()) {
				step.note("Later, when nothing is in maintenance mode or unmanaged any more, Pacemaker will interrupt "
						+ WordList.of(later) + ".");
			}
		}
	}

	/** Without a cluster to ask, what certainly stops or restarts is named, and only what is harmless is promised. */
	private void estimate(StepBuilder step, CibElement before, CibElement after, List<CibDifference> differences) {
		InterruptionEstimate estimate = new InterruptionEstimate(before, after, draft.unames(draft.newNodes()),
				cib::serviceName);
		Function<CibElement, String> service = primitive -> cib.serviceName(primitive.topResource().id());
		step.interrupts(estimate.interrupted().stream().map(service).toList());
		Set<String> running = after.configuration().all("primitive").filter(one -> !CibPush.isDisabled(one))
				.map(service).collect(Collectors.toSet());
		step.causes(estimate.stopped().stream().filter(old -> !running.contains(service.apply(old)))
				.map(old -> new ResourceChange(ResourceChange.Kind.STOP, old.id(), service.apply(old), false, List.of(),
						List.of())).toList());
		if (estimate.mayInterruptMore(differences)) {
			step.mayRestart();
		}
		step.note("The script shows exactly what will restart or move, and asks before it interrupts a service.");
	}
}
