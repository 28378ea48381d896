package org.clusterwright.formats;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.model.design.Raw;

import org.clusterwright.model.design.Repository;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.secrets.NamedPasswords;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.RawSecrets;
import org.clusterwright.model.secrets.StandIns;

/** Tells whether a generated text holds a password, so that it is for its owner's eyes only, and hides it in documents: a placeholder of one, or a literal one that the author wrote. */
public final class Passwords {
	/** A password's name and its value, but only as files write it, since documents have sentences about passwords too. */
	private static final Pattern VALUE = Pattern.compile("(" + Secrets.PASSWORD + "(?:[ \\t]*=[ \\t]*|[ \\t]+(?=[\"']|[^\\s;]+;)))(?![\"']?/)(\"(?:[^\"\\\\\\n]|\\\\.)++\"|'[^'\\n]+'|[^\\s;\"',]+)");

	/** A line of Debian's interfaces file. */
	private static final Pattern STANZA = Pattern.compile("(?m)^([ \\t]*[a-z][a-z0-9-]*-" + Secrets.PASSWORD + "[ \\t]+)(?![\"']?/)([^;\\n]+)$");

	private Passwords() {
	}

	static boolean in(TracedText content, NativeSyntax syntax) {
		return !Secrets.namesIn(StandIns.asWritten(content.text())).isEmpty() || literalIn(content, syntax);
	}

	/** Whether the author wrote one as it is. */
	public static boolean literalIn(TracedText content, NativeSyntax syntax) {
		// Everybody reads /etc/hosts, and nothing in it is secret.
		if (syntax == NativeSyntax.HOSTS) {
			return false;
		}
		String text = content.text();
		int seen = 0;
		for (TracedSpan span : content.spans()) {
			if (span.origin() instanceof Origin.Set && span.origin().element() instanceof Raw raw && RawSecrets.makesPrivate(raw)) {
				return true;
			}
			if (span.end() > seen && span.origin() instanceof Origin.Set && !isOfRepository(span.origin())) {
				// The whole lines that the span lies in: the word may be the format's and the value the author's.
				int start = Math.max(seen, text.lastIndexOf('\n', span.start() - 1) + 1);
				int feed = text.indexOf('\n', span.end() - 1);
				seen = feed < 0 ? text.length() : feed + 1;
				String lines = StandIns.asWritten(text.substring(start, seen));
				// That test takes the "=" of "ssl_key = /path" for a value. Other text must keep the mode that releases gave it.
				boolean isPlaced = span.origin().element() instanceof Raw raw && LineAnchor.isOn(raw);
				if (NamedPasswords.areIn(isPlaced ? lines.replaceAll("[ \\t]+=", "=") : lines) || hasLogin(lines, span.origin())) {
					return true;
				}
			}
		}
		return false;
	}

	/** A value such as a guest's source may be a URL with a password. Raw text is up to {@link RawSecrets}. */
	private static boolean hasLogin(String lines, Origin origin) {
		return lines.indexOf('@') >= 0 && lines.contains("://") && !(origin.element() instanceof Raw) && !PasswordFinder.inLogins(lines).isEmpty();
	}

	/** "PUBLIC KEY BLOCK" names no password, and apt reads the key as an unprivileged user. */
	private static boolean isOfRepository(Origin origin) {
		return origin.element() != null && origin.element().eContainer() instanceof Repository;
	}

	/** A file's text for a document, without the keys and passwords that the design's raw text has put into it. */
	public static String withoutOwnSecrets(NativeFile file) {
		if (file.isWithheld()) {
			return "(not shown, since it is private; the bundle has it)\n";
		}
		boolean hasAny = file.content().spans().stream().anyMatch(span -> span.origin().element() instanceof Raw raw && RawSecrets.holdsLiteral(raw));
		return hasAny ? PasswordFinder.masked(file.path().text(), masked(file.content().text())) : file.content().text();
	}

	/** A text as everybody may read it: passwords that are written out are hidden, placeholders stay. */
	public static String masked(String text) {
		// Neither pattern looks beyond a line, and both are slow.
		String[] lines = text.split("\n", -1);
		for (int i = 0; i < lines.length; i++) {
			if (Secrets.passwordWord(lines[i], 0) >= 0) {
				lines[i] = masked(STANZA, masked(VALUE, lines[i]));
			}
			lines[i] = PasswordFinder.replaced(lines[i], PasswordFinder.inLogins(lines[i]), found -> "\u2026");
		}
		return String.join("\n", lines);
	}

	private static String masked(Pattern password, String text) {
		return password.matcher(text).replaceAll(m -> Matcher.quoteReplacement(Secrets.namesIn(m.group(2)).isEmpty() && !isHarmless(text, m) ? m.group(1) + "\"\u2026\"" : m.group()));
	}

	/** As after nginx's proxy_pass, or in a program that reads a variable. The match has only the end of the name. */
	private static boolean isHarmless(String text, MatchResult match) {
		int start = match.start();
		while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
			start--;
		}
		String name = text.substring(start, match.end(1)).strip();
		return name.endsWith("_pass") && !Secrets.isPassword(name, match.group(2))
				|| !Secrets.isPassword("password", match.group(2));
	}
}
