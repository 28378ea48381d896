package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.why.BlockKind;
import org.clusterwright.model.why.Blocker;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.incidents.IncidentVerdict.Certainty;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogSecrets;
import org.clusterwright.status.saved.SavedStatus;
import org.clusterwright.status.saved.SeveralStatuses;
import org.clusterwright.status.state.Condition;

/** Joins saved status output to the verdicts on the logs, so that each incident is told once. */
final class StatusVerdicts {
	private static final int MOST_SUMMARIES = 4;
	private static final int MOST_QUOTED = 3;
	private static final int MOST_ASKED = 20;
	private static final String SHOWS = "The status shows: ";
	/** What a status shows of any node that is away. */
	private static final String OF_ABSENCE = "node-lost|node-pending|quorum-lost|network|link|no-controller"
			+ "|fencing-pending|fencing-failed";

	private final List<SavedStatus> statuses;
	private final IncidentTimeline timeline;
	private final EvidenceSet evidenceSet;
	private final LastState last;

	StatusVerdicts(EvidenceSet evidenceSet, IncidentTimeline timeline, LastState last) {
		this.last = last;
		this.timeline = timeline;
		statuses = SeveralStatuses.together(evidenceSet.statuses);
		this.evidenceSet = evidenceSet;
	}

	List<IncidentVerdict> joinedWith(List<IncidentVerdict> ofLogs) {
		List<IncidentVerdict> verdicts = new ArrayList<>(ofLogs);
		List<IncidentVerdict> own = new ArrayList<>();
		Set<String> said = new HashSet<>();
		for (SavedStatus status : statuses) {
			for (SavedStatus.Problem problem : status.problems()) {
				Optional<IncidentVerdict> same = verdicts.reversed().stream()
						.filter(each -> isSame(each, problem, status))
						.findFirst();
				Optional<IncidentVerdict> cause = verdicts.reversed().stream().filter(each -> causes(each, problem))
						.findFirst();
				boolean hasEnded = !problem.isOver() && last.hasEnded(problem, status);
				if (same.isPresent() && problem.isCauseShown() && same.get().certainty() == Certainty.UNKNOWN) {
					verdicts.set(verdicts.indexOf(same.get()), verdict(problem).with(same.get().course()));
				} else if (same.isPresent() || cause.isPresent() && !hasEnded) {
					IncidentVerdict told = same.orElseGet(cause::get);
					verdicts.set(verdicts.indexOf(told), hasEnded ? told : withStatus(told, problem));
				} else if (ofLogs.stream().noneMatch(each -> outdates(each, status, problem))
						&& said.add(problem.what())) {
					own.add(hasEnded ? verdict(problem.over("a later line of the logs"))
							: explained(verdict(problem), problem));
				}
				apartFrom(problem).filter(apart -> said.add(apart.what())).ifPresent(own::add);
			}
		}
		verdicts.addAll(own);
		evidenceSet.live.filter(live -> verdicts.stream().noneMatch(each -> !each.isOver() && explains(each, live)))
				.flatMap(StatusVerdicts::worst).ifPresent(verdicts::add);
		return verdicts;
	}

	/** The logs tell how it began, and the status how it stands. Neither replaces the other. */
	private static IncidentVerdict withStatus(IncidentVerdict told, SavedStatus.Problem problem) {
		IncidentVerdict.Course course = told.course();
		if (told.isOver() || problem.isOver() || (told.what() + course.outcome()).contains(problem.what())) {
			return told;
		}
		boolean isOfDrbd = problem.kind().matches("replication|drbd-quorum|disk");
		String advice = isOfDrbd && told.certainty() != Certainty.SHOWN && !told.advice().contains(problem.advice())
				? told.advice() + " " + problem.advice() : told.advice();
		// That the logs show no end is no news beside a status.
		String outcome = course.outcome().replaceFirst("These logs do not show that it [a-z ]+\\.", "")
				+ (course.outcome().contains(SHOWS) ? " " : " " + SHOWS) + problem.what()
				+ (problem.isCauseShown() && told.certainty() != Certainty.SHOWN ? " " + problem.cause() : "");
		return told.withAdvice(advice).with(new IncidentVerdict.Course(course.begin(), course.end(), course.over(),
				outcome.strip(), course.times()));
	}

	private static boolean explains(IncidentVerdict verdict, ClusterStatus live) {
		return live.down().isEmpty() || verdict.subject().resource().isEmpty() || verdict.subject().isMembership()
				|| live.state().condition(verdict.subject().resource()).equals(Optional.of(Condition.DOWN));
	}

	/** The logs need not show an error for what is wrong now, as with a ban. */
	private static Optional<IncidentVerdict> worst(ClusterStatus live) {
		return live.causes().stream().filter(cause -> cause.severity() == Severity.ERROR || !live.down().isEmpty())
				.findFirst().map(cause -> verdict(new SavedStatus.Problem(cause.code(), "", "",
						live.down().isEmpty() ? cause.says() + "."
								: VisibleText.of(WordList.of(live.down())) + " cannot run.",
						(cause.says() + ". " + cause.means()).strip(), true,
						cause.look() + cause.command().map(line -> " \"" + line + "\".").orElse(""), "", List.of(),
						OptionalLong.empty(), false, List.of(), "")));
	}

