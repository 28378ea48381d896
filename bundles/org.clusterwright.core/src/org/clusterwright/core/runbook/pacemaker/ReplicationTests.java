package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.RunbookCluster.code;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestChapter;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;

/** DRBD loses its peer while the cluster stays whole. */
record ReplicationTests(RunbookCluster site, DocumentBuilder out) implements TestChapter {
	private static final String AIM = "only one side keeps writing, and DRBD resyncs without a split brain";

	private Optional<ReplicatedResource> resource() {
		return site.replicated().stream().filter(r -> r.hosts().size() > 1).findFirst();
	}

	@Override
	public List<Title> titles() {
		return resource().stream().map(r -> new Title("D1", "block the replication of " + code(r.name()), AIM,
				new Exercise.ByHand(site.replicationLink(r), "DRBD's kernel module"))).toList();
	}

	@Override
	public void write() {
		resource().ifPresent(this::test);
	}

	private void test(ReplicatedResource resource) {
		List<EffectiveNode> nodes = resource.hosts().stream().map(ReplicaHost::node).toList();
		String status = "drbdadm status " + quote(resource.name().value());
		Optional<EffectiveNode> winner = RaceWinners.of(site.cluster().replication()).certainWinner(resource);
		// The winner must win every resource of these nodes, so all of them are cut together.
		String ports = site.cluster().replication().resources().stream()
				.filter(r -> r == resource || winner.isPresent() && nodes.stream().allMatch(r::isOn))
				.flatMap(r -> r.hosts().stream()).map(h -> String.valueOf(h.port().value())).distinct()
				.collect(Collectors.joining(", ", "{ ", " }"));
		out.chapter("Replication");
		out.section("D1: replication is interrupted");
		out.run(site.on(nodes), status);
		out.text("Every disk must be `UpToDate`. Keep something writing to the resource during the test.");
		boolean twoPrimaries = site.cluster().replication().isDualPrimary(resource);
		if (twoPrimaries) {
			out.warn("With two primaries, I/O can freeze for several minutes, until a stop times out and one node is fenced.");
		}
		out.run(RunbookCluster.on(nodes.getLast()), PacketFilter.drop("tcp dport " + ports, "tcp sport " + ports));
		out.run((twoPrimaries ? "Wait until I/O resumes, for up to ten minutes. " : "Wait a minute. ") + site.on(nodes), status + "\n" + DrbdRecovery.CONSTRAINTS);
		out.text("Writes must have resumed on one side. The other must be locked out"
				+ (site.hasDrbdQuorum() ? ", either by a `drbd-fence-by-handler` constraint or by DRBD's own quorum (`quorum:no`)." : " by a `drbd-fence-by-handler` constraint.")
				+ (twoPrimaries ? " If it was primary too, Pacemaker demotes it, and fences it if that fails." : ""));
		winner.ifPresent(node -> out.text(code(node) + " must win every resource, and must not be fenced: the other "
				+ "node's fence-peer handler waits, because of `race-winner`."));
		out.run("Unless it was fenced, remove the block on " + code(nodes.getLast()) + ":", PacketFilter.REMOVE + "\nwatch " + status);
		out.text("**Must not happen:**");
		out.items(List.of("I/O stays suspended on every node.", "`Split-Brain detected` when the nodes reconnect.", "The constraint is still there after the resync."));
		TestChapter.result(out, "D1: " + AIM);
	}
}
