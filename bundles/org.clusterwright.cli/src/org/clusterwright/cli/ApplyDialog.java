package org.clusterwright.cli;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.act.StandingFaults;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.ChangeSummary;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.text.WordList;

import com.google.gson.Gson;

/** What apply and rollback do with a design: plan, show, ask, and carry out. */
final class ApplyDialog implements ApplyProgress {
	private static final String YES = "--yes";
	private static final String BREAK_LOCK = "--break-lock";
	private static final Map<Consent, String> CONSENT_FLAGS = Map.of(Consent.OUTAGE, "--allow-outage",
			Consent.DESTROYED_DATA, "--destroy-data", Consent.DELETED_SERVICE, "--allow-delete", Consent.UNDONE_CHANGE,
			"--allow-undo", Consent.UPGRADE, ChangeSession.UPGRADE);

	private final ChangeSession session;
	private final Invocation call;
	private int steps;

	ApplyDialog(ChangeSession session) {
		this.session = session;
		call = session.call();
	}

	int run(Design design, int rollback, Optional<SavedPlan> saved) throws IOException {
		session.readOnlyMark().check();
		Optional<String> lockId = call.value(BREAK_LOCK);
		if (lockId.isPresent()) {
			if (call.has(ChangeSession.UPGRADE)) {
				call.print("If a node is still upgrading its packages, this first waits for that to end.");
			}
			session.changes().breakLock(design, lockId.get());
		}
		Proposal proposal = plan(design, rollback);
		if (saved.isPresent() && proposal.plan().obstacles().isEmpty()) {
			saved.get().check(proposal);
			proposal = proposal.withId(saved.get().id());
		}
		ChangePlan plan = proposal.plan();
		// Whoever is asked must see the plan, also with --json.
		PlanPrinter.print(session, proposal, call.has(YES) ? session::say : call::print);
		if (!plan.obstacles().isEmpty()) {
			return Verb.REFUSED;
		}
		if (plan.steps().isEmpty() && ClusterChanges.isRecorded(proposal)) {
			session.changes().updatePractice(proposal.design());
			if (proposal.state().skips(Skip.CLIENTS)) {
				StandingFaults.acceptAll(session.changes().shells(), proposal.state());
			}
			return proposal.pendingRestarts().isEmpty() ? Verb.OK : Verb.CHANGES;
		}
		if (!plan.steps().isEmpty()) {
			ClientOptions clients = ChangeSession.clientOptions(call);
			clients.requireKnown(design.cluster(), proposal.state().cib().stream().toList());
			confirm(plan);
		}
		steps = plan.steps().size();
		call.interruptOnSignal();
		return report(session.changes().apply(proposal, Consent.neededFor(plan), this),
				proposal.inputs().restoring().isPresent());
	}

	private Proposal plan(Design design, int rollback) throws IOException {
		Proposal proposal = session.changes().plan(design, session.secrets(), rollback);
		if (session.breakLockOfKilledRun(proposal.state().lock())) {
			proposal = session.changes().plan(design, session.secrets(), rollback);
		}
		Optional<Lock> lock = proposal.state().lock();
		if (lock.isPresent()) {
			session.json().add("lock", new Gson().toJsonTree(lock.get()));
			throw new Refusal(RefusalCode.LOCKED, lock.get().sentence());
		}
		ChangePlan plan = proposal.plan();
		if (plan.steps().isEmpty() || !plan.obstacles().isEmpty() || plan.secrets().isEmpty()) {
			return proposal;
		}
		if (!plan.secrets().stream().allMatch(session::askForSecret)) {
			throw new Refusal(RefusalCode.NOT_READY,
					"the cluster has no value for the secret " + WordList.of(plan.secrets())
					+ "; use --secrets FILE");
		}
		return session.changes().plan(design, session.secrets(), rollback);
	}

	private void confirm(ChangePlan plan) throws Refusal {
		List<Consent> lacking = Consent.neededFor(plan).stream().filter(c -> !call.has(CONSENT_FLAGS.get(c))).toList();
		if (!lacking.isEmpty() || !call.has(YES)) {
			// The top of the plan may have scrolled away.
			call.print(ChangeSummary.of(plan) + ".");
		}
		if (!lacking.isEmpty()) {
			Optional<String> typed = call.ask("This " + harms(lacking, plan) + " on " + session.place()
					+ ". To go on, type the cluster's name: ", false);
			if (typed.filter(name -> name.strip().equals(plan.cluster())).isEmpty()) {
				throw new Refusal(RefusalCode.CONSENT, "this " + demand(lacking, plan) + ". Nothing was changed");
			}
		} else if (!call.has(YES)) {
			Optional<String> typed = call.ask("Apply this to " + session.place() + " " + plan.cluster() + "? (yes/no) ",
					false);
			if (typed.filter(answer -> answer.strip().matches("(?i)y|yes")).isEmpty()) {
				throw new Refusal(RefusalCode.CONSENT,
						(typed.isEmpty() ? "there is no terminal to ask at; use --yes. " : "")
						+ "Nothing was changed");
			}
		}
	}

