package org.clusterwright.apply.act;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.InService;

/** A resource that was in service, and has failed for good on the node that was to take it over. */
record FailedArrival(CrmMon.Failure failure, CrmMon.Resource top) {
	/** With start-failure-is-fatal=false, and for a promotion, Pacemaker itself may never give up. */
	static final int TRIES = 3;

	static List<FailedArrival> between(QuickStatus before, QuickStatus now) {
		List<FailedArrival> found = new ArrayList<>();
		for (CrmMon.Failure failure : now.monitor().report().failures()) {
			String id = failure.resource();
			CrmMon.Resource top = before.monitor().report().resources().stream()
					.filter(resource -> resource.ids().contains(id)).findFirst().orElse(null);
			if (!movable(before).contains(id) || before.monitor().failures().containsKey(failure.key())) {
				continue;
			}
			// One more copy of a clone takes nothing over.
			boolean isArrival = failure.task().equals("promote") || !before.isActive(id, failure.node())
					&& (top.kind() != CrmMon.Kind.CLONE || !now.monitor().running().containsKey(id));
			if (isArrival && isFinal(failure, now) && !hasRecovered(failure, now)) {
				found.add(new FailedArrival(failure, top));
			}
		}
		return found;
	}

	private static boolean isFinal(CrmMon.Failure failure, QuickStatus now) {
		// These exit codes close the node whatever the count is.
		return failure.attributes().getOrDefault("exitcode", "").matches("[2-6]") || now.monitor().report().failCounts()
				.stream().anyMatch(count -> count.resource().equals(failure.resource())
						&& count.node().equals(failure.node()) && (count.isAtThreshold() || count.count() >= TRIES));
	}

	/** A later try has worked, and going back would be another outage. */
	private static boolean hasRecovered(CrmMon.Failure failure, QuickStatus now) {
		return now.monitor().inService().contains(failure.resource())
				&& now.isActive(failure.resource(), failure.node()) && now.monitor().report().instances().stream()
						.filter(CrmMon.Instance::isChanging).map(CrmMon.Instance::id)
						.noneMatch(failure.resource()::equals);
	}

	/** The primitives that have clients to lose. */
	static Set<String> movable(QuickStatus before) {
		return InService.lost(before.monitor().report().resources(), List.of(), Set.of()).keySet();
	}

	/** Those of them whose next failure would be news. */
	static Set<String> watched(QuickStatus before, QuickStatus now) {
		Set<String> ids = new TreeSet<>(movable(before));
		now.monitor().report().failCounts().stream().filter(count -> count.count() >= TRIES)
				.forEach(count -> ids.remove(count.resource()));
		return ids;
	}

	String id() {
		return failure.resource();
	}

	String uname() {
		return failure.node();
	}

	/** Exit code 6 is "not configured". */
	boolean closesAllNodes() {
		return "6".equals(failure.attributes().get("exitcode")) || lacksAgent();
	}

	/** Pacemaker then also fails the stop, although nothing has run. */
	boolean lacksAgent() {
		return "Not installed".equals(failure.attributes().get("status"));
	}

	/** Its ban would also take a replica or a container away. */
	boolean keepsItsFailure() {
		return top.isPromotable() || top.kind() == CrmMon.Kind.BUNDLE;
	}
}
