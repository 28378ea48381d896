package org.clusterwright.apply.run;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.export.BundleExport;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.model.text.WordList;

/** One apply, from taking the lock to giving it up. */
public final class PlanRun {
	/** Plans the same design once more. */
	@FunctionalInterface
	public interface Planning {
		Proposal again() throws IOException;
	}

	/** How often the result is read back while the cluster is still busy. */
	private static final int LOOKS = 20;

	private final Proposal proposal;
	private final Progress progress;
	private final Planning planning;
	private final ClusterLock lock;
	private final LockedSite site;
	private final List<String> nodes;
	private final String who = who();
	private JournalEntry entry;

	public PlanRun(Shells shells, Proposal proposal, Progress progress, Planning planning, Preconditions checks) {
		this.proposal = proposal;
		this.progress = progress;
		this.planning = planning;
		lock = new ClusterLock(shells);
		site = new LockedSite(shells, lock, proposal, progress, checks);
		nodes = proposal.state().nodes().stream().map(NodeState::name).toList();
	}

	/** The user as the journal and the lock name them. */
	public static String who() {
		String user = System.getProperty("user.name");
		try {
			return VisibleText.of(user + "@" + Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
		} catch (IOException e) {
			return VisibleText.of(user);
		}
	}

	private static String now() {
		return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
	}

	/**
	 * @param check plans again under the lock, and refuses unless that agrees with what the user has seen
	 * @throws Refusal if it does not start. Once it has, a failure is in the outcome.
	 */
	public Outcome run(Planning check) throws IOException {
		try {
			lock.take(nodes, who, now(), proposal.state().releasedLocks());
			begin(check.again().state());
			return attempt();
		} finally {
			boolean isInterrupted = Thread.interrupted();
			List<String> kept = lock.release(site.lostNodes());
			if (!kept.isEmpty()) {
				site.log("The lock could not be removed from " + WordList.of(kept) + ".");
			}
			if (isInterrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	private void begin(ClusterState state) throws IOException {
		int last = state.lastEntry().map(JournalEntry::number).orElse(0);
		Optional<Design> previous = proposal.inputs().previous();
		StringBuilder script = new StringBuilder();
		if (previous.isPresent()) {
			String text = previous.get().textWithoutPasswords();
			// A cluster that is found as designed needs no entry before this one.
			if (last == 0 && (state.knowsDesign() || previous.get() != proposal.design())) {
				JournalEntry found = new JournalEntry(JournalEntry.FORMAT_VERSION, ++last, who, now(), now(),
						JournalEntry.FOUND,
						previous.get().cluster().version().value(), 0, "", "The design that the nodes were built from.",
						List.of());
				script.append(Journal.writeDesign(found, text)).append(Journal.writeEntry(found));
			}
			script.append(Journal.writeApplied(text));
		}
		entry = new JournalEntry(JournalEntry.FORMAT_VERSION, last + 1, who, now(), "", JournalEntry.UNFINISHED,
				proposal.design().cluster().version().value(), proposal.rollback(), proposal.id(),
				ChangeSummary.of(proposal.plan()),
				proposal.plan().steps().stream()
						.map(step -> new JournalEntry.StepRecord(step.title(), step.effect().id(), step.services(),
								false, step.kind().id(), step.nodes(), step.replicas())).toList(),
				proposal.plan().summary(), proposal.plan().changes(),
				proposal.plan().review().undone().stream().map(Review.Undone::sentence).toList(),
				proposal.designFile());
		script.append(Journal.writeDesign(entry, proposal.design().textWithoutPasswords()))
				.append(Journal.writeEntry(entry));
		Map<String, String> uploads = proposal.plan().steps().isEmpty() ? Map.of() : uploads();
		Shells.inParallel(nodes, node -> {
			site.run(node, script + uploads.getOrDefault(node, ""));
			return node;
		});
	}

	private Map<String, String> uploads() throws IOException {
		Design design = proposal.design();
		Map<String, String> scripts = new HashMap<>();
		for (Bundle bundle : BundleExport.installers(design.parsed(), design.plan())) {
			scripts.put(bundle.top(), BundleUpload.script(bundle, Scripts.STATE + "/bundle")
					+ design.practice().map(p -> Scripts.print(p.preparation(bundle.top())) + " | sh\n").orElse(""));
		}
		return scripts;
	}

	private Outcome attempt() throws IOException {
		try {
			List<Step> steps = proposal.plan().steps();
			for (int i = 0; i < steps.size(); i++) {
				if (progress.isCancelled()) {
					throw new InterruptedIOException("cancelled");
				}
				perform(i, steps.get(i));
			}
			verify();
			entry = entry.endedAs(JournalEntry.DONE, now());
			record(Journal.writeApplied(proposal.design().textWithoutPasswords()));
			return new Outcome(entry, Optional.empty(), site.warnings(), false);
		} catch (IOException e) {
			boolean isCancelled = e instanceof InterruptedIOException;
			Thread.interrupted();
			entry = entry.endedAs(isCancelled ? JournalEntry.CANCELLED : JournalEntry.FAILED, now());
			try {
				record(e instanceof ServiceFailure failure && failure.isComplete()
						? Journal.writeApplied(proposal.design().textWithoutPasswords()) : "");
			} catch (IOException unrecorded) {
				site.log("Not every node has the end of this apply in its journal: " + unrecorded.getMessage());
			}
			return new Outcome(entry, Optional.of(site.withoutSecrets(e.getMessage())), site.warnings(),
					!(e instanceof ServiceFailure));
		}
	}

	private void perform(int index, Step step) throws IOException {
		progress.stepStarted(index, step);
		for (Action action : step.actions()) {
			action.perform(site);
		}
		entry = entry.withStepDone(index);
		record("");
		progress.stepDone(index, step);
	}

	/** A second plan reads every file and daemon back. */
	private void verify() throws IOException {
		if (proposal.plan().steps().isEmpty()) {
			return;
		}
		site.log("Reading the result back");
		Proposal after = planning.again();
		for (int look = 1; look < LOOKS && after.result().isSettling(); look++) {
			site.pause(Duration.ofSeconds(2));
			after = planning.again();
		}
		ChangePlan rest = after.plan();
		rest.warnings().forEach(site::warn);
		if (rest.isOnlyUnwell()) {
			throw new ServiceFailure("the cluster has the new configuration, but does not run as it should. "
					+ String.join(" ", rest.obstacles()), true);
		}
		if (!rest.steps().isEmpty() || !rest.obstacles().isEmpty()) {
			throw new Refusal("all steps have run, but the cluster is not as designed: " + String.join("; ", Stream
					.concat(rest.obstacles().stream(), rest.steps().stream().map(step -> "left to do: " + step.title()))
					.toList()));
		}
	}

	private void record(String more) throws IOException {
		String script = more + Journal.writeEntry(entry);
		Set<String> lost = site.lostNodes();
		Shells.inParallel(nodes.stream().filter(node -> !lost.contains(node)).toList(), node -> {
			site.run(node, script);
			return node;
		});
	}
}
