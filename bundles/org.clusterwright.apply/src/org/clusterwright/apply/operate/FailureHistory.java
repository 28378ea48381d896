package org.clusterwright.apply.operate;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.status.readers.CrmMon;

/** Does to a copy of the CIB what a cleanup does. "crm_resource --cleanup" itself needs the running daemons. */
final class FailureHistory {
	private FailureHistory() {
	}

	/**
	 * @param uname empty for all nodes
	 * @return whether there was a fail count
	 */
	static boolean forget(CibElement cib, Set<String> primitives, Optional<String> uname) {
		boolean hasCounts = false;
		for (CibElement node : cib.all("node_state").filter(n -> uname.orElse(n.get("uname")).equals(n.get("uname")))
				.toList()) {
			List<CibElement> counts = node.all("nvpair").filter(pair -> pair.get("name").startsWith("fail-count-")
					&& primitives.contains(CrmMon.withoutNumber(pair.get("name")
							.replaceAll("^fail-count-|#.*", "")))).toList();
			counts.forEach(CibElement::remove);
			hasCounts |= !counts.isEmpty();
			node.all("lrm_resource").filter(r -> primitives.contains(CrmMon.withoutNumber(r.id())))
					.forEach(FailureHistory::forget);
		}
		return hasCounts;
	}

	/** Whether its agent has answered a start on this node with "not configured". */
	static boolean hasFatalStart(CibElement cib, String primitive, String uname) {
		return cib.all("node_state").filter(node -> node.get("uname").equals(uname))
				.flatMap(node -> node.all("lrm_rsc_op")).anyMatch(result -> result.get("rc-code").equals("6")
						&& result.get("operation_key").equals(primitive + "_start_0"));
	}

	/** A resource that has recovered keeps its history, or the simulator would take it for stopped and start it. */
	private static void forget(CibElement resource) {
		List<CibElement> operations = resource.children();
		long last = operations.stream().mapToLong(FailureHistory::call).max().orElse(0);
		if (operations.stream().anyMatch(operation -> hasFailed(operation) && call(operation) == last)) {
			resource.remove();
		} else {
			operations.stream().filter(FailureHistory::hasFailed).forEach(CibElement::remove);
		}
	}

	private static long call(CibElement operation) {
		return operation.get("call-id").matches("\\d{1,18}") ? Long.parseLong(operation.get("call-id")) : -1;
	}

	/** The third field of the transition key is the expected exit code. A probe may find the resource in any role. */
	private static boolean hasFailed(CibElement operation) {
		String[] key = operation.get("transition-key").split(":");
		String code = operation.get("rc-code");
		boolean isProbe = operation.get("operation").equals("monitor") && operation.get("interval").equals("0");
		return key.length > 2 && !key[2].equals(code) && !operation.get("op-status").equals("-1")
				&& !(isProbe && code.matches("[078]"));
	}
}
