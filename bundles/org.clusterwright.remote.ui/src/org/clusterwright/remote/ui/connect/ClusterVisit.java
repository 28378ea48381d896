package org.clusterwright.remote.ui.connect;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourcePoll;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.AddressLogin;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.FoundMember;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.LinkState;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.NodeWatches;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.LoginChoices;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.DesignServices;
import org.eclipse.core.runtime.ILog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;

/** Finds a cluster and then keeps asking it, on threads of its own, until it is closed. */
final class ClusterVisit implements AutoCloseable {
	private static final long STATUS_PAUSE_MILLIS = 250;
	private static final long RESOURCES_PAUSE_MILLIS = 2000;

	/** Told on the UI thread, and no more once the visit is closed. */
	interface Listener {
		void step(String text);

		void failed(String why);

		void found(Found cluster);

		void status(ClusterStatus status);

		/** @param failure why there are no rows */
		void resources(List<PlacedRow> rows, Optional<String> failure);
	}

	/**
	 * @param problems  the errors and warnings of the configuration
	 * @param unchecked why the configuration was not checked
	 * @param unread    the members that have not answered
	 * @param choices   the Host Settings with which a design reaches the nodes in the same way
	 */
	record Found(String address, String name, List<FoundFile> files, List<Finding> problems,
			Optional<String> unchecked, List<String> unread, Map<String, LoginChoices> choices) {
	}

	@FunctionalInterface
	private interface Work {
		void run() throws IOException, InterruptedException;
	}

	private final Display display = Display.getCurrent();
	private final AddressLogin login;
	private final boolean legacy;
	private final Listener listener;
	private final ConnectedCluster cluster;
	private final List<Thread> threads = new CopyOnWriteArrayList<>();
	private volatile boolean isClosed;

	ClusterVisit(AddressLogin login, boolean legacy, Listener listener) {
		this.login = login;
		this.legacy = legacy;
		this.listener = listener;
		cluster = new ConnectedCluster(login, ConnectedCluster.Depth.EVERYTHING, new ConnectedCluster.Listener() {
			@Override
			public void step(String text) {
				tell(() -> listener.step(text));
			}
		});
		start(this::visit);
	}

	private void start(Work work) {
		threads.add(Thread.ofPlatform().daemon().name("cluster without a design").start(() -> {
			try {
				work.run();
			} catch (IOException e) {
				tell(() -> listener.failed(IoMessages.of(e).replace("(--el6)", Messages.legacyAdvice)));
			} catch (InterruptedException e) {
				Thread.currentThread().interrupt();
			} catch (RuntimeException e) {
				ILog.of(ClusterVisit.class).error(e.toString(), e);
				tell(() -> listener.failed(NLS.bind(Messages.internalError, e)));
			}
		}));
	}

	private void tell(Runnable news) {
		if (!display.isDisposed()) {
			display.asyncExec(() -> {
				if (!isClosed) {
					news.run();
				}
			});
		}
	}

	private void visit() throws IOException, InterruptedException {
		ClusterLanguage language = DesignServices.language();
		List<String> unread = cluster.members().stream().filter(member -> member.failure().isPresent())
				.map(FoundMember::name).toList();
		tell(() -> listener.step(Messages.importing));
		ParsedDesign design = language.check(cluster.design(language), () -> false);
		EffectiveCluster effective = Stacks.effective(design.root().orElseThrow());
		Map<String, FoundMember> nodes = cluster.nodes(effective);
		PlannedCluster planned = PlannedCluster.of(effective);
		Found found = new Found(login.address(), planned.name(), cluster.files(),
				design.findings().stream().filter(problem -> problem.severity() != Severity.INFO)
						.sorted(Comparator.comparing(Finding::severity)).toList(),
				cluster.whyNoResources(), unread, choices(effective, nodes));
		tell(() -> listener.found(found));
		start(() -> followResources(nodes, planned));
		try (NodeWatches watches = new NodeWatches()) {
			nodes.forEach((name, member) -> watches.add(name, member.link()));
			while (!isClosed) {
				ClusterStatus status = ClusterStatus.of(planned, watches.states(), Instant.now(), false, false,
						watches.readiness());
				tell(() -> listener.status(status));
				Thread.sleep(STATUS_PAUSE_MILLIS);
				watches.awaitNews();
			}
		}
	}

	private Map<String, LoginChoices> choices(EffectiveCluster design, Map<String, FoundMember> nodes) {
		Map<String, LoginChoices> choices = new HashMap<>();
		ClusterLogin usual = new ClusterLogin(Place.SITE, login.config());
		for (DesignNode node : DesignNode.of(design)) {
			FoundMember member = nodes.get(node.name());
			// A link that has failed may have led to another machine.
			if (member != null && !(member.link().state() instanceof LinkState.Failed)) {
				try {
					choices.put(node.name(), LoginChoices.toReach(member.host(), usual.host(node), legacy));
				} catch (IOException e) {
					// The Cluster view says what is wrong with the SSH configuration for this name.
					continue;
				}
			}
		}
		return choices;
	}

	private void followResources(Map<String, FoundMember> nodes, PlannedCluster planned) throws InterruptedException {
		ResourcePoll poll = new ResourcePoll();
		Map<String, NodeShell> shells = new HashMap<>();
		nodes.forEach((name, member) -> shells.put(name, new SshShell(member.host(), member.link())));
		while (!isClosed) {
			List<String> up = nodes.keySet().stream()
					.filter(name -> nodes.get(name).link().state() instanceof LinkState.Up).toList();
			try {
				if (up.isEmpty()) {
					throw new IOException(Messages.noneConnected);
				}
				List<PlacedRow> rows = PlacedRow.of(poll.read(up, shells::get, planned), planned);
				tell(() -> listener.resources(rows, Optional.empty()));
			} catch (IOException e) {
				tell(() -> listener.resources(List.of(), Optional.of(IoMessages.of(e))));
			}
			Thread.sleep(RESOURCES_PAUSE_MILLIS);
		}
	}

	/** Returns at once: ending a connection to a dead node can take a while. */
	@Override
	public void close() {
		isClosed = true;
		Thread.ofPlatform().daemon().name("disconnect").start(() -> {
			for (Thread thread : threads) {
				thread.interrupt();
			}
			cluster.close();
			// A question that was under way may have opened its connection again.
			for (Thread thread : threads) {
				try {
					thread.join(RESOURCES_PAUSE_MILLIS);
				} catch (InterruptedException e) {
					Thread.currentThread().interrupt();
				}
			}
			cluster.close();
		});
	}
}
