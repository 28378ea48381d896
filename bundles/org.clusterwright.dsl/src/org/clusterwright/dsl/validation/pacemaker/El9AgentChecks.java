package org.clusterwright.dsl.validation.pacemaker;

import java.util.Map;
import java.util.Set;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Fence agents of the upstream project that EL9 does not package. */
@ForStack(StackName.EL9)
public class El9AgentChecks extends DslChecks {
	private static final Map<String, String> SUCCESSORS = Map.of("fence_drac", "fence_idrac or fence_drac5", "fence_amt", "fence_amt_ws", "fence_vmware", "fence_vmware_rest");
	private static final Set<String> MISSING = Set.of("fence_alom", "fence_docker", "fence_hds_cb", "fence_ldom", "fence_netio", "fence_ovh", "fence_pve", "fence_raritan",
			"fence_sanbox2", "fence_xenapi");

	@Check
	public void agentIsPackaged(FenceDevice device) {
		String agent = String.valueOf(device.getAgent());
		if (SUCCESSORS.containsKey(agent) || MISSING.contains(agent)) {
			report(Code.NO_EQUIVALENT, device, Literals.FENCE_DEVICE__AGENT, "The package of " + agent,
					"Install the agent from source, or use " + SUCCESSORS.getOrDefault(agent, "another device") + ".");
		}
	}
}
