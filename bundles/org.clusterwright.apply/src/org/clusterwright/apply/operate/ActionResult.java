package org.clusterwright.apply.operate;

import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.nodes.RefusalCode;

/**
 * How an action has ended.
 *
 * @param found    what was read back, in sentences
 * @param problems empty if it did what was asked
 * @param after    empty if no node could say
 * @param code     of the problems, if there are any
 */
public record ActionResult(List<String> found, List<String> problems, Optional<ResourceList> after, RefusalCode code) {
	public boolean isOk() {
		return problems.isEmpty();
	}
}
