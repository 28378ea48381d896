package org.clusterwright.core.logs;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides passwords and keys that programs log, as fence agents do with their options, before a log is given to others. */
public final class LogSecrets {
	public static final String HIDDEN = "*****";
	private static final String VALUE = "(\"[^\"]*\"|'[^']*'|[^\\s,;&\"'<>]+)";
	/** What each finds first stays, what it finds second is hidden. */
	private static final List<Pattern> PATTERNS = List.of(
			// passwd="x", --password=x, "secret": "x", SOME_SECRET_KEY=x
			Pattern.compile("(?i)((?:[\\w-]{0,40}(?:pass(?:word|wd|phrase|_?key)|secret|api[-_]?key|auth[-_]?key|private[-_]?key)[\\w-]{0,40}|pass|community|psk)\"?\\s{0,3}[=:]\\s{0,3})" + VALUE),
			// The nvpairs of a CIB
			Pattern.compile("(?i)(name=\"[^\"]{0,40}(?:pass|secret|community|token|auth_?key)[^\"]{0,40}\"\\s{1,3}value=)" + VALUE),
			Pattern.compile("(?i)(value=)" + VALUE + "(?=\\s{1,3}name=\"[^\"]{0,40}(?:pass|secret|community|token|auth_?key))"),
			// Changes to them, as Pacemaker logs them and as they are typed
			Pattern.compile("(?i)(nvpair\\[@id='[^']{0,200}(?:pass|secret|community|token|auth_?key)[^']{0,40}'].{0,300}?@value=)(.+)"),
			Pattern.compile("(?i)(\\bcrm_(?:resource|attribute)\\b(?=.{0,500}?(?:pass|secret|community)).{0,500}?\\s(?:--parameter-value|--update|-v)[ =])" + VALUE),
			// Password x as an option, or said in words
			Pattern.compile("(?i)(--?(?:password|passwd|passphrase|secret|community)[ =])" + VALUE),
			Pattern.compile("(?i)((?:password|passphrase) (?:is|was) |auth[-_]key )" + VALUE),
			Pattern.compile("(?i)(\\becho )" + VALUE + "(?=\\s{0,3}\\|\\s{0,3}(?:ch)?passwd)"),
			// fence_ipmilan -a 10.0.0.1 -l admin -p x, ipmitool -P x
			Pattern.compile("((?:fence_\\w+|ipmitool|snmp\\w+)\\b[^|]*?\\s-[pPAX] ?)" + VALUE),
			Pattern.compile("((?:\\bpcs|\\bsshpass|\\bmysql\\w*)\\b[^|]*?\\s-p ?)" + VALUE),
			Pattern.compile("(\\w{2,20}://[^\\s:/@]{1,100}:)([^\\s/@]{1,200})(?=@)"),
			// As in /etc/shadow
			Pattern.compile("(\\$[0-9a-z]{1,3}\\$)([./\\w=,$-]{8,})"),
			Pattern.compile("(?i)(authorization\"?[=:] ?(?:bearer |basic ))(\\S+)"),
			// Corosync's token is a time
			Pattern.compile("(?i)(token\"?\\s?[=:]\\s?)(?!\"?\\d+\\b)" + VALUE));
	private static final Pattern CHANCE = Pattern.compile("(?i)pass|secret|key|psk|community|://|fence_|ipmitool|snmp|token|authorization|mysql|\\bpcs|\\$");
	private static final Pattern KEY_BEGIN = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY");
	private static final Pattern KEY_END = Pattern.compile("-----END [A-Z ]*PRIVATE KEY");
	private static final int LONGEST_KEY = 200;

	/** So many lines of a private key may still follow. */
	private int key;

	/** The next line of one log, without its secrets. */
	public String hide(String line) {
		if (key > 0) {
			key = KEY_END.matcher(line).find() ? 0 : key - 1;
			return HIDDEN;
		}
		if (KEY_BEGIN.matcher(line).find()) {
			key = KEY_END.matcher(line).find() ? 0 : LONGEST_KEY;
			return HIDDEN;
		}
		if (!CHANCE.matcher(line).find()) {
			return line;
		}
		String hidden = line;
		for (Pattern pattern : PATTERNS) {
			hidden = pattern.matcher(hidden).replaceAll(m -> Matcher.quoteReplacement(m.group(1) + HIDDEN));
		}
		return hidden;
	}
}