	private static String harms(Collection<Consent> consents, ChangePlan plan) {
		return WordList.of(consents.stream().map(consent -> consent.phrase(plan)).toList());
	}

	/** What there is to agree to, and how. It completes "This". */
	static String demand(Collection<Consent> consents, ChangePlan plan) {
		return harms(consents, plan) + ", which needs "
				+ WordList.of(consents.stream().map(CONSENT_FLAGS::get).toList()) + ", or the cluster's name typed";
	}

	private int report(ApplyOutcome outcome, boolean isRestore) {
		JournalEntry entry = outcome.entry();
		session.json().add("entry", new Gson().toJsonTree(entry));
		session.addClients(outcome.clients());
		outcome.warnings().forEach(call::warn);
		if (outcome.isHandedOver()) {
			call.print("");
			call.print(outcome.failure().orElseThrow());
			session.addRefusals(Map.of(outcome.failure().get(), RefusalCode.HAND_OVER));
			return Verb.INCOMPLETE;
		} else if (outcome.failure().isPresent()) {
			String advice = " Run apply again to do the rest, or rollback to undo them.";
			if (isRestore) {
				advice = entry.stepsDone() < steps ? " Run restore again to do the rest." : " Go on with apply.";
			} else if (entry.rollback() > 0) {
				advice = " Run rollback again to do the rest.";
			}
			call.complain(outcome.failure().get() + "\n" + entry.stepsDone() + " of " + steps + " steps are done."
					+ (outcome.isResumable() ? advice : ""));
			session.addRefusals(Map.of(outcome.failure().get(), outcome.code().orElseThrow()));
			return Verb.REFUSED;
		}
		String done = outcome.warnings().isEmpty() ? "Done. The cluster is as designed"
				: "The design is applied, but see the warnings";
		if (outcome.isRestartPending()) {
			done = "The design is applied, but a restart is pending";
		}
		session.say((steps == 0 ? "The design is recorded" : done + "; this is recorded")
				+ " as entry " + entry.number() + " of the history.");
		return outcome.isRestartPending() ? Verb.CHANGES : Verb.OK;
	}

	@Override
	public void stepStarted(int index, Step step) {
		call.print("");
		call.print("Step " + (index + 1) + " of " + steps + ": " + step.title());
	}

	@Override
	public void log(String line) {
		line.lines().forEach(part -> call.print("  " + part));
	}

	static void addOptions(Syntax syntax) {
		syntax.flag("--yes", "do not ask, even if services restart. The next four options are still needed.")
				.flag("--allow-outage", "allow stopping the whole cluster, or leaving a service with no node to run "
						+ "on")
				.flag("--destroy-data", "allow formatting space that was not seen to be blank, or copying over a "
						+ "disk's older state")
				.flag("--allow-delete", "allow deleting services; not needed with \"protect no\"")
				.flag("--allow-undo", "allow undoing newer work or somebody else's; not needed with \"protect no\"")
				.with(ApplyDialog::addRunOptions)
				.with(ChangeSession::addPlanningOptions)
				.with(ApplyDialog::addExitCodes);
	}

	/** For a command that never needs more consent than a yes. */
	static void addBuildOptions(Syntax syntax) {
		syntax.flag(YES, "do not ask").with(ApplyDialog::addRunOptions);
	}

	private static void addRunOptions(Syntax syntax) {
		syntax.flag("--diff", "show new files and resources in full, not as one line each")
				.option("--break-lock", "ID", "first remove the lock that a crashed apply has left")
				.flag("--json", "print the plan and the outcome as one JSON object; the log goes to standard error")
				.with(ChangeSession::addClientOptions);
	}

	static void addExitCodes(Syntax syntax) {
		syntax.text("Exit codes: 0 done, or nothing to do; 3 applied, but a restart is pending; 1 refused or "
						+ "failed; 2 usage or I/O error; 4 run it again after this machine's reboot.")
				.with(ChangeSession::addLoginOptions);
	}
}
