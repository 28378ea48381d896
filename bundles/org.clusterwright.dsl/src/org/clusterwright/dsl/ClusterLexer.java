package org.clusterwright.dsl;

import java.util.HashMap;
import java.util.Map;

import org.antlr.runtime.RecognitionException;
import org.clusterwright.dsl.parser.antlr.internal.InternalClusterDslLexer;
import org.eclipse.xtext.parser.antlr.ITokenDefProvider;

import com.google.inject.Inject;
import com.google.inject.Singleton;

/**
 * The generated lexer with words and paths scanned by hand: a slash belongs to one only when a character of a word follows it, so that a comment may
 * stand right behind. The generated rule cannot look that far ahead.
 */
public class ClusterLexer extends InternalClusterDslLexer {

	/** The token types of the keywords, by their text. */
	@Singleton
	static final class Keywords {
		private final Map<String, Integer> types = new HashMap<>();

		@Inject
		Keywords(ITokenDefProvider tokens) {
			tokens.getTokenDefMap().forEach((type, name) -> {
				if (name.startsWith("'")) {
					types.put(name.substring(1, name.length() - 1), type);
				}
			});
		}
	}

	@Inject
	private Keywords keywords;

	@Override
	public void mTokens() throws RecognitionException {
		boolean path = input.LA(1) == '/' && isWordCharacter(input.LA(2));
		if (input.LA(1) == '#' && !startsPair()) {
			// The generated rule would fail in the middle of the word.
			mRULE_ANY_OTHER();
			return;
		}
		if (!path && !isLetterOrDigit(input.LA(1))) {
			super.mTokens();
			return;
		}
		do {
			input.consume();
		} while (isWordCharacter(input.LA(1)) || input.LA(1) == '/' && isWordCharacter(input.LA(2)));
		String word = input.substring(state.tokenStartCharIndex, getCharIndex() - 1);
		if (input.LA(1) == '=' && !word.contains("/")) {
			input.consume();
			state.type = RULE_PAIR_NAME;
		} else if (word.endsWith(":") && word.matches("[A-Za-z][\\w.-]*+:")) {
			state.type = RULE_LABEL;
		} else {
			state.type = path ? RULE_PATH : keywords.types.getOrDefault(word, RULE_WORD);
		}
		state.channel = DEFAULT_TOKEN_CHANNEL;
	}

	private boolean startsPair() {
		int ahead = 2;
		while (isWordCharacter(input.LA(ahead))) {
			ahead++;
		}
		return input.LA(ahead) == '=';
	}

	private static boolean isLetterOrDigit(int c) {
		return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
	}

	private static boolean isWordCharacter(int c) {
		return isLetterOrDigit(c) || c > 0 && "_-.:%+@".indexOf(c) >= 0;
	}
}
