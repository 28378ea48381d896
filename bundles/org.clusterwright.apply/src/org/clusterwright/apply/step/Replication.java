package org.clusterwright.apply.step;

import java.util.List;

/** What DRBD asks of the steps that take a node out and bring it back. */
public interface Replication {
	/** What must hold before the cluster stops on a node. */
	List<Precondition> otherCopiesAreCurrent(String uname, boolean runsCluster);

	/** Adds the wait for the resync after a node has come back. */
	void awaitSync(StepBuilder step, String node);
}
