package org.clusterwright.core.imports;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the lines that a terminal, a pager or a web page puts around a file. */
final class PastedLines {
	/** {@code [root@a ~]#}, {@code root@a:~#}, {@code a:/etc #}, {@code root@a ~ %} and {@code bash-4.2$}. */
	private static final Pattern PROMPT = Pattern.compile("(?:\\[?\\d\\d:\\d\\d(?::\\d\\d)?\\]? )?"
			+ "(?:\\([\\w.-]{1,40}\\) )?(?:"
			+ "\\[[\\w.-]{1,40}@(?<a>[\\w.-]{1,80})(?:[ :][^\\]]{0,200})?\\] ?[#$]"
			+ "|[\\w.-]{1,40}@(?<b>[\\w.-]{1,80})(?:[: ] ?[~/][^#$%]{0,200}| \\S{1,80} | ?)[#$%]"
			+ "|(?<c>[\\w.-]{1,80}):(?:~[^\\s#$]{0,200} ?|/[^\\s#$]{0,200} ?)[#$]"
			+ "|-?(?:ba)?sh-[0-9.]{1,8}[#$]|crm\\(live[^)]{0,80}\\)[a-z]{0,20}#)(?:\\h++(?<command>.*+))?");
	private static final String VIEWERS = "(?:sudo )?(?:(?:cat|less|more) [\\w./*-]++|cibadmin -.*+|drbdadm dump.*+"
			+ "|sbd (?:-d \\S++ )++dump"
			+ "|pcs (?:config|cluster (?:cib|corosync))(?: show)?(?: --\\S++)*+|crm conf(?:igure)? show(?: xml)?)";
	/** Only with a command: by itself, {@code #} starts a comment. */
	private static final Pattern BARE_PROMPT = Pattern.compile("(?:[\\w.-]{1,80})?[#$] ?(?<command>" + VIEWERS + ")");
	private static final Pattern SHOWN_FILE = Pattern.compile(
			"(?:sudo )?(?:cat|less|more|e?grep .{1,80}) ([\\w./-]++)(?: ?\\|.*+)?");
	private static final Pattern HEADING = Pattern.compile("==> (\\S++) <==");
	private static final Pattern FENCE = Pattern.compile("(?i)(?:```++|~~~++) ?[\\w+-]*+|\\[/?code(?:=\\w++)?\\]"
			+ "|(?:</?(?:pre|code)>){1,2}|\\{(?:code(?::\\w++)?|noformat)\\}");
	private static final Pattern PAGER = Pattern.compile("~|:|\\.\\.\\.skipping\\.\\.\\.|(?:\\S++ )?\\(END\\)"
			+ "|(?:\\S++ )?lines \\d++-\\d++(?:/\\d++)?(?: \\(END\\)| \\d++%)?"
			+ "|\"\\S++\" (?:\\[\\w++\\] )?\\d++L, \\d++[BC]"
			+ "|\\[sudo\\] password for \\S++|Last login: .*+|Connection to \\S++ closed\\.");

	/**
	 * A line that is followed by another file, or by the output of another command.
	 *
	 * @param command what was typed, if anything; the prompt of crmsh counts as a part of it
	 */
	record Boundary(Optional<String> host, Optional<String> path, String command) {
		static final Boundary UNNAMED = new Boundary(Optional.empty(), Optional.empty(), "");

		static Boundary of(Optional<String> host, String command) {
			return new Boundary(host, shownFile(command), command);
		}
	}

	private PastedLines() {
	}

	/** A prompt, or the heading that head and tail print above each file. The line is stripped. */
	static Optional<Boundary> boundary(String line) {
		if (!hasPromptSign(line) && !line.startsWith("==>")) {
			return Optional.empty();
		}
		Matcher prompt = PROMPT.matcher(line);
		if (prompt.matches()) {
			Optional<String> host = group(prompt, "a").or(() -> group(prompt, "b")).or(() -> group(prompt, "c"));
			String command = line.startsWith("crm(") ? line : group(prompt, "command").orElse("");
			return Optional.of(Boundary.of(host, command));
		}
		Matcher bare = BARE_PROMPT.matcher(line);
		if (bare.matches()) {
			return Optional.of(Boundary.of(Optional.empty(), bare.group("command")));
		}
		Matcher heading = HEADING.matcher(line);
		return heading.matches() ? Optional.of(new Boundary(Optional.empty(), Optional.of(heading.group(1)), ""))
				: Optional.of(Boundary.UNNAMED).filter(_ -> line.equals("$"));
	}

	/** Whether a command is one that people run to show a file of the cluster. */
	static boolean isViewer(String command) {
		return BARE_PROMPT.matcher("$" + command).matches();
	}

	static boolean isFence(String line) {
		return FENCE.matcher(line).matches();
	}

	/** What a pager, an editor or a login prints. */
	static boolean isTerminalText(String line) {
		return PAGER.matcher(line).matches();
	}

	private static Optional<String> shownFile(String command) {
		Matcher shown = SHOWN_FILE.matcher(command);
		return shown.matches() ? Optional.of(shown.group(1)) : Optional.empty();
	}

	private static Optional<String> group(Matcher matcher, String name) {
		return Optional.ofNullable(matcher.group(name));
	}

	/** Every prompt has one. Most lines have none, and are spared the patterns. */
	static boolean hasPromptSign(String line) {
		return line.indexOf('#') >= 0 || line.indexOf('$') >= 0 || line.indexOf('%') >= 0;
	}
}
