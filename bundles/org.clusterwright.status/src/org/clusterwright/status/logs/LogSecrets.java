package org.clusterwright.status.logs;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder;

/** Hides passwords and keys that programs log, as fence agents do with their options, before a log is given to others. */
public final class LogSecrets {
	public static final String HIDDEN = "*****";
	private static final String VALUE = "(\"[^\"]*\"|'[^']*'|[^\\s,;&\"'<>]+)";
	private static final String NAME = "(?<![\\w.-])(?<name>[\\w.-]{3,240}+)";
	private static final String NAMED_VALUE = "(?<value>" + VALUE + ")";
	/** The value is hidden if the name is that of a password. */
	private static final List<Pattern> NAMED = List.of(
			// passwd="x", --password=x, "secret": "x", SOME_SECRET_KEY=x
			Pattern.compile(NAME + "(?=\"?\\s{0,3}[=:]\\s{0,3}" + NAMED_VALUE + ")"),
			// The nvpairs of a CIB
			Pattern.compile("name=\"" + NAME + "\"\\s{1,3}value=" + NAMED_VALUE),
			Pattern.compile("value=" + NAMED_VALUE + "\\s{1,3}name=\"" + NAME),
			// Changes to them, as Pacemaker logs them and as they are typed
			Pattern.compile("nvpair\\[@id='" + NAME + "'].{0,300}?@value=(?<value>.+)"),
			Pattern.compile("\\bcrm_(?:resource|attribute)\\b(?=.{0,500}?\\s(?:--set-parameter|--name|-[pn])[ =]?[\"']?"
					+ "(?<name>[\\w.-]++)).{0,500}?\\s(?:--parameter-value|--update|-v)[ =]" + NAMED_VALUE));
	/** A password's name and the next word, as in "set passwd x". */
	private static final Pattern WORD_AFTER_NAME = Pattern.compile("(?i)(?<![\\w./-])(?<name>[\\w.-]{0,60}?"
			+ "(?:pas+w(?:or)?d|passphrase|[_-](?:pass|pw|secret|token)|requirepass|masterauth|community|api[_-]?key))"
			+ " ++(?![\\w-]++=\"|[-/(\\[<{|=:@$*\u2026])(?=(?<value>\"[^\"]++\"|'[^']++'|\\S++))");
	/** In a command line, that word is always the value. In a sentence, a plain word may be just the next one. */
	private static final Pattern COMMAND_LINE = Pattern.compile("COMMAND=|\\bCMD\\b|(?i:\\bset) ");
	private static final Pattern PLAIN_WORD = Pattern
			.compile("(?:[A-Z]?[a-z]++(?:['-][a-z]++)*+|[A-Z]++|[0-9]{1,3})?[.,;:!?)\"']*+");
	private static final Set<String> JOINING_WORDS = Set.of("for", "of", "to", "in", "on", "and", "or", "with", "is");
	private static final Pattern SURE_NAME = Pattern.compile("(?i).*(?:pas+w(?:or)?d|passphrase|requirepass|masterauth)");
	/**
	 * What follows such a name in a sentence, and is no password: the small words of English, and then those in the
	 * messages of OpenSSH, sudo, PAM, shadow, systemd, PostgreSQL, MariaDB, Redis, Apache, nginx and the agents.
	 */
	private static final Set<String> ORDINARY_WORDS = Set.of("""
			a after again already also an and anywhere are as at be because been before but by can can't cannot could
			did didn't do does doesn't even everywhere for from had has have here if in instead into is isn't it itself
			may must no nor not now of on once only or out should since so such than that the then there this to too
			under unless until via was wasn't were what whatever when where wherever which while will with without
			would yes you
			accepted age aged agent aging algorithm assigned attempt attempts auth authentication becomes called change
			changed changes changing check cleared comes configured contains correct data database db defaults denied
			differs empty encryption ends entered entry error exec expiration expire expired expires expiry expression
			failed fails failure field file files first format found gets given gives hash immediately inactive include
			incorrect information invalid length locked login longer message minlen mismatch missing mode need needed
			needs obtained option optional packet pair parameter parameters passing placeholders policy prompt prompting
			prompts provided query received rejected request requests required requisite reset response retrieved
			returned script scripts set shows specified stands status stays string substack successfully sufficient
			supplied timeout truncated unchanged updated usage use used using validation verification warning written
			""".strip().split("\\s+"));
	/** What each finds first stays, what it finds second is hidden. */
	private static final List<Pattern> PATTERNS = List.of(
			// Password x as an option, or said in words
			Pattern.compile("(?i)(--?(?:password|passwd|passphrase|secret|community)[ =])" + VALUE),
			// The iSCSITarget agent logs what targetcli says, which escapes nothing between its quotes.
			Pattern.compile("(?i)(password is )(now .*)"),
			Pattern.compile("(?i)((?:password|passphrase) (?:is|was) (?!(?:given|required|empty)[.,;)]*+(?!\\S))|auth[-_]key |identified by )" + VALUE),
			Pattern.compile("(?i)(\\becho )" + VALUE + "(?=\\s{0,3}\\|\\s{0,3}(?:ch)?passwd)"),
			// fence_ipmilan -a 10.0.0.1 -l admin -p x, ipmitool -P x
			Pattern.compile("((?:fence_\\w+|ipmitool|snmp\\w+)\\b[^|]*?\\s-[pPAX] ?)" + VALUE),
			Pattern.compile("((?:\\bpcs|\\bsshpass|\\bmysql\\w*)\\b[^|]*?\\s-p ?)" + VALUE),
			// Pacemaker's local secrets, whatever the parameter is called
			Pattern.compile("(\\bcibsecret\\b.{0,20}? set \\S++ \\S++ |\\bresource secret \\S++ set \\S++ )(.+)"),
			// Cookies, sessions and tickets let their holder in, as HTTP headers and in the answers of an API.
			Pattern.compile("(?i)(\\b(?:cookie|authorization)[\"']?: ?+)(?!\\*{5}$|(?:basic|bearer) \\*{5})(.+)"),
			Pattern.compile("(?i)((?:sess(?:ion)?[_-]?(?:id|key)|\\bx-[a-z-]{0,30}session[a-z-]{0,30}|authcookie"
					+ "|[\"']ticket(?=[\"']))[\"']?(?: ?: ?|=))" + VALUE),
			Pattern.compile("(\\bP(?:VE|BS|MG):)(\\S++)"),
			// systemd quotes a value that has lost its name.
			Pattern.compile("(environment assignment, ignoring: )(.+)"),
			// As in /etc/shadow
			Pattern.compile("(\\$[0-9a-z]{1,3}\\$)([./\\w=,$-]{8,})"));
	private static final Pattern CHANCE = Pattern
			.compile("(?i)identified by|assignment, ignoring|cookie|sess(?:ion|id)|ticket|P(?:VE|BS|MG):|mariadb|ldap"
					+ "|mongo|-cli|sqlcmd|mosquitto"
					+ "|:\\S{1,200}@|%| -[AXu]|curl|fence_|ipmitool|snmp|authorization|mysql|\\bpcs|\\$");
	private static final Pattern KEY_BEGIN = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY");
	private static final Pattern KEY_END = Pattern.compile("-----END [A-Z ]*PRIVATE KEY");
	/** What follows a name in "DB_PASSWORD: unbound variable", and in "missing secret: DB_PASSWORD". */
	private static final Pattern NO_VALUE = Pattern.compile(": (?:unbound variable|parameter (?:null or )?not set"
			// MariaDB says "(using password: YES)".
			+ "|(?:YES|NO)\\)|(?:is )?not (?:set|defined)\\b|[\"']?(?<variable>[A-Z]++(?:_[A-Z]++)++)[\"']?(?!\\S))");
	private static final String OWN_OPTION = "--secrets ";
	private static final int LONGEST_KEY = 200;

