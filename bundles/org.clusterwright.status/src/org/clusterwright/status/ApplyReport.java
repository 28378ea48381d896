package org.clusterwright.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;

import org.clusterwright.status.readiness.ServedRecord;

/**
 * What a node keeps of the latest apply and jobs, from {@code apply} in {@code probe.sh}.
 *
 * @param isActive whether the lock's holder has used the node lately
 * @param who      who holds the lock; empty without one
 * @param since    when the lock was taken, in ISO 8601; empty without one
 * @param marks    what an apply has begun on the node and not ended
 * @param entries  those that are readable
 * @param served   what clients have found on the node
 */
record ApplyReport(boolean isLocked, boolean isActive, String who, String since, Set<String> marks,
		List<Entry> entries, List<ServedRecord> served) {
	/** The part of a journal entry that status needs. An apply has no {@code job}. */
	record Entry(int number, String who, String started, String outcome, List<Step> steps, String job, int rollback) {
		/** Nodes may have missed the last updates of an entry. */
		static final Comparator<Entry> PROGRESS = Comparator.comparing(Entry::number).thenComparing(Entry::hasEnded)
				.thenComparing(Entry::stepsDone);

		boolean isJob() {
			return job != null && !job.isBlank();
		}

		boolean isFencing() {
			// A drill fences too, but holds the lock and is resumed like any other job.
			return !(isJob() && job.startsWith("drill")) && steps.stream().anyMatch(step -> "fence".equals(step.kind));
		}

		/** Jobs are numbered apart from applies, so between the two only the time tells. */
		boolean supersedes(Entry other) {
			return other.isJob() && outcome.equals("done")
					&& (isJob() ? number > other.number : started.compareTo(other.started) > 0);
		}

		boolean hasEnded() {
			return !outcome.equals("unfinished");
		}

		boolean isComplete() {
			return outcome.equals("done") || outcome.equals("found");
		}

		int stepsDone() {
			return (int) steps.stream().filter(Step::done).count();
		}

		private boolean isWhole() {
			return who != null && started != null && outcome != null && steps != null
					&& steps.stream().allMatch(step -> step != null && step.title != null && step.effect != null);
		}
	}

	/** The entries of release 14ae6c67 lack the last three. Then only the marks tell which nodes are out. */
	record Step(String title, String effect, boolean done, String kind, List<String> nodes,
			List<String> drbdResources) {
	}

	static ApplyReport of(String text) {
		int brace = text.indexOf('{');
		List<String> lines = (brace < 0 ? text : text.substring(0, brace)).lines().toList();
		return new ApplyReport(lines.contains("locked"), lines.contains("active"),
				after("who ", lines).findFirst().orElse(""), after("since ", lines).findFirst().orElse(""),
				after("mark ", lines).collect(Collectors.toSet()),
				brace < 0 ? List.of() : Stream.of(text.substring(brace).split("\n(?=\\{)"))
						.flatMap(json -> entry(json).stream()).toList(),
				lines.stream().flatMap(line -> ServedRecord.of(line).stream()).toList());
	}

	private static Stream<String> after(String word, List<String> lines) {
		return lines.stream().filter(line -> line.startsWith(word)).map(line -> line.substring(word.length()));
	}

	private static Optional<Entry> entry(String json) {
		try {
			return Optional.ofNullable(new Gson().fromJson(json, Entry.class)).filter(Entry::isWhole);
		} catch (JsonParseException e) {
			return Optional.empty();
		}
	}
}
