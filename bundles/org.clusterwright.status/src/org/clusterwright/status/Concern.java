package org.clusterwright.status;

import java.util.List;
import java.util.Map;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.Identified;

/** What can be said of a running cluster: in a few words, what it means, and what to do. {@code {name}} stands for a word. */
public enum Concern implements Identified {
	// --- clients ---
	UNSERVED(Severity.ERROR, "{service} does not answer clients on {node}, although the cluster lists it as running",
			"Found there: {words}.",
			"Read its log on {node}, and check what it depends on. If it has worked on another node, move it back."),
	UNSERVED_YET(Severity.WARNING, "{service} does not answer clients on {node} yet",
			"Found there: {words}.",
			"It has started within the last five minutes, and may still be on its way. Ask again, or read its log."),
	PORT_UNSERVED(Severity.WARNING, "{service} answers on only some of its ports on {node}",
			"Found there: {words}.", "Read its log on {node}, and check what that port depends on."),
	UNREACHED(Severity.WARNING, "{service} may answer only {node} itself",
			"At its last client check, no other node could connect to {words}.",
			"Check the firewall and routes on {node}. The next command that checks clients tries it again."),
	UNCONFIRMED(Severity.WARNING, "{service} has failed its own check on {node}",
			"Status does not run {words}, and an open port does not show that the failure is over.",
			"Repair it, and give the command that has failed again, with the same check. A move or a restart of the "
					+ "service also runs it."),
	FILTERED(Severity.WARNING, "{service} may be closed to its clients on {node}", "Found there: {words}.",
			"Try it from a client. Unless they all come in that way, open the port on the NIC that has the address."),

