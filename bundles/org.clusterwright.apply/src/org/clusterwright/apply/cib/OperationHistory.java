package org.clusterwright.apply.cib;

import java.util.Comparator;

/** Reads the status section of a CIB. */
public final class OperationHistory {

	private static final String RUNNING_PROMOTED = "8";

	private OperationHistory() {
	}

	public static boolean isPromoted(String id, String uname, CibElement state) {
		return state.section("status").children("node_state").filter(node -> node.get("uname").equals(uname))
				.flatMap(node -> node.all("lrm_resource")).filter(r -> r.id().replaceFirst(":\\d+$", "").equals(id))
				.flatMap(resource -> resource.children("lrm_rsc_op"))
				.filter(op -> op.get("call-id").matches("\\d{1,18}") && !op.get("operation").equals("notify"))
				.max(Comparator.comparing(op -> Long.valueOf(op.get("call-id"))))
				.filter(op -> op.get("rc-code").equals(op.get("operation").equals("promote") ? "0" : RUNNING_PROMOTED))
				.isPresent();
	}
}
