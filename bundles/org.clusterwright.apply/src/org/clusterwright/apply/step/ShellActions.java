package org.clusterwright.apply.step;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;

/** The actions that are plain shell commands. All run on their nodes at the same time. */
public final class ShellActions {
	private ShellActions() {
	}

	/** Advice for whoever follows a procedure, and has no apply. */
	public static String forSite(String advice) {
		return advice.replace("apply again", "try again");
	}

	/** Runs commands, a complete one on each line, and stops at the first that fails. Standard input is empty. */
	public record Run(Risk risk, List<String> nodes, String commands, Effect effect) implements Action {
		public Run(Risk risk, List<String> nodes, String commands) {
			this(risk, nodes, commands, Effect.NONE);
		}

		@Override
		public List<String> commandLines() {
			return commands.lines().toList();
		}

		@Override
		public void perform(Site site) throws IOException {
			perform(site, "");
		}

		/** @param settings lines that set variables first, and are not shown */
		public void perform(Site site, String settings) throws IOException {
			List<String> lines = commandLines();
			// The shell's own -e ignores a failure before "&&".
			String script = IntStream.range(0, lines.size())
					.mapToObj(i -> lines.get(i) + "\n[ $? = 0 ] || exit 1; ran=" + (i + 1) + "\n")
					.collect(Collectors.joining());
			Shells.inParallel(nodes, node -> {
				lines.forEach(line -> site.log(node + "# " + line));
				try {
					site.run(node, settings + script);
				} catch (CommandFailure failure) {
					throw failure.naming(lines);
				}
				return node;
			});
		}

		@Override
		public void describe(DocumentBuilder out) {
			out.run(Action.on(nodes), ShellLines.askingForDisks(commands));
		}
	}

	/** Runs commands that only apply needs, and that a procedure leaves out. */
	public record Quiet(Risk risk, List<String> nodes, String commands) implements Action {
		@Override
		public void perform(Site site) throws IOException {
			Shells.inParallel(nodes, node -> {
				site.run(node, commands);
				return node;
			});
		}

		@Override
		public void describe(DocumentBuilder out) {
			// Nothing for a person to do.
		}
	}

	/**
	 * Repeats a test that changes nothing until it succeeds.
	 *
	 * @param what completes "Wait until"
	 */
	public record Await(List<String> nodes, String test, String what, Duration patience) implements Action {
		private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void perform(Site site) throws IOException {
			site.log("Waiting until " + what);
			long deadline = site.nanoTime() + patience.toNanos();
			Shells.inParallel(nodes, node -> {
				Duration pause = Duration.ofMillis(100);
				LongWait wait = new LongWait(site, node);
				for (NodeShell.Result result = site.query(node, test); !result.isOk(); result = site.query(node,
						test)) {
					if (site.nanoTime() - deadline > 0) {
						throw new Refusal(RefusalCode.FAILED,
								"on " + node + ", it is not true after " + patience.toSeconds() + " s that "
								+ what + " (" + result.lastWords() + ")");
					}
					wait.goesOn(result.output().isBlank() ? "" : result.lastWords());
					site.pause(pause);
					pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
				}
				return node;
			});
		}

		@Override
		public void describe(DocumentBuilder out) {
			out.text("Wait until " + RichText.plain(what) + ". Then this prints `ok`.");
			out.run(Action.on(nodes), test + " && echo ok");
		}
	}

	/**
	 * Stops the apply unless a test succeeds: for work that takes a person.
	 *
	 * @param advice sentences that say what to do
	 */
	public record Require(List<String> nodes, String test, String advice) implements Action {
		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void perform(Site site) throws IOException {
			Shells.inParallel(nodes, node -> {
				if (!site.query(node, test).isOk()) {
					throw new Refusal(RefusalCode.NOT_READY, node + " is not ready. " + advice);
				}
				return node;
			});
		}

		@Override
		public void describe(DocumentBuilder out) {
			out.text("This must print `ok`. Otherwise: " + RichText.plain(forSite(advice)));
			out.run(Action.on(nodes), test + " && echo ok");
		}
	}
}
