package org.clusterwright.apply.nodes;

/** A script has run on a node, and has failed. */
public final class CommandFailure extends Refusal {
	private static final long serialVersionUID = 1L;

	private final int exit;

	public CommandFailure(String node, NodeShell.Result result) {
		super(RefusalCode.FAILED, "a command failed on " + node + ": " + result.lastWords());
		exit = result.exit();
	}

	public int exit() {
		return exit;
	}
}
