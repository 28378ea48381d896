package org.clusterwright.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterwright.core.document.JsonArrays;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.incidents.Move;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.OtherProblems;

/** Prints the answer above the events, which it holds back for that, and what no rule explains below them. */
final class VerdictPrinter {
	/** How much is printed beside the answer. */
	enum Detail {
		/** Nothing, so that it stays on the screen. */
		NONE,
		/** The events with repeats folded, the summary and the other errors. */
		FOLDED,
		/** Also every incident in full, every event, and what each kind means. */
		ALL
	}

	private static final int MOST_HELD = 30_000;
	private static final int MOST_OTHERS = 20;

	private final Output out;
	private final Detail detail;
	private final FoldedEvents held;
	private boolean isLive;
	private boolean hasVerdicts;
	private List<OtherProblems.Group> others = List.of();

	VerdictPrinter(Output out, boolean isLive, Detail detail) {
		this.out = out;
		this.isLive = isLive;
		this.detail = detail;
		held = new FoldedEvents(detail != Detail.ALL);
	}

	boolean hasVerdicts() {
		return hasVerdicts;
	}

	boolean hasDetails() {
		return detail != Detail.NONE;
	}

	boolean explainsEvents() {
		return isLive || detail == Detail.ALL;
	}

	void event(LogEvent event) {
		if (isLive || hasDetails()) {
			held.add(event);
		}
		isLive |= held.size() == MOST_HELD;
		if (isLive) {
			held.take().forEach(out::line);
		}
	}

	void print(Diagnosis diagnosis, List<OtherProblems.Group> unexplained) {
		others = unexplained;
		hasVerdicts = !diagnosis.verdicts().isEmpty() || !diagnosis.moves().isEmpty();
		if (isLive) {
			out.line("");
		}
		AnswerText.of(diagnosis, detail == Detail.ALL).forEach(out::line);
		if (!hasDetails()) {
			out.line("--all also lists the events" + (others.isEmpty() ? "."
					: ", and the other errors and warnings (" + others.size() + ")."));
		} else if (held.size() > 0) {
			out.line("");
			held.take().forEach(out::line);
		}
	}

	void printOthers() {
		if (!others.isEmpty()) {
			out.line("");
			out.line("Other errors and warnings of cluster programs");
		}
		others.stream().limit(MOST_OTHERS).forEach(group -> out.line("  " + group.count() + " x from "
				+ LogMoment.text(group.time()) + " on " + String.join(", ", group.hosts()) + "  " + group.program()
				+ ": " + group.example()));
		if (others.size() > MOST_OTHERS) {
			out.line("  and " + (others.size() - MOST_OTHERS) + " more kinds; --json lists them all");
		}
	}

	static List<JsonObject> json(List<IncidentVerdict> verdicts, List<OtherProblems.Group> others) {
		List<JsonObject> objects = new ArrayList<>();
		for (IncidentVerdict verdict : verdicts) {
			JsonObject object = new JsonObject();
			object.addProperty("verdict", verdict.what());
			object.addProperty("kind", verdict.kind());
			object.addProperty("time", LogMoment.iso(verdict.time()));
			object.addProperty("cause", verdict.cause());
			object.addProperty("advice", verdict.advice());
			object.add("lines", JsonArrays.of(verdict.lines()));
			object.add("settings", JsonArrays.of(verdict.settings()));
			object.addProperty("certainty", verdict.certainty().word());
			object.addProperty("over", verdict.isOver());
			object.addProperty("outcome", verdict.outcome());
			object.addProperty("times", verdict.course().times());
			objects.add(object);
		}
		for (OtherProblems.Group group : others) {
			JsonObject object = new JsonObject();
			object.addProperty("unexplained", group.example());
			object.addProperty("program", group.program());
			object.addProperty("severity", group.severity().name().toLowerCase(Locale.ROOT));
			object.addProperty("time", LogMoment.iso(group.time()));
			object.addProperty("count", group.count());
			object.add("hosts", JsonArrays.of(group.hosts()));
			objects.add(object);
		}
		return objects;
	}

	static JsonObject json(Diagnosis diagnosis) {
		JsonObject object = new JsonObject();
		object.add("standing", JsonArrays.of(diagnosis.standing()));
		object.add("down", JsonArrays.of(diagnosis.down()));
		object.add("stopped", JsonArrays.of(diagnosis.stopped()));
		JsonObject nodes = new JsonObject();
		diagnosis.nodes().forEach((node, state) -> nodes.addProperty(node, state.name().toLowerCase(Locale.ROOT)));
		object.add("nodes", nodes);
		object.addProperty("unreadStatusLines", diagnosis.gaps().unreadLines());
		object.addProperty("unlistedInstances", diagnosis.gaps().unlistedInstances());
		object.add("unusual", JsonArrays.of(diagnosis.unusual().stream().map(IncidentVerdict.Quote::text).toList()));
		JsonArray moves = new JsonArray();
		diagnosis.moves().forEach(move -> moves.add(json(move)));
		object.add("moves", moves);
		return object;
	}

	private static JsonObject json(Move move) {
		JsonObject object = new JsonObject();
		object.addProperty("time", LogMoment.iso(move.time()));
		object.add("resources", JsonArrays.of(move.resources()));
		object.addProperty("from", move.from());
		object.addProperty("to", move.to());
		move.seconds().ifPresent(seconds -> object.addProperty("seconds", seconds));
		object.addProperty("says", move.what());
		return object;
	}
}
