package org.clusterwright.practice;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.formats.services.TimeZoneStep;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.practice.PracticeCluster.Result;
import org.clusterwright.practice.PracticeState.Power;

/** Takes freshly booted nodes to a working cluster, as an administrator would: wait for quorum, load the CIB, wait for the resources. */
final class ClusterStart {
	private static final Duration PATIENCE = Duration.ofSeconds(120);
	private static final Duration QUERY = Duration.ofSeconds(20);
	private static final long POLL_MILLIS = 400;
	private static final long SLACK_MILLIS = 2000;

	private final PracticeCluster cluster;

	ClusterStart(PracticeCluster cluster) {
		this.cluster = cluster;
	}

	/** What went wrong, in sentences. A design that does not work is still worth looking at, so that is no exception. */
	List<String> run(Progress progress) throws IOException {
		String first = cluster.plan().nodes().getFirst();
		progress.report("Waiting for quorum", 0);
		long deadline = deadline(PATIENCE);
		while (!isWhole(first, cluster.plan().nodes().size())) {
			Optional<String> failure = corosyncFailure();
			if (failure.isPresent() || !pause(deadline)) {
				return List.of(failure.orElse("The nodes did not form a cluster within " + PATIENCE.toSeconds() + " s; their logs say why."));
			}
		}
		if (!cluster.plan().realApplications().isEmpty()) {
			progress.report("Preparing the applications' data", 30);
		}
		List<String> troubles = new ArrayList<>(new ApplicationSetup(cluster).run());
		troubles.addAll(setTimeZone());
		progress.report("Starting the resources", 50);
		Result loaded = cluster.run(first, PATIENCE, "cibadmin", "--replace", "--scope", "configuration", "--xml-file", PracticePlan.CIB);
		if (loaded.exit() != 0) {
			return List.of("Pacemaker refused the CIB: " + loaded.output().lines().findFirst().orElse("no answer"));
		}
		if (!awaitSettled(PATIENCE)) {
			troubles.add("The resources did not settle within " + PATIENCE.toSeconds() + " s.");
		}
		for (String node : cluster.state().nodes(Power.RUNNING).stream().limit(1).toList()) {
			status(node).stream().flatMap(s -> children(s, "failures")).limit(10).map(ClusterStart::sentence).forEach(troubles::add);
		}
		return troubles;
	}

	private List<String> setTimeZone() throws IOException {
		Optional<String> zone = TimeZoneStep.zone(cluster.plan().cluster()).map(Effective::value);
		List<String> troubles = new ArrayList<>();
		for (String node : zone.isEmpty() ? List.<String>of() : cluster.plan().nodes()) {
			if (query(node, QUERY, "timedatectl", "set-timezone", zone.get()).isEmpty()) {
				troubles.add("The time zone of " + node + " could not be set to " + zone.get() + ".");
			}
		}
		return troubles;
	}

	/** A pulled cable changes nothing until corosync misses its token, or a link's monitor gives up. */
	void awaitNotice() throws IOException {
		Failover failover = cluster.plan().cluster().failover();
		long broken = cluster.journal().stream().filter(e -> e.kind() == Event.Kind.FAILED).mapToLong(Event::millis).max().orElse(0);
		Prediction predicted = WhatIf.of(cluster.plan().cluster()).withSimulatedStorage().failure(List.copyOf(cluster.failed()));
		long monitor = predicted.fences().isEmpty() ? predicted.services().stream().mapToLong(Fate::atMillis).max().orElse(0) * 6 / 5 : 0;
		long left = broken + Math.max(monitor, failover.token().millis() + failover.consensus().millis()) + SLACK_MILLIS - System.currentTimeMillis();
		sleep(Math.clamp(left, 0, PATIENCE.toMillis()));
	}

	boolean awaitSettled(Duration patience) throws IOException {
		long deadline = deadline(patience);
		do {
			List<String> running = cluster.runningMembers();
			// crm_resource also returns while the scheduler waits for a node that has not finished joining, so look before and after.
			if (!running.isEmpty() && isWhole(running.getFirst(), running.size()) && isIdle(running.getFirst(), deadline) && isWhole(running.getFirst(), running.size())) {
				return true;
			}
		} while (pause(deadline));
		return false;
	}

	private boolean isIdle(String node, long deadline) throws IOException {
		long seconds = Math.max(1, Duration.ofNanos(deadline - System.nanoTime()).toSeconds());
		return query(node, QUERY.plusSeconds(seconds), "crm_resource", "--wait", "--timeout=" + seconds).isPresent();
	}

	private boolean isWhole(String node, int nodes) throws IOException {
		return status(node).filter(s -> children(s, "summary").anyMatch(e -> is(e, "with_quorum")) && children(s, "nodes").noneMatch(n -> is(n, "unclean") || is(n, "pending"))
				&& children(s, "nodes").filter(n -> is(n, "online")).count() == nodes).isPresent();
	}

	private Optional<Element> status(String node) throws IOException {
		return query(node, QUERY, "crm_mon", "--one-shot", "--output-as=xml")
				.flatMap(xml -> new XmlParser().read(xml).tree().stream().filter(Element.class::isInstance).map(Element.class::cast).findFirst());
	}

	/** Nothing restarts a corosync that rejects its configuration, so there is no point in waiting. */
	private Optional<String> corosyncFailure() throws IOException {
		for (String node : cluster.plan().nodes()) {
			if (cluster.state().nodes().get(node) == Power.OFF) {
				return Optional.of(node + " powered off while booting: " + cluster.console(node));
			}
			if (cluster.log(node).contains("Failed to start corosync.service")) {
				String reason = cluster.log(node).lines().filter(l -> l.matches(".* corosync\\[.*(?i:error|invalid|can't|cannot|exiting).*")).findFirst().orElse("");
				return Optional.of("corosync does not start on " + node + reason.replaceFirst(".*? corosync\\[\\d+]:\\s*", ": "));
			}
		}
		return Optional.empty();
	}

	/** Absent if the command fails, or the node has just lost its power. */
	private Optional<String> query(String node, Duration timeout, String... command) throws IOException {
		try {
			return Optional.of(cluster.run(node, timeout, command)).filter(r -> r.exit() == 0).map(Result::output);
		} catch (PracticeException e) {
			return Optional.empty();
		}
	}

	private static String sentence(Element failure) {
		String reason = failure.attribute("exitreason").filter(r -> !r.isEmpty()).or(() -> failure.attribute("exitstatus")).orElse("");
		String resource = failure.attribute("op_key").orElse("").replaceFirst("_[a-z]+_\\d+$", "");
		return resource + ": " + failure.attribute("task").orElse("") + " failed on " + failure.attribute("node").orElse("") + " (" + reason + ").";
	}

	private static Stream<Element> children(Element status, String section) {
		return status.elements(section).stream().flatMap(e -> e.elements().stream());
	}

	private static boolean is(Element element, String flag) {
		return element.attribute(flag).filter("true"::equals).isPresent();
	}

	private static long deadline(Duration patience) {
		return System.nanoTime() + patience.toNanos();
	}

	/** False when the time is up. */
	private static boolean pause(long deadline) throws IOException {
		sleep(POLL_MILLIS);
		return System.nanoTime() - deadline < 0;
	}

	private static void sleep(long millis) throws IOException {
		try {
			Thread.sleep(millis);
		} catch (InterruptedException e) {
			throw Script.cancelled();
		}
	}
}
