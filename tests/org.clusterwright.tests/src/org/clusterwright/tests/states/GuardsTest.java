package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.NodeOffConsent;
import org.clusterwright.apply.act.ReadyToStart;
import org.clusterwright.apply.act.TemporaryConstraint;
import org.clusterwright.apply.guard.AwaitCopies;
import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.job.DrillProgress;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each judge and each act by itself, quickly enough for releng/mutants. A case in testdata/states/guards reads "STATE /
 * CALLS => WORDS", and its result must have those words. With "/ run" the act is also carried out, and "/ WORDS: EVENT"
 * disturbs it at the script that has these words, at "first", in its first "pause", or after a client's next "try".
 * With "then WORDS", that script comes after the one of the previous event.
 * The whole result stands indented below the case; GOLDEN=1 updates that.
 * A line "$NAME=TEXT" defines an abbreviation. "/ timed" runs it, and tells its pauses; "/ losses" its lost nodes.
 */
@StartsPrograms
public class GuardsTest {
	private static final String INDENT = "    ";

	private Path directory;

	@TestFactory
	public List<DynamicTest> cases(@TempDir Path scratch) throws IOException {
		directory = scratch;
		List<DynamicTest> tests = new ArrayList<>();
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata/states/guards"))) {
			for (Path file : files.sorted().toList()) {
				String text = Files.readString(file);
				Texts.match("(?m)^(\\w.*)\n((?: .*\n)*)", text).results().forEach(found -> tests.add(DynamicTest
						.dynamicTest(found.group(1), () -> check(file, text, found.group(1), found.group(2)))));
			}
		}
		return tests;
	}

	private void check(Path file, String text, String line, String golden) throws IOException {
		String[] sides = Texts.match("\\$[A-Z_]+", line).replaceAll(name -> Matcher
				.quoteReplacement(Texts.first("(?m)^\\" + name.group() + "=(.*)", text))).split(" => ");
		String result = Texts.lines(result(sides[0].split(" / ")).stream().map(one -> INDENT + one.strip()))
				.replace(".example.com", "").replace(Machine.STATE + "/", "").replace(NodesAreOnline.SEE_STATUS, "")
				.replaceAll("( +ran settle\n){4,}", INDENT + "ran settle again and again\n");
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(file, Files.readString(file).replace("\n" + line + "\n" + golden,
					"\n" + line + "\n" + result));
		} else {
			assertEquals(golden, result);
		}
		assertTrue(result.replace("\n" + INDENT, "; ").contains(sides[1]), result);
	}

	private List<String> result(String[] parts) {
		ModelSite site = new ModelSite(Trial.build(parts[0], new PacemakerTools(directory)));
		List<String> lines = new ArrayList<>();
		try {
			GuardCalls calls = new GuardCalls(site, parts[1]);
			lines.addAll(calls.answers);
			ChangePlan plan = calls.plan();
			plan.refusals().forEach((text, code) -> lines.add("refused, " + code.id() + ": " + text));
			if (plan.refusals().isEmpty() && parts.length > 2) {
				run(site, plan, List.of(parts).subList(2, parts.length));
				lines.add("done");
			} else if (lines.isEmpty()) {
				outline(plan, lines);
				// The commands of a job are those of its acts, which have their own cases.
				lines.removeIf(one -> parts[1].startsWith("job") && one.matches("(?s)(\\S+# |says|causes).*"));
			}
		} catch (IOException e) {
			lines.add("stopped" + (e instanceof Refusal refusal ? ", " + refusal.code().id() : "") + ": "
					+ e.getMessage().replace('\n', ' '));
		}
		if (Thread.interrupted()) {
			lines.add("the thread is interrupted");
		}
		if (List.of(parts).contains("timed")) {
			lines.add("took " + Duration.ofNanos(site.nanoTime()).toSeconds() + " s, and closed "
					+ site.connections.closed + " connections");
		}
		if (List.of(parts).contains("losses")) {
			lines.add("counts as lost: " + site.lostNodes());
		}
		if (parts[0].contains("served") || parts[1].contains("drill")) {
			site.clients.results().forEach(result -> lines.add("finds " + result.sentence()));
			lines.addAll(site.connections.clients.events.stream().sorted().toList());
		}
		site.warnings.forEach(warning -> lines.add("warns: " + warning));
		site.connections.newAddresses.forEach(address -> lines.add("also sought at " + address));
		site.connections.endedCopies.forEach(node -> lines.add("ended the copy on " + node));
		site.connections.changes.forEach(script -> lines.add("ran " + brief(script.lines().findFirst().orElseThrow())));
		return lines;
	}

	private static void run(ModelSite site, ChangePlan plan, List<String> events) throws IOException {
		for (String[] event : events.stream().map(one -> one.split(": ", 2)).toList()) {
			if (event[0].equals("first")) {
				Stream.of(event[1].split(", ")).forEach(fault -> Trial.strike(site.cluster, fault));
			} else if (event[0].equals("pause")) {
				site.connections.duringNextPause.add(event[1]);
			} else if (event[0].equals("try")) {
				site.connections.clients.laterFaults.add(event[1]);
			} else if (event.length > 1) {
				site.before(event[0], event[1]);
			}
		}
		for (Action action : plan.steps().stream().flatMap(step -> step.actions().stream()).toList()) {
			action.perform(site);
		}
	}

	private static void outline(ChangePlan plan, List<String> lines) {
		NodeOffConsent offConsent = NodeOffConsent.of(plan);
		lines.add("consent: yes" + (plan.isOutage() ? ", outage" : "") + (plan.destroysData() ? ", data" : "")
				+ (offConsent.overridesQuorum() ? ", alone" : "")
				+ (offConsent.seenOff().isEmpty() ? "" : ", off " + offConsent.seenOff()) + ".");
		plan.notes().forEach(text -> lines.add("says " + text));
		if (DrillProgress.of(plan).isPresent()) {
			plan.warnings().forEach(text -> lines.add("warns: " + text));
		}
		for (Step step : plan.steps()) {
			if (!step.services().isEmpty() || step.isUnpredicted()) {
				lines.add("interrupts " + step.services());
			}
			if (step.title().startsWith("Download")) {
				lines.add("downloads first");
			}
			step.irreversible().forEach(what -> lines.add("cannot undo " + what));
			if (step.diff().startsWith("--- the header")) {
				lines.add("shows " + step.diff().replace('\n', ' '));
			}
			step.risk().gaps().forEach(gap -> lines.add("has not checked " + gap.cause()));
			step.changes().forEach(change -> lines.add("causes " + change.text()));
			step.actions().stream().flatMap(action -> action.parts().stream()).flatMap(GuardsTest::outline)
					.forEach(lines::add);
		}
	}

	private static Stream<String> outline(Action action) {
		String where = String.join(",", action.nodes()) + "# ";
		return switch (action) {
		case Check check -> check.preconditions().stream().map(condition -> "checks that " + condition.text());
		case ShellActions.Await await -> Stream.of("waits until " + await.what());
		case ShellActions.Require require -> Stream.of(where + "requires " + require.test());
		case ShellActions.Quiet quiet -> Stream.of(where + brief(quiet.commands()));
		case NodeScript script -> Stream.of(where + script.script().lines().findFirst().orElseThrow() + ", " + script);
		case TemporaryConstraint move -> Stream.concat(move.commandLines().stream().map(line -> where + brief(line)),
				Stream.of("or else on " + move.others()));
		case ReadyToStart ready -> Stream.of("asks for the readiness of " + ready.survey().targets());
		case AwaitCopies copies -> Stream.of(copies.toString());
		case AwaitSync sync -> Stream.of("waits until " + sync.byHand());
		default -> action.commandLines().isEmpty() ? Stream.of(where + action.getClass().getSimpleName())
				: action.commandLines().stream().map(command -> where + brief(command));
		};
	}

	private static String brief(String command) {
		return command.replace(CibPush.SETTLE, "settle").replaceFirst("mkdir .*/marks/(\\S+); .*", "mark $1")
				.replaceFirst("^\\( command -v (\\w+) .* -e (\\S+)\\); do .*", "$1 rename $2")
				.replaceFirst("^work=.*", "the push")
				.replaceFirst("(?s).*for address in (\\S*).*\nset -- ([^\n]*).*", "pings $1, would restore $2.")
				.replaceFirst("(?s).*has undone the change.*", "keeps the change");
	}
}
