package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

/**
 * One apply or job, as the nodes keep it in JSON. It holds no secrets.
 *
 * @param ended    empty while it runs, and after a crash
 * @param outcome  one of the constants
 * @param rollback the number of the entry that it went back to, or 0
 * @param plan     the ID of the plan
 * @param summary  what changes. In an entry without {@code impact}, it is that instead.
 * @param impact   what the change does to services, in a sentence; or empty
 * @param changes  every change as a phrase, also those that the summary only counts; empty in older entries
 * @param undone   the earlier work that it took back, in sentences
 * @param designFile the path of the design on the machine of {@code who}; or empty
 * @param without  the nodes and fence devices that it went without
 * @param job      the words after "operate FILE", without a command of the user's; empty for an apply
 */
public record JournalEntry(int formatVersion, int number, String who, String started, String ended, String outcome,
		long designVersion, int rollback, String plan, String summary, List<StepRecord> steps, String impact,
		List<String> changes, List<String> undone, String designFile, List<String> without, String job) {

	public static final int FORMAT_VERSION = 1;
	/** It runs, has died, or waits for the reboot of the node that it ran on. */
	public static final String UNFINISHED = "unfinished";
	public static final String DONE = "done";
	public static final String FAILED = "failed";
	public static final String CANCELLED = "cancelled";
	/** The design that the nodes had before the first apply. */
	public static final String FOUND = "found";

	/** Nodes may have missed the last updates of an entry. */
	public static final Comparator<JournalEntry> PROGRESS = Comparator.comparing(JournalEntry::number)
			.thenComparing(JournalEntry::ended).thenComparing(JournalEntry::stepsDone);

	/** The entries of release 14ae6c67 lack the last three, which are then empty. */
	public record StepRecord(String title, String effect, List<String> services, boolean done, String kind,
			List<String> nodes, List<String> drbdResources) {
		public StepRecord {
			kind = Objects.requireNonNullElse(kind, "");
			nodes = Objects.requireNonNullElse(nodes, List.of());
			drbdResources = Objects.requireNonNullElse(drbdResources, List.of());
		}
	}

	public JournalEntry {
		impact = Objects.requireNonNullElse(impact, "");
		changes = changes == null ? List.of() : changes.stream().filter(Objects::nonNull).toList();
		undone = undone == null ? List.of() : undone.stream().filter(Objects::nonNull).toList();
		designFile = Objects.requireNonNullElse(designFile, "");
		without = without == null ? List.of() : without.stream().filter(Objects::nonNull).toList();
		job = Objects.requireNonNullElse(job, "");
	}

	public JournalEntry(int formatVersion, int number, String who, String started, String ended, String outcome,
			long designVersion, int rollback, String plan, String summary, List<StepRecord> steps) {
		this(formatVersion, number, who, started, ended, outcome, designVersion, rollback, plan, summary, steps, "",
				List.of(), List.of(), "", List.of(), "");
	}

	/** Empty for a text that is none. */
	public static Optional<JournalEntry> parse(String json) throws Refusal {
		try {
			if (!(JsonParser.parseString(json) instanceof JsonObject object) || !object.has("formatVersion")) {
				return Optional.empty();
			}
			if (object.get("formatVersion").getAsInt() > FORMAT_VERSION) {
				throw new Refusal(RefusalCode.UNSUPPORTED,
						"a newer Clusterwright has written the journal on the nodes; use that version");
			}
			JournalEntry entry = new Gson().fromJson(object, JournalEntry.class);
			return Optional.of(entry).filter(e -> Stream
					.of(e.who, e.started, e.ended, e.outcome, e.plan, e.summary, e.steps).allMatch(Objects::nonNull));
		} catch (JsonParseException | NumberFormatException | UnsupportedOperationException e) {
			return Optional.empty();
		}
	}

	public String json() {
		return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(this) + "\n";
	}

	/** The changes that the summary only counts. */
	public List<String> moreChanges() {
		List<String> named = List.of(summary.split("; "));
		return changes.stream().filter(change -> named.stream().noneMatch(change::equalsIgnoreCase)).toList();
	}

	public boolean isAction() {
		return steps.stream().anyMatch(step -> step.kind().equals("action"));
	}

	public long stepsDone() {
		return steps.stream().filter(StepRecord::done).count();
	}

	/** Whether the cluster had this entry's design when it ended. */
	public boolean isComplete() {
		return outcome.equals(DONE) || outcome.equals(FOUND);
	}

	public JournalEntry withStepDone(int index) {
		List<StepRecord> next = new ArrayList<>(steps);
		StepRecord step = steps.get(index);
		next.set(index, new StepRecord(step.title(), step.effect(), step.services(), true, step.kind(), step.nodes(),
				step.drbdResources()));
		return new JournalEntry(formatVersion, number, who, started, ended, outcome, designVersion, rollback, plan,
				summary, next, impact, changes, undone, designFile, without, job);
	}

	public JournalEntry endedAs(String how, String when) {
		return new JournalEntry(formatVersion, number, who, started, when, how, designVersion, rollback, plan, summary,
				steps, impact, changes, undone, designFile, without, job);
	}
}
