package org.clusterwright.status.readers;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The votes of a partition, from {@code corosync-quorumtool -s} or {@code cman_tool status}.
 *
 * @param votes       by node ID; cman tells only the node's own
 * @param deviceLost  a quorum device is registered, but does not vote
 */
public record VoteCount(long total, long needed, long expected, Map<Long, Long> votes, boolean tieBreaker,
		boolean deviceLost) {
	private static final Pattern FIELD = Pattern.compile("(?m)^([A-Za-z ]{1,20}): {1,20}(\\d{1,10})\\b");
	private static final Pattern NODE = Pattern.compile("(?m)^ {0,20}(\\d{1,10}) {1,20}(\\d{1,9}) ");

	public static Optional<VoteCount> of(String text) {
		Map<String, Long> fields = new HashMap<>();
		for (Matcher field = FIELD.matcher(text); field.find();) {
			fields.put(field.group(1), Long.valueOf(field.group(2)));
		}
		if (!fields.keySet().containsAll(List.of("Total votes", "Quorum", "Expected votes"))) {
			return Optional.empty();
		}
		Map<Long, Long> votes = new HashMap<>();
		for (Matcher node = NODE.matcher(text); node.find();) {
			votes.put(Long.valueOf(node.group(1)), Long.valueOf(node.group(2)));
		}
		if (fields.containsKey("Node votes") && fields.containsKey("Node ID")) {
			votes.put(fields.get("Node ID"), fields.get("Node votes"));
		}
		// corosync lists the quorum device as node 0.
		boolean deviceLost = Long.valueOf(0).equals(votes.remove(0L));
		return Optional.of(new VoteCount(fields.get("Total votes"), fields.get("Quorum"), fields.get("Expected votes"),
				votes, text.contains("AutoTieBreaker"), deviceLost));
	}

	/**
	 * A count that shows that the others lose quorum without a node.
	 *
	 * @param survivors their counts. Each has its own connection to the quorum device.
	 * @param own       stands in if none of them has told of the node
	 * @param deciding  the value of {@code auto_tie_breaker_node}
	 */
	public static Optional<VoteCount> shortWithout(long node, List<VoteCount> survivors, Optional<VoteCount> own,
			String deciding) {
		List<VoteCount> counts = survivors.stream().filter(count -> count.votes.containsKey(node)).toList();
		return (counts.isEmpty() ? own.stream() : counts.stream()).filter(count -> !count.survives(node, deciding))
				.findFirst();
	}

	public long without(long node) {
		return total - votes.getOrDefault(node, 1L);
	}

	/**
	 * Whether the others keep quorum, as {@code are_we_quorate} in corosync's votequorum.c decides it.
	 *
	 * @param deciding the value of {@code auto_tie_breaker_node}
	 */
	private boolean survives(long node, String deciding) {
		if (without(node) >= needed) {
			return true;
		}
		Stream<Long> order = switch (deciding) {
			case "", "lowest" -> votes.keySet().stream().sorted();
			case "highest" -> votes.keySet().stream().sorted().toList().reversed().stream();
			default -> Stream.of(deciding.split("\\s+")).filter(id -> id.matches("\\d{1,10}")).map(Long::valueOf);
		};
		return tieBreaker && without(node) == expected / 2
				&& order.filter(votes::containsKey).findFirst().filter(id -> id != node).isPresent();
	}
}
