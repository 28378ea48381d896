package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits text into commands and words as a shell does, or as crmsh does, which knows only quotes. */
final class ShellLexer {
	/** What is special in a text. */
	enum Syntax {
		/** Operators, redirections, comments and variables. */
		SHELL,
		/** crmsh's statements in a here-document, whose variables the shell fills in. */
		HERE_DOCUMENT,
		/** crmsh's statements. */
		CRM
	}

	/** The end mark of a here-document, and whether the shell fills in its variables. */
	record HereDocument(String end, boolean expands) {
	}

	private static final Pattern VARIABLE = Pattern
			.compile("\\$(?:([A-Za-z_]\\w*+|[0-9@*])|\\{(\\w++)(?::?[-=]([^{}$\\n]*+))?\\}|\\{[^{}\\n]*+\\}"
					+ "|\\((?:[^()\\n]++|\\([^()\\n]*+\\))*+\\))|`[^`\\n]*+`");
	private static final Pattern CONTINUATION = Pattern.compile("\\\\[ \\t]*+(?:\\n(?:> )?|\\z)");
	/** Guides write comments where neither the shell nor crmsh takes one. */
	private static final Pattern COMMENTED_CONTINUATION = Pattern.compile("\\\\[ \\t]++#++[ \\t]");
	private static final Pattern COMMENT = Pattern.compile("#++[ \\t]");
	private static final Pattern ONLY_SPACE = Pattern.compile("\\s*+\\z");
	private static final Pattern HERE = Pattern.compile("<<-?[ \\t]*+(['\"\\\\]?)([\\w!-]++)['\"]?");
	private static final Pattern PLACEHOLDER = Pattern.compile("<[\\w .-]{1,80}+>");
	private static final Pattern REDIRECTION = Pattern.compile("(?:[0-9&]?>>?&?|<)[ \\t]*+[^\\s;|&]*+");
	/** Pacemaker's own node attributes, which people forget to quote. */
	private static final Pattern ATTRIBUTE = Pattern.compile("#(?:uname|kind|id|is_dc|site-name|cluster-name) ");
	private static final int LONGEST_WORD = 100_000;

	private final String text;
	private final Map<String, String> variables;
	private final Predicate<String> startsCommand;
	private int at;
	private int line;
	private List<Word> words;
	private StringBuilder word;
	private int wordLine;
	private final List<String> unknown = new ArrayList<>();
	private Optional<HereDocument> here = Optional.empty();
	private boolean cutOff;

	/** An open quote does not reach into a line for which {@code startsCommand} holds. */
	ShellLexer(String text, int firstLine, Map<String, String> variables, Predicate<String> startsCommand) {
		this.text = text;
		this.line = firstLine;
		this.variables = variables;
		this.startsCommand = startsCommand;
	}

	/** The words of a text in which only quotes are special. */
	static List<Word> plainWords(Word text) {
		return new ShellLexer(text.text(), text.line(), Map.of(), _ -> false).command(Syntax.CRM);
	}

	boolean hasMore() {
		return at < text.length();
	}

	boolean atLineStart() {
		return at == 0 || text.charAt(at - 1) == '\n';
	}

	int offset() {
		return at;
	}

	int line() {
		return line;
	}

	/** The last line that was read from. */
	int lastLine() {
		return at > 0 && atLineStart() ? line - 1 : line;
	}

	void moveTo(int offset, int lineThere) {
		at = offset;
		line = lineThere;
	}

	String restOfLine() {
		return lineFrom(at);
	}

	/** Looks ahead, and does not move. Empty if all further lines match. */
	String firstLineUnlike(Pattern skipped) {
		for (int offset = at; offset < text.length(); offset += lineFrom(offset).length() + 1) {
			if (!skipped.matcher(lineFrom(offset)).matches()) {
				return lineFrom(offset);
			}
		}
		return "";
	}

	private String lineFrom(int offset) {
		int end = text.indexOf('\n', offset);
		return text.substring(offset, end < 0 ? text.length() : end);
	}

	/** Returns what was skipped, without the line break. */
	String skipLine() {
		String rest = restOfLine();
		at = Math.min(text.length(), at + rest.length() + 1);
		line += atLineStart() ? 1 : 0;
		return rest;
	}

	/** The variables and substitutions of the last command that have no value. They are left in its words. */
	List<String> unknown() {
		return unknown;
	}

	/** The here-document that the last command opened. */
	Optional<HereDocument> hereDocument() {
		return here;
	}

	/** Whether the text ended in the middle of the last command. */
	boolean wasCutOff() {
		return cutOff;
	}

	/** Reads up to and including the next line break or operator. */
	List<Word> command(Syntax syntax) {
		words = new ArrayList<>();
		word = null;
		here = Optional.empty();
		unknown.clear();
		cutOff = false;
		while (hasMore() && step(syntax)) {
			if (word != null && word.length() > LONGEST_WORD || words.size() > LONGEST_WORD) {
				skipLine();
				throw new NotUnderstood("the command is too long");
			}
		}
		endWord();
		return words;
	}

