package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.RunTogether;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;

/** What the storage needs to agree with a design, in order, and what stands in the way. */
final class StorageChanges {
	enum Kind {
		/** Interrupts nothing, and leaves nothing behind that matters. */
		PLAIN(Effect.NONE),
		/** A running resource takes new settings. */
		RELOAD(Effect.RELOAD),
		/** Writes to space on which blkid knows nothing, which does not prove that it holds nothing. */
		CREATE(Effect.DESTROYS_DATA),
		/** Writes to space that {@link BlankSpace} knows to be blank. */
		CREATE_ON_BLANK(Effect.NONE),
		/** Puts files on a file system, where a rollback leaves them. */
		FILL(Effect.NONE),
		/** Enlarges something that is in use, which cannot be undone. */
		GROW(Effect.NONE);

		private final Effect effect;

		Kind(Effect effect) {
			this.effect = effect;
		}

		Effect effect() {
			return effect;
		}
	}

	@FunctionalInterface
	interface Part {
		void addTo(StepBuilder step) throws IOException;
	}

	/** The making of one step. */
	record Work(String title, Kind kind, Origin origin, StepKind stepKind, List<Precondition> preconditions,
			List<Part> parts) {
		private Work(String title, Kind kind, Origin origin, StepKind stepKind, Part part) {
			this(title, kind, origin, stepKind, new ArrayList<>(), new ArrayList<>(List.of(part)));
		}

		Work requires(Precondition precondition) {
			preconditions.add(precondition);
			return this;
		}

		Work first(Action action) {
			parts.addFirst(step -> step.add(action));
			return this;
		}

		Work last(Action action) {
			parts.add(step -> step.add(action));
			return this;
		}
	}

	private final List<Work> work = new ArrayList<>();
	private final List<Work> late = new ArrayList<>();
	private final List<Precondition> beforeNextWrite = new ArrayList<>();
	private final Set<String> refusals = new LinkedHashSet<>();
	private final Set<String> notes = new LinkedHashSet<>();
	private final Set<String> fullStop = new LinkedHashSet<>();
	private final Set<String> nodeByNode = new LinkedHashSet<>();
	private final boolean keepsData;

	/** @param keepsData whether all work that writes to a disk is refused, as in a restore */
	StorageChanges(boolean keepsData) {
		this.keepsData = keepsData;
	}

	boolean keepsData() {
		return keepsData;
	}

	/** @param what completes "because" */
	void refuseAsLost(String what) {
		refusals.add("A restore formats nothing, and cannot go on, because " + what + ". Attach the disks that hold "
				+ "the data. If those are lost, build the cluster with apply.");
	}

	/** Nodes without commands are left out, and so is work without nodes. */
	Work add(String title, Kind kind, Origin origin, Collection<EffectiveNode> nodes,
			Function<EffectiveNode, List<String>> commands) {
		return add(title, kind, origin, List.of(), nodes, commands);
	}

	/** @param replicas the DRBD resources that are disconnected meanwhile */
	Work add(String title, Kind kind, Origin origin, List<String> replicas, Collection<EffectiveNode> nodes,
			Function<EffectiveNode, List<String>> commands) {
		Map<String, String> byNode = new LinkedHashMap<>();
		nodes.forEach(node -> byNode.put(node.name().value(), String.join("\n", commands.apply(node))));
		byNode.values().removeIf(String::isEmpty);
		Work added = new Work(title, kind, origin, replicas.isEmpty() ? StepKind.STORAGE : StepKind.DRBD_COPIES,
				step -> step.aboutReplicas(replicas).add(new RunTogether(Risk.DATA, byNode, kind.effect)));
		return byNode.isEmpty() ? added : add(added);
	}

	/** Adds an act that attaches or discards DRBD copies. */
	Work addAct(String title, Kind kind, Origin origin, Part act) {
		return add(new Work(title, kind, origin, StepKind.DRBD_COPIES, act));
	}

	/** Adds work that makes all of its step itself. */
	Work addOwnStep(String title, Kind kind, Origin origin, Part part) {
		return add(new Work(title, kind, origin, StepKind.STORAGE, part));
	}

	/** Adds an act that discards DRBD copies, ahead of the work that makes their new disks. */
	void addFirst(String title, Origin origin, Part act) {
		Work added = new Work(title, Kind.CREATE, origin, StepKind.DRBD_COPIES, act);
		if (!refuses(added)) {
			work.addFirst(added);
		}
	}

	private boolean refuses(Work added) {
		boolean refuses = keepsData && added.kind() != Kind.PLAIN && added.kind() != Kind.RELOAD;
		if (refuses) {
			refuseAsLost("the design would need this step: " + added.title());
		}
		return refuses;
	}

	private Work add(Work added) {
		if (refuses(added)) {
			return added;
		}
		work.add(added);
		if (added.kind() == Kind.CREATE_ON_BLANK) {
			added.parts().add(step -> step.formatsBlankSpace().irreversible(ShellLines.asPhrase(added.title())));
		}
		if (added.kind() == Kind.CREATE || added.kind() == Kind.CREATE_ON_BLANK) {
			beforeNextWrite.forEach(added::requires);
			beforeNextWrite.clear();
		}
		return added;
	}

	/** For the next work that writes to blank space. */
	void requireBeforeWriting(Precondition precondition) {
		beforeNextWrite.add(precondition);
	}

	/** Adds an action that changes nothing: a wait, or a check of what a person must do. */
	void add(String title, Origin origin, Action action) {
		work.add(new Work(title, Kind.PLAIN, origin, StepKind.STORAGE, step -> step.add(action)));
	}

	List<Work> work() {
		return work;
	}

	/** Has work wait until Pacemaker has promoted its DRBD resource. */
	void postpone(Work added) {
		late.add(added);
	}

	/** The part of {@link #work} that is postponed. */
	List<Work> late() {
		return late;
	}

	Set<String> refusals() {
		return refusals;
	}

	/** What the reader should know, such as what could not be checked. */
	Set<String> notes() {
		return notes;
	}

	/** Why DRBD's new files need a full stop; each completes "The cluster must stop because". */
	Set<String> fullStop() {
		return fullStop;
	}

	/** Why DRBD's new files may only be installed while the cluster is stopped on that node. */
	Set<String> nodeByNode() {
		return nodeByNode;
	}
}
