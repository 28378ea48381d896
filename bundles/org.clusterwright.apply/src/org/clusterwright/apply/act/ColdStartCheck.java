package org.clusterwright.apply.act;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepCheck;

/** For a command that finds the cluster down. Whatever runs at its end has to serve its clients. */
public final class ColdStartCheck implements StepCheck {
	private final Site site;
	private final Draft draft;

	ColdStartCheck(Site site, Draft draft) {
		this.site = site;
		this.draft = draft;
	}

	/** Whether no node has quorum now, so that a command may start all services. */
	public static boolean isPossible(Design design, ClusterState state) {
		return design.software().hasCib() && state.quorateMonitor().isEmpty();
	}

	@Override
	public void atEnd() throws IOException {
		List<String> nodes = draft.state().nodes().stream().map(SurveyedNode::name).toList();
		QuickStatus now;
		try {
			now = new PolledNodes(site, nodes.getFirst(), nodes).look();
		} catch (Refusal refusal) {
			if (!site.lostNodes().isEmpty()) {
				throw refusal;
			}
			// The nodes answer and Pacemaker does not, so the command has left the cluster stopped.
			return;
		}
		if (!now.monitor().hasQuorum()) {
			return;
		}
		ClientSurvey checks = new ClientSurvey(site, draft);
		StandingFaults faults = checks.standingFaults(now, true);
		Map<ClientService, Duration> patience = new LinkedHashMap<>();
		faults.places().keySet().forEach(service -> patience.put(service, site.clients().options().patience()));
		faults.await(patience, faults.failedBefore(_ -> true));
	}
}
