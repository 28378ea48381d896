package org.clusterwright.core.runbook;

import static org.clusterwright.core.runbook.RunbookCluster.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.failure.Wiring;

/** Failures that no bond hides: a node loses a whole network, or a switch fails that carries no bond's link. A network for replication alone has its test in that chapter. */
final class LostNetworkTests implements TestChapter {
	private record Test(Title title, String steps) {
	}

	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final Wiring wiring;
	private final List<Test> tests = new ArrayList<>();

	LostNetworkTests(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.wiring = Wiring.of(site.cluster());
		if (site.nodes().size() > 1) {
			site.cluster().networks().all().stream().filter(n -> wiring.rings().contains(n) || !replicates(n)).forEach(n -> network(victim(n), n));
			wiring.switches().forEach(this::unbonded);
		}
	}

	/** Losing the clients' network shows something only on a node that serves them. */
	private EffectiveNode victim(EffectiveNetwork network) {
		EffectiveNode last = site.nodes().getLast();
		List<EffectiveNode> busy = site.cluster().services().all().stream().flatMap(s -> s.preferred().stream()).toList();
		return site.cluster().networks().gateway(network).isEmpty() || busy.isEmpty() || busy.contains(last) ? last : busy.getFirst();
	}

	private boolean replicates(EffectiveNetwork network) {
		return site.hasDrbd() && new ReplicationNetworks(site.cluster()).includes(network);
	}

	private void network(EffectiveNode node, EffectiveNetwork network) {
		List<Nic> links = wiring.links(node, network);
		// Pulling cables takes away every network on them, as with VLANs.
		List<EffectiveNetwork> lost = site.cluster().networks().all().stream().filter(n -> n == network || !links.isEmpty() && wiring.links(node, n).equals(links)).toList();
		if (lost.getFirst() != network || site.cluster().networks().addresses(node, network).isEmpty()) {
			return;
		}
		List<Part> parts = lost.stream().flatMap(n -> site.parts().network(node, n).stream()).toList();
		String names = RunbookCluster.listed(lost.stream().map(n -> code(n.name())).toList());
		String what = "disconnect " + code(node) + " from " + names;
		String steps = site.cluster().hypervisors().isVirtual(node)
				? "On the hypervisor, disconnect the virtual NIC of " + code(node) + " on " + code(network.name()) + " and wait a minute."
				: "On " + code(node) + ", pull " + (links.size() == 1 ? "the cable of " : "every cable of ")
						+ code(network.link().value().isEmpty() ? network.name() : network.link()) + " and wait a minute.";
		if (lost.containsAll(wiring.rings())) {
			add(what, "exactly one node is fenced", new Exercise.Split(parts, node, Optional.empty()),
					steps + " The node loses contact with the others. One side must fence the other and keep running; nothing may run on both.");
		} else {
			boolean replicates = lost.stream().anyMatch(this::replicates);
			boolean serves = !site.cluster().services().isEmpty() && lost.stream().anyMatch(n -> site.cluster().networks().gateway(n).isPresent());
			String later = (replicates ? withDrbd(parts) : "") + (serves ? forClients(parts) : "") + hangs(parts);
			add(what, (replicates ? "without DRBD running, " : "") + "all nodes stay in the cluster", new Exercise.Outage(parts, false),
					steps + " Every node must remain a member, and none may be fenced."
					+ (later.isEmpty() ? "" : " That is all for the first round. **Repeat this test in the second round**, with everything running." + later));
		}
	}

	private String forClients(List<Part> parts) {
		List<Fate> moved = WhatIf.of(site.cluster()).withSimulatedStorage().failure(parts).services().stream()
				.filter(f -> f.kind() == Fate.Kind.MOVED || f.kind() == Fate.Kind.MIGRATED).toList();
		if (moved.isEmpty()) {
			return " Clients then cannot reach what runs there. Services only move if the cluster monitors the link, as with `monitor-link yes` on a service's address.";
		}
		return " " + RunbookCluster.listed(moved.stream().map(f -> code(f.service().name())).toList()) + " must then move to another node after about "
				+ (moved.getLast().atMillis() + 500) / 1000 + " s.";
	}

	private String hangs(List<Part> parts) {
		if (NetworkMount.all(site.cluster()).isEmpty()) {
			return "";
		}
		return WhatIf.of(site.cluster()).withAllStarted().failure(parts).services().stream().anyMatch(f -> f.kind() == Fate.Kind.BLOCKED)
				? " Whatever has files on the network mount hangs on that node, and must continue when you "
						+ (VirtualMachines.areAll(site) ? "connect the NIC again." : "plug the cable back in.") : "";
	}

	private String withDrbd(List<Part> parts) {
		return WhatIf.of(site.cluster()).failure(parts).fences().stream().findFirst()
				.map(f -> " Losing the replication link then gets a node fenced after about " + (f.atMillis() + 500) / 1000 + " s.")
				.orElse(" DRBD then loses its peer, so expect what the replication test describes.");
	}

	private void unbonded(Switch device) {
		List<EffectiveNic> nics = site.nodes().stream().flatMap(n -> site.cluster().hardware().nics(n).stream()).filter(n -> n.design().getSwitch() == device).toList();
		if (nics.stream().noneMatch(n -> n.bond().isPresent())) {
			String name = RichText.value(device.getName());
			site.parts().of(Part.Kind.SWITCH, device).ifPresent(part -> add("turn off " + name, "all nodes stay in the cluster", new Exercise.Outage(List.of(part), false),
					"Pull the power cord of " + name + ", and wait a minute. Every node must remain a member, and none may be fenced."));
		}
	}

	private void add(String what, String aim, Exercise exercise, String steps) {
		tests.add(new Test(new Title("L" + (tests.size() + 1), what, aim, exercise), steps));
	}

	@Override
	public List<Title> titles() {
		return tests.stream().map(Test::title).toList();
	}

	@Override
	public void write() {
		if (!tests.isEmpty()) {
			out.chapter("Lost networks");
		}
		for (Test test : tests) {
			out.section(test.title().number() + ": " + RichText.of(test.title().what()).text());
			out.text(test.steps());
			out.run("On any node that is still up:", site.commands().members());
			out.text("Plug everything back in. Every node must be a member before the next test.");
			TestChapter.result(out, test.title().number() + ": " + test.title().aim());
		}
	}
}
