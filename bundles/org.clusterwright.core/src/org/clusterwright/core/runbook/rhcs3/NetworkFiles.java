package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.effective.EffectiveNode;

/** The network's files of one node, what differs on the others, and what the bonds' options mean. */
final class NetworkFiles {
	private static final String DIRECTORY = "/etc/sysconfig/network-scripts/";

	private final RunbookCluster site;
	private final DocumentBuilder out;

	private NetworkFiles(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		new NetworkFiles(site, out).write();
	}

	private void write() {
		EffectiveNode node = site.first();
		List<EffectiveInterface> all = site.cluster().interfaces().of(node);
		out.section("Interfaces");
		for (Kind kind : List.of(Kind.BRIDGE, Kind.VLAN, Kind.BOND, Kind.NIC)) {
			List<EffectiveInterface> some = all.stream().filter(i -> i.kind() == kind).toList();
			if (kind == Kind.BOND && !some.isEmpty()) {
				options();
			}
			some.forEach(i -> site.file(node, DIRECTORY + "ifcfg-" + i.fileSuffix())
					.ifPresent(f -> out.file(RichText.value(f.path().text()) + " on " + RunbookCluster.code(node) + ", " + RichText.plain(i.title().value()) + ":", RunbookCluster.shown(f))));
		}
		site.paths(node, DIRECTORY + "route-").forEach(p -> site.list(out, p));
		differences(node);
		if (all.stream().anyMatch(i -> i.kind() == Kind.BRIDGE)) {
			out.text("A bridge's file must sort after those of its bond and NICs, because the network scripts start them in that order. Remember that before you rename one.");
		}
		site.list(out, "/etc/sysconfig/network");
		site.list(out, "/etc/modprobe.d/bonding.conf");
		site.file(node, "/etc/udev/rules.d/70-persistent-net.rules").ifPresent(f -> out.file(RichText.value(f.path().text()) + " on " + RunbookCluster.code(node) + ":", RunbookCluster.shown(f)));
		out.section("Host names");
		site.list(out, "/etc/hosts");
	}

	/** What the other nodes' files say differently: addresses above all. */
	private void differences(EffectiveNode first) {
		List<List<String>> rows = new ArrayList<>();
		for (EffectiveNode node : site.nodes().subList(1, site.nodes().size())) {
			for (String path : site.paths(node, DIRECTORY)) {
				Optional<NativeFile> before = site.file(first, path);
				Set<String> known = before.map(f -> (Set<String>) new LinkedHashSet<>(f.content().text().lines().toList())).orElse(Set.of());
				String other = String.join(", ", RunbookCluster.shown(site.file(node, path).orElseThrow()).lines().filter(l -> !known.contains(l) && !l.isBlank()).map(RichText::value)
						.toList());
				if (!other.isEmpty()) {
					rows.add(List.of(RunbookCluster.code(node), RichText.value(path.substring(DIRECTORY.length())), other));
				}
			}
		}
		if (!rows.isEmpty()) {
			out.text((site.nodes().size() == 2 ? "On the other node" : "On the other nodes") + " these lines are different:");
			out.table(List.of("Node", "File", "Instead"), rows);
		}
	}

	private void options() {
		List<EffectiveBond> bonds = site.cluster().bonding().all();
		out.text("Bonding options:");
		List<String> items = new ArrayList<>();
		Map<String, Set<String>> values = new LinkedHashMap<>();
		bonds.forEach(b -> site.cluster().bonding().options(b, site.first()).forEach(o -> values.computeIfAbsent(o.name(), k -> new LinkedHashSet<>()).add(o.value().value())));
		values.forEach((name, all) -> meaning(name).ifPresent(m -> items.add(RichText.value(name + "=" + String.join(" or ", all)) + ": " + m)));
		out.items(items);
	}

	private static Optional<String> meaning(String option) {
		return Optional.ofNullable(switch (option) {
			case "mode" -> "`1` (active-backup) uses one link and keeps the other ready. It is the safest mode for corosync, and the only one that Red Hat supports on every EL6 release.";
			case "miimon" -> "how often the link is checked, in milliseconds.";
			case "use_carrier" -> "`1` asks the NIC's driver. Try `0` if a pulled cable goes unnoticed.";
			case "updelay" -> "how long a link must be up before it is used, in milliseconds. Switches bring a link up before they forward packets; raise it if the switch test loses packets.";
			case "downdelay" -> "how long a link must be down before it is disabled, in milliseconds.";
			case "primary" -> "the link that is used whenever it is up.";
			default -> null;
		});
	}
}