	/** Returns whether the command goes on. */
	private boolean step(Syntax syntax) {
		char c = text.charAt(at);
		boolean shell = syntax == Syntax.SHELL;
		if (c == '\\') {
			backslash();
		} else if (c == '\n' || shell && word == null && c == '#' && find(ATTRIBUTE).isEmpty()) {
			skipLine();
			return false;
		} else if (c == '#' && word == null && find(COMMENT).isPresent()) {
			return skipLine().stripTrailing().endsWith("\\");
		} else if (c == ' ' || c == '\t') {
			endWord();
			at++;
		} else if (c == '"' || c == '\'') {
			quoted(c, syntax == Syntax.HERE_DOCUMENT || shell && c == '"');
		} else if ((c == '$' || c == '`') && syntax != Syntax.CRM) {
			variable(words.isEmpty() && word != null && word.indexOf("=") > 0 || words.size() == 1
					&& words.getFirst().text().equals("export"));
		} else if (shell && (c == '<' || c == '>' || word == null && text.startsWith(">", at + 1)) && redirection()) {
			endWord();
		} else if (shell && (c == ';' || c == '|' || c == '&')) {
			at += text.startsWith("" + c, at + 1) ? 2 : 1;
			return false;
		} else {
			append(text.charAt(at++));
		}
		return true;
	}

	private Optional<MatchResult> find(Pattern pattern) {
		Matcher matcher = pattern.matcher(text).region(at, text.length());
		return matcher.lookingAt() ? Optional.of(matcher) : Optional.empty();
	}

	private boolean continuation() {
		Optional<MatchResult> found = find(CONTINUATION);
		found.ifPresent(continued -> {
			at = continued.end();
			line += continued.group().contains("\n") ? 1 : 0;
			cutOff = find(ONLY_SPACE).isPresent();
		});
		return found.isPresent();
	}

	/** A backslash between two spaces is what remains of a continued line that was joined. */
	private void backslash() {
		if (find(COMMENTED_CONTINUATION).isPresent()) {
			endWord();
			skipLine();
		} else if (!continuation()) {
			if (word != null || text.charAt(at + 1) != ' ') {
				append(text.charAt(at + 1));
			}
			at += 2;
		}
	}

	private boolean redirection() {
		if (find(PLACEHOLDER).isPresent() && words.stream().limit(2).anyMatch(w -> w.text().matches("pcs|crm"))) {
			skipLine();
			throw new NotUnderstood("a placeholder in angle brackets has not been filled in");
		}
		Optional<MatchResult> opened = find(HERE);
		opened.ifPresent(m -> here = Optional.of(new HereDocument(m.group(2), m.group(1).isEmpty())));
		Optional<MatchResult> found = opened.or(() -> find(REDIRECTION));
		found.ifPresent(m -> at = m.end());
		return found.isPresent();
	}

	private void quoted(char quote, boolean expands) {
		int start = at++;
		int startLine = line;
		append("");
		while (hasMore() && text.charAt(at) != quote) {
			char c = text.charAt(at);
			if (c == '\n' && startsCommand.test(lineFrom(at + 1)) || word.length() > LONGEST_WORD) {
				break;
			}
			if (c == '\\' && quote == '"' && continuation()) {
				continue;
			}
			if (c == '\\' && quote == '"' && (expands ? "\"\\$`" : "\"\\").indexOf(text.charAt(at + 1)) >= 0) {
				append(text.charAt(at + 1));
				at += 2;
			} else if (expands && (c == '$' || c == '`')) {
				variable(true);
			} else {
				line += c == '\n' ? 1 : 0;
				append(text.charAt(at++));
			}
		}
		if (!hasMore() || text.charAt(at) != quote) {
			moveTo(start, startLine);
			skipLine();
			cutOff = !hasMore();
			throw new NotUnderstood("a quote is not closed");
		}
		at++;
	}

	private void variable(boolean staysOneWord) {
		Optional<MatchResult> found = find(VARIABLE);
		if (found.isEmpty()) {
			append(text.charAt(at++));
			return;
		}
		MatchResult use = found.get();
		at = use.end();
		String name = Objects.toString(use.group(1), Objects.toString(use.group(2), ""));
		String value = variables.getOrDefault(name, use.group(3));
		if (value == null) {
			append(use.group());
			if (!name.matches("id|role")) {
				unknown.add(use.group());
			}
		} else if (staysOneWord) {
			append(value);
		} else {
			value.chars().forEach(c -> {
				if (Character.isWhitespace(c)) {
					endWord();
				} else {
					append((char) c);
				}
			});
		}
	}

	private void append(Object characters) {
		if (word == null) {
			word = new StringBuilder();
			wordLine = line;
		}
		word.append(characters);
	}

	private void endWord() {
		if (word != null) {
			words.add(new Word(word.toString(), wordLine));
			word = null;
		}
	}
}
