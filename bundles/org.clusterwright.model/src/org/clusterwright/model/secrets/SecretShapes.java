package org.clusterwright.model.secrets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** The keys and passwords that no name gives away, but the shape of their lines. Each is the group "value". */
final class SecretShapes {
	/** What parts the lines of a key, also in a JSON string and in a comment. */
	private static final String BREAK = "(?:[\\s#]++|\\\\[rn])++";
	private static final String LINE = "(?m)^[ \\t]*+";
	private static final String END = "[ \\t]*+$";
	private static final String BASE64 = "[A-Za-z0-9+/]";
	/** A word that mixes small and capital letters with digits, as no host's name and no keyword does. */
	private static final String MIXED = "(?=\\S{0,200}[a-z])(?=\\S{0,200}[A-Z])(?=\\S{0,200}[0-9])";
	/** The hint for a file that is one word. */
	private static final String ONE_WORD = "";
	/** The hint for a line of fields that colons part. */
	private static final String FIELDS = ":";

	/** @param hints a text with the shape has one of them. Compiling every shape would slow each command's start. */
	private record Shape(String pattern, String... hints) {
	}

	private static final List<Shape> KEYS = List.of(
			// Each line of a key in PEM, or in the like armor of OpenSSH, SSH2, OpenPGP, OpenVPN and PuTTY.
			new Shape("(?:BEGIN (?:[A-Z0-9 ]{0,30}(?:PRIVATE KEY(?: BLOCK)?|PKCS12)"
					+ "|OpenVPN [\\w -]{1,30}?key(?: V1)?) ?-{4,5}+"
					+ "(?:" + BREAK + "[\\w-]++: [^\\n\\\\]{0,200}+){0,9}+|Private-Lines: \\d++|\\G(?!\\A))" + BREAK
					+ "(?<value>[A-Za-z0-9+/=]++)(?!-\\w)", "BEGIN ", "Private-Lines"),
			// WireGuard, DNSSEC and Ceph; a PEM key in Base64, as in a kubeconfig.
			new Shape("(?i:private|preshared)Key *+[=:] *+(?<value>" + BASE64 + "{40,}+=*+)", "Key"),
			new Shape(LINE + "(?:Key|PrivateExponent|Prime[12]|Exponent[12]|Coefficient): (?<value>" + BASE64
					+ "{22,}+=*+)$", "Key: ", "Exponent: "),
			new Shape(LINE + "key *+= *+(?<value>AQ" + BASE64 + "{36}==)", "AQ"),
			new Shape("(?<value>LS0tLS1CRUdJTi(?:BQUklWQVRF|BSU0EgUFJJ|BFQyBQUklW|BPUEVOU1NI|BFTkNSWVBU)" + BASE64
					+ "++=*+)", "LS0tLS1CRUdJTi"),
			// TSIG, in the syntax of BIND, Knot and NSD.
			new Shape("\\bsecret:?\\s++\"?(?<value>" + BASE64 + "{22,}+=*+)(?=\";|(?<==))", "secret"),
			new Shape("(?<value>AGE-SECRET-KEY-1[A-Z0-9]++)", "AGE-"),
			// The private numbers of a JSON Web Key.
			new Shape("\"(?:[dpqk]|d[pq]|qi)\" *+: *+\"" + MIXED + "(?<value>[\\w-]{40,}+)\"", "\"kty\""),
			// A file with nothing but random bytes in Base64 or in hexadecimal, as "wg genkey" writes it.
			new Shape("\\A\\s*+(?<value>" + BASE64 + "{42,}+==?|\\p{XDigit}{64,}+)\\s*+\\z", ONE_WORD));

