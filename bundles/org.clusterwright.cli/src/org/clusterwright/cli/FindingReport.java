package org.clusterwright.cli;

import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;

import com.google.gson.FormattingStyle;
import com.google.gson.stream.JsonWriter;

/** The findings of a run, as lines for people or as one JSON object for machines. */
final class FindingReport {
	private record Entry(String file, Finding finding) {
	}

	/** One omission causes these for each node or NIC, so people get them once. JSON keeps each place. */
	private static final Set<Code> ONE_CAUSE = Set.of(Code.NIC_WITHOUT_MAC, Code.NOT_FENCED,
			Code.FENCE_BEYOND_TIMEOUT, Code.CLOUD_FENCE_TIMEOUT, Code.CLOUD_INSTANCE, Code.FENCE_PASSWORD_MISSING);

	private final List<Entry> entries = new ArrayList<>();

	void add(String file, List<Finding> findings) {
		// That a service never starts must not get lost among the other problems of its file.
		int front = entries.size();
		for (Finding finding : findings) {
			boolean isUrgent = finding.code() == Code.NEVER_STARTS && finding.severity() != Severity.INFO;
			entries.add(isUrgent ? front++ : entries.size(), new Entry(file, finding));
		}
	}

	boolean hasMistakes() {
		return entries.stream().anyMatch(e -> e.finding().isMistake());
	}

	boolean hasErrors() {
		return entries.stream().anyMatch(e -> e.finding().isError());
	}

	/** {@code file:line:col: severity code message}, one line each whatever the message holds. */
	void printAll(Output out) {
		print(out, entries);
	}

	/** Prints errors and warnings, and counts the notes, except those about commands that root will run. */
	void print(Output out) {
		List<Entry> shown = entries.stream().filter(e -> e.finding().severity() != Severity.INFO || e.finding().code() == Code.RUN_BY_ROOT).toList();
		print(out, shown);
		int notes = entries.size() - shown.size();
		if (notes > 0) {
			out.line("clusterwright: " + notes + (notes == 1 ? " note" : " notes") + " not shown; run \"clusterwright validate\" for details");
		}
	}

	private static void print(Output out, List<Entry> shown) {
		Map<Object, List<Entry>> causes = new LinkedHashMap<>();
		shown.forEach(entry -> causes.computeIfAbsent(cause(entry), cause -> new ArrayList<>()).add(entry));
		for (List<Entry> alike : causes.values()) {
			alike.sort(Comparator.comparing(entry -> !isFencingOff(entry.finding())));
			out.line(line(alike.getFirst()) + others(alike.subList(1, alike.size())));
		}
	}

	private static Object cause(Entry entry) {
		Finding finding = entry.finding();
		Code code = isFencingOff(finding) ? Code.NOT_FENCED : finding.code();
		return ONE_CAUSE.contains(code) ? List.of(entry.file(), code, finding.severity()) : new Object();
	}

	private static boolean isFencingOff(Finding finding) {
		return finding.code() == Code.UNSAFE_PROPERTY && finding.args().getFirst()
				.matches("(stonith|fencing)-enabled.*");
	}

	private static String others(List<Entry> alike) {
		List<Integer> lines = alike.stream().map(entry -> entry.finding().place().line()).distinct().toList();
		return alike.isEmpty() ? "" : " (and " + alike.size() + " more like it, in line"
				+ (lines.size() > 1 ? "s " : " ") + WordList.of(lines) + ")";
	}

	/** One for each place. */
	List<String> lines() {
		return entries.stream().map(FindingReport::line).toList();
	}

	private static String line(Entry entry) {
		Finding f = entry.finding();
		return entry.file() + ":" + f.place().line() + ":" + f.place().column() + ": " + f.severity().label() + " " + f.code().id() + " " + oneLine(f.message());
	}

	/** What follows the findings in the JSON object: names with their values. */
	@FunctionalInterface
	interface JsonPart {
		void write(JsonWriter json) throws IOException;
	}

	/** As below; {@code files} are those written or changed. */
	void printJson(Streams streams, List<String> files) {
		printJson(streams, json -> texts(json, "files", files));
	}

	/**
	 * {@code {"findings": [{file, line, column, offset, length, severity, code, message}], ..., "warnings": [text], "errors": [text]}}: what the verb has to say stands between. There is an
	 * error wherever the exit code is 2.
	 */
	void printJson(Streams streams, JsonPart more) {
		StringWriter text = new StringWriter();
		try (JsonWriter json = new JsonWriter(text)) {
			json.setFormattingStyle(FormattingStyle.PRETTY);
			json.beginObject().name("findings").beginArray();
			for (Entry entry : entries) {
				write(json, entry);
			}
			json.endArray();
			more.write(json);
			texts(json, "warnings", streams.warnings());
			texts(json, "errors", streams.errors());
			json.endObject();
		} catch (IOException e) {
			throw new IllegalStateException("writing to memory failed", e);
		}
		text.toString().lines().map(VisibleText::escaped).forEach(streams.out()::line);
	}

	static void texts(JsonWriter json, String name, List<String> texts) throws IOException {
		json.name(name).beginArray();
		for (String text : texts) {
			json.value(text);
		}
		json.endArray();
	}

	private static void write(JsonWriter json, Entry entry) throws IOException {
		Finding f = entry.finding();
		json.beginObject().name("file").value(entry.file()).name("line").value(f.place().line()).name("column").value(f.place().column());
		json.name("offset").value(f.place().offset()).name("length").value(f.place().length());
		json.name("severity").value(f.severity().label()).name("code").value(f.code().id()).name("message").value(f.message()).endObject();
	}

	private static String oneLine(String message) {
		return VisibleText.of(message.replaceAll("[\\x00-\\x1f\\x7f]+", " "));
	}
}
