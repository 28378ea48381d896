package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resources in Pacemaker's words count as services do. */
class StatedServicesTest {

	private static final String NFS = OldImportsTest.converted(Designs.read("examples/nfs.cluster"));
	private static final String MIXED = NFS.replaceFirst("}\\s*$", """
			clone dns { primitive dns-daemon named { op defaults } }
			primitive a Dummy { op defaults }
			primitive b Dummy { op defaults }
			colocation b with a
			location a rule "#uname ne node2.example.com" score=-INFINITY
			service base per node { start Dummy agent1 }
			service job { TIE  start Dummy job }
			}
			""");

	private static List<String> newCodes(String design) {
		List<String> codes = new ArrayList<>(Designs.codes(design));
		Designs.codes(NFS).forEach(codes::remove);
		return codes;
	}

	@ParameterizedTest
	@CsvSource({ "ip=192.168.10.50, ip=10.9.9.9, floating-address-nowhere service-endpoint-differs",
			"cidr_netmask=24, cidr_netmask=32, ''",
			"device=/dev/drbd0, device=/dev/drbd7, resource-device", "fstype=xfs, fstyp=xfs, name-misspelled",
			"stonith-enabled=true, stonith-enabled=false, unsafe-property",
			"stonith-enabled=true, priority-fencing-delay=1m, priority-delay-unused",
			"stop timeout=60s, stop timeout=5, timeout-short",
			"clients=192.168.10.0/24, clients=192.168.10.0/25, client-shut-out",
			"clients=192.168.10.0/24, clients=all, config-invalid" })
	void aMistakeIsReportedOnce(String right, String wrong, String code) {
		assertTrue(NFS.contains(right));
		assertEquals(code, String.join(" ", newCodes(NFS.replaceFirst(right, wrong))));
	}

	@ParameterizedTest
	@CsvSource({ "depend service:dns, after dns", "depend service:dns-daemon, after dns",
			"depend service:base, after base-clone", "depend service:base_node1, after base-clone",
			"runs-with service:files, after files; 1000000 with files", "avoid service:files, -500 with files" })
	void aServiceIsTiedToResourcesAndWholeClones(String tie, String expected) {
		String design = MIXED.replace("TIE", tie);
		ResourceGraph graph = Stacks.resources(Designs.effective(design)).orElseThrow();
		assertEquals(expected, Stream.concat(
				graph.orderings().stream().filter(o -> o.then().id().equals("job")).map(o -> "after " + o.first()),
				graph.colocations().stream().filter(c -> c.dependent().id().equals("job"))
						.map(c -> c.score() + " with " + c.primary())).collect(Collectors.joining("; ")));
		assertEquals(List.of(), newCodes(design));
	}

	@Test
	void aRunningClusterHasPacemakersNames() {
		PlannedCluster planned = PlannedCluster.of(
				Designs.effective(MIXED.replace("TIE", "").replace("drbd-files", "mirror")));
		assertEquals(List.of("base-clone [node1, node2]", "job [node1, node2]", "files [node1, node2]",
				"dns [node1, node2]", "a [node2]", "b [node2]"),
				planned.services().stream().map(service -> service.name() + " " + service.nodes()).toList());
		assertEquals(List.of("mirror"), planned.replicas().getFirst().primitives());
	}
}
