package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Splits what follows a line's time stamp. It looks for the program among the first words; the host is the last name
 * before it. It works on bytes and is reused, because it sees every line.
 */
final class LineFields {
	private static final int MAX_WORDS = 8;
	private static final int MAX_HOSTS = 1000;
	private static final int MAX_TAG_BYTES = 120;
	private static final int MAX_SEVERITY_BYTES = 18;
	private static final String COROSYNC = "corosync";
	private static final Set<String> OLD_PACEMAKER = Set.of("stonith-ng", "stonithd", "crmd", "attrd", "cib", "pengine",
			"lrmd", "tengine", "pacemakerd");
	/** Corosync's former name, and the names that the kernel cuts to 15 characters. */
	private static final Map<String, String> ALIASES = Map.of("openais", COROSYNC, "corosync-qdevic",
			"corosync-qdevice", "pacemaker-contr", "pacemaker-controld", "pacemaker-sched", "pacemaker-schedulerd",
			"pacemaker-fence", "pacemaker-fenced", "pacemaker-remot", "pacemaker-remoted");
	private static final Set<String> ZONES = Set.of(("UTC GMT BST WET CET CEST EET EEST MSK IST JST KST HKT SGT AEST"
			+ " AEDT EST EDT CST CDT MST MDT PST PDT").split(" "));
	/** The first five characters. Applications put capitals in brackets too. */
	private static final Pattern SUBSYSTEM = Pattern
			.compile("(?:TOTEM|QUORU|VOTEQ|MAIN |SERV|KNET|CMA[NP]|SYNC |pcmk|[A-Z]{2,3} )[ \\]]*");
	private static final Pattern DRBD = Pattern
			.compile("(?:(?:block )?drbd[0-9]+|drbd(?! kernel)(?: [\\w/.-]+){1,3}): ");
	private static final Pattern FACILITY = Pattern.compile("daemon|kern|user|local[0-7]|auth\\w*|cron|syslog|mail");

	/** Each of these three is null if the line does not have it. */
	String host;
	String program;
	Severity severity;
	int message;

	private final byte[] line;
	private final Words words;
	private final Set<String> hosts = new HashSet<>();
	/** The last line's host and program as it has them: very often the next line's too. */
	private final byte[] lastTag = new byte[MAX_TAG_BYTES];
	private int tagLength;
	private int tagEnd;
	private boolean isOldPacemaker;
	private boolean isPacemaker;
	private boolean guessesHosts = true;
	private boolean hasPid;
	private int end;

	LineFields(byte[] line, Words words, String fileHost) {
		this.line = line;
		this.words = words;
		hosts.add(fileHost);
	}

	static LineFields of(String text, Words words) {
		byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
		LineFields fields = new LineFields(bytes, words, "");
		fields.split(0, bytes.length);
		return fields;
	}

	void addHost(String name) {
		hosts.add(name);
	}

	/** For an application's own log, where "connection failed: text" names no host and no program. */
	void stopGuessingHosts() {
		guessesHosts = false;
	}

	/** Whether more than a colon marks the program as one. */
	boolean isSure() {
		return program != null && (hasPid || EventRules.ours().knows(program) || LogReader.DAEMONS.contains(program)
				|| EventRules.isAgent(program) || EventRules.isFenceAgent(program));
	}

	void split(int from, int to) {
		end = to;
		severity = null;
		int same = from + tagLength;
		if (same > from && same < end && Arrays.equals(line, from, same, lastTag, 0, tagLength)) {
			message = blanks(number(blanks(same)));
		} else if (readSyslog(from) || findProgram(blanks(from))) {
			isOldPacemaker = OLD_PACEMAKER.contains(program);
			isPacemaker = isOldPacemaker || program.startsWith("pacemaker");
		} else {
			readWithoutProgram(blanks(from));
			return;
		}
		message = is(message, ':') ? blanks(message + 1) : message;
		// With CONFIG_PRINTK_CALLER, the thread or the CPU follows the seconds since the boot.
		if (is(message, '[') && program.equals("kernel")) {
			int id = blanks(message + 1);
			boolean isCaller = (is(id, 'T') || is(id, 'C')) && isDigit(id + 1) && is(word(id) - 1, ']');
			message = isCaller ? blanks(word(id)) : message;
		}
		readMessage();
	}

	/** The usual case: a host that was seen before, and the program behind it. */
	private boolean readSyslog(int from) {
		tagLength = 0;
		int to = word(from);
		host = words.text(line, from, to);
		if (!isKnownHost(host) || isOfDrbd(blanks(to)) || !readProgram(blanks(to))) {
			return false;
		}
		if (is(tagEnd, ':') && tagEnd - from < MAX_TAG_BYTES && severity == null) {
			tagLength = tagEnd + 1 - from;
			System.arraycopy(line, from, lastTag, 0, tagLength);
		}
		return true;
	}

