package org.clusterwright.apply.support;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.support.SupportData.ConfigFile;
import org.clusterwright.apply.support.SupportData.Gap;
import org.clusterwright.apply.support.SupportData.Part;
import org.clusterwright.core.document.Document;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.StatusTable;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.logs.LogClocks;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogExtent;
import org.clusterwright.status.logs.LogMoment;

/** Lays out a support case: first what happened and what is missing, last the long listings. */
final class SupportPage {
	private static final int MOST_VERDICTS = 100;
	private static final int MOST_EVENTS = 2000;
	private static final int MOST_PROBLEMS = 100;
	/** Of a longer file, such as lvm.conf, the comments are left out. */
	private static final int LONG_FILE_LINES = 500;
	/** Masking would garble their sentences. */
	private static final Set<Code> ABOUT_PASSWORDS = Set.of(Code.LITERAL_PASSWORD, Code.DRBD_SECRET_LITERAL);
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx");

	private final SupportData evidence;
	private final MaskedPage out;
	private final OwnTexts own;
	private final Optional<FreeTexts> free;
	private final boolean withOwnFiles;

	SupportPage(SupportData evidence, boolean withOwnFiles) {
		this.evidence = evidence;
		this.withOwnFiles = withOwnFiles;
		own = new OwnTexts(evidence.parsed.map(ParsedDesign::text).orElse(""));
		free = withOwnFiles ? Optional.empty() : Optional.of(new FreeTexts(own.rest()));
		out = new MaskedPage(evidence.mask, free);
	}

	/** @param source where it was collected, to follow "from" */
	Document document(String source) {
		List<IncidentVerdict> verdicts = evidence.diagnosis.verdicts();
		overview(verdicts);
		chapter("Verdicts", Part.LOGS);
		evidence.logs.ifPresent(logs -> verdicts(logs, verdicts));
		chapter("Status", Part.STATUS);
		evidence.status.ifPresent(this::status);
		files(evidence.savedStatus.stream().map(text -> new ConfigFile(text.name().replaceFirst(".*/", ""), text.name(),
				text.text())).toList(), Set.of());
		if (evidence.hasDesign) {
			chapter(Part.DRIFT.title, Part.DRIFT);
			evidence.drift.ifPresent(this::drift);
		}
		chapter("Timeline", Part.LOGS);
		evidence.logs.ifPresent(this::timeline);
		chapter(evidence.hasDesign ? Part.DESIGN.title : "The cluster, as imported", Part.DESIGN);
		evidence.parsed.ifPresent(this::design);
		chapter(Part.LIVE.title, Part.LIVE);
		files(evidence.live, Set.of());
		if (evidence.hasDesign) {
			chapter(Part.GENERATED.title, Part.GENERATED);
			files(evidence.generated, evidence.live.stream().map(SupportPage::identity).collect(Collectors.toSet()));
		}
		chapter("Log lines", Part.LOGS);
		evidence.logs.filter(logs -> !logs.excerpt().isEmpty())
				.ifPresent(logs -> out.log("Each event and problem, with "
				+ LogDigest.BEFORE + " lines before and " + LogDigest.AFTER + " after; at most the last "
				+ LogDigest.MOST_LINES + " lines. Long lines are cut.", logs.excerpt()));
		return out.build("Support case" + evidence.cluster.map(cluster -> ": " + cluster.name().value()).orElse(""),
				"Collected by Clusterwright from " + source + " at " + TIME.format(ZonedDateTime.now()));
	}

	private void overview(List<IncidentVerdict> verdicts) {
		if (!verdicts.isEmpty()) {
			out.labeled(verdicts.size() == 1 ? "Incident:" : "Last of " + verdicts.size() + " incidents:",
					verdicts.getLast().heading());
		}
		evidence.status.ifPresent(status -> out.labeled("Status:", status.summary()));
		evidence.status.ifPresent(status -> out.labeled("Failover:", status.failover().headline()));
		evidence.drift.ifPresent(drift -> out.labeled("Drift:", drift.verdict()));
		if (!evidence.gaps().isEmpty()) {
			out.table(List.of("Missing or incomplete", "Why"),
					evidence.gaps().stream().map(gap -> List.of(gap.part().title, gap.why())).toList());
		}
		out.text("Passwords and keys are masked. Host names, addresses and user names are not."
				+ (withOwnFiles ? "" : " Comments and descriptions are left out."));
	}

	private void chapter(String title, Part part) {
		out.chapter(title);
		evidence.gaps().stream().filter(gap -> gap.part() == part).map(Gap::why)
				.forEach(why -> out.warn("Missing: " + why));
	}

	private void verdicts(LogDigest logs, List<IncidentVerdict> verdicts) {
		evidence.diagnosis.standing().forEach(out::text);
		if (verdicts.isEmpty() && !logs.extents().isEmpty()) {
			out.text("No incident was recognized in the lines that were read. There may still have been one.");
		}
		for (IncidentVerdict verdict : last(verdicts, MOST_VERDICTS, "verdicts")) {
			out.section(verdict.heading());
			out.labeled("Cause:", verdict.cause());
			out.quote(verdict.lines());
			verdict.settings().forEach(setting -> out.labeled("Setting:", setting));
			out.labeled(verdict.isOver() ? "Over:" : "Not over:", verdict.outcome());
			out.labeled("To do:", verdict.advice());
		}
		if (!evidence.diagnosis.moves().isEmpty()) {
			out.section("Moves");
			last(evidence.diagnosis.moves(), MOST_VERDICTS, "moves").forEach(move -> out.text(move.title()));
		}
		if (!logs.others().isEmpty()) {
			out.section("Other errors and warnings of cluster programs");
			out.table(List.of("Count", "First", "Hosts", "Program", "Message"), logs.others().stream()
					.map(group -> List.of(String.valueOf(group.count()), LogMoment.text(group.time()),
							String.join(", ", group.hosts()), group.program(), group.example())).toList());
		}
	}

