package org.clusterwright.apply.act;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;

/** A former primary that may have missed writes, so that no way back may lead to it. */
record OlderCopy(CibElement primitive, String uname) {
	static List<OlderCopy> between(QuickStatus before, QuickStatus now) {
		List<OlderCopy> copies = new ArrayList<>();
		for (CrmMon.Instance old : before.monitor().report().instances()) {
			for (String uname : old.isPromoted() ? old.nodes() : List.<String>of()) {
				if (isBehind(old.id(), uname, before, now)) {
					copies.add(new OlderCopy(before.primitive(old.id()), uname));
				}
			}
		}
		return copies;
	}

	private static boolean isBehind(String id, String uname, QuickStatus before, QuickStatus now) {
		if (!Collections.disjoint(before.monitor().promoted(id), now.monitor().promoted(id))) {
			return false;
		} else if (now.lostSince(before).stream().anyMatch(lost -> !lost.equals(uname) && before.isActive(id, lost))) {
			// Fencing erases the history that would tell whether the lost node had become the primary.
			if (!now.isActive(id, uname)) {
				return true;
			}
		}
		// DRBD brings its own copy up to date when the two connect.
		if (!DatabaseReplica.ids(before.monitor().report()).contains(id)) {
			return false;
		}
		boolean wasRefused = FailedArrival.between(before, now).stream().anyMatch(failed -> failed.id().equals(id));
		return !now.monitor().promoted(id).isEmpty()
				|| !wasRefused && !roleChanges(before, id, uname).containsAll(roleChanges(now, id, uname));
	}

	/** Another copy may have been the primary for a while. */
	private static List<String> roleChanges(QuickStatus seen, String id, String uname) {
		return seen.cib().all("node_state").filter(node -> !node.get("uname").equals(uname))
				.flatMap(node -> node.all("lrm_rsc_op"))
				.filter(result -> result.get("operation_key").matches(Pattern.quote(id) + "_(promote|demote)_0"))
				.map(result -> result.get("transition-key")).toList();
	}

	String top() {
		return primitive.topResource().id();
	}

	String sentences(String node) {
		return "The copy of " + primitive.id() + " on " + node + " may have missed writes, so a ban keeps it from "
				+ "being promoted. " + FormerPrimary.afterTakeover(primitive, node)
						.orElse("It has to catch up with the last primary.")
				+ " Only when status shows it as current, use " + operate("clear", top()) + ".";
	}
}
