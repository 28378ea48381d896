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
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.constraints.CibResource;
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
			}
			""");

	@ParameterizedTest
	@CsvSource({ "true, 8081, true", "false, 8081, false", "true, 8080, false", "true, 9100, false" })
	void onlyAClosedPortGoesWithAPendingRestart(boolean isPending, int port, boolean isRetired) {
		List<CibResource> tops = CibElement.parse(DESIGN.text("one", SimulatedCluster.CIB)).orElseThrow().graph()
				.resource("api").stream().toList();
		NodeState node = new NodeState("one", Map.of("restarts", isPending ? "api-systemd restart /etc/api\n" : ""));
		Draft draft = new Draft(new Draft.Inputs(DESIGN, Optional.of(DESIGN),
				new ClusterState(List.of(node), Map.of()), SecretSource.NONE, false, false));
		assertEquals(isRetired,
				new DesignedPorts(draft).isRetired(new ClientService("api", tops, Set.of("api-systemd")), port));
	}
}
