package org.clusterwright.cli;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.FoundMember;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.remote.HostLink;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.NodeWatches;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.ReadinessCheck;

/** Asks the nodes of one design or address how they are, until it is closed. */
final class StatusReading implements AutoCloseable {
	private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15L * ReadinessCheck.PATIENCE);

	final RunningNodes running;
	private final NodeWatches watches;
	private final LocalTerminal terminal;
	private final PlannedCluster design;
	private final boolean isPractice;

	/** @param reached is told of each node of an address that accepts the login */
	static StatusReading of(String operand, Arguments arguments, Supplier<ClusterLanguage> language, Streams streams,
			LocalTerminal terminal, Consumer<HostLink> reached) throws UsageException, IOException {
		NodeWatches watches = new NodeWatches();
		// The nodes of an address are asked while their files are still being imported.
		RunningNodes running = RunningNodes.of(operand, arguments, language, streams, NodeLogin.answers(terminal,
				arguments),
				new ConnectedCluster.Listener() {
					@Override
					public void found(FoundMember member) {
						watches.begin(member.link());
					}

					@Override
					public void reached(HostLink link) {
						reached.accept(link);
						watches.beginReadiness(link);
					}
				});
		if (running.hasDesign()) {
			// A practice cluster has stand-ins for servers, which listen nowhere.
			if (!arguments.has("--practice")) {
				watches.expectPorts(PlannedCluster.portsOf(running.design().cluster()));
			}
			running.nodes().values().forEach(node -> watches.beginReadiness(node.link()));
		}
		return new StatusReading(running, watches, arguments, terminal);
	}

	StatusReading(RunningNodes running, NodeWatches watches, Arguments arguments, LocalTerminal terminal) {
		this.running = running;
		this.watches = watches;
		this.terminal = terminal;
		isPractice = arguments.has("--practice");
		running.nodes().forEach((name, node) -> watches.add(name, node.link()));
		if (running.hasDesign()) {
			running.nodes().values().forEach(node -> node.link().connect());
		}
		design = PlannedCluster.of(running.design().cluster());
	}

	ClusterStatus now() {
		return with(watches.readiness());
	}

	private ClusterStatus with(ClusterReadiness readiness) {
		return ClusterStatus.of(design, watches.states(), Instant.now(), isPractice, running.hasDesign(), readiness);
	}

	ClusterStatus next() throws InterruptedException {
		watches.awaitNews();
		return now();
	}

	/** As soon as each node has said all or cannot be reached. */
	ClusterStatus first() throws InterruptedException {
		awaitProbes();
		return with(watches.awaitReadiness());
	}

	ClusterStatus withoutReadiness() throws InterruptedException {
		awaitProbes();
		return running.hasDesign() ? new ClusterStatus(design, watches.states(), Instant.now(), isPractice)
				: ClusterStatus.withoutDesign(design, watches.states(), Instant.now());
	}

	private void awaitProbes() throws InterruptedException {
		long end = System.nanoTime() + PATIENCE_NANOS;
		while (System.nanoTime() < end && !watches.states().stream()
				.allMatch(node -> node.hasSaidAll() || node.contact() == NodeState.Contact.LOST)) {
			watches.awaitNews();
			// The user's time is not the nodes'.
			end = terminal.isAsking() ? System.nanoTime() + PATIENCE_NANOS : end;
		}
	}

	/** A busy node may take longer than {@link #first} waits. */
	ClusterStatus withCib() throws InterruptedException {
		ClusterStatus status = first();
		for (long end = System.nanoTime() + 3 * PATIENCE_NANOS; System.nanoTime() < end && status.explainer().isEmpty()
				&& status.nodes().stream().anyMatch(node -> node.answers() && !node.hasSaidAll());) {
			status = next();
		}
		return status;
	}

	@Override
	public void close() {
		running.close();
		watches.close();
	}
}
