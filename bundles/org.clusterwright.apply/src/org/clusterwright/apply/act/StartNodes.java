package org.clusterwright.apply.act;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.guard.AwaitCopies;
import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.ReplicasAreReady;
import org.clusterwright.apply.guard.ServicesRemain;
import org.clusterwright.apply.guard.VersionCanJoin;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepTransition;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;

/** Starts the cluster on nodes. One is back only when it could take over. */
public record StartNodes(PredictedCluster forecast) {
	private static final Duration JOIN = Duration.ofMinutes(5);

	/** Pacemaker starts only when corosync has this many nodes, so that it fences none for being late. */
	public void add(StepBuilder step, List<String> nodes, int members) {
		Draft draft = forecast.draft();
		if (!forecast.isStopped() && draft.state().quorateMonitor().isPresent()) {
			nodes.forEach(node -> step.requires(new VersionCanJoin(draft, node)));
		}
		addCorosync(step, nodes, members);
		addPacemaker(step, nodes);
	}

	/** By the file that the nodes start with, which is the design's only if an apply installs it. */
	boolean hasQuorumDevice() {
		Draft draft = forecast.draft();
		if (!forecast.live().isAsFound() && draft.design().manages(ManagedPart.COROSYNC)) {
			return QuorumDevice.of(draft.cluster()).isPresent();
		}
		return draft.state().nodes().stream().flatMap(node -> node.file(CmapSettings.PATH).stream())
				.map(CmapSettings::parse).anyMatch(CmapSettings::hasQuorumDevice);
	}

	void addCorosync(StepBuilder step, List<String> nodes, int members) {
		nodes.forEach(node -> AttachCopy.guardStart(forecast, step, node));
		step.run(Risk.MEMBERSHIP, nodes, "systemctl start corosync" + (hasQuorumDevice() ? " corosync-qdevice" : ""))
				.await(nodes,
				"[ \"$(corosync-cmapctl runtime. | grep -c 'members.*status.* = joined')\" -ge " + members + " ]",
				"corosync has " + members + (members == 1 ? " node" : " nodes"), JOIN)
				.leadsTo(new StepTransition.Joined(nodes));
	}

	void addPacemaker(StepBuilder step, List<String> nodes) {
		nodes.forEach(forecast::noteReturn);
		step.run(Risk.MEMBERSHIP, nodes, "systemctl start pacemaker").await(nodes, ClusterMonitor.COMMAND
				+ " | grep \"<node name=.$(crm_node -n). .*online=.true.*pending=.false\"",
				"Pacemaker has the node online", JOIN);
	}

	/**
	 * Lets a node that was taken out join, ends its standby, and waits for its copies.
	 *
	 * @param isUpdated whether it has other programs than before
	 * @param checks    adds what else the caller asks of the node
	 */
	public void addReturn(StepBuilder step, String name, boolean isUpdated, Runnable checks) throws IOException {
		Draft draft = forecast.draft();
		List<String> node = List.of(name);
		List<String> others = draft.members().stream()
				.filter(other -> !other.equals(name) && (forecast.hasReturned(other) || !draft.isOut(other))).toList();
		add(step, node, others.size() + 1);
		step.add(Marks.clear(node, Marks.OUT));
		Standby standby = new Standby(forecast, name, draft.uname(name));
		if (standby.isOperators()) {
			step.note("It stays in the standby that an operator has set.");
			return;
		}
		if (isUpdated) {
			ReadyToStart.addBeforeReturn(forecast, step, name);
		}
		int first = step.actionCount();
		standby.addEnd(step);
		step.add(new SettleWait(name));
		MovingServices failbacks = MovingServices.of(forecastReturn(step, name)).orAnyInDrill();
		awaitCopies(step, name);
		checks.run();
		if (forecast.isPossible() && forecast.monitor().isPresent()) {
			for (String other : draft.unames(others)) {
				step.requires(ServicesRemain.asForecast(forecast, other));
			}
		}
		// A service may fail back at once, or when its copy has caught up.
		step.join(first, actions -> new Takeover(forecast, actions, failbacks, Set.of(), Takeover.Undo.NOTHING));
		step.add(Marks.clear(node, Marks.STANDBY));
	}

