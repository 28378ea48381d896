package org.clusterwright.apply.cib;

import java.util.List;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.PairPlace;
import org.clusterwright.model.cib.ValueOwner;

/**
 * Decides for one value whether the design's replaces the cluster's.
 *
 * @param earlier    the ownership by the design that was applied last
 * @param knowsBase  whether the base is what the design had before its edits, and not a guess from the cluster
 * @param isImported whether the design's holds may be only those of the day of its import
 * @param newNodes   the names of the nodes that are being set up
 */
public record MergeRules(CibOwnership ownership, CibOwnership earlier, Purpose purpose, boolean knowsBase,
		boolean isImported, List<String> newNodes) {
	public enum Purpose {
		/** The first configuration of a new cluster. */
		BUILD,
		/** Makes the design's changes. */
		CHANGE,
		ROLLBACK,
		/** Also puts back the designed values that others have changed. */
		RESTORE
	}

	enum Choice {
		DESIGN, LIVE,
		/** The live value stays, but is drift. */
		LIVE_UNTIL_RESTORED,
		/** The live value stays, although the design's has just been edited. */
		LIVE_DESPITE_EDIT
	}

	/** The values under one name; each list is empty if the name is not set there. */
	record Values(List<String> live, List<String> design, List<String> base) {
	}

	public MergeRules with(Purpose other) {
		return new MergeRules(ownership, earlier, other, knowsBase, isImported, newNodes);
	}

	/** Neither deleting a line nor going back to an older design takes a value from the cluster. */
	ValueOwner owner(PairPlace place, boolean isStated) {
		ValueOwner owner = ownership.of(place);
		return (!isStated || purpose == Purpose.ROLLBACK) && earlier.of(place).isClusters() ? ValueOwner.CLUSTER
				: owner;
	}

	/** @param pair the live one, or the design's if there is none */
	Choice choose(CibElement pair, Values values) {
		boolean isStated = !values.design.isEmpty();
		boolean isUntouched = values.live.equals(values.base);
		boolean isEdited = knowsBase && !values.design.equals(values.base);
		ValueOwner owner = owner(pair.place(), isStated);
		if (isStated && isEdited && purpose != Purpose.ROLLBACK
				&& (owner == ValueOwner.CLUSTER || owner == ValueOwner.PRESUMED_CLUSTER && !isUntouched)) {
			return Choice.LIVE_DESPITE_EDIT;
		} else if (owner == ValueOwner.DESIGN || owner == ValueOwner.CLUSTER) {
			return designIf(owner == ValueOwner.DESIGN);
		} else if (!isStated) {
			return designIf(isUntouched && !owner.isClusters() && !pair.get("name").equals("cluster-name"));
		} else if (purpose == Purpose.BUILD && values.live.isEmpty()) {
			return Choice.DESIGN;
		} else if (owner == ValueOwner.PRESUMED_CLUSTER) {
			return designIf(purpose != Purpose.ROLLBACK && (knowsBase ? isUntouched : values.live.isEmpty()));
		} else if (owner == ValueOwner.OPERATOR && (!values.live.isEmpty() || knowsBase && isImported)) {
			return designIf(isEdited);
		}
		boolean isWritten = isEdited || purpose == Purpose.RESTORE || purpose == Purpose.BUILD
				|| newNodes.contains(pair.parent().parent().get("uname"))
				|| !knowsBase && owner != ValueOwner.OPERATOR && (values.live.isEmpty() || !isInToolsSet(pair));
		return isWritten ? Choice.DESIGN : Choice.LIVE_UNTIL_RESTORED;
	}

	private static Choice designIf(boolean isWritten) {
		return isWritten ? Choice.DESIGN : Choice.LIVE;
	}

	/** Agents use crm_attribute, which puts a node's new attribute into the set nodes-ID, whatever others there are. */
	private static boolean isInToolsSet(CibElement pair) {
		return !pair.place().holder().equals("node") || pair.parent().id().startsWith("nodes-");
	}
}
