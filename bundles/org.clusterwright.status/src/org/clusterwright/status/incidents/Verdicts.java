package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.FenceLoop;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.state.Condition;

/** Rebuilds the histories of nodes, resources and other faults from the evidence, and judges each incident in them. */
public final class Verdicts {
	static final String FENCE_LOOP = "fence-loop";
	private static final long LOOP_MILLIS = FenceLoop.WINDOW.toMillis();
	private static final long LEAD_MILLIS = 60_000;
	private static final int LOOP_TIMES = FenceLoop.TIMES;
	private static final int MOST_NAMED = 4;
	private static final int MOST_CAUSES = 3;

	private final IncidentTimeline timeline;
	private final NodeHistory nodes;
	private final ResourceHistory resources;
	private final List<NodeIncident> incidents;
	private final List<IncidentVerdict> verdicts = new ArrayList<>();
	private final Map<IncidentVerdict, Long> blocking = new HashMap<>();
	/** A line that is the cause in one verdict gets no other. */
	private final Set<Logged> told = new HashSet<>();
	private final Map<String, List<Logged>> fencings = new HashMap<>();

	private Verdicts(EvidenceSet evidenceSet) {
		timeline = new IncidentTimeline(evidenceSet.logs, evidenceSet.configuration, evidenceSet.agents());
		nodes = new NodeHistory(timeline);
		resources = new ResourceHistory(timeline, evidenceSet.statuses);
		List<Outage> outages = new ArrayList<>(nodes.outages());
		for (Outage outage : nodes.outages()) {
			SelfFencing.of(timeline, nodes, outage).ifPresent(own -> {
				outages.removeIf(own::explains);
				verdicts.add(own.verdict());
				blocking.put(verdicts.getLast(), outage.begin() - LEAD_MILLIS);
			});
		}
		incidents = NodeIncident.of(timeline, outages);
		incidents.forEach(this::judge);
		verdicts.addAll(resources.verdicts(told));
		verdicts.addAll(new FailedProbes(timeline, evidenceSet).verdicts());
		verdicts.addAll(new FaultHistory(timeline, nodes).verdicts(told));
		nodes.outages().forEach(outage -> alone(outage).ifPresent(verdicts::add));
		if (verdicts.isEmpty()) {
			agentError().ifPresent(verdicts::add);
		}
		verdicts.addAll(new PersistentErrors(timeline).beside(verdicts));
		// What keeps services down now comes before what led to it.
		verdicts.sort(Comparator.comparingLong(each -> blocking.getOrDefault(each, each.time())));
	}

	/** Only the incidents that reach into a time. All lines count as their evidence. */
	public static Diagnosis of(LogEvidence evidence, Optional<Configuration> configuration, long since, long until) {
		return of(new EvidenceSet(evidence, configuration, since, until));
	}

	static Diagnosis of(EvidenceSet evidenceSet) {
		Verdicts all = new Verdicts(evidenceSet);
		long to = Math.min(evidenceSet.until, IncidentTimeline.NEVER);
		LastState last = new LastState(evidenceSet, all.timeline, all.nodes, to);
		List<IncidentVerdict> ofLogs = new FirstErrors(all.timeline, all.nodes).addTo(all.verdicts).stream()
				.filter(each -> each.end() >= evidenceSet.since && each.time() <= to)
				.map(new LoggedChanges(all.timeline)::notedIn).toList();
		StatusVerdicts statuses = new StatusVerdicts(evidenceSet, all.timeline, last);
		List<IncidentVerdict> verdicts = statuses.joinedWith(ofLogs.stream()
				.filter(each -> !last.isUnsimulated(each.subject().resource())).map(last::revised)
				.map(last::withoutDoneCleanup).map(last::withFatalFailure).toList());
		List<IncidentVerdict.Quote> unusual = new StrayErrors(all.timeline, all.nodes)
				.beside(ofLogs, evidenceSet.since, to)
				.stream()
				.filter(quote -> verdicts.stream().noneMatch(each -> each.quotes().contains(quote))).toList();
		UnconnectedReplicas replicas = new UnconnectedReplicas(all.timeline, all.nodes, evidenceSet.statuses, to);
		verdicts.addAll(replicas.verdictsBeside(verdicts));
		new ConfigurationVerdicts(evidenceSet).addTo(verdicts);
		List<String> standing = Stream.of(all.outOfService(last, to), replicas.sentences(), all.endOfLogs(to),
				all.timeline.skews(), statuses.summaries(), statuses.notChecked(),
				evidenceSet.live.map(Verdicts::now).stream())
				.flatMap(sentences -> sentences).toList();
		Diagnosis diagnosis = new Diagnosis(standing.isEmpty() && evidenceSet.saved.isPresent()
				? List.of("Only configuration was given, so how the cluster runs is unknown.") : standing, verdicts,
				unusual, StrayErrors.advice(unusual),
				all.incidents.stream().map(ServiceRecovery::new).flatMap(ServiceRecovery::starts).toList(),
				last.in(Condition.DOWN), last.in(Condition.STOPPED), last.nodes(), statuses.gaps(),
				new Moves(all.timeline, all.incidents, to).since(evidenceSet.since));
		return !evidenceSet.logs.hasDropped() ? diagnosis : diagnosis.with("Only the last " + LogEvidence.MOST_EVENTS
				+ " events were judged; choose an earlier end to see the ones before.");
	}

