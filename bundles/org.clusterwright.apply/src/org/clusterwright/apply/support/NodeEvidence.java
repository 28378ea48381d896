package org.clusterwright.apply.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.support.Evidence.ConfigFile;
import org.clusterwright.apply.support.Evidence.Part;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.live.DesignNode;
import org.clusterwright.core.live.NodeLogs;
import org.clusterwright.core.live.Place;
import org.clusterwright.core.logs.LogMoment;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.NodeState;
import org.clusterwright.core.status.NodeWatch;
import org.clusterwright.core.status.PlannedCluster;
import org.clusterwright.core.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;

/** Collects from the running nodes, and changes nothing there. A node that cannot be reached is tried only once. */
final class NodeEvidence {
	private static final Duration STATUS_PATIENCE = Duration.ofSeconds(15);
	private static final int STEP_MILLIS = 500;

	private final Evidence evidence;
	private final SupportCase.Access access;
	private final SshQuestions questions;
	private final Map<String, SshHost> reached = new LinkedHashMap<>();
	private final Map<String, String> unreached = new ConcurrentHashMap<>();

	NodeEvidence(Evidence evidence, SupportCase.Access access) {
		this.evidence = evidence;
		this.access = access;
		questions = new RememberedAnswers(access.questions());
	}

	void collect(ClusterLanguage language, long since, long until, Consumer<String> progress)
			throws InterruptedIOException {
		progress.accept("Asking the nodes for their status");
		evidence.attempt(() -> status(evidence.cluster.orElseThrow()), Part.STATUS);
		if (reached.isEmpty()) {
			evidence.missing("no node can be reached; a page can also be made from saved logs, a crm_report or a "
					+ "sosreport", Part.LOGS);
			evidence.missing("no node can be reached", Part.DRIFT, Part.LIVE);
			return;
		}
		unreached.keySet().forEach(node -> evidence.missing(node + " cannot be reached", Part.LOGS, Part.LIVE));
		progress.accept("Reading the nodes' configuration");
		evidence.attempt(() -> configuration(language), Part.DRIFT, Part.LIVE);
		progress.accept("Reading the nodes' logs");
		evidence.attempt(() -> logs(since, until), Part.LOGS);
	}

	private void status(EffectiveCluster cluster) throws IOException, InterruptedException {
		Map<String, SshHost> hosts = new LinkedHashMap<>();
		Map<String, HostLink> links = new LinkedHashMap<>();
		List<NodeWatch> watches = new ArrayList<>();
		Semaphore news = new Semaphore(0);
		try {
			for (DesignNode node : DesignNode.of(cluster)) {
				try {
					SshHost host = access.hosts().on(node).givenUpAfter(SshHost.SHORT_SILENCE);
					HostLink link = new HostLink(() -> host, questions);
					hosts.put(node.name(), host);
					links.put(node.name(), link);
					watches.add(new NodeWatch(node::name, link, Clock.systemUTC(), news::release));
				} catch (IOException e) {
					unreached.put(node.name(), IoMessages.of(e));
				}
			}
			Shells.inParallel(links.keySet(), node -> connect(node, links.get(node)));
			hosts.keySet().removeAll(unreached.keySet());
			reached.putAll(hosts);
			unreached.forEach((node, why) -> evidence.missing(why.contains(node) ? why : node + ": " + why,
					Part.STATUS));
			long deadline = System.nanoTime() + STATUS_PATIENCE.toNanos();
			while (System.nanoTime() - deadline < 0 && watches.stream().map(NodeWatch::state)
					.anyMatch(state -> reached.containsKey(state.name()) && !state.isComplete())) {
				news.tryAcquire(STEP_MILLIS, TimeUnit.MILLISECONDS);
			}
			List<NodeState> states = watches.stream().map(NodeWatch::state).toList();
			if (!reached.isEmpty()) {
				evidence.status = Optional.of(new ClusterStatus(PlannedCluster.of(cluster), states, Instant.now(),
						access.place() == Place.PRACTICE));
			}
		} finally {
			watches.forEach(NodeWatch::close);
			links.values().forEach(HostLink::close);
		}
	}

	private boolean connect(String node, HostLink link) {
		try {
			link.connection();
			return true;
		} catch (IOException e) {
			unreached.put(node, IoMessages.of(e));
			return false;
		}
	}

	private NodeShell shell(DesignNode node) throws IOException {
		if (!reached.containsKey(node.name())) {
			throw new IOException(unreached.getOrDefault(node.name(), "it is no longer in the design"));
		}
		SshHost host = reached.get(node.name());
		return new SshShell(host, questions, () -> access.sudoPassword().apply(host));
	}

	private void configuration(ClusterLanguage language) throws IOException {
		Design design = evidence.design.orElseThrow(() -> new IOException("the design has errors, so it is not known "
				+ "which files to read; run \"clusterwright validate\" on it"));
		try (ClusterChanges changes = new ClusterChanges(language, this::shell, access.place(), Optional.empty())) {
			Draft.Inputs survey = changes.survey(design, SecretSource.NONE, false);
			survey.previous().ifPresent(previous -> evidence.mask.learn(previous.parsed().text()));
			keepFiles(survey.state(), design);
			evidence.attempt(() -> {
				if (design.parsed().hasErrors()) {
					throw new IOException("the design has errors");
				}
				evidence.drift = Optional.of(Drift.of(survey, Optional.of(changes.shells())));
			}, Part.DRIFT);
		}
	}

	private void keepFiles(ClusterState state, Design design) {
		state.unreachable().forEach((node, why) -> {
			if (reached.containsKey(node)) {
				evidence.missing(node + ": " + why, Part.LIVE);
			}
		});
		Optional<CibElement> cib = state.cib();
		if (cib.isPresent()) {
			String owner = state.speaker().map(node -> node.name()).orElse("disk, since Pacemaker does not answer");
			evidence.live.add(new ConfigFile("CIB", owner, CibText.withoutStatus(cib.get().xml())));
		} else if (design.software().hasCib()) {
			evidence.missing("no node has a CIB that can be read", Part.LIVE);
		}
		state.nodes().forEach(node -> {
			// A node that was away may still have older passwords, and its log with it.
			Stream.of("cib", "stored-cib").flatMap(heading -> node.answer(heading).ifKnown().stream())
					.map(CibText::withoutStatus).forEach(evidence.mask::learn);
			node.unknowns().values().forEach(reason -> evidence.missing(reason, Part.LIVE));
			node.paths().forEach(path -> evidence.live.add(new ConfigFile(path, node.name(), node.file(path).get())));
		});
	}

	private void logs(long since, long until) throws IOException, InterruptedException {
		Duration back = Duration.ofMillis(Math.max(LogMoment.of(Instant.now()) - since, 0));
		try (NodeLogs nodes = new NodeLogs()) {
			LogDigest digest = new LogDigest(since, until, evidence.mask);
			digest.read(nodes.since(back, List.copyOf(reached.values()), questions,
					(host, failure) -> evidence.missing(IoMessages.of(failure), Part.LOGS)),
					(name, failure) -> evidence.missing(SavedEvidence.unread(name, failure), Part.LOGS));
			evidence.logs = Optional.of(digest);
		}
	}
}
