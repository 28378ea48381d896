package org.clusterwright.apply.drill;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.diagram.whatif.Predictions;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.text.Identified;

/** The rows of a drill's report, which its three forms share. */
record DrillTests(Design design, DrillRecord record) {
	enum Status implements Identified {
		PASSED, FAILED, NOT_CHECKED, NOT_TRIED;


		String label() {
			return id().replace('-', ' ');
		}
	}

	/**
	 * @param service   empty for the restart of a node
	 * @param node      empty for a service that was to be tried nowhere
	 * @param result    empty for a restart, and for what was not tried
	 * @param predicted what-if's outage, in milliseconds
	 */
	record Test(String title, String service, String node, Status status, String detail,
			Optional<ClientResult> result, OptionalLong predicted) {
	}

	/** The moves in the order of their time, and then those that were not made. */
	List<Test> moves() {
		List<Test> tests = new ArrayList<>();
		Set<String> failed = new HashSet<>();
		for (DrillRecord.Move move : record.moves()) {
			ClientResult result = move.result();
			boolean isWayBack = failed.contains(result.service());
			if (result.hasFailed()) {
				failed.add(result.service());
				tests.add(test(move, isWayBack, Status.FAILED));
			} else if (!isWayBack && !result.from().equals(result.node()) && !record.isSupport(result.service())) {
				// That a service answers where it has answered before is no test of a failover.
				tests.add(test(move, false,
						result.verdict() == ClientResult.Verdict.ANSWERS ? Status.PASSED : Status.NOT_CHECKED));
			}
		}
		record.untried().forEach((service, nodes) -> nodes.forEach(node -> tests.add(new Test(service + " on " + node,
				service, node, Status.NOT_TRIED, "", Optional.empty(), OptionalLong.empty()))));
		record.subjects().forEach((service, whyNot) -> {
			if (tests.stream().noneMatch(test -> test.service().equals(service))) {
				tests.add(new Test(service, service, "", Status.NOT_CHECKED, whyNot, Optional.empty(),
						OptionalLong.empty()));
			}
		});
		return tests;
	}

	private Test test(DrillRecord.Move move, boolean isWayBack, Status status) {
		ClientResult result = move.result();
		if (isWayBack || result.from().equals(result.node())) {
			String title = result.service() + (isWayBack ? " on " + result.node() + ", after its failure"
					: " on " + result.node() + ", where it had stayed");
			return new Test(title, result.service(), result.node(), status, result.detail(), Optional.of(result),
					OptionalLong.empty());
		}
		return new Test(result.service() + " from " + result.from() + " to " + result.node()
				+ (move.counts() ? "" : ", before that node's restart"), result.service(), result.node(), status,
				result.detail(), Optional.of(result), predicted(result));
	}

	List<Test> restarts() {
		List<Test> tests = new ArrayList<>();
		for (String node : record.nodesToRestart()) {
			Optional<DrillRecord.Restart> restart = record.restart(node);
			String reason = restart.map(DrillRecord.Restart::reason).orElse("");
			Status status = Status.NOT_TRIED;
			String detail = "";
			if (restart.isPresent()) {
				boolean hasRejoined = restart.get().hasRejoined();
				status = hasRejoined ? reason.isEmpty() ? Status.PASSED : Status.NOT_CHECKED
						: record.isCanceled() ? Status.NOT_TRIED : Status.FAILED;
				detail = (reason.isEmpty() ? "The cluster has fenced it, and no other node has restarted. "
						: "It was rebooted and not fenced, because " + reason + ". ")
						+ (hasRejoined ? "It has rejoined" : "It has not come back into service");
			} else if (record.hasFailedToRestart(node)) {
				status = Status.FAILED;
				detail = record.failure().lines().findFirst().orElseThrow();
			}
			tests.add(new Test("Fencing and return of " + node, "", node, status, detail, Optional.empty(),
					OptionalLong.empty()));
		}
		record.spared().forEach((node, reason) -> tests.add(new Test("Fencing and return of " + node, "", node,
				Status.NOT_CHECKED, "It was not fenced, because " + reason, Optional.empty(), OptionalLong.empty())));
		return tests;
	}

	private OptionalLong predicted(ClientResult result) {
		EffectiveCluster cluster = design.cluster();
		Optional<EffectiveNode> from = design.node(result.from());
		Optional<EffectiveNode> to = design.node(result.node());
		if (from.isEmpty() || to.isEmpty() || design.parsed().hasErrors() && !design.parsed()
				.mayDescribeRunningCluster()) {
			return OptionalLong.empty();
		}
		WhatIf whatIf = Predictions.of(cluster).withAllStarted();
		return whatIf.services().stream().filter(service -> service.name().value().equals(result.service())
				|| service.name().value().equals(result.resource())).limit(1)
				.flatMap(service -> whatIf.runningOn(Map.of(service.name().value(), from.get()))
						.migration(service, to.get()).services().stream()
						.filter(fate -> fate.name().equals(service.name().value())))
				.filter(fate -> fate.kind() == Fate.Kind.MOVED || fate.kind() == Fate.Kind.MIGRATED)
				.mapToLong(fate -> fate.kind() == Fate.Kind.MOVED ? fate.atMillis() : 0).findFirst();
	}

	/** The tests of the design's test plan, but for the moves. */
	List<PlannedTest> leftToPeople() {
		try {
			return Manuals.tests(design.cluster(), design.generated()).stream()
					.filter(test -> !(test.exercise() instanceof Exercise.Move)).toList();
		} catch (IllegalArgumentException | IllegalStateException | NoSuchElementException e) {
			// The test plan counts on a design without errors, and the report names its subjects anyway.
			return List.of();
		}
	}
}
