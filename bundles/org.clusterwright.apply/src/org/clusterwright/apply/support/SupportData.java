package org.clusterwright.apply.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.logs.LogFiles;

/** What has been collected for a support case, not masked yet, and what could not be. */
final class SupportData {
	enum Part {
		LOGS("Logs"), STATUS("Status"), DRIFT("Drift"), DESIGN("Design"), GENERATED("Generated files"),
		LIVE("Files on the nodes");

		final String title;

		Part(String title) {
			this.title = title;
		}
	}

	record Gap(Part part, String why) {
	}

	/**
	 * @param owner a node, or a place in a report
	 * @param isOwn whether it is the user's, although the design does not say so
	 */
	record ConfigFile(String path, String owner, String text, Optional<Integer> mode, boolean isOwn) {
		ConfigFile(String path, String owner, String text) {
			this(path, owner, text, Optional.empty(), false);
		}
	}

	@FunctionalInterface
	interface Step {
		void run() throws IOException, InterruptedException;
	}

	final SupportMask mask = new SupportMask();
	final List<ConfigFile> generated = new ArrayList<>();
	final List<ConfigFile> live = new ArrayList<>();
	/** What crm_mon printed for a report. */
	final List<LogFiles.Text> savedStatus = new ArrayList<>();
	/** False if the design was only read from the nodes. Then there is no drift, and nothing is generated. */
	boolean hasDesign = true;
	Optional<ParsedDesign> parsed = Optional.empty();
	Optional<EffectiveCluster> cluster = Optional.empty();
	Optional<Design> design = Optional.empty();
	Optional<ClusterStatus> status = Optional.empty();
	Optional<Drift> drift = Optional.empty();
	Optional<LogDigest> logs = Optional.empty();
	Diagnosis diagnosis = Diagnosis.NONE;
	private final List<Gap> gaps = new ArrayList<>();

	/** For any thread. */
	synchronized void missing(String why, Part... parts) {
		for (Part part : parts) {
			if (hasDesign || part != Part.DRIFT) {
				gaps.add(new Gap(part, why));
			}
		}
	}

	synchronized List<Gap> gaps() {
		return gaps.stream().distinct().sorted((a, b) -> a.part().compareTo(b.part())).toList();
	}

	/** Whatever goes wrong costs only these parts: the page is needed most when things are broken. */
	void attempt(Step step, Part... parts) throws InterruptedIOException {
		try {
			step.run();
		} catch (InterruptedIOException | InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		} catch (IOException e) {
			missing(IoMessages.of(e), parts);
		} catch (RuntimeException e) {
			missing("internal error: " + e, parts);
		}
		if (Thread.currentThread().isInterrupted()) {
			throw new InterruptedIOException("cancelled");
		}
	}
}
