package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.failure.Rack;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class RackTest {
	private static final EffectiveCluster TUTORIAL = Designs.effective(Designs.tutorial());

	static List<Part> parts(EffectiveCluster cluster, String... names) {
		return Stream.of(names).map(n -> Parts.of(cluster).named(n).orElseThrow(() -> new AssertionError("no part " + n))).toList();
	}

	private static Rack rack(EffectiveCluster cluster, String... names) {
		return Rack.of(cluster, parts(cluster, names));
	}

	private static String partitions(Rack rack) {
		return rack.partitions().stream().map(Phrases::nodes).collect(Collectors.joining(" | "));
	}

	@Test
	void aBmcSurvivesAHangButNotALossOfPower() {
		EffectiveNode one = TUTORIAL.nodes().get(0);
		EffectiveNode two = TUTORIAL.nodes().get(1);
		Bmc bmc = TUTORIAL.hardware().bmc(one).orElseThrow();
		for (String part : List.of("an-node01", "an-node01/bcn", "switch2", "an-node02/eth0")) {
			assertTrue(rack(TUTORIAL, part).reaches(two, bmc), part);
		}
		for (String part : List.of("an-node01/power", "an-node01/psu1", "an-node01/bmc/cable", "switch1", "bcn", "an-node02/bcn")) {
			assertFalse(rack(TUTORIAL, part).reaches(two, bmc), part);
		}
	}

	@Test
	void aBondNeedsOneLinkAndAMonitor() {
		assertEquals("an-node01 and an-node02", partitions(rack(TUTORIAL, "switch1")));
		assertEquals("an-node01 | an-node02", partitions(rack(TUTORIAL, "switch1", "an-node02/eth3/cable")));
		EffectiveCluster blind = Designs.effective(Designs.tutorial().replace("miimon 100ms", "miimon 0ms"));
		assertEquals("an-node01 | an-node02", partitions(rack(blind, "an-node01/eth0")));
		assertEquals("an-node01 and an-node02", partitions(rack(blind, "an-node01/eth3")));
	}

	@Test
	void aBondDoesNotSeeADeadUplink() {
		EffectiveCluster linked = Designs.effective(Designs.tutorial().replace("10.20.3.1", "10.20.3.1 { port 24 uplink to switch2 }")
				.replace("10.20.3.2", "10.20.3.2 { port 24 uplink to switch1 }"));
		assertEquals(1, Parts.of(linked).all().stream().filter(p -> p.kind() == Part.Kind.UPLINK).count());
		assertEquals("an-node01 and an-node02", partitions(rack(linked, "switch1/switch2")));
		assertEquals("an-node01 | an-node02", partitions(rack(linked, "switch1/switch2", "an-node01/eth0")));
	}

	@Test
	void raid5SurvivesOneDrive() {
		assertEquals("an-node01 and an-node02", partitions(rack(TUTORIAL, "an-node01/sda/1", "an-node02/sda/1")));
		assertEquals("an-node02", partitions(rack(TUTORIAL, "an-node01/sda/1", "an-node01/sda/4")));
	}

	@Test
	void whatIsPluggedInNowhereHangsOnTheFailedSwitchInTheWorstCase() {
		EffectiveCluster loose = Designs.effective(Designs.tutorial().replace(" via switch2 port 4", ""));
		assertEquals("an-node01 and an-node02", partitions(rack(loose, "switch1")));
		assertEquals("an-node01 | an-node02", partitions(rack(loose, "switch1").worstCase()));
		assertEquals("No switch is given for an-node01/eth3. Add 'via SWITCH'.", Wiring.of(loose).gaps().getFirst());
	}
}
