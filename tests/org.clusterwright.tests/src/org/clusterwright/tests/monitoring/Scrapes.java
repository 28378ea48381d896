package org.clusterwright.tests.monitoring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What Prometheus has of the cluster in pair.cluster, with the labels of ha_cluster_exporter 1.3.1. */
final class Scrapes {
	private static final List<String> NODES = List.of("a", "b");
	/** Each series has a sample a minute. */
	private final Map<String, String> series = new LinkedHashMap<>();
	private final String job;

	/** A healthy cluster. */
	Scrapes(String job, boolean isDrbd9) {
		this.job = job;
		for (String node : NODES) {
			from(node, "up", "", 1);
			for (String collector : List.of("pacemaker", "corosync", "sbd", "drbd")) {
				from(node, "ha_cluster_scrape_success", "collector=" + collector,
						isDrbd9 || !collector.equals("drbd") ? 1 : 0);
			}
			if (isDrbd9) {
				from(node, "ha_cluster_drbd_resources", "resource=data volume=0 disk_state=uptodate", 1);
				from(node, "ha_cluster_drbd_connections", "resource=data volume=0 peer_disk_state=uptodate", 1);
			}
			all("ha_cluster_pacemaker_nodes", "node=" + node + " type=member status=online", 1);
			for (String status : List.of("standby", "maintenance", "unclean")) {
				all("ha_cluster_pacemaker_nodes", "node=" + node + " type=member status=" + status, 0);
			}
			all("ha_cluster_pacemaker_node_attributes", "node=" + node + " name=master-drbd-data value=10000", 1);
			all("ha_cluster_pacemaker_fail_count", "node=" + node + " resource=pages-fs", 0);
		}
		all("ha_cluster_corosync_quorate", "", 1);
		all("ha_cluster_corosync_member_votes", "node_id=0 node=Qdevice", 1);
		all("ha_cluster_corosync_rings", "number=0", 1);
		all("ha_cluster_corosync_rings", "number=1", 1);
		all("ha_cluster_sbd_devices", "device=/dev/mapper/sbd status=healthy", 1);
		all("ha_cluster_pacemaker_stonith_enabled", "", 1);
		List.of("sbd", "pages-fs", "ip-192.168.10.50").forEach(resource -> runs(resource, "a", "started"));
		runs("drbd-data", "a", "promoted").runs("drbd-data", "b", "unpromoted");
	}

	/** @param labels words like {@code node=a} */
	Scrapes from(String node, String metric, String labels, int value) {
		series.put(metric + "{" + ("job=" + job + " instance=" + node + " " + labels).strip()
				.replaceAll("=(\\S+)", "=\"$1\"").replace(' ', ',') + "}", value + "x40");
		return this;
	}

	Scrapes all(String metric, String labels, int value) {
		NODES.forEach(node -> from(node, metric, labels, value));
		return this;
	}

	Scrapes runs(String resource, String node, String role) {
		return all("ha_cluster_pacemaker_resources",
				"node=" + node + " resource=" + resource + " role=" + role + " managed=true status=active", 1);
	}

	/** Gives other samples, in promtool's notation, to the series that match; none removes them. */
	Scrapes set(String regex, String samples) {
		List<String> found = series.keySet().stream().filter(Pattern.compile(regex.replace('\'', '"')).asPredicate())
				.toList();
		if (found.isEmpty()) {
			throw new AssertionError("no series matches " + regex);
		}
		found.forEach(name -> series.compute(name, (_, _) -> samples.isEmpty() ? null : samples));
		return this;
	}

	Scrapes without(String regex) {
		return set(regex, "");
	}

	/** The node is off, and the other has fenced it. */
	Scrapes withoutB() {
		return without("instance='b'").from("b", "up", "", 0).set("node='b'.*'online'", "0x40")
				.without("(resources|attributes).*node='b'");
	}

	String yaml() {
		return series.entrySet().stream().map(each -> "      - {series: '" + each.getKey() + "', values: "
				+ each.getValue() + "}\n").collect(Collectors.joining());
	}
}