	/** So many lines of a private key may still follow. */
	private int key;

	/** Whether the next line of one log belongs to a private key. Only the lines before it can tell. */
	public boolean isOfKey(String line) {
		if (key == 0 && !(line.contains("PRIVATE KEY") && KEY_BEGIN.matcher(line).find())) {
			return false;
		}
		key = KEY_END.matcher(line).find() ? 0 : key == 0 ? LONGEST_KEY : key - 1;
		return true;
	}

	/** The next line of one log, without its secrets. */
	public String hide(String line) {
		if (isOfKey(line)) {
			return HIDDEN;
		}
		if (!Secrets.mayNamePassword(line) && !CHANCE.matcher(line).find()) {
			return line;
		}
		// Our own option --secrets names a file.
		String hidden = PasswordFinder.replaced(line, PasswordFinder.inValue("", line).stream()
				.filter(found -> !line.startsWith(OWN_OPTION, found.start() - OWN_OPTION.length())).toList(), found -> HIDDEN);
		for (Pattern pattern : NAMED) {
			hidden = hideNamed(pattern, hidden);
		}
		for (Pattern pattern : PATTERNS) {
			hidden = pattern.matcher(hidden).replaceAll(m -> Matcher.quoteReplacement(m.group(1) + HIDDEN));
		}
		return hideWordsAfterNames(hidden);
	}

