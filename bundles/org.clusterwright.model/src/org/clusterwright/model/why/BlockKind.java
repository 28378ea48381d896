package org.clusterwright.model.why;

import java.util.Locale;

/**
 * Where an explanation can end, the most telling first.
 * In the texts, %1$s is the resource, %2$s the node and %3$s the detail. In the action, %3$s is the target.
 * In the advice, %1$s is the constraint.
 */
public enum BlockKind {
	NO_QUORUM("the cluster has no quorum", "start", "Bring the missing nodes back."),
	UNFENCED("%2$s is lost and has not been fenced", "check-fencing", "Find out why fencing has not finished."),
	NO_FENCE_DEVICE("fencing is enabled but has no device, so the cluster starts nothing", "", "Add a fence device."),
	ALL_STOPPED("stop-all-resources is set", "", "Finish the stop or the apply that has set it, or unset it."),
	MAINTENANCE("the cluster is in maintenance mode", "maintenance off", "End that when the work is done."),
	DISABLED("%1$s is disabled", "enable %1$s", "Enable it, unless that was done on purpose."),
	KEPT_UNPROMOTED("%1$s has target-role=%3$s", "enable %1$s", "Enable it, unless that was done on purpose."),
	UNMANAGED("%1$s is not managed by the cluster", "maintenance off %1$s", "End that when the work is done."),
	ORDER_LOOP("%3$s", "", "Remove or reverse an order of that loop."),
	TICKET("%1$s needs the ticket %3$s", "", "Grant or activate it, but only if no other site has it."),
	FAILED("%1$s %3$s", "cleanup %1$s", "Find the cause in the logs and fix it. Then clean up the failure."),
	BAN_AFTER_FAILURE("a ban that a failed start has left keeps %1$s %3$s", "cleanup %1$s",
			"Repair that node. Then clean up, which ends the ban."),
	STANDBY("%2$s is in standby", "unstandby %2$s", "Take the node out of standby when it is ready."),
	NODE_MAINTENANCE("%2$s is in maintenance mode", "maintenance off %2$s", "End that when the work is done."),
	BAN("a ban or move keeps %1$s %3$s", "clear %1$s", "Clear the constraint if you no longer need it."),
	LOCKED_OUT("DRBD has locked %2$s out of %1$s, because that copy has missed writes", "",
			"Reconnect DRBD, and wait for the resync. Removing the constraint would serve old data."),
	LEFTOVER_BAN("a leftover ban of DRBD keeps %1$s %3$s, although its agent calls that copy current", "",
			"If \"drbdadm status\" there shows it connected and UpToDate, run \"pcs constraint remove %1$s\" or "
					+ "\"crm configure delete %1$s\"."),
	ATTRIBUTE("a rule keeps %1$s %3$s", "", "Fix what the node attribute reports, or change the rule."),
	UNHEALTHY("%2$s counts as unhealthy: %3$s", "", "Repair what that attribute measures."),
	AWAITS_COMMITS("the agent of %1$s bootstraps Galera only when every node has reported its last commit, and none is "
			+ "known of %3$s", "", "Let it start on those nodes. A bootstrap without them can lose the last commits."),
	PROMOTION_SCORE("the agent of %1$s does not offer %2$s for promotion: %3$s", "",
			"Its log says why. Bring back the last primary, or let this copy catch up; forcing it can lose data."),
	FULL("%2$s has no capacity for %1$s, which needs %3$s", "",
			"Move or stop another resource, or correct the utilization."),
	OFFLINE("%2$s is offline", "start %2$s", "Start it when the machine is ready."),
	CHANGING("%2$s is %3$s", "", "Wait for that."),
	SHUTDOWN_LOCK("shutdown-lock keeps %1$s for %2$s", "start %2$s", "Bring that node back."),
	DATE("a time-based rule keeps %1$s %3$s", "", "Wait until the rule allows it, or change the rule."),
	APART("%1$s must not be with %3$s", "", "Move one of them, or change the constraint."),
	LIMIT("%1$s has %3$s", "", "Raise that limit if you want more instances."),
	LOCATION("a constraint keeps %1$s %3$s", "", "If you did not intend that, change the constraint."),
	NOT_ADMITTED("no constraint admits %1$s to %2$s, as %3$s demands", "", "Add a location constraint."),
	TOGETHER("%1$s goes with %3$s", "", "Move the resource that it is colocated with."),
	MOVED("a move has left %1$s tied to %2$s", "clear %1$s", "Clear the constraint if you no longer need it."),
	PREFERENCE("%1$s %3$s", "", "If you did not intend that, change the score."),
	STICKINESS("%1$s stays where it is, with a stickiness of %3$s", "move %1$s %3$s", "Move it, if you want to.");

	final String says;
	final String action;
	final String advice;

	BlockKind(String says, String action, String advice) {
		this.says = says;
		this.action = action;
		this.advice = advice;
	}

	public String id() {
		// Scripts know these by the name of their wider kind.
		BlockKind known = switch (this) {
		case LEFTOVER_BAN -> LOCKED_OUT;
		case BAN_AFTER_FAILURE -> BAN;
		case AWAITS_COMMITS -> PROMOTION_SCORE;
		default -> this;
		};
		return known.name().toLowerCase(Locale.ROOT).replace('_', '-');
	}
}
