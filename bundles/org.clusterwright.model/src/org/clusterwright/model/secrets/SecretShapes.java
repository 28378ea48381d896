package org.clusterwright.model.secrets;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys and passwords that no name gives away, but the shape of their lines. Each is the group "value". */
final class SecretShapes {
	/** What parts the lines of a key, also in a JSON string and in a comment. */
	private static final String BREAK = "(?:[\\s#]++|\\\\[rn])++";
	private static final String LINE = "(?m)^[ \\t]*+";
	private static final String END = "[ \\t]*+$";
	private static final String BASE64 = "[A-Za-z0-9+/]";
	/** A word that mixes small and capital letters with digits, as no host's name and no keyword does. */
	private static final String MIXED = "(?=\\S{0,200}[a-z])(?=\\S{0,200}[A-Z])(?=\\S{0,200}[0-9])";

	static final List<Pattern> KEYS = compiled(
			// Each line of a key in PEM, or in the like armor of OpenSSH, SSH2, OpenPGP, OpenVPN and PuTTY.
			"(?:BEGIN (?:[A-Z0-9 ]{0,30}(?:PRIVATE KEY(?: BLOCK)?|PKCS12)|OpenVPN [\\w -]{1,30}?key(?: V1)?) ?-{4,5}+"
					+ "(?:" + BREAK + "[\\w-]++: [^\\n\\\\]{0,200}+){0,9}+"
					+ "|Private-Lines: \\d++|\\G(?!\\A))" + BREAK + "(?<value>[A-Za-z0-9+/=]++)(?!-\\w)",
			// WireGuard, DNSSEC and Ceph; a PEM key in Base64, as in a kubeconfig.
			"(?i:private|preshared)Key *+[=:] *+(?<value>" + BASE64 + "{40,}+=*+)",
			LINE + "(?:Key|PrivateExponent|Prime[12]|Exponent[12]|Coefficient): (?<value>" + BASE64 + "{22,}+=*+)$",
			LINE + "key *+= *+(?<value>AQ" + BASE64 + "{36}==)",
			"(?<value>LS0tLS1CRUdJTi(?:BQUklWQVRF|BSU0EgUFJJ|BFQyBQUklW|BPUEVOU1NI|BFTkNSWVBU)" + BASE64 + "++=*+)",
			// TSIG, in the syntax of BIND, Knot and NSD.
			"\\bsecret:?\\s++\"?(?<value>" + BASE64 + "{22,}+=*+)(?=\";|(?<==))",
			"(?<value>AGE-SECRET-KEY-1[A-Z0-9]++)",
			// The private numbers of a JSON Web Key.
			"\"(?:[dpqk]|d[pq]|qi)\" *+: *+\"" + MIXED + "(?<value>[\\w-]{40,}+)\"",
			// A file with nothing but random bytes in Base64 or in hexadecimal, as "wg genkey" writes it.
			"\\A\\s*+(?<value>" + BASE64 + "{42,}+==?|\\p{XDigit}{64,}+)\\s*+\\z");

	static final List<Pattern> PASSWORDS = compiled(
			// Postfix's sasl_passwd. Its transport table has the same shape, with a transport for the user.
			LINE + "(?:\\[[\\w.:-]++]|[\\w.+-]*+@[\\w.-]++|[\\w-]++\\.[\\w.-]++)(?::\\w++)?[ \\t]++"
					+ "(?!(?:[sl]mtps?|relay|error|retry|local|virtual|discard|uucp|inet|unix):[a-z0-9:-]*+[./]"
					+ "|(?:\\p{XDigit}{1,4}:){2}|\\p{XDigit}{1,4}::|[0-9.]++:)"
					+ "[\\w.@+\\\\-]++:(?!//|\\[|[0-9]{1,5};?$)(?<value>\\S++)" + END,
			// PostgreSQL's pgpass, but no address of IPv6 or Ethernet.
			"(?m)^(?!\\p{XDigit}{1,4}:\\p{XDigit}{1,4}:\\p{XDigit}{0,4}:)[\\w./*-]++:(?:[0-9]{2,5}|\\*):[^\\s:]++:"
					+ "[^\\s:]++:(?<value>\\S.*+)",
			// Hashes, as in htpasswd, htdigest, LDAP and PostgreSQL. Each can be cracked at leisure.
			"(?<value>\\$(?:apr1|argon2\\w{1,2})\\$[./\\w=,$+-]{8,}+|\\{S?(?:SHA|MD5)[0-9]{0,3}}[\\w+/=]{16,}+"
					+ "|SCRAM-SHA-256\\$[0-9]++:[\\w+/=$:]++|\\bmd5\\p{XDigit}{32}\\b)",
			"(?m)^[\\w.@-]++:[^:\\n]++:(?<value>\\p{XDigit}{32})$",
			// NAME:PASSWORD, as in rsyncd.secrets; PgBouncer's list of users; a file with only a password.
			"(?m)^[\\w.@-]++:" + MIXED + "(?![/$])(?<value>[^\\s:;]{6,}+)$",
			"(?m)^\"[\\w.@-]++\" ++\"(?<value>[^\"\\s]++)\"" + END,
			"\\A\\s*+" + MIXED + "(?<value>[^\\s/=:@<#]{8,}+)\\s*+\\z",
			// netrc, Redis's users, tgt's CHAP, Monit, SNMP's users, and the keys of NTP.
			"\\blogin[ \\t]++\\S++[ \\t]++password[ \\t]++(?<value>\\S++)",
			"(?m)(?:^[ \\t]*+user \\S++|\\G(?!\\A))(?: ++[^\\s>]\\S*+){0,20}+ ++>(?<value>\\S++)",
			LINE + "(?:incoming|outgoing)user ++\\S++ ++(?<value>\\S++)",
			LINE + "allow ++[a-z][\\w-]{4,}+:(?![:0-9]++\\b)(?<value>[^\\s;]++)(?!;)",
			"(?m)(?:^createUser ++\\S++ ++(?:MD5|SHA\\S*+)|\\G(?!\\A) ++(?:DES|AES\\S*+)) ++(?<value>\\S++)",
			"(?m)^[0-9]++[ \\t]++(?:M|MD5|SHA[0-9-]*+|AES[0-9]++)[ \\t]++(?<value>\\S++)");

	private SecretShapes() {
	}

	private static List<Pattern> compiled(String... patterns) {
		return Stream.of(patterns).map(Pattern::compile).toList();
	}
}
