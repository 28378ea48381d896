package org.clusterwright.model.secrets;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder.Found;

/** Tells which of the values that a mask would hide in a file are passwords beyond mere doubt. */
final class PasswordValues {
	/** The names that end in a password's word. "password_encryption" and "PASS_MAX_DAYS" only speak of one. */
	private static final Pattern SURE_NAME = Pattern.compile("(?i)(?:pas+w(?:or)?d|passphrase|passcode|ps?wd?|psk"
			+ "|(?<!proxy_|cgi_|wsgi_|grpc_|memcached_|first_)pass|authtok|sst[_-]auth"
			+ "|secret|community|masterauth|token|erlang.cookie|(?:api|auth|private|secret|access|pass|app|license"
			+ "|encryption|master|signing)[_-]?key|secret_key_base|secretid)(?:[_.-]?[0-9]++|_hash|_in)?$");
	/** The names of switches, links and labels. */
	private static final Pattern ABOUT_ONE = Pattern.compile("(?i)(?<![a-z])(?:forgot|reset|change|confirm|show|hide"
			+ "|enter|wrong|invalid|lost|empty|missing|ask)[_.-]?passw");
	/** Programs use these words for other things too. */
	private static final Pattern COMMON_WORD = Pattern.compile("(?:^|\\.)(?:token|pass|pwd)$|[a-z]Token$");

	private static final String SWITCH = "(?i:yes|no|on|off|true|false|none|null|nil|undef(?:ined)?|[01x*!]|prompt|ask"
			+ "|required|optional|disabled?|enabled?|sync|program|chat|server|level|file|md5|sha-?[0-9]{1,3}"
			+ "|scram-sha-256|str|string|bytes)(?![^\\s;,|]).*+";
	/** No password under any name: a switch, a reference, a template's field, a path, or nothing at all. */
	private static final Pattern NEVER = Pattern.compile(SWITCH
			+ "|\\$(?:[A-Z]++_.*+|[A-Z_][A-Z0-9_]*+(?![a-z]).*+|[0-9$@*]++[;,]?)"
			+ "|%[qQrw][{(\\[].*+|.*(?:\\$[{(]|\\(\\$|\\{[{%$].*}|<[%?].*>|[#%]\\{.*}).*+"
			+ "|`.*+|<<.*+|<[\\w .-]++>[;,]?|\\{[\\w.:\\[\\]-]*+}[;,]?|[{\\[(](?:[\\s\"'].*+)?|\\[][;,]?"
			+ "|%(?:[a-zA-Z][;,]?|\\(\\w++\\).*+|[\\w.():-]++%)|@\\w++@|!(?:vault|secret|ENV|Ref)\\b.*+"
			+ "|(?:[a-z]++:|~|\\.{1,2})?/[a-z0-9_.-]++/[^+=]*+|\\S+\\.(?:key|pem|crt|conf|txt);?|(?:https?|unix):[^@]*+"
			+ "|#\\s.*+|=\\s.*+|[=\"' ;,]++|[0-9]++/(?:tcp|udp)\\b.*+");
	/** Where no setting is seen, these are more often a sentence, a prompt or code. */
	private static final Pattern DOUBTFUL = Pattern.compile(
			"(?i)\\$(?!(?:[0-9][a-z]?|g?y|apr1|argon2\\w*+)\\$[^$]{2})[a-z_].*+|.*\\\\\\[.*+|.*:"
					+ "|[a-z]++(?:\\s++\\S++){2,}+|.*\\[!?0-9.*+|(?!\\{S?(?:SHA|MD5))[=`{<].*+|%[a-z(].{0,40}"
					+ "|(?:file:|~|\\.{1,2})?/[\\w.-]++/.*+|[\\w.]++[(\\[].*[)\\]][;,]?");