	private static String hideWordsAfterNames(String line) {
		Matcher command = COMMAND_LINE.matcher(line);
		int commandStart = command.find() ? command.start() : line.length();
		StringBuilder hidden = new StringBuilder();
		int done = 0;
		for (Matcher m = WORD_AFTER_NAME.matcher(line); m.find();) {
			String word = m.group("value");
			boolean isValue = m.start() > commandStart ? !JOINING_WORDS.contains(word)
					: !continuesSentence(m.group("name"), word);
			if (m.start("value") >= done && isValue && !word.contains(HIDDEN) && !word.contains(Secrets.MARK)
					&& !word.equals("secret") && Secrets.isPassword(m.group("name"), word)) {
				hidden.append(line, done, m.start("value")).append(HIDDEN);
				done = m.end("value");
			}
		}
		return hidden.append(line, done, line.length()).toString();
	}

	private static boolean continuesSentence(String name, String word) {
		if (!PLAIN_WORD.matcher(word).matches()) {
			return false;
		}
		String letters = word.replaceFirst("[0-9.,;:!?)\"']*+$", "").toLowerCase(Locale.ROOT);
		// The program passwd takes the name of an account.
		return letters.isEmpty() || ORDINARY_WORDS.contains(letters) || !SURE_NAME.matcher(name).matches()
				|| name.equals("passwd") && letters.equals("hacluster");
	}

	/** Whether the words after a password's name, which ends at that index, only say that a variable is missing. */
	public static boolean tellsOfVariable(String text, int nameEnd) {
		Matcher words = NO_VALUE.matcher(text).region(nameEnd, text.length());
		return words.lookingAt() && (words.group("variable") == null || Secrets.mayBePassword(words.group("variable")));
	}

	private static String hideNamed(Pattern pattern, String line) {
		StringBuilder hidden = new StringBuilder();
		int done = 0;
		for (Matcher m = pattern.matcher(line); m.find();) {
			// As in "/etc/corosync/authkey: No such file".
			boolean isPath = line.startsWith("/", m.start("name") - 1) && line.startsWith(": ", m.end("name"));
			if (m.start() >= done && !isPath && !tellsOfVariable(line, m.end("name"))
					&& Secrets.isPassword(m.group("name"), m.group("value").replace("\"", ""))) {
				hidden.append(line, done, m.start("value")).append(HIDDEN);
				done = m.end("value");
			}
		}
		return hidden.append(line, done, line.length()).toString();
	}
}
