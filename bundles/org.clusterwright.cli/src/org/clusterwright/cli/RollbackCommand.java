package org.clusterwright.cli;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;

/** Applies an earlier design. */
final class RollbackCommand extends Verb {
	private static final String TO = "--to";

	RollbackCommand() {
		super("rollback", "take the cluster back to a design from its history");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--to N] [-o PLAN] [--yes] [--allow-outage] [--destroy-data] [--json]")
				.operand(Choices.DESIGN)
				.text("Plans toward an earlier design and applies that, as apply does. FILE only says where the nodes "
						+ "are, and is not changed. Passwords stay as they are, and storage is never shrunk.")
				.option("--to", "N", "the entry of the history (default: the last complete one before the latest)")
				.option("-o", "PLAN", "only show and save the plan; the exit code is then that of plan")
				.with(ApplyDialog::addOptions);
	}

	@Override
	int run(Invocation call) throws IOException {
		Optional<Integer> named = HistoryCommand.number(call, TO);
		return ChangeSession.run(call, session -> {
			Optional<Path> output = PlanCommand.output(session);
			if (output.isEmpty()) {
				session.readOnlyMark().check();
			}
			List<JournalEntry> history = session.changes().history(session.design());
			int number = named.or(() -> ClusterChanges.entryBefore(history).map(JournalEntry::number))
					.orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME,
							"the history has no earlier design to go back to"));
			Design earlier = session.changes().earlierDesign(session.design(), history, number);
			session.json().addProperty("rollback", number);
			session.say("Going back to entry " + number + " of the history. Passwords stay as they are.");
			if (output.isPresent()) {
				return PlanCommand.show(session, session.changes().plan(earlier, session.secrets(), number), output);
			}
			int exit = new ApplyDialog(session).run(earlier, number, Optional.empty());
			if (exit == OK && !session.design().isStoredAs(earlier.parsed().text())) {
				session.say("Your file is unchanged. " + command("history", "--design", String.valueOf(number))
						+ " prints what runs now.");
			}
			return exit;
		});
	}
}
