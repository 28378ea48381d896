package org.clusterwright.model.secrets;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanKeys;

/** Finds the passwords that a text writes out. Which names are those of passwords is up to {@link Secrets}. */
public final class PasswordFinder {
	/** A variable, a placeholder, a mask, or the start of a YAML block. */
	private static final Pattern NO_LITERAL = Pattern
			.compile("\\$[{(]|\\$[A-Z_]++\\b|\\*{3}|\u2026|\\(hidden\\)|@SECRET\\(|[|>][+-]?$");
	private static final String QUOTED = "\"(?![\\s>]|/>)(?:[^\"\\\\\\n]++|\\\\.)++\"|'(?![\\s>]|/>)[^'\\n]++'";
	private static final String VALUE = "(?<value>" + QUOTED + "|[^\\s\"']++)";
	private static final String NAME = "(?<![\\w.-])(?<!@SECRET\\()(?<name>[\\w.-]{2,80}+)";
	private static final String SIGN = "(?>(?:=>|[:?]=)(?=[ \\t\"'])|[=:])";
	private static final String ARGUMENTS = "\\b[^|;\"\\n]{0,200}? ";
	private static final Pattern OPTION = Pattern.compile(",[a-z_]++=|,(?:r[ow]|soft|hard|no[a-z]++|_netdev)(?![^,])");

	/** NAME:PASSWORD@HOST, with or without a scheme before it. */
	private static final Pattern LOGIN = Pattern.compile(
			"(?<![\\w.%+-])[\\w.%+-]{1,100}+:(?<value>[^\\s\"'<>/@][^\\s\"'<>]{0,200})@[^\\s\"'<>]*+");
	private static final Pattern NO_LOGIN = Pattern.compile(Secrets.HARMLESS_LOGINS, Pattern.CASE_INSENSITIVE);

	/** Mount options, command lines and URLs. A value is only looked ahead at, since it may hold the next name. */
	private static final List<Pattern> IN_VALUES = patterns(List.of(LOGIN),
			"passw(?:or)?d[_-]script\"?(?: value=|[ =])[\"']?[\\w/]{0,20}(?:echo|printf) ++(?:-n )?+" + VALUE,
			NAME + "=(?=" + VALUE + ")",
			"(?=--)" + NAME + " ++(?!-)" + VALUE,
			"\\b(?:sshpass ++-p *+|(?:fence_\\w++|pcs)" + ARGUMENTS + "-p *+|ipmitool" + ARGUMENTS + "-P *+"
					+ "|(?:mysql|mariadb)[\\w-]*+" + ARGUMENTS + "-p|snmp\\w++" + ARGUMENTS + "-c *+)" + VALUE,
			"\\b(?:(?:redis|valkey)-cli" + ARGUMENTS + "-a|ldap[a-z]++" + ARGUMENTS + "-w|mongo\\w*+" + ARGUMENTS
					+ "-p|(?:sqlcmd|mosquitto_\\w++)" + ARGUMENTS + "-P) ++" + VALUE,
			"\\b(?:smb|rpc)client" + ARGUMENTS + "-U *+[^\\s%]{1,100}+%" + VALUE,
			"(?i)\\bx-(?<name>[a-z-]{2,40}+): ?" + VALUE,
			// SNMP's passphrases, also in options without the program's name.
			"(?:snmp|-v ?3|-l ?auth|-a ?(?i:md5|sha))[^|;\\n]{0,200}?[ =\"]-A *+" + VALUE,
			"(?:snmp|-v ?3|-l ?auth|-x ?(?i:des|aes))[^|;\\n]{0,200}?[ =\"]-X *+" + VALUE,
			"\\buser(?:name)?=[^\\s,%\"']{1,100}+%" + VALUE,
			"\\bcurl" + ARGUMENTS + "(?:-[a-zA-Z]{0,8}?u|--user)[ =]*+[^\\s:]{1,100}+:" + VALUE,
			"(?i)authorization\"?[=:] ?(?:bearer|basic) " + VALUE,
			"://[^\\s:/@]{0,100}+:(?<value>[^\\s/\"']{1,200})@");

