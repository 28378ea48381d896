package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestChapter;
import org.clusterwright.core.runbook.Timings;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;

/** The replication network is cut, to see DRBD's fence-peer handler at work: a mistake there freezes all I/O, or ruins the data. */
final class StorageTests implements TestChapter {
	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final Optional<ReplicatedResource> resource;

	StorageTests(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.resource = site.hasHandler()
				? site.cluster().replication().resources().stream().filter(r -> !r.volumes().isEmpty() && r.hosts().size() > 1).findFirst() : Optional.empty();
	}

	@Override
	public List<Title> titles() {
		return resource.isEmpty() ? List.of() : List.of(new Title("D1", "cut the replication network", Emergency.handler() + " fences one node, and the other keeps writing",
				new Exercise.ByHand(site.replicationLink(resource.get()), "DRBD's kernel module")));
	}

	@Override
	public void write() {
		if (resource.isEmpty()) {
			return;
		}
		ReplicatedResource r = resource.get();
		List<EffectiveNode> hosts = r.hosts().stream().map(h -> h.node()).toList();
		Optional<EffectiveNode> delayed = delayed(hosts);
		EffectiveNode survivor = delayed.orElse(hosts.get(0));
		EffectiveNode victim = hosts.stream().filter(n -> n != survivor).findFirst().orElseThrow();
		Optional<EffectiveNetwork> network = new ReplicationNetworks(site.cluster()).of(r).stream().findFirst();
		boolean own = network.isPresent() && !network.equals(site.cluster().networks().clusterNetwork());
		out.chapter("Replication");
		out.text("DRBD calls " + Emergency.handler() + " when it loses its peer, and suspends writes until the peer is fenced.");
		out.section("D1: the replication network is cut");
		out.run(RunbookCluster.on(survivor), "cat /proc/drbd");
		out.text("Every resource must be `Connected`, `UpToDate/UpToDate`, and `Primary` here. Keep a guest or a shell writing to it during the test, and watch the writes pause and resume.");
		if (delayed.isPresent()) {
			out.text("Both nodes now try to fence each other. " + RunbookCluster.code(survivor) + " must win, because the design delays its fencing.");
		} else {
			out.warn("Both nodes now try to fence each other, and no fence call of this design has a `delay`. Either may win, or both may go down. Give one node's first fence call a `delay` of 15 s, and that node wins.");
		}
		String device = network.map(n -> n.carrier().value()).filter(d -> !d.isEmpty()).orElse("eth1");
		out.run(RunbookCluster.on(victim), "ip link set " + ShellWords.quote(device) + " down");
		out.expect("The log on " + RunbookCluster.code(survivor) + ":", log(r, victim));
		out.text("**Time.** DRBD notices within " + noticed(r) + " and then waits for the fence agents, as long as in the fence tests." + (own ? "" : " The cluster has lost the node too, since it uses the same network, and fences it as well."));
		out.run(RunbookCluster.on(survivor), "cat /proc/drbd");
		out.text("`WFConnection`, `Primary/Unknown`, `UpToDate/Outdated`, and `r-----`: writes have resumed.");
		out.text("**Must not happen:**");
		out.items(List.of("`s-----` does not clear: I/O is frozen. The log has the reason; the runbook covers recovery under \u201c" + Headings.FROZEN + "\u201d.", "Both nodes go down.",
				"`Split-Brain detected` when the node is back."));
		out.text("Bring " + RunbookCluster.code(victim) + " back as in the runbook. DRBD must connect and copy only what was missed.");
		TestChapter.result(out, "D1: " + RunbookCluster.code(victim) + " was fenced, writes resumed, and DRBD is `UpToDate/UpToDate` again");
	}

	/** The one host whose fencing waits. */
	private Optional<EffectiveNode> delayed(List<EffectiveNode> hosts) {
		List<EffectiveNode> all = hosts.stream().filter(n -> site.cluster().fencing().methods(n).stream().findFirst().stream().flatMap(m -> m.calls().stream().limit(1))
				.anyMatch(c -> Optional.ofNullable(site.cluster().fencing().input(c).get("delay")).map(Effective::value).filter(d -> !d.equals("0")).isPresent())).toList();
		return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
	}

	private String log(ReplicatedResource r, EffectiveNode victim) {
		String name = r.name().value();
		String peer = victim.hostName().value();
		long minor = r.volume().minor().value();
		List<String> lines = new ArrayList<>();
		lines.add("kernel: block drbd" + minor + ": PingAck did not arrive in time.");
		lines.add("kernel: block drbd" + minor + ": helper command: /sbin/drbdadm fence-peer minor-" + minor);
		lines.add("obliterate-peer[\u2026]: " + name + ": the connection to " + peer + " is lost; asked to fence " + peer);
		lines.add("obliterate-peer[\u2026]: " + name + ": " + peer + " is fenced");
		lines.add("kernel: block drbd" + minor + ": fence-peer helper returned 7 (peer was stonithed)");
		return RunbookCluster.lines(lines);
	}

	/** ping-int in seconds and ping-timeout in tenths; drbd.conf(5). */
	private String noticed(ReplicatedResource r) {
		long interval = number(r, "ping-int", 10) * 1000;
		return RichText.plain(Timings.seconds(interval + number(r, "ping-timeout", 5) * 100));
	}

	private long number(ReplicatedResource r, String option, long otherwise) {
		return site.cluster().replication().option(r, "net", option).map(Effective::value).filter(v -> v.matches("\\d{1,6}")).map(Long::parseLong).orElse(otherwise);
	}
}
