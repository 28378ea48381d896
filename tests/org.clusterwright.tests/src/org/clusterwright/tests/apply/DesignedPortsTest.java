package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.DesignedPorts;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.constraints.CibResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restart that puts new files into effect may take away a port to which no client has access any more. */
class DesignedPortsTest {
	private static final Design DESIGN = SimulatedCluster.design("""
			cluster c version 1 {
			stack debian12
			network lan 192.168.10.0/24 on nic eno1 cluster
			firewall { allow-tcp 9100 }
			fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
			node one { nic eno1  bmc 192.168.10.111  method bmc { call bmc } }
			node two { nic eno1  bmc 192.168.10.112  method bmc { call bmc } }
			service api { tcp-ports 8080  start ip 192.168.10.61/24 { start systemd api } }
			service web { start ip 192.168.10.62/24 { start systemd web } }
			service ftp { tcp-ports 9000-9001  start ip 192.168.10.63/24 { start systemd ftp } }
			}
			""");

	private static DesignedPorts ports(String restarts) {
		SurveyedNode node = new SurveyedNode("one", Map.of("restarts", restarts));
		return new DesignedPorts(new Draft(new Draft.Inputs(DESIGN, Optional.of(DESIGN),
				new ClusterState(List.of(node), Map.of()), SecretSource.NONE, false, false)));
	}

	/** The design names no port of web, so somebody has opened one by hand. */
	@ParameterizedTest
	@CsvSource({ "api, true, 8081, true", "api, false, 8081, false", "api, true, 8080, false", "api, true, 9100, false",
			"web, true, 8443, false" })
	void onlyAClosedPortGoesWithAPendingRestart(String name, boolean isPending, int port, boolean isRetired) {
		List<CibResource> tops = CibElement.parse(DESIGN.text("one", SimulatedCluster.CIB)).orElseThrow().graph()
				.resource(name).stream().toList();
		assertEquals(isRetired, ports(isPending ? name + "-systemd restart /etc/api\n" : "")
				.isRetired(new ClientService(name, tops, Set.of(name + "-systemd")), port));
	}

	@Test
	void aNewPortMayLieInARange() {
		assertEquals(List.of(9000, 9001), ports("").byAddress().get("192.168.10.63"));
	}
}