	private boolean findProgram(int from) {
		host = null;
		int names = 0;
		boolean isInMessage = false;
		for (int at = from, count = 0; at < end && count < MAX_WORDS; at = blanks(word(at)), count++) {
			int to = word(at);
			Severity level = level(at, to);
			if (level != null) {
				severity = level;
				isInMessage |= host == null && last('.', at, to) < 0;
			} else if (names <= 1 && isOfDrbd(at)) {
				program = "kernel";
				message = at;
				return true;
			} else if (readProgram(at) && isPlausible(names, isInMessage)) {
				if (host != null && hosts.size() < MAX_HOSTS) {
					hosts.add(host);
				}
				return true;
			} else if (isSubsystem(at) && names <= 1) {
				program = COROSYNC;
				message = at;
				return true;
			} else if (line[to - 1] == ':') {
				break;
			} else if (isName(at, to)) {
				host = words.text(line, at, to);
				names++;
			} else {
				isInMessage |= number(at) == at;
			}
		}
		return false;
	}

	private boolean isPlausible(int names, boolean isInMessage) {
		if (isKnownHost(host) || hasPid && (guessesHosts || names == 0)) {
			return true;
		}
		if (names > 1 || isInMessage) {
			return false;
		}
		if (host == null) {
			return isSure() || guessesHosts && Character.isLowerCase(program.charAt(0));
		}
		return guessesHosts ? !mayBeginSentence() || isSure() : hasPid && EventRules.ours().knows(program);
	}

	boolean mayBeginSentence() {
		return host != null && host.matches("[A-Z][a-z]+");
	}

	private boolean isKnownHost(String name) {
		return name != null && !name.isEmpty() && hosts.contains(name);
	}

	private void readWithoutProgram(int from) {
		String first = words.text(line, from, word(from));
		host = isKnownHost(first) ? first : null;
		message = blanks(number(host != null || ZONES.contains(first) ? blanks(word(from)) : from));
		severity = level(message, word(message));
		message = severity == null ? message : blanks(word(message));
		program = null;
	}

	/** {@code name: }, {@code name[1]: }, {@code name: [1]: }, {@code name [1] (function) }, or a daemon's name. */
	private boolean readProgram(int from) {
		int at = is(from, '[') && number(from) == from ? from + 1 : from;
		while (at < end && line[at] != ':' && line[at] != '[' && line[at] != ' ') {
			// The colon in the name of a clone's instance does not end an agent's name.
			at = line[at] == '(' ? Math.max(at + 1, Math.min(closing(at), word(at))) : at + 1;
		}
		int name = is(from, '/') ? last('/', from, at) + 1 : from;
		if (name == at || isDigit(name) && is(at, ':') && isDigit(at + 1)) {
			return false;
		}
		program = words.text(line, name, at);
		int pid = blanks(at);
		int behind = number(pid);
		tagEnd = behind;
		boolean hasColon = is(behind, ':');
		int text = blanks(hasColon ? behind + 1 : behind);
		int second = number(text);
		hasPid = behind > pid && (pid == at || is(text, '(')) || second > text && is(second, ':');
		message = blanks(second);
		if (hasPid || hasColon && behind == at) {
			program = ALIASES.getOrDefault(program, program);
			return true;
		}
		// Corosync's own log may have no blank between its name and the severity.
		Severity joined = program.startsWith(COROSYNC) ? Severity.of(line, name + COROSYNC.length(), at) : null;
		if (joined != null) {
			severity = joined;
			program = COROSYNC;
		}
		// In a sentence, such as "starting corosync now", a daemon's name follows another word.
		return LogReader.DAEMONS.contains(program) && (host == null || isKnownHost(host) || isSubsystem(message)
				|| level(message, word(message)) != null) || behind > pid && EventRules.ours().knows(program);
	}

	/** For an agent's line, from behind its prefix. */
	void readMessage(int from, int to) {
		tagLength = 0;
		isPacemaker = false;
		severity = null;
		message = from;
		end = to;
		readMessage();
	}