	// --- nodes ---
	PARTITION(Severity.ERROR, "{node} and {other} cannot see each other",
			"Both are running, but the cluster network between them is down, unless one has only just started. A side that has quorum will try to fence the other.",
			"Check the links and switches of the cluster network. Start nothing by hand until only one side is left."),
	NODE_DOWN(Severity.ERROR, "{node} is down",
			"The other nodes have lost it, and it cannot be reached from here either.",
			"Check its console or BMC: is it booting, hung or without power? The log of a surviving node shows what happened before."),
	NODE_SILENT(Severity.ERROR, "{node} is not responding",
			"No other node can tell whether it is running.",
			"Check its console or BMC. Details: {why}."),
	NODE_LEFT(Severity.ERROR, "The other nodes have lost {node}",
			"Its state is unknown because it is not connected: {obstacle}.",
			"Log in to it or look at its console before you do anything to it. Details: {why}."),
	NODE_UNKNOWN(Severity.WARNING, "{node} is not connected: {obstacle}",
			"This says nothing about the health of the node.",
			"Fix that, then reconnect. Details: {why}."),
	NODE_QUIET(Severity.ERROR, "{node} has not responded{since}",
			"It may just have failed: the other nodes still count it as a member, but they may need up to {limit} to notice. Or only the connection from here is broken.",
			"Wait {limit} before you do anything. If it has failed, the cluster will fence it."),
	NODE_HIDDEN(Severity.WARNING, "{node} cannot be reached from here",
			"The other nodes still see it, so the cluster is intact. Only the connection from here is broken.",
			"Check the network between this machine and {node}. Details: {why}."),
	NOT_MEMBER(Severity.ERROR, "{node} is not in the cluster",
			"The machine is running, but it has left the cluster or has not joined it. It cannot run any services.",
			"Read its log before you start the cluster software again. Current error: {why}."),
	NO_QUORUM(Severity.ERROR, "{node} has no quorum",
			"Services have stopped until enough nodes are back, and any shared storage is blocked.",
			"Bring the missing nodes back. Lower the expected votes only if you are certain that they are off."),
	FENCING(Severity.ERROR, "{node} is being fenced",
			"Until fencing succeeds, the services of {node} and any shared storage are blocked.",
			"If it takes more than a minute, check the fencing messages in the logs of the other nodes, and try its fence devices by hand."),
	STRANGER(Severity.WARNING, "{node} is in the cluster, but not in the design",
			"Someone added it by hand, or this is a different cluster.",
			"Add it to the design, or remove it from the cluster."),
	OTHER_CLUSTER(Severity.ERROR, "{node} is in cluster {found}, not {planned}",
			"It is running another cluster's configuration.",
			"Check the addresses of the nodes in the design, and /etc/cluster/cluster.conf on {node}."),
	OTHER_STACK(Severity.WARNING, "The cluster runs Pacemaker; the design is for {stack}",
			"Pacemaker has no configuration version, so there is no way to tell whether the cluster is running this version of the design.",
			"Use pcs or crm on this cluster, not the commands in this design's runbook."),
	OLD_VERSION(Severity.WARNING, "{node} runs configuration version {found}; the design has {planned}",
			"Changes to the design have not taken effect yet.",
			"Install the new cluster.conf on all nodes, then run \"cman_tool version -r\" on one."),
	NEW_VERSION(Severity.WARNING, "{node} runs configuration version {found}; the design only has {planned}",
			"The cluster was changed by hand, or from a newer copy of the design.",
			"Compare /etc/cluster/cluster.conf with the design before you install anything."),
	NOT_LOADED(Severity.WARNING, "{node} has configuration version {found} on disk but runs {planned}",
			"The new file was copied but never activated.",
			"Run \"cman_tool version -r\" on one node."),
	NOT_INSTALLED(Severity.WARNING, "{program} is not installed on {node}",
			"The state of this part of the node is unknown.",
			"Make sure this is the right machine."),
	NOT_RUNNING(Severity.ERROR, "{program} is not running on {node}",
			"The node is a cluster member, but it cannot run or take over services.",
			"Its log shows why it stopped. Current error: {why}."),
	SUSPENDED(Severity.ERROR, "cman has suspended {node}",
			"It cannot load the version of cluster.conf that another node has. At the next change of members it loses quorum, and then fences and recovers nothing.",
			"Copy the newest cluster.conf to {node}. cman tries again every second."),
	OUTSIDE_FENCE_DOMAIN(Severity.ERROR, "{node} is not in the fence domain",
			"It would neither fence another node nor be fenced.",
			"Wait if it is starting. Otherwise check the log of fenced there, then run \"fence_tool join\"."),
	UNREADABLE(Severity.WARNING, "Unknown on {node}: {things}",
			"The node answers, but these could not be read, so a problem may be hidden.",
			"{advice} Current error: {why}."),
	HANGING(Severity.WARNING, "{program} is hanging on {node}",
			"No response for {time}; the last known state is shown.",
			"Check whether a node still has to be fenced: such commands block until that is done."),

