package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.start.NewFenceDevice;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Add Fence Device writes a whole device with its calls, for any agent of the catalog. */
class AddedFenceDeviceTest {
	private static final String DESIGN = """
			stack %s
			network lan 10.20.0.0/24
			fence-device first per node agent fence_ipmilan { %s }
			node a id 1 { bmc 10.20.0.101  method first { call first delay 15s } }
			node b id 2 { bmc 10.20.0.102  method first { call first } }
			""";
	/** The agents whose source sets fabric_fencing, apart from OpenStack's. */
	private static final Set<String> FABRIC = Set.of("fence_brocade", "fence_cisco_mds", "fence_ifmib", "fence_mpath",
			"fence_sanbox2", "fence_scsi");
	/** The dialog warns of these timeouts, but they are not the device's to change. */
	private static final Set<Code> CLUSTER_WIDE = Set.of(Code.CLOUD_TOKEN, Code.CLOUD_FENCE_TIMEOUT);

	@ParameterizedTest
	@CsvSource({"rhcs3, login root  passwd secret bmc", "debian12, username root  password secret bmc"})
	void everyAgentGetsTheCallsThatItNeeds(String stack, String login) {
		String text = Designs.cluster(DESIGN.formatted(stack, login));
		List<String> problems = new ArrayList<>();
		Set<String> agents = NewFenceDevice.agents(Designs.effective(text).design()).keySet();
		assertTrue(agents.contains("fence_ifmib"));
		for (String agent : agents) {
			EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(text, design -> add(design, agent));
			if (!(result instanceof EditResult.Edited edited)) {
				problems.add(agent + ": " + result);
				continue;
			}
			String after = Replacement.apply(text, edited.replacements());
			GuidedEdit.newProblems(Designs.LANGUAGE, text, after).stream()
					.filter(problem -> problem.severity() != Severity.INFO && !CLUSTER_WIDE.contains(problem.code()))
					.filter(problem -> !agent.equals("fence_dummy") || problem.code() != Code.NO_POWER_OFF)
					.forEach(problem -> problems.add(agent + ": " + problem.code() + " " + problem.message()));
			if (FABRIC.contains(agent) != unfences(Designs.effective(after))) {
				problems.add(agent + " has the wrong unfencing");
			}
		}
		assertEquals("", String.join("\n", problems));
	}

	private static boolean unfences(EffectiveCluster cluster) {
		return Stacks.resources(cluster)
				.map(graph -> graph.resources().stream().anyMatch(one -> one.meta("provides").isPresent()))
				.orElseGet(() -> cluster.nodes().stream().noneMatch(node -> cluster.fencing().unfence(node).isEmpty()));
	}

	private static void add(Cluster design, String agent) {
		NewFenceDevice device = new NewFenceDevice(design, agent, NewFenceDevice.freePdus(design).stream()
				.filter(pdu -> pdu.getAddress() != null).findFirst());
		Map<String, String> values = new HashMap<>();
		for (NewFenceDevice.Input input : device.inputs()) {
			String label = input.label();
			String typed = label.equals("Address") ? "10.20.0.200" : Secrets.isPassword(label) ? "secret s"
					: label.equals("devices") ? "/dev/disk/by-id/wwn-1" : label.equals("msi") ? "yes"
					: (agent.equals("fence_aws") ? "i-0123456789abcdef" : "") + (values.size() + 1);
			values.put(label, input.suggested().isEmpty() ? typed : input.suggested());
		}
		device.complete(values);
	}
}
