package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.RunbookCluster.code;

import java.util.ArrayList;
import java.util.Optional;
import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestChapter;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;

/** A node that is cut off but still running, a node that starts alone, and the loss of the quorum device. */
record QuorumTests(RunbookCluster site, DocumentBuilder out) implements TestChapter {
	private record Test(String what, String aim, Exercise exercise, Runnable steps) {
	}

	private List<Test> tests() {
		List<Test> tests = new ArrayList<>();
		if (site.nodes().size() > 1) {
			EffectiveNode last = site.nodes().getLast();
			tests.add(new Test("cut off a running node", "exactly one node is fenced", new Exercise.Split(List.of(site.part(Part.Kind.HEARTBEAT, last)), last, Optional.of(block())), this::cutOff));
			if (Troubleshooting.waitsForAll(site)) {
				tests.add(new Test("start one node alone", "it waits and fences no one", new Exercise.LoneStart(site.first()), this::alone));
			}
			List<Part> device = site.parts().all().stream().filter(p -> p.kind() == Part.Kind.QUORUM_DEVICE).toList();
			QuorumDevice.of(site.cluster()).ifPresent(d -> tests.add(new Test("stop the quorum device", "the cluster keeps running", new Exercise.Outage(device, false), this::device)));
		}
		return tests;
	}

	@Override
	public List<Title> titles() {
		List<Title> titles = new ArrayList<>();
		tests().forEach(t -> titles.add(new Title("Q" + (titles.size() + 1), t.what(), t.aim(), t.exercise())));
		return titles;
	}

	@Override
	public void write() {
		List<Test> tests = tests();
		if (!tests.isEmpty()) {
			out.chapter("Quorum");
		}
		for (int i = 0; i < tests.size(); i++) {
			out.section("Q" + (i + 1) + ": " + tests.get(i).what());
			tests.get(i).steps().run();
			TestChapter.result(out, "Q" + (i + 1) + ": " + tests.get(i).aim());
		}
	}

	private String block() {
		long port = site.cluster().quorum().port().value();
		return PacketFilter.drop("udp dport " + port + "-" + (port + 1));
	}

	private void cutOff() {
		out.text("Block corosync's traffic on one node. Do not take the interface down instead: corosync treats that differently from a real network failure.");
		if (site.cluster().quorum().twoNode().value()) {
			out.warn("Both nodes keep quorum and try to fence each other. Unless one has a head start (a `delay` on its first fence call), both may go down.");
		}
		if (site.nodes().size() == 2 && QuorumDevice.of(site.cluster()).isPresent()) {
			site.cluster().failover().favoredByDevice(site.nodes().stream().map(List::of).toList()).forEach(side -> out.text("Both nodes still reach the quorum device. Unless a heuristic fails, "
					+ "its `tie-breaker` favors " + code(side.getFirst()) + ", wherever the services run."));
		}
		out.run(RunbookCluster.on(site.nodes().getLast()), block());
		out.run("After a minute, on a node that is still up:", "pcs status\npcs stonith history");
		out.run("If it was not the one fenced, remove the block on " + code(site.nodes().getLast()) + ":", PacketFilter.REMOVE);
		out.run("On the fenced node, when it is back:", "pcs cluster start");
	}

	private void alone() {
		out.run(RunbookCluster.on(site.first()), "pcs cluster stop --all\npcs cluster start\ncorosync-quorumtool -s");
		out.text("It must show `Activity blocked`. Wait a minute: no resource may start, and no node may be fenced.");
		out.run(RunbookCluster.on(site.first()), "pcs cluster start --all --wait");
	}

	private void device() {
		out.text("Run `systemctl stop corosync-qnetd` on the qnetd host, and wait a minute.");
		out.run(site.onAll(), "corosync-quorumtool -s");
		out.expect("The output should include:", "Quorate:          Yes\nTotal votes:      " + site.cluster().quorum().nodeVotes());
		out.text("Start it again. `Total votes` must go back to " + site.cluster().quorum().totalVotes() + ".");
	}
}
