package org.clusterwright.apply.act;

import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.model.constraints.PrimaryChange;

/** What a database needs from a person once it has been demoted. The simulator knows nothing of that. */
final class FormerPrimary {
	private FormerPrimary() {
	}

	static Optional<String> afterTakeover(CibElement primitive, String uname) {
		Optional<String> work = PrimaryChange.workAfter(primitive.get("type"),
				name -> primitive.pair("instance_attributes", name).map(pair -> pair.get("value")));
		return work.map(words -> "Once " + primitive.id() + " is demoted on " + uname + ", " + words
				+ ". Until then, it has one replica less.");
	}

	/** pgsql_real_stop removes the lock only if no replica runs. */
	static Optional<String> afterStop(CibElement primitive, String uname, ClusterMonitor before) {
		if (!primitive.get("type").equals("pgsql") || before.running().get(primitive.id()).size() < 2) {
			return Optional.empty();
		}
		return Optional.of(primitive.id() + " will not start on " + uname + " again by itself: a primary that stops "
				+ "before its replicas leaves PGSQL.lock. To avoid that, first put the other nodes in standby. "
				+ "Otherwise, remove that file afterward. Only if another node has been promoted, first copy the "
				+ "database from there.");
	}
}
