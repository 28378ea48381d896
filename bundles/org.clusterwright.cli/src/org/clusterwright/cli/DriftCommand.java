package org.clusterwright.cli;

import static org.clusterwright.model.text.AdvisedCommand.command;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterwright.apply.drift.Adoption;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.document.JsonArrays;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.text.WordList;

/** Says where a cluster differs from its design, and takes such changes into the design. */
final class DriftCommand extends Verb {
	private static final String ADOPT = "--adopt";
	private static final String YES = "--yes";
	private static final String INDENT = "    ";
	private static final String PUT_BACK = "To put the cluster back to the design, run " + command("apply") + ".";

	DriftCommand() {
		super("drift", "list where the running cluster differs from the design");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--adopt [ID]... [--yes]] [--json]")
				.operand(Choices.DESIGN)
				.text("Compares the nodes with each other, and their files and running settings with the design. "
						+ "Standby, maintenance mode and bans are listed too, but count as a problem only if a "
						+ "service has no node to fail over to. It changes nothing on the nodes; \"apply\" restores "
						+ "the design there. See docs/run/drift.md.")
				.flag("--adopt", "copy the differences with these IDs into the design. Without IDs, it copies all "
						+ "except settings that you have also edited in the design. It shows the edit and asks "
						+ "first.")
				.flag("--yes", "do not ask")
				.flag("--json", "print the result as one JSON object")
				.text("Exit codes: 0 no drift, or all adopted; 3 drift, a pending restart, a problem, or something "
						+ "not adopted; 1 refused, or nothing found but not everything checked; 2 usage or I/O "
						+ "error.")
				.with(ChangeSession::addLoginOptions);
	}

	@Override
	int run(Invocation call) throws IOException {
		if (!call.has(ADOPT)) {
			if (call.has(YES)) {
				throw call.usageError(YES + " is for " + ADOPT);
			}
			return ChangeSession.run(call, DriftCommand::show);
		}
		if (call.operands().isEmpty() || call.operands().getFirst().equals("-")) {
			throw call.usageError(ADOPT + " needs the design's file, to edit it");
		}
		String name = call.operands().getFirst();
		return ChangeSession.run(call, call.language(), Design.of(call.readDesign(name)), name, DriftCommand::adopt);
	}

	private static int show(ChangeSession session) throws IOException {
		Drift drift = session.changes().drift(session.design());
		addJson(session, drift);
		session.say(session.place() + " " + session.design().name() + ": " + drift.verdict());
		Kind kind = null;
		for (Item item : drift.distinctItems()) {
			if (item.kind() != kind) {
				kind = item.kind();
				session.say("");
				session.say(heading(kind));
			}
			session.say("  " + (item.isProblem() ? "PROBLEM: " : "") + item.title()
					+ (item.isDrift() ? " [" + item.id() + "]" : ""));
			String cause = kind == Kind.FILE || kind == Kind.RUNNING ? item.cause().sentence() : "";
			Stream.of(cause, item.advice()).filter(text -> !text.isEmpty()).forEach(text -> session.say(INDENT + text));
			item.diff().lines().forEach(line -> session.say(INDENT + "| " + line));
		}
		if (drift.hasDrift() || !drift.unchecked().isEmpty()) {
			session.say("");
		}
		drift.unchecked().forEach(sentence -> session.say("Not checked: " + sentence));
		if (drift.items().stream().anyMatch(item -> item.isDrift() && !item.isPendingRestart())) {
			session.say("Lines with - are the cluster's, and lines with + the design's. " + PUT_BACK);
		}
		if (drift.items().stream().anyMatch(Item::isAdoptable)) {
			session.say("To take the cluster's changes into the design, add " + ADOPT + " [ID]...");
		}
		return switch (drift.state()) {
			case NONE -> OK;
			case FOUND -> CHANGES;
			case UNCHECKED -> REFUSED;
		};
	}

	private static String heading(Kind kind) {
		return switch (kind) {
			case BETWEEN_NODES -> "Between the nodes";
			case FILE -> "Files";
			case RUNNING -> "Running";
			case HOLD -> "Kept";
		};
	}

	private static int adopt(ChangeSession session) throws IOException {
		Invocation call = session.call();
		Draft.Inputs survey = session.changes().survey(session.design(), SecretSource.NONE, false);
		Drift drift = Drift.of(survey, Optional.of(session.changes().shells()));
		addJson(session, drift);
		List<String> left = new ArrayList<>();
		Adoption adoption = Adoption.of(call.language(), survey, choose(call, drift, left));
		left.addAll(adoption.left());
		String diff = adoption.diff(call.language(), session.design());
		// Whoever is asked must see the edit, also with --json.
		Consumer<String> out = call.has(YES) ? session::say : call::print;
		diff.lines().forEach(out);
		left.forEach(sentence -> out.accept("Not adopted: " + sentence));
		drift.unchecked().forEach(sentence -> out.accept("Not checked: " + sentence));
		if (!adoption.adopted().isEmpty()) {
			save(session, adoption.text());
		}
		List<String> adopted = adoption.adopted().stream().map(Item::id).toList();
		session.json().add("adopted", JsonArrays.of(adopted));
		session.json().add("left", JsonArrays.of(left));
		session.json().addProperty("designDiff", diff);
		session.say(adopted.isEmpty() ? "The design is unchanged." : "Adopted " + WordList.of(adopted)
				+ ". Run " + command("apply") + " to record the design on the nodes.");
		if (!left.isEmpty()) {
			session.say(PUT_BACK);
			return CHANGES;
		}
		return drift.unchecked().isEmpty() ? OK : REFUSED;
	}

	/** @param left gets what is not chosen unless it is named, because it would replace an edit of the design */
	private static List<Item> choose(Invocation call, Drift drift, List<String> left) throws IOException {
		List<Item> chosen = new ArrayList<>();
		for (String id : call.operands().stream().skip(1).distinct().toList()) {
			chosen.add(drift.items().stream().filter(item -> item.id().equals(id)).findFirst()
					.orElseThrow(() -> call.usageError("no difference has the ID " + id)));
		}
		if (chosen.isEmpty()) {
			for (Item item : drift.distinctItems()) {
				if (item.cause() == Cause.BOTH) {
					left.add(item.id() + ": The design has changed here too. To take the cluster's version instead, "
							+ "name this ID.");
				} else if (item.isDrift()) {
					chosen.add(item);
				}
			}
		}
		return chosen;
	}

	private static void save(ChangeSession session, String text) throws IOException {
		Path file = session.file().orElseThrow();
		if (!session.call().has(YES)) {
			Optional<String> typed = session.call().ask("Write this into " + file + "? (yes/no) ", false);
			if (typed.filter(answer -> answer.strip().matches("(?i)y|yes")).isEmpty()) {
				throw new Refusal(RefusalCode.CONSENT,
						(typed.isEmpty() ? "there is no terminal to ask at; use --yes. " : "")
						+ "The design is unchanged");
			}
		}
		// A byte order mark is no part of the text, and stays.
		String mark = Files.readString(file).startsWith("\uFEFF") ? "\uFEFF" : "";
		byte[] before = (mark + session.design().parsed().text()).getBytes(StandardCharsets.UTF_8);
		FileReplacement.write(file, found -> Arrays.equals(found, before),
				(mark + text).getBytes(StandardCharsets.UTF_8));
	}

	private static void addJson(ChangeSession session, Drift drift) {
		JsonArray items = new JsonArray();
		for (Item item : drift.items()) {
			JsonObject object = new JsonObject();
			object.addProperty("kind", WordList.id(item.kind()));
			object.addProperty("id", item.id());
			object.addProperty("title", item.title());
			object.addProperty("diff", item.diff());
			object.addProperty("problem", item.isProblem());
			object.addProperty("cause", WordList.id(item.cause()));
			object.addProperty("advice", item.advice());
			items.add(object);
		}
		session.json().addProperty("cluster", session.design().name());
		session.json().addProperty("state", WordList.id(drift.state()));
		session.json().addProperty("summary", drift.verdict());
		session.json().add("items", items);
		session.json().add("unchecked", JsonArrays.of(drift.unchecked()));
	}
}
