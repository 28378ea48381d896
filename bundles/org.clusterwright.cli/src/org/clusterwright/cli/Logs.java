package org.clusterwright.cli;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.FollowedLog;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.NodeWatches;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.live.NodeLogs;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.logs.LiveLogs;
import org.clusterwright.status.logs.LogClocks;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogExtent;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogReport;
import org.clusterwright.status.logs.LogStories;
import org.clusterwright.status.logs.MergedLogs;
import org.clusterwright.status.logs.OtherProblems;
import org.clusterwright.status.logs.Severity;
import org.clusterwright.status.readers.NodeMask;

/** Shows the logs of several hosts as one, or what happened to the cluster in them. */
final class Logs extends Verb {
	private static final int LINES_BEFORE_FLUSH = 1 << 16;
	private static final String DESIGN = ".cluster";
	private static final long DAY = Duration.ofDays(1).toMillis();
	/** Around an event: what led to it, and what became of it. */
	private static final long BEFORE = Duration.ofMinutes(10).toMillis();
	private static final long AFTER = Duration.ofMinutes(20).toMillis();
	private static final int MOST_EVENTS = 50_000;
	private static final int LAST_LINES = 10;
	private static final int ALL_LINES = -1;

	Logs() {
		super("logs", "merge the logs of all nodes by time, or summarize what happened to the cluster");
	}