	/** Whether a node that joins has anything to catch up on. */
	public boolean hasCopies() {
		return new DrbdCopies(forecast.draft()).isUsed() || hasReplicas();
	}

	private boolean hasReplicas() {
		Set<String> drbd = DrbdCopies.agents(forecast.cib()).keySet();
		return forecast.cib().configuration().all("primitive").filter(primitive -> !drbd.contains(primitive.id()))
				.map(CibElement::topResource)
				.anyMatch(top -> top.tag().equals("master") || top.pair("meta_attributes", "promotable").isPresent());
	}

	/** Waits for DRBD, and for databases that replicate by themselves. */
	public void awaitCopies(StepBuilder step, String name) {
		Draft draft = forecast.draft();
		if (draft.isOffline()) {
			draft.previous().ifPresent(old -> old.cluster().replication().resources().stream()
					.filter(resource -> old.node(name).filter(resource::isOn).isPresent())
					.forEach(resource -> step.add(AwaitSync.of(List.of(name), resource))));
		} else if (new DrbdCopies(draft).isUsed()) {
			step.add(new AwaitCopies(name, draft.members().stream().filter(other -> !other.equals(name)).toList(),
					expectedCopies(draft.uname(name)))).note("Waits until DRBD is in sync.");
		}
		if (hasReplicas()) {
			step.requires(new ReplicasAreReady(draft.uname(name)));
		}
		step.add(new SettleWait(name));
	}

	private Set<String> expectedCopies(String uname) {
		Map<String, CibElement> ids = forecast.cib().configuration().byId();
		return DrbdCopies.agents(forecast.cib()).entrySet().stream().filter(agent -> {
			String clone = ids.get(agent.getKey()).topResource().id();
			return !CibEdits.isBanned(forecast.cib(), clone, uname) && forecast.monitor().stream()
					.flatMap(monitor -> monitor.report().bans().stream()).noneMatch(ban -> !ban.promotedOnly()
							&& ban.resource().equals(clone) && ban.node().equals(uname));
		}).map(Map.Entry::getValue).collect(Collectors.toSet());
	}

	/** Adds what Pacemaker does once a node has joined and is in sync, and returns that. */
	public List<ResourceChange> forecastReturn(StepBuilder step, String name) throws IOException {
		Draft draft = forecast.draft();
		String uname = draft.uname(name);
		boolean isAway = draft.node(name).hasMark(Marks.STANDBY)
				|| draft.state().quorateMonitor().filter(monitor -> !monitor.online().contains(uname)).isPresent();
		if (isAway || !new DrbdCopies(draft).faults().isEmpty()) {
			forecast.note(cib -> CibEdits.withNodeInSync(cib, uname));
		}
		// An instance starts without a promotion score, and earns at most that of the one which has taken over.
		Map<String, String> scores = new HashMap<>(CibEdits.promotionScores(forecast.cib(), uname::equals));
		CibEdits.promotionScores(forecast.cib(), other -> !other.equals(uname)).forEach((score, best) -> {
			if (scores.containsKey(score) ? Integer.parseInt(scores.get(score)) > Integer.parseInt(best) : isAway) {
				scores.put(score, best);
			}
		});
		Optional<ClusterMonitor> whileAway = forecast.monitor();
		List<ResourceChange> changes = new ArrayList<>();
		Consumer<Impact> judge = impact -> {
			changes.addAll(impact.outcome().changes());
			step.causes(impact.noticed());
			impact.guardFailback(whileAway.orElseThrow(), false);
		};
		Impact.of(forecast, cib -> CibEdits.withPromotionScores(cib, uname, Map.of()), "--node-up", uname)
				.ifPresent(judge);
		if (!scores.isEmpty()) {
			Impact.of(forecast, cib -> CibEdits.withPromotionScores(cib, uname, scores)).ifPresent(judge);
		}
		return changes;
	}
}
