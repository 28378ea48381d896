package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.time.Duration;
import java.util.List;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/**
 * Writes the commands that end the {@link TemporaryStates} of a written change. Nobody knows how far that change has
 * come, so each does no harm where its state was never set or has ended.
 *
 * @param leader a node that both designs have
 */
public record ReleasesByHand(DocumentBuilder out, String leader) {
	private static final Duration JOIN = Duration.ofMinutes(5);
	private static final String RUNS = "systemctl --quiet is-active pacemaker";

	/** Makes commands do nothing on a node where Pacemaker is stopped. */
	public static Block ifRunning(Block block) {
		return onlyIf(RUNS, block);
	}

	/** Makes commands do nothing on a node where Pacemaker runs. */
	public static Block ifStopped(Block block) {
		return onlyIf("! " + RUNS, block);
	}

	private static Block onlyIf(String test, Block block) {
		if (block instanceof Block.Commands commands) {
			return new Block.Commands(commands.where(), "if " + test + "; then\n" + commands.lines() + "fi\n");
		}
		return block;
	}

	/** Pacemaker starts only when corosync has this many nodes, so that it fences none for being late. */
	public void startCluster(List<String> nodes, int members, boolean hasQuorumDevice) {
		String start = "systemctl start corosync" + (hasQuorumDevice ? " corosync-qdevice" : "");
		String isComplete = "[ \"$(corosync-cmapctl runtime. | grep -c 'members.*status.* = joined')\" -ge " + members
				+ " ]";
		out.run(Action.on(nodes), start);
		// The start is repeated, because a person goes on with this command after a reboot.
		new ShellActions.Await(nodes, "{ " + RUNS + " || { " + start + " && " + isComplete + "; }; }",
				"corosync has " + members + (members == 1 ? " node" : " nodes") + " (if it does not, reboot "
						+ WordList.of(nodes) + ", and go on here)", JOIN).describe(out);
		out.run(Action.on(nodes), "systemctl start pacemaker");
		new ShellActions.Await(nodes, ClusterMonitor.COMMAND
				+ " | grep \"<node name=.$(crm_node -n). .*online=.true.*pending=.false\"",
				"Pacemaker has the node online", JOIN).describe(out);
	}

	public void endStandby(String uname) {
		run(Standby.lasting(uname, "--delete") + "\n" + CibPush.SETTLE);
	}

	public void endProperty(String name) {
		run(CibPush.endByHand(name) + "\n" + CibPush.SETTLE);
	}

	/**
	 * Takes out a new node that may have joined, may never have, or may be dead.
	 *
	 * @param mayBeStopped whether the change has stopped the services, and then Pacemaker on every node
	 */
	public void removeNewNode(String name, String uname, boolean mayBeStopped) {
		String entry = (mayBeStopped ? "! " + RUNS + " || " : "") + "{ monitor=$(" + ClusterMonitor.COMMAND
				+ ") && ! printf '%s\\n' \"$monitor\" | grep -F "
				+ ShellQuote.single("<node name=\"" + uname + "\" ") + " | grep -Eq ";
		out.run("If " + RichText.value(name) + " has joined, this moves its services away. "
				+ Action.on(List.of(leader)), entry + "'online=\"true\"'; } || { "
						+ Standby.lasting(uname, "--update on") + " && " + CibPush.SETTLE + " && crm_mon -1; }");
		out.text("If a service has failed to take over, end the standby with "
				+ RichText.value(Standby.lasting(uname, "--delete")) + ", and repair that first. If "
				+ RichText.value(name) + " is dead, leave out the next commands, and keep it off the network "
				+ "until they have run there.");
		String file = quote(CmapSettings.PATH);
		out.run(Action.on(List.of(name)), String.join("\n", StopNode.PACEMAKER, StopNode.COROSYNC,
				"systemctl --quiet disable pacemaker corosync",
				"[ ! -f " + file + " ] || mv --backup=numbered " + file + " " + file + ".removed"));
		new ShellActions.Require(List.of(leader), entry + "'online=\"true\"|resources_running=\"[1-9]'; }", name
				+ " is still in the cluster, or may still run services. Stop the cluster there. If it is dead, have it "
				+ "fenced first.").describe(out);
	}

	private void run(String lines) {
		out.run(Action.on(List.of(leader)), lines);
	}
}
