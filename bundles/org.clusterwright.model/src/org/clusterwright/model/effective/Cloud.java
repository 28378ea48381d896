package org.clusterwright.model.effective;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * The clouds that are recognized by their agents, with the times in seconds that their guides ask for. The guides are
 * read from crmsh's profiles.yml, Trento's checks and community.sap_install.
 */
public enum Cloud {
	AWS("AWS", 30, 300, 15, "aws-vpc-move-ip or awsvip"),
	AZURE("Azure", 30, 900, 60, "azure-lb"),
	GOOGLE("Google Cloud", 20, 300, 15, "gcp-ilb or gcp-vpc-move-route");

	public final String title;
	public final long token;
	public final long fenceTimeout;
	public final long sbdTimeout;
	/** What tells it where an address is. */
	public final String addressAgents;

	private record Found(Optional<Cloud> cloud) {
	}

	Cloud(String title, long token, long fenceTimeout, long sbdTimeout, String addressAgents) {
		this.title = title;
		this.token = token;
		this.fenceTimeout = fenceTimeout;
		this.sbdTimeout = sbdTimeout;
		this.addressAgents = addressAgents;
	}

	/** The fence devices tell best: azure-lb only listens on a port, and also serves elsewhere. */
	public static Optional<Cloud> of(EffectiveCluster cluster) {
		return cluster.theme(Found.class, () -> new Found(cluster.stack().agentNeeds(cluster).stream()
				.map(AgentNeeds::agent).filter(agent -> !AgentNeeds.facts(agent, "cloud").isEmpty())
				.min(Comparator.comparing(agent -> !AgentNeeds.fencesThrough(agent, "cloud")))
				.map(agent -> valueOf(AgentNeeds.facts(agent, "cloud").getFirst().toUpperCase(Locale.ROOT))))).cloud();
	}
}
