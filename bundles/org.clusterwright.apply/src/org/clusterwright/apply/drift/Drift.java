package org.clusterwright.apply.drift;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.model.text.WordList;

/**
 * Where a cluster differs from its design, and what operators have set in it. No text in it holds a secret.
 *
 * @param items     in the order of their kinds
 * @param unchecked what could not be compared and why, in sentences
 */
public record Drift(List<Item> items, List<String> unchecked) {
	public enum State {
		/** Everything was checked, and agrees with the design. */
		NONE,
		/** There is drift, or a problem. */
		FOUND,
		/** Nothing was found, but not everything was checked. */
		UNCHECKED
	}

	public enum Kind {
		/** The nodes do not agree with each other. */
		BETWEEN_NODES,
		/** A file on the nodes is not the design's. */
		FILE,
		/** What runs is not what the design or the file says. */
		RUNNING,
		/** Somebody has set it for the time being. Apply keeps it, and it is no drift. */
		HOLD
	}

	/** Which side has changed since the design was last applied. */
	public enum Cause {
		CLUSTER, DESIGN, BOTH, UNKNOWN;

		static Cause of(boolean hasClusterChanged, boolean hasDesignChanged) {
			if (hasClusterChanged == hasDesignChanged) {
				return hasClusterChanged ? BOTH : UNKNOWN;
			}
			return hasClusterChanged ? CLUSTER : DESIGN;
		}

		/** Of an item with several differences. */
		static Cause ofAll(Collection<Cause> causes) {
			return Set.copyOf(causes).size() == 1 ? causes.iterator().next() : BOTH;
		}

		/** Empty if it is unknown. */
		public String sentence() {
			return switch (this) {
				case CLUSTER -> "Somebody has changed the cluster.";
				case DESIGN -> "The design has changed since it was applied.";
				case BOTH -> "Both the cluster and the design have changed since the design was applied.";
				case UNKNOWN -> "";
			};
		}
	}

	/**
	 * @param id        for the command line; the same in each run, such as {@code file:/etc/hosts}
	 * @param title     one line
	 * @param diff      lines with - are the cluster's and lines with + the design's, as in a plan; may be empty
	 * @param isProblem whether it endangers a service now
	 * @param advice    what to do, in sentences; may be empty
	 * @param cure      for a hold or a pending restart, the words of the action that ends it
	 */
	public record Item(Kind kind, String id, String title, String diff, boolean isProblem, Cause cause,
			String advice, List<String> cure) {
		static final String RESTART = "restart:";

		public Item(Kind kind, String id, String title, String diff, boolean isProblem, Cause cause, String advice) {
			this(kind, id, title, diff, isProblem, cause, advice, List.of());
		}

		public boolean isDrift() {
			return kind != Kind.HOLD;
		}

		/** Whether the files are the design's, and a server or guest has not read them yet. */
		public boolean isPendingRestart() {
			return id.startsWith(RESTART);
		}

		/** Whether the cluster's side of it can be chosen for an {@link Adoption}, which may still leave it. */
		public boolean isAdoptable() {
			return (kind == Kind.FILE || kind == Kind.RUNNING) && cause != Cause.DESIGN && !isPendingRestart();
		}
	}

	public Drift {
		items = items.stream().sorted(Comparator.comparing(Item::kind)).toList();
		unchecked = List.copyOf(unchecked);
	}

	/** @param shells for what a survey does not tell: the running firewall, and what the holds do */
	public static Drift of(Draft.Inputs survey, Optional<Shells> shells) throws IOException {
		DriftComparison comparison = new DriftComparison(survey);
		if (shells.isPresent()) {
			new SystemDrift(comparison).find(shells.get());
		} else {
			comparison.findings().unchecked("The nodes were not asked for their running firewall.");
		}
		if (comparison.cib().isPresent()) {
			LiveCib cib = comparison.cib().get().cib();
			new HoldCheck(comparison.draft().state(), cib, comparison.findings()).find(shells.flatMap(
					open -> survey.state().speaker()
					.map(node -> new FailoverSimulation(comparison.draft(), cib, open, node))));
		}
		return comparison.findings().drift();
	}

	/** That the nodes' copies of a file differ is left out where another item has that file's diff. */
	public List<Item> distinctItems() {
		return items.stream().filter(item -> !isRepeat(item)).toList();
	}

	private boolean isRepeat(Item item) {
		String file = item.id().replaceFirst("^nodes:", "file:");
		return item.kind() == Kind.BETWEEN_NODES && !item.isProblem()
				&& items.stream().anyMatch(other -> other.kind() == Kind.FILE
						&& (other.id().equals(file) || other.id().startsWith(file + "@")));
	}

	public boolean hasDrift() {
		return items.stream().anyMatch(Item::isDrift);
	}

	public boolean hasProblem() {
		return items.stream().anyMatch(Item::isProblem);
	}

	public State state() {
		if (hasDrift() || hasProblem()) {
			return State.FOUND;
		}
		return unchecked.isEmpty() ? State.NONE : State.UNCHECKED;
	}

	/** A few words, such as "2 differences, 1 problem". It is "no drift" only if everything was checked. */
	public String verdict() {
		List<String> parts = new ArrayList<>();
		if (hasDrift()) {
			parts.add(WordList.count(distinctItems().stream().filter(Item::isDrift).count(), "difference"));
		} else if (unchecked.isEmpty()) {
			parts.add("no drift");
		}
		if (!unchecked.isEmpty()) {
			parts.add("not fully checked");
		}
		long holds = items.stream().filter(item -> !item.isDrift()).count();
		if (holds > 0) {
			parts.add(WordList.count(holds, "hold") + " kept");
		}
		if (hasProblem()) {
			parts.add(WordList.count(items.stream().filter(Item::isProblem).count(), "problem"));
		}
		return String.join(", ", parts);
	}
}
