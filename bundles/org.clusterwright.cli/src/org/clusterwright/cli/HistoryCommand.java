package org.clusterwright.cli;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.model.text.WordList;

import com.google.gson.Gson;

/** Lists who applied what, and when. */
final class HistoryCommand extends Verb {
	private static final String DESIGN = "--design";

	HistoryCommand() {
		super("history", "list who applied what to the cluster, and when");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE|ssh://HOST [--design N] [--json]")
				.operand(Choices.FILE)
				.text("Lists the applies and actions that Clusterwright has recorded on the nodes, oldest first, in "
						+ "UTC.")
				.option("--design", "N", "print the design of entry N instead. It lacks only the passwords that are "
						+ "recognized, so keep it as private as the design.")
				.flag("--json", "print the entries, with their steps, as one JSON object")
				.with(ChangeSession::addLoginOptions);
	}

	static Optional<Integer> number(Invocation call, String option) throws IOException {
		Optional<String> value = call.value(option);
		if (value.filter(text -> !text.matches("0*[1-9]\\d{0,5}")).isPresent()) {
			throw call.usageError(option + " needs the number of an entry of the history");
		}
		return value.map(Integer::valueOf);
	}

	@Override
	int run(Invocation call) throws IOException {
		Optional<Integer> number = number(call, DESIGN);
		ChangeSession.Work work = session -> {
			if (number.isEmpty()) {
				list(session, session.changes().historyWithJobs(session.design()));
				return OK;
			}
			String text = session.changes().designOf(session.design(), number.get());
			session.json().addProperty("design", text);
			if (!call.has("--json")) {
				call.write(text);
			}
			return OK;
		};
		String name = ChangeSession.operand(call);
		return SshSource.isRemote(name) ? ChangeSession.runDespiteErrors(call, name, work)
				: ChangeSession.run(call, work);
	}

	private static void list(ChangeSession session, List<JournalEntry> entries) {
		Map<String, List<JournalEntry>> parts = entries.stream().collect(Collectors
				.groupingBy(entry -> entry.isAction() ? "actions" : entry.job().isEmpty() ? "entries" : "jobs"));
		Stream.of("entries", "jobs", "actions")
				.forEach(part -> session.json().add(part, new Gson().toJsonTree(parts.getOrDefault(part, List.of()))));
		if (entries.isEmpty()) {
			session.say("Nothing has been applied to " + session.place() + " " + session.design().name() + " yet.");
		}
		for (JournalEntry entry : entries) {
			String heading = !entry.job().isEmpty()
					? (entry.isAction() ? "action  " : "job  ") + entry.started() + "  " + entry.who()
					: "%3d  %s  %s  version %d".formatted(entry.number(), entry.started(), entry.who(),
							entry.designVersion());
			session.say(heading + "  " + entry.outcome()
					+ (entry.rollback() == 0 ? "" : "  rollback to " + entry.rollback())
					+ (entry.without().isEmpty() ? "" : "  without " + WordList.of(entry.without())));
			session.say("     " + entry.summary());
			entry.moreChanges().forEach(change -> session.say("       " + change));
			entry.undone().forEach(work -> session.say("     " + work));
			if (!entry.impact().isEmpty()) {
				session.say("     " + entry.impact());
			}
			entry.steps().stream().filter(_ -> !entry.isAction())
					.forEach(step -> session.say("     - " + step.title() + (step.done() ? "" : " (not done)")));
		}
	}
}
