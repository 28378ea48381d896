package org.clusterwright.core.cli;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.extension.DriftVerdict;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.ClusterStatus.Placed;
import org.clusterwright.core.status.FailoverOutlook.Reply;
import org.clusterwright.core.status.Judgement;
import org.clusterwright.core.status.NodeState;
import org.clusterwright.core.status.StatusTable;
import org.clusterwright.core.status.StatusTable.Cell;
import org.clusterwright.model.findings.Severity;

/** Shows the state of a cluster: whether it would survive a node's death, in one line how it is, then what is wrong, then each node beside the others. */
final class StatusPrinter {
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());
	private static final String INDENT = " ".repeat(9);
	private static final String CLEAR = "\033[H\033[2J";

	private final Output out;
	private List<String> last = List.of();

	StatusPrinter(Output out) {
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

	private static List<String> steady(ClusterStatus status, DriftVerdict drift) {
		return Stream.concat(FailoverPrinter.lines(status.failover()).stream(), body(status, drift, false).stream()).toList();
	}

	private void show(ClusterStatus status, DriftVerdict drift) {
		FailoverPrinter.lines(status.failover()).forEach(out::line);
		out.line((status.isPractice() ? "PRACTICE " : "") + status.design().name() + " at " + TIME.format(status.time()) + ": " + status.summary());
		body(status, drift, true).forEach(out::line);
		out.flush();
	}

	/** @param load with the machines' load and uptime, which never stand still */
	private static List<String> body(ClusterStatus status, DriftVerdict drift, boolean load) {
		List<String> lines = new ArrayList<>();
		List<Judgement> judgements = judgements(status, drift);
		for (int i = 0; i < judgements.size(); i++) {
			Judgement judgement = judgements.get(i);
			boolean again = i > 0 && judgements.get(i - 1).isLike(judgement);
			if (!again) {
				lines.add("");
			}
			lines.add("%-8s %s".formatted(again ? "" : judgement.severity() == Severity.ERROR ? "ERROR" : judgement.severity().label(), judgement.says()));
			if (i + 1 == judgements.size() || !judgements.get(i + 1).isLike(judgement)) {
				Paragraph.lines(judgement.means() + " " + judgement.look(), INDENT).forEach(lines::add);
			}
		}
		if (judgements.isEmpty() && status.isCertain() && status.failover().reply() != Reply.NO) {
			lines.add(!status.hasDesign() ? "No problem was found." : drift.state() == DriftVerdict.State.NONE ? "Everything matches the design."
					: "No problem was found, but not everything was compared with the design.");
		}
		if (status.hasDesign()) {
			lines.addAll(judgements.isEmpty() ? List.of() : List.of(""));
			lines.add("Drift: " + VisibleText.of(drift.summary()));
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
	static void json(ClusterStatus status, DriftVerdict drift, JsonWriter json) throws IOException {
		json.name("cluster").value(status.design().name()).name("place").value(status.isPractice() ? "practice" : "site").name("time").value(status.time().toString()).name("summary").value(status.summary());
		FailoverPrinter.json(status, json);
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
			json.name("says").value(judgement.says()).name("means").value(judgement.means()).name("look").value(judgement.look());
			FailoverPrinter.actions(judgement.actions(), json);
			json.endObject();
		}
		json.endArray().name("drift").beginObject().name("state").value(drift.state().name().toLowerCase(Locale.ROOT))
				.name("summary").value(drift.summary()).endObject();
	}
}
