package org.clusterwright.apply.drift;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.WordList;

/** Lists what operators have set, and finds the holds that leave a service nowhere to go. */
final class HoldCheck {
	private final ClusterState state;
	private final LiveCib live;
	private final List<Hold> holds;
	private final DriftFindings findings;
	/** For each hold that is a problem, what it does. */
	private final Map<Hold, Set<String>> effects = new HashMap<>();

	HoldCheck(ClusterState state, LiveCib live, DriftFindings findings) {
		this.state = state;
		this.live = live;
		this.findings = findings;
		holds = live.holds();
	}

	/** @param failover empty if no node can simulate */
	void find(Optional<FailoverSimulation> failover) throws IOException {
		if (holds.isEmpty()) {
			return;
		}
		String unknown = "Whether the holds leave each service somewhere to go is unknown";
		if (failover.isEmpty()) {
			findings.unchecked(unknown + ", because Pacemaker cannot be asked.");
		} else {
			try {
				judge(failover.get());
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				findings.unchecked(unknown + ": " + e.getMessage());
			}
		}
		for (Hold hold : holds) {
			Set<String> effect = effects.getOrDefault(hold, Set.of());
			String title = hold.sentence() + (effect.isEmpty() ? "" : ", so " + String.join(", and ", effect));
			findings.add(new Item(Kind.HOLD, id(hold), title, "", !effect.isEmpty(), Cause.CLUSTER,
					"To end it, " + action(hold).map(words -> "use " + new AdvisedCommand("operate",
							AdvisedCommand.DESIGN, words).forPractice(state.isSimulated()).quoted() + ", or ")
							.orElse("") + "run on a node: "
							+ CibCommand.endByHand(hold, live.live()),
					action(hold).orElse(List.of())));
		}
	}

	/** Such as {@code ban:cli-ban-db-on-node2}. */
	private static String id(Hold hold) {
		return hold.kind().name().toLowerCase(Locale.ROOT) + ":" + hold.id();
	}

	private void judge(FailoverSimulation failover) throws IOException {
		Set<String> stopped = judge(failover, Optional.empty(), disabledOnPurpose());
		for (String node : failover.hosts()) {
			judge(failover, Optional.of(node), stopped);
		}
	}

	/** To disable a resource is meant to stop it, and what is in it. */
	private Set<String> disabledOnPurpose() {
		Map<String, CibElement> ids = live.live().configuration().byId();
		return holds.stream().filter(hold -> hold.kind() == Hold.Kind.DISABLED).map(hold -> ids.get(hold.subject()))
				.filter(Objects::nonNull).flatMap(resource -> resource.all("primitive")).map(CibElement::id)
				.collect(Collectors.toSet());
	}

	/**
	 * Finds holds that must end for everything to run that would run without any.
	 *
	 * @return the primitives that do not run with the holds, and those that were to be ignored
	 */
	private Set<String> judge(FailoverSimulation failover, Optional<String> failed, Set<String> ignored)
			throws IOException {
		Set<String> down = failover.down(List.of(), failed);
		down.addAll(ignored);
		Set<String> lost = new HashSet<>(down);
		lost.removeAll(ignored);
		if (!lost.isEmpty()) {
			lost.removeAll(failover.down(holds, failed));
		}
		List<Hold> ended = new ArrayList<>(holds);
		for (Hold hold : lost.isEmpty() ? List.<Hold>of() : holds) {
			ended.remove(hold);
			Set<String> stranded = new HashSet<>(lost);
			if (!ended.isEmpty()) {
				stranded.retainAll(failover.down(ended, failed));
			}
			if (!stranded.isEmpty()) {
				ended.add(hold);
				effects.computeIfAbsent(hold, _ -> new LinkedHashSet<>()).add(effect(stranded, failed));
			}
		}
		return down;
	}

	private String effect(Set<String> primitives, Optional<String> failed) {
		Map<String, CibElement> ids = live.live().configuration().byId();
		List<String> services = primitives.stream().map(id -> live.serviceName(ids.get(id).topResource().id()))
				.distinct().sorted().toList();
		return WordList.of(services) + (services.size() == 1 ? " has" : " have")
				+ failed.map(node -> " nowhere to go if " + node + " fails").orElse(" nowhere to run");
	}

	private static Optional<List<String>> action(Hold hold) {
		if (hold.subject().equals("cluster")) {
			return Optional.of(List.of("maintenance", "off"))
					.filter(_ -> hold.setting().startsWith("maintenance-mode"));
		}
		return Optional.ofNullable(switch (hold.kind()) {
			case STANDBY -> List.of("unstandby", hold.subject());
			case MAINTENANCE, UNMANAGED -> List.of("maintenance", "off", hold.subject());
			case DISABLED -> List.of("enable", hold.subject());
			case BAN, MOVE -> List.of("clear", hold.subject());
			case UNMONITORED -> null;
		});
	}
}
