package org.clusterwright.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.text.Identified;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.FailoverOutlook.Reply;

/** Why services would not come back after a node's death, or why nobody can say. {@code {name}} stands for a word. */
public enum FailoverObstacle implements Identified {
	// --- the whole cluster ---
	NOT_RUNNING(Reply.NO, "The cluster's resource manager runs on no node.",
			"Read the nodes' logs, then start the cluster software."),
	NO_QUORUM(Reply.NO, "The cluster has no quorum, so it starts nothing.", "Bring the missing nodes back."),
	SPLIT(Reply.NO, "The cluster has split.", "Check the cluster network. Start nothing by hand."),
	FENCING_OFF(Reply.NO, "Fencing is disabled, so services would start while the lost node may still be writing.",
			"Set the cluster property stonith-enabled to true, once the fence devices work."),
	MAINTENANCE(Reply.NO, "The cluster is in maintenance mode, so it starts nothing.",
			"When the work is done, set the cluster property maintenance-mode to false."),
	ALL_STOPPED(Reply.NO, "The cluster is told to stop all resources.",
			"Set the cluster property stop-all-resources to false."),
	NOT_FENCED_YET(Reply.NO, "{node} has not been fenced yet, and recovery waits for that.",
			"If it takes more than a minute, check its fence devices."),

	// --- one node's death ---
	LAST_NODE(Reply.NO, "If {dead} dies, no node is left.", "{advice}"),
	QUORUM_AT_RISK(Reply.NO, "If {dead} dies, quorum is lost: {left} of the {needed} votes that it takes would remain.",
			"{advice}"),
	NO_FENCE_DEVICE(Reply.NO, "If {dead} dies, recovery hangs: no device is set up to fence it.",
			"Add a fence device for it to the design, and apply that."),
	FENCE_DEVICE_DOWN(Reply.NO, "If {dead} dies, recovery hangs: it cannot be fenced without {devices}.",
			"Check that the device answers and accepts the login.| Then enable the device, or run "
					+ "\"pcs resource cleanup {device}\" or \"crm resource cleanup {device}\"."),
	SBD_BROKEN(Reply.NO, "If {dead} dies, it is not fenced safely: {why}.", "{advice}"),
	NO_FENCE_DOMAIN(Reply.NO, "If {dead} dies, it is not fenced: {node} is not in the fence domain.",
			"Check the log of fenced on {node}, then run \"fence_tool join\" there."),
	NO_CURRENT_COPY(Reply.NO, "If {dead} dies, no up-to-date copy of {replica} is left: {state}.", "{advice}"),
	DRBD_QUORUM_AT_RISK(Reply.NO, "If {dead} dies, {replica} loses DRBD quorum: only {left} of its {all} nodes would "
			+ "be connected.", "Reconnect the other nodes of {replica}."),
	UNMANAGED(Reply.NO, "If {dead} dies, {services} would stay down: {resource} is not managed by the cluster.",
			"|When the work is done, run \"pcs resource manage {resource}\" or \"crm resource manage {resource}\", "
					+ "and end its maintenance mode if it has one."),
	FROZEN(Reply.NO, "If {dead} dies, {services} would stay down: it is frozen.",
			"When the work is done, run \"clusvcadm -U {resource}\"."),
	BY_HAND(Reply.NO, "If {dead} dies, {services} would stay down: it runs outside the cluster's control.",
			"{advice}"),
	SUSPENDED(Reply.NO, "If {dead} dies, {node} loses quorum and recovers nothing: cman has suspended it.",
			"Copy the newest cluster.conf to {node}."),
	NO_MANAGER(Reply.NO, "If {dead} dies, {services} would stay down: rgmanager is not running on {node}.",
			"Read its log there, then start it."),
	STORAGE_STOPPED(Reply.NO, "If {dead} dies, {services} would stay down: {resource} is not running on {node}.",
			"Enable {resource}, which starts the storage there."),
	OFFLINE(Reply.NO, "If {dead} dies, {services} would stay down: {node} is offline.",
			"Bring {node} back into the cluster."),
	STANDBY(Reply.NO, "If {dead} dies, {services} would stay down: {node} is in standby.",
			"|When the work is done, run \"pcs node unstandby {uname}\" or \"crm node online {uname}\"."),
	NODE_MAINTENANCE(Reply.NO, "If {dead} dies, {services} would stay down: {node} is in maintenance mode.",
			"|When the work is done, run \"pcs node unmaintenance {uname}\" or \"crm node ready {uname}\"."),
	BAN(Reply.NO, "If {dead} dies, {services} would stay down: a ban or move has left {resource} banned from {node}.",
			"|Run \"pcs resource clear {resource}\" or \"crm resource clear {resource}\"."),
	LOCKED_OUT(Reply.NO, "If {dead} dies, {services} would stay down: DRBD has locked {node} out as outdated.",
			"Reconnect DRBD. It removes its constraint after the resync."),
	CONSTRAINT(Reply.NO, "If {dead} dies, {services} would stay down: {constraint} keeps {resource} off {node}.",
			"Look at that constraint. {advice}"),
	FAIL_COUNT(Reply.NO, "If {dead} dies, {services} would stay down: {resource} has failed too often on {node}.",
			"Fix the cause.| Then run \"pcs resource cleanup {resource}\" or \"crm resource cleanup {resource}\"."),
	NO_PLACE(Reply.NO, "If {dead} dies, {services} would stay down: Pacemaker finds no node that can take over.",
			"Run \"crm_simulate --live-check --show-scores --node-fail {uname}\" on a node, and check constraints, "
					+ "node health and capacity."),

