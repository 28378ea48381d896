package org.clusterwright.apply.job;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.plan.NodeOutages;
import org.clusterwright.apply.plan.QuorumRemains;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.model.text.WordList;

/** Has the cluster fence a node, or tells it that a person has. The node itself is not among those that are asked. */
record Fencing(JobDraft job) {
	void plan() throws IOException {
		Draft draft = job.draft;
		String name = job.job.node();
		String uname = draft.uname(name);
		ClusterMonitor monitor = draft.state().quorateMonitor().orElseThrow(() -> new Refusal("No other node runs the "
				+ "cluster with quorum, so none would act on it. First use \"clusterwright operate FILE start\"."));
		CrmMon.Node node = monitor.report().node(uname)
				.orElseThrow(() -> new Refusal("The cluster does not know " + uname + "."));
		StepBuilder step = job.job.kind() == Job.Kind.FENCE ? fence(name, node) : confirm(name, node);
		try {
			step.about(List.of(name)).causes(job.outages.withoutClones(job.forecast.after(cib -> cib,
					node.isOnline() ? new String[] {"--node-fail", uname} : new String[0])));
		} catch (Refusal unpredicted) {
			// The services stay down until this is done, so it does not wait for the simulator.
			draft.warn(unpredicted.getMessage());
		}
		for (NodeState other : draft.state().nodes()) {
			RunningDrbd.resources(other).stream().filter(resource -> resource.volumes().stream()
					.anyMatch(volume -> !volume.isUpToDate() && !volume.isClient()))
					.forEach(resource -> draft.warn("The DRBD resource " + RunningDrbd.name(resource) + " is not up to "
							+ "date on " + other.name() + ", so what uses it cannot run there without " + name + "."));
		}
		List<String> lost = monitor.report().nodes().stream().filter(other -> other.isUnclean() && other != node)
				.map(CrmMon.Node::name).toList();
		if (!lost.isEmpty()) {
			draft.warn("Recovery also waits for the fencing of " + WordList.of(lost) + ".");
			return;
		}
		if (new RunningDrbd(draft).isUsed()) {
			step.add(new NodeScript(job.running(), "looking for DRBD resources that wait for this fencing", "peer="
					+ quote(draft.design().node(name).orElseThrow().systemName().value()) + "\n"
					+ Scripts.resource(Fencing.class, "resume-io.sh")))
					.note("Where DRBD has frozen its I/O for this fencing, that is resumed.");
		}
		step.run(job.speaker(), NodeOutages.SETTLE);
		job.addFinalCheck();
	}

	private StepBuilder fence(String name, CrmMon.Node node) {
		if (node.isOnline()) {
			job.draft.warn(name + " is a healthy member, and loses its power at once. To take it out gently, use "
					+ "stop or reboot.");
			if (new QuorumRemains(node.name()).violation(job.draft.state()).isPresent()) {
				job.draft.warn("The others may lose quorum without " + name + ", and stop all services.");
			}
		}
		boolean staysOff = job.cib.live().configuration().section("crm_config")
				.pair("cluster_property_set", "stonith-action").filter(pair -> pair.get("value").endsWith("off"))
				.isPresent();
		return job.draft.step(StepKind.FENCE, "Fence " + name).outage().run(job.speaker(),
				"stonith_admin " + (staysOff ? "--fence " : "--reboot ") + quote(node.name()));
	}

	private StepBuilder confirm(String name, CrmMon.Node node) throws Refusal {
		if (node.isOnline() || node.isJoining()) {
			throw new Refusal(name + " is not off: it is a member of the cluster.");
		}
		if (!node.isUnclean()) {
			job.draft.note("Pacemaker is not waiting for this: it knows that nothing runs on " + name + ".");
		}
		job.draft.warn("A machine that hangs or is cut off is silent too, and may write again at any moment. Confirm "
				+ "only if you have seen that " + name + " has no power, and keep it off until this is done.");
		StepBuilder step = job.draft.step(StepKind.FENCE, "Tell the cluster that " + name + " is off");
		step.note("If Pacemaker is trying a fence device just then, recovery begins when that attempt has ended.");
		NodeIsSilent.require(job.draft, job.shells, step, name);
		return step.run(job.speaker(), "stonith_admin --confirm " + quote(node.name()));
	}
}
