package org.clusterwright.cli;

import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.drift.Drift;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.StatusCause;
import org.clusterwright.status.StatusTable;
import org.clusterwright.status.StatusTable.Cell;

import com.google.gson.stream.JsonWriter;

/** Shows the state of a cluster: whether it would survive a node's death, in one line how it is, then what is wrong, then each node beside the others. */
final class StatusPrinter {
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());
	private static final String INDENT = " ".repeat(9);
	private static final String CLEAR = "\033[H\033[2J";

	private final Output out;
	private final PastedCommands pasted;
	private List<String> last = List.of();

	StatusPrinter(Output out, PastedCommands pasted) {
		this.pasted = pasted;
		this.out = out;
	}

	void print(ClusterStatus status, DriftVerdict drift) {
		last = steady(status, drift);
		show(status, drift);
	}

	/** Nothing where it would be the same again. @param screen the output is a terminal, which shows one answer at a time */
	void printChanges(ClusterStatus status, DriftVerdict drift, boolean screen) {
		List<String> now = steady(status, drift);
		if (!now.equals(last)) {
			last = now;
			out.write(screen ? CLEAR : "\n");
			show(status, drift);
		}
	}

	private List<String> steady(ClusterStatus status, DriftVerdict drift) {
		return Stream.concat(FailoverPrinter.lines(status).stream(), body(status, drift, false).stream()).toList();
	}

	private void show(ClusterStatus status, DriftVerdict drift) {
		FailoverPrinter.lines(status).forEach(out::line);
		out.line((status.isPractice() ? "PRACTICE " : "") + status.design().name() + " at " + TIME.format(status.time()) + ": " + status.summary());
		body(status, drift, true).forEach(out::line);
		out.flush();
	}

	/** @param load with the machines' load and uptime, which never stand still */
	private List<String> body(ClusterStatus status, DriftVerdict drift, boolean load) {
		List<String> lines = new ArrayList<>();
		List<StatusCause> causes = new ArrayList<>(status.causes(drift.judgements(), drift.cures()));
		// A change by hand that does harm is one problem, so beside another, the line about drift names it.
		Optional<StatusCause> difference = causes.stream().filter(cause -> cause.code().equals(Concern.DRIFT.id())
				&& causes.stream().anyMatch(other -> other != cause && other.severity() != Severity.INFO)).findFirst();
		difference.ifPresent(causes::remove);
		boolean hasProblem = causes.stream().anyMatch(cause -> cause.severity() != Severity.INFO);
		for (StatusCause cause : causes) {
			lines.add("");
			lines.add("%-8s %s".formatted(cause.severity() == Severity.ERROR ? "ERROR" : cause.severity().label(),
					cause.says()));
			if (hasProblem && cause.code().equals(Concern.UNCHECKED.id())) {
				// Every practice cluster has this note, and one problem should fit a screen.
				continue;
			}
			for (String effect : cause.firstEffects()) {
				List<String> wrapped = Paragraph.lines(effect, INDENT + "  ");
				lines.add(INDENT + "- " + wrapped.getFirst().strip());
				lines.addAll(wrapped.subList(1, wrapped.size()));
			}
			lines.addAll(Paragraph.lines(pasted.in(cause.means() + " " + cause.advice() + " " + cause.actions().stream().findFirst().map(first -> first.lead() + ":").orElse("")).strip(), INDENT));
			for (AdvisedAction action : cause.actions()) {
				lines.addAll(action == cause.actions().getFirst() ? List.of() : Paragraph.lines(action.lead() + ":", INDENT));
				lines.add(INDENT + "  " + pasted.line(action.command()));
			}
		}
		if (causes.isEmpty() && status.isCertain() && status.failover().reply() != Reply.NO) {
			lines.add(!status.hasDesign() ? "No problem was found." : drift.state() == Drift.State.NONE ? "Everything matches the design."
					: "No problem was found, but not everything was compared with the design.");
		}
		if (status.hasDesign()) {
			lines.addAll(causes.isEmpty() ? List.of() : List.of(""));
			lines.add("Drift: " + VisibleText.of(drift.summary()));
			difference.ifPresent(cause -> lines.add("  " + cause.says() + "; see " + pasted.in(AdvisedCommand.command("drift")) + "."));
		}
		lines.add("");
		lines.addAll(table(StatusTable.of(status), load));
		return lines;
	}

	/** The most urgent first. */
	static List<Judgement> judgements(ClusterStatus status, DriftVerdict drift) {
		return Stream.concat(status.judgements().stream(), status.revised(drift.judgements()).stream())
				.sorted(Comparator.comparing(Judgement::severity)).toList();
	}

	private static List<String> table(StatusTable table, boolean load) {
		List<List<String>> rows = new ArrayList<>();
		List<String> head = new ArrayList<>(List.of(""));
		head.addAll(table.nodes());
		rows.add(head);
		for (StatusTable.Row row : table.rows().stream().filter(r -> load || !r.name().equals(StatusTable.MACHINE)).toList()) {
			List<String> cells = new ArrayList<>(List.of(row.label()));
			row.cells().forEach(c -> cells.add(mark(c) + c.text()));
			rows.add(cells);
		}
		List<Integer> widths = new ArrayList<>();
		for (int i = 0; i < head.size(); i++) {
			int column = i;
			widths.add(rows.stream().mapToInt(r -> r.get(column).length()).max().orElse(0));
		}
		return rows.stream().map(r -> {
			StringBuilder line = new StringBuilder();
			for (int i = 0; i < r.size(); i++) {
				line.append(r.get(i)).append(" ".repeat(widths.get(i) - r.get(i).length() + 3));
			}
			return line.toString().stripTrailing();
		}).toList();
	}

	private static String mark(Cell cell) {
		return cell.worst().map(w -> w == Severity.ERROR ? "!! " : w == Severity.WARNING ? "! " : "").orElse("");
	}

	/** The same for machines. */
	void json(ClusterStatus status, DriftVerdict drift, JsonWriter json) throws IOException {
		json.name("cluster").value(status.design().name()).name("place").value(status.isPractice() ? "practice" : "site").name("time").value(status.time().toString()).name("summary").value(status.summary());
		FailoverPrinter.json(status, json);
		ReadinessJson.print(status, json);
		json.name("nodes").beginArray();
		for (NodeState node : status.nodes()) {
			json.beginObject().name("name").value(node.name()).name("health").value(status.health(node).name().toLowerCase(Locale.ROOT)).name("answers").value(node.answers());
			if (!node.answers()) {
				json.name("why").value(node.why());
			}
			json.endObject();
		}
		json.endArray().name("services").beginArray();
		for (Placed placed : status.services()) {
			json.beginObject().name("name").value(placed.name()).name("state").value(placed.state().map(s -> s.word()).orElse("unknown"));
			FindingReport.texts(json, "nodes", placed.nodes());
			json.endObject();
		}
		json.endArray().name("judgements").beginArray();
		for (Judgement judgement : judgements(status, drift)) {
			json.beginObject().name("severity").value(judgement.severity().label()).name("code").value(judgement.concern().id()).name("about").value(judgement.name());
			Optional<String> node = judgement.node();
			if (node.isPresent()) {
				json.name("node").value(node.get());
			}
			json.name("says").value(judgement.says()).name("means").value(judgement.means()).name("look").value(AdvisedCommand.replaced(judgement.look(), command -> command.forPractice(status.isPractice()).quoted()));
			FailoverPrinter.actions(judgement.actions(), json);
			json.endObject();
		}
		json.endArray().name("causes").beginArray();
		for (StatusCause cause : status.causes(drift.judgements(), drift.cures())) {
			json.beginObject().name("severity").value(cause.severity().label()).name("code").value(cause.code())
					.name("about").value(cause.about()).name("says").value(cause.says()).name("means")
					.value(cause.means());
			FindingReport.texts(json, "effects", cause.effects());
			json.name("look").value(pasted.in(cause.look())).name("command").value(cause.command().map(pasted::line)
					.orElse(null)).endObject();
		}
		json.endArray().name("drift").beginObject().name("state").value(drift.state().name().toLowerCase(Locale.ROOT))
				.name("summary").value(drift.summary()).endObject();
	}
}
