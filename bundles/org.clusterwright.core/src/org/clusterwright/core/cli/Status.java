package org.clusterwright.core.cli;

import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.clusterwright.core.extension.DriftVerdict;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.FoundMember;
import org.clusterwright.core.live.Place;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.NodeState.Contact;
import org.clusterwright.core.status.NodeWatches;
import org.clusterwright.core.status.PlannedCluster;
import org.clusterwright.core.status.Probe;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.findings.Severity;

/** Says how the running cluster of a design is. */
final class Status implements Verb {
	private static final int PATIENCE_MILLIS = 15_000;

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
		return "FILE|ssh://HOST [--watch] [--json]";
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
				It includes the verdict of "drift". It needs root or sudo; what it may not read is unknown.
				With ssh://[user@]host[:port] in place of a design, it finds the other nodes from that one, and there is no drift.
				  --watch        keep running and print the status whenever it changes, until Ctrl+C
				  --json         one JSON object: that answer, nodes, services and judgements, each with its severity, summary, meaning and what to do
				The exit code is 1 if there is an error, and otherwise 2 if it could not read enough to answer.
				""" + NodeLogin.DETAILS;
	}

	@Override
	public int run(List<String> words, Streams streams) throws UsageException, IOException {
		Set<String> plain = new HashSet<>(NodeLogin.PLAIN);
		plain.addAll(Set.of("--watch", "--json"));
		Arguments arguments = Arguments.parse(words, NodeLogin.VALUED, plain);
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one design, or ssh://HOST");
		}
		if (arguments.has("--watch") && arguments.has("--json")) {
			throw new UsageException("--json cannot be combined with --watch");
		}
		LocalTerminal terminal = new LocalTerminal(streams);
		try (NodeWatches watches = new NodeWatches();
				RunningNodes running = RunningNodes.of(arguments.operands().get(0), arguments, language, streams, NodeLogin.answers(terminal, arguments), early(watches));
				DriftCheck drift = new DriftCheck(running.design().language(), running.design().text(), arguments.has("--practice") ? Place.PRACTICE : Place.SITE, running.nodes())) {
			running.nodes().forEach((name, node) -> watches.add(name, node.link()));
			if (running.hasDesign()) {
				running.nodes().values().forEach(node -> node.link().connect());
				drift.start();
			}
			PlannedCluster design = PlannedCluster.of(running.design().cluster());
			Supplier<ClusterStatus> now = () -> running.hasDesign() ? new ClusterStatus(design, watches.states(), Instant.now(), arguments.has("--practice"))
					: ClusterStatus.withoutDesign(design, watches.states(), Instant.now());
			ClusterStatus first = first(now, watches, terminal);
			DriftVerdict verdict = running.hasDesign() ? drift.await() : DriftVerdict.notChecked("there is no design");
			int exit = exit(first, verdict, streams);
			StatusPrinter printer = new StatusPrinter(streams.out());
			if (arguments.has("--json")) {
				new FindingReport().printJson(streams, json -> StatusPrinter.json(first, verdict, json));
			} else {
				printer.print(first, verdict);
			}
			if (arguments.has("--watch")) {
				boolean screen = terminal.isInteractive();
				while (!streams.out().isClosed()) {
					watches.awaitNews();
					printer.printChanges(now.get(), running.hasDesign() ? drift.latest() : verdict, screen);
				}
			}
			return exit;
		} catch (InterruptedException e) {
			throw new IOException("cancelled", e);
		}
	}

	/** The nodes of an address are asked while their files are still being imported. */
	private static ConnectedCluster.Listener early(NodeWatches watches) {
		return new ConnectedCluster.Listener() {
			@Override
			public void found(FoundMember member) {
				watches.begin(member.link());
			}
		};
	}

	private static int exit(ClusterStatus status, DriftVerdict drift, Streams streams) {
		boolean isBlind = status.nodes().stream().noneMatch(node -> node.answers()
				&& (node.facts().knows(Probe.MEMBERS) || node.facts().knows(Probe.SERVICES)));
		if (!isBlind && StatusPrinter.judgements(status, drift).stream().anyMatch(judgement -> judgement.severity() == Severity.ERROR)) {
			return FINDINGS;
		}
		if (isBlind || status.isPartlyUnread()) {
			streams.complain((isBlind ? "the" : "part of the") + " cluster's state could not be read");
			return FAILED;
		}
		return OK;
	}

	/** As soon as each node has said all or cannot be reached. */
	private static ClusterStatus first(Supplier<ClusterStatus> now, NodeWatches watches, LocalTerminal terminal) throws InterruptedException {
		long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
		ClusterStatus status = now.get();
		while (System.nanoTime() < end && !status.nodes().stream().allMatch(n -> n.hasSaidAll() || n.contact() == Contact.LOST)) {
			watches.awaitNews();
			// The user's time is not the nodes'.
			end = terminal.isAsking() ? System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS) : end;
			status = now.get();
		}
		return status;
	}
}
