package org.clusterwright.apply.run;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.nodes.BundleUpload;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.local.LocalMachine;

/** One apply, from taking the lock to giving it up. */
public final class PlanRun {
	/** Plans the same design once more. */
	@FunctionalInterface
	public interface Planning {
		Proposal again() throws IOException;
	}

	/** How long a busy cluster is read back. DRBD retries a connection every 10 s, and a monitor has to see that. */
	private static final Duration SETTLING = Duration.ofMinutes(2);
	private static final Duration PAUSE = Duration.ofSeconds(2);

	private final Proposal proposal;
	private final Planning planning;
	private final StepRun steps;
	/** The plan that has read the nodes last. */
	private Proposal latest;

	public PlanRun(Shells shells, Proposal proposal, ApplyProgress progress, Planning planning, Preconditions checks) {
		this.proposal = proposal;
		this.planning = planning;
		latest = proposal;
		steps = new StepRun(shells, proposal, progress, checks);
	}

	public PlanRun checking(ClientOptions options) {
		steps.checking(new ClientLog(options, false));
		return this;
	}

	/** The user as the journal and the lock name them. */
	public static String who() {
		String user = System.getProperty("user.name");
		return VisibleText.of(user + LocalMachine.current().name().map("@"::concat).orElse(""));
	}

	/**
	 * @param check plans again under the lock, and refuses unless that agrees with what the user has seen
	 * @throws Refusal if it does not start. Once it has, a failure is in the outcome.
	 */
	public ApplyOutcome run(Planning check) throws IOException {
		return steps.underLock(() -> {
			begin(check.again().state());
			ApplyOutcome outcome = steps.attempt(this::verify,
					Journal.writeApplied(proposal.design().textWithoutPasswords()));
			return outcome.failure().isEmpty() && !latest.pendingRestarts().isEmpty() ? outcome.withRestartPending()
					: outcome;
		});
	}

	private void begin(ClusterState state) throws IOException {
		int last = state.lastEntry().map(JournalEntry::number).orElse(0);
		Optional<Design> previous = proposal.inputs().previous();
		StringBuilder script = new StringBuilder();
		Optional<Backup> backup = proposal.inputs().restoring();
		if (backup.isPresent()) {
			last = Math.max(last, Journal.lastNumber(backup.get().history()));
			script.append("if [ ! -e " + Marks.path(Marks.RESTORING) + " ]; then\n"
					+ Journal.replace(backup.get().history()) + Marks.command(Marks.RESTORING) + "\nfi\n");
		} else if (previous.isPresent()) {
			String text = previous.get().textWithoutPasswords();
			// A cluster that is found as designed needs no entry before this one.
			if (last == 0 && (state.knowsDesign() || previous.get() != proposal.design())) {
				JournalEntry found = new JournalEntry(JournalEntry.FORMAT_VERSION, ++last, who(), StepRun.now(),
						StepRun.now(), JournalEntry.FOUND,
						previous.get().cluster().version().value(), 0, "", "The design that the nodes were built from.",
						List.of());
				script.append(Journal.writeDesign(found, text)).append(Journal.writeEntry(found));
			}
			script.append(Journal.writeApplied(text));
		}
		String summary = backup.map(saved -> "Restore " + saved).orElseGet(() -> ChangeSummary.of(proposal.plan()));
		JournalEntry entry = steps.entry(last + 1, summary, "", proposal.state().without());
		script.append(Journal.writeDesign(entry, proposal.design().textWithoutPasswords()))
				.append(Journal.writeEntry(entry));
		Map<String, String> uploads = proposal.plan().steps().isEmpty() ? Map.of() : uploads();
		steps.begin(entry, node -> script + uploads.getOrDefault(node, ""));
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

	/** A second plan reads every file and daemon back. */
	private void verify() throws IOException {
		if (proposal.plan().steps().isEmpty()) {
			return;
		}
		Site site = steps.site();
		site.log("Reading the result back");
		Proposal after = planning.again();
		long start = site.nanoTime();
		LongWait wait = new LongWait(site, "the cluster");
		while (after.result().isSettling() && site.nanoTime() - start < SETTLING.toNanos()) {
			wait.goesOn(after.plan().obstacles().stream().findFirst().orElse(""));
			site.pause(PAUSE);
			after = planning.again();
		}
		latest = after;
		ChangePlan rest = after.plan();
		rest.warnings().forEach(site::warn);
		if (rest.isOnlyUnwell()) {
			throw new ServiceFailure("the cluster has the new configuration, but does not run as it should.\n"
					+ String.join("\n", rest.obstacles()), true);
		}
		if (!rest.steps().isEmpty() || !rest.obstacles().isEmpty()) {
			throw new Refusal(RefusalCode.FAILED,
					"all steps have run, but the cluster is not as designed:\n" + String.join("\n", Stream
					.concat(rest.obstacles().stream(), rest.steps().stream().map(step -> "left to do: " + step.title()))
					.toList()));
		}
		Design design = proposal.design();
		if (new Draft(proposal.inputs()).isBuild() && design.nodeNames().size() > 1) {
			site.log("The next step is " + AdvisedCommand.operate("drill")
					+ ", which tries every service on every node.");
		}
	}
}