	// --- DRBD ---
	SPLIT_BRAIN(Severity.ERROR, "Split brain on {replica}",
			"{nodes} were both written to while disconnected, and now refuse to connect. Their data differs.",
			"First decide whose data to keep. The runbook has the steps."),
	STANDALONE(Severity.ERROR, "{replica} is StandAlone on {node}",
			"DRBD has stopped trying to connect: it was disconnected by hand, or it detected a split brain.",
			"Search the logs of both nodes for \"Split-Brain detected\". If it is not there, run \"drbdadm connect {replica}\"."),
	NO_CONNECTION(Severity.ERROR, "{replica} cannot connect",
			"{nodes} are waiting for each other. Nothing is replicated, so nothing that needs it can fail over until they have connected and resynced.",
			"Check the replication network, and the port of {replica} in both firewalls."),
	ALONE(Severity.WARNING, "{replica} has only one copy, on {node}",
			"If {node} fails now, its data is lost or out of date.",
			"Bring the other node back. DRBD then copies what has changed."),
	FEWER_COPIES(Severity.WARNING, "{replica} lacks a connection on {nodes}",
			"It is still replicated there, but not to all of its nodes.",
			"Bring the missing node back. If it is running, check its replication network and firewall."),
	SYNCING(Severity.INFO, "{replica} is resyncing: {done}",
			"{node} has the only good copy until the resync is complete.",
			"Do not stop or reboot {node}."),
	NO_DATA(Severity.WARNING, "{replica} has no valid copy yet",
			"Neither node is up to date: the initial sync was never started.",
			"Start the sync as the runbook (the generated build guide) describes. The node that you choose is the source, and the other copy is overwritten."),
	NOT_CONNECTED(Severity.WARNING, "{replica} is not connected yet",
			"It was attached, but never connected.",
			"Run \"drbdadm connect {replica}\" on both nodes."),
	DISK_LOST(Severity.ERROR, "{replica} has lost its disk on {node}",
			"{node} is Diskless, so DRBD uses the other node's disk over the network. There is only one copy.",
			"Check the kernel log for disk errors, and replace the disk as described in the runbook."),
	OUTDATED(Severity.WARNING, "{replica} is out of date on {node}",
			"Its copy is older than the other one and must not be used. Nothing that needs it can fail over to {node}.",
			"Reconnect the nodes. DRBD then brings it up to date."),
	BLOCKED(Severity.ERROR, "{replica} is frozen on {node}",
			"All I/O to it is blocked until the other node has been fenced or is back.",
			"Check the log of {node} to see whether fencing succeeded."),
	REPLICA_MISSING(Severity.WARNING, "{replica} is not up on {node}",
			"There is no second copy, and nothing that needs it can start on {node}.",
			"Start the service that brings up the storage, or run \"drbdadm up {replica}\"."),
	DRBD_DOWN(Severity.WARNING, "DRBD is not loaded on {node}",
			"None of its replicated disks are available.",
			"Start the service that brings up the storage on {node}."),
	MOUNT_MISSING(Severity.WARNING, "{mount} is not mounted on {node}",
			"Guest definitions and shared files are missing there.",
			"Start the service that brings up the storage on {node}."),

	// --- network ---
	SWITCH_DOWN(Severity.ERROR, "{switch} is down",
			"All {count} links to it are down. The bonds are using the other switch, and there is no redundancy left.",
			"Check its power. When it is back, wait five minutes before you touch anything else."),
	BOND_DOWN(Severity.ERROR, "{bond} has no link on {node}",
			"{node} is cut off from this network.",
			"Check the cables, and whether both switches are up."),
	NETWORK_DOWN(Severity.ERROR, "{link} has no link on {node}",
			"{node} is cut off from the {network}.",
			"Check its cable and switch port, and whether the interface is up."),
	SESSION_LOST(Severity.WARNING, "{node} has no iSCSI session with {portal}",
			"It has lost that path to the disks of {target}.",
			"Check the network and the target. The node keeps trying, unless its login was refused; see \"journalctl -u iscsid\"."),
	PATH_LOST(Severity.WARNING, "{node} has lost a path to {disks}",
			"I/O goes on over the other paths.",
			"Look at \"multipath -ll\" there, and leave the other paths alone until it is repaired."),
	DISK_UNREACHED(Severity.ERROR, "{node} has no working path to {disks}",
			"I/O waits or fails there, and the node cannot take over what is on these disks.",
			"Look at \"multipath -ll\" there. Flush a disk that is gone for good with \"multipath -f\"."),
	LINK_DOWN(Severity.WARNING, "{link} of {bond} is down on {node}",
			"The network still works, but the bond has lost its redundancy.",
			"Check its cable and its port{via}."),
	LINK_MISSING(Severity.WARNING, "{link} is not in {bond} on {node}",
			"The bond has one link fewer than designed.",
			"Compare the configuration of {link} on {node} with the generated files."),
	BOND_MISSING(Severity.ERROR, "{bond} does not exist on {node}",
			"Its networks are down on that node, or running without a spare link.",
			"Check that the generated network files are installed, and that the network was restarted afterward."),
	WRONG_LINK(Severity.WARNING, "{bond} uses {link} on {node}, not {planned}",
			"The design prefers {planned}, which is up.",
			"Run \"ifenslave -c {bond} {planned}\" at a quiet time."),
	CROSSED(Severity.WARNING, "{bond} is on different switches",
			"{where}. Their traffic crosses the link between the switches; if it fails, the nodes lose contact.",
			"Run \"ifenslave -c {bond} {planned}\" on {node} at a quiet time."),

