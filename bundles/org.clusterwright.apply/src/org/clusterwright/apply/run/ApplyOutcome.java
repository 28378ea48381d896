package org.clusterwright.apply.run;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.JournalEntry;

/**
 * How an apply has ended.
 *
 * @param entry    as it stands in the journal
 * @param failure  why it has not finished; empty if it has
 * @param warnings sentences about things that did not stop it
 * @param isResumable after a failure, whether applying again may get further
 * @param code     of the failure
 * @param clients  what clients have found of the services that it has moved
 * @param isRestartPending whether it has finished, and a server or guest still runs with its old files
 */
public record ApplyOutcome(JournalEntry entry, Optional<String> failure, List<String> warnings, boolean isResumable,
		Optional<RefusalCode> code, List<ClientResult> clients, boolean isRestartPending) {
	/** Whether it has stopped as planned, for a later run to go on. Its failure then says how. */
	public boolean isHandedOver() {
		return code.filter(RefusalCode.HAND_OVER::equals).isPresent();
	}

	ApplyOutcome withRestartPending() {
		return new ApplyOutcome(entry, failure, warnings, isResumable, code, clients, true);
	}
}
