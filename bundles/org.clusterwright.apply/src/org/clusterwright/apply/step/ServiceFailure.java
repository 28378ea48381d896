package org.clusterwright.apply.step;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;

/** The nodes have taken a change, and something that should run does not. The same apply would not help. */
public final class ServiceFailure extends Refusal {
	private static final long serialVersionUID = 1L;

	private final boolean isComplete;

	public ServiceFailure(String message) {
		this(message, false);
	}

	public ServiceFailure(String message, boolean isComplete) {
		super(RefusalCode.NOT_IN_SERVICE, message);
		this.isComplete = isComplete;
	}

	/** Whether the nodes have all of the design, so that the next plan has to start from it. */
	public boolean isComplete() {
		return isComplete;
	}
}