	/** Goes behind {@code (file.c:123) error: function: }, of which any part may be missing. */
	private void readMessage() {
		int at = is(message, '(') ? blanks(closing(message)) : message;
		int to = word(at, MAX_SEVERITY_BYTES);
		// A bare word is a severity only where it is padded, or stands before corosync's subsystem.
		if (to > at && (line[to - 1] == ':' || line[at] == '<' || line[at] == '[' || is(to + 1, ' ')
				|| is(to + 1, '['))) {
			Severity level = level(at, to);
			severity = level == null ? severity : level;
			message = level == null ? message : blanks(to);
		}
		if (isPacemaker) {
			skipFunction();
		}
	}

	/** Pacemaker 1.1 writes it before a message. A plain word and a colon may be the message's own. */
	private void skipFunction() {
		int at = message;
		boolean isCode = false;
		for (; at < end && (isLetter(at) || isDigit(at) || line[at] == '_'); at++) {
			isCode |= line[at] == '_' || isOldPacemaker && at > message && line[at] < 'a' && line[at - 1] >= 'a';
		}
		if (is(at, ':') && (is(at + 1, '\t') || is(at + 1, ' ')
				&& (isCode || is(at + 2, '\t') || words.text(line, message, at).equals("main")))) {
			message = blanks(at + 1);
		}
	}

	/** {@code error}, {@code error:}, {@code [WARN]} or {@code <daemon.err>}; null for any other word. */
	private Severity level(int from, int to) {
		int first = is(from, '<') || is(from, '[') ? from + 1 : from;
		int behind = to > first && line[to - 1] == ':' ? to - 1 : to;
		behind -= behind > first && (line[behind - 1] == '>' || line[behind - 1] == ']') ? 1 : 0;
		int dot = last('.', first, behind);
		Severity level = Severity.of(line, Math.max(first, dot + 1), behind);
		// A host's name may end in ".info".
		return level == null || dot < 0 || FACILITY.matcher(words.text(line, first, dot)).matches() ? level : null;
	}

	/** People often cut "kernel:" off DRBD's lines. */
	private boolean isOfDrbd(int at) {
		return (is(at, 'd') && is(at + 1, 'r') || is(at, 'b') && is(at + 1, 'l')) && DRBD
				.matcher(new String(line, at, Math.min(end - at, MAX_TAG_BYTES), StandardCharsets.UTF_8)).lookingAt();
	}

	/** Corosync pads the name to six characters, and openais to five. */
	private boolean isSubsystem(int at) {
		return is(at, '[') && (is(at + 6, ']') || is(at + 7, ']') || is(at + 5, ']'))
				&& SUBSYSTEM.matcher(words.text(line, at + 1, at + 6)).matches();
	}

	/** A host's name or address. */
	private boolean isName(int from, int to) {
		boolean hasLetter = false;
		int dots = 0;
		for (int at = from; at < to; at++) {
			if (!isLetter(at) && !isDigit(at) && ".-_:/".indexOf(line[at]) < 0) {
				return false;
			}
			hasLetter |= isLetter(at);
			dots += line[at] == '.' ? 1 : 0;
		}
		return (hasLetter || dots == 3) && !ZONES.contains(words.text(line, from, to));
	}

	/** Behind a process id in brackets, also a masked one, and the seconds since the boot that kernels write. */
	private int number(int from) {
		if (!is(from, '[')) {
			return from;
		}
		int at = from + 1;
		while (isDigit(at) || is(at, '.') || is(at, ' ') || is(at, 'x') || is(at, 'X') || is(at, '*')) {
			at++;
		}
		return is(at, ']') ? at + 1 : from;
	}

	/** Behind the closing parenthesis, or as far as one is looked for. */
	private int closing(int from) {
		int at = from + 1;
		while (at < end && at < from + MAX_TAG_BYTES && line[at - 1] != ')') {
			at++;
		}
		return at;
	}

	private int last(char wanted, int from, int to) {
		int at = to - 1;
		while (at >= from && line[at] != wanted) {
			at--;
		}
		return at < from ? -1 : at;
	}

	private int blanks(int from) {
		int at = from;
		while (at < end && (line[at] == ' ' || line[at] == '\t')) {
			at++;
		}
		return at;
	}

	private int word(int from) {
		return word(from, 2 * MAX_TAG_BYTES);
	}

	private int word(int from, int longest) {
		int at = from;
		int limit = Math.min(end, from + longest);
		while (at < limit && line[at] != ' ' && line[at] != '\t') {
			at++;
		}
		return at;
	}

	private boolean is(int at, char wanted) {
		return at < end && line[at] == wanted;
	}

	private boolean isDigit(int at) {
		return at < end && line[at] >= '0' && line[at] <= '9';
	}

	private boolean isLetter(int at) {
		return (line[at] | 0x20) >= 'a' && (line[at] | 0x20) <= 'z';
	}
}
