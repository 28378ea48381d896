package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.QuorumRemains;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.runbook.FenceCommand;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/**
 * Has the cluster fence a node, or tells it that a person has. The node may be a remote one, and is not among those
 * that were asked.
 */
public final class FenceNode {
	private final PredictedCluster forecast;
	private final Draft draft;
	private final String name;
	private final ClusterMonitor monitor;
	private final CrmMon.Node node;
	private final List<String> speaker;

	public FenceNode(PredictedCluster forecast, String name) throws Refusal {
		this.forecast = forecast;
		this.name = name;
		draft = forecast.draft();
		String uname = draft.design().node(name).isPresent() ? draft.uname(name) : name;
		monitor = draft.state().quorateMonitor().orElseThrow(() -> new Refusal(RefusalCode.NOT_RUNNING, "No other node "
				+ "runs the cluster with quorum, so none would act on it. First use " + operate("start") + "."));
		node = monitor.report().node(uname)
				.orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME, "The cluster does not know " + uname + "."));
		speaker = List.of(draft.state().speaker().orElseThrow().name());
	}

	/** Under either of its names. */
	static Optional<String> property(CibElement cib, String property) {
		return FencingProperties.value(cib.configuration().section("crm_config").all("nvpair").collect(
				Collectors.toMap(pair -> pair.get("name"), pair -> pair.get("value"), (first, _) -> first)),
				property);
	}

	public void addFence() throws IOException {
		StepBuilder step = draft.step(StepKind.FENCE, "Fence " + name).outage();
		if (node.isOnline()) {
			draft.warn(name + " is a healthy member, and loses its power abruptly. To take it out gently, use "
					+ (node.isRemote() ? "standby." : "stop or reboot."));
			draft.design().node(name).map(this::delayMillis).filter(millis -> millis >= 1000)
					.ifPresent(millis -> draft.warn("It first runs on through its fence delay, which is "
							+ millis / 1000 + " s in the design."));
			if (new QuorumRemains(name, node.name()).violation(draft.state()).isPresent()) {
				draft.warn("The others may lose quorum without " + name + ", and stop all services.");
			} else {
				step.requires(new QuorumRemains(name, node.name()));
			}
		}
		if (node.isJoining()) {
			draft.warn("Not checked: what runs on " + name
					+ " without its Pacemaker. This will stop all services there.");
		}
		predict(step);
		step.run(Risk.MEMBERSHIP, speaker, FenceCommand.asInFailover(forecast.cib().graph(), node.name()));
		addRecovery(step);
	}

	private long delayMillis(EffectiveNode victim) {
		EffectiveCluster cluster = draft.design().cluster();
		return cluster.fencing().allMethods(victim).stream().flatMap(method -> method.calls().stream())
				.filter(cluster.fenceTargets()::isUsable).findFirst()
				.map(call -> cluster.failover().delay(call).millis()).orElse(0L);
	}

	public void addConfirmation() throws IOException {
		StepBuilder step = draft.step(StepKind.FENCE, "Tell the cluster that " + name + " is off");
		forecast.require(step, Guards.isNoMember(node.name()));
		if (draft.isRefused()) {
			return;
		}
		if (!node.isUnclean()) {
			draft.note("Pacemaker is not waiting for this: it knows that nothing runs on " + name + ".");
		}
		step.note("If Pacemaker is trying a fence device just then, recovery begins when that attempt has ended.");
		NodeOffConsent.requireOff(draft, forecast.shells(), step, name, false);
		predict(step);
		step.run(Risk.FENCING, speaker, "stonith_admin --confirm " + quote(node.name()));
		addRecovery(step);
	}

	private void predict(StepBuilder step) throws IOException {
		step.about(List.of(name));
		try {
			// The simulator fails only nodes that run corosync.
			Optional<Impact> impact = !node.isOnline() ? Impact.of(forecast, cib -> cib)
					: node.isRemote() ? Impact.of(forecast, cib -> CibEdits.withStandby(cib, node.name(), true))
					: Impact.of(forecast, cib -> cib, "--node-fail", node.name());
			impact.ifPresent(known -> step.causes(known.noticed()));
			// The simulator tells only of the starts elsewhere, since a failed node stops nothing.
			impact.filter(_ -> node.isOnline()).ifPresent(known -> step.interrupts(known.noticed().stream()
					.filter(change -> known.before().running().getOrDefault(change.resource(), List.of())
							.contains(node.name())).map(ResourceChange::service).toList()));
			impact.filter(_ -> node.isOnline())
					.ifPresent(known -> EditCib.warnOfLoss(draft, known.askConsent(step, _ -> false)));
			// A node in trouble has to be fenced whatever that costs. It is not asked, so few replicas can be checked.
			impact.filter(_ -> !node.isUnclean()).ifPresent(known -> known.guardPromotions(step, true));
		} catch (Refusal unpredicted) {
			// The services stay down until this is done, so it does not wait for the simulator.
			draft.warn(unpredicted.getMessage());
			draft.warn("Not checked: what the others take over. This may stop all services of " + name + ".");
		}
		new DrbdCopies(draft).whyNeeded(name).ifPresent(draft::warn);
	}

	/** The other nodes for whose fencing recovery waits too. */
	public List<String> alsoLost() {
		return monitor.report().nodes().stream().filter(other -> other.isUnclean() && other != node)
				.map(CrmMon.Node::name).toList();
	}

	private void addRecovery(StepBuilder step) {
		if (!alsoLost().isEmpty()) {
			draft.warn("Recovery also waits for the fencing of " + WordList.of(alsoLost()) + ".");
			return;
		}
		Optional<String> peer = draft.design().node(name).map(known -> known.systemName().value());
		if (peer.isPresent() && new DrbdCopies(draft).isUsed()) {
			step.add(new NodeScript(Risk.DATA, draft.members().stream()
					.filter(other -> monitor.online().contains(draft.uname(other))).toList(),
					"looking for DRBD resources that wait for this fencing",
					"peer=" + quote(peer.get()) + "\n" + DataLines.text(FenceNode.class, "resume-io.sh")))
					.note("Where DRBD has frozen its I/O for this fencing, that is resumed.");
		}
		step.run(Risk.NONE, speaker, CibPush.SETTLE);
	}
}
