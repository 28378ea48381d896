package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.text.DataLines;

/** Which messages of which programs are events of the cluster: {@code events.txt}, read. */
public final class EventRules {
	private static final EventRules OURS = read("");

	private static final String AGENT = "agent";
	private static final int MOST_PROGRAMS = 2000;
	private static final String FENCE_AGENT = "fence_";
	private static final byte[] ERROR = "ERROR:".getBytes(StandardCharsets.US_ASCII);

	/** A rule and one wording of its message, or of a similar message that is no event. */
	record Wording(EventRule rule, MessagePattern pattern, boolean isEvent) {
	}

	private final List<EventRule> rules = new ArrayList<>();
	private final Map<String, List<Wording>> byProgram = new HashMap<>();
	/** For the programs that logs have named, their wordings by a message's first byte. It is asked for every line. */
	private final Map<String, Wording[][]> byBeginning = new ConcurrentHashMap<>();

	private EventRules() {
	}

	public static EventRules ours() {
		return OURS;
	}

	/** Ours, as if nobody had written one of them: a verdict must still quote its lines. */
	public static EventRules without(String id) {
		return read(id);
	}

	/** Whether a rule says that the line is in order, however bad it sounds. */
	public boolean excuses(LogLine line) {
		return wording(line).filter(wording -> !wording.isEvent()).isPresent();
	}

	public List<EventRule> all() {
		return List.copyOf(rules);
	}

	/** The first in the file that fits a line. */
	Optional<Wording> wording(LogLine line) {
		String program = line.program();
		Wording[][] wordings = byBeginning.get(program);
		if (wordings == null) {
			String key = isAgent(program) ? AGENT : isFenceAgent(program) ? FENCE_AGENT : program;
			wordings = sorted(key);
			if (byBeginning.size() < MOST_PROGRAMS) {
				byBeginning.put(program, wordings);
			}
		}
		int from = wordings.length == 0 ? line.end() : message(line);
		if (from < line.end()) {
			for (Wording wording : wordings[line.bytes()[from] & 0xFF]) {
				if (wording.pattern.matches(line.bytes(), from, line.end())) {
					return Optional.of(wording);
				}
			}
		}
		return Optional.empty();
	}

	private Wording[][] sorted(String program) {
		return !byProgram.containsKey(program) ? new Wording[0][] : byBeginning.computeIfAbsent(program, known -> IntStream.range(0, 256)
				.mapToObj(first -> byProgram.get(known).stream().filter(w -> w.pattern.mayBeginWith(first)).toArray(Wording[]::new)).toArray(Wording[][]::new));
	}

	/** A resource agent logs as TYPE(RESOURCE). */
	static boolean isAgent(String program) {
		return program.endsWith(")") && program.indexOf('(') > 0 || program.equals(AGENT);
	}

	/** It logs under its name, or the path by which it was started. */
	static boolean isFenceAgent(String program) {
		return program.startsWith(FENCE_AGENT, program.lastIndexOf('/') + 1) && !program.equals("fence_node");
	}

	/** Whether there are wordings for this program. */
	boolean knows(String program) {
		return byProgram.containsKey(program);
	}

	/** Where a line's wording begins. An agent's includes the severity, which is all that marks its errors. */
	static int message(LogLine line) {
		if (!isAgent(line.program())) {
			return line.message();
		}
		int end = line.message();
		while (end > line.start() && line.bytes()[end - 1] == ' ') {
			end--;
		}
		int from = end - ERROR.length;
		return from >= line.start() && Arrays.equals(line.bytes(), from, end, ERROR, 0, ERROR.length) ? from : line.message();
	}

	/** A program that words an event like this, for a message that has lost the rest of its line. */
	Optional<String> programOf(String message) {
		byte[] text = message.getBytes(StandardCharsets.UTF_8);
		return byProgram.keySet().stream().sorted().filter(program -> !program.equals(AGENT) && !program.equals(FENCE_AGENT) && !program.endsWith(".service"))
				.filter(program -> byProgram.get(program).stream().anyMatch(w -> w.pattern.matches(text, 0, text.length))).findFirst();
	}

	/** Whether the line may tell of an event or a step of history, as a flag of {@link LineBlock}. */
	int flag(LogLine line) {
		Optional<Wording> wording = wording(line);
		return wording.isEmpty() || !wording.get().isEvent() ? 0 : wording.get().rule().isStep() ? LineBlock.STEP : LineBlock.EVENT;
	}

	private static EventRules read(String leftOut) {
		EventRules read = new EventRules();
		for (String file : List.of("history.txt", "events.txt")) {
			addAll(read, DataLines.text(EventRules.class, file).replace("\n[" + leftOut + "]", "\n[]").lines().toList());
		}
		return read;
	}

	private static void addAll(EventRules read, List<String> lines) {
		Map<String, String> texts = new HashMap<>();
		List<String> wordings = new ArrayList<>();
		String id = "";
		for (String line : lines) {
			if (line.startsWith("[")) {
				read.add(id, texts, wordings);
				id = line.substring(1, line.indexOf(']'));
				texts.clear();
				wordings.clear();
			} else if (line.startsWith("in ") || line.startsWith("not ")) {
				wordings.add(line);
			} else if (!line.isBlank() && !line.startsWith("#")) {
				int colon = line.indexOf(": ");
				texts.put(line.substring(0, colon), line.substring(colon + 2));
			}
		}
		read.add(id, texts, wordings);
	}

	/** With "-o with-unit", the journal names the unit in place of the program. */
	private static List<String> withUnits(String[] programs) {
		return Stream.concat(Stream.of(programs), Stream.of(programs).map(program -> program.startsWith("pacemaker") ? "pacemaker.service"
				: program.equals("dlm_controld") ? "dlm.service" : program + ".service")).distinct().toList();
	}

	private void add(String id, Map<String, String> texts, List<String> wordings) {
		if (id.isEmpty()) {
			return;
		}
		EventRule rule = new EventRule(id, texts.getOrDefault("says", ""), texts.get("means"), texts.get("look"), EventRule.Tone.valueOf(texts.getOrDefault("tone", "plain").toUpperCase(Locale.ROOT)),
				texts.getOrDefault("about", ""), Optional.ofNullable(texts.get("begins")), Optional.ofNullable(texts.get("ends")));
		if (!rule.isStep()) {
			rules.add(rule);
		}
		for (String wording : wordings) {
			int colon = wording.indexOf(": ");
			String message = wording.substring(colon + 2);
			// A web page or a mail turns two blanks into one, and openais pads its subsystems to five characters.
			List<String> spellings = Stream.of(message, message.replace("  ", " "), message.replace("[TOTEM ]", "[TOTEM]"),
					message.replace("block {device}:", "drbd {volume}/{number} {device}:"),
					message.startsWith("drbd {device}:") || message.startsWith("drbd ...") ? "d-con" + message.substring("drbd".length()) : message).distinct().toList();
			for (String program : withUnits(wording.substring(wording.indexOf(' ') + 1, colon).split("\\|"))) {
				spellings.forEach(spelling -> byProgram.computeIfAbsent(program, p -> new ArrayList<>()).add(new Wording(rule, new MessagePattern(spelling), wording.startsWith("in "))));
			}
		}
	}
}
