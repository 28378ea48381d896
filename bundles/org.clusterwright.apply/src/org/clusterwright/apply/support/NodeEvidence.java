package org.clusterwright.apply.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.apply.review.FormerPasswords;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.support.SupportData.ConfigFile;
import org.clusterwright.apply.support.SupportData.Part;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.NodeWatches;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.NodeLogs;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.readiness.ClusterReadiness;

/** Collects from the running nodes, and changes nothing there. A node that cannot be reached is tried only once. */
final class NodeEvidence {
	private static final Duration STATUS_PATIENCE = Duration.ofSeconds(15);

	private final SupportData evidence;
	private final SupportCase.Access access;
	private final Map<String, HostLink> reached = new LinkedHashMap<>();
	private final Map<String, String> unreached = new ConcurrentHashMap<>();

	NodeEvidence(SupportData evidence, SupportCase.Access access) {
		this.evidence = evidence;
		this.access = access;
	}

	void collect(ClusterLanguage language, long since, long until, Consumer<String> progress)
			throws InterruptedIOException {
		try {
			ask(language, since, until, progress);
		} finally {
			reached.values().forEach(HostLink::close);
		}
	}

	private void ask(ClusterLanguage language, long since, long until, Consumer<String> progress)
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
		Map<String, HostLink> links = new LinkedHashMap<>();
		try (NodeWatches watches = new NodeWatches()) {
			for (DesignNode node : DesignNode.of(cluster)) {
				links.put(node.name(), link(node));
				watches.add(node.name(), links.get(node.name()));
			}
			Shells.inParallel(links.keySet(), node -> connect(node, links.get(node)));
			reached.putAll(links);
			reached.keySet().removeAll(unreached.keySet());
			unreached.forEach((node, why) -> evidence.missing(why.contains(node) ? why : node + ": " + why,
					Part.STATUS));
			long deadline = System.nanoTime() + STATUS_PATIENCE.toNanos();
			while (System.nanoTime() - deadline < 0 && watches.states().stream()
					.anyMatch(state -> reached.containsKey(state.name()) && !state.hasSaidAll())) {
				watches.awaitNews();
			}
			if (!reached.isEmpty()) {
				PlannedCluster planned = PlannedCluster.of(cluster);
				ClusterReadiness readiness = watches.awaitReadiness();
				evidence.status = Optional.of(ClusterStatus.of(planned, watches.states(), Instant.now(),
						access.place() == Place.PRACTICE, access.hasDesign(), readiness));
			}
		} finally {
			links.values().stream().filter(link -> !reached.containsValue(link)).forEach(HostLink::close);
		}
	}

	/** A node that there is no way to still has its column in the status. */
	private HostLink link(DesignNode node) {
		try {
			return access.links().on(node);
		} catch (IOException e) {
			return new HostLink(() -> {
				throw e;
			}, SshQuestions.NOBODY);
		}
	}

	private boolean connect(String node, HostLink link) {
		try {
			// The user's time for typing it must not count against the node.
			link.connection().sudoPassword();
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
		HostLink link = reached.get(node.name());
		return new SshShell(link.host().orElseThrow(), link);
	}

	private void configuration(ClusterLanguage language) throws IOException {
		Design design = evidence.design.orElseThrow(() -> new IOException("the design has errors, so it is not known "
				+ "which files to read; run \"clusterwright validate\" on it"));
		try (ClusterChanges changes = new ClusterChanges(language, this::shell, access.place(), Optional.empty())) {
			Draft.Inputs survey = changes.survey(design, SecretSource.NONE, false);
			survey.previous().ifPresent(previous -> evidence.mask.learn(previous.parsed().text()));
			try {
				FormerPasswords.learn(changes.shells(), design, survey.state());
			} finally {
				changes.shells().mask().values().forEach(evidence.mask::add);
			}
			keepFiles(survey.state(), design);
			if (!access.hasDesign()) {
				return;
			}
			evidence.attempt(() -> {
				if (design.parsed().hasMistakes()) {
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
			evidence.live.add(new ConfigFile("CIB", owner, CibExcerpt.withoutStatus(cib.get().xml())));
		} else if (design.software().hasCib()) {
			evidence.missing("no node has a CIB that can be read", Part.LIVE);
		}
		state.nodes().forEach(node -> {
			// A node that was away may still have older passwords, and its log with it.
			Stream.of("cib", "stored-cib").flatMap(heading -> node.answer(heading).ifKnown().stream())
					.map(CibExcerpt::withoutStatus).forEach(evidence.mask::learn);
			node.unknowns().values().forEach(reason -> evidence.missing(reason, Part.LIVE));
			node.paths().forEach(path -> evidence.live.add(file(node, path, design)));
		});
	}

	/** Only the design tells where an application's file has a password without a name before it. */
	private static ConfigFile file(SurveyedNode node, String path, Design design) {
		boolean isPrivate = node.mode(path).filter(mode -> (mode & 04) == 0).isPresent();
		boolean isLeftOver = FileComparison.isOwnPath(path) && design.file(node.name(), path).isEmpty();
		String text = node.file(path).orElseThrow();
		if (isPrivate && isLeftOver) {
			return new ConfigFile(path, node.name(), "(not shown: the file is private, and not in the design; "
					+ OwnTexts.summary(text, node.mode(path)) + ")\n");
		}
		return new ConfigFile(path, node.name(), text, node.mode(path),
				isLeftOver && FileKind.of(path) == FileKind.OTHER);
	}

	private void logs(long since, long until) throws IOException, InterruptedException {
		Duration back = Duration.ofMillis(Math.max(LogMoment.of(Instant.now()) - since, 0));
		LogDigest digest = new LogDigest(since, until, evidence.mask);
		digest.read(NodeLogs.since(back, reached,
				(_, failure) -> evidence.missing(IoMessages.of(failure), Part.LOGS)),
				(name, failure) -> evidence.missing(SavedEvidence.unread(name, failure), Part.LOGS));
		evidence.logs = Optional.of(digest);
	}
}
