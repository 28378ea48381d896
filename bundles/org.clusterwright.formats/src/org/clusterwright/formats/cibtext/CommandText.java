package org.clusterwright.formats.cibtext;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.guesses.ImportGuess;

/** Walks through one text, in which commands, crmsh's statements and the listings of pcs may alternate. */
final class CommandText {
	private static final Pattern ASSIGNMENT = Pattern.compile("(?s)[A-Za-z_]\\w*+=.*+");
	private static final Pattern FAILURE = Pattern.compile("\\h*+(?:Error|ERROR): .*+");
	private static final Pattern MESSAGE = Pattern
			.compile("(?:Adding|Set|Removing|Deleted|Assumed agent|(?:Deprecation )?Warning:|WARNING:|INFO:) .*+");
	/** Neither indented nor a label, heading or property. */
	private static final Pattern REST_OF_LINE = Pattern
			.compile(" ?(?![A-Za-z][\\w ()-]{0,40}:(?: |$)|(?:No|NO) |[-#`]{3}|# )\\S");
	private static final int NARROWEST_TERMINAL = 60;
	private static final String NO_COMMAND = "not a pcs or crm command";
	private static final String FAILED = "the command failed, as its output shows";
	private static final String UNKNOWN_OUTPUT = "not read: import does not know the output of this command";
	private static final Pattern CONFIGURES = Pattern
			.compile("\\b(?:pcs|crm) (?:-|conf|cluster|quorum|stonith|resource|constraint|property)|\\bcibadmin "
					+ "|\\bcrm_(?:attribute|resource) |(?:\\b(?:sed|vim?|nano|tee|cp) |>).{0,200}corosync\\.conf");
	private static final Pattern PIPED_TO_CRM = Pattern.compile("\\h*+(?:sudo )?crm\\b");
	private static final String NO_BACKSLASH = "; if it continues the line above, end that with \\";
	/** What these lines do has no effect on a cluster. */
	private static final Set<String> HARMLESS = Set.of("set", "echo", "printf", "sleep", "cd", "exit", "true",
			"grep", "less", "crm_mon", "crm_verify", "crm_simulate");
	private static final Set<String> CONTROL = Set.of("if", "elif", "else", "while", "until", "case", "function");
	/** What the loops of one text may read again. */
	private static final int MOST_REPEATED_CHARACTERS = 2 << 20;

	private record Loop(String variable, Deque<String> values, int offset, int line) {
	}

	private final TextCib cib;
	private final Remarks remarks;
	private final ClusterNodes nodes;
	private final CrmCommands crm;
	private final PcsCommands pcs;
	private final Map<String, String> variables = new HashMap<>();
	private final Deque<Loop> loops = new ArrayDeque<>();
	private ShellLexer lexer;
	private boolean hashIsPrompt;
	private boolean usesCrm;
	private boolean afterPrompt;
	private boolean afterOtherProgram;
	private boolean indented;
	private boolean isConditional;
	private final List<String> setConditionally = new ArrayList<>();
	/** The offset of the first line that is not blank. */
	private int start;
	private Optional<ShellLexer.HereDocument> here = Optional.empty();
	private boolean hereIsCrm;
	private long budget;
	private int widest;

	CommandText(TextCib cib, ClusterNodes nodes) {
		this.cib = cib;
		this.nodes = nodes;
		remarks = cib.remarks();
		crm = new CrmCommands(cib);
		pcs = new PcsCommands(cib, nodes);
	}

