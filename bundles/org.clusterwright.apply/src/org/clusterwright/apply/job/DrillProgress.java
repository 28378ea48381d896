package org.clusterwright.apply.job;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/** Keeps a drill's record up to date, and on the nodes. */
public final class DrillProgress {
	private static final String PATH = Scripts.STATE + "/drill.json";
	private static final String HEADING = "drill";
	static final String QUESTION = "ask " + HEADING + " show_file " + PATH + "\n";

	private final DrillRecord record;
	private final List<String> nodes;
	/** How many of this run's client results the record has. */
	private int taken;

	/** Writes the record, with what has been found so far and one more fact. */
	private record Note(DrillProgress progress, Consumer<DrillRecord> fact) implements Action {
		@Override
		public void perform(Site site) throws IOException {
			progress.take(site.clients().results());
			fact.accept(progress.record);
			String script = Journal.write(progress.record.nextJson(), PATH);
			Shells.inParallel(progress.nodes, node -> {
				site.run(node, script);
				return node;
			});
		}

		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void describe(DocumentBuilder out) {
			// A person keeps their own notes.
		}
	}

	DrillProgress(DrillRecord record, List<String> nodes) {
		this.record = record;
		this.nodes = nodes;
	}

	/** That of the last drill. */
	public static Optional<DrillRecord> onNodes(ClusterState state) {
		return state.nodes().stream().flatMap(node -> node.answer(HEADING).ifKnown().stream())
				.flatMap(json -> DrillRecord.parse(json).stream()).max(Comparator.comparing(DrillRecord::serial));
	}

	/** Empty unless it is a drill's plan. */
	public static Optional<DrillProgress> of(ChangePlan plan) {
		return plan.steps().stream().flatMap(step -> step.actions().stream()).filter(Note.class::isInstance)
				.map(note -> ((Note) note).progress()).findFirst();
	}

	Action note(Consumer<DrillRecord> fact) {
		return new Note(this, fact);
	}

	Action note() {
		return note(_ -> { });
	}

	private void take(List<ClientResult> results) {
		results.subList(taken, results.size()).forEach(record::add);
		taken = results.size();
	}

	/** After a failure, nodes may be down. One that keeps an open record only makes the next drill go on from there. */
	public DrillRecord end(Shells shells, ApplyOutcome outcome) throws InterruptedIOException {
		take(outcome.clients());
		record.end(outcome.failure(), outcome.isHandedOver()
				|| outcome.entry().outcome().equals(JournalEntry.CANCELLED));
		String script = "set -e; umask 077\n" + Journal.write(record.nextJson(), PATH);
		for (String node : nodes) {
			shells.onAny(List.of(node), script, Duration.ofSeconds(20));
		}
		return record;
	}
}
