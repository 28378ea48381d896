package org.clusterwright.core.runbook.monitoring;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.Document;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.model.effective.EffectiveCluster;

/** The files that let Prometheus watch a design's cluster, with the usual job and network. */
public enum MonitoringFile {
	RULES("-rules.yml"),
	SCRAPE_CONFIG("-scrape.yml"),
	LINK_SCRIPT("-links.sh");

	private final String suffix;

	MonitoringFile(String suffix) {
		this.suffix = suffix;
	}

	/** What follows the design's name in the name of the file. */
	public String suffix() {
		return suffix;
	}

	/** Why a design has no such files, in a sentence. */
	public static Optional<String> whyNone(EffectiveCluster cluster) {
		if (!cluster.stack().configurable().contains("cib")) {
			return Optional.of("The rules are for ha_cluster_exporter, which reads only Pacemaker, not "
					+ cluster.stack().programs().services() + ". Use Status to watch this cluster.");
		}
		return cluster.nodes().isEmpty() ? Optional.of("The design has no nodes.") : Optional.empty();
	}

	/** Where the runbook is published; empty if the text is not the address of a whole page. */
	public static Optional<URI> runbookUrl(String text) {
		try {
			return Optional.of(new URI(text)).filter(url -> !text.isEmpty() && url.getRawFragment() == null);
		} catch (URISyntaxException e) {
			return Optional.empty();
		}
	}

	/**
	 * Writes the file, and returns what the user should know of it, in sentences.
	 *
	 * @param runbook the document at {@code url}, to whose sections the alerts link
	 */
	public List<String> write(Path file, EffectiveCluster cluster, Document runbook, URI url) throws IOException {
		Monitoring monitoring = new Monitoring(cluster, Monitoring.usualJob(cluster));
		String text = switch (this) {
			case RULES -> monitoring.rules(runbook, url);
			case SCRAPE_CONFIG -> monitoring.scrapeConfig(Optional.empty());
			case LINK_SCRIPT -> Monitoring.linkScript();
		};
		FileReplacement.put(file, text.getBytes(StandardCharsets.UTF_8));
		List<String> warnings = new ArrayList<>(this == RULES ? monitoring.gaps() : List.of());
		if (this != LINK_SCRIPT && monitoring.isPortClosed()) {
			warnings.add("The design's firewall does not open the exporter's port. Add: firewall { allow-tcp "
					+ Monitoring.PORT + " }");
		}
		return warnings;
	}
}
