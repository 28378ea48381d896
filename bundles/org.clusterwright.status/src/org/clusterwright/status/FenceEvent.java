package org.clusterwright.status;

import java.util.List;
import java.util.function.UnaryOperator;
import org.clusterwright.status.readers.CrmMon;

/**
 * An entry in the history of Pacemaker's fencer.
 *
 * @param action    {@code reboot}, {@code off}, or {@code on} for unfencing
 * @param state     {@code success}, {@code failed} or {@code pending}
 * @param by        the node that ran the device, or "a human" after a confirmation by hand; may be empty
 * @param completed in the node's words, which sort by time; empty while it is pending
 * @param reason    why it failed; may be empty
 */
public record FenceEvent(String target, String action, String state, String by, String completed, String reason) {
	public static FenceEvent of(CrmMon.Fencing event) {
		return new FenceEvent(event.target(), event.action(), event.status(), event.delegate(), event.completed(),
				event.reason());
	}

	FenceEvent named(UnaryOperator<String> called) {
		return new FenceEvent(called.apply(target), action, state, called.apply(by), completed, reason);
	}

	public boolean isUnfencing() {
		return action.equals("on");
	}

	public boolean isPending() {
		return state.equals("pending");
	}

	public boolean hasFailed() {
		return state.equals("failed");
	}

	public boolean hasSucceeded() {
		return state.equals("success");
	}

	/** Somebody told the cluster that the node is off, and no device did anything. */
	public boolean isByHand() {
		return by.equals("a human");
	}

	/** Whether it failed, and no later attempt on that node failed too, or worked with a device. */
	public boolean isOpenFailure(List<FenceEvent> history) {
		return hasFailed() && history.stream()
				.filter(other -> other.target.equals(target) && other.isUnfencing() == isUnfencing())
				.noneMatch(other -> other.hasFailed() ? other.completed.compareTo(completed) > 0
						: other.hasSucceeded() && !other.isByHand() && other.completed.compareTo(completed) >= 0);
	}
}
