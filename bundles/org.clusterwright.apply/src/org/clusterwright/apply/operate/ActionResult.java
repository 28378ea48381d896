package org.clusterwright.apply.operate;

import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.nodes.RefusalCode;

/**
 * How an action has ended.
 *
 * @param found    what was read back, in sentences
 * @param problems empty if it did what was asked
 * @param after    empty if no node could say
 * @param code     of the problems, if there are any
 * @param clients  what clients have found of the services that have moved or failed
 * @param drill    the record, if it was a drill
 */
public record ActionResult(List<String> found, List<String> problems, Optional<ResourceList> after, RefusalCode code,
		List<ClientResult> clients, Optional<DrillRecord> drill) {
	public boolean isOk() {
		return problems.isEmpty();
	}
}
