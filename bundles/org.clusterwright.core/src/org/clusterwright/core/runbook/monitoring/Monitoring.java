package org.clusterwright.core.runbook.monitoring;

import static org.clusterwright.core.runbook.monitoring.Quoting.oneLine;
import static org.clusterwright.core.runbook.monitoring.Quoting.template;
import static org.clusterwright.core.runbook.monitoring.Quoting.yaml;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.runbook.pacemaker.LostRedundancy;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.DataLines;

/** The files that Prometheus needs to watch one Pacemaker cluster. The design must have nodes, and no errors. */
public final class Monitoring {
	/** The exporter's TCP port. */
	public static final int PORT = 9664;

	private final EffectiveCluster cluster;
	private final Series series;
	private final Coverage coverage = new Coverage();

	/** @param job the name of the scrape job, which tells this cluster's series from those of others */
	public Monitoring(EffectiveCluster cluster, String job) {
		this.cluster = cluster;
		series = new Series(job);
		HealthyState healthy = new HealthyState(cluster);
		new NodeAlerts(cluster, series, coverage).add();
		new ResourceAlerts(CibTree.graph(cluster), healthy, series, coverage).add();
		new DrbdAlerts(cluster, healthy, series, coverage).add();
	}

	public static String usualJob(EffectiveCluster cluster) {
		return "cluster-" + cluster.name().value();
	}

	/** What the rules cannot watch, in sentences. */
	public List<String> gaps() {
		return List.copyOf(coverage.gaps());
	}

	/** Whether the design has a firewall that lets nobody reach the exporter of some node. */
	public boolean isPortClosed() {
		Firewall firewall = cluster.firewall();
		return firewall.managed().value() && cluster.nodes().stream().anyMatch(node -> firewall.openings(node).stream()
				.filter(opening -> opening.protocol() == Firewall.Protocol.TCP)
				.flatMap(opening -> opening.ports().stream())
				.noneMatch(ports -> ports.value().first() <= PORT && PORT <= ports.value().last()));
	}

	/** @param url where the runbook is published, without a fragment */
	public String rules(Document runbook, URI url) {
		StringBuilder out = new StringBuilder("# Prometheus rules for the cluster " + oneLine(cluster.name().value())
				+ ", version " + cluster.version().value() + ". Generate them again when the design changes.\n");
		gaps().forEach(gap -> out.append("# ").append(oneLine(gap)).append('\n'));
		out.append("groups:\n  - name: ").append(yaml(series.job())).append("\n    interval: 15s\n    rules:\n");
		series.recordings().forEach((name, expression) -> {
			out.append("      - record: ").append(name).append('\n');
			out.append("        expr: ").append(yaml(expression)).append('\n');
			// Without it, promtool takes the rules of two clusters in one file for duplicates.
			out.append("        labels:\n          job: ").append(yaml(series.job())).append('\n');
		});
		Map<String, String> anchors = runbook.anchors();
		for (Alert alert : coverage.alerts()) {
			// The runbook of a single node has nothing on fencing, nor that of a design without DRBD on copies.
			String section = anchors.containsKey(alert.section()) ? alert.section() : LostRedundancy.LOOK;
			write(alert, section, url.toASCIIString() + "#" + anchors.get(section), out);
		}
		return out.toString();
	}

	private void write(Alert alert, String section, String url, StringBuilder out) {
		Map<String, String> labels = new TreeMap<>(alert.labels());
		labels.put("cluster", cluster.name().value());
		labels.put("job", series.job());
		labels.put("severity", alert.severity().name().toLowerCase(Locale.ROOT));
		out.append("      - alert: ").append(alert.name()).append('\n');
		out.append("        expr: ").append(yaml(alert.expression())).append('\n');
		out.append("        for: ").append(alert.minutes()).append("m\n        labels:\n");
		labels.forEach((name, value) -> out.append("          " + name + ": " + yaml(template(value)) + "\n"));
		out.append("        annotations:\n");
		out.append("          summary: ").append(yaml(template(cluster.name().value()) + ": " + alert.summary() + "."));
		out.append("\n          runbook: ").append(yaml(section));
		out.append("\n          runbook_url: ").append(yaml(url)).append('\n');
	}

	/**
	 * The part of prometheus.yml that gives the series the labels that the rules expect.
	 *
	 * @param network where Prometheus reaches the nodes; by default the first with a gateway, or else the cluster's
	 */
	public String scrapeConfig(Optional<EffectiveNetwork> network) {
		Optional<EffectiveNetwork> chosen = network.or(() -> cluster.networks().all().stream()
				.filter(each -> !cluster.networks().gateways(each).isEmpty()).findFirst())
				.or(cluster.networks()::clusterNetwork);
		StringBuilder out = new StringBuilder("# For prometheus.yml. The rules rely on job_name and on the instance "
				+ "labels; the targets may change.\nscrape_configs:\n  - job_name: " + yaml(series.job())
				+ "\n    scrape_interval: 15s\n    static_configs:\n");
		for (EffectiveNode node : cluster.nodes()) {
			String host = chosen.flatMap(each -> cluster.networks().addresses(node, each).stream().findFirst())
					.map(address -> address.value().toString()).orElse(node.hostName().value());
			out.append("      - targets: [").append(yaml((host.contains(":") ? "[" + host + "]" : host) + ":" + PORT));
			out.append("]\n        labels:\n          instance: ").append(yaml(node.uname().value())).append('\n');
		}
		return out.toString();
	}

	/** The script that lets the exporter read the links of corosync 3. It is the same for every cluster. */
	public static String linkScript() throws IOException {
		return DataLines.text(Monitoring.class, "corosync-links.sh");
	}
}