	/** {@code text} has only \n as line breaks. */
	void read(String text, int firstLine) {
		lexer = new ShellLexer(text, firstLine, variables, LineKinds::startsCommand);
		usesCrm = text.lines().anyMatch(LineKinds::isStatement) || text.contains("crm conf") || text.contains("crm(");
		hashIsPrompt = text.contains("#") && hashIsPrompt(text);
		start = text.lastIndexOf('\n', text.length() - text.stripLeading().length()) + 1;
		widest = text.lines().mapToInt(String::length).max().orElse(0);
		afterPrompt = false;
		here = Optional.empty();
		loops.clear();
		budget = MOST_REPEATED_CHARACTERS;
		while (lexer.hasMore()) {
			int first = lexer.line();
			try {
				next();
			} catch (NotUnderstood e) {
				remarks.leaveOut(first, Math.max(first, lexer.lastLine()), e.getMessage());
			}
		}
		int last = lexer.lastLine();
		if (lexer.wasCutOff() || here.isPresent() || !loops.isEmpty()) {
			remarks.note(last, Kind.TRUNCATED, "the text is truncated: it ends inside a "
					+ (here.isPresent() ? "here-document" : loops.isEmpty() ? "command" : "loop") + "; copy all of it");
		} else if (!text.endsWith("\n") && remarks.whyLeftOut(last).filter(why -> !why.startsWith(NO_COMMAND))
				.isPresent()) {
			remarks.note(last, Kind.TRUNCATED, "the text seems truncated: it ends in the middle of this line");
		}
	}

	/** Among plain commands, one with # in front is commented out. */
	static boolean hashIsPrompt(String text) {
		return text.lines().noneMatch(line -> LineKinds.isCommand(line) && LineKinds.prompt(line, true) == 0
				|| line.startsWith("#!"))
				&& (text.contains("crm conf") || text.lines().noneMatch(LineKinds::isStatement));
	}

	/** Reads one line as the first, and returns whether pcs or crmsh does more in it than print or start something. */
	boolean acts(String command) {
		read(command + "\n", 0);
		boolean goesOn = lexer.wasCutOff() || here.isPresent();
		return pcs.hasActed() || remarks.wasRead(0) || goesOn && TypedCommands.isOfCluster(command)
				|| remarks.whyLeftOut(0).filter(why -> !why.startsWith(NO_COMMAND)).isPresent();
	}

	/** Whether a line that was left out for this reason may have changed the cluster. */
	static boolean mayConfigure(String line, String why) {
		return why.equals(NO_COMMAND) ? CONFIGURES.matcher(line).find() || TypedCommands.changesClusterUnread(line)
				: !why.equals(FAILED) && !why.equals(UNKNOWN_OUTPUT);
	}

	/** The values of the variables at the end of the last text. Inside a loop, none is certain. */
	Map<String, String> variables() {
		return loops.isEmpty() ? variables : Map.of();
	}

	/** Whether a line that was left out for this reason is a command of another program. */
	static boolean isOtherCommand(String line, String why) {
		return why.equals(NO_COMMAND) && TypedCommands.isOtherCommand(line);
	}

	/** Call this after the last text. */
	void finish() {
		crm.finishResources();
		pcs.finish();
		cib.corosync().finish();
		nodes.finish();
		crm.finishLevels();
	}

	private void next() {
		if (!lexer.atLineStart()) {
			shellCommand();
			return;
		}
		String line = lexer.restOfLine();
		indented = line.startsWith(" ") || line.startsWith("\t");
		int prompt = LineKinds.prompt(line, hashIsPrompt);
		Optional<MatchResult> crmPrompt = LineKinds.crmPrompt(line);
		if (here.filter(open -> line.strip().replaceFirst("^> ", "").equals(open.end())).isPresent()) {
			here = Optional.empty();
			lexer.skipLine();
		} else if (crmPrompt.isPresent()) {
			afterPrompt = true;
			afterOtherProgram = false;
			lexer.moveTo(lexer.offset() + crmPrompt.get().end(), lexer.line());
			statement(crmPrompt.get().group(1));
		} else if (prompt > 0 && here.isEmpty()) {
			afterPrompt = true;
			lexer.moveTo(lexer.offset() + prompt, lexer.line());
			shellCommand();
		} else if (line.isBlank()) {
			lexer.skipLine();
		} else if (line.strip().startsWith("#")) {
			comment(line);
		} else {
			unprompted(line);
		}
	}

	private void comment(String line) {
		if (!line.startsWith("#!") && !lexer.restOfLine().replace('#', ' ').isBlank()) {
			remarks.noteOnce(lexer.line(), Kind.LEFT_OUT, "the design does not keep the comments of this text");
		}
		lexer.skipLine();
	}

