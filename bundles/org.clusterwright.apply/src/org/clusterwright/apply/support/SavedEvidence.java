package org.clusterwright.apply.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.apply.support.SupportData.ConfigFile;
import org.clusterwright.apply.support.SupportData.Part;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.saved.SavedStatus;

/** Collects from saved logs, configuration files, and the folders and archives of crm_report and sosreport. */
final class SavedEvidence {
	/** A file that is named by itself could be anything, such as a secrets file, and is shown only if it is known. */
	private static final Pattern CONFIGURATION = Pattern
			.compile("(?m)^[ \\t]*+(?:<cib\\b|<cluster\\b|(?:totem|global|common|resource \\S++)\\s*+\\{)");

	/** An import also looks into these, which in a report are logs and the output of commands. */
	private static final Pattern OTHER_TEXT = Pattern.compile(".*\\.(txt|log|out)");
	private static final String NOT_ASKED = "the nodes were not asked, since the page was made from saved files";

	private final SupportData evidence;

	SavedEvidence(SupportData evidence) {
		this.evidence = evidence;
	}

	void collect(List<Path> sources, SupportCase.Period period) throws InterruptedIOException {
		evidence.attempt(() -> read(sources, period), Part.LOGS);
		evidence.missing(NOT_ASKED, Part.DRIFT);
		evidence.missing(NOT_ASKED + (evidence.savedStatus.isEmpty() ? "" : "; the report's own status is shown"),
				Part.STATUS);
		if (evidence.live.isEmpty()) {
			evidence.missing("the saved files have no configuration; a crm_report or sosreport has it", Part.LIVE);
		}
	}

	private void read(List<Path> sources, SupportCase.Period period) throws IOException {
		try (LogFiles logs = new LogFiles(this::failed)) {
			logs.keepTexts((name, head) -> SavedStatus.isOne(head) || name.endsWith("/crm_mon.txt") && !head.isBlank());
			for (Path source : sources) {
				evidence.attempt(() -> add(source, logs), Part.LOGS);
			}
			evidence.savedStatus.addAll(logs.texts());
			logs.textsLeftOut().ifPresent(why -> evidence.missing(why, Part.LOGS));
			List<LogFile> files = logs.files();
			long last = files.stream().mapToLong(LogFile::last).max().orElse(LogMoment.of(Instant.now()));
			LogDigest digest = new LogDigest(period.start(last).orElse(Long.MIN_VALUE), period.end(last),
					evidence.mask);
			digest.read(files, this::failed);
			evidence.logs = Optional.of(digest);
		}
	}

	private void add(Path source, LogFiles logs) throws IOException {
		List<FoundFile> found = List.of();
		Optional<IOException> failure = Optional.empty();
		try {
			found = ImportSources.read(source.toString());
		} catch (IOException e) {
			failure = Optional.of(e);
		}
		found.stream().filter(SavedEvidence::isConfiguration).forEach(this::keep);
		if (found.stream().anyMatch(file -> file.alone() && isConfiguration(file))) {
			return;
		}
		int texts = logs.texts().size();
		if (logs.add(source) == 0 && (logs.texts().size() == texts || Files.isDirectory(source))) {
			evidence.missing("no logs found in " + source, Part.LOGS);
		}
		// For an import, a large log is a file that is too large.
		if (Files.isDirectory(source) || source.toString().matches(".*\\.(zip|tar|t[gbx]z2?)(\\.\\w+)?")) {
			failure.ifPresent(e -> evidence.missing(IoMessages.of(e), Part.LIVE));
		}
	}

	private static boolean isConfiguration(FoundFile file) {
		boolean isLog = file.text().lines().findFirst().orElse("").matches(".{0,30}\\d\\d:\\d\\d:\\d\\d.*");
		return !file.alone() && !OTHER_TEXT.matcher(file.fileName()).matches()
				|| !isLog && (CONFIGURATION.matcher(file.text()).find() || ImportSources.isConfiguration(file));
	}

	private void keep(FoundFile file) {
		if (file.problem().isPresent()) {
			evidence.missing(file.name() + ": " + file.problem().get(), Part.LIVE);
		} else if (!file.text().isBlank()) {
			evidence.live.add(new ConfigFile(file.fileName(), file.name(), CibExcerpt.withoutStatus(file.text())));
		}
	}

	private void failed(String name, IOException failure) {
		evidence.missing(unread(name, failure), Part.LOGS);
	}

	static String unread(String name, IOException failure) {
		String reason = IoMessages.of(failure);
		return reason.startsWith(name) ? reason : name + " could not be read completely: " + reason;
	}
}
