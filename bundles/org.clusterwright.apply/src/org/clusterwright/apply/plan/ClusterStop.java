package org.clusterwright.apply.plan;

import java.util.List;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.Commands;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepBuilder;

/** The only ways in which a step stops Pacemaker and corosync. Each comes with its effect and its preconditions. */
public final class ClusterStop {
	private static final String PACEMAKER = "systemctl stop pacemaker";
	/** This also stops corosync-qdevice and sbd, whose units require it. */
	private static final String COROSYNC = "systemctl stop corosync";

	private ClusterStop() {
	}

	/** Begins the set-up of new nodes, which may run Debian's sample cluster, or an unfinished build. */
	static void onBlankNodes(Draft draft, StepBuilder step, List<String> nodes) {
		nodes.forEach(node -> step.requires(new NodeIsBlank(node, draft.isBuild())));
		step.add(Marks.set(nodes, Marks.NEW)).run(nodes, PACEMAKER, COROSYNC);
	}

	/** @param check shows that the cluster can do without the node */
	static void onOneNode(StepBuilder step, String node, Check check) {
		if (!check.preconditions().isEmpty()) {
			step.add(check);
		}
		step.add(Marks.set(List.of(node), Marks.OUT))
				.add(new Commands.Run(List.of(node), PACEMAKER + "\n" + COROSYNC, Effect.ONE_NODE_AT_A_TIME));
	}

	public static void everywhere(StepBuilder step, List<String> nodes) {
		step.add(Marks.set(nodes, Marks.STOPPED)).add(new Commands.Run(nodes, PACEMAKER, Effect.FULL_STOP))
				.add(new Commands.Run(nodes, COROSYNC, Effect.FULL_STOP));
	}
}