	private Stream<String> outOfService(LastState last, long until) {
		Map<Boolean, List<String>> byLoss = last.in(Condition.STOPPED).stream()
				.collect(Collectors.partitioningBy(last::waitsForFencing));
		return Stream.of(since(last.in(Condition.DOWN), last).map(named -> "Down: " + named + "."),
				since(byLoss.get(true), last).map(named -> "Lost with a node that is not fenced yet: " + named + "."),
				since(byLoss.get(false), last).map(named -> "Stopped: " + named
						+ (last.hasFullStatus() ? ". Deleted, or part of a clone: the status has no such name."
								: ". The logs do not show whether that is meant; add the output of \"crm_mon -1rf\".")),
				Optional.of("Services may be down: nothing here shows what runs on the nodes that are out of contact.")
						.filter(_ -> last.in(Condition.DOWN).isEmpty()
								&& last.seesOnlyMinority(isCutOffAt(until))))
				.flatMap(Optional::stream);
	}

	/** A time that all of them share is given once. */
	private static Optional<String> since(List<String> ids, LastState last) {
		UnaryOperator<String> since = id -> last.stoppedBy(id).map(Logged::time).filter(time -> time != 0)
				.map(time -> " since " + LogMoment.text(time)).orElse("");
		return ids.stream().findFirst().map(since).map(first -> ids.stream().map(since).allMatch(first::equals)
				? few(ids) + first : few(ids.stream().map(id -> id + since.apply(id)).toList())).map(VisibleText::of);
	}

	private static String now(ClusterStatus status) {
		return "Now: " + status.summary() + "." + status.causes().stream()
				.filter(cause -> cause.severity() != Severity.INFO).limit(MOST_CAUSES)
				.map(cause -> " " + cause.says() + ".").collect(Collectors.joining());
	}

	private void judge(NodeIncident incident) {
		Outage outage = incident.outage();
		FailedFencing fencing = new FailedFencing(incident);
		LossCause.Finding finding = new LossCause(incident, nodes, resources).find();
		told.addAll(finding.cause().lines());
		// The connection to a remote node is a resource of its name.
		resources.failures(incident.begin() - LEAD_MILLIS, outage.lastSign()).filter(each -> each.action()
				.equals("monitor") && timeline.names().of(each.resource()).equals(incident.node()))
				.forEach(each -> told.add(each.line()));
		Optional<IncidentVerdict> failure = fencing.failure()
				.map(verdict -> fencing.isOfLastNode(nodes) ? fencing.ofLastNode(verdict, finding) : verdict);
		List<IncidentVerdict> urgent = Stream.concat(fencing.toldOfOwnFencing().stream(),
				failure.filter(_ -> !outage.isFenced()).stream()).toList();
		verdicts.addAll(urgent);
		urgent.forEach(verdict -> blocking.put(verdict, incident.begin() - LEAD_MILLIS));
		if (urgent.isEmpty() || incident.wasMissed() || !finding.cause().kind().matches("unknown|requested")) {
			IncidentVerdict loss = incident.verdict(finding.what(), finding.cause(), finding.subject());
			verdicts.add(incident.mirrors().isEmpty()
					? loss.withAdvice(loss.advice() + SelfFencing.doubt(timeline, outage)) : loss);
		}
		failure.filter(_ -> outage.isFenced()).ifPresent(verdicts::add);
		outage.first("fenced").ifPresent(fenced -> loop(incident, fenced, finding));
	}

