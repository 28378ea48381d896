package org.clusterwright.cli;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.runbook.monitoring.Monitoring;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;

/** Writes the Prometheus rules of a design, or what they need. */
final class MonitoringVerb extends Verb {
	private static final String URL = "--runbook-url";
	private static final String JOB = "--job";
	private static final String NETWORK = "--network";
	private static final String SCRAPE = "--scrape-config";
	private static final String LINKS = "--link-script";

	MonitoringVerb() {
		super("monitoring", "write Prometheus alert rules");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--runbook-url URL | --scrape-config [--network N] | --link-script] [--job NAME] [-o "
				+ "FILE]")
				.operand(Choices.DESIGN)
				.text("Prints Prometheus rules for ha_cluster_exporter that expect the nodes, links, DRBD copies and "
						+ "services of a design, or writes them to a file. Each alert links to its section of the "
						+ "runbook.")
				.option("-o", "FILE", "the file to write")
				.option("--runbook-url", "URL", "where you publish the runbook, as HTML or Markdown (default: "
						+ "runbook.html)")
				.flag("--scrape-config", "write the scrape configuration that the rules expect instead")
				.option("--network", "N", "scrape the nodes on this network (default: the first with a gateway)")
				.flag("--link-script", "write the script that lets the exporter see corosync's links instead")
				.option("--job", "NAME", "the scrape job, which must be unique (default: cluster- and the cluster's "
						+ "name)")
				.text("Warnings say what the rules cannot watch. A design with errors has no rules; the errors are "
						+ "printed and the exit code is 1. The exporter needs Pacemaker, so a design for rhcs3 is "
						+ "refused.");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		check(arguments);
		URI url = url(arguments.value(URL).orElse("runbook.html"));
		Optional<Path> file = arguments.file();
		DesignInput source = DesignInput.read(arguments.operands().getFirst(), streams);
		PlannedDesign planned = PlannedDesign.of(source, call.language(), true);
		Optional<Plan> plan = planned.planOrErrors(source, streams);
		if (plan.isEmpty()) {
			return FINDINGS;
		}
		EffectiveCluster cluster = planned.cluster();
		if (!cluster.stack().configurable().contains("cib")) {
			throw new UsageException(source.name() + " is for " + cluster.stack().name() + ", and ha_cluster_exporter "
					+ "reads only Pacemaker, not " + cluster.stack().programs().services()
					+ "; use \"clusterwright status\" to watch this cluster");
		}
		if (cluster.nodes().isEmpty()) {
			throw new UsageException(source.name() + " has no nodes");
		}
		Monitoring monitoring = new Monitoring(cluster, arguments.value(JOB).orElse(Monitoring.usualJob(cluster)));
		String text = arguments.has(LINKS) ? Monitoring.linkScript()
				: arguments.has(SCRAPE) ? monitoring.scrapeConfig(network(arguments, cluster))
				: monitoring.rules(Manuals.runbook(cluster, plan.get(), Optional.empty()), url);
		source.deliver(text.getBytes(StandardCharsets.UTF_8), file, streams);
		if (!arguments.has(LINKS) && !arguments.has(SCRAPE)) {
			monitoring.gaps().forEach(streams::warn);
		}
		if (!arguments.has(LINKS) && monitoring.isPortClosed()) {
			streams.warn("The design's firewall does not open the exporter's port. Add: firewall { allow-tcp "
					+ Monitoring.PORT + " }");
		}
		return OK;
	}

	private static void check(Arguments arguments) throws UsageException {
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one file");
		}
		if (arguments.has(SCRAPE) && arguments.has(LINKS)) {
			throw new UsageException(SCRAPE + " cannot be combined with " + LINKS);
		}
		if (arguments.value(NETWORK).isPresent() && !arguments.has(SCRAPE)) {
			throw new UsageException(NETWORK + " needs " + SCRAPE);
		}
		if (arguments.value(JOB).filter(job -> !job.matches("\\P{Cc}+") || job.isBlank()).isPresent()) {
			throw new UsageException(JOB + " needs a name on one line");
		}
	}

	private static URI url(String text) throws UsageException {
		try {
			URI url = new URI(text);
			if (text.isEmpty() || url.getRawFragment() != null) {
				throw new UsageException(URL + " needs the address of the whole runbook, without #");
			}
			return url;
		} catch (URISyntaxException e) {
			throw new UsageException(URL + " is not a URL: " + e.getMessage());
		}
	}

	private static Optional<EffectiveNetwork> network(Arguments arguments, EffectiveCluster cluster)
			throws UsageException {
		Optional<String> name = arguments.value(NETWORK);
		List<EffectiveNetwork> usable = cluster.networks().all().stream().filter(network -> cluster.nodes().stream()
				.anyMatch(node -> !cluster.networks().addresses(node, network).isEmpty())).toList();
		Optional<EffectiveNetwork> found = usable.stream()
				.filter(network -> name.equals(Optional.of(network.name().value()))).findFirst();
		if (name.isPresent() && found.isEmpty()) {
			throw new UsageException("the design has no node addresses on a network " + name.get() + (usable.isEmpty()
					? "" : "; use " + String.join(", ", usable.stream().map(each -> each.name().value()).toList())));
		}
		return found;
	}
}
