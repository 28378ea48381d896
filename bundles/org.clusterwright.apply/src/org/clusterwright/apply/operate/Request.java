package org.clusterwright.apply.operate;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.job.FolderUpdate;
import org.clusterwright.apply.job.Job;
import org.clusterwright.status.AdvisedAction;

/**
 * What an operator asks for.
 *
 * @param subject a service, guest or resource; the DRBD resource of a split brain; empty for a node or the cluster
 * @param node    the node to act on, to move to, or whose copy to discard; may be empty
 * @param command what an update runs in place of the package manager; or empty
 * @param without the nodes and fence devices that a job is to go without
 * @param folder  what an update takes its packages from, in place of the repositories
 */
public record Request(Kind kind, String subject, String node, String command, List<String> without,
		DrillScope drill, Optional<FolderUpdate> folder) {
	public enum Kind {
		MOVE, STANDBY, UNSTANDBY, MAINTENANCE_ON, MAINTENANCE_OFF, ENABLE, DISABLE, CLEANUP, CLEAR, CHECK_FENCING,
		SPLIT_BRAIN, RESTART, BAN, UPDATE, REBOOT, STOP, START, FENCE, CONFIRM_FENCED, CRASH, DRILL;

		/** Whether it takes apply's lock and steps, and goes into the journal. */
		public boolean isJob() {
			return Stream.of(Job.Kind.values()).anyMatch(job -> job.name().equals(name()));
		}

		/** Whether the name that is typed after it is a node's. */
		public boolean isForNode() {
			return this == STANDBY || this == UNSTANDBY || isJob();
		}

		/** As it is typed. */
		public String word() {
			return name().toLowerCase(Locale.ROOT).replace("maintenance_", "maintenance ").replace('_', '-');
		}
	}

	public Request(Kind kind, String subject, String node, String command, List<String> without, DrillScope drill) {
		this(kind, subject, node, command, without, drill, Optional.empty());
	}

	public Request(Kind kind, String subject, String node, String command, List<String> without) {
		this(kind, subject, node, command, without, DrillScope.USUAL);
	}

	public Request(Kind kind, String subject, String node) {
		this(kind, subject, node, "", List.of());
	}

	/** The same update, with the packages of a collected folder in place of the repositories or a command. */
	public Request from(FolderUpdate update) {
		return new Request(kind, subject, node, "", without, drill, Optional.of(update));
	}

	public static Request drill(DrillScope scope) {
		return new Request(Kind.DRILL, "", "", "", List.of(), scope);
	}

	/** Empty unless it is an operator's action. Its options are left out: only the operator gives consent. */
	public static Optional<Request> of(AdvisedAction advised) {
		return of(advised.verb(), advised.words());
	}

	/** @param arguments what follows the cluster in an advised command */
	public static Optional<Request> of(String verb, List<String> arguments) {
		List<String> words = arguments.stream().takeWhile(word -> !word.startsWith("--")).toList();
		for (Kind kind : Kind.values()) {
			List<String> own = List.of(kind.word().split(" "));
			if (verb.equals("operate") && Collections.indexOfSubList(words, own) == 0) {
				if (kind == Kind.DRILL) {
					return Optional.of(drill(new DrillScope(arguments.contains(DrillScope.MOVES_ONLY), "")));
				}
				String first = words.stream().skip(own.size()).findFirst().orElse("");
				String second = words.stream().skip(own.size() + 1L).findFirst().orElse("");
				return Optional.of(kind.isForNode() ? new Request(kind, "", first) : new Request(kind, first, second));
			}
		}
		return Optional.empty();
	}

	Optional<Job> job() {
		return Optional.of(kind).filter(Kind::isJob)
				.map(job -> new Job(Job.Kind.valueOf(job.name()), node, command, without, drill, folder));
	}

	/** As the history has an action. */
	String words() {
		return String.join(" ", Stream.of(kind.word(), subject, node).filter(word -> !word.isEmpty()).toList());
	}

	public String title() {
		String what = !subject.isEmpty() ? subject : node.isEmpty() ? "the cluster" : node;
		return switch (kind) {
		case MOVE -> "Move " + subject + (node.isEmpty() ? "" : " to " + node);
		case STANDBY -> "Put " + what + " in standby";
		case UNSTANDBY -> "Take " + what + " out of standby";
		case MAINTENANCE_ON -> "Put " + what + " in maintenance mode";
		case MAINTENANCE_OFF -> "Take " + what + " out of maintenance mode";
		case RESTART -> "Restart " + what;
			case BAN -> "Ban " + subject + (node.isEmpty() ? "" : " from " + node);
			case UPDATE -> "Update and reboot " + (node.isEmpty() ? "one node at a time" : node);
			case REBOOT -> "Reboot " + what;
			case STOP -> "Stop the cluster" + (node.isEmpty() ? "" : " on " + node);
			case START -> "Start the cluster" + (node.isEmpty() ? "" : " on " + node);
			case FENCE -> "Fence " + what;
			case CONFIRM_FENCED -> "Confirm that " + what + " is off";
			case CRASH -> "Crash " + what + " to test fencing and failover";
			case DRILL -> "Try every service on every node" + (drill.isMovesOnly() ? "" : ", and fence each node");
			case ENABLE -> "Enable " + what;
		case DISABLE -> "Disable " + what;
		case CLEANUP -> "Clean up the failures of " + what;
		case CLEAR -> "Clear the moves and bans of " + what;
		case CHECK_FENCING -> subject.isEmpty() ? "Check the fence devices" : "Check the fence device " + subject;
		case SPLIT_BRAIN -> "Recover " + subject + " from a split brain"
				+ (node.isEmpty() ? "" : ", discarding the changes on " + node);
		};
	}
}
