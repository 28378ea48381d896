package org.clusterwright.tests.failure;

import static org.clusterwright.tests.failure.PlacementOracleTest.places;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.PlacedResource;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** Compares what-if with the crm_simulate on the PATH, of whichever version. */
public final class RealScheduler {
	private static ClusterVersions versions;

	private final CrmSimulate oracle;

	public RealScheduler(Path folder, String cib) throws IOException {
		oracle = new CrmSimulate(folder, cib);
	}

	static ClusterVersions versions() {
		if (versions == null) {
			Tool.require("crm_simulate");
			versions = new ClusterVersions(Tool.run(Designs.root(), "crm_simulate", "--version").output()
					.split("\\s")[1],
					"3.1");
		}
		return versions;
	}

	/** The design on a stack whose Pacemaker schedules like this one. */
	public static String onItsStack(String design) {
		return Scheduler.seesThroughGroups(versions()) ? design.replace("stack debian12", "stack debian13")
				: design.replaceFirst("stack (el9|el10|debian13|ubuntu2404)", "stack debian12");
	}

	/** As {@code resource@node}, with a {@code *} if it is promoted there. */
	public Set<String> started() {
		return oracle.started();
	}

	/** Fails unless what-if agrees about the loss of each node. Returns what it calls unknown, and is not held to. */
	public List<String> compareLostNodes(EffectiveCluster cluster) {
		List<String> unknowns = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			Prediction prediction = WhatIf.of(cluster).failure(RackTest.parts(cluster, node.name().value()));
			if (unknowns.addAll(prediction.unknowns())) {
				continue;
			}
			assertEquals(oracle.started(), places(prediction, PlacedResource::from, PlacedResource::promotedFrom));
			oracle.without(node.uname().value(), !prediction.quorate().isEmpty()).ifPresent(expected -> {
				assertEquals(expected, places(prediction, PlacedResource::on, PlacedResource::promotedOn),
						"without " + node.name().value() + ": " + prediction.summary());
				prediction.services().forEach(fate -> compare(cluster, fate, expected));
			});
		}
		return unknowns;
	}

	/** What the user reads agrees with it too. */
	private static void compare(EffectiveCluster cluster, Fate fate, Set<String> expected) {
		String id = fate.isOfService() ? CibTree.resourceId(cluster, fate.service()).orElseThrow() : fate.name();
		CibResource resource = CibTree.graph(cluster).resource(id).orElseThrow();
		if (resource.isBundle()) {
			assertTrue(fate.on().stream().allMatch(node -> expected.stream().anyMatch(place -> place
					.matches(id + "-podman-.@" + node.name().value() + "|.*@" + node.name().value() + "\\*"))), id);
			return;
		}
		List<String> nodes = expected.stream().filter(p -> p.startsWith(resource.primitives().getFirst().id() + "@"))
				.map(place -> place.replaceAll(".*@|\\*", "")).toList();
		List<String> predicted = fate.on().stream().map(node -> node.uname().value()).toList();
		boolean partlyDown = fate.kind() == Fate.Kind.DOWN && fate.why().contains(" cannot run, ")
				&& expected.stream().noneMatch(place -> place.startsWith(fate.why().split(" ")[0] + "@"));
		assertTrue(partlyDown || (resource.isClone() ? nodes.containsAll(predicted) : nodes.equals(predicted)),
				fate.name() + " is " + fate.kind() + " on " + predicted + ", not on " + nodes);
	}
}
