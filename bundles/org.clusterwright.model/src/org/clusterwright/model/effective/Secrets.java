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
import org.eclipse.emf.ecore.EObject;

/** Placeholders of secrets in generated text, {@code @SECRET(name)@}, and the names of what should be one. */
public final class Secrets {
	/** A secret's name, as it may stand in a placeholder. */
	public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");
	public static final Pattern PLACEHOLDER = Pattern.compile("@SECRET\\(([A-Za-z0-9][A-Za-z0-9_.-]*)\\)@");

	/** What every placeholder begins with. In a design only raw text may contain it, as the value of a password. */
	public static final String MARK = "@SECRET(";

	/**
	 * What programs call their passwords, as a word or a part of one: {@code shared-secret}, {@code WPA_PSK}, {@code KEY_PASSPHRASE_work}; not what only goes with them. A fence agent's {@code key} is the
	 * name under which a node has reserved a disk, and no secret. A regular expression.
	 */
	public static final String PASSWORD = "(?i:(?<![a-z0-9])(?:pass|passwd|password|passphrase|secret|community|session_auth|apikey|(?:api|auth|access)[_-]?token|psk|rootpw|bindpw|requirepass|masterauth|(?-i:KEY|key(?=[0-9])|(?<=[_-])key)[0-9]?)(?:[_-](?!script|file|mgmt)[\\w-]*)?)";
	/** Every match of {@link #PASSWORD} contains one of these. */
	private static final String[] PASSWORD_WORDS = { "pass", "secret", "community", "session_auth", "psk", "rootpw",
			"bindpw", "masterauth", "key", "token" };
	private static final boolean[] WORD_STARTS = wordStarts();
	private static final Pattern PASSWORD_NAME = Pattern.compile("(?:.*[^A-Za-z0-9])?" + PASSWORD);

	private static final Pattern AS_PASSWORD = Pattern.compile("(?<![\\w-])([\\w-]{3,60}+)\\s*+=?\\s*+\"" + PLACEHOLDER + "\"");

	private Secrets() {
	}

	/** Whether a parameter of this name holds a password. */
	public static boolean isPassword(String name) {
		return mayNamePassword(name) && PASSWORD_NAME.matcher(name).matches();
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
		return !AS_PASSWORD.matcher(text).replaceAll(m -> isPassword(m.group(1)) ? " " : "$0").contains(MARK);
	}

	/** The secrets of a design by name, each with the first element that uses it. */
	public static Map<String, EObject> usedIn(Cluster design) {
		Map<String, EObject> used = new LinkedHashMap<>();
		design.eAllContents().forEachRemaining(element -> {
			if (element instanceof SecretValue secret && secret.getSecret() != null) {
				used.putIfAbsent(secret.getSecret(), secret);
			} else if (element instanceof Raw raw && raw.getText() != null) {
				namesIn(raw.getText()).forEach(name -> used.putIfAbsent(name, raw));
			}
		});
		return used;
	}
}