	Stream<String> summaries() {
		Set<String> said = new HashSet<>();
		return statuses.stream().filter(status -> said.add(status.summary())).limit(MOST_SUMMARIES)
				.map(status -> "Status in " + status.name().replaceFirst(".*/", "") + (status.time().isEmpty() ? ""
						: ", " + LogMoment.text(status.time().getAsLong())) + ": " + status.summary() + ".");
	}

	Diagnosis.Gaps gaps() {
		return new Diagnosis.Gaps(statuses.stream().mapToInt(status -> status.unread().size()).sum(),
				statuses.stream().filter(this::lacksInstances).mapToInt(SavedStatus::unlisted).max().orElse(0));
	}

	/** A report often has a full status beside the short one. */
	private boolean lacksInstances(SavedStatus status) {
		return status.unlisted() > 0 && statuses.stream().noneMatch(other -> other.state().listsStopped()
				&& other.time().orElse(0) >= status.time().orElse(0) - RankedLines.WINDOW);
	}

	Stream<String> notChecked() {
		List<String> sentences = new ArrayList<>();
		Diagnosis.Gaps gaps = gaps();
		statuses.stream().filter(status -> !status.unread().isEmpty()).findFirst().ifPresent(first -> sentences.add(
				"Not checked: " + gaps.unreadLines() + (gaps.unreadLines() == 1 ? " line of status was"
						: " lines of status were") + " not understood, and may show more trouble. The first is in "
						+ first.name() + ": " + new LogSecrets().hide(first.unread().getFirst())));
		if (gaps.unlistedInstances() > 0) {
			sentences.add("Not checked: the status does not list " + gaps.unlistedInstances() + " of the configured "
					+ "resource instances, which may be down. Add the whole output of \"crm_mon -1rfAL\".");
		}
		return sentences.stream();
	}

	/** The CIB may show that what is stopped beside a failed resource has a cause of its own. */
	private Optional<IncidentVerdict> apartFrom(SavedStatus.Problem failure) {
		List<String> apart = failure.stopped().stream().filter(_ -> !failure.isOver() && !failure.resource().isEmpty()
				&& !failure.kind().equals("stopped")).limit(MOST_ASKED).filter(id -> !chains(id).isEmpty()
						&& chains(id).stream().map(chain -> chain.cause().kind())
								.noneMatch(Set.of(BlockKind.FAILED, BlockKind.PROMOTION_SCORE)::contains)).toList();
		return apart.stream().findFirst().map(first -> new SavedStatus.Problem("stopped", first, "", WordList.of(apart)
				+ " cannot run anywhere.", "", false, "", "", List.of(), OptionalLong.empty(), false, apart, ""))
				.map(problem -> explained(verdict(problem), problem));
	}

	private List<Explanation.Chain> chains(String id) {
		return evidenceSet.cib().flatMap(known -> known.why(id, Optional.empty()))
				.filter(why -> !why.isInService() && why.doubt().isEmpty()).map(Explanation::chains).orElse(List.of());
	}

	/** What a status does not show of a resource, the CIB or the logs may. */
	private IncidentVerdict explained(IncidentVerdict bare, SavedStatus.Problem problem) {
		String resource = bare.subject().resource();
		// A status names a ban, but only the CIB has its rule.
		boolean hasRule = problem.quotesBan() && !chains(resource).isEmpty();
		if (bare.certainty() != Certainty.UNKNOWN && !hasRule || resource.isEmpty()) {
			return bare;
		}
		List<String> stopped = bare.kind().equals("not-promoted") ? List.of(resource) : problem.stopped().stream()
				.filter(_ -> bare.kind().equals("stopped")).limit(MOST_ASKED).toList();
		Set<Blocker> seen = new HashSet<>();
		List<Explanation.Chain> chains = stopped.stream().flatMap(id -> chains(id).stream())
				.filter(chain -> seen.add(chain.cause())).toList();
		List<String> bans = stopped.stream().filter(id -> !evidenceSet.bans(id).isEmpty())
				.map(id -> id + " is banned from " + WordList.of(evidenceSet.bans(id)) + ".").toList();
		if (chains.isEmpty() && !bans.isEmpty()) {
			return revised(bare, Certainty.SUGGESTED, VisibleText.of(String.join(" ", bans)),
					"Remove the bans that are no longer needed.", List.of());
		}
		if (!chains.isEmpty()) {
			return revised(bare, Certainty.SHOWN, VisibleText.of(chains.stream().limit(MOST_QUOTED)
					.map(Explanation.Chain::text).collect(Collectors.joining(". Also, ", "By the CIB, ", "."))),
					chains.getFirst().cause().advice(), List.of());
		}
		if (bare.kind().equals("stopped") && evidenceSet.resources().filter(cib -> lacksLocation(cib, resource))
				.isPresent()) {
			return revised(bare, Certainty.SUGGESTED, "With symmetric-cluster=false, it runs only where a location "
					+ "constraint allows it, and these files have none for it.",
					"Add a location constraint for each node that may run it.", List.of());
		}
		RankedLines ranking = new RankedLines(timeline, timeline.names().of(bare.subject().node()), bare.time(),
				Set.of(resource.toLowerCase(Locale.ROOT)));
		// The time of a failure may be that at which its operation began.
		List<Logged> named = Cause.firstAndLast((bare.time() == 0 ? timeline.all().stream()
				: timeline.between(bare.time() - RankedLines.WINDOW, bare.time() + RankedLines.WINDOW))
				.filter(line -> bare.kind().endsWith("-failed") && line.severity().isProblem()
				&& RankedLines.mayTell(line)
						&& ranking.names(line)));
		return named.isEmpty() ? bare : revised(bare, Certainty.SUGGESTED, "The log says of it: "
				+ named.stream().map(Logged::message).collect(Collectors.joining(" / ")),
				problem.advice(Remedy.of(named.stream().map(Logged::message).toList(), problem.action())), named);
	}

