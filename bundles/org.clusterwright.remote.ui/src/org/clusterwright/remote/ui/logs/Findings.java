package org.clusterwright.remote.ui.logs;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.status.incidents.Configuration;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.IndexedEvidence;
import org.clusterwright.status.incidents.Verdicts;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.OtherProblems;

/** The verdicts on the logs, and the errors that no rule explains, as {@code logs --events} has them. */
record Findings(Diagnosis diagnosis, List<OtherProblems.Group> others) {
	/** Nothing has been judged yet. */
	static final Findings NONE = new Findings(Diagnosis.NONE, List.of());

	/** The design whose settings the verdicts name. */
	record Design(String name, String text, Cluster root) {
	}

	record Input(LogLines all, Optional<Design> design) {
	}

	/** Judges again only if that can change the answer, since logs are followed for days. Not for the UI thread. */
	static final class Reader {
		/** So soon after an incident any line counts: it may show that a lost node still runs. */
		private static final long AFTER_MILLIS = 60_000;

		private LogLines before;
		private Optional<Design> design = Optional.empty();
		private Optional<Configuration> configuration = Optional.empty();
		private OtherProblems others = new OtherProblems();
		private Findings findings = NONE;
		private int hosts;

		Findings read(Input input) {
			LogLines all = input.all();
			int same = before == null ? 0 : before.common(all);
			boolean isOtherDesign = !design.equals(input.design());
			if (isOtherDesign) {
				design = input.design();
				configuration = design.flatMap(
						known -> Configuration.ofDesign(known.name(), known.text(), Stacks.effective(known.root())));
			}
			if (all.size() > 0 && (same == 0 || isOtherDesign || hosts != all.hosts().size() || matters(all, same))) {
				hosts = all.hosts().size();
				readOthers(all, before != null && same == before.size() ? same : 0);
				findings = new Findings(Verdicts.of(IndexedEvidence.of(all), configuration, Long.MIN_VALUE,
						Long.MAX_VALUE), others.groups());
			}
			before = all;
			return findings;
		}

		/** A crashed node's late lines are sorted in before the events of its crash, which thus count as new. */
		private boolean matters(LogLines all, int from) {
			long quiet = findings.diagnosis().verdicts().stream().mapToLong(verdict -> verdict.end() + AFTER_MILLIS)
					.max().orElse(Long.MIN_VALUE);
			return IntStream.range(from, all.size()).anyMatch(
					i -> all.isEvent(i) || all.isStep(i) || all.severity(i).isProblem() || all.time(i) < quiet);
		}

		private void readOthers(LogLines all, int from) {
			if (from == 0) {
				others = new OtherProblems();
			}
			for (int i = from; i < all.size(); i++) {
				if (all.severity(i).isProblem() && !all.isEvent(i) && OtherProblems.isWatched(all.program(i))) {
					LogLine line = all.line(i);
					if (OtherProblems.isOne(line)) {
						others.add(line);
					}
				}
			}
		}
	}
}
