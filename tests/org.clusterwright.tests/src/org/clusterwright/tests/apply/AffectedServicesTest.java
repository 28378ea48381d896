package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.desk.AffectedServices;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepConsequences;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class AffectedServicesTest {
	private static final LiveState NOTHING = _ -> Map.of();

	@Test
	void aGuestIsMarkedWithTheNodeThatItStopsOn() {
		assertEquals(Set.of("vm1: affected", "an-node01: plan interrupts vm1"),
				marks(Designs.effective(Designs.tutorial()), "vm1", NOTHING));
	}

	@Test
	void aServiceIsMarkedAtItsStorageButNeverOverTrouble() throws IOException {
		EffectiveCluster cluster = Designs.effective(
				Designs.read("examples/apache.cluster"));
		assertEquals(Set.of("/var/www: affected", "/dev/drbd0: affected", "node1: plan interrupts web"),
				marks(cluster, "web", NOTHING));
		LiveState broken = scene -> scene.boxes().stream().filter(box -> box.kind() == Kind.DRBD)
				.collect(Collectors.toMap(box -> box, _ -> List.of(new Sign(Severity.ERROR, "split brain", ""))));
		assertEquals(Set.of("/var/www: affected", "/dev/drbd0: split brain", "node1: plan interrupts web"),
				marks(cluster, "web", broken));
	}

	/** For a plan that restarts the service on the first node. */
	private static Set<String> marks(EffectiveCluster cluster, String service, LiveState reported) {
		List<String> host = List.of(cluster.nodes().getFirst().uname().value());
		Step step = new Step(StepKind.RESOURCES, "Restart", host, List.of(), Effect.RESTARTS, List.of(service),
				List.of(new ResourceChange(ResourceChange.Kind.RESTART, service, service, false, host, host)), false,
						false,
				"", Map.of(), List.of(), List.of(), List.of(), List.of(),
				new StepConsequences(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
				List.of(), false), "", "", Risk.SERVICES);
		ChangePlan plan = new ChangePlan("any", List.of(step));
		return AffectedServices.of(plan, List.of(cluster)).over(reported).signs(StorageScene.of(cluster, false))
				.entrySet().stream().map(each -> each.getKey().text() + ": " + each.getValue().getFirst().word())
				.collect(Collectors.toSet());
	}
}
