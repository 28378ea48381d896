package org.clusterwright.apply.plan;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.services.TimeZoneStep;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;

/** Gives the nodes the design's time zone. A design without one leaves them as they are. */
public final class TimeZoneChange {
	private TimeZoneChange() {
	}

	public static Optional<String> wanted(EffectiveCluster cluster) {
		return TimeZoneStep.zone(cluster).filter(_ -> cluster.manages(ManagedPart.CLOCK)).map(Effective::value);
	}

	/** Empty if the node's /etc/localtime is of no zone that it can name. */
	public static String found(SurveyedNode node) {
		return node.fact("timezone");
	}

	static void add(Draft draft) {
		Optional<String> zone = wanted(draft.cluster());
		List<String> nodes = draft.nodes().stream()
				.filter(node -> zone.isPresent() && !found(draft.node(node)).equals(zone.get())).toList();
		if (nodes.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.SYSTEM, "Set the time zone")
				.run(Risk.SERVICES.unchecked("the new time zone"), nodes, "sh steps/" + Procedure.TIME_ZONE)
				.note("Programs that run now may keep the old time zone until they next start.");
		if (!draft.isBuild() && draft.previous().flatMap(old -> wanted(old.cluster())).isEmpty()) {
			step.outlastsRollback("the new time zone");
		}
		nodes.forEach(node -> step.show("the time zone of " + node, found(draft.node(node)), zone.get()));
	}
}
