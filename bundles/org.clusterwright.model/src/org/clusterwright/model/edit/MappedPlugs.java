package org.clusterwright.model.edit;

import java.util.List;
import java.util.Map;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.fencing.HostLists;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Leads a pcmk_host_map back to the fence methods that it is derived from. In an edit, the cords follow those. */
public final class MappedPlugs {
	private MappedPlugs() {
	}

	/** A node that calls the device for several plugs keeps them, since the map does not say which is which. */
	public static void take(FenceDevice device, String map) {
		EffectiveCluster cluster = Stacks.effective((Cluster) EcoreUtil.getRootContainer(device));
		for (Map.Entry<String, String> entry : HostLists.plugs(map).entrySet()) {
			for (EffectiveNode node : cluster.nodes()) {
				List<EffectiveFenceCall> calls = cluster.fencing().methods(node).stream()
						.flatMap(method -> method.calls().stream())
						.filter(call -> call.design().getDevice() == device && call.plug().isPresent()).toList();
				if (node.uname().value().equalsIgnoreCase(entry.getKey())
						&& calls.stream().map(call -> call.plug().get().value().value()).distinct().count() == 1) {
					calls.forEach(call -> Parameters.set(call.design(), call.plug().get().key(), entry.getValue()));
				}
			}
		}
	}
}