	// --- services and guests ---
	TWICE(Severity.ERROR, "{service} is running on {nodes} at the same time",
			"Two machines are writing to the same disk. Its data is being destroyed.",
			"Stop one of them now: run \"virsh destroy {service}\" on the node where it does not belong."),
	LOST(Severity.ERROR, "{service} went down with {node}",
			"Once {node} has been fenced, the cluster starts it on another node that is allowed to run it.",
			"Make sure that fencing succeeds."),
	FAILED(Severity.ERROR, "{service} has failed",
			"It could not be stopped cleanly, so the cluster leaves it alone until somebody has checked it.",
			"Check the log of the node where it ran, and clean up there. Then disable the service and enable it again."),
	FENCE_STOPPED(Severity.ERROR, "Fence device {service} is stopped",
			"The cluster may not be able to fence nodes with it.{failure}",
			"Check that the device answers and accepts the login.| Then run \"pcs resource cleanup {service}\" or \"crm resource cleanup {service}\"."),
	FENCING_OFF(Severity.ERROR, "Fencing is disabled",
			"The cluster does not fence failed nodes. Two nodes may write to the same disk.",
			"Set the cluster property stonith-enabled to true, once the fence devices work."),
	RESOURCE_STOPPED(Severity.ERROR, "{service} is stopped",
			"The cluster should run it.{cause}{failure}",
			"Find the cause in the nodes' logs and fix it.| After a failure, run \"pcs resource cleanup {service}\" or \"crm resource cleanup {service}\"."),
	RESOURCE_FAILED(Severity.ERROR, "{service} has failed",
			"The cluster is recovering it, or leaves it alone until somebody has checked it.",
			"Check the log of the node where it ran, and fix the cause.| Then run \"pcs resource cleanup {service}\" or \"crm resource cleanup {service}\"."),
	BARRED(Severity.ERROR, "{service} can no longer run on {node}",
			"It failed there too often, so the cluster will not start it or move it there.{failure}",
			"Fix the cause.| Then run \"pcs resource cleanup {service}\" or \"crm resource cleanup {service}\"."),
	MAINTENANCE(Severity.WARNING, "The cluster is in maintenance mode",
			"It does not start, stop or monitor anything. A failed service stays down.",
			"When the work is done, set the cluster property maintenance-mode to false."),
	WRONG_NODE(Severity.ERROR, "{service} runs on {node}, where it is not allowed",
			"The design allows only {planned}.",
			"Move it, and check its failover domain."),
	BY_HAND(Severity.WARNING, "{service} runs on {node} outside the cluster's control",
			"The cluster thinks it is {word}, and may start a second copy.",
			"{advice}"),
	SERVICE_MISSING(Severity.WARNING, "{service} is in the design, but not in the cluster",
			"Nothing starts or monitors it.",
			"Check whether the cluster is running the configuration from this design."),
	STOPPED(Severity.WARNING, "{service} is stopped",
			"It should be running. Either it was disabled, or no node is allowed to run it.",
			"Find out whether somebody disabled it on purpose."),
	GUEST_OFF(Severity.INFO, "{service} is off",
			"In the design, it does not start automatically.",
			"Start it when it is wanted and what it needs is available."),
	AWAY(Severity.INFO, "{service} runs on {node} instead of {planned}",
			"It was moved, {planned} failed at some point, or the design has changed.",
			"Move it back at a quiet time."),

	UNCHECKED(Severity.INFO, "Not checked here: {things}",
			"A practice cluster only simulates these or leaves them out, so their state is unknown.",
			"Test them on the real cluster."),

	// --- drift ---
	NOWHERE_TO_GO(Severity.ERROR, "A ban blocks a service: {what}",
			"Pacemaker keeps a ban or move until somebody clears it, even if the service then stays down.",
			"{advice}"),
	HELD(Severity.WARNING, "A service cannot fail over: {what}",
			"The service is not highly available until that ends.",
			"{advice}"),
	RESTART_PENDING(Severity.ERROR, "{what}",
			"The change is not in effect. A failover would be the first time that it is tried.",
			"{advice}"),
	DRIFT(Severity.WARNING, "The cluster differs from the design in {things}",
			"Somebody has changed the cluster, or the design has changed and was not applied.",
			"See " + AdvisedCommand.command("drift") + " for the details."),

