package org.clusterwright.dsl.validation.pacemaker;

import java.util.Optional;
import java.util.function.LongPredicate;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Cloud;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.StatedVersions;
import org.clusterwright.model.stack.pacemaker.Totem;
import org.eclipse.xtext.validation.Check;

/** Values of the finished corosync.conf that corosync takes, but that make a cluster frail; from corosync.conf(5). */
@ForStack(family = StackFamily.PACEMAKER)
public class TotemValueChecks extends ResultChecks {
	/** False for an import without corosync.conf. */
	static boolean isKnown(Cluster design) {
		return Settings.list(design, Unimported.KEY).stream()
				.noneMatch(part -> part.value().equals(Unimported.COROSYNC_CONF.word())
						|| part.value().equals(Unimported.TOTEM.word()));
	}

	@Check
	public void membershipIsSturdy(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (cluster.nodes().size() < 2 || !isKnown(design) || StatedVersions.of(cluster).corosyncIsBefore("2")) {
			return;
		}
		ConfigElement file = CorosyncTree.of(cluster);
		file.child("totem").ifPresent(totem -> {
			times(cluster, totem);
			transport(cluster, totem);
			if (totem.children("interface").size() < 2 && file.all().noneMatch(s -> s.value("ring1_addr")
					.isPresent())) {
				secondLink(cluster);
			}
		});
		// Without two_node, the votes have a check of their own.
		file.child("quorum").filter(_ -> cluster.quorum().twoNode().value()).ifPresent(
				quorum -> judge(quorum, "expected_votes", votes -> votes != 2, Severity.INFO,
						"two nodes have 2 votes"));
	}

	private void times(EffectiveCluster cluster, ConfigElement totem) {
		long token = number(totem, "token").orElse(cluster.failover().token().millis());
		// A shorter one is token-short, and a cloud asks for more.
		judge(totem, "token", millis -> millis > 1000 && millis < 3000 && Cloud.of(cluster).isEmpty(), Severity.INFO,
				"corosync 3 allows a busy node 3000 ms before it counts as lost");
		judge(totem, "consensus", millis -> millis < token * 6 / 5,
				cluster.nodes().size() > 2 && number(totem, "consensus").orElse(token) < token ? Severity.WARNING
						: Severity.INFO, "it should be at least 1.2 times the token, " + token * 6 / 5);
		judge(totem, "join", millis -> millis < 50, Severity.INFO, "nodes have less time to join than the usual 50 ms");
		judge(totem, "token_retransmits_before_loss_const", count -> count < 4, Severity.INFO,
				"fewer lost packets than the usual 4 then end a membership");
		long most = Math.min(number(totem, "window_size").orElse(50L), 256_000 / number(totem, "netmtu").orElse(1500L));
		judge(totem, "max_messages", count -> count > most, Severity.INFO, "window_size and netmtu allow only " + most);
	}

	private void transport(EffectiveCluster cluster, ConfigElement totem) {
		if (totem.value("transport").orElse(new Totem(cluster).transport().value()).equals("udp")) {
			Optional<Cloud> cloud = Cloud.of(cluster);
			at(Code.TOTEM_FRAIL, cloud.isPresent() ? Severity.WARNING : Severity.INFO, origin(totem, "transport"),
					"transport", "udp", cloud.map(known -> known.title + " does not deliver multicast by default")
							.orElse("multicast stops when a switch forgets the group") + "; use udpu or knet");
		}
	}

	/** A bond is as good, the lock manager wants one link, and a cloud has redundancy of its own. */
	private void secondLink(EffectiveCluster cluster) {
		Optional<EffectiveNetwork> first = cluster.networks().clusterNetwork();
		boolean mayHaveAnother = !cluster.manages(ManagedPart.NETWORK) || cluster.networks().all().stream()
				.map(network -> network.link().value()).distinct().count() > 1;
		if (mayHaveAnother && first.filter(network -> network.design().getBond() != null).isEmpty()
				&& !Locking.isNeeded(cluster) && Cloud.of(cluster).isEmpty() && cluster.replication().resources()
						.stream().noneMatch(cluster.replication()::isDualPrimary)) {
			at(Code.ONE_COROSYNC_LINK, first.map(EffectiveNetwork::name).orElse(cluster.name()).origin());
		}
	}

	private void judge(ConfigElement section, String key, LongPredicate isFrail, Severity severity, String why) {
		number(section, key).filter(isFrail::test)
				.ifPresent(value -> at(Code.TOTEM_FRAIL, severity, origin(section, key), key, value, why));
	}

	private static Optional<Long> number(ConfigElement section, String key) {
		return section.value(key).filter(text -> text.matches("[1-9][0-9]{0,8}")).map(Long::valueOf);
	}
}