	/** After "password is", an ordinary word is taken for the rest of the sentence. */
	private static final List<Pattern> IN_PROSE = patterns(IN_VALUES,
			"(?i)\\b(?<name>passw(?:or)?d|passphrase|secret)(?: ?[:=] *+| (?:is|was):? "
					+ "(?!(?-i:[a-z-]++)[.,;:]?(?!\\S)))(?!files\\b|compat\\b)" + VALUE);

	private static final List<Pattern> IN_FILES = patterns(IN_PROSE,
			// A line with one setting, whose value may have spaces; not those of nsswitch.conf and PAM.
			"(?m)^[ \\t]*+" + NAME + "(?:[ \\t]*+" + SIGN + "[ \\t]*+|[ \\t]++(?!" + SIGN + "[ \\t]*+(?:" + QUOTED
					+ "|\"\"|'')(?![^\\s;,])))(?![\"'{]|<<<|(?:files|compat|required"
					+ "|requisite|sufficient|optional|include|substack)\\b|\\[success=)(?<value>.*[^\\s;])",
			"(?<!=[\"'])" + NAME + "(?:[\"']?[ \\t]*+[=:][ \\t]*+|\\s++)(?=(?<value>" + QUOTED + "))",
			NAME + "[ \\t]++(?<value>[^\\s;\"']++);",
			NAME + "(?::| ++=) ++(?!files\\b|compat\\b)(?=(?<value>[^\\s\"'{},]++))",
			// Arguments of a call, as in PHP's define(); the first line of a YAML block; HAProxy's logins.
			"\\([\"']" + NAME + "[\"'] *+, *+(?<value>" + QUOTED + ")",
			NAME + ": ++[|>][+-]?[ \\t]*+\\R[ \\t]++(?<value>.*\\S)",
			// A property list has the value in the next element.
			"<key>" + NAME + "</key>\\s{0,80}+<string>(?<value>[^<\\n]++)",
			"\\bauth ++[^\\s:]{1,100}+:" + VALUE,
			"(?m)^[ \\t]*+user ++\\S++ ++" + NAME + " ++" + VALUE,
			"<" + NAME + ">(?<value>[^<\\n]++)</",
			"name=[\"']" + NAME + "[\"'][^<>]{0,200}?\\svalue=" + VALUE,
			"value=" + VALUE + "[^<>]{0,200}?\\sname=[\"']" + NAME,
			"(?<value>\\$[0-9a-z]{1,3}\\$[./\\w=,$-]{8,})");

	/** Unlike a word in a sentence, a statement's value is the last one, or has more than lowercase letters. */
	private static final List<Pattern> IN_COMMENTS = patterns(IN_FILES, "(?!secret )(?<! secret )" + NAME
			+ " ++(?![a-z-]++(?:[.,:;]| \\w))(?=(?<value>\\w[\\w.:%+@/-]*+))");

	/** A password without its quotes. {@code name} is "password" if the text gives it none. */
	public record Found(String name, int start, int end) {
	}

	private PasswordFinder() {
	}

	private static List<Pattern> patterns(List<Pattern> others, String... more) {
		return Stream.concat(others.stream(), Stream.of(more).map(Pattern::compile)).toList();
	}

	private static List<Pattern> withShapes(List<Pattern> named, String text) {
		List<Pattern> all = new ArrayList<>(SecretShapes.keysFor(text));
		all.addAll(SecretShapes.passwordsFor(text));
		all.addAll(named);
		return all;
	}

	/** Whether a parameter's value is a password or contains one. */
	public static boolean holds(String name, String value) {
		return Secrets.isPassword(name, value) || !inValue(name, value).isEmpty();
	}

	/** Those that are only a part of a parameter's value. In a list of options, one ends before the next option. */
	public static List<Found> inValue(String name, String value) {
		int shift = name.length() + 1;
		return find(IN_VALUES, name + "=" + value, Secrets::isPassword, true).stream()
				.filter(found -> found.start >= shift)
				.map(found -> new Found(found.name, found.start - shift, found.end - shift)).toList();
	}

	/** Those in options, command lines and URLs. */
	public static List<Found> inCommands(String text) {
		return find(IN_VALUES, text, Secrets::isPassword, false);
	}

