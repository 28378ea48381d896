package org.clusterwright.model.secrets;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder.Found;

/**
 * Tells by a file's content, and never by its name, whether only its owner may read it. The answers decide modes and
 * errors, so they leave out what a mask would hide for mere doubt. They take linear time.
 */
public final class SecretContent {
	private static final Pattern SURE_WORD = Pattern.compile("(?i)pas+w(?:or)?d|passphrase|requirepass|masterauth"
			+ "|identified\\s++(?:by|with|via)|sqlplus|new (?:PDO|mysqli)|mysqli_connect"
			+ "|stats auth|\\$(?:[156]|2[aby]|y|apr1|argon2\\w+)\\$|\\{S?SHA|SCRAM-SHA|://[^/@\\s:]++:[^/@\\s]++@");
	private static final Pattern COMMENT = Pattern.compile("[ \\t]*+(?:#|;|//|/\\*|\\* |--\\s|<!--)");

	/** Frequent words that contain a hint, and never lead to a password. */
	private static final List<String> OTHER_NAMES = List.of("proxy_pass", "certificate_key", "@address(", ")@");
	/** In the logins, commands and headers in which {@link PasswordFinder} finds a password without a name. */
	private static final List<String> NAMELESS = List.of("@", "%", "auth", " -", "=-", "\"-", "\t-");

	private SecretContent() {
	}

	/** Whether it has a private or a shared key, encrypted or not, in any usual form. */
	public static boolean holdsPrivateKey(byte[] content) {
		return isBinaryKey(content) || holdsPrivateKey(text(content));
	}

	/** Whether all of it is a key or a store of keys, and not other data with the text of one inside. */
	public static boolean isBinaryKey(byte[] content) {
		return BinaryKeys.isOne(new String(content, StandardCharsets.ISO_8859_1));
	}

	/** The same for a text. */
	public static boolean holdsPrivateKey(String text) {
		for (Pattern key : SecretShapes.keysFor(text)) {
			if (key.matcher(text).find()) {
				return true;
			}
		}
		return false;
	}

	/** Whether a large file that is no text begins as a key or a store of keys does. */
	public static boolean beginsAsKeyStore(byte[] start) {
		String bytes = new String(start, StandardCharsets.ISO_8859_1);
		return BinaryKeys.isStore(bytes) || BinaryKeys.isOne(bytes);
	}

	/** Whether it has a key, a password or a password's hash. A placeholder is none of them. */
	public static boolean holdsSecret(byte[] content) {
		String text = text(content);
		// The words of a program or an image are no settings.
		return holdsPrivateKey(content) || text.indexOf(0) < 0 && holdsPassword(text);
	}

	/** The same for a text. */
	public static boolean holdsSecret(String text) {
		return holdsPrivateKey(text) || holdsPassword(text);
	}

	/** Whether the secret says what it is: a key in its own format, a hash, or a value that is called a password. */
	static boolean surelyHoldsSecret(String text) {
		return surelyHoldsKey(text) || SURE_WORD.matcher(text).find() && holdsPassword(text);
	}

	static boolean surelyHoldsKey(String text) {
		// The line keeps a file of one word from passing for a bare key.
		return holdsPrivateKey(text + "\n.");
	}

	private static boolean holdsPassword(String text) {
		if (!mayHoldPassword(text)) {
			return false;
		}
		int lineStart = 0;
		int lineEnd = -1;
		boolean isComment = false;
		for (Found found : PasswordFinder.inFile("", text)) {
			if (found.start() > lineEnd) {
				lineStart = text.lastIndexOf('\n', found.start()) + 1;
				int feed = text.indexOf('\n', found.start());
				lineEnd = feed < 0 ? text.length() : feed;
				isComment = COMMENT.matcher(text).region(lineStart, lineEnd).lookingAt();
			}
			if (PasswordValues.isPassword(text, found, isComment)) {
				return true;
			}
		}
		return false;
	}

	/** False for most configuration files, and much faster than the patterns. Every design's files are asked about. */
	private static boolean mayHoldPassword(String text) {
		String lower = text.toLowerCase(Locale.ROOT);
		for (String other : OTHER_NAMES) {
			lower = lower.replace(other, "");
		}
		for (String hint : NAMELESS) {
			if (lower.contains(hint)) {
				return true;
			}
		}
		for (int at = lower.indexOf('$'); at >= 0; at = lower.indexOf('$', at + 1)) {
			// A hash begins as $6$ or $2y$ does.
			if (lower.substring(at + 1, Math.min(at + 5, lower.length())).contains("$")) {
				return true;
			}
		}
		return Secrets.mayNamePassword(lower) || !SecretShapes.passwordsFor(text).isEmpty();
	}

	/** Editors on Windows write a byte order mark, and some write UTF-16. */
	public static String text(byte[] content) {
		String bytes = new String(content, StandardCharsets.ISO_8859_1);
		if (bytes.startsWith("\u00ff\u00fe") || bytes.startsWith("\u00fe\u00ff")) {
			return new String(content, StandardCharsets.UTF_16);
		}
		return bytes.startsWith("\u00ef\u00bb\u00bf") ? bytes.substring(3) : bytes;
	}
}
