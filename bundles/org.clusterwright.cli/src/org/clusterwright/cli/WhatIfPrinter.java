package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.core.diagram.whatif.Cells;
import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.core.diagram.whatif.PredictionJson;
import org.clusterwright.core.diagram.whatif.Predictions;
import org.clusterwright.core.document.JsonArrays;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.NeverStarts;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Step;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FindingTexts;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

/** Prints predictions, within 100 columns or as JSON. */
record WhatIfPrinter(Output out, boolean json, Matrix.Progress progress) {
	private static final int WIDTH = 100;
	private static final int LEAST_LABEL = 24;
	private static final String GAP = "  ";
	private static final String STEP = "%8s  %-8s  %s";

	void parts(List<Part> parts) {
		if (json) {
			JsonObject names = new JsonObject();
			parts.forEach(p -> names.addProperty(p.name(), Phrases.capital(p.failure())));
			print("parts", names, List.of(), new JsonObject());
			return;
		}
		int width = parts.stream().mapToInt(p -> p.name().length()).max().orElse(1);
		parts.forEach(p -> line(pad(p.name(), width) + GAP + p.failure()));
	}

	void matrix(EffectiveCluster cluster, boolean pairs) {
		if (json) {
			List<Prediction> all = new ArrayList<>();
			if (pairs) {
				Matrix.forEachPair(cluster, () -> false, progress, all::add);
			} else {
				Matrix.singleParts(cluster).forEach(p -> all.add(Predictions.of(cluster).failure(List.of(p))));
			}
			print(cluster, all);
			return;
		}
		neverStarting(cluster);
		Matrix matrix = pairs ? Matrix.pairs(cluster, () -> false, progress) : Matrix.singles(cluster, () -> false);
		if (matrix.rows().isEmpty()) {
			line("No pair of failures is worse than either failure alone.");
		} else {
			table(matrix.rows());
			line("");
			String example = matrix.rows().getFirst().cases().getFirst().stream().map(p -> ShellWords.quote(p.name())).collect(Collectors.joining(" "));
			String legend = pairs ? "These pairs are worse than either failure alone."
					: "A node name by itself means that the node hangs; * is any node. Time is the time to recover; + means at least.";
			paragraph("", legend + " For a timeline, name the parts: what-if FILE " + example);
		}
		notes("Not in the design:", matrix.gaps());
	}

	void timeline(EffectiveCluster cluster, Prediction prediction) {
		if (json) {
			print(cluster, List.of(prediction));
			return;
		}
		neverStarting(cluster);
		int indent = STEP.formatted("", "", "").length();
		for (Step step : prediction.timeline()) {
			List<String> lines = new ArrayList<>(wrap(step.text(), WIDTH - indent));
			if (!step.source().isEmpty()) {
				lines.addAll(wrap("(" + step.source() + ")", WIDTH - indent));
			}
			line(STEP.formatted(Phrases.seconds(step.atMillis()), step.topic().name().toLowerCase(Locale.ROOT), lines.removeFirst()));
			lines.forEach(l -> line(" ".repeat(indent) + l));
		}
		line("");
		paragraph("Outcome: ", prediction.verdict().label() + ". " + prediction.summary());
		notes("Unknown:", prediction.unknowns().stream().filter(u -> !u.equals(prediction.summary())).toList());
		notes("Assumed:", prediction.assumptions());
	}

	private void neverStarting(EffectiveCluster cluster) {
		List<NeverStarts.Stopped> all = NeverStarts.stopped(cluster);
		Map<String, List<NeverStarts.Stopped>> byReason = new LinkedHashMap<>();
		all.forEach(stopped -> byReason.computeIfAbsent(stopped.reason(), same -> new ArrayList<>()).add(stopped));
		for (List<NeverStarts.Stopped> alike : byReason.values()) {
			String subjects = WordList.of(alike.stream().map(NeverStarts.Stopped::subject).toList());
			paragraph("Warning: ", FindingTexts.message(Code.NEVER_STARTS,
					List.of(subjects, alike.getFirst().reason(), alike.getFirst().advice())));
		}
		if (all.stream().anyMatch(NeverStarts.Stopped::isService)) {
			line("Until that is fixed, no failure counts as survived.");
		}
		if (!all.isEmpty()) {
			line("");
		}
	}

