package org.clusterwright.apply.plan;

import java.util.Optional;

import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;

/**
 * Whether one node's corosync waits for all nodes, and what a reload does to that. By votequorum_readconfig in
 * votequorum.c: a daemon that has started with wait_for_all in its file keeps that value. In any other, from 2.4.6 and
 * 3.0.4 on, the value follows two_node.
 *
 * @param file        the settings that the node was last given
 * @param wasTwoNodes whether the change starts from two_node
 */
record WaitForAll(SurveyedNode node, CmapSettings file, CmapSettings wanted, boolean wasTwoNodes) {
	static final String KEY = "quorum.wait_for_all";
	static final String TWO_NODE = "quorum.two_node";

	private static boolean isOn(CmapSettings settings) {
		return !settings.get(settings.get(KEY).isEmpty() ? TWO_NODE : KEY).matches("0?");
	}

	private Optional<Boolean> reported() {
		return node.quorum("Flags")
				.map(flags -> flags.contains("WaitForAll"));
	}

	private boolean afterReload() {
		boolean now = reported().orElse(isOn(file));
		return file.get(KEY).isEmpty() && now == isOn(file) ? wanted.get(TWO_NODE).equals("1") : now;
	}

	/**
	 * A value that only outlives two_node is not worth a stop: a node that starts reads the file, and one that runs
	 * only consults the value after it has lost quorum.
	 */
	boolean needsRestart() {
		boolean isLeftOver = wanted.get(KEY).isEmpty() ? file.get(KEY).isEmpty() || wasTwoNodes && isOn(file)
				: wasTwoNodes && !wanted.get(TWO_NODE).equals("1") && wanted.get(KEY).equals(file.get(KEY));
		return afterReload() != isOn(wanted) && !isLeftOver;
	}

	/** Whether the daemon goes on waiting for all nodes, although the design no longer does. */
	boolean lingers() {
		return afterReload() && !isOn(wanted);
	}
}
