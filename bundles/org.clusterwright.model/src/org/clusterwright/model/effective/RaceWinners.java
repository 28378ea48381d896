package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Drbd;

/**
 * Which node keeps the dual-primary resources when only their replication link fails.
 * <p>
 * Both nodes then call the fence-peer handler for each resource. The first call locks the other node out of that
 * resource alone. The loser's I/O stays frozen, so that what uses it cannot be stopped, and the node is fenced. If each
 * node loses one resource, both are fenced. So the handlers of all nodes but one wait first.
 */
public final class RaceWinners {
	/** The parameter of the drbd block. */
	public static final String KEY = "race-winner";

	private static final String HOST = "[A-Za-z0-9_.-]+";
	// The handler waits for this option only while the peer is alive, so a takeover from a dead node is no slower.
	private static final String WAIT = " $([ $(uname -n) = %s ] || echo --net-hickup %d)";
	private static final Pattern ANY_WAIT = Pattern
			.compile(" \\$\\(\\[ \\$\\(uname -n\\) = (" + HOST + ") \\] \\|\\| echo --net-hickup [0-9]+\\)$");
	private static final Pattern ENDS_WITH_SCRIPT = Pattern
			.compile("crm-fence-peer(?:\\.9)?\\.sh(?: +[A-Za-z0-9_.,:=/-]+)*+$");
	private static final String HANDLERS = "handlers";
	private static final String FENCE_PEER = "fence-peer";

	private final Replication replication;

	private RaceWinners(Replication replication) {
		this.replication = replication;
	}

	public static RaceWinners of(Replication replication) {
		return new RaceWinners(replication);
	}

	/** A handler's command without the wait that this class adds to it. */
	public static String withoutWait(String command) {
		return ANY_WAIT.matcher(command).replaceFirst("");
	}

	/** The node whose handler does not wait. It is read from the command, which is all that an import has. */
	private Optional<EffectiveNode> winner(ReplicatedResource resource) {
		return handler(resource).flatMap(command -> ANY_WAIT.matcher(command.value()).results().findFirst())
				.flatMap(wait -> resource.hosts().stream().filter(h -> h.name().value().equals(wait.group(1)))
						.findFirst())
				.map(ReplicaHost::node);
	}

	/** The groups of two or more resources on the same two nodes that do not all have the same winner. */
	public List<List<ReplicatedResource>> undecided() {
		Map<List<String>, List<ReplicatedResource>> byHosts = new LinkedHashMap<>();
		replication.resources().stream().filter(this::races).forEach(resource -> byHosts.computeIfAbsent(
				resource.hosts().stream().map(h -> h.node().name().value()).sorted().toList(),
				_ -> new ArrayList<>()).add(resource));
		return byHosts.values().stream().filter(group -> group.size() > 1 && !hasOneWinner(group)).toList();
	}

	/** The node that wins this resource, and all others that it shares with the same peer. */
	public Optional<EffectiveNode> certainWinner(ReplicatedResource resource) {
		return winner(resource).filter(_ -> undecided().stream().noneMatch(group -> group.contains(resource)));
	}

	private boolean hasOneWinner(List<ReplicatedResource> group) {
		Optional<EffectiveNode> first = winner(group.getFirst());
		return first.isPresent() && group.stream().allMatch(resource -> winner(resource).orElse(null) == first.get());
	}

	/** Gives each racing resource a handler that waits unless it runs on the winner. */
	void complete(Drbd drbd) {
		List<Effective<String>> winners = Settings.list(drbd, KEY);
		for (ReplicatedResource resource : replication.resources()) {
			if (winners.isEmpty() || !races(resource)) {
				continue;
			}
			winners.stream().flatMap(winner -> waitingHandler(resource, drbd, winner).stream()).findFirst()
					.ifPresent(command -> resource.options().replace(HANDLERS, DrbdOption.of(FENCE_PEER, command)));
		}
	}

	/** Absent if the winner is no host of the resource, or if an option cannot be appended to its handler. */
	private Optional<Effective<String>> waitingHandler(ReplicatedResource resource, Drbd drbd,
			Effective<String> winner) {
		Effective<String> handler = handler(resource).orElseThrow();
		String plain = withoutWait(handler.value());
		boolean isOwn = resource.options().find(HANDLERS, FENCE_PEER).isPresent();
		return resource.hosts().stream().filter(host -> host.node().name().value().equals(winner.value()))
				.map(host -> host.name().value()).filter(name -> name.matches(HOST)).findFirst()
				.filter(_ -> ENDS_WITH_SCRIPT.matcher(plain).find())
				.map(name -> plain + WAIT.formatted(name, waitSeconds(resource)))
				.map(command -> isOwn ? handler.map(_ -> command)
						: Effective.derived(command, drbd, KEY + " lets the handler of " + winner.value() + " go first",
								winner.origin(), handler.origin()));
	}

	/** The winner may notice the loss up to ping-int + ping-timeout later. As much again is for its handler. */
	private long waitSeconds(ReplicatedResource resource) {
		long tenths = number(resource, "ping-int") * 10 + number(resource, "ping-timeout");
		return Math.max(20, Math.ceilDiv(2 * tenths, 10));
	}

	private long number(ReplicatedResource resource, String name) {
		return replication.statedOption(resource, "net", name).map(Effective::value)
				.filter(v -> v.matches("[0-9]{1,9}"))
				.map(Long::parseLong).orElse(0L);
	}

	/** Other handlers fence the peer as a whole, so they have one race for all resources. */
	private boolean races(ReplicatedResource resource) {
		return resource.hosts().size() == 2 && replication.isDualPrimary(resource)
				&& handler(resource).filter(command -> command.value().contains("crm-fence-peer")).isPresent();
	}

	private Optional<Effective<String>> handler(ReplicatedResource resource) {
		return replication.statedOption(resource, HANDLERS, FENCE_PEER);
	}
}