	/** All that its line has before the value of a setting. */
	private static final Pattern SETTING = Pattern.compile(
			"[ \\t]*+(?:export ++|- ++)?+(?<name>[\\w.-]++)(?:[ \\t]*+(?<sign>[:?]?=>?|:)[ \\t]*+|[ \\t]++)");
	private static final Pattern CALL = Pattern
			.compile("(?:(?:new|await) )?+[\\w.:]++[(\\[](?:.*[)\\]](?:[;,]|\\s.*+|\\.\\w.*+)?|.*,|)");
	/** No function has such a name, or is called for a password with nothing but a number. */
	private static final Pattern NO_CALL = Pattern
			.compile("[A-Z][a-z]*+[0-9]++[a-z0-9]*+[(\\[]\\w++[)\\]]|[A-Za-z]++[0-9]\\w*+\\([0-9]++\\)"
					+ "|[A-Za-z]++\\([0-9]{4,}+\\)");
	/** A variable with a member or a path behind it, with words in its name, or at the end of a statement. */
	private static final Pattern VARIABLE = Pattern.compile("\\$[a-zA-Z]\\w*+(?:->|::|[/\\[{;, ]).*+|\\$[a-z]++_\\w++");
	private static final Pattern MEMBER = Pattern.compile("[a-z_]++(?:\\.[a-zA-Z_]++)++(?:\\)++:?)?[;,]?");
	/** Unlike a passphrase, a sentence has small words or begins with a capital, and code has operators. */
	private static final Pattern SENTENCE = Pattern.compile("[A-Z][^\\s0-9]*+(?:\\s++[^\\s0-9]++){2,}+"
			+ "|[^0-9]*\\b(?i:the|an?|to|of|for|is|if|or|your?|not|passw\\w++)\\s[^0-9]*+|.*\\s[=+%|&?]++\\s.*+");
	/** What a form or a translation has under a password's name. */
	private static final Pattern LABEL = Pattern.compile("(?![a-z]++(?:-[a-z]++){2,}+$)"
			+ "(?:[A-Za-z][a-z]*+[ _.-]){0,9}[Pp]asswor[dt](?:[ _.-][a-z]++){0,9}+[:.]?+ ?"
			+ "|[A-Z][a-z]++: ?|[\\x80-\\xff ]++");
	/** The sources in nsswitch.conf, and Galera's user who logs in by its socket. */
	private static final Pattern WITHOUT_ONE = Pattern.compile("passwd (?:(?:files|compat|sss|systemd|winbind|ldap|db"
			+ "|nis(?:plus)?|altfiles|extrausers|mymachines|cache|\\[[^]]*+])\\s*+)++(?:#.*)?|.*sst[_-]auth [^:]*+:");
	private static final Pattern LIKE_A_PASSWORD = Pattern.compile("(?=.{0,99}[0-9])(?=.{0,99}[A-Za-z])\\S{6,}+");
	/** No program has a longer expression for a password, and the patterns need not read a longer value. */
	private static final int LONGEST = 500;

	private PasswordValues() {
	}

	static boolean isSureName(String name) {
		return SURE_NAME.matcher(name).find() && !ABOUT_ONE.matcher(name).find();
	}

	/** Whether a word mixes letters and digits, as no word of a sentence and few variables do. */
	static boolean isLikeAPassword(String value) {
		return LIKE_A_PASSWORD.matcher(value).matches();
	}

	/** @param isComment whether its line is one. There, a word is the rest of a sentence, or a manual's example. */
	static boolean isPassword(String text, Found found, boolean isComment) {
		String value = text.substring(found.start(), Math.min(found.end(), found.start() + LONGEST));
		String before = NamedValues.lineBefore(text, found.start());
		if (value.startsWith("= ") && SETTING.matcher(before + "=").matches()) {
			// A mask takes the sign along where a quote or a brace does not close.
			before += "= ";
			value = value.substring(1).strip();
		}
		if (value.isEmpty() || !isSureName(found.name()) || NEVER.matcher(value).matches()
				|| WITHOUT_ONE.matcher(found.name() + " " + value).matches() || isComment && !isLikeAPassword(value)) {
			return false;
		}
		boolean isQuoted = (before.endsWith("\"") || before.endsWith("'")) && found.end() < text.length()
				&& text.charAt(found.end()) == before.charAt(before.length() - 1);
		boolean isCommon = COMMON_WORD.matcher(found.name()).find();
		if (isQuoted && (LABEL.matcher(value).matches() || isCommon && value.length() < 6
				|| opensText(text, found.end()))) {
			return false;
		}
		if (isComment || isCommon || !isQuoted && !isSetting(before, found.name(), value)) {
			return !DOUBTFUL.matcher(value).matches();
		}
		return !isReference(text, before, value) && !SENTENCE.matcher(value).matches();
	}

	/** Then the supposed value is only what lies between two texts in quotes. */
	private static boolean opensText(String text, int quote) {
		return quote + 1 < text.length()
				&& (Character.isLetterOrDigit(text.charAt(quote + 1)) || text.charAt(quote + 1) == '$');
	}

	/** Without a sign, several words are a sentence that begins with the name. */
	private static boolean isSetting(String before, String name, String value) {
		Matcher setting = SETTING.matcher(before);
		return setting.matches() && setting.group("name").endsWith(name)
				&& (setting.group("sign") != null || !value.contains(" ") && !value.endsWith(":"));
	}

	private static boolean isReference(String text, String before, String value) {
		if (value.startsWith("$") && DOUBTFUL.matcher(value).matches()) {
			boolean isProgram = text.startsWith("#!") || text.startsWith("<?");
			return !before.endsWith("'") && (isProgram || VARIABLE.matcher(value).matches()
					|| Secrets.mayBePassword(value.substring(1)));
		}
		if (MEMBER.matcher(value).matches()) {
			return value.contains(")") || before.endsWith(" ") && Secrets.mayNamePassword(value);
		}
		return CALL.matcher(value).matches() && !NO_CALL.matcher(value).matches();
	}
}
