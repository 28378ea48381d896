package org.clusterwright.status.incidents;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.SavedConfiguration;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.why.Explainer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.readers.ExplainedCib;
import org.clusterwright.status.saved.SavedStatus;

/** One body of evidence: logs, saved and live status, and the configuration with its problems. */
public final class EvidenceSet {
	LogEvidence logs;
	long since = Long.MIN_VALUE;
	long until = Long.MAX_VALUE;
	Optional<Configuration> configuration = Optional.empty();
	Optional<SavedConfiguration> saved = Optional.empty();
	Optional<String> corosyncFile = Optional.empty();
	Supplier<List<Finding>> problems = List::of;
	private Supplier<Optional<Explainer>> savedCib = Optional::empty;
	Optional<ClusterStatus> live = Optional.empty();
	final List<SavedStatus> statuses = new ArrayList<>();
	private final Set<String> statusNames = new HashSet<>();
	private final Set<String> configurationNames = new HashSet<>();
	private Optional<String> leftOut = Optional.empty();

	public EvidenceSet() {
		this(new LogEvidence(EventRules.ours(), Long.MAX_VALUE), Optional.empty(), Long.MIN_VALUE, Long.MAX_VALUE);
	}

	/** For logs that have been read. All of their lines count as evidence, also those outside the time. */
	public EvidenceSet(LogEvidence logs, Optional<Configuration> configuration, long since, long until) {
		this.logs = logs;
		this.configuration = configuration;
		this.since = since;
		this.until = until;
	}

	/** For {@link LogFiles#keepTexts}: whether a file is saved status or configuration. */
	public boolean wants(String name, String head) {
		if (SavedStatus.isOne(head)) {
			statusNames.add(name);
		} else if (SavedConfiguration.isOne(name, head)) {
			configurationNames.add(name);
		}
		return statusNames.contains(name) || configurationNames.contains(name);
	}

	/**
	 * Takes the texts that it has wanted, and the CIB.
	 *
	 * @return warnings
	 */
	public List<String> addFiles(LogFiles sources, Supplier<ClusterLanguage> language) {
		List<String> warnings = new ArrayList<>();
		leftOut = sources.textsLeftOut().map(VisibleText::of);
		sources.texts().stream().filter(text -> statusNames.contains(text.name())).forEach(this::addStatus);
		Map<String, String> files = sources.texts().stream().filter(text -> configurationNames.contains(text.name()))
				.collect(Collectors.toMap(LogFiles.Text::name, LogFiles.Text::text, (first, _) -> first));
		if (!files.isEmpty()) {
			saved = SavedConfiguration.read(files, language.get());
			saved.ifPresentOrElse(read -> problems = configuration.isPresent() ? problems : read::findings,
					() -> warnings.add("the configuration files were not checked; \"clusterwright import\" says what "
							+ "they lack"));
			corosyncFile = files.keySet().stream().filter(name -> name.endsWith("corosync.conf")).sorted().findFirst();
		}
		sources.cib().ifPresent(cib -> {
			savedCib = () -> ExplainedCib.read(cib.xml(), ZoneOffset.UTC, uname -> uname);
			configuration = configuration.or(() -> Configuration.ofCib(cib.name(), cib.xml()));
			if (configuration.isEmpty()) {
				warnings.add(VisibleText.of(cib.name()) + " is not a whole CIB, so the verdicts name no settings");
			}
		});
		return warnings;
	}

	/** It is read when it is first needed. */
	Optional<Explainer> cib() {
		Optional<Explainer> read = savedCib.get();
		savedCib = () -> read;
		return read;
	}

	/** A text that is no status output is passed over. */
	public void addStatus(LogFiles.Text text) {
		SavedStatus.read(text.name(), text.text()).ifPresent(statuses::add);
	}

	/** How the cluster is now. */
	public void addStatus(ClusterStatus status) {
		live = Optional.of(status).filter(ClusterStatus::knowsServices);
	}

	/** Only the first one counts. Its problems are asked for only if a resource is in trouble. */
	public void addDesign(String name, String text, EffectiveCluster cluster, Supplier<List<Finding>> found) {
		if (configuration.isEmpty()) {
			configuration = Configuration.ofDesign(name, text, cluster);
			problems = found;
		}
	}

	/** Only the incidents that reach into this time are told. To be called before the first line. */
	public void limitTo(long from, long to) {
		since = from;
		until = to;
		logs = new LogEvidence(EventRules.ours(), to);
	}

	/** In the order of time. Returns the event that the line tells of, unless that is a repeat. */
	public Optional<LogEvent> add(LogLine line) {
		return logs.add(line);
	}

	/** @param unread see {@code MergedLogs.unread} */
	public Diagnosis judge(Map<String, Long> unread) {
		Diagnosis judged = Verdicts.of(this);
		Diagnosis all = leftOut.map(judged::with).orElse(judged);
		List<Map.Entry<String, Long>> counts = unread.entrySet().stream()
				.filter(file -> !statusNames.contains(file.getKey()) && !configurationNames.contains(file.getKey()))
				.sorted(Map.Entry.comparingByValue()).toList();
		long count = counts.stream().mapToLong(Map.Entry::getValue).sum();
		return count == 0 ? all : all.with(count + (count == 1 ? " line" : " lines") + " could not be read as a "
				+ "program's message, " + (counts.size() == 1 ? "in " : "most of them in ")
				+ VisibleText.of(counts.getLast().getKey()) + ".");
	}

	/** The CIB of the design, or else of the files. */
	Optional<ResourceGraph> resources() {
		return configuration.map(Configuration::cib).or(() -> saved.flatMap(read -> Stacks.resources(read.cluster())));
	}

	/** Such as "systemd:nginx", for each resource whose agent a status or the configuration names. */
	Map<String, String> agents() {
		Map<String, String> agents = new HashMap<>();
		resources().ifPresent(cib -> cib.resources().forEach(one -> agents.put(one.id(), one.agent())));
		Stream.concat(statuses.stream().map(SavedStatus::state), live.map(ClusterStatus::state).stream())
				.flatMap(state -> state.resources().values().stream()).filter(one -> !one.agent().isEmpty())
				.forEach(one -> agents.put(one.id(), one.agent()));
		return agents;
	}

	/** The nodes that a plain constraint closes to a resource, or to the group or clone around it. */
	List<String> bans(String id) {
		String top = resources().flatMap(cib -> cib.resource(id)).map(one -> one.top().id()).orElse(id);
		return saved.stream().flatMap(read -> Stream.concat(read.bans(id).stream(), read.bans(top).stream())).distinct()
				.toList();
	}
}
