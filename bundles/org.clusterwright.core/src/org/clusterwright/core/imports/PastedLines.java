package org.clusterwright.core.imports;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the lines that a terminal, a pager or a web page puts around a file. */
final class PastedLines {
	/** {@code [root@a ~]#}, {@code root@a:~#}, {@code a:/etc #}, {@code root@a ~ %} and {@code bash-4.2$}. */
	private static final Pattern PROMPT = Pattern.compile("(?:\\([\\w.-]{1,40}\\) )?(?:"
			+ "\\[[\\w.-]{1,40}@(?<a>[\\w.-]{1,80})(?:[ :][^\\]]{0,200})?\\] ?[#$]"
			+ "|[\\w.-]{1,40}@(?<b>[\\w.-]{1,80})(?:[: ] ?[~/][^#$%]{0,200}| \\S{1,80} | ?)[#$%]"
			+ "|(?<c>[\\w.-]{1,80}):(?:~[^\\s#$]{0,200} ?|/[^\\s#$]{0,200} ?)[#$]"
			+ "|-?(?:ba)?sh-[0-9.]{1,8}[#$]|crm\\(live[^)]{0,80}\\)[a-z]{0,20}#)(?:\\h++(?<command>.*+))?");
	private static final String VIEWERS = "(?:sudo )?(?:(?:cat|less|more) [\\w./*-]++|cibadmin -.*+|drbdadm dump.*+"
			+ "|pcs (?:config|cluster (?:cib|corosync))(?: show)?(?: --\\S++)*+|crm conf(?:igure)? show(?: xml)?)";
	/** Only with a command: by itself, {@code #} starts a comment. */
	private static final Pattern BARE_PROMPT = Pattern.compile("(?:[\\w.-]{1,80})?[#$] ?(?<command>" + VIEWERS + ")");
	private static final Pattern CLUSTER_COMMAND = Pattern.compile("(?:sudo )?(?:pcs|crm)(?:\\h.*+)?");
	private static final Pattern READ_ONLY = Pattern.compile("(?:sudo )?(?:pcs|crm)(?: -f \\S++| -\\S++)*+"
			+ "(?: (?:resource|stonith|constraint|property|cluster|quorum|node|tag|alert|conf|configure)"
			+ "(?: (?:location|order|colocation|ticket|level|defaults|op defaults))?)?"
			+ "(?: (?:show|config|list|status|describe|verify|cib|corosync)(?: [^;&]*+)?)?(?: --\\S++)*+");
	private static final Pattern CRM_READ_ONLY = Pattern.compile("(?:conf(?:igure)? )?show.*+|status|quit|exit|bye|");
	private static final Pattern SHOWN_FILE = Pattern.compile(
			"(?:sudo )?(?:cat|less|more|e?grep .{1,80}) ([\\w./-]++)(?: ?\\|.*+)?");
	private static final Pattern HEADING = Pattern.compile("==> (\\S++) <==");
	private static final Pattern FENCE = Pattern.compile("(?i)(?:```++|~~~++) ?[\\w+-]*+|\\[/?code(?:=\\w++)?\\]"
			+ "|(?:</?(?:pre|code)>){1,2}|\\{(?:code(?::\\w++)?|noformat)\\}");
	private static final Pattern PAGER = Pattern.compile("~|:|\\.\\.\\.skipping\\.\\.\\.|(?:\\S++ )?\\(END\\)"
			+ "|(?:\\S++ )?lines \\d++-\\d++(?:/\\d++)?(?: \\(END\\)| \\d++%)?"
			+ "|\"\\S++\" (?:\\[\\w++\\] )?\\d++L, \\d++[BC]"
			+ "|\\[sudo\\] password for \\S++|Last login: .*+|Connection to \\S++ closed\\.");

	/** A line that is followed by another file, or by the output of another command. */
	record Boundary(Optional<String> host, Optional<String> path) {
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
			return Optional.of(new Boundary(host, group(prompt, "command").flatMap(PastedLines::shownFile)));
		}
		Matcher bare = BARE_PROMPT.matcher(line);
		if (bare.matches()) {
			return Optional.of(new Boundary(Optional.empty(), shownFile(bare.group("command"))));
		}
		Matcher heading = HEADING.matcher(line);
		return heading.matches() ? Optional.of(new Boundary(Optional.empty(), Optional.of(heading.group(1))))
				: Optional.of(new Boundary(Optional.empty(), Optional.empty())).filter(empty -> line.equals("$"));
	}

	/** Whether a prompt is followed by a pcs or crm command that changes something: such a line is configuration. */
	static boolean configures(String line) {
		if (!hasPromptSign(line) && !line.startsWith("crm(")) {
			return false;
		}
		Matcher prompt = PROMPT.matcher(line);
		String command = prompt.matches() ? group(prompt, "command").orElse("")
				: line.startsWith("$ ") ? line.substring(2) : "";
		if (line.startsWith("crm(")) {
			return !CRM_READ_ONLY.matcher(command).matches();
		}
		return CLUSTER_COMMAND.matcher(command).matches() && !READ_ONLY.matcher(command).matches();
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
	private static boolean hasPromptSign(String line) {
		return line.indexOf('#') >= 0 || line.indexOf('$') >= 0 || line.indexOf('%') >= 0;
	}
}