	@Override
	Syntax syntax() {
		return new Syntax("SOURCE... [--since TIME] [--until TIME] [--around TIME] [--host H]... [--severity S] "
				+ "[--grep REGEX] [--events] [--all] [--design FILE] [--json] [--follow] [--save ARCHIVE]")
				.operands(Choices.FILE)
				.text("SOURCE is a log file, a folder or an archive, as made by logrotate, sosreport or crm_report "
						+ "(tar, zip, gzip, bzip2, xz), or - for standard input. In folders and archives, all files "
						+ "whose lines begin with a timestamp are read. A design (FILE.cluster) stands for its "
						+ "running nodes, and ssh://[user@]host[:port] for all nodes of that cluster: their system "
						+ "logs are read over SSH, for the last day or from --since.")
				.flag("--events", "summarize the logs: what is still wrong, earlier incidents, and moves. Each "
						+ "incident has the lines to read first, and its cause if the logs show one. Saved status "
						+ "output and configuration files among the sources are judged too. Unless the output is a "
						+ "terminal, the cluster's events and the errors that no rule explains follow. From standard "
						+ "input, the events come first")
				.flag("--all", "with --events: every incident in full, every event, and what the events mean")
				.option("--design", "FILE", "with --events: name the settings in this design that are relevant to "
						+ "each incident. By default, a design or cib.xml among the sources is used")
				.option("--since", "TIME", "start at this time: \"2011-09-15 16:08:19\", \"Sep 15 16:08\", 16:08, or "
						+ "90s, 10m, 2h, 1d before the end of the logs")
				.option("--until", "TIME", "stop at this time")
				.option("--around", "TIME", "from 10 minutes before this time to 20 minutes after it")
				.repeatable("--host", "H", "only lines from this host; can be repeated")
				.option("--severity", "S", "minimum severity: emerg, alert, crit, err, warning, notice, info or "
						+ "debug. If a log has no severities, they are guessed from the message text")
				.option("--grep", "REGEX", "only lines that match this regular expression, such as 'fence|drbd'; "
						+ "start with (?i) to ignore case")
				.flag("--json", "one JSON object per line: time, host, program and text; with --events also event, "
						+ "means, look, and seconds if the start was logged too; the incidents come last")
				.flag("--follow", "keep following the running nodes, across log rotation and lost connections, until "
						+ "Ctrl+C")
				.option("--save", "ARCHIVE", "write the lines to ARCHIVE (tar.gz) for sharing: the log of each node, "
						+ "the merged log and a summary of events. Passwords and keys are masked")
				.text("If timestamps have no year, it is taken from the date of the file. Lines from one file stay in "
						+ "order. Control characters are shown as <1B>.")
				.with(NodeLogin::addOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		List<String> designs = arguments.operands().stream().filter(o -> o.endsWith(DESIGN) || SshSource.isRemote(o)).toList();
		if (arguments.operands().isEmpty()) {
			throw new UsageException("specify log files, folders, archives, a design or ssh://HOST");
		}
		if (arguments.has("--follow") && designs.size() < arguments.operands().size()) {
			throw new UsageException("--follow works only for the nodes of a design or of ssh://HOST; to follow a file, use: tail -f FILE | clusterwright logs -");
		}
		if (arguments.has("--follow") && arguments.value("--save").isPresent()) {
			throw new UsageException("--save cannot be combined with --follow");
		}
		LogFilter lines = LogFilter.ALL.ofHosts(arguments.values("--host")).matching(pattern(arguments.value("--grep")).orElse(null)).atLeast(severity(arguments.value("--severity")));
		Map<String, HostLink> links = new LinkedHashMap<>();
		List<RunningNodes> clusters = new ArrayList<>();
		EvidenceSet inquiry = new EvidenceSet();
		Optional<StatusReading> reading = Optional.empty();
		if (arguments.value("--design").isPresent()) {
			addDesign(inquiry, arguments.value("--design").get(), NodeLogin.read(arguments.value("--design").get(), arguments, call.language(), streams));
		}
		LocalTerminal terminal = new LocalTerminal(streams);
		SharedAnswers answers = NodeLogin.answers(terminal, arguments);
		LogPrinter printer = !designs.isEmpty() && !arguments.has("--events")
				? new LogPrinter.MaskedLines(streams.out(), arguments.has("--json"), new TreeMap<>())
				: LogPrinter.of(streams.out(), arguments.has("--events"), arguments.has("--json"),
				arguments.has("--follow") || arguments.operands().contains(DesignInput.STANDARD_INPUT), detail(arguments, streams));
		try (LogFiles sources = new LogFiles((name, failure) -> streams.complain(unread(name, failure)))) {
			if (arguments.has("--events")) {
				sources.keepTexts(inquiry::wants);
			}
			for (String design : designs) {
				clusters.add(RunningNodes.of(design, arguments, call::language, streams, answers, ConnectedCluster.Listener.NOBODY));
				if (arguments.has("--events")) {
					addDesign(inquiry, design, clusters.getLast().design());
				}
				for (Map.Entry<String, DriftVerdict.Node> node : clusters.getLast().nodes().entrySet()) {
					if (LogFilter.isWanted(node.getKey(), arguments.values("--host"))) {
						// Two clusters may have nodes of the same name.
						links.put(links.containsKey(node.getKey()) ? node.getKey() + " of " + design : node.getKey(), node.getValue().link());
					}
				}
			}
			for (String operand : arguments.operands()) {
				if (operand.equals(DesignInput.STANDARD_INPUT)) {
					sources.add("standard input", new PromptInput(streams.in(), streams.out()));
				} else if (!designs.contains(operand)) {
					add(operand, sources, arguments, streams);
				}
			}
			if (arguments.has("--events")) {
				inquiry.addFiles(sources, call::language).forEach(streams::warn);
			}
			if (arguments.has("--events") && clusters.size() == 1 && !arguments.has("--follow")
					&& Stream.of("--until", "--around", "--host", "--save").allMatch(option -> arguments.value(option)
							.isEmpty())) {
				reading = Optional.of(new StatusReading(clusters.getFirst(), new NodeWatches(), arguments, terminal));
			}
			List<LogFile> files = new ArrayList<>(sources.files());
			long now = LogMoment.of(Instant.now());
			long last = files.stream().mapToLong(LogFile::last).max().orElse(now);
			Optional<Long> around = moment("--around", arguments, last);
			long since = moment("--since", arguments, last).or(() -> around.map(a -> a - BEFORE)).orElse(designs.isEmpty() || arguments.has("--follow") ? Long.MIN_VALUE : now - DAY);
			LogFilter filter = lines.between(since, moment("--until", arguments, last).or(() -> around.map(a -> a + AFTER)).orElse(Long.MAX_VALUE));
			inquiry.limitTo(filter.since(), filter.until());
			Printing printing = new Printing(new SmallHeap(), filter, arguments.has("--events"), printer, inquiry, new ArrayList<>(), new TreeMap<>(), new OtherProblems(),
					new PastedCommands(designs.size() == 1 ? designs.getFirst() : arguments.value("--design").orElse(""), arguments, streams.environment())::in);
			if (arguments.has("--follow")) {
				follow(links, arguments.value("--since").isPresent() ? ALL_LINES : LAST_LINES, printing, streams);
			} else {
				files.addAll(NodeLogs.since(Duration.ofMillis(Math.max(now - since, 0)), links, (host, failure) -> complain(streams, failure)));
				if (arguments.value("--save").isPresent()) {
					save(Path.of(arguments.value("--save").get()), files, filter, clusters, arguments.has("--practice") ? Place.PRACTICE : Place.SITE, streams);
				} else {
					if (reading.isPresent()) {
						inquiry.addStatus(reading.get().withoutReadiness());
					}
					print(files, printing, streams);
				}
			}
		} catch (InterruptedException e) {
			throw new IOException("cancelled", e);
		} catch (UncheckedIOException e) {
			throw e.getCause();
		} finally {
			reading.ifPresent(StatusReading::close);
			clusters.forEach(RunningNodes::close);
		}
		return streams.errors().isEmpty() ? OK : FAILED;
	}

	private static void add(String operand, LogFiles sources, Arguments arguments, Streams streams) throws IOException {
		int texts = sources.texts().size();
		try {
			if (sources.add(Path.of(operand)) == 0 && sources.texts().size() == texts && !isCibBesideLogs(operand, sources, arguments)) {
				throw new IOException(sources.textsLeftOut().orElse("no logs found in " + operand));
			}
		} catch (IOException e) {
			if (!arguments.has("--events") || arguments.operands().size() == 1) {
				throw e;
			}
			// People give all that they have. One file that is of no use must not cost them the answer.
			complain(streams, e);
		}
	}

	private static VerdictPrinter.Detail detail(Arguments arguments, Streams streams) {
		boolean isScreen = streams.progress() && Boolean.getBoolean("clusterwright.screen");
		return arguments.has("--all") ? VerdictPrinter.Detail.ALL : isScreen ? VerdictPrinter.Detail.NONE : VerdictPrinter.Detail.FOLDED;
	}

	private static boolean isCibBesideLogs(String operand, LogFiles sources, Arguments arguments) {
		return arguments.operands().size() > 1 && sources.cib().filter(cib -> Path.of(cib.name()).equals(Path.of(operand))).isPresent();
	}

	private static void addDesign(EvidenceSet inquiry, String name, NodeLogin.ReadDesign design) {
		inquiry.addDesign(name, design.text(), design.cluster(), () -> design.language().validate(design.text())
				.findings());
	}

	private static void complain(Streams streams, IOException failure) {
		synchronized (streams) {
			streams.complain(IoMessages.of(failure));
		}
	}

	/** Which lines are printed, and how. */
	private record Printing(SmallHeap heap, LogFilter filter, boolean events, LogPrinter printer, EvidenceSet evidence, List<LogEvent> told, Map<String, LogExtent> read, OtherProblems others, UnaryOperator<String> pasted) {
		void print(LogLine line) {
			heap.countLine();
			// Before the filter: fencing may have begun in a line that is not wanted.
			Optional<LogEvent> event = events ? evidence.add(line) : Optional.empty();
			if (events && line.hasStamp() && line.time() >= filter.since() && line.time() <= filter.until() && LogFilter.isWanted(line.host(), filter.hosts())) {
				read.compute(line.host(), (host, extent) -> extent == null ? new LogExtent(host, line.time(), line.time()) : extent.with(line.time()));
			}
			if (events && OtherProblems.isOne(line) && filter.accepts(line)) {
				others.add(line);
			}
			event.filter(e -> told.size() < MOST_EVENTS).ifPresent(told::add);
			if (events == event.isPresent() && filter.accepts(line)) {
				printer.print(line, event);
			}
		}

		void end(Map<String, Long> unread) {
			Map<String, Long> clocks = LogClocks.guess(told);
			Diagnosis diagnosis = events ? evidence.judge(unread).withAdvice(pasted) : Diagnosis.NONE;
			if (events) {
				printer.answer(diagnosis, others.groups());
			}
			printer.end(clocks, LogStories.of(told, clocks).stream()
					.filter(s -> s.end() >= filter.since() && s.begin() <= filter.until())
					.map(diagnosis::revise).toList(), read.values());
		}
	}

	private static void print(List<LogFile> files, Printing printing, Streams streams) {
		try (MergedLogs lines = new MergedLogs(files, (name, failure) -> streams.complain(unread(name, failure)))) {
			for (int count = 1; lines.next() && !streams.out().isClosed(); count++) {
				// The first hits of a long search are worth seeing at once.
				if (count % LINES_BEFORE_FLUSH == 0) {
					streams.out().flush();
				}
				printing.print(lines.line());
			}
			printing.end(lines.unread());
		}
	}

	private static void save(Path archive, List<LogFile> files, LogFilter filter, List<RunningNodes> clusters, Place place, Streams streams) throws IOException {
		try (LogReport report = new LogReport(archive)) {
			NodeMask known = new NodeMask();
			report.maskAlso(text -> known.hideValues(text, false), text -> known.hideValues(text, true));
			for (RunningNodes cluster : clusters) {
				try {
					cluster.addPasswords(place, known);
				} catch (InterruptedIOException e) {
					throw e;
				} catch (IOException e) {
					streams.warn("Some passwords may be masked only behind their names, since the nodes' own are not all known: " + e.getMessage());
				}
			}
			print(files, new Printing(new SmallHeap(), filter, false, new LogPrinter.Saved(report), new EvidenceSet(), new ArrayList<>(), new TreeMap<>(), new OtherProblems(), UnaryOperator.identity()), streams);
			streams.note(archive + ": " + report.finish() + " lines");
		}
	}

	private static void follow(Map<String, HostLink> links, int before, Printing printing, Streams streams) throws IOException, InterruptedException {
		List<LogFile> files = NodeLogs.followed(before, links, new Connections(streams));
		try (LiveLogs lines = new LiveLogs(files, (name, failure) -> complain(streams, failure))) {
			for (LogLine line = lines.next(); line != null && !streams.out().isClosed(); line = lines.next()) {
				printing.print(line);
				if (!lines.isReady()) {
					streams.out().flush();
				}
			}
		}
	}

	/** Says on standard error how the connections are. */
	private record Connections(Streams streams) implements FollowedLog.Listener {
		private void note(String text) {
			synchronized (streams) {
				streams.note(text);
				streams.err().flush();
			}
		}

		@Override
		public void lost(SshHost host, String reason, int seconds) {
			note(host + ": " + VisibleText.of(reason) + "; retrying in " + seconds + " s");
		}

		@Override
		public void connected(SshHost host) {
			note("following the log of " + host);
		}

		@Override
		public void found(SshHost host, boolean log) {
			if (!log) {
				note(NodeLogs.missing(host.name()));
			}
		}

		@Override
		public void gap(SshHost host) {
			note(host + ": lines may be missing here; the logs were rotated or compressed before they were read");
		}
	}

	/** Standard input may be a log that is still written: what has been read is shown before waiting for more. */
	private static final class PromptInput extends FilterInputStream {
		private final Output out;

		PromptInput(InputStream in, Output out) {
			super(in);
			this.out = out;
		}

		@Override
		public int read(byte[] data, int from, int length) throws IOException {
			if (in.available() == 0) {
				out.flush();
			}
			return in.read(data, from, length);
		}
	}

	private static String unread(String name, IOException failure) {
		String reason = IoMessages.of(failure);
		return reason.startsWith(name) ? reason : name + " could not be read completely: " + reason;
	}

	private static Severity severity(Optional<String> written) throws UsageException {
		return written.isEmpty() ? Severity.DEBUG : Severity.of(written.get()).orElseThrow(() -> new UsageException("--severity must be emerg, alert, crit, err, warning, notice, info or debug, not " + written.get()));
	}

	private static Optional<Pattern> pattern(Optional<String> written) throws UsageException {
		try {
			return written.map(Pattern::compile);
		} catch (PatternSyntaxException e) {
			throw new UsageException("--grep: " + e.getDescription() + " in " + e.getPattern());
		}
	}

	private static Optional<Long> moment(String option, Arguments arguments, long last) throws UsageException {
		Optional<String> written = arguments.value(option);
		if (written.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(LogMoment.of(written.get(), last).orElseThrow(() -> new UsageException(option + " must be a time such as \"2011-09-15 16:08:19\", \"Sep 15 16:08\", 16:08 or 2h, not " + written.get())));
	}
}