	private <T> List<T> last(List<T> all, int most, String what) {
		if (all.size() > most) {
			out.warn("These are the last " + most + " of " + all.size() + " " + what + "; --until shows earlier ones.");
		}
		return all.subList(Math.max(0, all.size() - most), all.size());
	}

	private void timeline(LogDigest logs) {
		out.labeled("Lines read:", logs.extents().stream().limit(MOST_PROBLEMS).map(LogExtent::text)
				.collect(Collectors.joining("; ")));
		LogClocks.guess(logs.allEvents()).forEach((host, millis) -> out.warn("The clock of " + host + " is about "
				+ Math.abs(Math.round(millis / 1000.0)) + " s " + (millis > 0 ? "ahead" : "behind")
				+ "; the times below are not corrected."));
		List<LogEvent> events = last(logs.events(), MOST_EVENTS, "events");
		if (events.isEmpty()) {
			out.text("No cluster event was recognized.");
			return;
		}
		out.log("", events.stream().map(event -> LogMoment.text(event.time()) + "  " + event.host() + "  "
				+ event.text() + (event.seconds().isPresent() ? " (took " + event.seconds().getAsLong() + " s)" : ""))
				.toList());
	}

	private void status(ClusterStatus status) {
		out.text(status.failover().headline());
		status.failover().reasons().forEach(reason -> out.warn(reason.says() + " " + reason.look()));
		status.failover().notes().forEach(out::text);
		out.text(status.summary());
		out.table(List.of("Severity", "Problem", "Meaning, and what to do"), status.judgements().stream()
				.map(j -> List.of(j.severity().label(), j.says(), j.means() + " " + j.look())).toList());
		StatusTable table = StatusTable.withCommas(status);
		out.table(Stream.concat(Stream.of(""), table.nodes().stream()).toList(), table.rows().stream()
				.map(row -> Stream.concat(Stream.of(row.label()), row.cells().stream().map(SupportPage::cell))
						.toList()).toList());
	}

	private static String cell(StatusTable.Cell cell) {
		return cell.text() + cell.worst().filter(worst -> worst == Severity.ERROR || worst == Severity.WARNING)
				.map(worst -> " (" + worst.label() + ")").orElse("");
	}

	private void drift(Drift drift) {
		out.text(drift.verdict());
		drift.unchecked().forEach(sentence -> out.warn("Not checked: " + sentence));
		for (Drift.Item item : drift.items()) {
			out.labeled(item.isProblem() ? "Problem:" : item.isDrift() ? "Difference:" : "Kept:", item.title());
			out.text((item.isDrift() ? item.cause().sentence() + " " : "") + item.advice());
			if (!item.diff().isBlank() && isLeftOut(item)) {
				out.text("The lines of your own file are not shown.");
			} else if (!item.diff().isBlank()) {
				out.file("Lines with - are the cluster's, and lines with + the design's.", item.diff());
			}
		}
	}

	private boolean isLeftOut(Drift.Item item) {
		return Stream.concat(evidence.live.stream(), evidence.generated.stream())
				.anyMatch(file -> item.id().contains(file.path()) && isLeftOut(file));
	}

	private boolean isLeftOut(ConfigFile file) {
		return !withOwnFiles && isOwn(file);
	}

	private boolean isOwn(ConfigFile file) {
		return file.isOwn() || own.has(file.path()) || own.has(file.owner());
	}

	private void design(ParsedDesign design) {
		// A syntax error quotes the word that it trips over, which may be a password.
		out.items(design.findings().stream().filter(problem -> !ABOUT_PASSWORDS.contains(problem.code()))
				.limit(MOST_PROBLEMS).map(problem -> "Line " + problem.place().line() + ", "
						+ problem.severity().label() + ": "
						+ (design.isWhole() && (withOwnFiles || !own.covers(problem.place())) ? problem.message()
								: problem.code().id())).toList());
		out.numbered(free.map(FreeTexts::rest).orElseGet(own::masked));
	}

	private static List<String> identity(ConfigFile file) {
		return List.of(file.path(), file.owner(), file.text());
	}

	/** Each text once, with all who have it. */
	private void files(List<ConfigFile> files, Set<List<String>> shown) {
		Map<List<String>, List<String>> owners = new LinkedHashMap<>();
		List<String> same = new ArrayList<>();
		List<List<String>> leftOut = new ArrayList<>();
		for (ConfigFile file : files) {
			if (isLeftOut(file)) {
				leftOut.add(List.of(file.path(), file.owner(), OwnTexts.summary(file.text(), file.mode())));
			} else if (shown.contains(identity(file))) {
				same.add(file.path() + " (" + file.owner() + ")");
			} else {
				String text = isOwn(file) ? PasswordFinder.masked(file.path(), file.text()) : file.text();
				owners.computeIfAbsent(List.of(file.path(), text), _ -> new ArrayList<>()).add(file.owner());
			}
		}
		if (!leftOut.isEmpty()) {
			out.table(List.of("Own file, not shown", "Where", "Size and mode"), leftOut);
		}
		out.labeled("The same as on the nodes:", String.join(", ", same));
		owners.forEach((file, who) -> {
			String text = file.getLast();
			String caption = file.getFirst() + " (" + String.join(", ", who) + ")";
			List<String> settings = text.lines().filter(l -> !l.isBlank() && !l.stripLeading().startsWith("#"))
					.toList();
			if (text.lines().count() - settings.size() > LONG_FILE_LINES) {
				out.file(caption + ", without comments", String.join("\n", settings));
			} else {
				out.file(caption, text);
			}
		});
	}
}
