package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** The cluster's identity, its nodes' ids, and votes. Numbers from cman(5), qdisk(5) and the tutorial. */
public class QuorumChecks extends DslChecks {
	@Check
	public void clusterNameFitsTheStackAndTheLockTable(Cluster cluster) {
		String name = cluster.getName();
		int longest = effective(cluster).stack().limits().clusterName();
		if (name != null && name.length() > longest) {
			report(Code.CLUSTER_NAME_TOO_LONG, cluster, DesignPackage.Literals.NAMED__NAME, name.length(), longest);
		}
		if (name != null && !name.matches("[A-Za-z0-9_-]*")) {
			report(Code.CLUSTER_NAME_CHARACTERS, cluster, DesignPackage.Literals.NAMED__NAME, name.replaceAll("[\\x00-\\x1f\\x7f]", "?"));
		}
	}

	@Check
	public void versionIsPositive(Cluster cluster) {
		if (cluster.getVersion() != null && (cluster.getVersion() < 1 || cluster.getVersion() > Integer.MAX_VALUE)) {
			report(Code.CONFIG_VERSION, cluster, DesignPackage.Literals.CLUSTER__VERSION, cluster.getVersion());
		}
	}

	@Check
	public void numberOfNodesIsPossible(Cluster cluster) {
		int nodes = effective(cluster).nodes().size();
		int most = effective(cluster).stack().limits().nodes();
		if (nodes == 0) {
			report(Code.NO_NODES, cluster, DesignPackage.Literals.NAMED__NAME);
		} else if (nodes > most) {
			report(Code.TOO_MANY_NODES, cluster, DesignPackage.Literals.NAMED__NAME, nodes, most);
		}
	}

	@Check
	public void nodesAreTellableApart(Cluster cluster) {
		Map<Long, EffectiveNode> ids = new HashMap<>();
		Map<String, EffectiveNode> hosts = new HashMap<>();
		for (EffectiveNode node : effective(cluster).nodes()) {
			long id = node.id().value();
			if (id < 1 || id > effective(cluster).stack().highestNodeId(effective(cluster))) {
				report(Code.NODE_ID_RANGE, node.design(), DesignPackage.Literals.NODE__NODE_ID, id);
			}
			EffectiveNode same = ids.putIfAbsent(id, node);
			if (same != null) {
				report(Code.DUPLICATE_NODE_ID, same.design(), DesignPackage.Literals.NODE__NODE_ID, id);
				report(Code.DUPLICATE_NODE_ID, node.design(), DesignPackage.Literals.NODE__NODE_ID, id);
			}
			EffectiveNode twin = hosts.putIfAbsent(node.hostName().value(), node);
			if (twin != null && !twin.name().value().equals(node.name().value())) {
				report(Code.DUPLICATE_HOST_NAME, node.design(), DesignPackage.Literals.NAMED__NAME, node.hostName().value());
			}
		}
	}

	@Check
	public void twoNodeFits(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Quorum quorum = effective.quorum();
		Effective<Boolean> twoNode = quorum.twoNode();
		if (!twoNode.value() || !twoNode.isSet()) {
			return;
		}
		EObject at = twoNode.origin().element();
		if (effective.nodes().size() != 2) {
			report(Code.TWO_NODE_COUNT, at, DesignPackage.Literals.SETTING__VALUES, effective.nodes().size());
		}
		effective.nodes().stream().filter(n -> n.votes().value() != 1)
				.forEach(n -> report(Code.TWO_NODE_VOTES, n.design(), DesignPackage.Literals.NODE__VOTES, n.name().value(), n.votes().value()));
	}

	@Check
	public void votesAddUp(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Quorum quorum = effective.quorum();
		Optional<Effective<Long>> expected = quorum.expectedVotes().filter(Effective::isSet);
		if (quorum.twoNode().value()) {
			return;
		}
		// With too few expected, two parts of the cluster can be quorate at the same time.
		expected.filter(e -> e.value() != quorum.totalVotes()).ifPresent(e -> reportValue(Code.EXPECTED_VOTES_SUM,
				e.value() / 2 + 1 <= quorum.totalVotes() / 2 ? Severity.ERROR : Severity.WARNING, e, cluster, e.value(), Arg.of("sum", quorum.totalVotes())));
		if (effective.nodes().size() > 2) {
			long all = quorum.totalVotes();
			long needed = quorum.quorum();
			effective.nodes().stream().filter(n -> all - n.votes().value() < needed)
					.forEach(n -> reportValue(Code.VOTES_OF_ONE_NODE, Severity.WARNING, n.votes(), n.design(), n.name().value(), all - n.votes().value(), all, needed));
		}
		if (effective.nodes().size() == 2 && quorum.disk().isEmpty()
				&& effective.failover().noQuorum() != Failover.NoQuorum.IGNORE) {
			Optional<Setting> kind = Settings.find(cluster, "quorum");
			report(Code.TWO_NODE_LOST, kind.<EObject>map(s -> s).orElse(cluster),
					kind.<EStructuralFeature>map(s -> DesignPackage.Literals.SETTING__VALUES).orElse(DesignPackage.Literals.NAMED__NAME));
		}
	}
}
