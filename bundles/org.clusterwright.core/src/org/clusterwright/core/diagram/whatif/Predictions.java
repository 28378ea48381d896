package org.clusterwright.core.diagram.whatif;

import java.util.OptionalInt;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.WhatIf;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** Predictions that name a statement with its line in the design, which the model does not know. */
public final class Predictions {
	private record Known(WhatIf whatIf) {
	}

	private Predictions() {
	}

	/** For a cluster with at least one node. */
	public static WhatIf of(EffectiveCluster cluster) {
		return cluster.theme(Known.class, () -> new Known(WhatIf.of(cluster).withLines(Predictions::line))).whatIf();
	}

	private static OptionalInt line(EObject statement) {
		INode node = NodeModelUtils.getNode(statement);
		return node == null ? OptionalInt.empty() : OptionalInt.of(node.getStartLine());
	}
}