	// --- failover ---
	FENCING_STUCK(Severity.ERROR, "{what} {node} has failed",
			"The last attempt ended at {time}{failure}. Nothing that {node} ran is recovered until one succeeds.",
			"Check its fence devices now.| If you have seen for yourself that it is off, run \"stonith_admin --confirm {uname}\". If it is not off, that destroys data."),
	FENCING_FAILED(Severity.WARNING, "{what} {node} failed earlier",
			"The last attempt ended at {time}{failure}, and no device has succeeded since.",
			"Repair and test its fence devices. Then run \"stonith_admin --cleanup --history {uname}\"."),
	SBD_BROKEN(Severity.ERROR, "SBD cannot fence {nodes} safely", "There, {why}.", "{advice}"),
	SBD_DEGRADED(Severity.WARNING, "SBD is weakened on {nodes}", "There, {why}.", "{advice}"),
	FENCING_PENDING(Severity.WARNING, "{what} {node} is pending",
			"The fencer has a request for it that is not finished.",
			"If it takes more than a minute, check its fence devices."),
	DRBD_NO_QUORUM(Severity.ERROR, "{replica} has lost DRBD quorum on {node}",
			"Reads and writes there fail or are frozen, and {node} cannot become Primary.",
			"Check the replication network, and bring the other nodes of {replica} back."),
	LOCKED_OUT(Severity.WARNING, "{node} is locked out of {replica}",
			"DRBD's fence-peer handler has added the constraint {constraint}, because that copy has missed writes. Nothing that needs it can fail over to {node}.",
			"Reconnect DRBD. It removes the constraint after the resync. Do not remove it yourself, or old data may be served."),
	STILL_LOCKED_OUT(Severity.WARNING, "{node} is still locked out of {replica}",
			"Its copy is up to date again, but DRBD's constraint was not removed. Nothing that needs it can fail over to {node}.",
			"If it stays, check the unfence handler, and run \"pcs constraint remove {constraint}\" or \"crm configure delete {constraint}\"."),
	LINK_WAITING(Severity.WARNING, "{link} of {bond} is back on {node}, and in its up delay",
			"It has a link again. The bond takes it back when the delay is over, or at once if no other link is left.",
			"Wait for that before you unplug anything else."),
	FAIL_COUNT(Severity.INFO, "{service} has failed {times} on {node}",
			"Its fail count is still set.{limit}",
			"Find the cause in the log of {node}.| Then run \"pcs resource cleanup {service}\" or \"crm resource cleanup {service}\"."),
	ALERT_MISSING(Severity.WARNING, "Alerts cannot be sent from {node}",
			"The alert agent {path} is missing or not executable, so nobody is told about failures.",
			"Install it as the runbook describes."),
	ALERT_FAILED(Severity.WARNING, "An alert failed on {node} in the last hour",
			"A notification was not delivered. Pacemaker logged: {why}.",
			"Run the alert agent there as the user hacluster, and check its recipient."),

	// --- apply ---
	APPLYING(Severity.WARNING, "A change is being applied: {step}",
			"{who} is applying it{title}.{expected}",
			"Change nothing by hand until it has ended."),
	APPLY_SILENT(Severity.WARNING, "An apply has gone silent at {step}",
			"{who} holds the lock, but has run no command for two minutes{title}. That apply is waiting for a node, or it has died.",
			"Check on it. If it has died, plan again, break its lock, and apply the rest."),
	APPLY_UNFINISHED(Severity.WARNING, "The last apply stopped at {step}",
			"{who} did not finish it{title}, so the cluster may be between two designs.",
			"Plan and apply again to finish it, or roll back."),