	private void unprompted(String line) {
		if (here.isPresent() && hereIsCrm) {
			lexer.moveTo(lexer.offset() + (line.startsWith("> ") ? 2 : 0), lexer.line());
			statement("");
		} else if (LineKinds.startsListing(line) || line.strip().equals("Options:")
				&& (lexer.offset() == start || pcs.last().matches("quorum(?: config)?"))) {
			new PcsListing(cib, nodes).read(listing());
		} else if (afterPrompt && line.startsWith("SBD_") && pcs.last().equals("stonith sbd config")) {
			cib.sbd().listed(listing());
		} else if (LineKinds.isCommand(line)) {
			shellCommand();
		} else if (MESSAGE.matcher(line).matches()) {
			output();
		} else if (usesCrm && LineKinds.startsWithCrmWord(line)) {
			statement("");
		} else if (afterPrompt && here.isEmpty() && !LineKinds.mayContinueCommand(line)) {
			if (afterOtherProgram) {
				lexer.skipLine();
				throw new NotUnderstood(UNKNOWN_OUTPUT);
			}
			output();
		} else if (afterPrompt && !line.matches("[A-Z_]++=\\S*+") || here.isPresent()) {
			lexer.skipLine();
			throw new NotUnderstood(NO_COMMAND + (here.isPresent() ? "" : NO_BACKSLASH));
		} else {
			shellCommand();
		}
	}

	private void output() {
		remarks.leaveAlone(lexer.line(), lexer.line(), "the output of a command");
		lexer.skipLine();
	}

	private List<ListedLine> listing() {
		List<ListedLine> lines = new ArrayList<>();
		while (lexer.hasMore() && LineKinds.prompt(lexer.restOfLine(), hashIsPrompt) == 0
				&& !LineKinds.startsCommand(lexer.restOfLine())) {
			int number = lexer.line();
			String line = wholeLine().replace("\t", "        ");
			if (!line.isBlank() && !line.strip().startsWith("# ")) {
				lines.add(new ListedLine(line.strip(), line.length() - line.stripLeading().length(), number,
						lexer.lastLine()));
			}
		}
		if (lines.isEmpty()) {
			lexer.skipLine();
			throw new NotUnderstood(NO_COMMAND);
		}
		return lines;
	}

	/** A terminal breaks a line at its last column, even inside a word, and does not indent the rest. */
	private String wholeLine() {
		String part = lexer.skipLine();
		StringBuilder whole = new StringBuilder(part);
		// A space in the last column is often lost in copying.
		while (widest >= NARROWEST_TERMINAL && part.length() >= widest - 1 && whole.charAt(0) == ' '
				&& REST_OF_LINE.matcher(lexer.restOfLine()).lookingAt() && !LineKinds.startsCommand(lexer.restOfLine())
				&& LineKinds.prompt(lexer.restOfLine(), hashIsPrompt) == 0) {
			whole.append(part.length() < widest ? " " : "");
			part = lexer.skipLine();
			whole.append(part);
		}
		return whole.toString();
	}

	/** {@code level} is that of crmsh's prompt, if there is one. */
	private void statement(String level) {
		int first = lexer.line();
		if (lexer.restOfLine().strip().startsWith("xml ")) {
			xml();
			return;
		}
		ShellLexer.Syntax syntax = here.filter(ShellLexer.HereDocument::expands).isPresent()
				? ShellLexer.Syntax.HERE_DOCUMENT : ShellLexer.Syntax.CRM;
		List<Word> words = new ArrayList<>(withUnknowns(lexer.command(syntax)));
		while (words.size() > 1 && lexer.hasMore() && LineKinds.continuesStatement(lexer.restOfLine())) {
			words.addAll(withUnknowns(lexer.command(syntax)));
		}
		if (!level.isEmpty() && !words.isEmpty()) {
			words.addFirst(new Word(level, first));
		}
		CommandWords statement = new CommandWords(words, first);
		run(first, () -> crm.run(statement));
		if (!statement.bareNames.isEmpty()) {
			remarks.markGap();
		}
		statement.bareNames.forEach(line -> remarks.note(line, Kind.MISSING, "a word without a value was read as "
				+ "a parameter; if it is a comment or the line was wrapped, correct the text and import it again"));
	}

