package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.FenceDevice;
import org.clusterwright.apply.cib.FenceQuery;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.fencing.FenceEffect;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.placement.FenceUsers;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.text.CibValues;

/** Fencing is enabled, and the other nodes have a way to fence this one whose devices report it as on just now. */
public record NodeCanBeFenced(Draft draft, Shells shells, String name) implements SimulatedCondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.FENCING;
	}

	@Override
	public String text() {
		return "fencing is enabled, and the other nodes can fence " + name;
	}

	@Override
	public int looks() {
		return 1;
	}

	@Override
	public Optional<String> fault(ClusterState state, ClusterMonitor monitor) throws IOException {
		if (!monitor.report().hasFencing()) {
			return Optional.of("Fencing is disabled, so nothing would make sure that " + name + " is off. Enable "
					+ "fencing first.");
		}
		ResourceGraph cib = state.speaker().flatMap(node -> node.cib().ifKnown())
				.orElseThrow(() -> new IOException("the CIB cannot be read")).graph();
		Optional<String> sbdFault = sbdFault(state, SbdReliance.of(cib));
		if (sbdFault.isPresent()) {
			return sbdFault;
		}
		String uname = draft.uname(name);
		FenceUsers users = new FenceUsers(cib);
		List<List<StonithDevice>> ways = users.ways(uname);
		FenceEffect effect = cib.fencing().effect(uname, ways);
		if (effect == FenceEffect.NONE && cib.fencing().waitsForWatchdog(uname)
				&& cib.property("have-watchdog").filter(flag -> CibValues.isTrue(flag.value())).isPresent()) {
			return Optional.empty();
		} else if (effect != FenceEffect.FENCED) {
			return Optional.of("No fence device is known to really fence " + name + ". See " + operate("check-fencing")
					+ ".");
		}
		List<String> faults = new ArrayList<>();
		for (List<StonithDevice> way : ways.stream().filter(one -> FenceEffect.of(one) == effect).toList()) {
			Optional<String> fault = ask(way, users, state);
			if (fault.isEmpty()) {
				return fault;
			}
			faults.add(fault.get());
		}
		return Optional.of(name + " is not seen to be fenceable: " + String.join("; ", faults) + ".");
	}

	private Optional<String> ask(List<StonithDevice> way, FenceUsers users, ClusterState state) throws IOException {
		List<String> target = List.of(draft.uname(name));
		for (StonithDevice registered : way) {
			String asker = state.nodes().stream().filter(node -> !node.name().equals(name)
					&& users.mayUse(draft.uname(node), registered.id())).map(SurveyedNode::name).findFirst()
					.orElseThrow(() -> new IOException("no node answers that may use " + registered.id()));
			FenceDevice device = new FenceDevice(registered);
			FenceQuery.Verdict verdict = new FenceQuery(device, device.printLiveOptions(), target, target)
					.ask(asker, true, script -> shells.query(asker, script));
			if (verdict.result() != FenceQuery.Result.ON) {
				return Optional.of(verdict.text());
			}
		}
		return Optional.empty();
	}

	/** A survivor whose sbd is in trouble may reset itself too. */
	private static Optional<String> sbdFault(ClusterState state, SbdReliance reliance) {
		for (SurveyedNode node : reliance.isAny() ? state.nodes() : List.<SurveyedNode>of()) {
			Optional<SbdState> sbd = node.sbd().filter(SbdState::isRunning);
			if (sbd.isEmpty()) {
				return Optional.of("Fencing relies on sbd, which is not seen to run on " + node.name() + "."
						+ NodesAreOnline.SEE_STATUS);
			}
			Optional<SbdState.Fault> fault = sbd.get().faults(reliance).stream().findFirst();
			if (fault.isPresent()) {
				return Optional.of("On " + node.name() + ", " + fault.get().text() + ". " + fault.get().advice());
			}
		}
		return Optional.empty();
	}
}
