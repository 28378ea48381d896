package org.clusterwright.apply.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.WrittenPasswords;
import org.clusterwright.apply.support.SupportData.ConfigFile;
import org.clusterwright.apply.support.SupportData.Part;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.HostLink;
import org.clusterwright.status.incidents.Configuration;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.logs.LogMoment;

/**
 * Makes the page for a support case. It is slow, and ends early when the thread is interrupted.
 *
 * @param design       the design's text; a page from saved files needs none
 * @param withOwnFiles whether the page has the text of the user's own files, commands, comments and descriptions
 * @param progress     is told each step
 */
public record SupportCase(ClusterLanguage language, Optional<String> design, Period period, boolean withOwnFiles,
		Consumer<String> progress) {
	private static final long DAY = Duration.ofDays(1).toMillis();

	/**
	 * How the nodes are reached.
	 *
	 * @param links     they are closed afterward
	 * @param hasDesign false if the design was only read from the nodes, so that nothing can differ from it
	 */
	public record Access(Place place, Shells.Work<DesignNode, HostLink> links, boolean hasDesign) {
	}

	/** Of the logs; each is a time that {@link LogMoment#of(String, long)} reads. */
	public record Period(Optional<String> since, Optional<String> until) {
		/** The last day on the nodes; all of saved logs. */
		public static final Period USUAL = new Period(Optional.empty(), Optional.empty());

		Optional<Long> start(long last) {
			return since.flatMap(time -> LogMoment.of(time, last));
		}

		long end(long last) {
			return until.flatMap(time -> LogMoment.of(time, last)).orElse(Long.MAX_VALUE);
		}
	}

	/** @param missing a sentence for each part that is missing or incomplete, masked like the page */
	public record Page(String html, List<String> missing) {
	}

	/** Whether there is any reason to ask for {@link #withOwnFiles}. */
	public static boolean hasOwnFiles(String design) {
		return !new FreeTexts(new OwnTexts(design).rest()).rest().equals(design);
	}

	public Page ofNodes(Access access) throws InterruptedIOException {
		SupportData evidence = readDesign(access.hasDesign());
		if (evidence.cluster.filter(cluster -> !cluster.nodes().isEmpty()).isPresent()) {
			long now = LogMoment.of(Instant.now());
			long until = period.end(now);
			new NodeEvidence(evidence, access).collect(language, period.start(now).orElse(Math.min(now, until) - DAY),
					until, progress);
		} else {
			evidence.missing("no node can be read from the design", Part.LOGS, Part.STATUS, Part.DRIFT, Part.LIVE);
		}
		return page(evidence, access.place() == Place.PRACTICE ? "the PRACTICE cluster" : "the nodes");
	}

	/** Asks no node. */
	public Page ofFiles(List<Path> sources) throws InterruptedIOException {
		SupportData evidence = readDesign(true);
		progress.accept("Reading the saved files");
		new SavedEvidence(evidence).collect(sources, period);
		return page(evidence, "saved files");
	}

	private SupportData readDesign(boolean hasDesign) throws InterruptedIOException {
		SupportData evidence = new SupportData();
		evidence.hasDesign = hasDesign;
		if (design.isEmpty()) {
			evidence.missing("no design was given", Part.DESIGN, Part.GENERATED);
			return evidence;
		}
		ParsedDesign parsed = language.validate(design.get());
		evidence.parsed = Optional.of(parsed);
		evidence.attempt(() -> {
			evidence.cluster = parsed.root().map(Stacks::effective);
			evidence.design = Design.despiteErrors(parsed);
			if (!hasDesign) {
				return;
			}
			Design whole = evidence.design.filter(_ -> !parsed.hasMistakes())
					.orElseThrow(() -> new IOException("the design has errors"));
			whole.nodeNames().forEach(node -> whole.files(node).stream().filter(NativeFile.Whole.class::isInstance)
					.forEach(file -> evidence.generated.add(new ConfigFile(file.pathOnNode(), node,
							file.content().text(), Optional.of(file.installedMode()), false))));
		}, Part.GENERATED);
		return evidence;
	}

	/** As in {@code logs}, the verdicts name the settings of the design, or else those of a CIB. */
	private void judge(SupportData evidence, LogDigest logs) {
		Optional<Configuration> settings = evidence.design
				.flatMap(d -> Configuration.ofDesign("design", d.parsed().text(), d.cluster()))
				.or(() -> evidence.live.stream().filter(file -> file.text().contains("<cib"))
						.flatMap(file -> Configuration.ofCib(file.path(), file.text()).stream()).findFirst());
		EvidenceSet evidenceSet = logs.evidenceSet(settings);
		evidence.savedStatus.forEach(evidenceSet::addStatus);
		evidence.status.ifPresent(evidenceSet::addStatus);
		evidence.diagnosis = evidenceSet.judge(Map.of());
	}

	private Page page(SupportData evidence, String source) throws InterruptedIOException {
		progress.accept("Writing the page");
		evidence.attempt(() -> evidence.logs.ifPresent(logs -> judge(evidence, logs)), Part.LOGS);
		// Generated files come first: they tell which parameters are given a secret.
		evidence.generated.stream().map(ConfigFile::text).distinct().forEach(evidence.mask::learn);
		evidence.parsed.ifPresent(parsed -> new WrittenPasswords(parsed).values().forEach(evidence.mask::add));
		evidence.savedStatus.forEach(status -> evidence.mask.learn(status.text()));
		design.ifPresent(evidence.mask::learn);
		evidence.live.stream().map(ConfigFile::text).distinct().forEach(evidence.mask::learn);
		evidence.logs.filter(logs -> logs.extents().isEmpty())
				.ifPresent(_ -> evidence.missing("no log lines were found for this time", Part.LOGS));
		SupportPage page = new SupportPage(evidence, withOwnFiles);
		return new Page(page.document(source).html(), evidence.gaps().stream()
				.map(gap -> evidence.mask.text(gap.part().title + ": " + gap.why())).toList());
	}
}