	private void xml() {
		int first = lexer.line();
		StringBuilder xml = new StringBuilder();
		String line = lexer.skipLine().strip().substring("xml ".length());
		while (line.endsWith("\\") && lexer.hasMore()) {
			xml.append(line, 0, line.length() - 1).append('\n');
			line = lexer.skipLine().strip();
		}
		CrmXml.read(xml + line, first, cib);
		remarks.read(first, lexer.lastLine());
	}

	/** In a copy of a terminal, the output of a command tells whether it failed. Warnings may come first. */
	private void run(int first, Supplier<Boolean> command) {
		String outcome = afterPrompt && lexer.atLineStart() ? lexer.firstLineUnlike(MESSAGE) : "";
		if (FAILURE.matcher(outcome).matches() && !outcome.matches(".*(?:unpack_resources|STONITH|crm_verify).*+")) {
			throw new NotUnderstood(FAILED);
		}
		if (command.get()) {
			remarks.read(first, lexer.lastLine());
			if (isConditional) {
				remarks.guesses().add(ImportGuess.CONDITIONS);
			}
		} else {
			remarks.leaveAlone(first, lexer.lastLine(), "this command adds nothing to the configuration");
		}
	}

	private void shellCommand() {
		int first = lexer.line();
		List<Word> all = lexer.command(ShellLexer.Syntax.SHELL);
		CommandWords words = new CommandWords(all, first);
		skipWrappers(words, first);
		String program = words.peek().replaceFirst("^/.*/", "");
		lexer.hereDocument().ifPresent(opened -> {
			here = Optional.of(opened);
			hereIsCrm = program.equals("crm") || PIPED_TO_CRM.matcher(lexer.restOfLine()).lookingAt();
		});
		if (program.equals("pcs") || program.equals("crm")) {
			afterOtherProgram = false;
			words.next("");
			CommandWords arguments = new CommandWords(withUnknowns(words.rest()), first);
			boolean reads = program.equals("crm") && here.isPresent();
			run(first, () -> program.equals("pcs") ? pcs.run(arguments) : !reads && crm.run(oneByOne(arguments)));
		} else if (words.hasMore()) {
			afterOtherProgram = true;
			shellWords(words, first);
		}
	}

	/** crm also takes a whole statement as one word. */
	private static CommandWords oneByOne(CommandWords arguments) {
		if (arguments.remaining() > 2 || !arguments.peek(arguments.remaining() == 2 ? 1 : 0).contains(" ")) {
			return arguments;
		}
		return new CommandWords(arguments.rest().stream().flatMap(word -> ShellLexer.plainWords(word).stream())
				.toList(),
				arguments.line());
	}

	private void skipWrappers(CommandWords words, int first) {
		while (words.at("sudo", "do", "then", "time", "!", "{") || CONTROL.contains(words.peek())
				|| words.peek().endsWith("()")) {
			String word = words.next("");
			if (CONTROL.contains(word) || word.endsWith("()")) {
				isConditional = true;
				remarks.note(first, Kind.LEFT_OUT,
						"conditions and functions are not evaluated; the commands in them were read as if they ran"
						+ " once");
			}
			while (word.equals("sudo") && words.peek().startsWith("-")) {
				if (words.next("").equals("-u")) {
					words.next("a user");
				}
			}
		}
	}