	/** Only those in {@code NAME:PASSWORD@HOST}. */
	public static List<Found> inLogins(String text) {
		return find(List.of(LOGIN), text, Secrets::isPassword, false);
	}

	/** Those in commands, and the ones that a sentence spells out. */
	public static List<Found> inProse(String text) {
		return find(IN_PROSE, text, Secrets::isPassword, false);
	}

	/** Those, and the settings of a configuration file in any usual syntax, and each line of a private key. */
	public static List<Found> inFile(String path, String text) {
		return inSettings(IN_FILES, text, (name, value) -> Secrets.isPassword(name, value)
				|| path.startsWith(NetplanDevice.DIRECTORY) && NetplanKeys.isSecret(name, value)
				|| path.endsWith("/corosync.conf") && name.equals("key"));
	}

	/** Those, and the ones in statements of a design that were commented out. */
	public static List<Found> inComment(String text) {
		return inSettings(IN_COMMENTS, text, Secrets::isPassword);
	}

	private static List<Found> inSettings(List<Pattern> named, String text, BiPredicate<String, String> isPassword) {
		List<Found> all = new ArrayList<>(find(withShapes(named, text), text, isPassword, false));
		for (Found found : NamedValues.in(text)) {
			String value = text.substring(found.start, found.end);
			if (isPassword.test(found.name, value) && !NO_LITERAL.matcher(value).lookingAt()) {
				all.add(found);
			}
		}
		return joined(all);
	}

	private static List<Found> find(List<Pattern> patterns, String text, BiPredicate<String, String> isPassword,
			boolean endsAtOption) {
		if (patterns == IN_VALUES && !Secrets.mayNamePassword(text) && !text.contains(" ") && !text.contains("@")
				&& !text.contains("%")) {
			return List.of();
		}
		List<Found> all = new ArrayList<>();
		for (Pattern pattern : patterns) {
			if (pattern == LOGIN && !text.contains("@")) {
				continue;
			}
			boolean isNamed = pattern.namedGroups().containsKey("name");
			for (Matcher match = pattern.matcher(text); match.find();) {
				if (pattern == LOGIN && NO_LOGIN.matcher(match.group()).find()) {
					continue;
				}
				String name = isNamed ? match.group("name").replaceFirst("^-+", "") : "password";
				char first = text.charAt(match.start("value"));
				boolean isQuoted = (first == '"' || first == '\'') && match.end("value") - match.start("value") > 1
						&& text.charAt(match.end("value") - 1) == first;
				int quote = isQuoted ? 1 : 0;
				int start = match.start("value") + quote;
				int end = match.end("value") - quote;
				Matcher option = OPTION.matcher(text).region(start, end);
				String value = text.substring(start,
						endsAtOption && isNamed && quote == 0 && option.find() ? option.start() : end);
				if (!value.isEmpty() && isPassword.test(name, value) && !NO_LITERAL.matcher(value).lookingAt()) {
					all.add(new Found(name, start, start + value.length()));
				}
			}
		}
		return joined(all);
	}

	/** In the order of the text; those that overlap become one. */
	private static List<Found> joined(List<Found> all) {
		all.sort(Comparator.comparingInt(Found::start));
		List<Found> joined = new ArrayList<>();
		for (Found next : all) {
			Found first = !joined.isEmpty() && next.start < joined.getLast().end ? joined.removeLast() : next;
			joined.add(new Found(first.name, first.start, Math.max(first.end, next.end)));
		}
		return joined;
	}

	/** A file, or lines of one, with an ellipsis for each key and password. The lines keep their numbers. */
	public static String masked(String path, String text) {
		return replaced(text, inFile(path, text),
				found -> "\u2026" + text.substring(found.start, found.end).replaceAll("[^\r\n]", ""));
	}

	/** The same for a command line. */
	public static String maskedCommand(String text) {
		return replaced(text, inCommands(text), _ -> "\u2026");
	}

	/** The text with something else in place of each password that was found in it. */
	public static String replaced(String text, List<Found> passwords, Function<Found, String> replacement) {
		StringBuilder result = new StringBuilder();
		int done = 0;
		for (Found found : passwords) {
			result.append(text, done, found.start).append(replacement.apply(found));
			done = found.end;
		}
		return result.append(text, done, text.length()).toString();
	}
}
