package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.core.editing.crm.CrmListing;
import org.clusterwright.dsl.ide.Highlighting.Kind;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.ui.Colours;
import org.eclipse.jface.text.TextPresentation;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.graphics.Color;

/** Colours native files well enough to read them: comments, strings, words that open a line. One pattern for each syntax, its groups named by {@link Kind}. */
public final class NativeColouring {
	private static final List<Kind> GROUPS = List.of(Kind.COMMENT, Kind.STRING, Kind.KEYWORD, Kind.KEY, Kind.NUMBER, Kind.REFERENCE);
	private static final String SECRET = "(?<reference>@SECRET\\([^)]*\\)@)";
	private static final Pattern XML = Pattern.compile("(?<comment><!--.*?-->)|(?<keyword></?[\\w:-]+|/?>|<\\?.*?\\?>)|(?<key>[\\w:-]++(?==\"))|" + SECRET
			// A value goes on after a placeholder; its closing quote must not start another.
			+ "|(?<string>(?:(?<=\\)@)(?!@SECRET)|\")(?:(?!@SECRET\\()[^\"<\n])*+\"?)|(?<number>$^)", Pattern.DOTALL);
	private static final Pattern DRBD = Pattern
			.compile("(?<comment>#.*)|(?<string>\"[^\"\n]*\")|(?<keyword>^\\s*[\\w-]+(?=[^;{\n]*\\{))|(?<key>^\\s*[\\w-]+)|(?<number>\\b\\d[\\w.:/]*)|" + SECRET, Pattern.MULTILINE);
	private static final Pattern SHELL = Pattern.compile("(?<comment>(?:^|(?<=\\s))#.*)|(?<string>\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*')|"
			+ "(?<keyword>\\b(?:if|then|else|elif|fi|for|in|do|done|while|until|case|esac|function|return|exit|set)\\b)|(?<key>\\b[A-Za-z_]\\w*(?==)|\\$\\{?\\w+\\}?)|(?<number>\\b\\d+\\b)|" + SECRET,
			Pattern.MULTILINE);
	private static final Pattern CRM = Pattern.compile("(?<comment>^#.*)|\"?" + SECRET + "\"?|(?<string>\"[^\"\n]*\")|"
			+ "(?<keyword>^\\w+|(?<=\\s)(?:params|meta|op|rule|utilization)(?= ))|(?<key>(?<=\\s)[$\\w.-]++(?==))|"
			+ "(?<number>(?<=[=\\s])-?(?:\\d[\\w.]*+|inf(?=:)))", Pattern.MULTILINE);
	private static final Pattern IFCFG = Pattern.compile("(?<comment>^\\s*#.*)|(?<key>^[A-Z_0-9]+(?==))|(?<string>\"[^\"\n]*\")|(?<number>\\b\\d[\\d.:]*\\b)|(?<keyword>(?<==)(?:yes|no|none)\\b)|" + SECRET,
			Pattern.MULTILINE);
	private static final Pattern HOSTS = Pattern.compile("(?<comment>#.*)|(?<number>^[0-9A-Fa-f.:]+)|(?<key>$^)|(?<string>$^)|(?<keyword>$^)|" + SECRET, Pattern.MULTILINE);
	private static final Pattern AWK = Pattern.compile("(?<comment>#.*)|(?<string>\"(?:[^\"\\\\\n]|\\\\.)*+\")|(?<keyword>\\b(?:BEGIN|END|if|else|for|while|do|next|print|printf|function|return|in|getline|exit|delete)\\b)"
			+ "|(?<key>\\$\\w+)|(?<number>\\b\\d+\\b)|" + SECRET, Pattern.MULTILINE);
	private static final Pattern PLAIN = Pattern.compile("(?<comment>^\\s*#.*)|(?<string>\"[^\"\n]*\")|(?<key>^[\\w.-]+(?==)|^ *\\w++(?=: ))|(?<number>$^)|"
			+ "(?<keyword>^\\[[\\w-]+\\]|^(?:auto|iface)\\b|^ *\\w++(?= \\{$))|" + SECRET, Pattern.MULTILINE);
	private static final Pattern YAML = Pattern.compile("(?<comment>(?:^|(?<=\\s))#.*)|(?<keyword>^ {0,4}[\\w.-]++(?=:))|(?<key>\\b[\\w.-]++(?=:(?:\\s|$)))|"
			+ "\"?" + SECRET + "\"?|(?<string>\"(?:[^\"\\\\\n]|\\\\.)*+\")|(?<number>(?<=[\\s\\[])\\d[\\d./]*+(?![\\w-]))", Pattern.MULTILINE);

	private NativeColouring() {
	}

	public static TextPresentation of(NativeSyntax syntax, String text) {
		return of(pattern(syntax), text);
	}

	static TextPresentation ofFile(NativeFile file, String text) {
		return of(CrmListing.isListing(file.path(), file.content().text()) ? CRM : pattern(file.syntax()), text);
	}

	private static TextPresentation of(Pattern pattern, String text) {
		TextPresentation presentation = new TextPresentation();
		addTo(presentation, pattern, text);
		return presentation;
	}

	/** Colours a text and underlines some of its lines, counted from 0. */
	public static void addTo(TextPresentation presentation, NativeSyntax syntax, String text, Set<Integer> underlined) {
		addTo(presentation, pattern(syntax), text);
		int start = 0;
		int line = 0;
		for (int end = text.indexOf('\n'); start < text.length(); end = text.indexOf('\n', start), line++) {
			int until = end < 0 ? text.length() : end;
			if (underlined.contains(line) && until > start) {
				StyleRange style = new StyleRange(start, until - start, null, PaneColours.unexpected());
				style.underline = true;
				style.underlineStyle = SWT.UNDERLINE_SINGLE;
				presentation.mergeStyleRange(style);
			}
			start = until + 1;
		}
	}

	private static void addTo(TextPresentation presentation, Pattern pattern, String text) {
		int[] groups = GROUPS.stream().mapToInt(kind -> pattern.namedGroups().get(kind.name().toLowerCase(Locale.ROOT))).toArray();
		List<Color> colours = GROUPS.stream().map(Colours::of).toList();
		for (Matcher m = pattern.matcher(text); m.find();) {
			for (int i = 0; i < groups.length; i++) {
				if (m.start(groups[i]) >= 0 && m.end() > m.start()) {
					presentation.addStyleRange(new StyleRange(m.start(), m.end() - m.start(), colours.get(i), null, Colours.style(GROUPS.get(i))));
					break;
				}
			}
		}
	}

	private static Pattern pattern(NativeSyntax syntax) {
		return switch (syntax) {
			case XML -> XML;
			case DRBD -> DRBD;
			case SHELL -> SHELL;
			case IFCFG -> IFCFG;
			case HOSTS -> HOSTS;
			case AWK -> AWK;
			case PLAIN -> PLAIN;
			case YAML -> YAML;
		};
	}
}