	private static boolean lacksLocation(ResourceGraph cib, String id) {
		List<String> names = List.of(id, cib.resource(id).map(one -> one.top().id()).orElse(id));
		return cib.property("symmetric-cluster").filter(value -> !CibResource.isTrue(value.value())).isPresent()
				&& cib.cib().section("constraints").stream().noneMatch(constraint -> constraint.tag()
						.equals("rsc_location") && names.contains(constraint.value("rsc").orElse(id)));
	}

	private static IncidentVerdict revised(IncidentVerdict bare, Certainty certainty, String cause, String advice,
			List<Logged> lines) {
		return new IncidentVerdict(bare.kind(), bare.what(), certainty, cause, advice, bare.subject(), bare.course(),
				Stream.concat(Logged.quotes(lines.stream()).stream(), bare.quotes().stream()).toList(), List.of());
	}

	/** Whether the problem is an effect of the incident, and so is told with it. */
	private static boolean causes(IncidentVerdict verdict, SavedStatus.Problem problem) {
		return !verdict.isOver() && switch (problem.kind()) {
			case "replication" -> verdict.kind().matches("split-brain|drbd-.*|disk") && !problem.isCauseShown();
			case "quorum-lost", "network" -> verdict.subject().isMembership();
			case "not-promoted" -> verdict.kind().equals("no-primary");
			default -> false;
		};
	}

	/** A status from the middle of a node's incident shows only what the logs then tell to its end. */
	private boolean outdates(IncidentVerdict verdict, SavedStatus status, SavedStatus.Problem problem) {
		long time = timeline.inYearOfLogs(status.time().orElse(IncidentTimeline.NEVER));
		boolean isOfIncident = problem.kind().matches(OF_ABSENCE) || last.hasEnded(problem, status);
		return verdict.subject().isMembership() && isOfIncident && time >= verdict.time()
				&& time < (verdict.isOver() ? verdict.course().over() : verdict.end());
	}

	private boolean isSame(IncidentVerdict verdict, SavedStatus.Problem problem, SavedStatus status) {
		IncidentVerdict.Subject subject = verdict.subject();
		boolean fitsInTime = problem.isOver() || !verdict.isOver()
				|| timeline.inYearOfLogs(status.time().orElse(IncidentTimeline.NEVER)) < verdict.course().over();
		if (!problem.resource().isEmpty()) {
			return fitsInTime && problem.resource().equals(subject.resource())
					&& (problem.kind().equals(verdict.kind()) || (verdict.kind().equals(FailedProbes.KIND)
							? problem.kind().equals("monitor-failed") : !problem.isCauseShown()));
		}
		boolean isSameNode = problem.node().split("\\.", 2)[0].equalsIgnoreCase(subject.node().split("\\.", 2)[0]);
		return fitsInTime && (problem.kind().equals(verdict.kind()) && (isSameNode || problem.node().isEmpty())
				|| isSameNode && subject.isMembership() && problem.kind().equals("node-lost"));
	}

	private static IncidentVerdict verdict(SavedStatus.Problem problem) {
		long time = problem.time().orElse(0);
		return new IncidentVerdict(problem.kind(), problem.what(), problem.isCauseShown() ? Certainty.SHOWN
				: Certainty.UNKNOWN,
				problem.cause(),
				problem.advice(Remedy.of(List.of(problem.cause()), problem.action())),
				new IncidentVerdict.Subject(problem.node(), problem.resource(), "", false),
				new IncidentVerdict.Course(time, time, problem.isOver() ? time : IncidentTimeline.NEVER, "", 1),
				problem.lines().stream().map(line -> new IncidentVerdict.Quote(line, -1)).toList(), List.of());
	}
}
