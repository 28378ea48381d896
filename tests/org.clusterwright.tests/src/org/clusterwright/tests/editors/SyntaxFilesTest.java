package org.clusterwright.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Generates the syntax files in editors/. Each initial has a line of its own, so that diffs stay readable. */
class SyntaxFilesTest {
	private static final SyntaxWords WORDS = SyntaxWords.read();
	/** In a list of keywords, Vim takes these for options. */
	private static final Set<String> VIM_OPTIONS = Set.of("cchar", "conceal", "concealends", "contained", "containedin",
			"contains", "display", "excludenl", "extend", "fold", "keepend", "nextgroup", "oneline", "skipempty",
			"skipnl", "skipwhite", "transparent");
	private static final String VIM = """
			" Clusterwright designs. Generated from the grammar and the catalog by SyntaxFilesTest; do not edit.
			if exists("b:current_syntax")
			  finish
			endif

			syntax case match
			syntax iskeyword a-z,A-Z,48-57,/,<punctuation>
			syntax sync fromstart

			<keywords>
			<parameters>
			syntax match clusterwrightNumber "\\<\\d[0-9.:]*\\%(/\\d\\+\\)\\=[A-Za-z%]\\{,4}\\%(/s\\)\\=\\>"
			syntax match clusterwrightNumber "\\<\\%(\\x\\x:\\)\\{2,}\\x\\x\\>"
			syntax region clusterwrightString start=+"+ skip=+\\\\.+ end=+"+
			syntax region clusterwrightString start=+'''+ end=+'''+
			syntax match clusterwrightComment "//.*" contains=@Spell
			syntax region clusterwrightComment start="/\\*" end="\\*/" contains=@Spell

			highlight default link clusterwrightKeyword Keyword
			highlight default link clusterwrightParameter Identifier
			highlight default link clusterwrightNumber Number
			highlight default link clusterwrightString String
			highlight default link clusterwrightComment Comment

			let b:current_syntax = "clusterwright"
			""";
	/** The last pattern skips any other word whole, so that no pattern is tried in its middle. */
	private static final String TEXTMATE = """
			{
			  "comment": "Generated from the grammar and the catalog by SyntaxFilesTest; do not edit.",
			  "name": "Clusterwright",
			  "scopeName": "source.clusterwright",
			  "fileTypes": ["cluster"],
			  "patterns": [
			    { "name": "comment.line.double-slash.clusterwright", "match": "//.*" },
			    { "name": "comment.block.clusterwright", "begin": "/\\\\*", "end": "\\\\*/" },
			    { "name": "string.quoted.triple.clusterwright", "begin": "'''", "end": "'''" },
			    {
			      "name": "string.quoted.double.clusterwright", "begin": "\\"", "end": "\\"",
			      "patterns": [{ "name": "constant.character.escape.clusterwright", "match": "\\\\\\\\." }]
			    },
			<keywords><parameters>    {
			      "name": "constant.numeric.clusterwright",
			      "match": "(?:[0-9][0-9.:]*(?:/[0-9]+)?[A-Za-z%]{0,4}(?:/s)?|(?:\\\\h{2}:){2,}\\\\h{2})(?!/?<letter>)"
			    },
			    { "match": "(?:/?<letter>)+" }
			  ]
			}
			""";

	@Test
	void theVimSyntaxIsCurrent() throws IOException {
		String punctuation = WORDS.punctuation().chars().mapToObj(String::valueOf).collect(Collectors.joining(","));
		assertCurrent("vim/syntax/clusterwright.vim", VIM.replace("<punctuation>", punctuation)
				.replace("<keywords>", vim("clusterwrightKeyword", WORDS.keywords()))
				.replace("<parameters>", vim("clusterwrightParameter", WORDS.parameters())));
	}

	@Test
	void theTextMateGrammarIsCurrent() throws IOException {
		String grammar = TEXTMATE.replace("<keywords>", textMate("keyword.other", WORDS.keywords()))
				.replace("<parameters>", textMate("support.type.property-name", WORDS.parameters()))
				.replace("<letter>", "[A-Za-z0-9" + WORDS.punctuation().replace("-", "") + "-]");
		assertCurrent("vscode/syntaxes/clusterwright.tmLanguage.json", grammar);
		assertEquals(JsonParser.parseString(grammar).getAsJsonObject().get("scopeName"),
				JsonParser.parseString(Designs.read("editors/vscode/package.json")).getAsJsonObject()
						.getAsJsonObject("contributes").getAsJsonArray("grammars").get(0).getAsJsonObject()
						.get("scopeName"));
	}

	private static String vim(String group, Set<String> words) {
		StringBuilder lines = new StringBuilder();
		byInitial(words.stream().filter(word -> !VIM_OPTIONS.contains(word)).toList())
				.forEach((_, some) -> lines
						.append("syntax keyword " + group + " " + String.join(" ", some) + "\n"));
		words.stream().filter(VIM_OPTIONS::contains)
				.forEach(word -> lines.append("syntax match " + group + " \"\\<" + word + "\\>\"\n"));
		return lines.toString();
	}

	private static String textMate(String scope, Set<String> words) {
		return byInitial(List.copyOf(words)).values().stream()
				.map(some -> "    { \"name\": \"%s.clusterwright\", \"match\": \"(?:%s)(?!/?<letter>)\" },\n"
						.formatted(scope, String.join("|", some).replace(".", "[.]")))
				.collect(Collectors.joining());
	}

	private static Map<Character, List<String>> byInitial(List<String> words) {
		return words.stream().collect(Collectors.groupingBy(word -> word.charAt(0), TreeMap::new, Collectors.toList()));
	}

	private static void assertCurrent(String name, String text) throws IOException {
		Path file = Designs.root().resolve("editors").resolve(name);
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(file, text);
		}
		assertEquals(Files.readString(file), text, "editors/" + name + " is stale; rerun with GOLDEN=1");
	}
}
