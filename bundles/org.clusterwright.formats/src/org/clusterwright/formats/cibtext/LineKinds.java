package org.clusterwright.formats.cibtext;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells from its start what a line is. */
final class LineKinds {
	/** {@code [root@a ~]#}, {@code root@a:~#}, {@code a:/etc #}, {@code a#}, {@code bash-4.2$} and {@code $}. */
	private static final Pattern PROMPT = Pattern.compile("\\h*+(?:\\[?\\d\\d:\\d\\d(?::\\d\\d)?\\]? )?"
			+ "(?:\\([\\w.-]{1,40}\\) )?(?:\\[[^\\]]{1,200}\\] ?[#$]"
			+ "|[\\w.-]{1,40}@[\\w.-]{1,80}(?:[: ] ?[~/][^#$%]{0,200}| \\S{1,80} | ?)[#$%>]"
			+ "|[\\w.-]{1,80}(?::[~/][^\\s#$]{0,200} ?| ~ | (?=# (?:pcs|crm) ))?[#$]|[$%])(?:\\h++|$|(?=pcs |crm ))");
	private static final Pattern CRM_PROMPT = Pattern.compile("\\h*+crm\\([^()]{1,80}\\) ?([a-z]*+)[a-z ]*+#\\h*+");
	/** A root prompt, or a command that is commented out. */
	private static final Pattern HASH = Pattern.compile("\\h*+#\\h?(?=(?:sudo )?(?:pcs|crm) )");
	/** The number that the shell's history puts in front. */
	private static final Pattern HISTORY = Pattern.compile("\\h*+[0-9]{1,6}\\h++(?:[0-9/-]{8,10} [0-9:]{8} )?");
	private static final Pattern COMMAND = Pattern.compile("(?:[^#]{0,200}?(?:&&|\\|\\||;) *+(?:do |then )?)?"
			+ "(?:sudo (?:-\\w++ )*+)?(?:(?:/usr)?/s?bin/)?(?:(?:pcs|\\$\\{?(?i:pcs)\\w*+\\}?)\\h++(?:-|\\\\"
			+ "|(?:resource|stonith"
			+ "|constraint|property|cluster|host|node|tag|alert|acl|quorum)\\b)|crm\\h++(?:-|<|(?:conf\\w*+|resource"
			+ "|node)\\b)).*+");
	private static final String ID = " ++[\\w.-]++ ++";
	private static final Pattern STATEMENT = Pattern.compile("(?:configure )?(?:"
			+ "(?:primitive|rsc_template)" + ID + "(?:[\\w@-]++:\\S.*+|\\\\|[\\w@-]++(?: ++(?:\\\\|params|op|meta"
			+ "|\\S+=).*+)?)"
			+ "|node ++(?:\\$id=\\S++|[0-9a-f-]++:) ++[\\w.:-]++(?: ++(?:\\\\|attributes|utilization|description).*+)?"
			+ "|(?:colocation|order|rsc_ticket)" + ID + "[+-]?\\w++: .*+"
			+ "|location" + ID + "\\S++ ++(?:\\\\|rule .*+|(?:\\S+=\\S++ )*+[+-]?\\w++: .*+)"
			+ "|(?:property|rsc_defaults|op_defaults) ++(?:[\\w-]++: *+\\\\|(?:[\\w-]++: ++)?[$\\w-]++=.*+))");
	private static final Pattern CRM_WORD = Pattern.compile("(?:primitive|rsc_template|group|clone|ms|master|bundle"
			+ "|monitor|location|coll?ocation|order|rsc_ticket|node|property|rsc_defaults|op_defaults"
			+ "|fencing[_-]topology"
			+ "|tag|alert|role|acl_target|acl_group|xml|delete|rename|modgroup|edit|load|erase|configure|resource|cib"
			+ "|commit|verify|show|end|up|quit|bye)(?:\\h.*+)?");
	private static final Pattern CRM_CONTINUATION = Pattern.compile(
			"\\h*+(?:params|op|meta|utilization|operations|op_params|op_meta|rule|attributes)\\h.*+"
			+ "|\\h*+[a-z][\\w-]*+=.*+");
	private static final Pattern KEYWORD = Pattern
			.compile("(?:--\\w++|-?INFINITY|clone|promotable|master|with|then|set|op|meta)\\b.*+");
	private static final Pattern ONLY_PRINTS = Pattern.compile(".* (?:status|cib|corosync|show|config|xml|--full)");
	private static final Pattern ONLY_IN_LISTINGS = Pattern
			.compile(".*(?:=|Constraints:|Cluster [NP]|Fencing|Meta Attrs|Node Attributes).*+");
	private static final int LONGEST_LOOKED_AT = 2000;

	private LineKinds() {
	}

	private static Optional<MatchResult> start(Pattern pattern, String line) {
		Matcher matcher = pattern.matcher(line);
		return matcher.lookingAt() ? Optional.of(matcher) : Optional.empty();
	}

	private static boolean matches(Pattern pattern, String line) {
		return pattern.matcher(line.substring(0, Math.min(line.length(), LONGEST_LOOKED_AT)).strip()).matches();
	}

	/** The length of the shell's prompt at the start of a line, or 0. */
	static int prompt(String line, boolean hashIsPrompt) {
		return start(PROMPT, line).or(() -> start(HASH, line).filter(_ -> hashIsPrompt))
				.or(() -> start(HISTORY, line).filter(number -> isCommand(line.substring(number.end()))))
				.map(MatchResult::end).orElse(0);
	}

	/** A prompt that is neither a lone {@code #} nor a number of the history. */
	static Optional<MatchResult> shellPrompt(String line) {
		return start(PROMPT, line);
	}

	/** Group 1 is the level, such as {@code configure}. */
	static Optional<MatchResult> crmPrompt(String line) {
		return start(CRM_PROMPT, line);
	}

	/** Whether a line without a prompt runs pcs or crm. */
	static boolean isCommand(String line) {
		return (line.contains("crm") || line.contains("pcs") || line.contains("PCS")) && matches(COMMAND, line);
	}

	/** Whether a line can hardly be anything but a statement of crmsh. */
	static boolean isStatement(String line) {
		return matches(STATEMENT, line);
	}

	static boolean startsWithCrmWord(String line) {
		return matches(CRM_WORD, line);
	}

	/** Whether a line belongs to the statement above, even if the backslash between them was lost. */
	static boolean continuesStatement(String line) {
		return matches(CRM_CONTINUATION, line);
	}

	/** Whether a line after a command may be more of its words, rather than its output. */
	static boolean mayContinueCommand(String line) {
		return line.contains("=") || matches(KEYWORD, line);
	}

	static boolean startsListing(String line) {
		return matches(PcsListing.START, line);
	}

	/** Whether a line shows that its file is a text of pcs or crmsh. A command that only prints a file does not. */
	static boolean isTypical(String line, boolean hashIsPrompt) {
		return isCommand(line.substring(prompt(line, hashIsPrompt))) && !matches(ONLY_PRINTS, line)
				|| isStatement(line.substring(crmPrompt(line).map(MatchResult::end).orElse(0)))
				|| startsListing(line) && matches(ONLY_IN_LISTINGS, line);
	}

	/** A command with any prompt or none, or a statement. */
	static boolean startsCommand(String line) {
		return isCommand(line.substring(prompt(line, true))) || crmPrompt(line).isPresent() || isStatement(line);
	}
}