	// --- jobs ---
	JOB_RUNNING(Severity.WARNING, "A job is running ({job}): {step}",
			"{who} is running it{title}.{expected}",
			"Change nothing by hand until it has ended."),
	JOB_SILENT(Severity.WARNING, "A job has gone silent ({job}) at {step}",
			"{who} holds the lock, but has run no command for two minutes{title}. That job is waiting for a node, "
					+ "or it has died.",
			"Check on it. If it has died, the next action says how to break its lock."),
	JOB_UNFINISHED(Severity.WARNING, "A job has stopped ({job}) at {step}",
			"{who} did not finish it{title}, so a node may still be out of service.",
			"Fix what stopped it."),
	LEFT_STOPPED(Severity.ERROR, "Unfinished work has left all services stopped",
			"It has told the cluster to stop all resources, and nothing is going to start them again.",
			"Do not undo it by hand."),
	REPLICA_STALE(Severity.WARNING, "{service} has no current replica on {node}",
			"That copy lacks the latest writes: {why}.",
			"See the database's log there.{advice}"),
	NO_PRIMARY(Severity.ERROR, "{service} has no primary",
			"It runs on {nodes}, but is promoted nowhere, so it serves no client.",
			"Its agent promotes only a copy that it knows to be current, and says in the log why it does not. Bring "
					+ "back the node that was primary last. Forcing an old copy loses data."),
	TOO_OLD(Severity.ERROR, "Pacemaker on {node} is too old to join",
			"It has the feature set {own}, and the others have {theirs}.",
			"Finish the update of that node."),
	ACTIVE_TWICE(Severity.ERROR, "{service} is active on {nodes} at the same time",
			"It must run only once. Two copies can corrupt its data, or answer on the same address.",
			"Stop the copy that was started outside the cluster, and make sure that it does not start at boot."),
	MIXED_VERSIONS(Severity.WARNING, "Pacemaker on {nodes} is older than on the other nodes",
			"Once all older nodes have left the cluster, none of them can rejoin.",
			"Finish the update or upgrade before you stop or reboot an older node."),
	FENCE_LOOP(Severity.WARNING, "{node} may be in a fence loop",
			"It was fenced at least three times within an hour. Unless those were tests, it may be fenced again soon.",
			"First keep {node} out: leave it off, or keep the cluster from starting at boot there. Then find the cause in the logs."),
	CANNOT_START(Severity.WARNING, "{node} is not ready to start {resources}",
			"Found there: {words}.", "Repair that on {node}."),
	DEVICE_UNUSABLE(Severity.WARNING, "{node} cannot use the fence device {resources}",
			"Found there: {words}.",
			"Check the device's agent, address and password."),
	BOOT_UNSAFE(Severity.WARNING, "{node} is not ready for a reboot",
			"Found there: {words}.",
			"Repair that now, since fencing can reboot {node} at any time."),
	START_UNCHECKED(Severity.INFO, "Not fully checked: whether {node} could start {resources}",
			"Found there: {words}.",
			"Look at that on {node}, or try a start there."),
	UNIT_DEAD(Severity.ERROR, "{service} is dead on {node}, although the cluster lists it as running",
			"Found there: {words}.",
			"Pacemaker recovers it after its next monitor. For the cause, read the unit's journal on {node}."),
	START_LACKS(Severity.WARNING, "{node} lacks something for {resources}",
			"Found there: {words}.", "Unless that is meant to be so, repair it on {node}."),
	PASSWORD_DIFFERS(Severity.WARNING, "{resources} has another password on {node} than where it runs",
			"Found there: {words}. No check logs in, so either node may be the one that turns clients away.",
			"Try a client's login now. Then give both nodes the password that the clients use."),
	MACHINE_LACKS(Severity.WARNING, "{node} lacks something that the active node has",
			"Found there: {words}.", "Unless that is meant to be so, repair it on {node}."),
	CERTIFICATE_EXPIRES(Severity.WARNING, "A certificate of {resources} needs renewal on {node}",
			"Found there: {words}.", "Renew it on every node, since a renewal job may work only on the active one."),
	ADDRESS_STAYS_STOPPED(Severity.WARNING, "{resources} would not come back on {node} after a loss of its link",
			"Found there: {words}. Its start fails without a link, and then only a cleanup lets it run there again.",
			"Give it a failure-timeout. Or set check_link_status=false, which restarts it."),
	NODE_DIFFERS(Severity.INFO, "{node} differs from the active node, perhaps harmlessly", "",
			"Only a start on {node} shows whether that matters."),
	DIFFERENCE(Severity.INFO, "{words}", "", "Only a start on {node} shows whether that matters.");

