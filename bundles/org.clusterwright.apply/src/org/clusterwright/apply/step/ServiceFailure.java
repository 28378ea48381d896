package org.clusterwright.apply.step;

import org.clusterwright.apply.nodes.Refusal;

/** The nodes have taken a change, and something that should run does not. The same apply would not help. */
public final class ServiceFailure extends Refusal {
	private static final long serialVersionUID = 1L;

	public ServiceFailure(String message) {
		super(message);
	}
}