	private void shellWords(CommandWords words, int first) {
		boolean assigns = words.take("export", "readonly", "local") || ASSIGNMENT.matcher(words.peek()).matches();
		if (assigns && words.remaining() == 1 && words.atPair() && !afterCommandWithoutBackslash(words)) {
			Pair pair = words.pair();
			variables.remove(pair.name());
			if (lexer.unknown().isEmpty()) {
				variables.put(pair.name(), pair.value());
			}
			if (isConditional) {
				setConditionally.add(pair.name());
			}
		} else if (words.take("for")) {
			loop(words);
		} else if (words.take("done")) {
			remarks.leaveAlone(first, lexer.lastLine(), "the end of a loop");
			repeat();
			return;
		} else if (words.at("fi", "esac", "}")) {
			isConditional = false;
			// The text does not tell which branch was taken.
			setConditionally.forEach(variables::remove);
			setConditionally.clear();
		} else if (!HARMLESS.contains(words.peek())) {
			throw new NotUnderstood(NO_COMMAND + (words.atPair() || words.at("op", "meta")
					|| words.peek().startsWith("--") ? NO_BACKSLASH : ""));
		}
		remarks.leaveAlone(first, lexer.lastLine(), "a line of the shell that does not configure the cluster");
	}

	/** An indented {@code ip=...} below a command is rather one of its parameters than a variable. */
	private boolean afterCommandWithoutBackslash(CommandWords words) {
		return indented && remarks.wasRead(words.line() - 1) && words.peek().matches("[a-z].*+");
	}

	private void loop(CommandWords words) {
		Deque<String> values = new ArrayDeque<>();
		String variable = words.next("a variable");
		loops.push(new Loop(variable, values, lexer.offset(), lexer.line()));
		variables.remove(variable);
		if (!words.take("in") || !lexer.unknown().isEmpty()) {
			throw new NotUnderstood("the text does not say which values this loop takes");
		}
		for (Word word : words.rest()) {
			Matcher range = Pattern.compile("(.*)\\{([0-9]{1,3})\\.\\.([0-9]{1,3})\\}").matcher(word.text());
			if (range.matches()) {
				String digits = range.group(2).startsWith("0") ? "0" + range.group(2).length() : "";
				IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
						.forEach(n -> values.add(range.group(1) + String.format(Locale.ROOT, "%" + digits + "d", n)));
			} else {
				values.add(word.text());
			}
		}
		Optional.ofNullable(values.poll()).ifPresent(value -> variables.put(variable, value));
	}

	private void repeat() {
		Loop loop = loops.peek();
		if (loop == null) {
			return;
		}
		budget -= lexer.offset() - loop.offset();
		if (loop.values().isEmpty() || budget < 0) {
			loops.pop();
			if (!loop.values().isEmpty()) {
				throw new NotUnderstood("the loops repeat more than 2 MiB of text, so this one was ended early");
			}
		} else {
			variables.put(loop.variable(), loop.values().poll());
			lexer.moveTo(loop.offset(), loop.line());
		}
	}

	/** Only the value of a pair may be unknown. An unknown password is treated like one that a report masked. */
	private List<Word> withUnknowns(List<Word> words) {
		List<Word> known = new ArrayList<>();
		for (Word word : words) {
			Optional<String> unknown = lexer.unknown().stream().limit(20).filter(word.text()::contains).findFirst();
			if (unknown.isPresent() && word.isPair() && Secrets.mayBePassword(word.pair().name())
					&& words.stream().noneMatch(other -> other.text().equals("totem"))) {
				remarks.note(word.line(), Kind.MISSING, "the password comes from a variable that the text does not set;"
						+ " if the $ is part of it, put it in single quotes");
				known.add(new Word(word.pair().name() + "=******", word.line()));
				continue;
			}
			boolean isArgument = !known.isEmpty() && known.getLast().text().matches("-[fpu]|cib|cib-push");
			if (unknown.isPresent() && !isArgument) {
				String what = unknown.get().matches("\\$\\{?\\w++\\}?") ? unknown.get() : "a substitution";
				if (!word.isPair() || word.pair().name().contains("$")) {
					throw new NotUnderstood("the text does not give the value of " + what);
				}
				remarks.markGap();
				remarks.note(word.line(), Kind.MISSING, "the text does not give the value of " + what + "; correct "
						+ word.pair().name() + " in the design");
			}
			known.add(word);
		}
		return known;
	}
}
