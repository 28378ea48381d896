package org.clusterwright.apply.act;

import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.state.FailureSurvey;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Site;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.CrmMon;

/** Tells why services have not arrived, how long they were down, and what has been left in place. */
final class MoveRevertReport {
	private final Site site;
	private final PredictedCluster forecast;
	private final QuickStatus before;
	private final long start;
	private final Set<String> lostNodes = new LinkedHashSet<>();
	private final Set<String> interrupted = new LinkedHashSet<>();
	private final Set<String> unserved = new HashSet<>();
	private final List<String> changes = new ArrayList<>();
	private final Map<String, List<String>> bans = new LinkedHashMap<>();
	/** Since when each resource at the top has been seen in service. */
	private final Map<String, Long> returns = new HashMap<>();
	private Set<String> missing;
	private QuickStatus now;

	MoveRevertReport(Site site, PredictedCluster forecast, QuickStatus before) {
		this.site = site;
		this.forecast = forecast;
		this.before = before;
		now = before;
		start = site.nanoTime();
	}

	void note(QuickStatus seen, Set<String> down) {
		noteRestarts(seen);
		now = seen;
		missing = down;
		interrupted.addAll(down);
		for (CrmMon.Resource top : seen.monitor().report().resources()) {
			if (down.contains(top.id()) || top.instances().stream().anyMatch(CrmMon.Instance::isChanging)) {
				returns.remove(top.id());
			} else {
				returns.putIfAbsent(top.id(), site.nanoTime());
			}
		}
		lostNodes.addAll(seen.lostSince(before));
	}

	/** A service may stop and start again between two looks. */
	private void noteRestarts(QuickStatus seen) {
		for (CrmMon.Resource top : before.monitor().report().resources()) {
			boolean isService = top.instances().stream().noneMatch(CrmMon.Instance::isFenceDevice);
			if (isService && !top.isPromotable() && hosts(before, top.id()).size() == 1
					&& !now.starts(top.ids()).containsAll(seen.starts(top.ids()))) {
				returns.remove(top.id());
				if (hosts(seen, top.id()).equals(hosts(before, top.id()))) {
					interrupted.add(top.id());
				}
			}
		}
	}

	void noteAnswer(String top) {
		returns.put(top, site.nanoTime());
	}

	void changed(String sentences) {
		changes.add(sentences);
	}

	void noteServed(String top, boolean isServed) {
		if (isServed) {
			unserved.remove(top);
		} else {
			unserved.add(top);
		}
	}

	void sentBack(FailedArrival one) {
		interrupted.add(one.top().id());
		bans.computeIfAbsent(called(one.uname()), _ -> new ArrayList<>()).add(service(one.top().id()));
	}

	void unbanned(FailedArrival one) {
		bans.getOrDefault(called(one.uname()), new ArrayList<>()).remove(service(one.top().id()));
		bans.values().removeIf(List::isEmpty);
	}

	String called(String uname) {
		return PlannedCluster.of(forecast.draft().cluster()).called(uname);
	}

	private String service(String top) {
		return forecast.live().serviceName(top);
	}

	/**
	 * Each line comes after a line break.
	 *
	 * @param ofClients what clients have found after the way back
	 */
	String text(Collection<FailedArrival> failed, List<String> nodes, List<String> ofClients)
			throws InterruptedIOException {
		List<String> lines = new ArrayList<>();
		lostNodes.forEach(uname -> lines.add(called(uname) + " was lost or fenced meanwhile."));
		List<String> asked = new ArrayList<>(nodes);
		now.lostSince(before).forEach(uname -> asked.remove(called(uname)));
		lines.addAll(FailureSurvey.sentences(site.shells(), asked,
				failed.stream().map(FailedArrival::failure).toList(), this::called));
		lines.addAll(ofClients);
		interrupted.forEach(top -> lines.add(outcome(top)));
		return lines.stream().map("\n"::concat).collect(Collectors.joining()) + changes();
	}

	String changes() {
		List<String> lines = new ArrayList<>(changes);
		bans.forEach((node, services) -> lines.add("A ban now keeps " + WordList.of(services) + " off " + node
				+ ", also in a failover. Repair that node, and then use " + operate("cleanup", node) + "."));
		return lines.stream().map("\n"::concat).collect(Collectors.joining());
	}

	private String outcome(String top) {
		if (missing.contains(top)) {
			return service(top) + " is still down. See " + command("why", top) + ".";
		}
		long end = returns.getOrDefault(top, site.nanoTime());
		List<String> hosts = hosts(now, top);
		String place = service(top) + (hosts.equals(hosts(before, top)) ? " is back on " : " now runs on ")
				+ WordList.of(hosts);
		return unserved.contains(top) ? place + ", but does not serve its clients."
				: place + ". It was down for at most " + (Duration.ofNanos(end - start).toSeconds() + 1) + " s.";
	}

	private List<String> hosts(QuickStatus seen, String top) {
		return seen.monitor().report().resources().stream().filter(resource -> resource.id().equals(top))
				.flatMap(resource -> resource.instances().stream()
						.filter(one -> one.isPromoted() || !resource.isPromotable()))
				.flatMap(one -> one.nodes().stream()).distinct().sorted().map(this::called).toList();
	}
}
