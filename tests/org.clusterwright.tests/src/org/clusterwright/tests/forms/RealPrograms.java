package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Samples;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.failure.RealScheduler;

/** Lets the programs of a cluster judge a design's files. What they have accepted is not shown to them again. */
final class RealPrograms {
	/** It is a third party's, and so may be missing. */
	private static final Path SCHEMA = Samples.locate("oracles/schema/cluster-el6-assembled.rng");
	private static final Map<String, String> PORTS = Map.of("pgsql", "5432", "mysql", "3306", "apache", "80",
			"nfsserver", "2049", "iSCSITarget", "3260");
	private static final String NOT_STARTED = "crm_simulate does not start everything";
	private static final String IDLE_GUEST = "the guest %s is not run by the cluster";

	private final Path folder;
	private final Set<String> accepted = new HashSet<>();

	private interface Check {
		void of(String text) throws IOException;
	}

	RealPrograms(Path folder) {
		this.folder = folder;
	}

	void judge(WalkedDesign design) throws IOException {
		Optional<String> cib = design.file("/cib.xml");
		once(cib, text -> schedule(design.cluster, text));
		once(design.file("/corosync.conf"), text -> Tool.run(folder, Tool.ownOracle("check-corosync").toString(),
				write("corosync.conf", text)).assertOk());
		once(design.file("/cluster.conf").filter(_ -> Files.exists(SCHEMA)), text -> Tool.run(folder, "xmllint",
				"--noout", "--relaxng", SCHEMA.toString(), write("cluster.conf", text)).assertOk());
		for (EffectiveNode node : design.cluster.nodes()) {
			once(Optional.of(joined(design, node, "/etc/drbd.d/global_common.conf") + joined(design, node,
					"/etc/drbd.d/.*\\.res")).filter(text -> text.contains(node.uname().value())),
					text -> drbdadm(design.cluster, node, text));
		}
		if (cib.isPresent()) {
			CibTree.graph(design.cluster).tops().forEach(top -> portsAreOpen(design, top));
		}
		// Last, because a warning can excuse it, and it must hide no other fault.
		String resources = cib.or(() -> design.file("/cluster.conf")).orElseThrow();
		for (EffectiveGuest guest : design.cluster.guests().all()) {
			String name = guest.name().value();
			assertTrue(resources.contains(cib.isPresent() ? "/" + name + ".xml\"" : "<vm name=\"" + name + "\""),
					IDLE_GUEST.formatted(name));
		}
	}

	/** Whether the problem tells the user of this fault of {@link #judge}, and names the same thing. */
	static boolean predicts(Finding problem, AssertionError fault) {
		return switch (problem.code()) {
		case GUEST_WITHOUT_SERVICE -> fault.getMessage().startsWith(IDLE_GUEST.formatted(problem.args().getFirst()));
		case NEVER_STARTS -> fault.getMessage().startsWith(NOT_STARTED)
				&& fault.getMessage().contains(problem.args().getFirst().split(" ")[0]);
		// The scheduler does not know that DRBD refuses to write.
		case DRBD_QUORUM -> fault.getMessage().contains("DRBD has no quorum")
				&& fault.getMessage().contains(problem.args().getFirst());
		default -> false;
		};
	}

	private void once(Optional<String> text, Check check) throws IOException {
		if (text.isPresent() && !accepted.contains(text.get())) {
			check.of(text.get());
			accepted.add(text.get());
		}
	}

	private String write(String name, String text) throws IOException {
		return Files.writeString(folder.resolve(name), text.replaceAll("@SECRET\\([^)]*\\)@", "secret")).toString();
	}

	private static String joined(WalkedDesign design, EffectiveNode node, String paths) {
		return design.files().keySet().stream().filter(path -> path.matches(Pattern.quote(node.name().value()) + paths))
				.map(design.files()::get).collect(Collectors.joining());
	}

	private void schedule(EffectiveCluster cluster, String cib) throws IOException {
		RealScheduler scheduler = new RealScheduler(folder, cib);
		assertEquals(List.of(), CibTree.graph(cluster).resources().stream()
				.filter(one -> one.isPrimitive() && !one.isFenceDevice() && !one.top().isBundle()).map(CibResource::id)
				.filter(id -> scheduler.started().stream().noneMatch(place -> place.startsWith(id + "@"))).toList(),
				NOT_STARTED);
		scheduler.compareLostNodes(cluster);
	}

	private void drbdadm(EffectiveCluster cluster, EffectiveNode node, String text) throws IOException {
		String program = Stacks.resources(cluster).isEmpty() ? "/lib/drbd/drbdadm-83"
				: cluster.replication().dialect().hasMesh() ? "drbdadm" : "/lib/drbd/drbdadm-84";
		Tool.require(program);
		// It wants the node's addresses.
		String addresses = cluster.replication().resources().stream().flatMap(resource -> resource.hosts().stream())
				.flatMap(host -> host.address().stream()).map(address -> "ip addr add " + address.value() + " dev lo\n")
				.distinct().collect(Collectors.joining());
		Tool.run(folder, Map.of("__DRBD_NODE__", node.uname().value()),
				"ip link set lo up\n" + addresses + program
						+ " -c " + write("drbd.conf", text) + " dump all > /dev/null", "unshare", "-n", "sh")
						.assertOk();
	}

	private static void portsAreOpen(WalkedDesign design, CibResource group) {
		String rules = design.cluster.nodes().stream().map(node -> joined(design, node, "/etc/.*(nft|firewall).*"))
				.collect(Collectors.joining());
		for (CibResource server : rules.isEmpty() ? List.<CibResource>of() : group.primitives()) {
			String port = PORTS.get(server.agent().replaceFirst(".*:", ""));
			group.primitives().stream().filter(one -> port != null && one.agent().endsWith(":IPaddr2"))
					.flatMap(one -> one.parameter("ip").stream()).forEach(address -> assertTrue(rules.lines().anyMatch(
							line -> line.matches(".*\\b" + port + "\\b.*") && (line.matches(".*\\b" + address + "\\b.*")
									|| !line.matches(".*(daddr|destination).*"))), "a port is closed: " + port));
		}
	}
}
