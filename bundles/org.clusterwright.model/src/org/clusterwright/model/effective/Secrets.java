package org.clusterwright.model.effective;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.TextValue;
import org.eclipse.emf.ecore.EObject;

/** Placeholders of secrets in generated text, {@code @SECRET(name)@}, and the names of what should be one. */
public final class Secrets {
	/** A secret's name, as it may stand in a placeholder. */
	public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");
	public static final Pattern PLACEHOLDER = Pattern.compile("@SECRET\\(([A-Za-z0-9][A-Za-z0-9_.-]*)\\)@");

	/** What every placeholder begins with. In a design only raw text may contain it, as the value of a password, and a check command. */
	public static final String MARK = "@SECRET(";

	/** These make a name that of a password wherever they stand in it. */
	private static final String PARTS = "pas+w(or)?d|pswd|passw|passphrase|passcode|secret|community|credential"
			+ "|(api|auth|private|pass)key|(api|auth|access)[_-]?token";
	/** These do so only as whole words. */
	private static final String WORDS = "(db|sql|admin|adm|root|user|bind|repl|auth|api|ldap|smtp|ftp|store|app|login)?(pass|pw|psw)"
			+ "|psk|requirepass|masterauth|session[_-]auth"
			+ "|erlang[_-]cookie|hexadecimal[_-]kg";
	/** Found in the name of a password, in lowercase. Java, awk and Python read this and the next six patterns. */
	public static final String PASSWORD_NAMES = PARTS + "|(^|[^a-z0-9])(" + WORDS + "|key[0-9])($|[_-])"
			+ "|[_-]key($|[_-])|(pwd|token|default[_-]authtok|sst[_-]auth"
			+ "|(dn|mail|mysql|key|store|control|snmp|ssl)pass)$";
	/** Found in the name of a password as it is written. In lowercase, that word may be a fence agent's. */
	public static final String UPPERCASE_NAMES = "(^|[^A-Za-z0-9])KEY($|[_-])";
	/** Found in a name that is reason enough to mask what a node says, but not to report it or to leave it out of a design. */
	public static final String LIKELY_NAMES = "(^|[^y])pass[0-9]*$|token([0-9]|[_.-]value)|masterauth";
	/** Found in a name that holds a password only in some files. For a mask that cannot tell which file it is. */
	public static final String DOUBTFUL_NAMES = LIKELY_NAMES + "|identity|psk|pwd|pw$|(^|[_.-])pin$|(enc|wep)key"
			+ "|(^|[_.-])(pass|key)([0-9]*$|[_.-])";
	/** Found in a name that only goes with a password, or only looks like one. Also for Java and awk. */
	public static final String HARMLESS_NAMES = "(script|file|path|dir|mgmt|flags|type|use[_-]empty|passwords"
			+ "|authentication|method|totem[.]token|(operation|transition|task|^op)[_-]key)$";
	/**
	 * Found in a NAME=VALUE, in lowercase, that has no password: corosync's token is a time, and keys can be files. A
	 * key in base64 may begin with a slash too.
	 */
	public static final String HARMLESS_VALUES = "^([^=]*token=-?[0-9.]" + "[0-9.]?".repeat(8)
			+ " ?(ms|s|sec|m|min|h)?[^a-z0-9_]*"
			// Where nginx passes requests to. Other programs have a proxy's password under that name.
			+ "|(proxy|fastcgi|uwsgi|scgi|grpc)_pass=((https?|grpcs?|unix):/[a-z0-9_.:/$-]*"
			+ "(\\[[a-z0-9.:]*][a-z0-9_.:/$-]*)?"
			+ "|[a-z0-9_.-]+:[0-9][0-9]?[0-9]?[0-9]?[0-9]?)(;[ \t]*[}#].*)?"
			// A line of a program, which tells the name of the variable that has it, and no default.
			+ "|[^=]*=(os[.]environ|(os[.]|system[.])?getenv[(]|process[.]env[.]|env\\[)[^,|? ]*"
			+ "|([^=]*credentials|pwd)=/.*|[^=]*(key|secret|token)=@?/(etc|home|mnt|opt|root|run|srv|usr|var)/.*)$";
	/**
	 * Found in what only looks like NAME:PASSWORD@HOST, in lowercase: an instance of a unit or clone, a mail address, an
	 * image with its digest, a port with a path, or a placeholder.
	 */
	public static final String HARMLESS_LOGINS = "^(systemd|mailto|sips?):|^service:[a-z-]+@"
			+ "|^[^:]*:([0-9][0-9]?@|[0-9]+[/,])"
			+ "|@(sha256:|secret[(]|address[(]|[a-z0-9_.-]*[.](service|socket|timer|target)($|[^a-z0-9.-]))";
	/**
	 * What programs call their passwords, as a word or a part of one: {@code shared-secret}, {@code WPA_PSK}, {@code KEY_PASSPHRASE_work}; not what only goes with them. A fence agent's {@code key} is the
	 * name under which a node has reserved a disk, and no secret. A regular expression.
	 */
	public static final String PASSWORD = "(?i:(?:" + PARTS.replace("(", "(?:") + "|(?<![a-z0-9])(?:" + WORDS.replace("(", "(?:")
			+ "|token(?=\" value=|=\"?+(?![0-9]++\\b))|(?-i:KEY|key(?=[0-9])|(?<=[_-])key)[0-9]?))"
			+ "(?:[_-](?!script|file|mgmt|method|use[_-]empty)[\\w-]*)?)";
	/** Every match of {@link #PASSWORD} contains one of these. */
	private static final String[] PASSWORD_WORDS = { "pass", "secret", "community", "session_auth", "psk", "psw",
			"_authtok", "-authtok", "sst_auth", "sst-auth",
			"pw ", "pw\t", "pw=", "pw\"", "pw'", "pw:", "pw_", "pw-", "rootpw", "bindpw", "masterauth", "key", "token", "pasw", "pwd", "credential", "erlang", "hexadecimal" };
	private static final boolean[] WORD_STARTS = wordStarts();
	private static final Pattern PASSWORD_NAME = Pattern
			.compile("(?i:" + PASSWORD_NAMES + ")|" + UPPERCASE_NAMES);
	private static final Pattern HARMLESS_NAME = Pattern.compile(HARMLESS_NAMES, Pattern.CASE_INSENSITIVE);
	private static final Pattern HARMLESS_VALUE = Pattern.compile(HARMLESS_VALUES, Pattern.CASE_INSENSITIVE);