	/** Fencings for different causes are bad luck, not a loop. */
	private void loop(NodeIncident incident, Logged fenced, LossCause.Finding finding) {
		String kind = finding.cause().kind();
		List<Logged> times = fencings.computeIfAbsent(finding.what() + kind, _ -> new ArrayList<>());
		times.removeIf(earlier -> fenced.time() - earlier.time() > LOOP_MILLIS);
		times.add(fenced);
		if (times.size() < LOOP_TIMES || kind.equals("requested")) {
			return;
		}
		// It is over once the node has stayed for longer than two of its rounds took.
		long twoRounds = fenced.time() - times.get(times.size() - LOOP_TIMES).time();
		IncidentVerdict.Course last = incident.course();
		boolean isOver = last.isOver() && timeline.end(IncidentTimeline.NEVER).orElse(0) - last.over() > twoRounds;
		String node = incident.node();
		IncidentVerdict.Course course = new IncidentVerdict.Course(times.getFirst().time(), last.end(),
				isOver ? last.over() : IncidentTimeline.NEVER,
				last.outcome() + (isOver ? "" : " Nothing shows that the cause is gone."), 1);
		verdicts.removeIf(each -> each.kind().equals(FENCE_LOOP) && each.subject().node().equals(node)
				&& each.end() >= course.begin());
		IncidentVerdict loop = Cause.suggested(FENCE_LOOP, "It meets the same fault each time that it joins."
				+ (finding.cause().isShown() ? " " + finding.what() + ". " + finding.cause().text() : ""), "First keep "
				+ node + " out: leave it off, or keep the cluster from starting at boot there. Then fix the fault.",
				List.of()).verdict("Fence loop: " + node + " was fenced " + times.size() + " times in an hour, each "
						+ "time in the same way.", IncidentVerdict.Subject.ofNode(node), course, Stream.of(fenced));
		verdicts.replaceAll(each -> each.kind().equals(kind) && each.end() == last.end()
				? each.with(course.from(each.time())) : each);
		verdicts.add(loop);
		blocking.put(loop, course.begin() - RankedLines.WINDOW);
	}

	/** A node that starts again and never meets the others need not log any error. */
	private Optional<IncidentVerdict> alone(Outage outage) {
		return outage.restart().filter(start -> outage.end() == IncidentTimeline.NEVER && verdicts.stream()
				.noneMatch(each -> each.time() >= start.time() && each.subject().node().equals(outage.node)))
				.flatMap(start -> timeline.by(outage.node, start.time(), IncidentTimeline.NEVER, "members")
				.max(Logged.ORDER))
				.filter(line -> line.ids().size() == 1 && !nodes.isAnyStopping(line.time() + RankedLines.WINDOW)
						&& timeline.hasLogged(outage.node, line.time() + RankedLines.WINDOW, IncidentTimeline.NEVER))
				.map(line -> {
					List<Logged> clues = new RankedLines(timeline, outage.node, line.time(), Set.of())
							.rank(timeline.between(line.time(), line.time() + RankedLines.WINDOW));
					return Cause.unknown("network", RankedLines.notShown(clues),
							"If the others run, compare corosync.conf "
							+ "and the key, and check \"corosync-cfgtool -s\" and the firewall.").with(clues)
							.verdict(outage.node + " started again, but sees no other node.", IncidentVerdict.Subject
									.ofNode(outage.node),
									new IncidentVerdict.Course(line.time(), line.time(), IncidentTimeline.NEVER,
											"", 1), Stream.of(line));
				});
	}

	/** An excerpt may lack the result. But an agent also logs errors when a probe finds its resource stopped. */
	private Optional<IncidentVerdict> agentError() {
		Set<String> working = timeline.all().stream().filter(line -> line.is("service-started", "service-watched",
				"service-stopped")).map(Logged::resource).collect(Collectors.toSet());
		return timeline.all().stream().filter(line -> line.is("agent-said") && !working.contains(line.word("resource")))
				.filter(line -> timeline.between(line.time() - RankedLines.WINDOW, line.time(), "node-back", "shutdown")
						.findAny().isEmpty()).findFirst().map(line -> {
					String resource = line.word("resource");
					Logged last = timeline.by(line.host(), line.time(), line.time() + RankedLines.WINDOW, "agent-said")
							.filter(other -> other.word("resource").equals(resource)).max(Logged.ORDER).orElse(line);
					Cause own = new ResourceFailure(timeline, last, resource, Optional.empty()).cause();
					return new Cause("agent-error", own.certainty(), own.text(), Remedy.of(own.lines())
							.or(() -> Remedy.of(own.clues())).orElse("Look into that on " + line.host() + ".")
							+ " \"crm_mon -1rf\" shows whether the resource has failed.", own.lines(), own.clues())
							.verdict("The agent of " + resource + " reported an error on " + line.host() + ".",
									new IncidentVerdict.Subject(line.host(), resource, "", false),
									new IncidentVerdict.Course(
											line.time(), last.time(), IncidentTimeline.NEVER, "No result is logged.",
											1),
									Stream.of(line));
				});
	}

	/** Whether a node and its peers have lost each other, and have not met again. */
	private boolean isCutOffAt(long time) {
		return incidents.stream().anyMatch(incident -> !incident.mirrors().isEmpty() && incident.begin() <= time
				&& incident.outage().end() >= time && !incident.outage().isFenced());
	}

	/** What is still wrong is so at this time, which may be long ago. */
	private Stream<String> endOfLogs(long until) {
		return timeline.end(until).stream()
				.mapToObj(end -> end == 0 ? "The logs have no times." : "The logs end at " + LogMoment.text(end) + ".");
	}

	private static String few(List<String> names) {
		return names.size() <= MOST_NAMED ? WordList.of(names)
				: String.join(", ", names.subList(0, MOST_NAMED - 1)) + " and " + (names.size() - MOST_NAMED + 1)
						+ " more";
	}
}
