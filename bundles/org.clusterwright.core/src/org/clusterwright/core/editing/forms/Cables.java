package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** What can be plugged into a switch, and what is. */
public final class Cables {
	private Cables() {
	}

	/** Each node's NICs and BMC, and then the PDUs. */
	public static List<Plugged> ends(Cluster cluster) {
		List<Plugged> ends = new ArrayList<>();
		for (Node node : Statements.all(cluster, Node.class)) {
			ends.addAll(Statements.all(node, Nic.class));
			ends.addAll(Statements.all(node, Bmc.class));
		}
		ends.addAll(Statements.all(cluster, Pdu.class));
		return ends;
	}

	/** Such as "node1 eth0", "node1 BMC" or "pdu1". */
	public static String title(EObject end) {
		return (end.eContainer() instanceof Node node ? node.getName() + " " : "") + ElementNames.name(end);
	}

	/** Such as "node1 eth0, BMC; node2 eth0; pdu1". It is absent if nothing is plugged in. */
	public static Optional<String> summary(Switch into) {
		Map<EObject, String> byOwner = new LinkedHashMap<>();
		for (Plugged end : ends((Cluster) into.eContainer())) {
			if (end.getSwitch() == into) {
				byOwner.merge(end.eContainer(), title(end), (before, _) -> before + ", " + ElementNames.name(end));
			}
		}
		return byOwner.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", byOwner.values()));
	}
}
