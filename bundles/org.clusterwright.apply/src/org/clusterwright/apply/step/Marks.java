package org.clusterwright.apply.step;

import static org.clusterwright.formats.ShellWords.quote;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.StaleMarks;

/** Notes on a node that an apply has begun something there which the next one must finish or undo. */
public final class Marks {
	/** The node is being set up, and has not joined yet. */
	public static final String NEW = StaleMarks.NEW;
	/** Apply has put the node in standby; an operator has not. */
	public static final String STANDBY = StaleMarks.STANDBY;
	/** Apply has stopped the cluster on this node alone. */
	public static final String OUT = StaleMarks.OUT;
	/** Apply has turned on maintenance mode. */
	public static final String MAINTENANCE = StaleMarks.MAINTENANCE;
	/** Apply is stopping the whole cluster, or has not started it again. */
	public static final String STOPPED = StaleMarks.STOPPED;
	/** Apply has set stop-all-resources. */
	public static final String HELD = StaleMarks.HELD;

	/** Apply has begun to upgrade the node's system, which may be between two releases. */
	public static final String UPGRADE = "upgrade";

	/** A restore has begun on the node, so its disks hold data that no build may take for blank. */
	public static final String RESTORING = "restoring";

	private static final String RUNNING = "running-";
	private static final String DIRECTORY = Scripts.STATE + "/marks";

	private Marks() {
	}

	/** @param mark a file name */
	public static Action set(List<String> nodes, String mark) {
		return new ShellActions.Quiet(Risk.NONE, nodes, command(mark));
	}

	/** The shell command that sets a mark. */
	public static String command(String mark) {
		return "mkdir -p " + DIRECTORY + "; : > " + path(mark) + "; sync " + DIRECTORY;
	}

	public static Action clear(List<String> nodes, String mark) {
		return new ShellActions.Quiet(Risk.NONE, nodes, "rm -f " + path(mark));
	}

	/** The mark of a service that ran on the node before a reload that makes rgmanager disable it. */
	public static String running(String service) {
		return RUNNING + URLEncoder.encode(service, StandardCharsets.UTF_8);
	}

	public static Action clearRunning(List<String> nodes) {
		return new ShellActions.Quiet(Risk.NONE, nodes, "rm -f " + path(RUNNING) + "*");
	}

	/** As a shell word. */
	public static String path(String mark) {
		return quote(DIRECTORY + "/" + mark);
	}
}
