package org.clusterwright.model.stack.pacemaker;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Origin;

/**
 * Keeps a newer IPaddr2 from failing while its link is down, which would bar the address from the node for good.
 * <p>
 * A new parameter of the resource, or of its start, would restart each running address and all that follows it. So
 * only the monitor and the stop get it, and a failed start is forgotten after a while.
 */
record AddressLinkCheck(CibDraft cib, ConfigElement primitive) {
	private static final String PARAMETER = "check_link_status";

	private boolean isNeeded() {
		return cib.addsDefaults && Distribution.of(cib.cluster.stack().name()).has(Trait.ADDRESS_CHECKS_LINK)
				&& CibView.agent(primitive).equals("ocf:heartbeat:IPaddr2")
				&& CibView.parameter(primitive, PARAMETER).isEmpty();
	}

	private Origin origin() {
		return new Origin.Default(primitive.origin().element(), "the address comes back when its network does");
	}

	/** The primitive's meta attributes, with the time after which it is started again. */
	NameValues withRetry(NameValues meta, Policy policy) {
		if (!isNeeded() || !policy.mayForgetFailures()) {
			return meta;
		}
		return new NameValues(origin()).put("failure-timeout", "60s").putAll(meta);
	}

	/** Call this once the primitive has its operations. */
	void turnOff() {
		if (!isNeeded()) {
			return;
		}
		for (ConfigElement operation : primitive.child("operations").orElseThrow().children()) {
			String name = operation.value("name").orElseThrow();
			if (name.equals("monitor") || name.equals("stop")) {
				cib.pairs(operation.add("instance_attributes", origin()).set("id",
						cib.id(primitive.id() + "-" + name + "-instance_attributes")),
						new NameValues(origin()).put(PARAMETER, "false"));
			}
		}
	}
}
