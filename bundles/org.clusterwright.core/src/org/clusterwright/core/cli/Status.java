package org.clusterwright.core.cli;

import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.clusterwright.core.extension.DriftVerdict;
import org.clusterwright.core.live.Place;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.NodeState.Contact;
import org.clusterwright.core.status.NodeWatch;
import org.clusterwright.core.status.PlannedCluster;
import org.clusterwright.core.status.Probe;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;

/** Says how the running cluster of a design is. */
final class Status implements Verb {
	private static final int PATIENCE_MILLIS = 15_000;
	private static final int STEP_MILLIS = 500;

	private final Supplier<ClusterLanguage> language;

	Status(Supplier<ClusterLanguage> language) {
		this.language = language;
	}

	@Override
	public String name() {
		return "status";
	}

	@Override
	public String synopsis() {
		return "FILE [--watch] [--json]";
	}

	@Override
	public String purpose() {
		return "check the running cluster and report where it differs from the design";
	}

	@Override
	public String details() {
		return """
				Queries all nodes of a design over SSH: membership and quorum, services and guests, DRBD, bonds. The answers are compared with each other and with the design. The report says what is
				wrong, what it means and what to do. Nothing is installed or changed on the nodes.
				Its first line answers whether a node's services would come back if it died now: yes, no or unknown, with the reasons.
				It includes the verdict of "drift". It needs root, or sudo without a password; what it may not read is unknown.
				  --watch        keep running and print the status whenever it changes, until Ctrl+C
				  --json         one JSON object: that answer, nodes, services and judgements, each with its severity, summary, meaning and what to do
				The exit code is 1 if there is an error, and 2 if no node could be queried.
				""" + NodeLogin.DETAILS;
	}

	@Override
	public int run(List<String> words, Streams streams) throws UsageException, IOException {
		Set<String> plain = new HashSet<>(NodeLogin.PLAIN);
		plain.addAll(Set.of("--watch", "--json"));
		Arguments arguments = Arguments.parse(words, NodeLogin.VALUED, plain);
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one design");
		}
		if (arguments.has("--watch") && arguments.has("--json")) {
			throw new UsageException("--json cannot be combined with --watch");
		}
		NodeLogin.ReadDesign read = NodeLogin.read(arguments.operands().get(0), arguments, language.get(), streams);
		EffectiveCluster cluster = read.cluster();
		PlannedCluster design = PlannedCluster.of(cluster);
		boolean practice = arguments.has("--practice");
		StatusPrinter printer = new StatusPrinter(streams.out());
		LocalTerminal terminal = new LocalTerminal(streams);
		SshQuestions questions = NodeLogin.questions(terminal, arguments);
		Semaphore news = new Semaphore(0);
		List<HostLink> links = new ArrayList<>();
		List<NodeWatch> watches = new ArrayList<>();
		Map<String, DriftVerdict.Node> nodes = new HashMap<>();
		Place place = practice ? Place.PRACTICE : Place.SITE;
		try (DriftCheck drift = new DriftCheck(read.language(), read.text(), place, nodes)) {
			for (SshHost host : NodeLogin.hosts(arguments.operands().get(0), cluster, arguments)) {
				HostLink link = new HostLink(() -> host.givenUpAfter(SshHost.SHORT_SILENCE), questions);
				links.add(link);
				watches.add(new NodeWatch(host::name, link, Clock.systemUTC(), news::release));
				nodes.put(host.name(), new DriftVerdict.Node(host, link));
				link.connect();
			}
			drift.start();
			Supplier<ClusterStatus> now = () -> new ClusterStatus(design, watches.stream().map(NodeWatch::state).toList(), Clock.systemUTC().instant(), practice);
			ClusterStatus first = first(now, news);
			DriftVerdict verdict = drift.await();
			if (arguments.has("--json")) {
				new FindingReport().printJson(streams, json -> StatusPrinter.json(first, verdict, json));
			} else {
				printer.print(first, verdict);
			}
			if (arguments.has("--watch")) {
				boolean screen = terminal.isInteractive();
				while (!streams.out().isClosed()) {
					news.tryAcquire(STEP_MILLIS, TimeUnit.MILLISECONDS);
					news.drainPermits();
					printer.printChanges(now.get(), drift.latest(), screen);
				}
			}
			boolean hasError = StatusPrinter.judgements(first, verdict).stream()
					.anyMatch(judgement -> judgement.severity() == Severity.ERROR);
			boolean isBlind = first.nodes().stream().noneMatch(node -> node.answers()
					&& (node.facts().knows(Probe.MEMBERS) || node.facts().knows(Probe.SERVICES)));
			return isBlind ? FAILED : hasError ? FINDINGS : OK;
		} catch (InterruptedException e) {
			throw new IOException("cancelled", e);
		} finally {
			watches.forEach(NodeWatch::close);
			links.forEach(HostLink::close);
		}
	}

	/** As soon as each node has said all or cannot be reached. */
	private static ClusterStatus first(Supplier<ClusterStatus> now, Semaphore news) throws InterruptedException {
		long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
		ClusterStatus status = now.get();
		while (System.nanoTime() < end && !status.nodes().stream().allMatch(n -> n.hasSaidAll() || n.contact() == Contact.LOST)) {
			news.tryAcquire(STEP_MILLIS, TimeUnit.MILLISECONDS);
			status = now.get();
		}
		return status;
	}
}
