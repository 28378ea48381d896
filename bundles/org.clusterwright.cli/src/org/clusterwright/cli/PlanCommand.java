package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.core.files.FileReplacement;

/** Says what an apply would do. */
final class PlanCommand extends Verb {
	PlanCommand() {
		super("plan", "list the steps that would make the running cluster match the design");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [-o PLAN] [--secrets F] [--diff] [--json]")
				.operand(Choices.DESIGN)
				.text("Compares the design with the nodes, and changes nothing. It lists each change with its old and "
						+ "new value, and says if that would undo somebody else's work. Then it lists the steps in "
						+ "order. Each step shows its diff, the lines of the design that cause it, and its effect on "
						+ "services and data. The cluster's own crm_simulate predicts which resources restart.")
				.flag("--diff", "show new files and resources in full, not as one line each")
				.option("-o", "PLAN", "save the plan, for \"apply PLAN\". The file has the whole design, without the "
						+ "passwords that are recognized. Others, as in a check-command or a file of your own, are "
						+ "in it, so keep it as private as the design.")
				.flag("--json", "print the plan as one JSON object")
				.with(ChangeSession::addUpgradeOption)
				.with(ChangeSession::addPlanningOptions)
				.with(ChangeSession::addCarryingOptions)
				.text("Exit codes: 0 nothing to do; 3 there are changes, or a restart is pending; 1 refused, or a "
						+ "service is not running; 2 usage or I/O error.")
				.with(ChangeSession::addLoginOptions);
	}

	@Override
	int run(Invocation call) throws IOException {
		return ChangeSession.run(call, session -> {
			Optional<Path> output = output(session);
			return show(session, session.changes().plan(session.design(), session.secrets(), 0), output);
		});
	}

	/** Only an earlier plan is ever replaced. */
	static Optional<Path> output(ChangeSession session) throws IOException {
		Optional<String> name = session.call().value("-o");
		if (name.filter(n -> n.isEmpty() || n.equals("-")).isPresent()) {
			throw session.call().usageError("-o needs the name of a file; --json prints the plan");
		}
		Optional<Path> file = name.map(Path::of);
		if (file.isPresent() && Files.exists(file.get()) && Files.size(file.get()) > 0 && SavedPlan.read(file.get())
				.isEmpty()) {
			throw session.call().usageError(file.get() + " exists and is not a plan; choose another file for -o");
		}
		return file;
	}

	static int show(ChangeSession session, Proposal proposal, Optional<Path> output) throws IOException {
		PlanPrinter.print(session, proposal, session::say);
		if (!proposal.plan().obstacles().isEmpty()) {
			return REFUSED;
		}
		Set<Consent> needed = Consent.neededFor(proposal.plan());
		if (!needed.isEmpty()) {
			session.say("Applying it " + ApplyDialog.demand(needed, proposal.plan()) + ".");
		}
		if (output.isPresent()) {
			// The design in it may have passwords that nothing gives away, as in a check command.
			FileReplacement.putPrivate(output.get(),
					SavedPlan.of(proposal, session.place(), session.file()).json().getBytes(StandardCharsets.UTF_8));
		}
		return proposal.plan().steps().isEmpty() && proposal.pendingRestarts().isEmpty() ? OK
				: CHANGES;
	}
}