	private static final List<Shape> PASSWORDS = List.of(
			// Postfix's sasl_passwd. Its transport table has the same shape, with a transport for the user.
			new Shape(LINE + "(?:\\[[\\w.:-]++]|[\\w.+-]*+@[\\w.-]++|[\\w-]++\\.[\\w.-]++)(?::\\w++)?[ \\t]++"
					+ "(?!(?:[sl]mtps?|relay|error|retry|local|virtual|discard|uucp|inet|unix):[a-z0-9:-]*+[./]"
					+ "|(?:\\p{XDigit}{1,4}:){2}|\\p{XDigit}{1,4}::|[0-9.]++:)"
					+ "[\\w.@+\\\\-]++:(?!//|\\[|[0-9]{1,5};?$)(?<value>\\S++)" + END, FIELDS),
			// PostgreSQL's pgpass, but no address of IPv6 or Ethernet.
			new Shape("(?m)^(?!\\p{XDigit}{1,4}:\\p{XDigit}{1,4}:\\p{XDigit}{0,4}:)[\\w./*-]++:(?:[0-9]{2,5}|\\*):"
					+ "[^\\s:]++:[^\\s:]++:(?<value>\\S.*+)", FIELDS),
			// Hashes, as in htpasswd, htdigest, LDAP and PostgreSQL. Each can be cracked at leisure.
			new Shape("(?<value>\\$(?:apr1|argon2\\w{1,2})\\$[./\\w=,$+-]{8,}+"
					+ "|\\{S?(?:SHA|MD5)[0-9]{0,3}}[\\w+/=]{16,}+|SCRAM-SHA-256\\$[0-9]++:[\\w+/=$:]++"
					+ "|\\bmd5\\p{XDigit}{32}\\b)", "$apr1", "$argon", "SHA", "MD5", "md5"),
			new Shape("(?m)^[\\w.@-]++:[^:\\n]++:(?<value>\\p{XDigit}{32})$", FIELDS),
			// NAME:PASSWORD, as in rsyncd.secrets; PgBouncer's list of users; a file with only a password.
			new Shape("(?m)^[\\w.@-]++:" + MIXED + "(?![/$])(?<value>[^\\s:;]{6,}+)$", FIELDS),
			new Shape("(?m)^\"[\\w.@-]++\" ++\"(?<value>[^\"\\s]++)\"" + END, " \""),
			new Shape("\\A\\s*+" + MIXED + "(?<value>[^\\s/=:@<#]{8,}+)\\s*+\\z", ONE_WORD),
			// The header that a proxy sends, a chat's webhook, and the arguments of MySQL's clients.
			new Shape("Authorization:?[ \\t]++[\"']?(?:Basic|Bearer) ++(?<value>[\\w+/=.~-]{8,}+)", "Authorization"),
			new Shape("(?:hooks\\.slack\\.com/\\w++|/api/webhooks|/webhookb2|/hooks)/(?<value>[\\w/@-]{16,}+)", "hook"),
			new Shape("(?<![\\w-])-u ?[\\w.-]++ ++-p(?<value>[^\\s\"'$@-][^\\s\"']*+)", " -p"),
			// The accounts of MySQL and MariaDB, as an SQL script sets them up.
			new Shape("(?i)\\b(?:identified\\s++(?:(?:with|via)\\s++\\S++\\s++)?+(?:by|as|using)(?:\\s++password)?+"
					+ "|password\\s++for\\s++[^\\s=]++\\s*+=|password(?=\\s*+\\())[\\s(]++"
					+ "(?<value>'[^'\\n]++'|\"[^\"\\n]++\")", "IDENTIFIED", "identified", "Identified", "PASSWORD",
					"password for"),
			// What a script feeds to chpasswd, Oracle's logins, and the third argument with which PHP connects.
			new Shape("(?:echo|printf)[ \\t]++[\"']?[\\w.-]++:(?<value>[^\\s\"'|]++)[\"']?"
					+ "[ \\t]*+\\|[^|\\n]{0,40}chpasswd", "chpasswd"),
			new Shape("chpasswd[^\\n<]{0,20}<<<[ \\t]*+[\"']?[\\w.-]++:(?<value>[^\\s\"']++)", "chpasswd"),
			new Shape("\\b(?:sqlplus|sqlldr|(?:ex|im)pdp|rman)(?: ++-\\w++)*+ ++(?:target[ =]|userid=)?+[\"']?"
					+ "[a-zA-Z][\\w#]*+/(?<value>[^\\s/@\"']++)(?![^\\s@\"'])", "sqlplus", "sqlldr", "pdp ", "rman "),
			new Shape("\\b(?:PDO|mysqli|mysqli?_p?connect)\\s*+\\("
					+ "(?:\\s*+(?:'[^'\\n]*+'|\"[^\"\\n]*+\"|\\$\\w++)\\s*+,){2}"
					+ "\\s*+(?<value>'[^'\\n]++'|\"[^\"\\n]++\")", "PDO", "mysqli", "mysql_"),
			// netrc, Redis's users, tgt's CHAP, Monit, SNMP's users, and the keys of NTP.
			new Shape("\\blogin[ \\t]++\\S++[ \\t]++password[ \\t]++(?<value>\\S++)", "login"),
			new Shape("(?m)(?:^[ \\t]*+user \\S++|\\G(?!\\A))(?: ++[^\\s>]\\S*+){0,20}+ ++>(?<value>\\S++)", " >"),
			new Shape(LINE + "(?:incoming|outgoing)user ++\\S++ ++(?<value>\\S++)", "inguser"),
			new Shape(LINE + "allow ++[a-z][\\w-]{4,}+:(?![:0-9]++\\b)(?<value>[^\\s;]++)(?!;)", "allow "),
			new Shape("(?m)(?:^createUser ++\\S++ ++(?:MD5|SHA\\S*+)|\\G(?!\\A) ++(?:DES|AES\\S*+)) ++(?<value>\\S++)",
					"createUser"),
			new Shape("(?m)^[0-9]++[ \\t]++(?:M|MD5|SHA[0-9-]*+|AES[0-9]++)[ \\t]++(?<value>\\S++)", " M ", "MD5",
					"SHA", "AES"));

	private static final Map<String, Pattern> COMPILED = new ConcurrentHashMap<>();

	private SecretShapes() {
	}

	/** The shapes of keys that this text may have. */
	static List<Pattern> keysFor(String text) {
		return likely(KEYS, text);
	}

	/** The shapes of passwords that this text may have. */
	static List<Pattern> passwordsFor(String text) {
		return likely(PASSWORDS, text);
	}

	private static List<Pattern> likely(List<Shape> shapes, String text) {
		List<Pattern> patterns = new ArrayList<>();
		for (Shape shape : shapes) {
			for (String hint : shape.hints()) {
				if (has(text, hint)) {
					patterns.add(COMPILED.computeIfAbsent(shape.pattern(), Pattern::compile));
					break;
				}
			}
		}
		return patterns;
	}

	private static boolean has(String text, String hint) {
		return switch (hint) {
			case ONE_WORD -> text.strip().indexOf(' ') < 0 && text.strip().indexOf('\n') < 0;
			case FIELDS -> hasFields(text);
			default -> text.contains(hint);
		};
	}

	/** Whether a line has a colon in its first word, or in a second one that follows a host or a mail address. */
	private static boolean hasFields(String text) {
		for (String line : text.split("\n")) {
			String[] words = line.replace('\t', ' ').strip().split(" ", 2);
			if (words[0].contains(":")
					|| line.contains(":") && (words[0].contains(".") || words[0].contains("@") || line.contains("]"))) {
				return true;
			}
		}
		return false;
	}
}