	private static final Pattern AS_PASSWORD = Pattern.compile("(?<![\\w-])([\\w-]{3,60}+)\\s*+=?\\s*+\"" + PLACEHOLDER + "\"");

	private Secrets() {
	}

	/** Whether a parameter of this name holds a password. */
	public static boolean isPassword(String name) {
		return mayBePassword(name) && !name.equalsIgnoreCase("token");
	}

	/** Also true for "token", where only the value tells. */
	public static boolean mayBePassword(String name) {
		return mayNamePassword(name + "=") && PASSWORD_NAME.matcher(name).find() && !HARMLESS_NAME.matcher(name).find();
	}

	/** The same where the value is known, which tells a cloud's token from corosync's, and a key from its file. */
	public static boolean isPassword(String name, String value) {
		return mayBePassword(name) && !HARMLESS_VALUE.matcher(name + "=" + value).matches();
	}

	public static String placeholder(String name) {
		return MARK + name + ")@";
	}

	/** The names of the secrets that a text waits for, sorted. */
	public static Set<String> namesIn(String text) {
		Set<String> names = new TreeSet<>();
		if (!text.contains(MARK)) {
			return names;
		}
		for (Matcher m = PLACEHOLDER.matcher(text); m.find();) {
			names.add(m.group(1));
		}
		return names;
	}

	/** False where {@link #PASSWORD} cannot match, and much faster: every generated line is asked about. */
	public static boolean mayNamePassword(String text) {
		return passwordWord(text, 0) >= 0;
	}

	/** Where the next word begins that may be part of a password's name; -1 if there is none. */
	public static int passwordWord(String text, int from) {
		int start = 0;
		for (int i = from; i < text.length(); i++) {
			// The last three characters, of which five bits each tell letters apart whatever their case.
			start = (start << 5 | text.charAt(i) & 31) & 0x7fff;
			if (WORD_STARTS[start] && hasPasswordWordAt(text, i - 2)) {
				return i - 2;
			}
		}
		return -1;
	}

	private static boolean hasPasswordWordAt(String text, int at) {
		if (at < 0) {
			return false;
		}
		int first = text.charAt(at) & 31;
		for (String word : PASSWORD_WORDS) {
			if ((word.charAt(0) & 31) == first && text.regionMatches(true, at, word, 0, word.length())) {
				return true;
			}
		}
		return false;
	}

	private static boolean[] wordStarts() {
		boolean[] starts = new boolean[1 << 15];
		for (String word : PASSWORD_WORDS) {
			starts[(word.charAt(0) & 31) << 10 | (word.charAt(1) & 31) << 5 | word.charAt(2) & 31] = true;
		}
		return starts;
	}

	/** Whether every placeholder in a native text is the double-quoted value of a password, the only place where it can be filled in safely. */
	public static boolean onlyAsPasswords(String text) {
		return !AS_PASSWORD.matcher(text).replaceAll(m -> mayBePassword(m.group(1)) ? " " : "$0").contains(MARK);
	}

	/** The secrets of a design by name, each with the first element that uses it. */
	public static Map<String, EObject> usedIn(Cluster design) {
		Map<String, EObject> used = new LinkedHashMap<>();
		design.eAllContents().forEachRemaining(element -> {
			if (element instanceof SecretValue secret && secret.getSecret() != null) {
				used.putIfAbsent(secret.getSecret(), secret);
			} else if (element instanceof Raw raw && raw.getText() != null) {
				namesIn(raw.getText()).forEach(name -> used.putIfAbsent(name, raw));
			} else if (element instanceof TextValue value && value.getText() != null) {
				namesIn(value.getText()).forEach(name -> used.putIfAbsent(name, value));
			}
		});
		return used;
	}
}
