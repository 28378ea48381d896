package org.clusterwright.status.readers;

import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.text.XmlEscape;
import org.clusterwright.status.logs.LogSecrets;

/**
 * The mask for text from a node. It hides the passwords that it has been told of wherever they stand, and others by the
 * words around them. It forgets none, since a node goes on quoting a password that has been replaced. For any thread.
 */
public final class NodeMask {
	public static final String HIDDEN = "(hidden)";
	/** These are left inside a longer word, since hiding them there would give them away. */
	private static final Pattern GUESSABLE = Pattern.compile(".{1,7}|[a-z]+");
	/** What an agent has said, in a CIB or in crm_mon's XML. */
	private static final Pattern EXIT_REASON = Pattern.compile("( exit-?reason=\")([^\"\\n]+)");

	/** The longest first, since one may contain another. */
	private final Map<String, Pattern> values = new ConcurrentSkipListMap<>(
			Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

	/** Hides this password from now on. */
	public void add(String value) {
		for (String line : value.lines().filter(part -> !part.isBlank() && !part.contains(Secrets.MARK)).toList()) {
			values.computeIfAbsent(line, NodeMask::pattern);
			values.computeIfAbsent(XmlEscape.ATTRIBUTE.escape(line), NodeMask::pattern);
		}
	}

	private static Pattern pattern(String value) {
		String quoted = Pattern.quote(value);
		return Pattern.compile(
				GUESSABLE.matcher(value).matches() ? "(?<![A-Za-z0-9])" + quoted + "(?![A-Za-z0-9])" : quoted);
	}

	/** The passwords that it has been told of. */
	public Set<String> values() {
		return Set.copyOf(values.keySet());
	}

	/** The text, fit to be shown or stored. */
	public String hide(String text) {
		// A password such as "password" comes last, or it would take the name from before another.
		String[] lines = Passwords.masked(hideValues(text, false)).split("\n", -1);
		LogSecrets logged = new LogSecrets();
		for (int i = 0; i < lines.length; i++) {
			lines[i] = logged.hide(lines[i]);
		}
		return hideValues(String.join("\n", lines), true);
	}

	/**
	 * Hides only passwords that it has been told of.
	 *
	 * @param areWords those that are plain words, which must wait until names have been read; or else all others
	 */
	public String hideValues(String text, boolean areWords) {
		String shown = text;
		for (Map.Entry<String, Pattern> value : values.entrySet()) {
			if (shown.contains(value.getKey()) && value.getKey().matches("[A-Za-z]+") == areWords) {
				shown = value.getValue().matcher(shown).replaceAll(HIDDEN);
			}
		}
		return shown;
	}

	/** For output that is still to be parsed. Only what agents have said in Pacemaker's XML is changed. */
	public String hideInExitReasons(String output) {
		return !output.contains("reason=\"") ? output : EXIT_REASON.matcher(output).replaceAll(reason -> {
			String said = XmlParser.value(reason.group(2));
			String shown = hide(said);
			return shown.equals(said) ? "$0" : "$1" + Matcher.quoteReplacement(XmlEscape.ATTRIBUTE.escape(shown));
		});
	}
}