	private final Severity severity;
	private final String says;
	private final String means;
	private final String look;

	Concern(Severity severity, String says, String means, String look) {
		this.severity = severity;
		this.says = says;
		this.means = means;
		this.look = look;
	}


	/** To stand in a picture beside the thing that it is about; empty where colour says it all. */
	public String word() {
		return switch (this) {
			case SPLIT_BRAIN -> "split brain";
			case STANDALONE -> "StandAlone";
			case NO_CONNECTION, NOT_CONNECTED -> "not connected";
			case ALONE -> "one copy";
			case FEWER_COPIES -> "fewer copies";
			case NO_DATA -> "no data";
			case DISK_LOST -> "no disk";
			case OUTDATED -> "out of date";
			case LOCKED_OUT, STILL_LOCKED_OUT -> "locked out";
			case DRBD_NO_QUORUM -> "no quorum";
			case LINK_WAITING -> "up delay";
			case BLOCKED -> "frozen";
			case REPLICA_MISSING -> "off";
			case LINK_DOWN -> "no link";
			case LINK_MISSING -> "not in bond";
			case BOND_DOWN, NETWORK_DOWN, SWITCH_DOWN -> "down";
			case BOND_MISSING -> "missing";
			case WRONG_LINK -> "wrong link";
			case CROSSED -> "other switch";
			case TWICE, ACTIVE_TWICE -> "runs twice";
			case FAILED, RESOURCE_FAILED, UNIT_DEAD -> "failed";
			case UNSERVED, UNSERVED_YET -> "no answer";
			case RESOURCE_STOPPED -> "stopped";
			case WRONG_NODE -> "wrong node";
			case BY_HAND -> "by hand";
			case MOUNT_MISSING -> "not mounted";
			default -> "";
		};
	}

	/** Whether it is about an apply or a job, which puts everything else in context. */
	public boolean isAboutApply() {
		return this == APPLYING || this == APPLY_SILENT || this == APPLY_UNFINISHED
				|| this == JOB_RUNNING || this == JOB_SILENT || this == JOB_UNFINISHED;
	}

	/** Whether what it means is the node's own account of the cause. */
	boolean quotesNode() {
		return switch (this) {
			case CANNOT_START, DEVICE_UNUSABLE, BOOT_UNSAFE, UNIT_DEAD, START_UNCHECKED, START_LACKS, PASSWORD_DIFFERS, MACHINE_LACKS,
					CERTIFICATE_EXPIRES, UNSERVED, UNSERVED_YET, PORT_UNSERVED, FILTERED -> true;
			default -> false;
		};
	}

	public Severity severity() {
		return severity;
	}

	/** The summary with its placeholders in braces, for the list of codes. */
	public String template() {
		return says;
	}

	String says(Map<String, String> words) {
		return filled(says, words);
	}

	String means(Map<String, String> words) {
		return filled(means, words);
	}

	String look(Map<String, String> words, List<AdvisedAction> actions) {
		return advice(look, words, actions);
	}

	/** What follows a bar in the text is the way by hand. It is left out where Clusterwright has an action. */
	static String advice(String text, Map<String, String> words, List<AdvisedAction> actions) {
		return filled(actions.isEmpty() ? text.replace("|", "") : text.split("\\|", 2)[0], words);
	}

	static String filled(String text, Map<String, String> words) {
		StringBuilder filled = new StringBuilder();
		int at = 0;
		for (int brace = text.indexOf('{'); brace >= 0; brace = text.indexOf('{', at)) {
			int close = text.indexOf('}', brace);
			String word = words.getOrDefault(text.substring(brace + 1, close), "?");
			// Names come from the nodes, and the commands in quotes get pasted into root's shell.
			boolean inCommand = text.substring(0, brace).chars().filter(c -> c == '"').count() % 2 == 1;
			filled.append(text, at, brace).append(inCommand ? ShellWords.quote(word) : word);
			at = close + 1;
		}
		return filled.append(text, at, text.length()).toString();
	}
}