	// --- what is missing ---
	NO_ANSWER(Reply.UNKNOWN, "{node} has not answered.", "Wait, or check the connection to it."),
	NOT_READABLE(Reply.UNKNOWN, "The resource manager runs on {node}, but this user may not query it.",
			"Wait if it is starting. Otherwise log in as root, or allow sudo without a password."),
	PARTLY_KNOWN(Reply.UNKNOWN, "Part of the state of {node} could not be read.", "See the problem about that node."),
	STRANGER(Reply.UNKNOWN, "{node} is not in the design, so it was not asked.", "Add it to the design."),
	STARTING(Reply.UNKNOWN, "Pacemaker has not elected a DC yet.", "Wait a minute."),
	APPLYING(Reply.UNKNOWN, "The answer can change with each step of the apply.", "Wait for the change to end."),
	NOTHING_RUNS(Reply.UNKNOWN, "No service is running, so none can fail over.", "Start the services first."),
	NOT_SIMULATED(Reply.UNKNOWN, "Pacemaker's simulator on {dead} has given no result{why}.",
			"Wait. If it stays that way, check that \"crm_simulate --live-check\" works there for this login."),
	VOTES_UNKNOWN(Reply.UNKNOWN, "No node has reported its quorum votes.",
	"Check that votequorum is the quorum provider."),
	FENCING_FAILED(Reply.UNKNOWN, "The last attempt to fence {dead} failed, and none has worked since.",
			"Repair and test its fence devices. Then run \"stonith_admin --cleanup --history {uname}\"."),
	FENCE_LEVELS_UNKNOWN(Reply.UNKNOWN, "Fencing {dead} may depend on {devices}.",
			"Repair the device, or check which fencing levels match that node."),
	DRBD_UNKNOWN(Reply.UNKNOWN, "Not every node reports the state of {replica}.",
			"Check that DRBD is up on its nodes."),
	DRBD_QUORUM_UNKNOWN(Reply.UNKNOWN, "If {dead} dies, {replica} may lose DRBD quorum: only {left} of its {all} "
			+ "nodes would be connected.", "Reconnect the other nodes of {replica}."),
	NO_PROMOTION_SCORE(Reply.UNKNOWN, "If {dead} dies, {services} may stay down: no other copy of {resource} can be "
			+ "promoted now, though its agent may choose one then.", "Check that its replicas are in sync."),
	IMPAIRED(Reply.UNKNOWN, "If {dead} dies, its services may not work on another node: {problem}.",
			"Repair that first."),
	JOB_RUNNING(Reply.UNKNOWN, "The answer can change with each step of the job.", "Wait for the job to end."),
	REPLICAS_STALE(Reply.NO, "If {dead} dies, {services} would stay down: no other copy of {resource} is current.",
			"Reconnect its replicas."),
	NO_PRIMARY(Reply.NO, "{resource} is down already: it is promoted on no node.", "See the problem about it."),
	STALE_PROMOTED(Reply.NO,
			"If {dead} dies, {resource} would lose writes: its stale copy on {node} would be promoted.",
			"Repair that replica, or put {node} in standby."),
	NOT_READY(Reply.NO, "If {dead} dies, {services} would stay down: {node} is not ready to start {resource}.",
			"See the problem about that node."),
	FIRST_CHOICE_NOT_READY(Reply.UNKNOWN,
			"If {dead} dies, {services} may stay down: {node} comes first, and is not ready to start {resource}.",
			"See the problem about that node."),
	FENCE_DEVICE_SILENT(Reply.UNKNOWN, "If {dead} dies, recovery may hang: {device} has not answered in time.",
			"Check that the device answers and accepts the login."),
	NO_REAL_FENCING(Reply.NO, "If {dead} dies, it is not really fenced: {agents} cannot switch off a node that hangs.",
			"Use a device that cuts its power, such as a BMC or PDU."),
	FENCE_AGENT_UNKNOWN(Reply.UNKNOWN, "Fencing {dead} depends on {agents}, of which nothing is known.",
			"Only a fence test shows whether it works."),
	START_SILENT(Reply.UNKNOWN, "If {dead} dies, {services} may stay down: {node} has not told whether it could start "
			+ "them{why}.", "Look at that on {node}."),
	NOT_ASKED_YET(Reply.UNKNOWN, "The readiness check of {node} has not ended yet.", "Wait a few seconds."),
	UNSERVED(Reply.NO, "{resource} is down already: it does not answer clients.", "See the problem about it."),
	UNSERVED_YET(Reply.UNKNOWN, "{resource} has only just started, and does not answer clients yet.",
			"Wait a few minutes."),
	PORT_UNSERVED(Reply.UNKNOWN, "{resource} may be down already: it answers on only some of its ports.",
			"See the problem about it."),
	UNREACHED(Reply.UNKNOWN, "{resource} may be down already: at its last check, only its own node could connect.",
			"See the problem about it."),
	UNCONFIRMED(Reply.UNKNOWN, "{resource} may be down already: it has failed its own check, and not passed it since.",
			"See the problem about it."),
	FILTERED(Reply.UNKNOWN, "{resource} may be down already: the firewall admits its clients only on another NIC.",
			"See the problem about it."),
	FAILED_WITHOUT(Reply.NO, "If {dead} dies, {services} would go down: it did not answer without that node on {day}.",
			"Repair what it needs from {node}. Then try a standby of that node, or a drill, to see that it answers."),
	FAILED_ON_STANDBY(Reply.NO, "If {dead} dies, {services} would stay down: it did not answer on {node} on {day}.",
			"Repair that on {node}. Then move the service there, or run a drill, to see that it answers.");

	private final Reply reply;
	private final String says;
	private final String look;

	FailoverObstacle(Reply reply, String says, String look) {
		this.reply = reply;
		this.says = says;
		this.look = look;
	}


	public Reply reply() {
		return reply;
	}

	/** What it says, with its placeholders in braces. */
	public String template() {
		return says;
	}

	/**
	 * @param dead  the nodes whose death it is about; empty for all
	 * @param words pairs of a name and what stands for it
	 */
	Reason reason(ActionAdvice advice, List<String> dead, String... words) {
		Map<String, String> named = new HashMap<>();
		int last = dead.size() - 1;
		named.put("dead", VisibleText.of(last < 1 ? String.join("", dead)
				: String.join(", ", dead.subList(0, last)) + " or " + dead.get(last)));
		for (int i = 0; i + 1 < words.length; i += 2) {
			named.put(words[i], VisibleText.of(words[i + 1]));
		}
		List<AdvisedAction> actions = advice.of(this, named);
		return new Reason(this, List.copyOf(dead), Concern.filled(says, named), Concern.advice(look, named, actions),
				List.of(), Map.copyOf(named)).advising(actions);
	}
}
