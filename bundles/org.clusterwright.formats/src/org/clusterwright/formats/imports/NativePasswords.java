package org.clusterwright.formats.imports;

import java.util.Locale;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder;

/** Finds the passwords in native text that goes into a design verbatim: raw blocks and comments. */
public final class NativePasswords {
	static final String MASK = "***";

	private static final String QUOTED = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\"[^\"\\n]*+\"|'[^'\\n]*+'";
	/** {@code passwd = "x"}, {@code KEY=x}, {@code shared-secret x;} and {@code wpa-psk x}: name, separator, value. */
	private static final Pattern SETTING = Pattern.compile("(?<![\\w-])([\\w-]{3,60}+)(\\s*+=\\s*+(?=[\"'])|=|(?<=secret)\\s++(?=\"|[^\\s;]++\\s*+;)|(?<=-psk|-password|-passphrase|wireless-key)[ \\t]++(?=\\S))");
	/** The {@code key} in the totem section of corosync.conf. */
	private static final Pattern COROSYNC_KEY = Pattern.compile("(?m)^([ \\t]++key:[ \\t]*+)(?!/)\\S++");
	private static final Pattern VALUE = Pattern.compile(QUOTED + "|[^\\s;]++");
	private static final Pattern XML_VALUE = Pattern.compile("\"[^\"]*+\"|'[^']*+'");

	private NativePasswords() {
	}

	/** The text with asterisks in place of its passwords. */
	public static String masked(String text) {
		return maskedProse(COROSYNC_KEY.matcher(replaced(text, (name, value) -> MASK)).replaceAll("$1" + MASK));
	}

	/** Whether the value of a setting is a password or contains one. */
	public static boolean in(String name, String value) {
		return PasswordFinder.holds(name, value);
	}

	static String maskedProse(String text) {
		return PasswordFinder.replaced(text, PasswordFinder.inProse(text), found -> MASK);
	}

	/** Replaces each password with what {@code replacement} makes of its name and plain value, in double quotes. */
	static String replaced(String text, BinaryOperator<String> replacement) {
		boolean xml = text.stripLeading().startsWith("<");
		Matcher setting = SETTING.matcher(text);
		Matcher value = (xml ? XML_VALUE : VALUE).matcher(text);
		StringBuilder out = new StringBuilder();
		int copied = 0;
		while (setting.find()) {
			if (setting.start() >= copied && Secrets.mayBePassword(setting.group(1)) && value.region(setting.end(), text.length()).lookingAt()) {
				String plain = plain(value.group(), xml, setting.group(2).contains("="));
				if (isSecret(setting.group(1), plain)) {
					out.append(text, copied, value.start()).append('"').append(replacement.apply(setting.group(1), plain)).append('"');
					copied = value.end();
				}
			}
		}
		return out.append(text, copied, text.length()).toString();
	}

	/** A key that is a path names a key file. */
	private static boolean isSecret(String name, String value) {
		return Secrets.isPassword(name, value) && !value.isEmpty() && !value.contains(Secrets.MARK) && !(value.startsWith("/") && name.toLowerCase(Locale.ROOT).endsWith("key"));
	}

	private static String plain(String written, boolean xml, boolean assignment) {
		char first = written.charAt(0);
		boolean quoted = written.length() > 1 && (first == '"' || first == '\'') && written.charAt(written.length() - 1) == first;
		String inner = quoted ? written.substring(1, written.length() - 1) : written;
		if (xml) {
			return XmlParser.value(inner);
		}
		return assignment && first != '\'' ? inner.replaceAll(quoted ? "\\\\([\\\\\"$`])" : "\\\\(.)", "$1") : inner;
	}
}