	private static JsonArray neverStartingJson(EffectiveCluster cluster) {
		JsonArray array = new JsonArray();
		for (NeverStarts.Stopped stopped : NeverStarts.stopped(cluster)) {
			JsonObject object = new JsonObject();
			object.addProperty("name", stopped.name());
			object.add("resources", JsonArrays.of(stopped.resources()));
			object.addProperty("reason", stopped.reason());
			object.addProperty("advice", stopped.advice());
			array.add(object);
		}
		return array;
	}

	private void table(List<Matrix.Row> rows) {
		List<Integer> widths = IntStream.range(0, Cells.TITLES.size())
				.mapToObj(i -> Math.max(Cells.TITLES.get(i).length(), rows.stream().mapToInt(r -> r.cells().texts().get(i).length()).max().orElse(0))).toList();
		int room = Math.max(LEAST_LABEL, WIDTH - widths.stream().mapToInt(w -> w + GAP.length()).sum());
		int label = Math.min(room, Math.max(LEAST_LABEL, rows.stream().mapToInt(r -> r.label().length()).max().orElse(0)));
		line(pad("FAILURE", label) + cells(Cells.TITLES.stream().map(t -> t.toUpperCase(Locale.ROOT)).toList(), widths));
		for (Matrix.Row row : rows) {
			List<String> lines = wrap(row.label(), label);
			// A name that is too long for its column gets a line of its own.
			String first = lines.removeFirst();
			if (first.length() > label) {
				line(first);
			}
			line(pad(first.length() > label ? "" : first, label) + cells(row.cells().texts(), widths));
			wrap(String.join(" ", lines), label - GAP.length()).stream().filter(l -> !l.isEmpty()).forEach(l -> line(GAP + l));
		}
	}

	private static String cells(List<String> texts, List<Integer> widths) {
		int last = texts.size() - 1;
		String time = " ".repeat(widths.get(last) - texts.get(last).length()) + texts.get(last);
		return IntStream.range(0, last).mapToObj(i -> GAP + pad(texts.get(i), widths.get(i))).collect(Collectors.joining()) + GAP + time;
	}

	private void notes(String title, List<String> notes) {
		if (!notes.isEmpty()) {
			line("");
			line(title);
			notes.forEach(n -> paragraph("  - ", n));
		}
	}

	private void paragraph(String head, String text) {
		List<String> lines = wrap(text, WIDTH - head.length());
		line(head + lines.removeFirst());
		lines.forEach(l -> line(" ".repeat(head.length()) + l));
	}

	/** Names come from the design, and must not control the terminal. */
	private void line(String text) {
		out.line(VisibleText.of(text));
	}

	private void print(EffectiveCluster cluster, List<Prediction> predictions) {
		JsonArray array = new JsonArray();
		predictions.stream().sorted(Comparator.comparing(Prediction::verdict).reversed()).map(PredictionJson::of).forEach(array::add);
		JsonObject root = new JsonObject();
		root.add("neverStarts", neverStartingJson(cluster));
		print("predictions", array, Wiring.of(cluster).gaps(), root);
	}

	private void print(String key, JsonElement value, List<String> gaps, JsonObject root) {
		root.add(key, value);
		root.add("gaps", JsonArrays.of(gaps));
		new GsonBuilder().setPrettyPrinting().serializeNulls().disableHtmlEscaping().create().toJson(root).lines().forEach(out::line);
	}

	/** Never empty. A number stays with its unit, and a count with what it counts. */
	private static List<String> wrap(String text, int width) {
		List<String> lines = new ArrayList<>(List.of(""));
		for (String word : text.split(" (?!s\\b|more\\))")) {
			String line = lines.getLast().isEmpty() ? word : lines.getLast() + " " + word;
			if (line.length() > width && !lines.getLast().isEmpty()) {
				lines.add(word);
			} else {
				lines.set(lines.size() - 1, line);
			}
		}
		return lines;
	}

	private static String pad(String text, int width) {
		return text + " ".repeat(Math.max(0, width - text.length()));
	}
}
